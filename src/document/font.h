/* The fonts of printed pages, in a folder of our own (data/fonts): the machine's fonts are never
 * asked, so that the same text gives the same page everywhere. One thread at a time. */
#pragma once
#include "base/buf.h"

enum { FONT_PATH_MAX = 1024 };
/* The rare characters of the text's face, in parts: cairo copies all of a file for one name. */
#define FONT_REST_PARTS(X)   X(0), X(1), X(2), X(3), X(4), X(5), X(6), X(7), X(8), X(9)
#define FONT_REST_FILE(part) "serif-rest-" #part ".otf"

struct fonts;
struct glyphs;

/* folder NULL: $GUZHENG_FONTS, else data/fonts beside the program, else ../share/guzheng/fonts from
 * it. GZ_MISSING, *why (one sentence, may be NULL): a font is not there. */
enum gz_err    fonts_open(const char *folder, struct fonts **out, struct buf *why);
void           fonts_close(struct fonts **f); /* for DEFER */
/* The PangoFontMap. */
void          *fonts_map(const struct fonts *f);
/* For lines that Pango does not set (text_lines.h). */
struct glyphs *fonts_glyphs(const struct fonts *f);
/* Appends text (checked UTF-8) as evidence is printed: see PRINTED_RECORD in printed_text.h. The
 * files of rare characters are opened when the first text needs them, so every text of a sheet must
 * pass through this function. */
enum gz_err    fonts_add_text(struct fonts *f, struct bytes text, struct buf *out);
