/* What is drawn on a page besides its text, on pictures that are made here: rules, upright
 * characters, seals, words across a copy. No network is needed. */
#include "check.h"

#include <leptonica/allheaders.h>
#include <math.h>

#include "document/recognition/table_ruled_lines.h"
#include "document/recognition/diagonal_text_removal.h"
#include "document/recognition/red_seal_fading.h"
#include "document/recognition/vertical_text_split.h"

static const uint32_t black = 0x10101000, pale = 0xa0a0a000, red = 0xe8505000;

static struct picture white_page(void)
{
    struct picture p = {0};
    assert_ok(picture_replace_image(&p, pixCreate(800, 600, 32)));
    (void)pixSetAll(p.pix);
    return p;
}

static void paint_box(struct picture *p, struct slanted_box b, uint32_t colour)
{
    for (int i = 0; i < p->width * p->height; i++) {
        const int   x = i % p->width, y = i / p->width;
        const float dx = (float)x - b.x, dy = (float)y - b.y;
        if (fabsf(dx * b.ux + dy * b.uy) <= b.width / 2 &&
            fabsf(dy * b.ux - dx * b.uy) <= b.height / 2)
            pixGetData(p->pix)[i] = colour;
    }
}

static struct slanted_box level_box(float x, float y, float width, float height)
{
    return (struct slanted_box){x, y, 1, 0, width, height};
}

static int brightness_at(const struct picture *p, float x, float y)
{
    const struct slanted_box b = level_box(x, y, 1, 1);
    return box_brightness_at(p, &b, 0, 0);
}

static void rules_part_boxes_and_strokes_do_not(void **)
{
    DEFER(picture_fini) struct picture p = white_page();
    struct slanted_box                 list[4] = {level_box(300, 200, 400, 40)};
    struct text_boxes                  boxes = {list, 1};
    paint_box(&p, level_box(400, 200, 2, 28), black); /* a figure 1 */
    paint_box(&p, level_box(250, 200, 2, 70), black);
    paint_box(&p, level_box(300, 235, 500, 2), black);
    split_boxes_at_ruled_lines(&p, &boxes);
    assert_int_equal(boxes.n, 2);
    assert_true(list[0].x + list[0].width / 2 < 250 && list[1].x - list[1].width / 2 > 250);
    const struct ruled_lines_around_text rules = find_ruled_lines_around_text(&p, &list[1]);
    assert_true(rules.has_rule_at_left && rules.above == 0 && fabsf(rules.below - 35) < 4);
}

static void a_box_grows_over_a_lone_stroke_and_over_no_rule(void **)
{
    DEFER(picture_fini) struct picture p = white_page();
    struct slanted_box                 line = level_box(300, 200, 200, 40);
    paint_box(&p, level_box(188, 200, 28, 2), black);
    paint_box(&p, level_box(500, 200, 204, 2), black);
    widen_boxes_to_include_numeral_one(&p, &(struct text_boxes){&line, 1});
    assert_true(line.x - line.width / 2 < 174 && fabsf(line.x + line.width / 2 - 400) < 1);
}

static void upright_characters_get_a_box_each(void **)
{
    DEFER(picture_fini) struct picture p = white_page();
    struct slanted_box                 list[8] = {level_box(100, 200, 40, 150)};
    struct text_boxes                  boxes = {list, 1};
    for (int i = -1; i <= 1; i++) paint_box(&p, level_box(100, 200 + 55 * (float)i, 26, 26), black);
    split_vertical_text_boxes(&p, &boxes);
    assert_int_equal(boxes.n, 3);
    for (int i = 0; i < 3; i++) assert_true(fabsf(list[i].y - (145 + 55 * (float)i)) < 4);
}

static void a_seal_fades_and_a_red_form_stays(void **)
{
    DEFER(picture_fini) struct picture p = white_page(), unfaded = {0};
    for (int i = 0; i < 36; i++) {
        const float ux = cosf((float)i / 18 * (float)M_PI), uy = sinf((float)i / 18 * (float)M_PI);
        paint_box(&p, (struct slanted_box){200 + 60 * ux, 200 + 60 * uy, ux, uy, 4, 12}, red);
    }
    paint_box(&p, level_box(200, 200, 30, 10), black);
    paint_box(&p, level_box(400, 500, 700, 3), red);
    paint_box(&p, level_box(60, 450, 3, 100), red);
    paint_box(&p, level_box(400, 450, 200, 20), black);
    assert_ok(red_seals_fade(&p, &unfaded));
    assert_true(brightness_at(&unfaded, 260, 200) < 150);
    assert_true(brightness_at(&p, 260, 200) > 245 && brightness_at(&p, 200, 200) < 30);
    assert_true(brightness_at(&p, 400, 500) < 150);
}

static void only_pale_words_across_a_page_fade(void **)
{
    for (int is_pale = 0; is_pale < 2; is_pale++) {
        DEFER(picture_fini) struct picture       p = white_page();
        DEFER(text_boxes_fini) struct text_boxes over = {0};
        struct slanted_box                       list[] = {level_box(400, 300, 500, 30),
                                                           level_box(400, 560, 500, 30),
                                                           {400, 300, 0.94f, -0.34f, 600, 40}};
        struct text_boxes                        boxes = {list, COUNT_OF(list)};
        bool                                     is_faded;
        for (size_t i = COUNT_OF(list); i-- > 0;) {
            struct slanted_box stroke = list[i];
            stroke.height = 4;
            paint_box(&p, stroke, i == 2 && is_pale ? pale : black);
        }
        assert_ok(separate_out_diagonal_text_boxes(&boxes, &over));
        assert_true(boxes.n == 2 && over.n == 1);
        assert_true(diagonal_text_crosses_box(over.list, &list[0]));
        assert_false(diagonal_text_crosses_box(over.list, &list[1]));
        assert_ok(diagonal_texts_fade(&p, &boxes, &over, &is_faded));
        assert_int_equal(is_faded, is_pale);
        assert_int_equal(brightness_at(&p, 588, 232) > 200, is_pale);
        assert_true(brightness_at(&p, 400, 300) < 60);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rules_part_boxes_and_strokes_do_not),
        cmocka_unit_test(a_box_grows_over_a_lone_stroke_and_over_no_rule),
        cmocka_unit_test(upright_characters_get_a_box_each),
        cmocka_unit_test(a_seal_fades_and_a_red_form_stays),
        cmocka_unit_test(only_pale_words_across_a_page_fade),
    };
    RUN_TESTS(tests);
}
