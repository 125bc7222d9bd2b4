/* Parses ASCII digits independently of the locale. No I/O. */
#pragma once
#include "base/bytes.h"

/* Returns whether c is an ASCII digit. Accepts a char, a byte or a code point. */
static inline bool ascii_is_digit(int64_t c)
{
    return c >= '0' && c <= '9';
}

/* Removes at most `max` digits from the front of the text and stores their value in *out. Returns
 * the number of digits. */
static inline size_t ascii_take_digits(struct bytes *text, size_t max, int *out)
{
    size_t n = 0;
    for (*out = 0; n < max && n < text->n && ascii_is_digit(text->p[n]); n++)
        *out = *out * 10 + (text->p[n] - '0');
    *text = bytes_slice(*text, n, text->n);
    return n;
}
