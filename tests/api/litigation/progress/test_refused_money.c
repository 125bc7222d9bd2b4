/* The money that a judgment refuses. The suit claims two notes that were due on 1 January 2025:
 * 40,000.00 that bear 6.00 a day, and 60,000.00 that bear 15.00. It counts up to 28 February. */
#include "api/litigation/progress/deduction_fixture.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"

#define NOTE(principal, rate, term)                                                                \
    "{'principal':'" principal "','annual_rate':'" rate "','interest_from':'2025-01-01'," term "}"
#define NOTES(term) NOTE("40000", "3.6", term) "," NOTE("60000", "6", term)
#define CLAIM(term) "{'claim':{'cutoff':'2025-03-01','notes':[" NOTES(term) "]}," RESULT
#define RESULT                                                                                     \
    "'notes':[{'no':'JJ-1'},{'no':'JJ-2'}],"                                                       \
    "'result':{'principal':'100000.00','penalty':'1239.00','total':'101239.00',"                   \
    "'notes':[{'penalty_rate':'5.4'},{'penalty_rate':'9'}]}}"
#define MATURED     "'maturity':'2025-01-01'"
#define ACCELERATED "'maturity':'2026-01-01','accelerated_on':'2025-01-01'"
#define SERVED      DOCKET(JUDGED "," ENTRY("decision_served", "05-08", ",'party':1"))

/* 10,000.00 on the cheaper note on 21 March pay its 474.00 of interest and leave 30,474.00. */
#define AFTER_PAYMENT(penalty) SUMS_UNTIL("2025-03-31", penalty)
#define SUMS_UNTIL(day, penalty)                                                                   \
    ",'principal':'90474','counted_until':'" day "','penalty':'" penalty "',"                      \
    "'runs':'按另定的年利率','periods':'本金 合同 30474 5.4%\\n本金 合同 60000 9%'"

static struct judged_desk open_claiming(void **state, const char *claim)
{
    DEFER(json_unref) json_t *suit = json_of_quoted(claim);
    struct judged_desk        d = open_early_desk(state, SERVED);
    replace_draft(&d, suit);
    return d;
}

static void assert_page_has(struct judged_desk *d, const char *words, const char *absent)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(json_unref) json_t                        *stages = json_array();
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    read_debt(d);
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &loan));
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &loan, &d->officer, l.db}, stages));
    char *text = json_dumps(stages, JSON_COMPACT);
    if (strstr(text, words) == NULL || strstr(text, absent) != NULL)
        fail_msg("%s, but not %s: %s", words, absent, text);
    free(text);
}

static void a_claim_that_is_granted_less_a_payment_is_granted_in_full(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(state, CLAIM(MATURED));
    pay(&d, "2025-03-21", "10000.00", "");
    award(&d, AFTER_PAYMENT("1400.28"), "d");
    assert_page_has(&d, "全部支持", "\"is_less\":true");
    award(&d, AFTER_PAYMENT("1399.28"), "d");
    assert_page_has(&d, "全部支持", "比请求少");
    award(&d, AFTER_PAYMENT("1300.28"), "d");
    assert_page_has(&d, "比请求少 100.00 元", "全部支持");
    award(&d, AFTER_PAYMENT("1400.28"), "n");
    assert_page_has(&d, "比请求少 10,015.72 元", "全部支持");
}

static void a_payment_after_the_day_of_the_sums_counts_at_its_face(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(state, CLAIM(MATURED));
    pay(&d, "2025-03-21", "10000.00", "");
    award(&d, ",'principal':'90000','runs':'按合同约定'", "d");
    assert_page_has(&d, "全部支持", "比请求少");
    award(&d, ",'principal':'89000'", "d");
    assert_page_has(&d, "比请求少 1,000.00 元", "全部支持");
}

static void a_deducted_payment_that_the_books_lack_is_refused(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(state, CLAIM(MATURED));
    award(&d,
          ",'principal':'97000','runs':'按合同约定','deduction':'singly',"
          "'unlisted':'2025-03-25 3000'",
          "");
    assert_page_has(&d, "比请求少 3,000.00 元", "全部支持");
    pay(&d, "2025-03-25", "3000.00", ",'transaction_no':'A1'");
    assert_page_has(&d, "全部支持", "比请求少");
    pay(&d, "2025-05-11", "3000.00", ",'reverses':'A1'");
    assert_page_has(&d, "比请求少 3,000.00 元", "全部支持");
    close_first_open_line(&d);
    assert_page_has(&d, "比请求少 3,000.00 元", "全部支持");
}

