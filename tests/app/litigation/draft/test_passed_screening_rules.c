/* A rule is passed only where it had something to read. */
#include "app/litigation/draft/passed_screening_rules.h"

#include <stdlib.h>

#include "check.h"
#include "never_says.h"
#include "host/json_ref.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}

/* A loan of two notes with all that the rules read; each test takes something away. */
struct world {
    struct voucher_field        signature;
    struct voucher_record       records[1];
    struct loan_note            notes[2];
    struct loan_entry           entry;
    const struct loan_entry    *payment;
    struct screened_loan        loan;
    enum screening_completeness extent;
};

static int set_up(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    assert_non_null(w);
    w->signature = (struct voucher_field)FIELD("signature.result", "有效");
    w->records[0] = (struct voucher_record){
        .kind = BYTES_LIT("loan.contract"), .fields_n = 1, .fields = &w->signature};
    w->payment = &w->entry;
    w->notes[0] = w->notes[1] = (struct loan_note){.is_sued = true,
                                                   .accelerated_on = LOAN_NEVER,
                                                   .payments_n = 1,
                                                   .payments = &w->payment,
                                                   .bank_balances.statement = w->payment};
    w->notes[0].reminder = &w->entry;
    w->loan = (struct screened_loan){
        .facts.rows = {.records_n = COUNT_OF(w->records), .records = w->records},
        .claim = {.notes_n = COUNT_OF(w->notes),
                  .calculation = {.notes_n = COUNT_OF(w->notes), .notes = w->notes}},
        .suit = json_pack("{s:{s:{s:{s:s}}}}", "contract", "clauses", "jurisdiction", "text",
                          "向贷款人住所地法院起诉")};
    w->extent = SCREENED_WHOLE;
    *state = w;
    return 0;
}

static int tear_down(void **state)
{
    struct world *w = *state;
    json_decref(w->loan.suit);
    screening_results_fini(&w->loan.findings);
    free(w);
    return 0;
}

/* Do these words stand in that list of the answer? */
static bool is_said(const struct world *w, const char *list, const char *words)
{
    DEFER(json_unref) json_t *answer = json_object();
    assert_ok(list_passed_and_unchecked_rules(&w->loan, w->extent, answer));
    char      *text = json_dumps(json_object_get(answer, list), JSON_COMPACT);
    const bool is_there = strstr(text, words) != NULL;
    free(text);
    return is_there;
}

static void with_all_records_all_rules_have_run(void **state)
{
    static const char *const words[] = {"计算相符", "未届满", "未发现", "仲裁", "必填内容齐全"};
    for (size_t i = 0; i < COUNT_OF(words); i++) assert_true(is_said(*state, "passed", words[i]));
    assert_false(is_said(*state, "unchecked", "name"));
}

static void what_is_not_there_was_not_checked(void **state)
{
    struct world *w = *state;
    w->notes[1].bank_balances.statement = NULL;
    /* One of two notes has no balance of the bank's books. */
    NEVER_SAYS("计算相符", assert_false(is_said(w, "passed", "计算相符")));
    assert_true(is_said(w, "unchecked", "金额"));
    w->notes[0].reminder = NULL;
    /* No notice has arrived from which limitation could be counted. */
    NEVER_SAYS("未届满", assert_false(is_said(w, "passed", "未届满")));
    assert_true(is_said(w, "unchecked", "诉讼时效"));
    w->signature.text = BYTES_LIT("未签名");
    /* A contract without an electronic signature to check. */
    NEVER_SAYS("未发现", assert_false(is_said(w, "passed", "未发现")));
    assert_true(is_said(w, "unchecked", "合同签名"));
    json_object_clear(w->loan.suit);
    assert_true(is_said(w, "unchecked", "管辖") && !is_said(w, "passed", "管辖"));
}

static void records_that_wait_may_change_the_sums(void **state)
{
    struct world *w = *state;
    w->loan.facts.rows.unpublished = 1;
    assert_false(is_said(w, "passed", "计算相符") || is_said(w, "passed", "重复起诉"));
    assert_true(is_said(w, "passed", "合同签名"));
}

static void of_a_loan_that_was_stopped_early_nothing_is_passed(void **state)
{
    struct world *w = *state;
    w->extent = SCREENED_IN_PART;
    /* A loan that was stopped before the rules of papers ran. */
    NEVER_SAYS("必填内容齐全",
               assert_false(is_said(w, "passed", "必填内容齐全") || is_said(w, "passed", "name")));
    assert_true(is_said(w, "unchecked", "起诉状"));
}

static void what_another_system_contradicts_is_not_passed(void **state)
{
    struct world *w = *state;
    assert_ok(screening_results_add_with_reason(&w->loan.findings, SCREENING_CONFLICT_REPAYMENT,
                                                bytes_str("不一致"), NULL));
    assert_false(is_said(w, "passed", "金额") || is_said(w, "unchecked", "金额"));
}

static void a_complaint_without_its_evidence_is_not_passed(void **state)
{
    struct world *w = *state;
    assert_ok(screening_results_add_with_reason(&w->loan.findings, SCREENING_PAPER_PROOF,
                                                bytes_str("缺少证据"), NULL));
    assert_false(is_said(w, "passed", "必备证据"));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {TEST(with_all_records_all_rules_have_run),
                                       TEST(a_complaint_without_its_evidence_is_not_passed),
                                       TEST(what_is_not_there_was_not_checked),
                                       TEST(records_that_wait_may_change_the_sums),
                                       TEST(of_a_loan_that_was_stopped_early_nothing_is_passed),
                                       TEST(what_another_system_contradicts_is_not_passed)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
