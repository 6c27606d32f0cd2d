#include <stddef.h>

/// A file that the server sends, as it was when this was compiled. The C compiler embeds it, because Swift's takes half a
/// minute for such long literals.
struct served_file {
  /// In the folder of its kind.
  const char *path;
  const unsigned char *bytes;
  size_t length;
};

/// The files of Sources/Page, one by one; NULL behind the last one.
const struct served_file *page_file_at(size_t index);

/// The OpenAPI document.
struct served_file api_document(void);
