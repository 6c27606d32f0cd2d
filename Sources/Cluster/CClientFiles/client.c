#include "CClientFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char connection[] = {
#embed "../../Page/client/connection.js"
};
static const unsigned char options[] = {
#embed "../../Page/client/options.js"
};
static const unsigned char outbox[] = {
#embed "../../Page/client/outbox.js"
};
static const unsigned char sender[] = {
#embed "../../Page/client/sender.js"
};
static const unsigned char session[] = {
#embed "../../Page/client/session.js"
};

#define MODULE(name) {#name ".js", name, sizeof name}

static const struct client_file files[] = {
  MODULE(connection), MODULE(options), MODULE(outbox), MODULE(sender), MODULE(session),
};

const struct client_file *client_file_at(size_t index) {
  return index < sizeof files / sizeof *files ? &files[index] : NULL;
}