static void an_amended_claim_may_be_granted_note_by_note(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(state, CLAIM(MATURED));
    pay(&d, "2025-03-21", "10000.00", "");
    go_to(&d, "2025-04-11");
    amend_claim(&d, "'principal':'90474.00','penalty_interest':'1595.99'");
    award(&d, SUMS_UNTIL("2025-04-10", "1595.99"), "");
    assert_page_has(&d, "全部支持", "\"is_less\":true");
}

static void a_lower_principal_of_a_running_loan_needs_the_rest(void **state)
{
    DEFER(json_unref) json_t                  *matured = json_of_quoted(CLAIM(MATURED));
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(state, CLAIM(ACCELERATED));
    go_to(&d, "2025-05-10");
    assert_refused(&d, enter_judgment, "{'principal':'90000','not_due':''}", "“未到期本金”未填写");
    award(&d, ",'not_due':''", "");
    replace_draft(&d, matured);
    award(&d, ",'principal':'90000','not_due':''", "");
}

#define COURTS_LINE ",'runs':'按合同约定','deduction':'singly','unlisted':'2025-03-21 10000'"

/* The court deducts 10,000.00 of 21 March, which the books have as 6,000.00 and 4,000.00. The notes
 * then have 34,474.00 and 57,185.00. */
static struct judged_desk open_with_line_in_parts(void **state, const char *sums)
{
    DEFER(json_unref) json_t *suit = json_of_quoted(CLAIM(MATURED));
    fixture_set_day(&((struct installed_bank *)*state)->f, day_of_text("2025-01-01"));
    struct judged_desk d = {.sued = draft_suit_saying(state, SUIT),
                            .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
                            .today = "2025-01-01",
                            .settings = json_object()};
    record_on(d.sued.loan, "2024-03-01", "loan.drawdown",
              "'note_no':'JJ-2','amount':'60000.00','payee.account':'6200000000000000001',"
              "'rate':'6','term.end':'2025-01-01'");
    add_filing(&d.sued, "S", "{'subject':['JJ-1','JJ-2']," BOTH "}", SERVED);
    await_trusted_clock(&d);
    replace_draft(&d, suit);
    award(&d, sums, "");
    pay(&d, "2025-03-21", "6000.00", ",'transaction_no':'T1'");
    record_on(d.sued.loan, "2025-03-21", "loan.repayment",
              "'note_no':'JJ-2','principal':'4000.00','interest':'0.00','penalty':'0.00',"
              "'transaction_no':'T1'");
    return d;
}

static void the_parts_of_a_courts_line_stay_on_their_notes(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_with_line_in_parts(
        state, ",'principal':'91659','counted_until':'2025-03-31','penalty':'114.14'" COURTS_LINE);
    read_debt(&d);
    assert_int_equal(d.debt.refused, 10000);
}

static void a_payment_that_an_amendment_counts_in_parts_is_deducted_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_with_line_in_parts(
        state, ",'principal':'83659','counted_until':'2025-04-10','penalty':'408.81'" COURTS_LINE);
    amend_claim(&d, "'principal':'91659.00','penalty_interest':'408.81'");
    read_debt(&d);
    assert_int_equal(d.debt.refused, 800000);
}

static void a_balances_base_bears_the_contracts_rate_in_figures(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_claiming(
        state,
        "{'claim':{'cutoff':'2025-03-01','notes':[" NOTE(
            "60000", "3.6",
            MATURED) "]},"
                     "'notes':[{'no':'JJ-1'}],'result':{'principal':'60000.00','penalty':'531.00',"
                     "'total':'60531.00','notes':[{'penalty_rate':'5.4'}]}}");
    award(&d, ",'runs':'按合同约定'", "");
    confirm_balance(&d, "2025-07-01", ",'principal':'60000','base':'40000'");
    read_debt(&d);
    assert_non_null(d.debt.suit->judged.terms.contract);
    assert_int_equal(d.debt.owed.daily_increase, 600);
    assert_non_null(strstr(json_string_value(json_array_get(d.debt.orders, 1)),
                           "40,000.00元为基数，按文书确定的利率（年利率5.4%）计算"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_balances_base_bears_the_contracts_rate_in_figures),
        INSTALLED_TEST(the_parts_of_a_courts_line_stay_on_their_notes),
        INSTALLED_TEST(a_payment_that_an_amendment_counts_in_parts_is_deducted_once),
        INSTALLED_TEST(a_claim_that_is_granted_less_a_payment_is_granted_in_full),
        INSTALLED_TEST(a_payment_after_the_day_of_the_sums_counts_at_its_face),
        INSTALLED_TEST(a_deducted_payment_that_the_books_lack_is_refused),
        INSTALLED_TEST(an_amended_claim_may_be_granted_note_by_note),
        INSTALLED_TEST(a_lower_principal_of_a_running_loan_needs_the_rest)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
