/* Threads that print side by side share Cairo's open font files, here more than it keeps open. */
#include "check.h"

#include <pthread.h>

#include "document/font.h"
#include "document/glyph.h"

enum { THREADS = 4, FIRST_RUNE = 0x3400, RUNES = 3000, RUNE_STEP = 9 };

struct printer {
    pthread_t thread;
    double    size; /* each has its own, so that none finds the glyphs of another measured */
    int64_t   advances;
    size_t    unmeasured;
};

static void *measure_runes(void *ctx)
{
    struct printer                  *p = ctx;
    DEFER(fonts_close) struct fonts *fonts = NULL;
    if (fonts_open(NULL, &fonts, NULL) != GZ_OK) return NULL;
    cairo_surface_t *surface = cairo_recording_surface_create(CAIRO_CONTENT_ALPHA, NULL);
    cairo_t         *cr = cairo_create(surface);
    cairo_set_font_size(cr, p->size);
    for (uint32_t i = 0; i < RUNES; i++) {
        struct glyph         g;
        cairo_text_extents_t extents;
        const uint32_t       rune = FIRST_RUNE + i * 7919 % RUNES * RUNE_STEP;
        if (glyphs_find(fonts_glyphs(fonts), (enum typeface)(i % TYPEFACES), rune, &g) != GZ_OK)
            continue;
        cairo_set_font_face(cr, glyphs_get_font_face(fonts_glyphs(fonts), g.font));
        cairo_glyph_extents(cr, &(cairo_glyph_t){.index = g.index}, 1, &extents);
        p->advances += g.advance;
        p->unmeasured += extents.x_advance <= 0;
    }
    cairo_destroy(cr);
    cairo_surface_destroy(surface);
    return NULL;
}

static void threads_find_what_one_finds_alone(void **)
{
    struct printer printers[THREADS] = {0}, alone = {.size = 9};
    for (size_t i = 0; i < THREADS; i++) {
        printers[i].size = 10 + (double)i;
        assert_int_equal(pthread_create(&printers[i].thread, NULL, measure_runes, &printers[i]), 0);
    }
    for (size_t i = 0; i < THREADS; i++) pthread_join(printers[i].thread, NULL);
    (void)measure_runes(&alone);
    assert_true(alone.advances > (int64_t)RUNES / 2 * GLYPH_EM);
    for (size_t i = 0; i < THREADS; i++) {
        assert_int_equal(printers[i].advances, alone.advances);
        assert_int_equal(printers[i].unmeasured, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(threads_find_what_one_finds_alone)};
    RUN_TESTS(tests);
}
