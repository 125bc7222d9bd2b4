/* Makes untrusted text safe to print in a terminal line. Each control or invisible character
 * becomes \u{…}, so that a file's or person's name cannot add a line. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* Returns true if the text is valid UTF-8 without control or invisible characters. */
bool        is_terminal_safe_text(const char *text);
/* Prints the text to standard output. Bytes that are not UTF-8 become \xNN. */
void        print_terminal_safe_text(const char *text);
/* Escapes every string inside the JSON value, in place. */
enum gz_err shown_text_escape_all(json_t *value);
