#include "document/printed_text.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/font.h"
#include "document/glyph.h"

enum {
    /* These spaces are printed unchanged, like the no-break space, because the fonts have glyphs
     * for them. */
    EN_SPACE = 0x2002,
    EM_SPACE = 0x2003,
    /* The right-to-left override character. It reverses the text on screen, so dropping it silently
     * would make the printout differ from what the user saw. */
    REVERSAL = 0x202e,
    RETURN_ARROW = 0x21b5,
    WIDE_BLANK = 0x3000,
};

/* Replacements for character ranges. The first matching range wins. */
static const struct {
    uint32_t first, last, printed;
} ranges[] = {
    {'\t', '\t', WIDE_BLANK},
    {'\n', '\r', '\n'},
    {0x1c, 0x1e, '\n'}, /* file, group and record separators */
    {0x85, 0x85, '\n'},
    {0x2028, 0x2029, '\n'},
    /* Other control characters become spaces, as some programs end fields with them. */
    {0, 0x1f, ' '},
    {0x7f, 0x9f, ' '},
    {0x115f, 0x1160, ' '},
    {0x1680, 0x1680, ' '},
    {0x2000, 0x200a, ' '},
    {0x202f, 0x202f, ' '},
    {0x205f, 0x205f, ' '},
    {0x20e3, 0x20e3, ' '}, /* A keycap mark becomes a space, so that adjacent digits stay apart. */
    {0x2800, 0x2800, ' '},
    {0x3164, 0x3164, ' '},
    {0xffa0, 0xffa0, ' '},
    {0x34f, 0x34f, 0}, /* Joiners and variation selectors are dropped. */
    {0x180b, 0x180f, 0},
    {0xfe00, 0xfe0f, 0},
    {0xe0100, 0xe01ef, 0},
};

uint32_t printed_text_normalise_rune(uint32_t rune)
{
    const bool is_common = (rune >= ' ' && rune <= '~') || (rune >= 0x3200 && rune < 0xfe00);
    if (is_common || rune == EN_SPACE || rune == EM_SPACE || rune == REVERSAL) return rune;
    for (size_t i = 0; i < COUNT_OF(ranges); i++)
        if (rune >= ranges[i].first && rune <= ranges[i].last) return ranges[i].printed;
    return text_is_hidden_rune(rune) ? 0 : rune;
}

/* Returns the character at *at and moves past it. CR LF counts as one character. */
static uint32_t next_rune_merging_crlf(struct bytes text, size_t *at)
{
    const uint32_t rune = text_next_rune(text, at);
    if (rune == '\r' && *at < text.n && text.p[*at] == '\n') ++*at;
    return rune;
}

bool take_first_terminated_line(struct bytes *rest, struct bytes *line)
{
    for (size_t at = 0, before = 0; at < rest->n; before = at) {
        if (printed_text_normalise_rune(next_rune_merging_crlf(*rest, &at)) != '\n') continue;
        *line = bytes_slice(*rest, 0, before);
        *rest = bytes_slice(*rest, at, rest->n);
        return true;
    }
    return false;
}

static bool has_glyph(void *glyphs, uint32_t rune)
{
    return glyphs_find(glyphs, TYPEFACE_SONG, rune, &(struct glyph){0}) != GZ_MISSING;
}

struct repertoire court_document_font_coverage(struct glyphs *g)
{
    return (struct repertoire){has_glyph, g};
}

bool printed_text_lacks_glyph(const struct repertoire *r, uint32_t rune)
{
    return rune != '\n' && rune != 0 && printed_text_normalise_rune(rune) == rune &&
           !r->has_glyph(r->fonts, rune);
}

static enum gz_err append_rune_as_utf8(uint32_t rune, struct buf *out)
{
    uint8_t utf8[4];
    return buf_add(out, (struct bytes){utf8, text_put_rune(rune, utf8)});
}

enum gz_err append_char_or_code_point_if_invisible(uint32_t rune, struct buf *out)
{
    return text_is_hidden_rune(rune) ? buf_addf(out, "U+%04X", (unsigned)rune)
                                     : append_rune_as_utf8(rune, out);
}

static uint32_t line_end_replacement(const struct repertoire *r, enum line_end_printing_mode mode)
{
    if (mode == PRINTED_MULTILINE) return '\n';
    const bool has_arrow =
        mode == PRINTED_RECORD && (r == NULL || r->has_glyph(r->fonts, RETURN_ARROW));
    return has_arrow ? RETURN_ARROW : WIDE_BLANK;
}

enum gz_err printed_text_add(const struct repertoire *r, struct bytes text,
                             enum line_end_printing_mode as, struct buf *out)
{
    bool is_in_run = false;
    for (size_t at = 0; at < text.n;) {
        const uint32_t typed = next_rune_merging_crlf(text, &at),
                       rune = printed_text_normalise_rune(typed);
        const bool     hides = text_is_hidden_rune(typed) && rune != '\n' && typed != '\t';
        if ((as == PRINTED_RECORD && hides) || (r != NULL && printed_text_lacks_glyph(r, typed))) {
            TRY(buf_addf(out, "%sU+%04X", is_in_run ? " " : "〔无法打印：", (unsigned)typed));
            is_in_run = true;
        } else if (rune != 0 && rune != REVERSAL) {
            if (is_in_run) TRY(buf_add_str(out, "〕"));
            TRY(append_rune_as_utf8(rune == '\n' ? line_end_replacement(r, as) : rune, out));
            is_in_run = false;
        }
    }
    return is_in_run ? buf_add_str(out, "〕") : GZ_OK;
}

enum gz_err append_user_text_for_pdf_table_cell(struct fonts *f, struct bytes text, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf plain = {0};
    TRY(printed_text_add(NULL, text, PRINTED_MULTILINE, &plain));
    struct bytes rest = buf_bytes(&plain);
    for (struct bytes line; bytes_take_line(&rest, &line);) {
        TRY(fonts_add_text(f, line, out));
        TRY(buf_add_byte(out, '\n'));
    }
    return fonts_add_text(f, rest, out);
}
