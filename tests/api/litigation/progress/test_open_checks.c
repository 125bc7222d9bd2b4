/* The court's docket against staff's entries, 执行完毕 against money, and a reviewer's answers. */
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/suit_decision.h"

#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/progress_form.h"
#include "app/text_pdf.h"
#include "app/litigation/notice/compose_debtor_letter.h"

#define ENFORCED             IN_FORCE "," ENTRY("enforcement_ended", "08-19", ",'result':'paid'")
#define TRANSFER(on, amount) "{'on':'2025-" on "','amount':'" amount "','way':'法院执行款'}"
#define ABOUT_LAST           "{'record':true,'suit':'S','reason':'见文书'}"
#define SHORT_BY(sum)        "{'suit':'S','reason':'见文书','difference':'" sum "'}"

static const struct account reviewer = {.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};

/* A step among the last days, with a scan. `record` may stand for the record of the last step. */
static enum gz_err try_act(struct judged_desk *d, const struct account                      *who,
                           enum gz_err (*act)(struct deadline_action_request *), const char *typed)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    DEFER(json_unref) json_t                        *said = json_of_quoted(typed);
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_ENTER);
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &loan));
    if (json_is_true(json_object_get(said, "record")))
        json_object_set_new(said, "record", json_string(d->record));
    progress_form_complete(said);
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        {l.bank, l.db, who, &permit, clock_now()}, &loan, said, text_pdf_receipt(), .why = &why};
    const enum gz_err e = act(&x);
    if (e == GZ_OK) memcpy(d->record, x.record, sizeof d->record);
    return e;
}

static void enter(struct judged_desk *d, const char *typed)
{
    assert_ok(try_act(d, &d->officer, enter_manual_loan_event, typed));
}

/* The sentences of all checks, as the cache of lists has them. */
static void assert_checks(struct judged_desk *d, const char *says)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    DEFER(buf_fini) struct buf                    all = {0};
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    POOL_EACH(check, cached->checks) assert_ok(buf_add_str(&all, check->says));
    assert_ok(buf_add_byte(&all, 0));
    assert_string_equal((const char *)all.p, says);
}

static const char *last_day_of(struct judged_desk *d, enum deadline_code code)
{
    static struct iso_date_text                    last;
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, day_of_text(d->today), NULL, &rows));
    const struct deadline *row = deadline_rows_find(&rows, code, "S");
    last = iso_date_text_of(row == NULL ? (struct date){0} : row->last);
    return last.text;
}

static void assert_pay_by(struct judged_desk *d, const char *day)
{
    assert_string_equal(last_day_of(d, LAST_DAY_PERFORM), day);
    assert_string_equal(iso_date_text_of(d->debt.calculated.pay_by).text, day);
}

static void the_docket_governs_until_a_reviewer_prefers_the_entry(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-04", DOCKET(JUDGED));
    enter(&d, "{'event':'effective','suit':'S','on':'2025-05-30','until':'2025-06-05'}");
    assert_pay_by(&d, "2025-06-05");
    assert_checks(&d, "");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    assert_pay_by(&d, "2025-06-13");
    assert_checks(&d, "生效日：法院登记为2025年6月3日，本行登记为2025年5月30日。"
                      "付款期限：法院登记为2025年6月13日，本行登记为2025年6月5日。");
    assert_int_equal(try_act(&d, &d.officer, let_manual_entry_override_court_docket, ABOUT_LAST),
                     GZ_DENIED);
    assert_int_equal(
        try_act(&d, &reviewer, let_manual_entry_override_court_docket, "{'record':true}"),
        GZ_MALFORMED);
    assert_ok(try_act(&d, &reviewer, let_manual_entry_override_court_docket, ABOUT_LAST));
    assert_pay_by(&d, "2025-06-05");
    assert_checks(&d, "");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED "," ENTRY("effective", "06-02", "")));
    read_debt(&d);
    assert_string_equal(iso_date_text_of(d.debt.calculated.effective_on).text, "2025-06-02");
    assert_int_equal(d.history->checks.n, 1);
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    assert_ok(try_act(&d, &reviewer, revoke_manual_loan_event, ABOUT_LAST));
    assert_pay_by(&d, "2025-06-13");
}

