/* Parses hand-written JSON, such as settings, form answers and input values for RPA scripts. It
 * accepts the encodings of saved_text.h. Outside strings, it converts full-width punctuation,
 * digits and spaces to ASCII. Use jansson directly for JSON that a program wrote. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* Parses hand-written JSON into a new reference in *out. On GZ_MALFORMED, *why holds "path:line:
 * …", a Chinese explanation followed by jansson's own message. */
enum gz_err handwritten_json_parse(const char *path, struct bytes text, json_t **out,
                                   struct buf *why);
/* Parses a hand-written JSON file of at most `max` bytes. *why explains a syntax error
 * (GZ_MALFORMED) or a read error (GZ_MISSING, GZ_DENIED, GZ_IO or GZ_LIMIT). */
enum gz_err handwritten_json_read_file(const char *path, size_t max, json_t **out, struct buf *why);

/* The most JSON error messages that get a line number. The limit exists because each lookup parses
 * the JSON again. */
enum { JSON_NUMBERED_ERRORS_MAX = 100 };
/* Prefixes messages about fields of the JSON text with the file and line: "branches/0/court: …"
 * becomes "path:line: branches/0/court: …". Only the first JSON_NUMBERED_ERRORS_MAX messages get a
 * line number. */
enum gz_err json_errors_add_line_numbers(const char *path, struct bytes text, struct bytes lines,
                                         struct buf *out);
