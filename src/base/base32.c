#include "base/base32.h"

enum { BASE32_BITS = 5 };
static const char base32_letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

void base32_encode(struct bytes data, char *out)
{
    uint32_t held = 0, bits = 0;
    for (size_t i = 0; i < data.n; i++) {
        held = (held & 0xff) << 8 | data.p[i];
        for (bits += 8; bits >= BASE32_BITS; bits -= BASE32_BITS)
            *out++ = base32_letters[held >> (bits - BASE32_BITS) & 31];
    }
    if (bits > 0) *out++ = base32_letters[held << (BASE32_BITS - bits) & 31];
    *out = 0;
}

enum gz_err base32_decode(struct bytes text, uint8_t *out, size_t n)
{
    uint32_t held = 0, bits = 0;
    if (text.n != BASE32_LENGTH(n)) return GZ_MALFORMED;
    for (size_t i = 0; i < text.n; i++) {
        const char *letter = memchr(base32_letters, text.p[i], sizeof base32_letters - 1);
        if (letter == NULL) return GZ_MALFORMED;
        held = (held & 0xff) << BASE32_BITS | (uint32_t)(letter - base32_letters);
        bits += BASE32_BITS;
        if (bits < 8) continue;
        bits -= 8;
        *out++ = (uint8_t)(held >> bits);
    }
    return (held & ((1U << bits) - 1)) == 0 ? GZ_OK : GZ_MALFORMED;
}
