/* A court awards the first of five instalments of 20,000.00, and rejects the acceleration. Each
 * instalment bears 2.00 of interest a day, and 3.00 once it is overdue. */
#include "app/litigation/draft/earlier_suits_in_complaint.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/filing/payment_instructions.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/event_fixture.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/plan_fixture.h"
#include "app/litigation/upgrade_fixture.h"
#include "litigation/loan/loan_remainder.h"

#define AWARD(interest, more)                                                                      \
    "{'principal':'20000','interest':'" interest "','penalty':'0','compound':'0','costs':'0',"     \
    "'fee':'0','runs':'不再计息'" more "}"
#define PARTIAL            AWARD("2760", ",'not_due':'80000'")
#define DESK(today, award) DEFER(judged_desk_fini) struct judged_desk d = judge(state, today, award)

static struct judged_desk judge(void **state, const char *today, const char *award)
{
    static const char *const plan[][2] = {{"2024-12-02", "2760"},
                                          {"2025-07-01", "1688"},
                                          {"2025-09-01", "372"},
                                          {"2025-11-03", "252"},
                                          {"2025-12-01", "56"}};
    struct judged_desk       d = open_desk(state, today, DOCKET(IN_FORCE));
    for (size_t i = 0; i < COUNT_OF(plan); i++)
        record_on(d.sued.loan, "2024-03-01", "loan.repayment_plan",
                  "'note_no':'JJ-1','instalment':'%zu','due_date':'%s','principal':'20000.00',"
                  "'interest':'%s.00'",
                  i + 1, plan[i][0], plan[i][1]);
    record_notice(d.sued.loan, "2025-01-06", "宣布提前到期", "已送达", "");
    if (award != NULL) take_step(&d, enter_judgment, award);
    return d;
}

/* Returns the debt in fen, or -1 if it is unknown. The cached history must say the same. */
static int64_t owed(struct judged_desk *d, const char *suit)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    read_debt(d);
    DEFER(json_unref) json_t *stored = loan_history_encode(d->history);
    assert_ok(loan_history_decode(stored, &cached));
    DEFER(json_unref) json_t *fresh = debt_brief_json(d->history, suit, cached->day);
    DEFER(json_unref) json_t *again = debt_brief_json(cached, suit, cached->day);
    assert_true(json_equal(fresh, again));
    for (size_t i = 0; i < cached->suits.n; i++)
        assert_int_equal(cached->suits.all[i].received_payments.n,
                         d->history->suits.all[i].received_payments.n);
    const struct optional_amount sum = debt_total_owed_on_day(cached, suit, cached->day);
    return sum.is_known ? money_fen(sum.sum) : -1;
}

static bool note_has_event(const struct judged_desk *d, enum loan_event_kind kind)
{
    POOL_EACH(e, d->history->events)
        if (e->kind == kind && bytes_equal_c_string(e->note, "JJ-1")) return true;
    return false;
}

static void paying_the_judgment_settles_the_suit_and_not_the_loan(void **state)
{
    DESK("2025-06-20", PARTIAL);
    record_repayment(d.sued.loan, "2025-06-10", "15000.00", "7760.00", "");
    assert_int_equal(owed(&d, NULL), 0);
    assert_true(d.debt.is_paid);
    assert_int_equal(d.debt.suit->remainder.principal, 8000000);
    assert_int_equal(d.debt.suit->remainder.next_amount, 2168800);
    assert_false(note_has_event(&d, EVENT_SETTLED) || note_has_event(&d, EVENT_MISSED) ||
                 note_has_event(&d, EVENT_CALLED));
    d.today = "2025-07-11";
    assert_int_equal(owed(&d, NULL), 8000000 + 168800 + 6000 + 3000 + 169);
    assert_true(note_has_event(&d, EVENT_MISSED));
    record_notice(d.sued.loan, "2025-07-10", "宣布提前到期", "已送达", "");
    assert_int_equal(owed(&d, "S"), 0);
    assert_true(note_has_event(&d, EVENT_CALLED));
}

