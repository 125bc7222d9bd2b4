/* Substring search in recognised text. Unlike memmem, it accepts empty text with a NULL pointer. */
#pragma once
#include "base/bytes.h"

/* Returns the first occurrence of `substring` in `text`, or NULL. Empty text contains nothing. */
const uint8_t *text_find_substring(struct bytes text, struct bytes substring);
bool           text_contains_substring(struct bytes text, const char *substring);