static void the_courts_time_to_pay_governs_that_of_the_operative_part(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-04", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{'days':'3'}");
    assert_pay_by(&d, "2025-06-13");
    assert_checks(&d, "履行天数：法院登记为 10 日，本行登记为 3 日。");
    assert_ok(try_act(&d, &reviewer, let_manual_entry_override_court_docket, ABOUT_LAST));
    assert_pay_by(&d, "2025-06-06");
    assert_checks(&d, "");
}

static void the_time_to_pay_counts_without_an_event_of_the_judgment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-04", DOCKET(ACCEPTED));
    enter(&d, "{'event':'decision_served','suit':'S','on':'2025-05-08','party':'bank'}");
    take_step(&d, enter_judgment, "{'days':'10'}");
    enter(&d, "{'event':'effective','suit':'S','on':'2025-06-03'}");
    assert_pay_by(&d, "2025-06-13");
    assert_string_equal(last_day_of(&d, LAST_DAY_ENFORCE), "2027-06-14");
}

static void a_service_after_a_new_trial_is_no_disagreement(void **state)
{
#define SERVED JUDGED "," ENTRY("decision_served", "05-08", ",'party':1")
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-11-20", DOCKET(SERVED));
    enter(&d, "{'event':'decision_served','suit':'S','on':'2025-11-10','party':'bank'}");
    assert_checks(&d, "本行的判决书送达日：法院登记为2025年5月8日，本行登记为2025年11月10日。");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(SERVED "," ENTRY("appeal_accepted", "06-20", "")));
    assert_checks(&d, "");
}

#define APPEALED  SERVED "," ENTRY("appeal", "05-20", ",'party':2")
#define WITHDRAWN "," ENTRY("appeal_withdrawn", "06-09", ",'party':2")
#define HANDED    "," ENTRY("appeal_served", "06-04", ",'party':1")

static void an_appeal_overrules_an_entered_day_of_effect(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(SERVED));
    enter(&d, "{'event':'effective','suit':'S','on':'2025-05-30','until':'2025-06-12'}");
    assert_pay_by(&d, "2025-06-12");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(APPEALED));
    assert_pay_by(&d, "");
    assert_false(d.debt.calculated.is_in_force);
    assert_checks(&d, "生效日：法院登记2025年5月20日有上诉，本行登记为2025年5月30日。");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(APPEALED WITHDRAWN));
    assert_checks(&d, "生效日：法院登记2025年6月9日撤回上诉，本行登记为2025年5月30日。");
    assert_ok(try_act(&d, &reviewer, let_manual_entry_override_court_docket, ABOUT_LAST));
    assert_pay_by(&d, "2025-06-12");
    assert_checks(&d, "");
}

static void a_day_of_effect_after_the_appeal_has_ended_counts(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-06-10", DOCKET(APPEALED WITHDRAWN));
    enter(&d, "{'event':'effective','suit':'S','on':'2025-06-09'}");
    assert_pay_by(&d, "2025-06-19");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(APPEALED));
    assert_pay_by(&d, "");
    enter(&d, "{'event':'final_served','suit':'S','on':'2025-06-09','party':'bank'}");
    assert_pay_by(&d, "2025-06-19");
    assert_checks(&d, "");
}

static void the_time_to_answer_an_appeal_ends_with_an_answer_or_a_withdrawal(void **state)
{
#define ANSWERED(day) "," ENTRY("appeal_answered", day, ",'party':1")
    static const char *const cases[][2] = {
        {DOCKET(APPEALED HANDED), "2025-06-19"},
        {DOCKET(APPEALED HANDED ANSWERED("06-05")), ""},
        {DOCKET(APPEALED HANDED WITHDRAWN), ""},
        {DOCKET(APPEALED ANSWERED("06-03") HANDED), ""},
        {DOCKET(APPEALED "," ENTRY("appeal", "05-21", ",'party':3") HANDED WITHDRAWN),
         "2025-06-19"},
        {DOCKET(APPEALED "," ENTRY("appeal", "05-21", ",'party':1") HANDED WITHDRAWN), ""}};
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(APPEALED));
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        set_status(&d.sued, COURT_KNOWS_ALL, cases[i][0]);
        assert_string_equal(last_day_of(&d, LAST_DAY_APPEAL_ANSWER), cases[i][1]);
    }
    enter(&d, "{'event':'appeal_served','suit':'S','on':'2025-06-04','party':'bank'}");
    assert_string_equal(last_day_of(&d, LAST_DAY_APPEAL_ANSWER), "");
}