static void a_payment_covers_the_judgment_first_and_then_the_arrears(void **state)
{
    DESK("2025-07-20", PARTIAL);
    /* The judgment with 28 days of delay interest is 22,858.00, and the arrears are 21,719.69. */
    record_repayment(d.sued.loan, "2025-07-11", "44577.69", "0.00", "");
    assert_int_equal(owed(&d, NULL), 0);
    assert_int_equal(d.debt.owed.overpaid, 0);
    assert_int_equal(d.debt.suit->receipts.n, 1);
    assert_int_equal(payment_breakdown_total(d.debt.suit->receipts.all->parts), 2285800);
    assert_int_equal(d.history->unsued_receipts.n, 1);
    assert_int_equal(d.history->unsued_receipts.all->parts.principal, 2000000);
    assert_int_equal(d.history->unsued_receipts.all->parts.interest, 171969);
    assert_int_equal(d.debt.suit->remainder.principal, 6000000);
    assert_int_equal(d.debt.suit->remainder.next_amount, 2037200);
}

static void the_payer_may_name_the_remainder(void **state)
{
    DESK("2025-07-11", PARTIAL);
    record_repayment(d.sued.loan, "2025-07-01", "20000.00", "1688.00", "");
    const int64_t unnamed = owed(&d, NULL);
    assert_int_equal(unnamed - owed(&d, "S"), 8177969);
    (void)snprintf(d.record, sizeof d.record, "%s", d.debt.received.all->record);
    take_step(&d, enter_repayment_for_remainder, "{'record':true,'reason':'附言写明第二期'}");
    assert_int_equal(owed(&d, NULL), 2285800);
    assert_int_equal(d.debt.suit->remainder.principal, 6000000);
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'登记有误'}");
    assert_int_equal(owed(&d, NULL), unnamed);
}

static void money_from_the_court_stays_with_the_judgment(void **state)
{
    DESK("2025-06-20", PARTIAL);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-06-10','amount':'30000','way':'" MONEY_FROM_COURT "'}");
    assert_int_equal(try_step(&d, enter_repayment_for_remainder, "{'record':true,'reason':'试'}"),
                     GZ_CONFLICT);
    record_repayment(d.sued.loan, "2025-06-12", "30000.00", "0.00", "");
    assert_int_equal(owed(&d, "S"), 0);
    assert_int_equal(d.debt.owed.overpaid, 724000);
    assert_int_equal(d.debt.suit->remainder.principal, 8000000);
}

static void a_plan_about_the_judged_part_leaves_the_remainder(void **state)
{
    DESK("2025-06-25", PARTIAL);
    const struct litigation_context l = litigation_of(&d);
    store_old_plan(&l, d.sued.suit.matter_id, SETTLEMENT_AGREED, "2025-06-10", "2025-06-20",
                   2000000);
    record_repayment(d.sued.loan, "2025-06-20", "20000.00", "0.00", "");
    assert_int_equal(owed(&d, "S"), 0);
    d.today = "2025-07-11";
    assert_int_equal(owed(&d, NULL), 8177969);
    record_repayment(d.sued.loan, "2025-07-01", "20000.00", "1688.00", "");
    assert_int_equal(owed(&d, NULL), 0);
}

