#include "document/paragraph_layout.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/printed_text.h"
#include "document/chinese_line_break_rules.h"

enum { WIDE_BLANK = 0x3000 };
#define PERCENT(n, size) ((n) * (size) / 100)

static const struct {
    enum typeface face;
    /* `size` is the font size. `leading` (line height) and `spacing` (letter spacing) are
     * percentages of the font size. */
    int           size, leading, spacing;
} styles[LINE_STYLES] = {
    [LINE_TEXT] = {TYPEFACE_SONG, 12 * PT, 134, 0},
    [LINE_SMALL] = {TYPEFACE_SONG, 21 * PT / 2, 134, 0},
    [LINE_NOTE] = {TYPEFACE_SONG, 21 * PT / 2, 145, 0},
    [LINE_NOTE_TITLE] = {TYPEFACE_SONG_BOLD, 21 * PT / 2, 145, 0},
    [LINE_TITLE] = {TYPEFACE_HEI, 22 * PT, 140, 30},
    [LINE_CAUSE] = {TYPEFACE_HEI, 16 * PT, 140, 0},
    [LINE_SECTION] = {TYPEFACE_HEI, 12 * PT, 134, 10},
    [LINE_LIST] = {TYPEFACE_SONG, 21 * PT / 2, 134, 0},
    [LINE_LIST_HEAD] = {TYPEFACE_HEI, 21 * PT / 2, 134, 0},
    [LINE_CODE] = {TYPEFACE_SONG, 9 * PT, 134, 0},
    [LINE_LETTER] = {TYPEFACE_SONG, 12 * PT, 180, 0},
    [LINE_PAGE] = {TYPEFACE_SONG, 9 * PT, 134, 0},
};

/* One character of the paragraph being laid out. */
struct measured_character {
    struct glyph               glyph;
    /* `advance` is the character's width, which includes `margin`, the blank space at its left. */
    int                        advance, margin;
    enum wide_punctuation_kind mark;
    /* The offset of the character's UTF-8 bytes in the text buffer of struct text_lines. */
    size_t                     text_offset;
    uint16_t                   bytes;
};

void text_lines_fini(struct text_lines *t)
{
    buf_fini(&t->lines);
    buf_fini(&t->placed_glyphs);
    buf_fini(&t->text);
    buf_fini(&t->runes);
    buf_fini(&t->slots);
    buf_fini(&t->no_break_before);
}

size_t text_lines_count(const struct text_lines *t)
{
    return t->lines.n / sizeof(struct text_line);
}

struct text_line *text_lines_at(const struct text_lines *t, size_t i)
{
    return (struct text_line *)(void *)t->lines.p + i;
}

int text_style_font_size(enum text_style style)
{
    return styles[style].size;
}

int text_style_line_height(enum text_style style)
{
    return PERCENT(styles[style].leading, styles[style].size);
}

/* --- Measuring a paragraph's characters ------------------------------------------------------- */

static enum gz_err add_character_to_paragraph(struct text_lines *t, enum text_style style,
                                              uint32_t rune, struct bytes text)
{
    const int                 size = styles[style].size;
    struct measured_character s = {.text_offset = t->text.n,
                                   .bytes = (uint16_t)text.n,
                                   .mark = text_wide_punctuation_kind(rune)};
    TRY(glyphs_find(t->glyphs, styles[style].face, rune, &s.glyph));
    s.advance = (int)((int64_t)s.glyph.advance * size / GLYPH_EM);
    if (s.advance < size) s.mark = MARK_NONE;
    if (text_is_checkbox(rune)) s.margin = PERCENT(8, size);
    if (rune == WIDE_BLANK) s.advance = PERCENT(150, size);
    s.advance += 2 * s.margin + PERCENT(styles[style].spacing, size);
    TRY(buf_add(&t->text, text));
    TRY(buf_add(&t->runes, (struct bytes){(uint8_t *)&rune, sizeof rune}));
    return buf_add(&t->slots, (struct bytes){(uint8_t *)&s, sizeof s});
}

static enum gz_err add_text_to_paragraph(struct text_lines *t, enum text_style style,
                                         struct bytes typed)
{
    DEFER(wiped_buf_fini) struct buf printed = {0};
    const struct repertoire          fonts = court_document_font_coverage(t->glyphs);
    TRY(printed_text_add(&fonts, typed, PRINTED_SINGLE_LINE, &printed));
    const struct bytes text = buf_bytes(&printed);
    for (size_t at = 0; at < text.n;) {
        const size_t   from = at;
        const uint32_t rune = text_next_rune(text, &at);
        TRY(add_character_to_paragraph(t, style, rune, bytes_slice(text, from, at)));
    }
    return GZ_OK;
}

