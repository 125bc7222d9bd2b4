#include "store/db/pg_text_escape.h"

#include "base/text.h"

enum { ESCAPE = 0x10ff00, ESCAPE_SIZE = 4, ESCAPE_FIRST_BYTE = 0xf4 };

/* Returns the offset of the first escape in valid UTF-8, or the text's length if there is none. */
static size_t find_first_escape_offset(struct bytes text)
{
    for (size_t at = 0;;) {
        at += bytes_find(bytes_slice(text, at, text.n), ESCAPE_FIRST_BYTE);
        const size_t first = at;
        if (at + ESCAPE_SIZE > text.n) return text.n;
        if (text_next_rune(text, &at) >= ESCAPE) return first;
    }
}

static enum gz_err append_escaped_byte(uint8_t byte, struct buf *out)
{
    uint8_t rune[ESCAPE_SIZE];
    return buf_add(out, (struct bytes){rune, text_put_rune(ESCAPE + byte, rune)});
}

static enum gz_err escape_valid_utf8_text(struct bytes text, struct buf *out)
{
    if (bytes_find(text, 0) == text.n && pg_text_has_no_escapes(text)) return buf_add(out, text);
    for (size_t at = 0; at < text.n;) {
        const size_t   first = at;
        const uint32_t rune = text_next_rune(text, &at);
        for (size_t i = first; i < at; i++)
            TRY(rune == 0 || rune >= ESCAPE ? append_escaped_byte(text.p[i], out)
                                            : buf_add_byte(out, text.p[i]));
    }
    return GZ_OK;
}

enum gz_err pg_text_encode(struct bytes text, struct buf *out)
{
    for (;;) {
        const size_t n = text_utf8_front(text);
        TRY(escape_valid_utf8_text(bytes_slice(text, 0, n), out));
        if (n == text.n) return GZ_OK;
        TRY(append_escaped_byte(text.p[n], out));
        text = bytes_slice(text, n + 1, text.n);
    }
}

enum gz_err pg_text_decode(struct bytes stored, struct buf *out)
{
    for (;;) {
        size_t at = find_first_escape_offset(stored);
        TRY(buf_add(out, bytes_slice(stored, 0, at)));
        if (at == stored.n) return GZ_OK;
        TRY(buf_add_byte(out, (uint8_t)(text_next_rune(stored, &at) - ESCAPE)));
        stored = bytes_slice(stored, at, stored.n);
    }
}

bool pg_text_has_no_escapes(struct bytes stored)
{
    return find_first_escape_offset(stored) == stored.n;
}