static void a_letter_about_both_parts_says_what_is_not_due(void **state)
{
    DESK("2025-07-11", PARTIAL);
    const struct litigation_context                           l = litigation_of(&d);
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    DEFER(json_unref) json_t                                 *letter = NULL;
    record_on(
        d.sued.loan, "2024-03-02", "loan.contract",
        "'borrower.kind':'小微企业主','borrower.name':'林晓岚','borrower.id_number':'" LIN "',"
        "'borrower.id_type':'居民身份证','borrower.phone':'15400000001','amount':'100000.00',"
        "'repayment_method':'等额本金',"
        "'rate':'3.6','penalty_rate':'5.4','term.start':'2024-03-01','term.end':'2025-12-01'");
    assert_ok(letter_loan_data_load(&l, d.history->id, d.history->day, &loan));
    const struct letter_compose_request request = {.kind = NOTICE_ACCELERATION,
                                                   .party = json_array_get(loan.parties, 0),
                                                   .number = "1",
                                                   .address = ""};
    assert_null(why_no_letter_is_allowed_for_loan(&loan, request.kind));
    assert_ok(letter_compose(&loan, &request, &letter));
    const json_t *row = json_array_get(json_object_get(letter, "rows"), 0);
    const char   *text = json_string_value(json_array_get(row, 1));
    if (strstr(text, "合计104,637.69元，其中本金60,000.00元尚未到期") == NULL)
        fail_msg("%s %s", json_member_str(letter, "doubt"), text);
}

static void an_unexplained_gap_stops_the_sum_until_it_is_answered(void **state)
{
    DESK("2025-06-10", AWARD("2760", ""));
    assert_int_equal(owed(&d, NULL), -1);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'其余被驳回','not_due':'0'}");
    assert_int_equal(owed(&d, NULL), 2276000);
}

static void an_old_judgment_is_listed_and_stays_paid(void **state)
{
    DESK("2025-06-20", AWARD("2760", ""));
    take_step(&d, enter_as_older_release, "{'not_due_asked':null}");
    upgrade_from_release_without_stops(&d, NULL);
    assert_int_equal(owed(&d, "S"), -1);
    assert_non_null(discrepancy_find_in_history(d.history, CHECK_UPGRADE_STOP, ""));
    record_repayment(d.sued.loan, "2025-06-10", "20000.00", "2760.00", "");
    upgrade_from_release_without_stops(&d, "2025-06-10");
    assert_int_equal(owed(&d, "S"), 0);
    assert_non_null(discrepancy_find_in_history(d.history, CHECK_REMAINDER, ""));
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'补填','not_due':'80000'}");
    read_debt(&d);
    assert_int_equal(d.history->checks.n, 0);
    assert_int_equal(d.debt.suit->remainder.principal, 8000000);
}

static void a_judgment_paid_before_an_upgrade_leaves_the_same_rest(void **state)
{
    DESK("2025-06-20", AWARD("2760", ",'not_due':'80000'"));
    record_repayment(d.sued.loan, "2025-06-10", "25000.00", "2760.00", "");
    upgrade_bank(&d);
    assert_int_equal(d.debt.suit->remainder.principal, 7500000);
    record_repayment(d.sued.loan, "2025-06-15", "5000.00", "0.00", "");
    assert_int_equal(owed(&d, "S"), 0);
    assert_true(upgrade_mark_is_paid(&d.debt.suit->upgrade));
    assert_int_equal(d.debt.recovered, 2276000);
    assert_int_equal(d.debt.suit->remainder.principal, 7000000);
}

static void a_judgment_that_does_not_fit_the_plan_is_not_calculated(void **state)
{
    DESK("2025-06-10", AWARD("2760", ",'not_due':'70000'"));
    assert_int_equal(owed(&d, NULL), -1);
    assert_non_null(remainder_suit_obstacle(d.history));
    take_step(&d, enter_judgment,
              AWARD("3472", ",'not_due':'80000','replaces':true,'reason':'含未到期的利息'"));
    assert_int_equal(owed(&d, NULL), -1);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'登记有误','interest':'2760'}");
    assert_int_equal(owed(&d, NULL), 2276000);
    assert_null(remainder_suit_obstacle(d.history));
    d.today = "2025-05-10";
    read_debt(&d);
    assert_non_null(strstr(remainder_suit_obstacle(d.history), "尚未生效"));
}

static void a_remainder_of_several_notes_is_not_calculated(void **state)
{
    DESK("2025-06-10", NULL);
    record_drawdown(d.sued.loan, "2024-03-01", "JJ-2", "2024-06-03");
    add_filing(&d.sued, "S1", "{'subject':['JJ-1','JJ-2']," BOTH "}",
               STATUS("received", "03-04", ""));
    take_step(&d, enter_judgment, PARTIAL);
    assert_int_equal(owed(&d, NULL), -1);
    assert_non_null(remainder_suit_obstacle(d.history));
}

