/* Converts user-entered text into text that a PDF can print. Spaces and line ends are normalised,
 * and invisible marks are dropped. Each run of unprintable characters becomes a placeholder such as
 * 〔无法打印：U+1F44D〕 ("cannot be printed"). All input must be valid UTF-8. */
#pragma once
#include "base/buf.h"

struct fonts;
struct glyphs;

enum line_end_printing_mode {
    PRINTED_MULTILINE,   /* Every kind of line end becomes LF. */
    PRINTED_SINGLE_LINE, /* A line end becomes a full-width space. */
    /* For printing evidence, where nothing may be hidden. A line end becomes ↵, and other invisible
     * characters are shown as a placeholder. */
    PRINTED_RECORD,
};
/* A callback that tells whether the fonts in use can print a given character. */
struct repertoire {
    bool (*has_glyph)(void *fonts, uint32_t rune);
    void *fonts;
};
/* Returns a callback that tells which characters the fonts for court documents can print. */
struct repertoire court_document_font_coverage(struct glyphs *g);

/* Maps a line end to U+000A, another separator to a space, and an invisible mark to 0. Returns any
 * other character unchanged. */
uint32_t    printed_text_normalise_rune(uint32_t rune);
/* Appends `text` with unprintable characters replaced. `r` says which characters the fonts have; if
 * it is NULL, every visible character is kept. */
enum gz_err printed_text_add(const struct repertoire *r, struct bytes text,
                             enum line_end_printing_mode as, struct buf *out);
/* Appends user-entered text, prepared for a table cell in a PDF: each line end becomes LF, and
 * characters that the fonts lack are replaced. */
enum gz_err append_user_text_for_pdf_table_cell(struct fonts *f, struct bytes text,
                                                struct buf *out);
/* Takes the first line and its line end off *rest. Returns false if *rest has no line end. */
bool        take_first_terminated_line(struct bytes *rest, struct bytes *line);

/* Returns true if the fonts lack this visible character, so that a placeholder must be printed
 * instead. */
bool        printed_text_lacks_glyph(const struct repertoire *r, uint32_t rune);
/* Appends the character for use in a message, or its U+ code if it is invisible. */
enum gz_err append_char_or_code_point_if_invisible(uint32_t rune, struct buf *out);
