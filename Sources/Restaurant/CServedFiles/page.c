#include "CServedFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct served_file files[] = {
#include "page.inc"
};

const struct served_file *page_file_at(size_t index) {
  return index < sizeof files / sizeof *files ? &files[index] : NULL;
}
