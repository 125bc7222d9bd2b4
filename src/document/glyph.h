/* Characters as glyphs, for what sets its own lines (text_lines.h): which font has one, how wide it
 * is. Asked once a character; the answers are kept. */
#pragma once
#include <cairo.h>

#include "base/bytes.h"
#include "base/err.h"

enum typeface {
    TYPEFACE_SONG, /* 宋体: text */
    TYPEFACE_SONG_BOLD,
    TYPEFACE_HEI, /* 黑体: titles */
    TYPEFACES
};
enum { GLYPH_EM = 65536 };

struct glyph {
    uint32_t index;    /* in its font */
    int32_t  advance;  /* its width, in parts of an em, of which there are GLYPH_EM */
    uint16_t font;     /* for glyphs_font */
    bool     is_known; /* of a kept answer */
};
struct glyphs;

/* folder: where data/fonts stand. NULL: the installed ones, and GZ_MISSING if there are none. */
enum gz_err glyphs_new(const char *folder, struct glyphs **out);
void        glyphs_free(struct glyphs **g); /* for DEFER */
/* GZ_MISSING: it may not be shown (text_is_hidden_rune), or no font has it. */
enum gz_err glyphs_find(struct glyphs *g, enum typeface face, uint32_t rune, struct glyph *out);
cairo_font_face_t *glyphs_font(const struct glyphs *g, uint16_t font);
