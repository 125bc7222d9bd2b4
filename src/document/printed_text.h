/* How typed text appears in a document. Whatever separates words or lines still separates them,
 * invisible marks leave nothing, and a run of characters that cannot be printed is replaced by
 * 〔无法打印：U+1F44D〕. All texts are checked UTF-8. */
#pragma once
#include "base/buf.h"

struct fonts;
struct glyphs;

enum printed_as {
    PRINTED_LINES,  /* every kind of line end becomes '\n' */
    PRINTED_LINE,   /* a line end becomes a wide blank */
    PRINTED_RECORD, /* evidence, in which nothing may hide: a line end becomes ↵, and the other
                       hidden characters (text_is_hidden_rune) count as unprintable */
};
/* Says which characters the fonts in use have. */
struct repertoire {
    bool (*has)(void *fonts, uint32_t rune);
    void *fonts;
};
/* That of court papers (text_lines.h). */
struct repertoire printed_repertoire(struct glyphs *g);

/* '\n' for a line end, a blank for another separator, 0 for an invisible mark, else the rune. */
uint32_t    printed_rune(uint32_t rune);
/* Appends the text as it is printed. Without a repertoire, every visible character is kept. */
enum gz_err printed_text_add(const struct repertoire *r, struct bytes text, enum printed_as as,
                             struct buf *out);
/* The same with PRINTED_LINES, for a cell of a sheet (page.h). */
enum gz_err printed_text_add_typed(struct fonts *f, struct bytes text, struct buf *out);
/* Cuts the first line and its line end off *rest. False: *rest has no line end. */
bool        printed_take_line(struct bytes *rest, struct bytes *line);

/* Does the character need the substitute? */
bool        printed_lacks(const struct repertoire *r, uint32_t rune);
/* Appends the character, or its code if nobody could see it in a message. */
enum gz_err printed_add_name(uint32_t rune, struct buf *out);
