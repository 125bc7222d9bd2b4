/* The officer's form is filled from the paper, and every entry is held against it. */
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/judged/officer_form.h"

#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/event_fixture.h"
#include "app/litigation/filing/debt_shown_to_defendant.h"
#include "app/litigation/filing/payment_instructions.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/upgrade_fixture.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "never_says.h"
#include "store/litigation/court_document.h"

#define NUMBER "（2025）鲁9902民初12号"
#define PAPER(title, number, orders)                                                               \
    "青棠区人民法院\n" title "\n" number                                                           \
    "\n原告：示范银行。\n被告：林晓岚、周建。\n判决如下：\n" orders "\n如不服本判决，可以上诉。"
#define JUDGMENT(orders) PAPER("民事判决书", NUMBER, orders)
#define AWARDS           "一、限被告林晓岚于本判决生效后十日内归还原告示范银行本金"
#define INTEREST         "元及截至2025年2月28日的利息940元、罚息4000元、复利40元，"
#define LATER            "此后的罚息、复利按合同约定计算至付清之日止；\n"
#define COSTS            "二、被告林晓岚支付原告律师费3000元；\n"
#define GUARANTEE        "三、被告周建对上述债务承担连带清偿责任。\n"

#define PAYS(principal) AWARDS principal INTEREST LATER COSTS GUARANTEE

#define FEE   "案件受理费2460元，由被告林晓岚负担。"
#define SMALL JUDGMENT(PAYS("20000") FEE)
#define FULL  JUDGMENT(PAYS("100000") FEE)
#define RUNS  ",'runs':'按合同约定','runs_until':'实际清偿之日'"

/* The court names no days for payment. The judgment takes effect on 3 June. */
static void set_docket(const struct judged_desk *d, const char *files)
{
    DEFER(json_unref) json_t *status = json_sprintf(
        "{'state':'accepted','case_number':'" NUMBER
        "','received_at':" AT("03-03") ",'docket':[" ACCEPTED "," ENTRY(
            "decision", "05-06", ",'result':'judgment'%s") "," ENTRY("effective", "06-03", "") "]}",
        files);
    set_status(&d->sued, COURT_KNOWS_ALL, json_string_value(status));
}

static struct judged_desk open_judged(void **state)
{
    struct judged_desk d = open_desk(state, "2025-06-23", DOCKET(ACCEPTED));
    set_docket(&d, "");
    return d;
}

/* Stores the PDF as the court's, and returns its member of a docket entry as a new string. */
static json_t *store_paper(const struct judged_desk *d, const char *text)
{
    DEFER(filing_fini) struct filing                 f = {0};
    DEFER(court_document_fini) struct court_document paper = {.slot = "judgment", .name = "a.pdf"};
    DEFER(buf_fini) struct buf                       pdf = {0};
    const struct litigation_context                  l = litigation_of(d);
    text_pdf_make(text, &pdf);
    assert_ok(filing_get(l.db, BYTES_LIT("S"), &f));
    assert_ok(court_issued_document_encrypt(l.bank, l.db, &f, buf_bytes(&pdf), &paper));
    assert_ok(db_begin(l.db));
    assert_ok(court_document_add(l.db, &paper));
    assert_ok(db_commit(l.db));
    DEFER(json_unref) json_t *sm3 = json_of_hash(paper.sm3);
    return json_sprintf(",'files':[{'sm3':'%s'}]", json_string_value(sm3));
}

static void court_sends(const struct judged_desk *d, const char *text)
{
    DEFER(json_unref) json_t *files = store_paper(d, text);
    set_docket(d, json_string_value(files));
}

static bool shows(const json_t *json, const char *words)
{
    char      *text = json_dumps(json, JSON_COMPACT);
    const bool is_there = strstr(text, words) != NULL;
    free(text);
    return is_there;
}

static json_t *judgment_stage(struct judged_desk *d)
{
    DEFER(json_unref) json_t *stages = json_array();
    read_debt(d);
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &(struct loan_deadlines){.history = d->history},
                                        &d->officer, litigation_of(d).db},
        stages));
    return json_incref(json_array_get(stages, json_array_size(stages) - 1));
}

static void assert_stage(struct judged_desk *d, const char *member, const char *expected)
{
    DEFER(json_unref) json_t *stage = judgment_stage(d);
    assert_string_equal(json_member_str(stage, member), expected);
}

static bool stage_shows(struct judged_desk *d, const char *words)
{
    DEFER(json_unref) json_t *stage = judgment_stage(d);
    return shows(stage, words);
}

