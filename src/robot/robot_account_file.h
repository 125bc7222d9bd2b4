/* Parses the YAML file that gives a robot its account: addresses, user names and passwords. Every
 * value must be read exactly as typed. YAML would cut a password at a #, and the failed logins
 * would lock the account. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* Parses a robot's account file. *out receives a new reference to a JSON object. After
 * GZ_MALFORMED, *why has a line "path:line: …" for each value that YAML would read differently than
 * it looks. The values themselves are never quoted. */
enum gz_err account_file_decode(const char *path, struct bytes text, json_t **out, struct buf *why);
