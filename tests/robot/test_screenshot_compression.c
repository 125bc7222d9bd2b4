/* A picture of the screen gets small and keeps its size; what is no picture stays as it is. */
#include "robot/screenshot_compression.h"

#include <leptonica/allheaders.h>

#include "check.h"

enum { WIDTH = 640, HEIGHT = 400 };

/* Lines of any colours, as letters have at their edges. */
static void add_screen(struct buf *png)
{
    PIX     *p = pixCreate(WIDTH, HEIGHT, 32);
    uint8_t *written = NULL;
    size_t   n = 0;
    uint32_t colour = 1;
    pixSetAll(p);
    for (int y = 0; y < HEIGHT; y += 4)
        for (int x = 0; x < WIDTH; x++) {
            colour = colour * 1664525 + 1013904223;
            pixSetPixel(p, x, y, colour & 0xffffff00);
        }
    assert_int_equal(pixWriteMemPng(&written, &n, p, 0), 0);
    assert_ok(buf_add(png, (struct bytes){written, n}));
    pixDestroy(&p);
    lept_free(written);
}

static void screen_gets_small(void **)
{
    DEFER(buf_fini) struct buf png = {0};
    add_screen(&png);
    const size_t before = png.n;
    assert_ok(screenshot_shrink(&png));
    assert_true(png.n < before / 2);
    PIX *p = pixReadMemPng(png.p, png.n);
    assert_non_null(p);
    assert_int_equal(pixGetWidth(p), WIDTH);
    assert_int_equal(pixGetHeight(p), HEIGHT);
    pixDestroy(&p);
}

static void other_bytes_stay(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(buf_add_str(&text, "no picture"));
    assert_ok(screenshot_shrink(&text));
    assert_int_equal(text.n, strlen("no picture"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(screen_gets_small),
        cmocka_unit_test(other_bytes_stay),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