/* `typed` is NULL when the form is opened. */
static json_t *page_form(struct judged_desk *d, const char *typed)
{
    DEFER(officer_form_fini) struct officer_form f = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    DEFER(json_unref) json_t *request = typed == NULL ? NULL : json_of_quoted(typed);
    read_debt(d);
    const struct decided_suit_context s = suit_of(d);
    assert_ok(officer_form_open(&s, DECIDED_BY_JUDGMENT, &f, &why));
    return officer_form_json(&f, request);
}

static void assert_proposed(struct judged_desk *d, const char *key, const char *expected)
{
    DEFER(json_unref) json_t *form = page_form(d, NULL);
    const char               *known = "no such field";
    JSON_EACH(field, json_object_get(form, "fields"))
        if (json_member_is(field, "key", key)) known = json_member_str(field, "known");
    assert_string_equal(known, expected);
}

static enum debt_stop_cause stop_of(struct judged_desk *d)
{
    read_debt(d);
    return d->debt.calculated.stop == NULL ? STOP_NONE : d->debt.calculated.stop->cause;
}

static const char *reviewer_reads(struct judged_desk *d)
{
    read_debt(d);
    const struct discrepancy_to_verify *check =
        discrepancy_find_in_history(d->history, CHECK_OPERATIVE_PART, d->record);
    return check == NULL ? "" : check->says;
}

static void a_wholly_read_paper_needs_one_confirmation(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    court_sends(&d, FULL);
    DEFER(json_unref) json_t *form = page_form(&d, NULL);
    assert_null(json_path_get(form, "paper_form/statement"));
    assert_stage(&d, "paper", "/api/filings/papers/S/1");
    assert_proposed(&d, "days", "10");
    assert_proposed(&d, "fee", "0.00");
    take_step(&d, enter_judgment, "{" ONLY_TYPED "}");
    assert_stage(&d, "state", "全部支持");
    assert_stage(&d, "tone", "ok");
    assert_stage(&d, "check_label", "已人工核对");
    assert_string_equal(iso_date_text_of(d.debt.calculated.pay_by).text, "2025-06-13");
    assert_int_equal(d.debt.owed.costs, 300000);
    assert_string_equal(reviewer_reads(&d), "");
}

static void a_contradicted_value_and_an_unread_sentence_reach_the_reviewer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    court_sends(&d, JUDGMENT(PAYS("100000") "四、双方此后互不打扰。\n" FEE));
    assert_int_equal(try_step(&d, enter_judgment, "{" ONLY_TYPED RUNS ",'days':'15'}"),
                     GZ_MALFORMED);
    if (strstr(d.why, "履行天数与文书不同的理由") == NULL) fail_msg("%s", d.why);
    assert_non_null(strstr(d.why, "未读出的第 1 句"));
    DEFER(json_unref) json_t *checked = page_form(&d, "{'principal':'100000'" RUNS ",'days':'15'}");
    assert_true(shows(json_path_get(checked, "paper_form/reasons"), "reason.days"));
    take_step(&d, enter_judgment,
              "{" ONLY_TYPED RUNS
              ",'days':'15','reason.days':'原件为十五日','sentence.1':'harmless',"
              "'sentence.2':'harmless'}");
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_non_null(strstr(reviewer_reads(&d), "原件为十五日"));
    assert_non_null(strstr(reviewer_reads(&d), "双方此后互不打扰"));
    assert_true(stage_shows(&d, "原件为十五日"));
    assert_stage(&d, "tone", "warn");
    take_step(&d, enter_judgment,
              "{" ONLY_TYPED ",'replaces':true,'reason':'看错','days':'10','sentence.1':'further',"
              "'sentence.2':'further'}");
    assert_int_equal(stop_of(&d), STOP_FURTHER_ORDERS);
}

static void a_statement_that_the_paper_contradicts_stops_the_sum(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{" AS_STATED ",'days':'10'}");
    court_sends(&d, SMALL);
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_non_null(strstr(d.debt.calculated.stop->detail, "20000"));
    assert_stage(&d, "state", "与文书不符");
    assert_proposed(&d, "principal", "20000.00");
    take_step(&d, enter_judgment, "{" ONLY_TYPED ",'replaces':true,'reason':'按文书'}");
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_int_equal(d.debt.owed.principal, 2000000);
}

static void days_that_an_older_release_has_supplied_must_be_seen(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    court_sends(&d, FULL);
    assert_int_equal(try_step(&d, enter_judgment, "{" ONLY_TYPED ",'days':''}"), GZ_MALFORMED);
    take_step(&d, enter_judgment, "{" ONLY_TYPED "}");
    take_step(&d, enter_as_older_release,
              "{'check':{'mark':'checked','remarks':[{'kind':'supplied','label':'履行天数'}]}}");
    assert_int_equal(stop_of(&d), STOP_SUPPLIED_VALUE);
    assert_string_equal(iso_date_text_of(d.debt.calculated.pay_by).text, "2025-06-13");
    take_step(&d, enter_judgment, "{" ONLY_TYPED ",'replaces':true,'reason':'已核对'}");
    assert_int_equal(stop_of(&d), STOP_NONE);
}

