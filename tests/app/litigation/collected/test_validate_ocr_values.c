/* Which values of a paper fail their own check. */
#include "app/litigation/collected/validate_ocr_values.h"
#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

/* fields: {name: text}, as an earlier version has stored them, without their forms. */
static void expect_faults(const char *fields_text, const char *names_text)
{
    DEFER(json_unref) json_t *fields = json_quoted(fields_text), *wanted = json_quoted(names_text);
    DEFER(json_unref) json_t *read = json_quoted("{'fields':[]}"), *names = json_array();
    DEFER(json_unref) json_t *faults = NULL;
    const char               *name;
    json_t                   *value;
    size_t                    i;
    json_object_foreach(fields, name, value)
        json_array_append_new(json_object_get(read, "fields"),
                              json_pack("{s:s, s:O}", "name", name, "text", value));
    assert_int_equal(scan_validate_ocr_result(read, (struct date){2026, 12, 22}, &faults), GZ_OK);
    json_array_foreach(faults, i, value) json_array_append(names, json_object_get(value, "name"));
    if (!json_equal(names, wanted)) fail_msg("%s: %s", fields_text, json_dumps(names, 0));
}

static void check_digits(void **)
{
    expect_faults("{'信用代码':'91379999MAUCJXRR9R'}", "[]");
    expect_faults("{'信用代码':'91379999MAJCJXRR9R'}", "['信用代码']");
    expect_faults("{'信用代码':'9137'}", "['信用代码']");
    expect_faults("{'证件号码':'379999198603020289'}", "[]");
    expect_faults("{'证件号码':'379999198603020288'}", "['证件号码']");
}

static void fields_that_contradict_each_other(void **)
{
    expect_faults("{'性别':'男','证件号码':'379999198603020289'}", "['性别']");
    expect_faults("{'出生日期':'1986-03-07','证件号码':'379999198603020289'}",
                  "['出生日期','证件号码']");
    expect_faults("{'大写金额':'肆拾捌万元整','合同金额':'430000.00'}", "['大写金额','合同金额']");
    expect_faults("{'起始日':'2026-03-01','到期日':'2025-03-01'}", "['到期日']");
    expect_faults("{'成立日期':'2019-02-30'}", "['成立日期']");
}

static void what_is_right_in_another_writing_or_merely_unusual(void **)
{
    expect_faults("{'出生日期':'1986年3月2日','证件号码':'379999198603020289'}", "[]");
    expect_faults("{'大写金额':'肆拾捌万元整','合同金额':'480,000.00'}", "[]");
    expect_faults("{'大写金额':'肆拾捌万元整','合同金额':'480000'}", "[]");
    expect_faults("{'有效期起':'2006-03-01','有效期止':'2016-03-01'}", "[]");
    expect_faults("{'有效期起':'2006-03-01','有效期止':'长期'}", "[]");
    expect_faults("{'年利率':'4','罚息年利率':'8','证件号码':''}", "[]");
}

static void each_paper_of_a_file_by_itself(void **)
{
    expect_faults("{'性别':'男','证件号码（第2页）':'379999198603020289',"
                  "'信用代码（第3页）':'91379999MAJCJXRR9R'}",
                  "['信用代码（第3页）']");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(check_digits),
        cmocka_unit_test(fields_that_contradict_each_other),
        cmocka_unit_test(what_is_right_in_another_writing_or_merely_unusual),
        cmocka_unit_test(each_paper_of_a_file_by_itself),
    };
    RUN_TESTS(tests);
}
