/* Glyph lookup for the line layout (paragraph_layout.h): which font has a character, and how wide
 * the glyph is. Results are cached for each character. */
#pragma once
#include <cairo.h>

#include "base/bytes.h"
#include "base/err.h"

enum typeface {
    TYPEFACE_SONG, /* The Chinese serif typeface Songti (宋体), for body text. */
    TYPEFACE_SONG_BOLD,
    TYPEFACE_HEI, /* The Chinese sans-serif typeface Heiti (黑体), for titles. */
    TYPEFACES
};
enum { GLYPH_EM = 65536 };

struct glyph {
    uint32_t index;    /* The glyph's index in its font. */
    int32_t  advance;  /* Width, where GLYPH_EM is one em. */
    uint16_t font;     /* The font's number; pass it to glyphs_get_font_face. */
    bool     is_known; /* This cache slot has been filled. */
};
struct glyphs;

/* Creates a glyph cache for the font files in `folder`, a copy of data/fonts. With NULL it uses the
 * installed fonts, and returns GZ_MISSING if there are none. */
enum gz_err glyphs_new(const char *folder, struct glyphs **out);
void        glyphs_free(struct glyphs **g); /* Frees the glyph cache. Use with DEFER. */
/* Finds a character's glyph. Returns GZ_MISSING if the character must not be shown
 * (text_is_hidden_rune) or no font has it. */
enum gz_err glyphs_find(struct glyphs *g, enum typeface face, uint32_t rune, struct glyph *out);
cairo_font_face_t *glyphs_get_font_face(const struct glyphs *g, uint16_t font);
