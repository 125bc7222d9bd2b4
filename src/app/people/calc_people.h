/* `guzheng calc people`: runs the rules for people on one line of JSON (docs/dev/court.md). */
#pragma once
#include "base/buf.h"

enum { PEOPLE_LINE_MAX = 1024 * 1024 };

/* Appends {"steps": […]} or {"answer": …}, and nothing for the heading line of a file of vectors.
 * GZ_MALFORMED: the line is refused, and {"errors": […]} has been appended. */
enum gz_err people_line_answer(struct bytes text, struct buf *out);

struct json_t;
/* These append a value as one line, and the errors of a refused line with GZ_MALFORMED. */
enum gz_err calc_line_add(const struct json_t *json, struct buf *out);
enum gz_err calc_line_refuse(const char *code, const char *message, struct buf *out);