/* --- Breaking a paragraph into lines ---------------------------------------------------------- */

/* The characters of the paragraph being laid out: first those of its list number, such as "1.", and
 * then those of its body. */
struct paragraph_characters {
    const uint32_t                  *runes;
    const struct measured_character *slots;
    /* For each character of the paragraph's body, true if a line break before it is forbidden. */
    const bool                      *no_break_before;
    size_t                           body_start, n;
};

static bool is_space_rune(uint32_t rune)
{
    return rune == ' ' || rune == WIDE_BLANK;
}

/* Returns how far to shift character `i` left, in the line that starts at character `from`. Chinese
 * punctuation marks are half blank. That half is removed between two adjacent marks, and before an
 * opening mark that starts a line. */
static int left_shift_of_punctuation_mark(const struct paragraph_characters *w, size_t from,
                                          size_t i)
{
    const enum wide_punctuation_kind mark = w->slots[i].mark;
    const enum wide_punctuation_kind before = i == from ? MARK_OPENING : w->slots[i - 1].mark;
    const bool                       shares =
        mark == MARK_OPENING ? before != MARK_NONE : mark == MARK_CLOSING && before == MARK_CLOSING;
    return shares ? w->slots[i].advance / 2 : 0;
}

/* Returns where to break the line that starts at character `from`, so that it fits `width`. In
 * order of preference, it breaks:
 * - after an ideographic space, which separates the items of a form;
 * - at the last position where a break is allowed;
 * - where the line is full. */
static size_t find_end_of_line(const struct paragraph_characters *w, size_t from, int width)
{
    size_t field = 0, best = 0;
    int    x = 0;
    for (size_t i = from; i < w->n; i++) {
        const struct measured_character *s = &w->slots[i];
        if (i > from && w->runes[i - 1] == WIDE_BLANK && w->runes[i] != WIDE_BLANK) field = i;
        if (i > from && !w->no_break_before[i - w->body_start]) best = i;
        x += s->advance - left_shift_of_punctuation_mark(w, from, i);
        const int least = s->mark == MARK_CLOSING ? x - s->advance / 2 : x;
        if (is_space_rune(w->runes[i]) || least <= width) continue;
        if (field > 0) return field;
        if (best > 0) return best;
        if (i > from) return i;
    }
    return w->n;
}

static enum gz_err place_glyphs(struct text_lines *t, const struct paragraph_characters *w,
                                size_t from, size_t to, int *x)
{
    for (size_t i = from; i < to; i++) {
        const struct measured_character *s = &w->slots[i];
        *x -= left_shift_of_punctuation_mark(w, from, i);
        const struct text_glyph g = {
            .index = s->glyph.index, .x = *x + s->margin, .font = s->glyph.font, .bytes = s->bytes};
        TRY(buf_add(&t->placed_glyphs, (struct bytes){(const uint8_t *)&g, sizeof g}));
        *x += s->advance;
    }
    return GZ_OK;
}

static void justify_line(struct text_lines *t, const struct text_line *line, int spare_width)
{
    struct text_glyph *g = (struct text_glyph *)(void *)t->placed_glyphs.p + line->glyphs;
    for (size_t i = 1; i < line->glyphs_n; i++)
        g[i].x += (int)((int64_t)spare_width * (int64_t)i / (int64_t)(line->glyphs_n - 1));
}

static int alignment_x_offset(enum line_align align, int spare_width)
{
    if (align == LINE_CENTER) return spare_width / 2;
    return align == LINE_RIGHT ? spare_width : 0;
}

