#include "CServedFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char bytes[] = {
#embed "../../APIDocument/openapi.json"
};

struct served_file api_document(void) { return (struct served_file){"openapi.json", bytes, sizeof bytes}; }
