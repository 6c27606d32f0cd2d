#define _GNU_SOURCE
#include "CCrashHandler.h"

#include <link.h>
#include <string.h>

struct build_id {
  const unsigned char *bytes;
  int count;
};

static size_t padded(size_t bytes) { return (bytes + 3) & ~(size_t)3; }

static int search(struct dl_phdr_info *object, size_t size, void *result) {
  for (int index = 0; index < object->dlpi_phnum; index++) {
    const ElfW(Phdr) *segment = &object->dlpi_phdr[index];
    if (segment->p_type != PT_NOTE) continue;
    const unsigned char *next = (const unsigned char *)(object->dlpi_addr + segment->p_vaddr);
    for (const unsigned char *end = next + segment->p_memsz; next + sizeof(ElfW(Nhdr)) <= end;) {
      const ElfW(Nhdr) *note = (const ElfW(Nhdr) *)next;
      const unsigned char *name = next + sizeof *note, *content = name + padded(note->n_namesz);
      if (note->n_type == NT_GNU_BUILD_ID && note->n_namesz == 4 && memcmp(name, "GNU", 4) == 0) {
        *(struct build_id *)result = (struct build_id){content, note->n_descsz};
      }
      next = content + padded(note->n_descsz);
    }
  }
  // The program is the first object.
  return 1;
}

int stonepot_build_id(const unsigned char **bytes) {
  struct build_id found = {0};
  dl_iterate_phdr(search, &found);
  *bytes = found.bytes;
  return found.count;
}
