/* `guzheng calc people`: runs the rules for people on one line of JSON (docs/dev/court.md). */
#pragma once
#include "base/buf.h"

enum { PEOPLE_LINE_MAX = 1024 * 1024 };

/* Appends {"steps": […]} or {"answer": …}, and nothing for the heading line of a file of vectors.
 * GZ_MALFORMED: the line is refused, and {"errors": […]} has been appended. */
enum gz_err people_line_answer(struct bytes text, struct buf *out);
