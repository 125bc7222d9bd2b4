/* Findings as rows: who may decide about which, and what an earlier version has kept. */
#include "app/litigation/screening_results.h"

#include "check.h"
#include "host/json_type_conversions.h"
#include "host/json_ref.h"

static void a_reason_ends_only_what_a_person_decides(void **)
{
    DEFER(screening_results_fini) struct screening_results f = {0};
    DEFER(json_unref) json_t                              *reasons =
        json_pack("{s:s, s:s, s:s}", "twin", "确是两笔", "no_plan", "照样起诉", "transaction", "");
    assert_ok(screening_results_add(&f, SCREENING_LOAN_TWIN, NULL));
    assert_ok(
        screening_results_add(&f, SCREENING_LOAN_NO_PLAN, (struct bytes[]){BYTES_LIT("JJ-1")}));
    assert_ok(screening_results_add(&f, SCREENING_LOAN_TRANSACTION, NULL));
    assert_ok(screening_results_add(&f, SCREENING_LOAN_REST_DAY, NULL));
    screening_results_override(&f, reasons);
    assert_true(f.blocking_n == 2 && f.warnings_n == 1);
    DEFER(json_unref) json_t *twin =
        screening_result_json(screening_results_find(&f, SCREENING_LOAN_TWIN));
    assert_string_equal(json_member_str(twin, "decision"), "确是两笔");
    assert_string_equal(json_member_str(twin, "level"), "提醒");
    assert_null(screening_results_find(&f, SCREENING_PAPER_NOT_DUE));
}

static void what_an_earlier_version_kept_gets_its_row(void **)
{
    DEFER(screening_results_fini) struct screening_results f = {0};
    DEFER(json_unref) json_t                              *kept =
        json_pack("[{s:s, s:s, s:s, s:s}, {s:s, s:s, s:s}]", "level", "提醒", "code", "balance",
                  "words", "余额不同；请对账", "decision", "已对账", "level", "提醒", "code",
                  "too_large", "words", "原件过大");
    JSON_EACH(row, kept) assert_ok(screening_results_add_stored(&f, row));
    assert_true(f.blocking_n == 0 && f.warnings_n == 2);
    const struct screening_result *balance = screening_results_find(&f, SCREENING_LOAN_BALANCE);
    assert_int_equal(balance->level, SCREENING_NOTICE);
    assert_string_equal(balance->message, "余额不同；请对账");
    assert_string_equal(balance->override_reason, "已对账");
    assert_int_equal(screening_results_last_added(&f)->id, SCREENING_DRAFT_TOO_LARGE);
}

static void a_kept_row_is_sent_as_it_was_stored(void **)
{
    DEFER(screening_results_fini) struct screening_results f = {0};
    DEFER(json_unref) json_t                              *kept =
        json_pack("{s:s, s:s, s:s, s:s, s:s}", "source", "loan", "code", "balance", "title",
                  "旧标题", "who", "reviewer", "since_dropped", "x");
    DEFER(json_unref) json_t *unknown = json_pack("{s:s}", "code", "no_such_code");
    assert_ok(screening_results_add_stored(&f, kept));
    DEFER(json_unref) json_t *sent = screening_result_json(screening_results_last_added(&f));
    assert_string_equal(screening_results_last_added(&f)->title, "旧标题");
    assert_string_equal(json_member_str(sent, "who"), "reviewer");
    assert_string_equal(json_member_str(sent, "since_dropped"), "x");
    assert_int_equal(screening_results_add_stored(&f, unknown), GZ_CORRUPT);
}

static void a_blank_is_no_reason(void **)
{
    DEFER(screening_results_fini) struct screening_results f = {0};
    DEFER(json_unref) json_t                              *reasons =
        json_pack("{s:s}", screening_finding_definition_of(SCREENING_LOAN_TWIN)->code, "\u3000");
    assert_ok(screening_results_add(&f, SCREENING_LOAN_TWIN, NULL));
    screening_results_override(&f, reasons);
    assert_int_equal(f.blocking_n, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_blank_is_no_reason),
                                       cmocka_unit_test(a_kept_row_is_sent_as_it_was_stored),
                                       cmocka_unit_test(a_reason_ends_only_what_a_person_decides),
                                       cmocka_unit_test(what_an_earlier_version_kept_gets_its_row)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
