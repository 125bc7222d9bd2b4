#include "document/glyph.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "document/font.h"
#include "document/font_file.h"

enum {
    BLOCK_RUNES = 256,
    BLOCKS = 0x110000 / BLOCK_RUNES,
    WHITE_SQUARE = 0x25a1,
    BALLOT_BOX = 0x2610,
};

/* The font files. The three FORM fonts are small subsets with the characters that nearly every
 * document needs. They are tried first, because smaller font files render faster. */
enum { FORM, FORM_BOLD, FORM_HEI, SONG, SONG_BOLD, HEI, RARE };
static const char *const files[] = {[FORM] = "form.otf",
                                    [FORM_BOLD] = "form-bold.otf",
                                    [FORM_HEI] = "form-sans.otf",
                                    [SONG] = "serif.otf",
                                    [SONG_BOLD] = "serif-bold.otf",
                                    [HEI] = "sans.otf",
                                    [RARE] = FONT_REST_PARTS(FONT_REST_FILE),
                                    "symbols.ttf",
                                    "han-rest.ttf"};
enum { FONTS = COUNT_OF(files), SYMBOLS = FONTS - 2 };

/* The fonts to search for each typeface, in order. RARE stands for all the fallback fonts that hold
 * rare characters. */
static const uint16_t order[TYPEFACES][5] = {
    [TYPEFACE_SONG] = {FORM, SONG, RARE},
    [TYPEFACE_SONG_BOLD] = {FORM_BOLD, SONG_BOLD, FORM, SONG, RARE},
    [TYPEFACE_HEI] = {FORM_HEI, HEI, FORM, SONG, RARE}};

struct glyphs {
    char              folder[FONT_PATH_MAX];
    struct font_file *fonts[FONTS]; /* NULL until first needed, or if the file is missing. */
    /* The glyph cache, in blocks of characters. A block is NULL until first used. */
    struct glyph     *blocks[TYPEFACES][BLOCKS];
};

enum gz_err glyphs_new(const char *folder, struct glyphs **out)
{
    char installed[FONT_PATH_MAX];
    if (folder == NULL && !font_folder_find(installed)) return GZ_MISSING;
    struct glyphs *g = calloc(1, sizeof *g);
    if (g == NULL) return GZ_MEMORY;
    snprintf(g->folder, sizeof g->folder, "%s", folder == NULL ? installed : folder);
    *out = g;
    return GZ_OK;
}

void glyphs_free(struct glyphs **glyphs)
{
    struct glyphs *g = *glyphs;
    if (g == NULL) return;
    for (size_t face = 0; face < TYPEFACES; face++)
        for (size_t i = 0; i < BLOCKS; i++) free(g->blocks[face][i]);
    free(g);
    *glyphs = NULL;
}

cairo_font_face_t *glyphs_get_font_face(const struct glyphs *g, uint16_t font)
{
    return font_file_face(g->fonts[font]);
}

/* --- Looking up glyphs in the fonts ----------------------------------------------------------- */

static bool find_glyph_in_font(struct glyphs *g, uint16_t font, uint32_t rune, struct glyph *out)
{
    if (g->fonts[font] == NULL) {
        char path[FONT_PATH_MAX + 32];
        snprintf(path, sizeof path, "%s/%s", g->folder, files[font]);
        g->fonts[font] = font_file_open(path);
    }
    if (g->fonts[font] == NULL || !font_file_glyph(g->fonts[font], rune, out)) return false;
    out->font = font;
    return true;
}

/* Finds the glyph for `rune`. An empty checkbox (□) gets the glyph of ☐, which has the same size as
 * the ticked box. The PDF's searchable text keeps □. */
static struct glyph look_up_glyph(struct glyphs *g, enum typeface face, uint32_t rune)
{
    struct glyph found = {.is_known = true};
    if (text_is_hidden_rune(rune)) return found;
    bool is_found = rune == WHITE_SQUARE && find_glyph_in_font(g, SYMBOLS, BALLOT_BOX, &found);
    for (const uint16_t *font = order[face]; *font != RARE && !is_found; font++)
        is_found = find_glyph_in_font(g, *font, rune, &found);
    for (uint16_t font = RARE; font < FONTS && !is_found; font++)
        is_found = find_glyph_in_font(g, font, rune, &found);
    return found;
}

enum gz_err glyphs_find(struct glyphs *g, enum typeface face, uint32_t rune, struct glyph *out)
{
    assert(rune < BLOCKS * BLOCK_RUNES);
    struct glyph **block = &g->blocks[face][rune / BLOCK_RUNES];
    if (*block == NULL) *block = calloc(BLOCK_RUNES, sizeof **block);
    if (*block == NULL) return GZ_MEMORY;
    struct glyph *glyph = &(*block)[rune % BLOCK_RUNES];
    if (!glyph->is_known) *glyph = look_up_glyph(g, face, rune);
    if (glyph->index == 0) return GZ_MISSING;
    *out = *glyph;
    return GZ_OK;
}