static bool has_deadline(struct judged_desk *d, enum deadline_code code)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, day_of_text(d->today), NULL, &rows));
    POOL_EACH(row, rows)
        if (row->code == code) return true;
    return false;
}

static void unknown_days_are_asked_for_and_are_not_zero(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    d.today = "2025-06-03";
    assert_false(has_deadline(&d, LAST_DAY_PERFORM));
    assert_int_equal(try_step(&d, enter_judgment, "{" ONLY_TYPED "," AS_STATED "}"), GZ_MALFORMED);
    take_step(&d, enter_judgment, "{" AS_STATED ",'days':'10'}");
    take_step(&d, enter_as_older_release, "{'days':null}");
    d.today = "2025-06-23";
    assert_int_equal(stop_of(&d), STOP_PAY_BY_UNKNOWN);
    assert_true(debt_stop_needs_fact(d.debt.calculated.stop));
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
    assert_int_equal(d.debt.enforce_from.year + d.debt.suit->enforce_from.year, 0);
    assert_int_equal(d.debt.owed.delay_interest, 0);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'补填','days':'0'}");
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_string_equal(iso_date_text_of(d.debt.suit->enforce_from).text, "2025-06-04");
    d.today = "2025-06-03";
    assert_true(has_deadline(&d, LAST_DAY_PERFORM));
}

static void a_statement_is_not_green_and_a_later_paper_is_held_against_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *form = page_form(&d, NULL);
    assert_true(json_member_is(json_object_get(form, "paper_form"), "statement", "全部支持"));
    take_step(&d, enter_judgment, "{" ONLY_TYPED "," AS_STATED ",'days':'10','fee':'0'}");
    assert_stage(&d, "check_label", "未经比对");
    NEVER_SAYS("全部支持", assert_stage(&d, "tone", "warn"));
    assert_non_null(strstr(reviewer_reads(&d), "未经比对"));
    assert_ok(try_event(&d, "{'event':'decision_served','on':'2025-05-07','party':'bank'}", SMALL));
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_false(debt_stop_all_spare_paid_debt(d.debt.suit));
    court_sends(&d, FULL);
    assert_int_equal(stop_of(&d), STOP_NONE);
}

static void a_later_paper_stops_a_part_that_lacks_its_days(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{" AS_STATED ",'days':'10','fee':'0'}");
    take_step(&d, enter_as_older_release, "{'days':null}");
    court_sends(&d, FULL);
    read_debt(&d);
    assert_true(debt_stop_has_cause(d.debt.suit, STOP_PAPER_CONTRADICTS));
}

static void an_old_entry_that_its_paper_contradicts_is_listed_unless_it_is_paid(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{" AS_STATED ",'days':'10','fee':'0'}");
    take_step(&d, enter_as_older_release, "{'check':null,'statement':null}");
    court_sends(&d, FULL);
    assert_int_equal(stop_of(&d), STOP_NONE);
    court_sends(&d, SMALL);
    upgrade_from_release_without_stops(&d, NULL);
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_non_null(discrepancy_find_in_history(d.history, CHECK_UPGRADE_STOP, ""));
    record_repayment(d.sued.loan, "2025-06-10", "100000.00", "20000.00", "");
    upgrade_from_release_without_stops(&d, "2025-06-10");
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_true(d.debt.is_paid);
}

static enum gz_err try_with_paper(struct judged_desk *d, judged_step step, const char *text)
{
    DEFER(buf_fini) struct buf pdf = {0};
    text_pdf_make(text, &pdf);
    d->scan = buf_bytes(&pdf);
    const enum gz_err e = try_step(d, step, "{}");
    d->scan = (struct bytes){0};
    return e;
}

#define APPEAL(orders) PAPER("民事判决书", "（2025）鲁99民终3号", orders)
#define UPHOLDS        APPEAL("驳回上诉，维持原判。")
#define FREES          APPEAL("一、维持原判第一项、第二项；\n二、撤销原判第三项。")
#define HEADING        "民事判决书\n（2025）鲁99民终3号\n上诉人：周建。"
#define APPEAL_STEP    "{'code':'appeal_decision','at':" AT("06-03")
#define UPHELD(reason)                                                                             \
    "{'event':'appeal_decided','on':'2025-06-03','result':'upheld','result_reason':'" reason "'}"

