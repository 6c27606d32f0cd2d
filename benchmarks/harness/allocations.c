// Counts a program's allocations, in the file that ALLOCATIONS names. For LD_PRELOAD, with the GNU C library.

#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

void *__libc_malloc(size_t size);
void *__libc_calloc(size_t count, size_t size);
void *__libc_realloc(void *block, size_t size);

// Other libraries allocate before this one has mapped its file.
static uint64_t early;
static uint64_t *counter = &early;

__attribute__((constructor)) static void map_counter(void) {
  int file = open(getenv("ALLOCATIONS"), O_RDWR);
  void *mapped = mmap(NULL, sizeof *counter, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) abort();
  counter = mapped;
  close(file);
}

static void *counted(void *block) {
  __atomic_fetch_add(counter, 1, __ATOMIC_RELAXED);
  return block;
}

void *malloc(size_t size) { return counted(__libc_malloc(size)); }
void *calloc(size_t count, size_t size) { return counted(__libc_calloc(count, size)); }
void *realloc(void *block, size_t size) { return counted(__libc_realloc(block, size)); }
