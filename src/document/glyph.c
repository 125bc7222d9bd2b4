#include "document/glyph.h"

#include <cairo-ft.h>
#include <ft2build.h>
#include FT_ADVANCES_H
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "document/font.h"

enum {
    BLOCK_RUNES = 256,
    BLOCKS = 0x110000 / BLOCK_RUNES,
    WHITE_SQUARE = 0x25a1,
    BALLOT_BOX = 0x2610,
};

/* Those of forms are small and have what nearly every paper needs: a page's cost follows the size
 * of the files that it touches. */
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

/* In the order in which a character is looked for; RARE stands for all from there on. */
static const uint16_t order[TYPEFACES][5] = {
    [TYPEFACE_SONG] = {FORM, SONG, RARE},
    [TYPEFACE_SONG_BOLD] = {FORM_BOLD, SONG_BOLD, FORM, SONG, RARE},
    [TYPEFACE_HEI] = {FORM_HEI, HEI, FORM, SONG, RARE}};

struct glyphs {
    char                 folder[FONT_PATH_MAX];
    cairo_font_face_t   *fonts[FONTS];
    cairo_scaled_font_t *scaled[FONTS]; /* to ask; NULL until needed, and where there is no file */
    struct glyph        *blocks[TYPEFACES][BLOCKS]; /* NULL: nothing asked of it yet */
};

enum gz_err glyphs_new(const char *folder, struct glyphs **out)
{
    struct glyphs *g = calloc(1, sizeof *g);
    if (g == NULL) return GZ_MEMORY;
    snprintf(g->folder, sizeof g->folder, "%s", folder);
    *out = g;
    return GZ_OK;
}

void glyphs_free(struct glyphs **glyphs)
{
    struct glyphs *g = *glyphs;
    if (g == NULL) return;
    for (size_t i = 0; i < FONTS; i++) {
        cairo_scaled_font_destroy(g->scaled[i]);
        cairo_font_face_destroy(g->fonts[i]);
    }
    for (size_t face = 0; face < TYPEFACES; face++)
        for (size_t i = 0; i < BLOCKS; i++) free(g->blocks[face][i]);
    free(g);
    *glyphs = NULL;
}

cairo_font_face_t *glyphs_font(const struct glyphs *g, uint16_t font)
{
    return g->fonts[font];
}

/* --- looking up ------------------------------------------------------------------------------- */

static void open_font(struct glyphs *g, uint16_t font)
{
    char           path[FONT_PATH_MAX + 32];
    cairo_matrix_t one;
    snprintf(path, sizeof path, "%s/%s", g->folder, files[font]);
    if (access(path, R_OK) != 0) return;
    FcPattern *pattern =
        FcPatternBuild(NULL, FC_FILE, FcTypeString, path, FC_INDEX, FcTypeInteger, 0, (char *)NULL);
    if (pattern == NULL) return;
    g->fonts[font] = cairo_ft_font_face_create_for_pattern(pattern);
    FcPatternDestroy(pattern);
    cairo_font_options_t *options = cairo_font_options_create();
    cairo_matrix_init_identity(&one);
    g->scaled[font] = cairo_scaled_font_create(g->fonts[font], &one, &one, options);
    cairo_font_options_destroy(options);
}

static bool ask_font(struct glyphs *g, uint16_t font, uint32_t rune, struct glyph *out)
{
    FT_Fixed advance = 0;
    if (g->scaled[font] == NULL) open_font(g, font);
    if (g->scaled[font] == NULL) return false;
    FT_Face face = cairo_ft_scaled_font_lock_face(g->scaled[font]);
    if (face == NULL) return false;
    const uint32_t index = FT_Get_Char_Index(face, rune);
    const bool     has = index != 0 && FT_Get_Advance(face, index, FT_LOAD_NO_SCALE, &advance) == 0;
    if (has)
        *out = (struct glyph){.index = index,
                              .advance = (int32_t)(advance * GLYPH_EM / face->units_per_EM),
                              .font = font,
                              .is_known = true};
    cairo_ft_scaled_font_unlock_face(g->scaled[font]);
    return has;
}

/* An empty box is drawn as the one that is as large as the ticked one; its text stays as it is. */
static struct glyph look_up(struct glyphs *g, enum typeface face, uint32_t rune)
{
    struct glyph found = {.is_known = true};
    if (text_is_hidden_rune(rune)) return found;
    bool has = rune == WHITE_SQUARE && ask_font(g, SYMBOLS, BALLOT_BOX, &found);
    for (const uint16_t *font = order[face]; *font != RARE && !has; font++)
        has = ask_font(g, *font, rune, &found);
    for (uint16_t font = RARE; font < FONTS && !has; font++) has = ask_font(g, font, rune, &found);
    return found;
}

enum gz_err glyphs_find(struct glyphs *g, enum typeface face, uint32_t rune, struct glyph *out)
{
    assert(rune < BLOCKS * BLOCK_RUNES);
    struct glyph **block = &g->blocks[face][rune / BLOCK_RUNES];
    if (*block == NULL) *block = calloc(BLOCK_RUNES, sizeof **block);
    if (*block == NULL) return GZ_MEMORY;
    struct glyph *glyph = &(*block)[rune % BLOCK_RUNES];
    if (!glyph->is_known) *glyph = look_up(g, face, rune);
    if (glyph->index == 0) return GZ_MISSING;
    *out = *glyph;
    return GZ_OK;
}
