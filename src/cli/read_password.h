/* A password from standard input: typed unseen at a terminal, else its first line. */
#pragma once
#include "base/buf.h"

void        password_input_fini(struct buf *password); /* for DEFER: wipes */
/* Without its line end. GZ_MISSING, *why: none was given. */
enum gz_err password_input_read(struct buf *password, struct buf *why);
/* Another line that nobody may look at, likewise; what: 身份证号码. */
enum gz_err secret_input_read(const char *what, struct buf *line, struct buf *why);
/* The same for a line that the terminal shows. */
enum gz_err shown_input_read(const char *what, struct buf *out, struct buf *why);
