/* `guzheng calc operation`: runs the events of one line through a procedure's machine. */
#pragma once
#include "base/buf.h"

/* Appends the answer, or nothing for a heading. GZ_MALFORMED: the answer lists an error. */
enum gz_err operation_line_answer(struct bytes text, struct buf *out);
