/* Breaks paragraphs into lines for Chinese forms, and positions every glyph. Pango is not used, for
 * three reasons: forms need extra line-breaking rules (chinese_line_break_rules.h), adjacent
 * punctuation marks must share one em, and this code is ten times faster. Lengths are in 1/1024 of
 * a point. */
#pragma once
#include "base/buf.h"
#include "document/glyph.h"

enum { PT = 1024 };
/* Converts tenths of a millimetre to layout units. */
#define MM_10(tenths) ((tenths) * PT * 72 / 254)

enum text_style {
    LINE_TEXT,
    LINE_SMALL, /* The text style for hints and notes. */
    LINE_NOTE,
    LINE_NOTE_TITLE,
    LINE_TITLE,
    LINE_CAUSE,
    LINE_SECTION, /* The text style for a section title. */
    LINE_LIST,    /* The text style for the cells of a table. */
    LINE_LIST_HEAD,
    LINE_CODE, /* The text style for a long identifier in a table. */
    LINE_LETTER,
    LINE_PAGE, /* The text style for the page number. */
    LINE_STYLES
};
enum line_align { LINE_LEFT, LINE_CENTER, LINE_RIGHT, LINE_JUSTIFIED };

struct paragraph {
    /* The paragraph's UTF-8 text, without line ends. An ideographic space (U+3000) separates the
     * items of a form, and is the preferred place for a line break. */
    struct bytes    text;
    struct bytes    label; /* A list number such as "1.", printed before the first line's indent. */
    enum text_style style;
    enum line_align align;
    int indent, first_line_indent; /* The indent of all lines, and the first line's extra indent. */
    int space_above;
    bool keep_with_previous; /* No page break before this paragraph. */
};
struct text_line {
    /* `glyphs` is the index of the line's first glyph, `glyphs_n` its number of glyphs, and `text`
     * the offset of its UTF-8 text. */
    size_t          glyphs, glyphs_n, text;
    /* The line's x position, width and height. `above` is the blank space above the line, which
     * `height` excludes. */
    int             x, width, above, height;
    enum text_style style;
    bool            may_part; /* A page break is allowed before this line. */
};
struct text_glyph {
    uint32_t index;
    int      x;           /* The offset from the start of the line. */
    uint16_t font, bytes; /* `bytes` is the UTF-8 length of the glyph's text. */
};
/* Lines of text with positioned glyphs. A zeroed struct holds no lines. */
struct text_lines {
    struct glyphs *glyphs;
    /* `lines` is an array of struct text_line, `placed_glyphs` an array of struct text_glyph, and
     * `text` holds the lines' UTF-8. */
    struct buf     lines, placed_glyphs, text;
    struct buf     runes, slots, no_break_before; /* Scratch space for the current paragraph. */
};

void        text_lines_fini(struct text_lines *t); /* Frees the lines. Use with DEFER. */
/* Breaks a paragraph into lines of the given width and appends them. Empty text gives one empty
 * line. */
enum gz_err text_lines_add_paragraph(struct text_lines *t, const struct paragraph *p, int width);
size_t      text_lines_count(const struct text_lines *t);
struct text_line *text_lines_at(const struct text_lines *t, size_t i);
/* Returns a style's font size. text_style_line_height returns its line height. */
int               text_style_font_size(enum text_style style);
int               text_style_line_height(enum text_style style);
/* Draws line `i` with its top at `y` and its paragraph's left edge at `x`. */
void              text_lines_draw(const struct text_lines *t, size_t i, cairo_t *cr, int x, int y);