static void assert_second_suit_stops_for(struct judged_desk *d, const char *reason)
{
    DEFER(screening_results_fini) struct screening_results findings = {0};
    DEFER(loan_facts_fini) struct loan_facts               f = {0};
    DEFER(loan_claim_fini) struct loan_claim               claim = {0};
    const struct litigation_context                        l = litigation_of(d);
    read_debt(d);
    assert_ok(loan_history_read_records(&l, d->sued.suit.matter_id, &f));
    assert_ok(remainder_suit_narrow_facts(&l, NULL, "", d->history->day, &f));
    assert_ok(loan_claim_calculate(&f, (struct interest_rules){0}, d->history->day, &claim));
    assert_ok(remainder_suit_screen(d->history, &claim.calculation, &findings));
    const char *found = "";
    POOL_EACH(one, findings)
        if (one->level == SCREENING_STOP && strstr(one->reason, "前案判决") != NULL)
            found = one->reason;
    assert_string_equal(found, reason);
}

static void what_the_first_judgment_refused_stops_the_second_suit(void **state)
{
    DESK("2025-07-11", PARTIAL);
    assert_second_suit_stops_for(&d, "前案判决：未按合同支持罚息；未按合同支持复利");
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','runs':'按合同约定'}");
    assert_second_suit_stops_for(&d, "");
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','liable.2':'不承担责任'}");
    assert_second_suit_stops_for(&d, "前案判决：周建不承担责任");
}

static void assert_second_complaint_dates_judgment(struct judged_desk *d, const char *day)
{
    DEFER(json_unref) json_t *complaint = json_object();
    read_debt(d);
    assert_ok(earlier_suits_add_to_complaint(d->history, "T", complaint));
    const json_t *earlier = json_array_get(json_object_get(complaint, "earlier"), 0);
    assert_string_equal(json_member_str(earlier, "not_due"), "80000.00");
    assert_string_equal(json_member_str(earlier, "ended_on"), day);
}

static void the_second_complaint_does_not_date_the_judgment_by_its_effect(void **state)
{
    DESK("2025-07-11", NULL);
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(ACCEPTED "," ENTRY("effective", "06-03", "")));
    take_step(&d, enter_judgment,
              "{'principal':'20000','interest':'2760','penalty':'0','compound':'0','costs':'0',"
              "'fee':'0','runs':'不再计息','not_due':'80000','days':'10'}");
    assert_second_complaint_dates_judgment(&d, "");
    enter_step(&d, "{'event':'decision_served','on':'2025-05-12','party':'bank'}");
    assert_second_complaint_dates_judgment(&d, "");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    assert_second_complaint_dates_judgment(&d, "2025-05-06");
}

static void the_terms_survive_as_text_and_a_cut_text_is_refused(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct bytes         stated =
        BYTES_LIT("2025-05-06 2025-02-28 20000.00 2025-03-01 80000.00 2025-06-10 5.00 #J 1");
    struct loan_remainder r;
    assert_ok(loan_remainder_decode(stated, &r));
    assert_ok(loan_remainder_encode(&r, &text));
    assert_true(r.principal == 8000000 && bytes_eq(buf_bytes(&text), stated));
    for (size_t n = 0; n <= bytes_find(stated, '#'); n++)
        assert_int_equal(loan_remainder_decode(bytes_slice(stated, 0, n), &r), GZ_MALFORMED);
}

static enum gz_err enter_balance(struct judgment_entry_request *x)
{
    x->scan = BYTES_LIT("%PDF-1.7 a");
    return balance_entry_enter(x);
}