/* Enters the first judgment, and returns its member of a docket entry. */
static json_t *enter_first_judgment(struct judged_desk *d)
{
    json_t *first = store_paper(d, FULL);
    set_docket(d, json_string_value(first));
    take_step(d, enter_judgment, "{" ONLY_TYPED "}");
    return first;
}

static void court_reviews(const struct judged_desk *d, const json_t *first, const char *step,
                          const char *text)
{
    DEFER(json_unref) json_t *files = store_paper(d, text);
    DEFER(json_unref) json_t *steps =
        json_sprintf("%s},%s%s", json_string_value(first), step, json_string_value(files));
    set_docket(d, json_string_value(steps));
}

static void the_upheld_button_is_held_against_its_paper(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_reviews(&d, first, APPEAL_STEP, "附件");
    assert_ok(try_with_paper(&d, enter_judgment_upheld_on_appeal, FREES));
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
}

static void an_upheld_result_is_held_against_a_paper_that_comes_later(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    assert_ok(try_event(&d, UPHELD("随手填写"), HEADING));
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_ok(try_event(&d, "{'event':'final_served','on':'2025-06-03','party':'bank'}", FREES));
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
}

static void a_reason_answers_the_paper_that_it_was_given_for(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    assert_ok(try_event(&d, UPHELD("系统读错"), FREES));
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_true(stage_shows(&d, "系统从二审文书读出"));
}

static void the_bank_reads_an_appeal_that_the_court_has_not_read(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld'", UPHOLDS);
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_int_equal(d.debt.calculated.pay_by.year, 2025);
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld'", FREES);
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
    assert_int_equal(d.debt.suit->judged.stops.n, 1);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
}

static void confirm_balance(struct judged_desk *d, const char *typed)
{
    const struct account officer = d->officer;
    d->scan = BYTES_LIT("%PDF-1.7 a");
    take_step(d, balance_entry_enter, typed);
    d->scan = (struct bytes){0};
    d->officer = (struct account){.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
    take_step(d, balance_entry_approve, "{'record':true}");
    d->officer = officer;
}

static bool page_shows(struct judged_desk *d, const char *words)
{
    DEFER(json_unref) json_t *stages = json_array();
    read_debt(d);
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &(struct loan_deadlines){.history = d->history},
                                        &d->officer, litigation_of(d).db},
        stages));
    return shows(stages, words);
}

#define RESTARTS      "'runs':'不再计息','delay':'照计','reason':'见二审'"
#define SUMS          "'principal':'50000','interest':'0','penalty':'0','costs':'0','fee':'0',"
#define BALANCE(more) "{'on':'2025-06-05'," SUMS RESTARTS more "}"

static void a_balance_brings_back_no_day_of_a_judgment_that_was_not_upheld(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk    d = open_judged(state);
    DEFER(json_unref) json_t                     *first = enter_first_judgment(&d);
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    struct loan_debt                              listed;
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld'", FREES);
    confirm_balance(&d, BALANCE(""));
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
    assert_int_equal(d.debt.enforce_from.year + d.debt.suit->enforce_from.year, 0);
    assert_true(d.debt.owed.total == 5000000 && d.debt.is_estimate);
    DEFER(json_unref) json_t *kept = loan_history_encode(d.history);
    assert_ok(loan_history_decode(kept, &cached));
    assert_ok(
        loan_debt_on_day(cached, (struct debt_suit_and_party_filter){0}, cached->day, &listed));
    assert_true(listed.pay_by.year == 0 && listed.sums.total == 5000000);
    assert_false(page_shows(&d, "motion=enforcement"));
    /* Delay interest in a balance shows that the time to pay is over. 18 days add 157.50. */
    confirm_balance(&d, BALANCE(",'delay_interest':'1'"));
    assert_true(page_shows(&d, "motion=enforcement"));
    assert_true(d.debt.owed.delay_interest == 15850 && !d.debt.is_estimate);
}

static void a_balance_does_not_make_unknown_days_zero(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm_balance(&d, BALANCE(""));
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_int_equal(d.debt.calculated.pay_by.year + d.debt.suit->enforce_from.year, 0);
    assert_true(d.debt.owed.delay_interest == 0 && d.debt.is_estimate);
}

/* The appeal may have given less than the first judgment's ten days, or none. */
static void the_two_years_do_not_wait_for_the_days_of_a_judgment_that_was_not_upheld(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk       d = open_judged(state);
    DEFER(json_unref) json_t                        *first = enter_first_judgment(&d);
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {0};
    const struct litigation_context                  l = litigation_of(&d);
    const struct permission_request                  permit =
        account_build_permission_request(&d.officer, ACT_SUIT_ENTER);
    struct deadline period = {0};
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld'", FREES);
    assert_ok(loan_deadlines_read(&l, &permit, d.sued.suit.matter_id, day_of_text(d.today), &days));
    POOL_EACH(row, days.rows)
        if (row->code == LAST_DAY_ENFORCE) period = *row;
    assert_true(period.is_earliest);
    assert_int_equal(date_to_days(period.last), date_to_days(day_of_text("2027-06-03")));
}

