#include <stddef.h>

/// A module of the JavaScript client, as it was when this was compiled. SwiftPM's resources would have to be in this
/// target's folder.
struct client_file {
  const char *name;
  const unsigned char *bytes;
  size_t length;
};

/// session.js and what it imports, one by one; NULL behind the last one.
const struct client_file *client_file_at(size_t index);