static void a_balance_takes_no_payment_back_from_the_remainder(void **state)
{
    DESK("2025-07-20", PARTIAL);
    record_repayment(d.sued.loan, "2025-07-11", "44577.69", "0.00", "");
    take_step(&d, enter_balance,
              "{'on':'2025-07-15','principal':'0','costs':'600','runs':'不再计息','delay':'不计',"
              "'penalty':'0','interest':'0','fee':'0','reason':'公告费'}");
    d.officer = (struct account){.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
    take_step(&d, balance_entry_approve, "{'record':true}");
    assert_int_equal(owed(&d, NULL), 60000);
    assert_int_equal(d.debt.suit->remainder.principal, 6000000);
    record_repayment(d.sued.loan, "2025-07-18", "1600.00", "0.00", "");
    assert_int_equal(owed(&d, "S"), 0);
    assert_int_equal(d.debt.suit->remainder.principal, 5900000);
}

#define SECOND_JUDGMENT ENTRY("decision", "08-20", ",'result':'judgment','days':10")

/* Returns the desk of the suit "T", which is awarded the remainder. */
static struct judged_desk judge_again(const struct judged_desk *first)
{
    struct judged_desk d = {
        {first->sued.loan, {.reference = "T", .state = SUIT_APPROVED, .version = 1}},
        first->officer,
        first->today,
        .settings = json_object()};
    const struct litigation_context l = litigation_of(&d);
    DEFER(json_unref) json_t       *text = json_of_quoted(SUIT);
    json_object_set_new(text, "claim", json_of_quoted("{'cutoff':'2025-07-15'}"));
    d.sued.suit.matter_id = first->sued.suit.matter_id;
    d.sued.suit.drafted_by = first->sued.suit.drafted_by;
    assert_ok(suit_content_encrypt(l.bank, l.db, &(struct suit_stored_content){.suit = text},
                                   &d.sued.suit));
    assert_ok(db_begin(l.db));
    assert_ok(suit_add(l.db, &d.sued.suit));
    assert_ok(db_commit(l.db));
    add_filing(&d.sued, "T", "{'subject':['JJ-1']," BOTH "}",
               STATUS("accepted", "07-15", SECOND_JUDGMENT "," ENTRY("effective", "09-08", "")));
    take_step(&d, enter_judgment, AWARD("0", ",'principal':'80000'"));
    return d;
}
#define TWO_SUITS                                                                                  \
    DESK("2025-09-10", PARTIAL);                                                                   \
    DEFER(judged_desk_fini) struct judged_desk second = judge_again(&d)

static void two_unpaid_judgments_share_a_repayment(void **state)
{
    TWO_SUITS;
    const int64_t first = 2276000 + 89 * 350;
    assert_int_equal(owed(&d, NULL), first + 8000000);
    take_step(&d, balance_entry_mark_stop, "{'on':'2025-09-01','reason':'抵销'}");
    assert_int_equal(owed(&d, "T"), 8000000);
    record_repayment(d.sued.loan, "2025-09-10", "30000.00", "0.00", "");
    assert_int_equal(owed(&d, "T"), -1);
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'登记有误'}");
    assert_int_equal(owed(&d, "S"), 0);
    assert_int_equal(owed(&d, NULL), first + 5000000);
    assert_int_equal(payment_breakdown_total(d.history->suits.all[1].receipts.all->parts),
                     3000000 - first);
}

static void an_agreement_in_the_first_suit_leaves_a_repayment_unclear(void **state)
{
    TWO_SUITS;
    enter_step(&d, "{'event':'enforcement','on':'2025-08-01'}");
    enter_step(&d, "{'event':'measure','on':'2025-09-01','measure':'执行和解'}");
    assert_int_equal(owed(&d, "T"), 8000000);
    record_repayment(d.sued.loan, "2025-09-10", "30000.00", "0.00", "");
    assert_int_equal(owed(&d, "T"), -1);
}

