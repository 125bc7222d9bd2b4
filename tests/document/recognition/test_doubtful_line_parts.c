/* Values that go to a person although the network is sure of every character. */
#include "document/recognition/mark_doubtful_ocr_text.h"

#include "check.h"
#include "written_page.h"

enum { CODE = 1, TYPE = 3, SCOPE = 5, LINES = 6 };
static const char usual_type[] = "股份有限公司（非上市、自然人投资或控股）",
                  usual_scope[] = "花卉苗木种植、销售；新鲜水果零售；理发服务";

static struct ocr_scanned_file licence_with(const char *type, const char *scope)
{
    const struct line lines[LINES] = {
        {400, 20, 120, "营业执照", 0}, {50, 60, 400, "统一社会信用代码92379999MA07YARR96", 0},
        {50, 160, 40, "类型", 0},      {160, 160, 400, type, 0},
        {50, 220, 80, "经营范围", 0},  {160, 220, 440, scope, 0}};
    struct ocr_scanned_file p = {.pages_n = 1, .pages = calloc(1, sizeof *p.pages)};
    write_page(&(struct page){lines, LINES}, p.pages);
    return p;
}

static void expect_field(struct ocr_scanned_file *p, const char *name, const char *text,
                         const char *check)
{
    DEFER(ocr_rules_free) struct ocr_rules *rules = NULL;
    DEFER(buf_fini) struct buf              why = {0};
    DEFER(json_unref) json_t               *read = NULL;
    assert_ok(ocr_rules_new((struct bytes){0}, &rules, &why));
    assert_ok(extract_scanned_fields(p, rules, RECOGNITION_LICENCE, today, &read));
    expect(read, name, text, check);
}

static void a_type_must_be_one_that_registries_use(void **)
{
    static const char *const cases[][2] = {{usual_type, NULL},
                                           {"有限责任公司分公司", NULL},
                                           {"个体工商户", NULL},
                                           {"股份有有限公司", "企业类型"},
                                           {"有限任公司", "企业类型"},
                                           {"个体工商户户", "企业类型"},
                                           {"有限责任公司（自然人独）", "企业类型"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(scanned_pages_fini) struct ocr_scanned_file p =
            licence_with(cases[i][0], usual_scope);
        expect_field(&p, "企业类型", cases[i][0], cases[i][1]);
    }
}

static void a_scope_must_have_its_phrases_whole(void **)
{
    static const char *const cases[][2] = {{"建筑材料销售；艺术服务", NULL},
                                           {"建筑材销售", "漏字"},
                                           {"建筑材料销售；建筑材加工", "漏字"},
                                           {"道路物运输", "漏字"},
                                           {"家具制制造", "多字"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(scanned_pages_fini) struct ocr_scanned_file p = licence_with(usual_type, cases[i][0]);
        expect_field(&p, "经营范围", cases[i][0], cases[i][1]);
    }
}

static void a_long_text_needs_two_readings_that_agree(void **)
{
    static const char *const others[][2] = {
        {"花卉苗木种植,销售;新鲜水果零售理发服务", NULL},
        {"花卉苗木种植、销售；新鲜水果零售；美容理发服务", "两次识别"},
        {"花卉苗种植、销售；新鲜水果零售；理发服务", "两次识别"},
        {"花卉苗木种植、销售；新鲜水果零售；理发服务部", "两次识别"},
        {"鲜花卉苗木种植、销售；新鲜水果零售；理发服务", "两次识别"},
        {"花卉苗木种植、销售；新鲜水产零售；理发服务", "两次识别"},
        {"", "两次识别"}};
    for (size_t i = 0; i < COUNT_OF(others); i++) {
        DEFER(scanned_pages_fini) struct ocr_scanned_file p = licence_with(usual_type, usual_scope);
        line_mark_where_readings_differ(&p.pages->lines[SCOPE], bytes_str(others[i][0]));
        expect_field(&p, "经营范围", usual_scope, others[i][1]);
    }
}

/* Gives the line white strips. In the unfaded one, these rows of a few middle columns are red. */
static void stamp_line(struct ocr_text_line *l, size_t top, size_t bottom)
{
    enum { WIDTH = 100, CHANNELS = 3 };
    l->strip.width = l->unfaded.width = WIDTH;
    for (size_t i = 0; i < (size_t)CHANNELS * WIDTH * STRIP_HEIGHT; i++) {
        const size_t row = i / CHANNELS / WIDTH, column = i / CHANNELS % WIDTH;
        const bool   is_ink = row >= top && row < bottom && column >= 60 && column < 65;
        assert_ok(buf_add_byte(&l->strip.pixels, 255));
        assert_ok(buf_add_byte(&l->unfaded.pixels, is_ink && i % CHANNELS != 2 ? 60 : 255));
    }
    line_mark_part_under_seal(l);
}

static void text_under_a_seal_is_marked_unless_a_check_digit_fits(void **)
{
    DEFER(scanned_pages_fini) struct ocr_scanned_file p = licence_with(usual_type, usual_scope);
    stamp_line(&p.pages->lines[TYPE], 0, STRIP_HEIGHT);
    stamp_line(&p.pages->lines[CODE], 0, STRIP_HEIGHT);
    stamp_line(&p.pages->lines[SCOPE], 0, 22); /* the seal only touches the characters */
    expect_field(&p, "企业类型", usual_type, "印章");
    expect_field(&p, "信用代码", "92379999MA07YARR96", NULL);
    expect_field(&p, "经营范围", usual_scope, NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_type_must_be_one_that_registries_use),
        cmocka_unit_test(a_scope_must_have_its_phrases_whole),
        cmocka_unit_test(a_long_text_needs_two_readings_that_agree),
        cmocka_unit_test(text_under_a_seal_is_marked_unless_a_check_digit_fits),
    };
    RUN_TESTS(tests);
}