/* Appends the line made of the paragraph's characters [from, to), without trailing spaces. */
static enum gz_err add_laid_out_line(struct text_lines *t, const struct paragraph *p,
                                     const struct paragraph_characters *w, size_t from, size_t to,
                                     int width)
{
    const bool       is_first = from == w->body_start, is_last = to == w->n;
    const int        size = styles[p->style].size,
                     indent = p->indent + (is_first ? p->first_line_indent : 0);
    struct text_line line = {.glyphs = t->placed_glyphs.n / sizeof(struct text_glyph),
                             .text = t->text.n,
                             .x = is_first && w->body_start > 0 ? 0 : indent,
                             .above = is_first ? p->space_above : 0,
                             .height = text_style_line_height(p->style),
                             .style = p->style,
                             .may_part = is_first && !p->keep_with_previous};
    int              x = 0;
    while (to > from && is_space_rune(w->runes[to - 1])) to--;
    if (is_first && w->body_start > 0) TRY(place_glyphs(t, w, 0, w->body_start, &x));
    if (is_first && w->body_start > 0) x = x > indent ? x : indent;
    TRY(place_glyphs(t, w, from, to, &x));
    line.glyphs_n = t->placed_glyphs.n / sizeof(struct text_glyph) - line.glyphs;
    if (line.glyphs_n > 0) line.text = w->slots[is_first ? 0 : from].text_offset;
    line.width = x - PERCENT(styles[p->style].spacing, size);
    if (to > from && w->slots[to - 1].mark == MARK_CLOSING) line.width -= size / 2;
    const int missing = width - line.x - line.width;
    if (p->align == LINE_JUSTIFIED && !is_last && missing > 0) justify_line(t, &line, missing);
    line.x += alignment_x_offset(p->align, missing);
    return buf_add(&t->lines, (struct bytes){(uint8_t *)&line, sizeof line});
}

enum gz_err text_lines_add_paragraph(struct text_lines *t, const struct paragraph *p, int width)
{
    t->runes.n = t->slots.n = t->no_break_before.n = 0;
    TRY(add_text_to_paragraph(t, p->style, p->label));
    struct paragraph_characters w = {.body_start = t->runes.n / sizeof(uint32_t)};
    TRY(add_text_to_paragraph(t, p->style, p->text));
    w.n = t->runes.n / sizeof(uint32_t);
    TRY(buf_reserve(&t->no_break_before, w.n + 1));
    w.runes = (const uint32_t *)(const void *)t->runes.p;
    w.slots = (const struct measured_character *)(const void *)t->slots.p;
    w.no_break_before = (const bool *)t->no_break_before.p;
    line_breaks_mark_forbidden(w.runes + w.body_start, w.n - w.body_start,
                               (bool *)t->no_break_before.p);
    if (w.n == w.body_start) return add_laid_out_line(t, p, &w, w.n, w.n, width);
    for (size_t from = w.body_start; from < w.n;) {
        const int    indent = p->indent + (from == w.body_start ? p->first_line_indent : 0);
        const size_t to = find_end_of_line(&w, from, width - indent);
        TRY(add_laid_out_line(t, p, &w, from, to, width));
        from = to;
    }
    return GZ_OK;
}

/* --- Drawing laid-out lines with Cairo -------------------------------------------------------- */

enum {
    /* The baseline's distance below the line's middle, in percent of the font size. */
    BASELINE = 43,
    GLYPHS_MAX = 512, /* Glyphs per call to Cairo. */
};

void text_lines_draw(const struct text_lines *t, size_t i, cairo_t *cr, int x, int y)
{
    const struct text_line  *line = text_lines_at(t, i);
    const struct text_glyph *from =
        (const struct text_glyph *)(void *)t->placed_glyphs.p + line->glyphs;
    const char          *text = (const char *)t->text.p + line->text;
    const int            size = styles[line->style].size;
    const int            baseline = y + line->height / 2 + PERCENT(BASELINE, size);
    cairo_glyph_t        glyphs[GLYPHS_MAX];
    cairo_text_cluster_t clusters[GLYPHS_MAX];
    for (size_t at = 0; at < line->glyphs_n;) {
        const uint16_t font = from[at].font;
        int            n = 0, bytes = 0;
        for (; at < line->glyphs_n && from[at].font == font && n < GLYPHS_MAX; at++, n++) {
            glyphs[n] = (cairo_glyph_t){from[at].index, (x + line->x + from[at].x) / (1.0 * PT),
                                        baseline / (1.0 * PT)};
            clusters[n] = (cairo_text_cluster_t){from[at].bytes, 1};
            bytes += from[at].bytes;
        }
        cairo_set_font_face(cr, glyphs_get_font_face(t->glyphs, font));
        cairo_set_font_size(cr, size / (1.0 * PT));
        cairo_show_text_glyphs(cr, text, bytes, glyphs, n, clusters, n, 0);
        text += bytes;
    }
}