#define BLANK_DELAY "{'on':'2025-06-20'," SUMS RESTARTS "}"
#define ZERO_DELAY  "{'on':'2025-06-20'," SUMS RESTARTS ",'delay_interest':'0'}"

static void money_beyond_a_balance_may_be_the_delay_interest_that_it_left_blank(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    confirm_balance(&d, BLANK_DELAY);
    record_repayment(d.sued.loan, "2025-06-21", "50000.00", "70.00", "");
    assert_true(page_shows(&d, "可能正是这部分加倍利息"));
    DEFER(json_unref) json_t *card = debt_full_json(d.history, NULL, day_of_text(d.today));
    assert_true(shows(card, "2025年6月20日及此前的加倍利息未填写"));
    assert_true(d.debt.owed.overpaid > 0);
    assert_false(page_shows(&d, "应予退还"));
    confirm_balance(&d, ZERO_DELAY);
    assert_true(page_shows(&d, "应予退还"));
}

static bool letter_says(struct judged_desk *d, enum debtor_letter_part part, const char *words)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    DEFER(json_unref) json_t                                 *letter = NULL;
    const struct litigation_context                           l = litigation_of(d);
    assert_ok(letter_loan_data_load(&l, d->history->id, day_of_text(d->today), &loan));
    const char *refusal = why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND);
    if (refusal != NULL) return strstr(refusal, words) != NULL;
    const struct letter_compose_request order = {NOTICE_DEMAND, json_array_get(loan.parties, 0),
                                                 "TZ-1", ""};
    assert_ok(letter_compose(&loan, &order, &letter));
    return shows(json_array_get(json_object_get(letter, "rows"), part), words);
}

static void a_letter_reserves_the_delay_interest_that_a_balance_left_blank(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    confirm_balance(&d, BLANK_DELAY);
    assert_true(letter_says(&d, NOTICE_ROW_LETTER,
                            "2025年6月20日及此前的加倍部分债务利息尚未核算，未计入上述金额，"
                            "我行保留请求的权利。"));
    assert_true(letter_says(&d, NOTICE_ROW_MESSAGE, "我行保留请求的权利"));
    confirm_balance(&d, ZERO_DELAY);
    assert_true(letter_says(&d, NOTICE_ROW_LETTER, "合计"));
    assert_false(letter_says(&d, NOTICE_ROW_LETTER, "保留请求"));
}

static struct payment_due payment_shown_to_borrower(struct judged_desk *d)
{
    DEFER(loan_facts_fini) struct loan_facts                     f = {0};
    DEFER(payment_instructions_fini) struct payment_instructions pay = {0};
    static const struct suit_served_on_defendant                 none;
    const struct litigation_context                              l = litigation_of(d);
    read_debt(d);
    assert_ok(loan_history_read_records(&l, d->sued.suit.matter_id, &f));
    const struct person_role_in_loan lin = {PERSON_BORROWER, BYTES_LIT(LIN),
                                            .party = loan_first_contract(&f)};
    assert_ok(payment_instructions_calculate(
        &(struct loan_as_seen_by_debtor){d->settings, &f, &lin, d->history, &none}, &pay));
    return pay.due;
}

/* The page calls this sum what is needed to pay everything off. */
static bool is_payoff_shown_to_borrower(const struct judged_desk *d)
{
    DEFER(json_unref) json_t            *shown = json_object();
    const struct defendant_judgment_debt debt = {&d->debt, .keys = {.keys = {LIN}, .n = 1}};
    assert_ok(defendant_debt_set_judgment_fields(
        &debt, &(struct defendant_case_status){.may_see_decision = true}, shown));
    return json_object_get(shown, "owed") != NULL;
}

static bool is_reserved_in_list(const struct judged_desk *d)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    DEFER(json_unref) json_t                     *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    DEFER(json_unref) json_t *owed = debt_brief_json(cached, "S", cached->day);
    return json_member_bool(owed, "omits_delay");
}

static bool is_badge_green(const struct judged_desk *d)
{
    struct case_status_known_to_bank facts;
    assert_ok(suit_stage_facts_from_history(d->history, "S", d->history->day, &facts));
    const struct case_status at = suit_stage_from_facts(
        facts, SUIT_APPROVED, (struct filing_steps_not_yet_in_docket){0}, d->history->day);
    DEFER(json_unref) json_t *badge = suit_stage_json(at.stage, at.detail);
    assert_int_equal(at.stage, STAGE_PAID);
    return json_member_is(badge, "tone", "ok");
}

