#include "document/font.h"

#include <pango/pangocairo.h>
#include <pango/pangofc-fontmap.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "document/font_file.h"
#include "document/glyph.h"
#include "document/printed_text.h"

#define REST_ROW(part)                                                                             \
    {                                                                                              \
        FONT_REST_FILE(part), 1                                                                    \
    }
/* In the order in which a character is looked for; those of tier 0 are opened at once. */
static const struct tiered_file {
    const char *name;
    unsigned    tier;
} files[] = {
    {"serif.otf", 0},          {"serif-bold.otf", 0}, {"mono.ttf", 0},
    FONT_REST_PARTS(REST_ROW), {"symbols.ttf", 1},    {"han-rest.ttf", 2},
};
enum { TIERS = 3 };

struct fonts {
    char           folder[FONT_PATH_MAX];
    FcConfig      *config;
    PangoFontMap  *map;
    unsigned       tiers; /* opened */
    struct glyphs *glyphs;
};

/* --- opening ---------------------------------------------------------------------------------- */

static bool offer_file(struct fonts *f, const char *path)
{
    return font_file_open(path) != NULL && FcConfigAppFontAddFile(f->config, (const FcChar8 *)path);
}

static enum gz_err open_tier(struct fonts *f, unsigned tier, struct buf *why)
{
    char path[FONT_PATH_MAX + 32];
    for (size_t i = 0; i < COUNT_OF(files); i++) {
        if (files[i].tier != tier) continue;
        snprintf(path, sizeof path, "%s/%s", f->folder, files[i].name);
        if (offer_file(f, path)) continue;
        if (why != NULL)
            TRY(buf_addf(why, "字体文件 %s 不可用；请用 GUZHENG_FONTS 指明字体目录 (no such font)",
                         path));
        return GZ_MISSING;
    }
    f->tiers = tier + 1;
    if (f->map != NULL) pango_fc_font_map_config_changed(PANGO_FC_FONT_MAP(f->map));
    return GZ_OK;
}

/* Cairo goes through a font's whole map for each new glyph, and copies all its outlines for each
 * PDF. So Pango is to take what it can from the small files of forms, which have the same glyphs:
 * fontconfig prefers a font that knows the language (English for Latin letters), and of equal ones
 * the newest. Without them a page only takes longer. */
static enum gz_err prefer_small_files(struct fonts *f)
{
    static const char *const names[] = {"form.otf", "form-bold.otf"};
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        char path[FONT_PATH_MAX + 32], rule[512];
        (void)snprintf(path, sizeof path, "%s/%s", f->folder, names[i]);
        (void)snprintf(rule, sizeof rule,
                       "<fontconfig><match target='scan'>"
                       "<test name='file' compare='contains'><string>/%s</string></test>"
                       "<edit name='lang'><langset><string>zh-cn</string><string>en</string>"
                       "</langset></edit>"
                       "<edit name='fontversion'><int>%d</int></edit></match></fontconfig>",
                       names[i], INT32_MAX);
        if (!FcConfigParseAndLoadFromMemory(f->config, (const FcChar8 *)rule, FcTrue))
            return GZ_MEMORY;
        (void)offer_file(f, path);
    }
    return GZ_OK;
}

enum gz_err fonts_open(const char *folder, struct fonts **out, struct buf *why)
{
    DEFER(fonts_close) struct fonts *f = calloc(1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    if (folder == NULL) (void)font_folder_find(f->folder);
    else snprintf(f->folder, sizeof f->folder, "%s", folder);
    f->config = FcConfigCreate();
    if (f->config == NULL) return GZ_MEMORY;
    TRY(open_tier(f, 0, why));
    TRY(prefer_small_files(f));
    f->map = pango_cairo_font_map_new_for_font_type(CAIRO_FONT_TYPE_FT);
    if (f->map == NULL) return GZ_MEMORY;
    pango_fc_font_map_set_config(PANGO_FC_FONT_MAP(f->map), f->config);
    TRY(glyphs_new(f->folder, &f->glyphs));
    *out = f;
    f = NULL;
    return GZ_OK;
}

void fonts_close(struct fonts **f)
{
    if (*f == NULL) return;
    if ((*f)->map != NULL) g_object_unref((*f)->map);
    if ((*f)->config != NULL) FcConfigDestroy((*f)->config);
    glyphs_free(&(*f)->glyphs);
    free(*f);
    *f = NULL;
}

void *fonts_map(const struct fonts *f)
{
    return f->map;
}

struct glyphs *fonts_glyphs(const struct fonts *f)
{
    return f->glyphs;
}

/* --- characters ------------------------------------------------------------------------------- */

static bool is_in_open_font(const struct fonts *f, uint32_t rune)
{
    const FcFontSet *set = FcConfigGetFonts(f->config, FcSetApplication);
    FcCharSet       *has;
    for (int i = 0; set != NULL && i < set->nfont; i++)
        if (FcPatternGetCharSet(set->fonts[i], FC_CHARSET, 0, &has) == FcResultMatch &&
            FcCharSetHasChar(has, rune))
            return true;
    return false;
}

/* A file of rare characters that is not there costs those characters, not the page. */
static bool is_printable(void *fonts, uint32_t rune)
{
    struct fonts *f = fonts;
    if (text_is_hidden_rune(rune)) return false;
    while (!is_in_open_font(f, rune)) {
        if (f->tiers == TIERS) return false;
        if (open_tier(f, f->tiers, NULL) != GZ_OK) f->tiers++;
    }
    return true;
}

enum gz_err fonts_add_text(struct fonts *f, struct bytes text, struct buf *out)
{
    return printed_text_add(&(struct repertoire){is_printable, f}, text, PRINTED_RECORD, out);
}
