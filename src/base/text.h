/* Small text rules that several formats share. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

enum { TEXT_U64_SIZE = 21 };

/* Decimal without leading zeros, at most max. GZ_MALFORMED: anything else. */
enum gz_err            text_to_u64(struct bytes text, uint64_t max, uint64_t *out);
/* The digits of v, written into digits and returned. */
const char            *text_of_u64(uint64_t v, char digits[TEXT_U64_SIZE]);
/* Well-formed UTF-8 without surrogates and overlong forms (RFC 3629). */
bool                   text_is_utf8(struct bytes text);
/* How many bytes at the front are that. */
size_t                 text_utf8_front(struct bytes text);
/* Nothing but ASCII that shows, and blanks (0x20 to 0x7e), as most texts are. */
bool                   text_is_plain(struct bytes text);
/* Decode one code point at *at (which must be well-formed UTF-8) and move *at behind it. */
uint32_t               text_next_wide_rune(struct bytes text, size_t *at);
/* The same, without a call for ASCII, which most cells of a batch file are. */
static inline uint32_t text_next_rune(struct bytes text, size_t *at)
{
    return text.p[*at] < 0x80 ? text.p[(*at)++] : text_next_wide_rune(text, at);
}
/* The code point as 1 to 4 bytes of UTF-8; returns how many. */
size_t      text_put_rune(uint32_t rune, uint8_t out[4]);
/* Could this steer or deceive who reads it on a terminal? Control characters (C0, DEL, C1),
 * zero-width and line-separating ones, marks and overrides of the direction of text, the byte order
 * mark. */
bool        text_is_hidden_rune(uint32_t r);
/* Has it anything but blanks and hidden characters? */
bool        text_says_something(struct bytes text);
/* Value of a lower-case hexadecimal digit, -1 otherwise. */
int         text_hex_digit(uint8_t c);
/* Lower-case hex of exactly out_n bytes. GZ_MALFORMED: other length or digit. */
enum gz_err text_from_hex(struct bytes hex, uint8_t *out, size_t out_n);
/* 2 n + 1 characters with the NUL. */
void        text_to_hex(struct bytes data, char *out);