static void a_remanded_suit_is_undecided_until_its_new_judgment(void **state)
{
#define REMANDED                                                                                   \
    APPEALED "," ENTRY("concluded", "05-21", "") "," ENTRY(                                        \
        "appeal_decision", "09-01", ",'result':'remanded'") "," ENTRY("effective", "09-03", "")
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-11-20", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{}");
    enter(&d, "{'event':'decision_served','suit':'S','on':'2025-05-08','party':'bank'}");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(REMANDED));
    enter(&d, "{'event':'final_served','suit':'S','on':'2025-09-02','party':'bank'}");
    assert_string_equal(last_day_of(&d, LAST_DAY_ENFORCE), "");
    assert_string_equal(last_day_of(&d, LAST_DAY_TRIAL), "");
    assert_false(suit_has_known_decision(d.history, "S"));
    assert_checks(&d, "");
    enter(&d, "{'event':'effective','suit':'S','on':'2025-09-02'}");
    assert_checks(&d, "生效日：法院登记2025年9月1日发回重审，本行登记为2025年9月2日。");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(REMANDED "," ENTRY("decision", "11-10", "")));
    assert_string_equal(last_day_of(&d, LAST_DAY_ENFORCE), "");
    assert_true(suit_has_known_decision(d.history, "S"));
    assert_null(loan_history_suit_by_reference(d.history, "S")->part);
}

static enum gz_err enter_balance(struct judgment_entry_request *x)
{
    x->scan = BYTES_LIT("%PDF-1.7 a");
    return balance_entry_enter(x);
}

static void a_confirmed_shortfall_clears_no_later_balance(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-20", DOCKET(ENFORCED));
    take_step(&d, enter_judgment, "{'runs':'不再计息','fee':'0','costs':'0'}");
    assert_int_equal(try_act(&d, &reviewer, confirm_debt_unrecovered_by_enforcement, ABOUT_LAST),
                     GZ_CONFLICT);
    assert_ok(
        try_act(&d, &reviewer, confirm_debt_unrecovered_by_enforcement, SHORT_BY("106152.50")));
    take_step(&d, enter_balance,
              "{'on':'2025-09-15','principal':'600','costs':'0','runs':'不再计息','delay':'不计',"
              "'penalty':'0','interest':'0','fee':'0','reason':'执行回转'}");
    d.officer = reviewer;
    take_step(&d, balance_entry_approve, "{'record':true}");
    assert_checks(&d, "法院告知2025年8月19日执行完毕，仍有 600.00 元未到账。");
}

static void enforcement_is_no_money(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-20", DOCKET(ENFORCED));
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    const struct litigation_context                           l = litigation_of(&d);
    assert_checks(&d, "法院告知2025年8月19日执行完毕，判项尚未登记，未到账金额不明。");
    assert_int_equal(try_act(&d, &reviewer, confirm_debt_unrecovered_by_enforcement, ABOUT_LAST),
                     GZ_DENIED);
    take_step(&d, enter_judgment, "{'runs':'不再计息','fee':'0','costs':'0'}");
    assert_checks(&d, "法院告知2025年8月19日执行完毕，仍有 106,152.50 元未到账。");
    assert_false(d.debt.is_paid);
    assert_ok(letter_loan_data_load(&l, d.history->id, day_of_text(d.today), &loan));
    assert_non_null(strstr(why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND), "执行完毕"));

    take_step(&d, enter_received_enforcement_money, TRANSFER("09-01", "106000"));
    const struct judged_desk transferred = d;
    assert_ok(try_act(&d, &reviewer, confirm_debt_unrecovered_by_enforcement, SHORT_BY("152.50")));
    assert_checks(&d, "手工登记的2025年9月1日法院执行款 106,000.00 元使欠款结清。");
    assert_true(d.debt.is_paid);
    assert_int_equal(d.debt.calculated.shortfall, 15250);

    /* The confirmation covers no larger difference than the reviewer saw. */
    memcpy(d.record, transferred.record, sizeof d.record);
    take_step(&d, revoke_judgment_entry, ABOUT_LAST);
    assert_checks(&d, "法院告知2025年8月19日执行完毕，仍有 106,152.50 元未到账。");
    take_step(&d, enter_received_enforcement_money, TRANSFER("09-02", "106152.50"));
    assert_ok(try_act(&d, &reviewer, confirm_manual_entry, ABOUT_LAST));
    assert_checks(&d, "");
    assert_true(d.debt.is_paid && !d.debt.calculated.is_enforced_with_shortfall);
    assert_int_equal(d.debt.suit->receipts.n, 1);
    assert_int_equal(payment_breakdown_total(d.debt.suit->receipts.all[0].parts), 10615250);
}

