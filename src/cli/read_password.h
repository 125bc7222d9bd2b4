/* Reads a password from standard input: without echo at a terminal, otherwise the next line. */
#pragma once
#include "base/buf.h"

/* Wipes and frees the buffer. Use with DEFER. */
void        password_input_fini(struct buf *password);
/* Reads the password without its newline. Returns GZ_MISSING and sets *why if none was given. */
enum gz_err password_input_read(struct buf *password, struct buf *why);
/* Reads a secret line from standard input, without echo at a terminal. `prompt` is the prompt, such
 * as 身份证号码 (identity number). */
enum gz_err secret_input_read(const char *prompt, struct buf *line, struct buf *why);
/* Shows the prompt and reads a line that is not secret from standard input, with echo. */
enum gz_err shown_input_read(const char *prompt, struct buf *out, struct buf *why);
