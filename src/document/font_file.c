#include "document/font_file.h"

#include <cairo-ft.h>
#include <ft2build.h>
#include FT_ADVANCES_H
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct font_file {
    struct font_file    *next;
    /* The FreeType face for glyph lookups. It is separate from Cairo's face, which other threads
     * may be drawing with. */
    FT_Face              lookup_face;
    /* This font's face stays locked, so that Cairo never closes the file. */
    cairo_scaled_font_t *pinned_font;
    char                 path[];
};

/* Protects the FreeType library handle, the list of open fonts, and their faces for glyph
 * lookups. */
static pthread_mutex_t   lock = PTHREAD_MUTEX_INITIALIZER;
static FT_Library        library;
static struct font_file *opened;

static cairo_scaled_font_t *keep_font_file_open_in_cairo(const char *path)
{
    cairo_matrix_t one;
    FcPattern     *pattern =
        FcPatternBuild(NULL, FC_FILE, FcTypeString, path, FC_INDEX, FcTypeInteger, 0, (char *)NULL);
    if (pattern == NULL) return NULL;
    cairo_font_face_t    *face = cairo_ft_font_face_create_for_pattern(pattern);
    cairo_font_options_t *options = cairo_font_options_create();
    cairo_matrix_init_identity(&one);
    cairo_scaled_font_t *font = cairo_scaled_font_create(face, &one, &one, options);
    cairo_font_options_destroy(options);
    cairo_font_face_destroy(face);
    FcPatternDestroy(pattern);
    if (cairo_ft_scaled_font_lock_face(font) != NULL) return font;
    cairo_scaled_font_destroy(font);
    return NULL;
}

static struct font_file *open_and_cache_font_file(const char *path)
{
    const size_t size = strlen(path) + 1;
    FT_Face      asked;
    if (library == NULL && FT_Init_FreeType(&library) != 0) return NULL;
    if (FT_New_Face(library, path, 0, &asked) != 0) return NULL;
    struct font_file *f = malloc(sizeof *f + size);
    if (f != NULL) *f = (struct font_file){opened, asked, keep_font_file_open_in_cairo(path)};
    if (f == NULL || f->pinned_font == NULL) {
        (void)FT_Done_Face(asked);
        free(f);
        return NULL;
    }
    memcpy(f->path, path, size);
    opened = f;
    return f;
}

struct font_file *font_file_open(const char *path)
{
    pthread_mutex_lock(&lock);
    struct font_file *f = opened;
    while (f != NULL && strcmp(f->path, path) != 0) f = f->next;
    if (f == NULL) f = open_and_cache_font_file(path);
    pthread_mutex_unlock(&lock);
    return f;
}

cairo_font_face_t *font_file_face(const struct font_file *f)
{
    return cairo_scaled_font_get_font_face(f->pinned_font);
}

bool font_file_glyph(struct font_file *f, uint32_t rune, struct glyph *out)
{
    FT_Fixed advance = 0;
    pthread_mutex_lock(&lock);
    const uint32_t index = FT_Get_Char_Index(f->lookup_face, rune);
    const bool     has_glyph =
        index != 0 && FT_Get_Advance(f->lookup_face, index, FT_LOAD_NO_SCALE, &advance) == 0;
    pthread_mutex_unlock(&lock);
    if (!has_glyph) return false;
    out->index = index;
    out->advance = (int32_t)(advance * GLYPH_EM / f->lookup_face->units_per_EM);
    return true;
}

/* --- finding the font folder ------------------------------------------------------------------ */

static bool folder_has_fonts(const char *folder)
{
    char path[FONT_PATH_MAX + 32];
    snprintf(path, sizeof path, "%s/serif.otf", folder);
    return access(path, R_OK) == 0;
}

bool font_folder_find(char out[FONT_PATH_MAX])
{
    static const char *const places[] = {"data/fonts", "../share/guzheng/fonts", "../data/fonts"};
    const char              *given = getenv("GUZHENG_FONTS");
    char                     program[PATH_MAX];
    if (given != NULL) {
        snprintf(out, FONT_PATH_MAX, "%s", given);
        return folder_has_fonts(out);
    }
    const ssize_t n = readlink("/proc/self/exe", program, sizeof program - 1);
    program[n < 0 ? 0 : n] = 0;
    char *slash = strrchr(program, '/');
    if (slash != NULL) *slash = 0;
    for (size_t i = 0; i < COUNT_OF(places); i++) {
        const int length = snprintf(out, FONT_PATH_MAX, "%s/%s", program, places[i]);
        if (length > 0 && length < FONT_PATH_MAX && folder_has_fonts(out)) return true;
    }
    return false;
}
