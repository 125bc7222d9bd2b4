/* The complaint that a court lays out from a filing's elements. */
#include "app/court/answer/filed_complaint_rendering.h"

#include "check.h"
#include "host/json_ref.h"

static const char line[] =
    "{\"kind\":\"first_instance\",\"amount\":\"190238.15\",\"participants\":["
    "{\"role\":\"plaintiff\",\"type\":\"organisation\",\"name\":\"甲银行\"},"
    "{\"role\":\"defendant\",\"type\":\"organisation\",\"name\":\"乙商店\",\"address\":\"某街1号\"},"
    "{\"role\":\"defendant\",\"type\":\"person\",\"name\":\"丙\","
    "\"elements\":{\"birth_date\":\"1980-01-02\"}}],"
    "\"elements\":{\"principal\":\"186000.00\",\"principal_until\":\"2026-12-13\","
    "\"drawdown_date\":\"2025-09-10\",\"drawdown_amount\":\"100000.00\","
    "\"drawdown_date.2\":\"2025-10-10\",\"drawdown_amount.2\":\"86000.00\"},"
    "\"evidence\":[{\"number\":1,\"name\":\"营业执照\",\"proves\":\"乙商店的主体身份\"},"
    "{\"number\":2,\"name\":\"居民身份证\",\"proves\":\"丙的主体身份\"},"
    "{\"number\":3,\"name\":\"利息计算表\",\"proves\":\"算式\"}]}";

static json_t *lay_out(void)
{
    DEFER(buf_fini) struct buf   text = {0};
    DEFER(json_unref) json_t    *filing = json_loads(line, 0, NULL);
    const struct filed_complaint c = {filing, "某法院"};
    assert_non_null(filing);
    assert_ok(filed_complaint_render_json(&c, &text));
    json_t *paper = json_loadb((const char *)text.p, text.n, 0, NULL);
    assert_non_null(paper);
    return paper;
}

/* The row of this key, or NULL. */
static const json_t *row_of(const json_t *paper, const char *key)
{
    size_t        i;
    const json_t *row;
    json_array_foreach(json_object_get(paper, "rows"), i, row)
        if (strcmp(json_string_value(json_array_get(json_object_get(row, "cells"), 0)), key) == 0)
            return row;
    return NULL;
}

static const char *cell_of(const json_t *paper, const char *key, size_t cell)
{
    return json_string_value(json_array_get(json_object_get(row_of(paper, key), "cells"), cell));
}

static void rows_are_the_templates(void **)
{
    DEFER(json_unref) json_t *paper = lay_out();
    assert_string_equal(cell_of(paper, "T1", 2), "民事起诉状");
    assert_string_equal(cell_of(paper, "B1", 1), "1. 本金");
    assert_string_equal(cell_of(paper, "B1", 2),
                        "截至2026年12月13日止，尚欠本金186,000.00元（人民币，下同）");
    assert_string_equal(cell_of(paper, "B8", 2),
                        "190,238.15元（大写：人民币壹拾玖万零贰佰叁拾捌元壹角伍分）");
    assert_string_equal(cell_of(paper, "F1", 2), "此致\n某法院");
}

static void numbered_elements_repeat(void **)
{
    DEFER(json_unref) json_t *paper = lay_out();
    assert_string_equal(cell_of(paper, "D6", 2),
                        "2025年9月10日，100,000.00元。\n2025年10月10日，86,000.00元。");
}

static void each_party_has_its_own_evidence(void **)
{
    DEFER(json_unref) json_t *paper = lay_out();
    const json_t             *person = json_object_get(row_of(paper, "A4"), "evidence");
    const json_t             *firm = json_object_get(row_of(paper, "A5"), "evidence");
    assert_int_equal(json_array_size(person), 1);
    assert_int_equal(json_integer_value(json_array_get(person, 0)), 2);
    assert_int_equal(json_integer_value(json_array_get(firm, 0)), 1);
}

/* What a filing does not say is said to be unknown, as in the bank's papers. */
static void nothing_is_invented(void **)
{
    DEFER(json_unref) json_t *paper = lay_out();
    assert_non_null(strstr(cell_of(paper, "A4", 2), "民族：不详"));
    assert_non_null(strstr(cell_of(paper, "B4", 2), "否☑"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_are_the_templates),
        cmocka_unit_test(numbered_elements_repeat),
        cmocka_unit_test(each_party_has_its_own_evidence),
        cmocka_unit_test(nothing_is_invented),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