static void a_paid_balance_does_not_settle_the_delay_interest_that_it_left_blank(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    confirm_balance(&d, BLANK_DELAY);
    assert_true(payment_shown_to_borrower(&d).is_estimate);
    assert_false(is_payoff_shown_to_borrower(&d));
    record_repayment(d.sued.loan, "2025-06-21", "50000.00", "70.00", "");
    assert_int_equal(payment_shown_to_borrower(&d).kind, PAY_UNKNOWN);
    assert_false(is_payoff_shown_to_borrower(&d));
    assert_true(page_shows(&d, "已清偿，部分利息未核算") && is_reserved_in_list(&d));
    assert_false(page_shows(&d, "无需申请") || letter_says(&d, NOTICE_ROW_LETTER, "已无欠款"));
    assert_false(is_badge_green(&d));
    confirm_balance(&d, ZERO_DELAY);
    assert_int_equal(payment_shown_to_borrower(&d).ground, GROUND_SETTLED);
    assert_true(is_payoff_shown_to_borrower(&d) && page_shows(&d, "已清偿"));
    assert_false(page_shows(&d, "未核算") || is_reserved_in_list(&d));
    assert_true(letter_says(&d, NOTICE_ROW_LETTER, "已无欠款") && is_badge_green(&d));
}

static void a_judgment_that_was_not_upheld_is_not_mended_by_its_days(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld'", FREES);
    assert_false(page_shows(&d, "填写“履行天数”"));
    assert_true(page_shows(&d, "一审的履行期限不再适用"));
}

static void a_paper_that_changes_the_orders_leaves_no_day_and_no_way_round(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_reviews(&d, first, APPEAL_STEP ",'result':'upheld','paper_says':'changed'", FREES);
    assert_int_equal(stop_of(&d), STOP_APPEAL_UNSTATED);
    assert_int_equal(d.debt.suit->judged.stops.n, 1);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
    assert_int_equal(try_event(&d, UPHELD(""), HEADING), GZ_MALFORMED);
    assert_non_null(strstr(d.why, "改判"));
}

static void a_decision_that_follows_a_reported_withdrawal_stops_the_sum(void **state)
{
    static const char steps[] = ENTRY("appeal", "05-12", ",'party':2") "," ENTRY(
        "appeal_withdrawn", "06-03", ",'party':2") "," APPEAL_STEP ",'paper_says':'changed'";
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_reviews(&d, first, steps, FREES);
    assert_int_equal(stop_of(&d), STOP_APPEAL_UNSTATED);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
}

static void a_decision_is_no_withdrawal_of_the_appeal(void **state)
{
    static const char withdrawn[] = "{'event':'appeal_withdrawn','on':'2025-06-03','party':'bank'}";
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    assert_ok(try_event(&d, "{'event':'appealed','on':'2025-05-12','party':'bank'}", "上诉状"));
    assert_int_equal(try_event(&d, withdrawn, FREES), GZ_MALFORMED);
    assert_non_null(strstr(d.why, "改判"));
    assert_ok(try_event(&d, withdrawn, "民事裁定书\n裁定如下：\n准许示范银行撤回上诉。"));
}

static void every_way_in_checks_the_heading(void **state)
{
    static const char *const wrong[][2] = {
        {PAPER("民事判决书", "（2025）鲁9902民初13号", FEE), "本案的案号是"},
        {PAPER("民事裁定书", NUMBER, FEE), "不是"},
        {PAPER("传票", NUMBER, FEE), "不是"},
        {PAPER("民事判决书（草稿）", NUMBER, FEE), "草稿"}};
    static const char served[] = "{'event':'decision_served','on':'2025-05-07','party':'bank'}";
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        assert_int_equal(try_event(&d, served, wrong[i][0]), GZ_MALFORMED);
        assert_non_null(strstr(d.why, wrong[i][1]));
        assert_int_equal(try_with_paper(&d, enter_decision_paper, wrong[i][0]), GZ_MALFORMED);
        assert_non_null(strstr(d.why, wrong[i][1]));
    }
    assert_ok(try_event(&d, served, "示范县人民法院\n送达回证"));
    assert_ok(try_with_paper(&d, enter_decision_paper, SMALL));
    assert_proposed(&d, "principal", "20000.00");
}

static void a_paper_is_uploaded_before_the_form_and_not_with_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    assert_int_equal(try_with_paper(&d, enter_judgment, SMALL), GZ_MALFORMED);
    assert_non_null(strstr(d.why, "请先上传文书"));
}