static void doubtful_money_of_the_second_suit_does_not_settle_the_first(void **state)
{
    TWO_SUITS;
    char          pair[256] = "";
    const int64_t before = owed(&d, "S");
    take_step(&second, enter_received_enforcement_money,
              "{'on':'2025-09-10','amount':'30000','way':'" MONEY_FROM_COURT "'}");
    record_repayment(d.sued.loan, "2025-09-10", "30500.00", "0.00", "");
    assert_int_equal(owed(&d, "S"), -1);
    (void)snprintf(pair, sizeof pair, "{'record':'%s','transfer':'%s'}",
                   d.debt.received.all->record, second.record);
    take_step(&second, mark_repayment_duplicate, pair);
    assert_int_equal(owed(&d, "S"), before - 50000);
    assert_int_equal(owed(&d, "T"), 5000000);
}

static void money_for_the_second_suit_keeps_no_plan_about_the_first(void **state)
{
    TWO_SUITS;
    const struct litigation_context l = litigation_of(&d);
    const int64_t                   before = owed(&d, "S");
    store_old_plan(&l, d.sued.suit.matter_id, SETTLEMENT_AGREED, "2025-06-10", "2025-09-22",
                   2000000);
    take_step(&second, enter_received_enforcement_money,
              "{'on':'2025-09-10','amount':'30000','way':'" MONEY_FROM_COURT "'}");
    assert_int_equal(owed(&d, "S"), before);
}

/* He was served with a second suit, say, or the first was filed on paper. */
static void the_phone_names_the_remainder_without_the_first_suit_served(void **state)
{
    DESK("2025-07-11", PARTIAL);
    DEFER(loan_facts_fini) struct loan_facts                     f = {0};
    DEFER(payment_instructions_fini) struct payment_instructions pay = {0};
    const struct litigation_context                              l = litigation_of(&d);
    read_debt(&d);
    assert_ok(loan_history_read_records(&l, d.sued.suit.matter_id, &f));
    const struct person_role_in_loan             lin = {PERSON_BORROWER, BYTES_LIT(LIN),
                                                        .party = loan_first_contract(&f)};
    static const struct suit_served_on_defendant none;
    const struct loan_as_seen_by_debtor          view = {d.settings, &f, &lin, d.history, &none};
    assert_ok(payment_instructions_calculate(&view, &pay));
    assert_int_equal(pay.due.amount, 2285800);
    assert_true(pay.due.has_other_notes_due);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(money_for_the_second_suit_keeps_no_plan_about_the_first),
        INSTALLED_TEST(a_balance_takes_no_payment_back_from_the_remainder),
        INSTALLED_TEST(two_unpaid_judgments_share_a_repayment),
        INSTALLED_TEST(an_agreement_in_the_first_suit_leaves_a_repayment_unclear),
        INSTALLED_TEST(doubtful_money_of_the_second_suit_does_not_settle_the_first),
        INSTALLED_TEST(the_phone_names_the_remainder_without_the_first_suit_served),
        INSTALLED_TEST(paying_the_judgment_settles_the_suit_and_not_the_loan),
        INSTALLED_TEST(a_payment_covers_the_judgment_first_and_then_the_arrears),
        INSTALLED_TEST(the_payer_may_name_the_remainder),
        INSTALLED_TEST(money_from_the_court_stays_with_the_judgment),
        INSTALLED_TEST(a_plan_about_the_judged_part_leaves_the_remainder),
        INSTALLED_TEST(a_letter_about_both_parts_says_what_is_not_due),
        INSTALLED_TEST(an_unexplained_gap_stops_the_sum_until_it_is_answered),
        INSTALLED_TEST(an_old_judgment_is_listed_and_stays_paid),
        INSTALLED_TEST(a_judgment_paid_before_an_upgrade_leaves_the_same_rest),
        INSTALLED_TEST(a_judgment_that_does_not_fit_the_plan_is_not_calculated),
        INSTALLED_TEST(a_remainder_of_several_notes_is_not_calculated),
        INSTALLED_TEST(what_the_first_judgment_refused_stops_the_second_suit),
        INSTALLED_TEST(the_second_complaint_does_not_date_the_judgment_by_its_effect),
        cmocka_unit_test(the_terms_survive_as_text_and_a_cut_text_is_refused)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
