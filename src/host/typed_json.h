/* JSON that people write: settings, answers, values of a flow. Any charset that an editor saves is
 * read, and Chinese punctuation, digits and blanks outside of texts are taken for what they stand
 * for. JSON of programs is read by jansson as it is. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* *out: a new reference. GZ_MALFORMED: *why has "path:line: …", in Chinese with the library's own
 * words. */
enum gz_err typed_json(const char *path, struct bytes text, json_t **out, struct buf *why);
/* The same of a file of at most max bytes, with its own defects. GZ_MISSING, GZ_DENIED, GZ_IO,
 * GZ_LIMIT too. */
enum gz_err typed_json_file(const char *path, size_t max, json_t **out, struct buf *why);

enum { TYPED_JSON_LINES_MAX = 100 }; /* for each the text is read anew */
/* Lines about members of text, "branches/0/court: …", as "path:line: branches/0/court: …". Those
 * behind the first TYPED_JSON_LINES_MAX get no number. */
enum gz_err typed_json_tell(const char *path, struct bytes text, struct bytes lines,
                            struct buf *out);