static void a_hand_entry_that_ends_a_debt_waits_for_a_reviewer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-20", DOCKET(IN_FORCE));
    enter(&d, "{'event':'enforcement_ended','suit':'S','on':'2025-09-01','how':'paid'}");
    read_debt(&d);
    assert_non_null(discrepancy_find_in_history(d.history, CHECK_ENFORCEMENT_ENDED, d.record));
    assert_ok(try_act(&d, &d.officer, revoke_manual_loan_event, ABOUT_LAST));
    assert_checks(&d, "");
    take_step(&d, enter_judgment,
              "{'principal':'0','interest':'0','penalty':'0','compound':'0','costs':'0','fee':'0',"
              "'runs':'不再计息','grounds':'已过诉讼时效'}");
    assert_checks(&d, "登记的判项合计 0.00 元，据此已无欠款。");
    assert_ok(try_act(&d, &reviewer, confirm_manual_entry, ABOUT_LAST));
    assert_checks(&d, "");
}

static void a_repayment_by_hand_is_checked_once_nothing_is_overdue(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-20", DOCKET(ACCEPTED));
    DEFER(buf_fini) struct buf                 why = {0};
    DEFER(json_unref) json_t                  *fields =
        json_of_quoted("{'note_no':'JJ-1','occurred_at':'2025-09-01','principal':'100000.00',"
                       "'interest':'9000.00','penalty':'9000.00','balance':'0.00'}");
    const struct litigation_context    l = litigation_of(&d);
    const struct manual_record_context by = {l.bank, l.db, &d.officer, NULL, clock_now()};
    const struct manual_loan_record a = {d.sued.suit.matter_id, "loan.repayment", .fields = fields};
    if (enter_loan_record_by_hand(&by, &a, d.record, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, why.p);
    assert_checks(&d, "手工登记的2025年9月1日还款 118,000.00 元使欠款结清。");
    assert_int_equal(try_act(&d, &d.officer, confirm_manual_entry, ABOUT_LAST), GZ_DENIED);
    assert_ok(try_act(&d, &reviewer, confirm_manual_entry, ABOUT_LAST));
    assert_checks(&d, "");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(the_docket_governs_until_a_reviewer_prefers_the_entry),
        INSTALLED_TEST(the_courts_time_to_pay_governs_that_of_the_operative_part),
        INSTALLED_TEST(the_time_to_pay_counts_without_an_event_of_the_judgment),
        INSTALLED_TEST(a_service_after_a_new_trial_is_no_disagreement),
        INSTALLED_TEST(an_appeal_overrules_an_entered_day_of_effect),
        INSTALLED_TEST(a_day_of_effect_after_the_appeal_has_ended_counts),
        INSTALLED_TEST(the_time_to_answer_an_appeal_ends_with_an_answer_or_a_withdrawal),
        INSTALLED_TEST(a_remanded_suit_is_undecided_until_its_new_judgment),
        INSTALLED_TEST(a_confirmed_shortfall_clears_no_later_balance),
        INSTALLED_TEST(enforcement_is_no_money),
        INSTALLED_TEST(a_hand_entry_that_ends_a_debt_waits_for_a_reviewer),
        INSTALLED_TEST(a_repayment_by_hand_is_checked_once_nothing_is_overdue)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
