/* Text that a party typed, prepared for a PDF. The result has only characters that the fonts can
 * print, and preparing it again changes nothing. */
#include "base/text.h"
#include "document/printed_text.h"
#include "fuzz.h"

/* Stands in for fonts that lack emoji and other characters beyond the basic plane. */
static bool has_glyph(void *, uint32_t rune)
{
    return rune <= 0xffff;
}

static void check_printed_text(struct bytes typed, enum line_end_printing_mode mode)
{
    const struct repertoire    fonts = {.has_glyph = has_glyph};
    DEFER(buf_fini) struct buf once = {0}, twice = {0};
    require(printed_text_add(&fonts, typed, mode, &once) == GZ_OK);
    const struct bytes printed = buf_bytes(&once);
    require(text_is_utf8(printed));
    for (size_t at = 0; at < printed.n;) {
        const uint32_t rune = text_next_rune(printed, &at);
        if (rune == '\n') require(mode == PRINTED_MULTILINE);
        else require(has_glyph(NULL, rune) && !text_is_hidden_rune(rune));
    }
    require(printed_text_add(&fonts, printed, mode, &twice) == GZ_OK);
    require(bytes_eq(printed, buf_bytes(&twice)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes typed = {data, size};
    typed.n = text_utf8_front(typed);
    check_printed_text(typed, PRINTED_MULTILINE);
    check_printed_text(typed, PRINTED_SINGLE_LINE);
    check_printed_text(typed, PRINTED_RECORD);
    return 0;
}
