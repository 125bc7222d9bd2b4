/* Base32 of RFC 4648 in upper case and without padding, for codes that people type. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

#define BASE32_LENGTH(bytes) (((bytes) * 8 + 4) / 5)

/* Writes BASE32_LENGTH(data.n) characters and a NUL. */
void        base32_encode(struct bytes data, char *out);
/* Decodes exactly n bytes. GZ_MALFORMED: the text is not the encoding of n bytes. */
enum gz_err base32_decode(struct bytes text, uint8_t *out, size_t n);