static void orders_that_break_off_still_contradict_a_statement(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{" AS_STATED ",'days':'10'}");
    court_sends(&d, JUDGMENT(PAYS("20000")));
    assert_stage(&d, "check_label", "未经比对");
    assert_int_equal(stop_of(&d), STOP_PAPER_CONTRADICTS);
}

/* Returns the confirmation of a page that is opened now. */
static json_t *confirmation(struct judged_desk *d)
{
    DEFER(json_unref) json_t *stage = judgment_stage(d);
    const json_t *with = json_object_get(json_array_get(json_object_get(stage, "acts"), 0), "with");
    return json_sprintf("{" ONLY_TYPED ",'papers':'%s'}", json_member_str(with, "papers"));
}

static void a_confirmation_is_outdated_by_another_persons_paper(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *early = confirmation(&d);
    court_sends(&d, "示范县人民法院");
    assert_int_equal(try_step(&d, enter_judgment, json_string_value(early)), GZ_CONFLICT);
    assert_non_null(strstr(d.why, "文书在页面打开后有变更"));
    DEFER(json_unref) json_t *later = confirmation(&d);
    assert_ok(try_with_paper(&d, enter_decision_paper, SMALL));
    d.officer.name[0] = 'x';
    assert_int_equal(try_step(&d, enter_judgment, json_string_value(later)), GZ_CONFLICT);
    d.officer.name[0] = 'y';
    take_step(&d, enter_judgment, json_string_value(later));
}

static void a_wrong_paper_from_the_court_proposes_nothing(void **state)
{
    static const char *const wrong[][2] = {
        {PAPER("民事判决书", "（2025）鲁9902民初13号", PAYS("20000") FEE), "本案的案号是"},
        {PAPER("民事裁定书", NUMBER, PAYS("20000") FEE), "不是"}};
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        court_sends(&d, wrong[i][0]);
        DEFER(json_unref) json_t *form = page_form(&d, NULL);
        assert_false(shows(form, "20000"));
        assert_true(shows(json_path_get(form, "paper_form/notes"), wrong[i][1]));
    }
    take_step(&d, enter_judgment, "{" ONLY_TYPED RUNS ",'days':'10','fee':'0'}");
    assert_stage(&d, "check_label", "未经比对");
    assert_int_equal(stop_of(&d), STOP_NONE);
}

/* The court has sent the first judgment, and then this step with this paper. */
static void court_amends(const struct judged_desk *d, const json_t *first, const char *step,
                         const char *text)
{
    DEFER(json_unref) json_t *files = store_paper(d, text);
    DEFER(json_unref) json_t *steps =
        json_sprintf("%s},%s%s", json_string_value(first), step, json_string_value(files));
    set_docket(d, json_string_value(steps));
}

static void the_form_joins_the_first_judgment_and_its_appeal(void **state)
{
#define REVIEWS       "一、维持原判第二项；\n二、撤销原判第三项；\n三、变更原判第一项为："
#define NEW_ORDER     "林晓岚于本判决生效后三十日内归还原告本金90000"
#define APPEAL_ORDERS REVIEWS NEW_ORDER INTEREST LATER
    DEFER(judged_desk_fini) struct judged_desk   d = open_judged(state);
    DEFER(json_unref) json_t                    *first = store_paper(&d, FULL);
    set_docket(&d, json_string_value(first));
    take_step(&d, enter_judgment, "{" ONLY_TYPED "}");
    court_amends(&d, first, "{'code':'appeal_decision','result':'changed','at':" AT("06-03"),
                 PAPER("民事判决书", "（2025）鲁99民终3号", APPEAL_ORDERS));
    read_debt(&d);
    assert_int_equal(d.debt.calculated.pay_by.year, 0);
    DEFER(json_unref) json_t *form = page_form(&d, NULL);
    assert_true(shows(form, "第 1 项变更，第 2 项维持，第 3 项撤销"));
    assert_proposed(&d, "liable.2", "不承担责任");
    assert_int_equal(try_step(&d, enter_judgment, "{" ONLY_TYPED ",'penalty':'40000'}"),
                     GZ_MALFORMED);
    take_step(&d, enter_judgment, "{" ONLY_TYPED "}");
    assert_int_equal(stop_of(&d), STOP_NONE);
    assert_int_equal(d.debt.owed.principal, 9000000);
    assert_int_equal(d.debt.owed.costs, 300000);
    assert_string_equal(iso_date_text_of(d.debt.calculated.pay_by).text, "2025-07-03");
    assert_string_equal(reviewer_reads(&d), "");
}

