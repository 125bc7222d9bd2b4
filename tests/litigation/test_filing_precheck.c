#include "litigation/filing_precheck.h"

#include "check.h"

static const char rules[] =
    "{\"version\":1,\"effective_from\":\"2026-01-01\",\"courts\":[{\"code\":\"鲁9902\","
    "\"name\":\"法院\",\"formats\":[\"application/pdf\"],\"file_bytes\":1048576,"
    "\"filing_bytes\":2097152}],\"kinds\":[{\"kind\":\"first_instance\"}],"
    "\"causes\":[\"借款\"],\"elements\":[{\"name\":\"principal\"}],"
    "\"limits\":{\"batch_lines\":1,\"batch_bytes\":1,\"line_bytes\":20000,"
    "\"chunk_bytes\":1,\"parallel_requests\":1,\"requests_per_second\":1}}";

/* The filing has the element `name` for each of `n` notes. */
static void assert_refusals(const char *name, unsigned n, uint64_t files_bytes, const char *wanted)
{
    DEFER(buf_fini) struct buf filing = {0}, lines = {0};
    assert_ok(buf_add_str(&filing, "{\"reference\":\"S\",\"kind\":\"first_instance\","
                                   "\"court\":\"鲁9902\",\"elements\":{"));
    for (unsigned i = 1; i <= n; i++)
        assert_ok(buf_addf(&filing, "\"%s.%u\":\"1\"%s", name, i, i < n ? "," : "}}"));
    const struct filing_precheck in = {bytes_str(rules), buf_bytes(&filing), files_bytes};
    assert_ok(filing_precheck_list_refusals(&in, &lines));
    assert_ok(buf_add_byte(&lines, 0));
    assert_string_equal((const char *)lines.p, wanted);
}

static void each_limit_is_said_once_it_is_passed(void **)
{
    assert_refusals("principal", 400, 2097152, "");
    assert_refusals("principal", 401, 0, "借据或担保过多，案件要素的项数超过法院在线接收的上限\n");
    assert_refusals("principal", 1200, 0, "起诉状和证据清单的文字总量超过法院在线接收的上限\n");
    assert_refusals("principal", 1, 2097153, "证据文件合计 3 MB，法院在线每案仅接收 2 MB\n");
    assert_refusals("colour", 3, 0, "案件要素有法院的受理规则未列出的内容\n");
}

static void a_court_without_rules_takes_the_usual_formats(void **)
{
    const struct bytes court = BYTES_LIT("鲁9902"), none = {0};
    assert_true(filing_precheck_accepts_type(bytes_str(rules), court, "application/pdf"));
    assert_false(filing_precheck_accepts_type(bytes_str(rules), court, "image/png"));
    assert_true(filing_precheck_accepts_type(none, none, "image/png"));
    assert_false(filing_precheck_accepts_type(none, none, ""));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_limit_is_said_once_it_is_passed),
        cmocka_unit_test(a_court_without_rules_takes_the_usual_formats)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
