/* The rule of each type of field, and how a form reports what is wrong. */
#include "app/form/input_form.h"

#include "app/litigation/life_fixture.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static const struct date today = {2026, 3, 12};

/* value NULL: the answer must be refused. */
static void assert_answer(struct form_field f, const char *typed, const char *value)
{
    DEFER(json_unref) json_t    *body = json_pack("{s:s}", "x", typed);
    DEFER(form_fini) struct form form = {.body = body, .today = today};
    f.key = "x";
    f.label = "项";
    form_read_field(&form, &f);
    assert_string_equal(json_member_str(form.values, "x"), value == NULL ? "" : value);
    assert_int_equal(json_object_size(form.errors), value == NULL);
}

static void each_type_takes_what_people_type(void **)
{
    static const struct {
        enum form_type type;
        const char    *typed, *value;
    } cases[] = {{TYPED_TEXT, "\u3000\u200b 甲 乙\u2003\r\n", "甲 乙"},
                 {TYPED_TEXT, "\u3000\u00a0\u202f\ufeff\u3164\u2060\t", NULL},
                 {TYPED_MONEY, "８，０００．５", "8000.50"},
                 {TYPED_MONEY, "1 234 567", "1234567.00"},
                 {TYPED_MONEY, "12,0000", "120000.00"},
                 {TYPED_MONEY, "10,000 元", "10000.00"},
                 {TYPED_MONEY, "1万元", NULL},
                 {TYPED_MONEY, "12,50", NULL},
                 {TYPED_MONEY, "0", NULL},
                 {TYPED_MONEY, "-1", NULL},
                 {TYPED_MONEY, "1.234", NULL},
                 {TYPED_DAY, "２０２６－０３－１２", "2026-03-12"},
                 {TYPED_DAY, "２０２５年12月5日", "2025-12-05"},
                 {TYPED_DAY, "2026年2月30日", NULL},
                 {TYPED_DAY, "2026年2月", NULL},
                 {TYPED_DAY, "2026年2月3日前", NULL},
                 {TYPED_DAY, "2026-03-13", NULL},
                 {TYPED_ANY_DAY, "2026-03-13", "2026-03-13"},
                 {TYPED_ANY_DAY, "2026-02-30", NULL},
                 {TYPED_ANY_DAY, "1989-12-31", NULL},
                 {TYPED_HOUR, "２３：５９", "23:59"},
                 {TYPED_HOUR, "2:30", "14:30"},
                 {TYPED_HOUR, "7:30", "07:30"},
                 {TYPED_HOUR, "24:00", NULL},
                 {TYPED_HOUR, "09:60", NULL},
                 {TYPED_WHOLE, "０３６", "36"},
                 {TYPED_WHOLE, "37", NULL},
                 {TYPED_PHONE, "+86 154-0213-8884", "15402138884"},
                 {TYPED_PHONE, "０１５４０２１３８８８４", "15402138884"},
                 {TYPED_PHONE, "010－1234 5678", "010-12345678"},
                 {TYPED_PHONE, "010-12345678-1", "010-12345678-1"},
                 {TYPED_PHONE, "1540213888", NULL},
                 {TYPED_PHONE, "不详", NULL},
                 {TYPED_NUMBER, "3799 ９９x", "379999X"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_answer((struct form_field){.type = cases[i].type, .max = 36}, cases[i].typed,
                      cases[i].value);
    assert_answer((struct form_field){.type = TYPED_MONEY, .may_be_zero = true}, "0", "0.00");
    assert_answer((struct form_field){.type = TYPED_PHONE, .may_be_unknown = true}, "不详", "不详");
    assert_answer((struct form_field){.max = 2}, "甲乙", "甲乙");
    assert_answer((struct form_field){.max = 2}, "甲乙丙", NULL);
}

static const struct form_field columns[] = {
    {"on", "日期", .type = TYPED_ANY_DAY}, {"sum", "金额", .type = TYPED_MONEY}, {0}};
static const struct form_choice ways[] = {{"现金", "cash"}, {0}};
static const struct form_field  fields[] = {
    {"way", "方式", TYPED_CHOICE, .choices = ways},
    {"why", "理由", .type = TYPED_LINES},
    {"plan", "分期", TYPED_ROWS, .is_optional = true, .columns = columns, .lines_max = 2},
    {0}};

static void assert_read(const char *typed, const char *values)
{
    DEFER(json_unref) json_t    *body = json_of_quoted(typed), *wanted = json_of_quoted(values);
    DEFER(buf_fini) struct buf   why = {0};
    DEFER(form_fini) struct form form = {.body = body};
    assert_int_equal(form_read(&form, fields, &why), GZ_OK);
    assert_true(json_equal(form.values, wanted));
}

static void assert_wrong(const char *typed, const char *sentences)
{
    DEFER(json_unref) json_t    *body = json_of_quoted(typed);
    DEFER(buf_fini) struct buf   why = {0};
    DEFER(form_fini) struct form form = {.body = body};
    assert_int_equal(form_read(&form, fields, &why), GZ_MALFORMED);
    assert_int_equal(buf_add_byte(&why, 0), GZ_OK);
    assert_string_equal((const char *)why.p, sentences);
}

static void rows_come_as_lines_or_as_objects(void **)
{
    static const char *const values =
        "{'way':'cash','why':['甲','乙'],'plan':[{'on':'2027-03-31','sum':'50000.00'}]}";
    assert_read("{'way':'现金','why':'甲\\n \\n乙','plan':'2027-03-31\u300050 000\\n'}", values);
    assert_read("{'way':'cash','why':'甲\\r\\n乙','plan':[{'on':'2027-03-31','sum':'50000'}]}",
                values);
    assert_read("{'way':'cash','why':'甲','plan':[],'other':1}", "{'way':'cash','why':['甲']}");
}

static void every_wrong_field_is_named(void **)
{
    assert_wrong("{'why':7,'plan':'2027-03-31 1\\n2027-04-30'}",
                 "“方式”未填写。“理由”须为文本。“分期”第 2 行的“金额”未填写");
    assert_wrong("{'way':'cash','why':'甲','plan':'1\\n2\\n3'}", "“分期”内容过长：最多 2 行");
}

static void a_stored_text_is_not_checked_again(void **)
{
    DEFER(json_unref) json_t    *body = json_pack("{s:s}", "x", "\u3000甲乙丙");
    DEFER(form_fini) struct form form = {.body = body, .is_stored = true};
    form_read_field(&form, &(struct form_field){"x", "项", .max = 2});
    assert_true(json_equal(form.values, body));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_type_takes_what_people_type),
                                       cmocka_unit_test(rows_come_as_lines_or_as_objects),
                                       cmocka_unit_test(every_wrong_field_is_named),
                                       cmocka_unit_test(a_stored_text_is_not_checked_again)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