static void the_form_applies_a_correcting_ruling(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = store_paper(&d, FULL);
    set_docket(&d, json_string_value(first));
    take_step(&d, enter_judgment, "{" ONLY_TYPED "}");
    court_amends(&d, first, "{'code':'correcting_ruling','at':" AT("05-12"),
                 "民事裁定书\n裁定如下：\n“罚息4000元”补正为“罚息3000元”。");
    assert_proposed(&d, "penalty", "3000.00");
    assert_int_equal(try_step(&d, enter_judgment,
                              "{" ONLY_TYPED ",'replaces':true,'reason':'未变','penalty':'4000'}"),
                     GZ_MALFORMED);
    NEVER_SAYS("已人工核对", assert_stage(&d, "check_label", "未经比对"));
}

static void a_check_holds_only_for_the_paper_that_was_seen(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    DEFER(json_unref) json_t                  *first = enter_first_judgment(&d);
    court_sends(&d, SMALL);
    assert_stage(&d, "check_label", "未经比对");
    set_docket(&d, "");
    assert_stage(&d, "check_label", "未经比对");
    NEVER_SAYS("全部支持", assert_stage(&d, "tone", "warn"));
    set_docket(&d, json_string_value(first));
    assert_stage(&d, "check_label", "已人工核对");
}

static void a_statement_is_not_checked_by_confirming_it_again_beside_a_scan(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    court_sends(&d, "示范县人民法院");
    take_step(&d, enter_judgment, "{" ONLY_TYPED "," AS_STATED ",'days':'10','fee':'0'}");
    for (int i = 0; i < 2; i++) {
        take_step(&d, enter_judgment,
                  "{" ONLY_TYPED ",'replaces':true,'reason':'更正','days':'15'}");
        assert_stage(&d, "check_label", "未经比对");
    }
    court_sends(&d, FULL);
    take_step(&d, enter_judgment, "{" ONLY_TYPED ",'replaces':true,'reason':'按文书'}");
    assert_stage(&d, "check_label", "已人工核对");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_wholly_read_paper_needs_one_confirmation),
        INSTALLED_TEST(the_upheld_button_is_held_against_its_paper),
        INSTALLED_TEST(an_upheld_result_is_held_against_a_paper_that_comes_later),
        INSTALLED_TEST(a_reason_answers_the_paper_that_it_was_given_for),
        INSTALLED_TEST(the_bank_reads_an_appeal_that_the_court_has_not_read),
        INSTALLED_TEST(a_balance_brings_back_no_day_of_a_judgment_that_was_not_upheld),
        INSTALLED_TEST(a_balance_does_not_make_unknown_days_zero),
        INSTALLED_TEST(the_two_years_do_not_wait_for_the_days_of_a_judgment_that_was_not_upheld),
        INSTALLED_TEST(money_beyond_a_balance_may_be_the_delay_interest_that_it_left_blank),
        INSTALLED_TEST(a_letter_reserves_the_delay_interest_that_a_balance_left_blank),
        INSTALLED_TEST(a_paid_balance_does_not_settle_the_delay_interest_that_it_left_blank),
        INSTALLED_TEST(a_judgment_that_was_not_upheld_is_not_mended_by_its_days),
        INSTALLED_TEST(a_paper_that_changes_the_orders_leaves_no_day_and_no_way_round),
        INSTALLED_TEST(a_decision_that_follows_a_reported_withdrawal_stops_the_sum),
        INSTALLED_TEST(a_decision_is_no_withdrawal_of_the_appeal),
        INSTALLED_TEST(a_contradicted_value_and_an_unread_sentence_reach_the_reviewer),
        INSTALLED_TEST(a_statement_that_the_paper_contradicts_stops_the_sum),
        INSTALLED_TEST(days_that_an_older_release_has_supplied_must_be_seen),
        INSTALLED_TEST(a_later_paper_stops_a_part_that_lacks_its_days),
        INSTALLED_TEST(unknown_days_are_asked_for_and_are_not_zero),
        INSTALLED_TEST(a_statement_is_not_green_and_a_later_paper_is_held_against_it),
        INSTALLED_TEST(an_old_entry_that_its_paper_contradicts_is_listed_unless_it_is_paid),
        INSTALLED_TEST(orders_that_break_off_still_contradict_a_statement),
        INSTALLED_TEST(a_confirmation_is_outdated_by_another_persons_paper),
        INSTALLED_TEST(a_wrong_paper_from_the_court_proposes_nothing),
        INSTALLED_TEST(the_form_joins_the_first_judgment_and_its_appeal),
        INSTALLED_TEST(the_form_applies_a_correcting_ruling),
        INSTALLED_TEST(a_check_holds_only_for_the_paper_that_was_seen),
        INSTALLED_TEST(a_statement_is_not_checked_by_confirming_it_again_beside_a_scan),
        INSTALLED_TEST(every_way_in_checks_the_heading),
        INSTALLED_TEST(a_paper_is_uploaded_before_the_form_and_not_with_it)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
