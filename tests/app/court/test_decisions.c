/* The court and a defendant's deadlines, which the bank calculates too, follow from one docket. */
#include "api/court/case_detail_page.h"
#include "app/court/desk/decision_papers.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/decoded_filing_status.h"
#include "app/litigation/filing/defendant_deadlines.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_event.h"
#include "quoted_json.h"

#define DATED(day, code, more) ",{'code':'" code "','at':'" day "T10:00:00+08:00'" more "}"
#define ON_ALL(day, code)      DATED(day, code, ",'party':1") DATED(day, code, ",'party':2")
#define JUDGMENT(day)                                                                              \
    DATED(day, "decision", ",'result':'judgment'")                                                 \
    DATED(day, "operative", ",'days':10") ON_ALL(day, "decision_served")
#define JUDGED   JUDGMENT("2026-11-10")
#define APPEALED JUDGED ON_ALL("2026-11-20", "appeal")
#define SECOND(more)                                                                               \
    APPEALED DATED("2027-03-01", "appeal_decision", more) ON_ALL("2027-03-02", "final_served")

static json_t *json_of_quoted(const char *quoted)
{
    char text[4096];
    (void)snprintf(text, sizeof text, "%s", quoted);
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    return json_parse(bytes_str(text));
}

/* `right` is the defendant's last day to appeal or to pay, as seen on `today`. */
static void assert_day(const char *steps, struct date today, enum deadline_code code,
                       const char *right)
{
    char text[4096];
    (void)snprintf(
        text, sizeof text,
        "{'state':'accepted','received_at':'2026-10-12T09:00:00+08:00','roster':[{'role':"
        "'plaintiff'},{'role':'defendant','id_number':'1'}],'docket':[{}%s%s]}",
        DATED("2026-10-13", "served", ",'party':2"), steps);
    DEFER(json_unref) json_t                    *stored = json_of_quoted(text);
    DEFER(court_status_fini) struct court_status s = {0};
    json_t                                      *roster = json_object_get(stored, "roster");
    struct defendant_case_status                 status;
    struct defendant_deadlines                   days;
    struct date                                  at_court = {0};
    assert_ok(court_status_decode(stored, roster, &s));
    assert_ok(defendant_case_status_on_day(
        &s.progress, (struct participant_numbers_of_one_defendant){1 << 2, 1}, today, &status));
    assert_ok(defendant_deadlines_from_court_status(&s, roster, 2, &status, today, &days));
    if (code == LAST_DAY_PERFORM) at_court = court_case_decision_finality(&s.progress).pay_by;
    else (void)court_case_find_appeal_deadline(&s.progress, 2, &at_court);
    assert_string_equal(iso_date_text_of(at_court).text, right);
    assert_string_equal(iso_date_text_of(days.by_deadline_code[code].date).text, right);
}

static void a_correcting_ruling_starts_no_period_unasked(void **state)
{
#define CORRECTED(more)                                                                            \
    JUDGED DATED("2026-11-20", "correcting_ruling", more) ON_ALL("2026-11-20", "decision_served")
    const struct date before = {2026, 11, 21}, after = {2026, 11, 27};
    (void)state;
    assert_day(CORRECTED(""), before, LAST_DAY_APPEAL, "2026-11-25");
    assert_day(CORRECTED(""), after, LAST_DAY_PERFORM, "2026-12-07");
    assert_day(JUDGED ON_ALL("2026-11-20", "decision_served")
                   DATED("2026-11-20", "correcting_ruling", ""),
               before, LAST_DAY_APPEAL, "2026-11-25");
    assert_day(CORRECTED(",'result':'restarts'"), after, LAST_DAY_APPEAL, "2026-12-07");
    assert_day(CORRECTED("") DATED("2026-11-20", "decision_served", ",'party':2,'serves':''"),
               after, LAST_DAY_APPEAL, "2026-12-07");
}

static void the_days_to_pay_follow_the_result(void **)
{
    const struct date today = {2027, 3, 3};
    assert_day(SECOND(",'result':'upheld'"), today, LAST_DAY_PERFORM, "2027-03-12");
    assert_day(SECOND(",'result':'changed'"), today, LAST_DAY_PERFORM, "");
    assert_day(SECOND(",'result':'suit_withdrawn'")
                   DATED("2027-03-02", "effective", ",'until':'2027-03-12'"),
               today, LAST_DAY_PERFORM, "");
    assert_day(APPEALED DATED("2027-03-01", "appeal_decision", ",'text':'发回重审'")
                   JUDGMENT("2027-03-01") ON_ALL("2027-03-02", "final_served"),
               today, LAST_DAY_APPEAL, "2027-03-16");
    assert_int_equal(case_decisions_result_of_text("驳回上诉，维持原判。"), RESULT_UPHELD);
    assert_int_equal(case_decisions_result_of_text("维持原判第一项，撤销第二项"), RESULT_ABSENT);
}

static void a_paper_that_changes_the_orders_takes_the_day_to_pay(void **state)
{
#define CONTRADICTED SECOND(",'result':'upheld','paper_says':'changed'")
    const struct date today = {2027, 3, 3};
    (void)state;
    assert_day(SECOND(""), today, LAST_DAY_PERFORM, "2027-03-12");
    assert_day(CONTRADICTED, today, LAST_DAY_PERFORM, "");
    assert_day(CONTRADICTED DATED("2027-03-02", "effective", ",'until':'2027-03-12'"), today,
               LAST_DAY_PERFORM, "");
    /* The case system had reported a withdrawal, and its paper came later. */
    assert_day(APPEALED ON_ALL("2027-02-26", "appeal_withdrawn")
                   DATED("2027-02-26", "appeal_decision", ",'paper_says':'changed'"),
               today, LAST_DAY_PERFORM, "");
    /* A further copy of which only the title is read changes nothing. */
    assert_day(CONTRADICTED DATED("2027-03-01", "appeal_decision",
                                  ",'result':'upheld','paper_says':'judgment'"),
               today, LAST_DAY_PERFORM, "");
}

static void a_judgment_takes_effect_with_the_last_withdrawal(void **)
{
    const struct date today = {2026, 12, 11};
    assert_day(APPEALED DATED("2026-12-10", "appeal_withdrawn", ",'party':1"), today,
               LAST_DAY_PERFORM, "");
    assert_day(APPEALED ON_ALL("2026-12-10", "appeal_withdrawn"), today, LAST_DAY_PERFORM,
               "2026-12-21");
    assert_day(APPEALED ON_ALL("2026-11-23", "appeal_withdrawn"), (struct date){2026, 11, 27},
               LAST_DAY_PERFORM, "2026-12-07");
}

#define RESTART DATED("2026-11-18", "correcting_ruling", ",'result':'restarts'")

static void a_restart_waits_for_the_service_on_each_party(void **state)
{
#define OTHER_APPEALS JUDGED RESTART DATED("2026-11-22", "appeal", ",'party':1")
    (void)state;
    assert_day(JUDGED RESTART, (struct date){2026, 11, 23}, LAST_DAY_APPEAL, "");
    assert_day(OTHER_APPEALS, (struct date){2026, 11, 23}, LAST_DAY_APPEAL, "");
}

static void a_withdrawn_appeal_leaves_the_restart(void **state)
{
#define WITHDRAWN OTHER_APPEALS DATED("2026-12-10", "appeal_withdrawn", ",'party':1")
    const struct date           today = {2026, 12, 11};
    (void)state;
    assert_day(WITHDRAWN, today, LAST_DAY_PERFORM, "");
    assert_day(WITHDRAWN ON_ALL("2026-11-23", "decision_served"), today, LAST_DAY_PERFORM,
               "2026-12-21");
}

static void a_service_may_be_reported_before_its_ruling(void **)
{
    assert_day(JUDGED DATED("2026-11-18", "ruling_served", ",'party':2,'serves':''") RESTART,
               (struct date){2026, 11, 23}, LAST_DAY_APPEAL, "2026-12-03");
}

static void a_late_change_needs_a_new_part(void **)
{
    assert_day(SECOND("") DATED("2027-03-02", "operative", ",'days':10") DATED(
                   "2027-03-03", "appeal_decision", ",'result':'changed','when':'2027-03-01'"),
               (struct date){2027, 3, 3}, LAST_DAY_PERFORM, "");
}

static void a_judgment_that_is_reported_again_keeps_its_part(void **)
{
    assert_day(DATED("2026-11-10", "decision", ",'result':'judgment','entered':true")
                   DATED("2026-11-10", "operative", ",'days':10")
                       ON_ALL("2026-11-10", "decision_served") ON_ALL("2026-11-20", "appeal")
                           DATED("2026-11-23", "decision", ",'result':'judgment'")
                               DATED("2027-03-01", "appeal_decision", ",'result':'upheld'")
                                   ON_ALL("2027-03-02", "final_served"),
               (struct date){2027, 3, 3}, LAST_DAY_PERFORM, "2027-03-12");
}

static void a_stored_result_may_be_worded_freely(void **)
{
    assert_int_equal(case_decisions_result_of_text("二审判决：驳回上诉,维持原判"), RESULT_UPHELD);
    assert_int_equal(case_decisions_result_of_text("裁定撤销原判 发回重审"), RESULT_REMANDED);
    assert_int_equal(case_decisions_result_of_text("维持原判，发回重审"), RESULT_ABSENT);
    assert_int_equal(case_decisions_result_of_text("撤销原判"), RESULT_ABSENT);
}

#define STATUS_OF(steps) "{'docket':[{}" steps "]}"

static void a_struck_restart_takes_only_its_reported_services(void **state)
{
#define SERVED_AGAIN ON_ALL("2026-11-20", "decision_served")
#define SERVED_FIRST DATED("2026-11-20", "decision_served", ",'party':3")
    DEFER(json_unref) json_t *stored =
        json_of_quoted(STATUS_OF(JUDGED RESTART SERVED_AGAIN SERVED_FIRST));
    DEFER(filing_row_fini) struct filing_row     row = {.state = COURT_ACCEPTED};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(docket_fini) struct docket             after = {0};
    (void)state;
    assert_ok(court_status_decode(stored, NULL, &c.status));
    const struct docket_entry *ruling =
        case_decisions_read(&c.status.progress.docket).first.correction;
    assert_ok(decision_papers_strike_dependents(
        &c, &row, ruling,
        &(struct docket_entry_draft){BY_JUDGE, "struck", .at = ruling->recorded_at}));
    assert_ok(docket_decode(stored, &after));
    for (int party = 1; party <= 3; party++)
        assert_int_equal(docket_find_last_entry(&after, DOCKET_BIT(DECISION_SERVED), party)->on.day,
                         party == 3 ? 20 : 10);
}

static void a_service_reported_after_the_strike_restarts_nothing(void **state)
{
#define STRIKE                                                                                     \
    DATED("2026-11-19", "struck",                                                                  \
          ",'result':'correcting_ruling','strikes':'2026-11-18T10:00:00+08:00'")
    (void)state;
    assert_day(JUDGED RESTART STRIKE SERVED_AGAIN, (struct date){2026, 11, 23}, LAST_DAY_APPEAL,
               "2026-11-25");
}

static void two_rulings_of_one_day_differ_by_their_papers(void **state)
{
#define RULING DATED("2026-11-18", "correcting_ruling", ",'files':[{'sm3':'ab'}]")
    DEFER(json_unref) json_t        *stored = json_of_quoted(STATUS_OF(JUDGED RULING));
    DEFER(json_unref) json_t        *same = json_of_quoted("[{'sm3':'ab'}]");
    DEFER(json_unref) json_t        *other = json_of_quoted("[{'sm3':'cd'}]");
    DEFER(docket_fini) struct docket d = {0};
    (void)state;
    assert_ok(docket_decode(stored, &d));
    struct docket_entry_draft e = {BY_JUDGE, "correcting_ruling", d.entries[d.n - 1].recorded_at,
                                   .files = same};
    assert_non_null(docket_find_duplicate_entry(&d, &e));
    e.files = other;
    assert_null(docket_find_duplicate_entry(&d, &e));
    assert_day(JUDGED RESTART RULING ON_ALL("2026-11-20", "ruling_served"),
               (struct date){2026, 11, 23}, LAST_DAY_APPEAL, "2026-12-07");
}

static void the_appeal_court_is_not_told_the_steps_of_a_retrial(void **)
{
    DEFER(json_unref) json_t *remanded = json_of_quoted(STATUS_OF(SECOND(",'result':'remanded'")));
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const struct next_step step = {NEXT_WAITING, "答辩期届满", .on = {2027, 3, 20}};
    assert_ok(court_status_decode(remanded, NULL, &c.status));
    DEFER(json_unref) json_t *above = case_page_appeal_heading_json(&c, &step);
    DEFER(json_unref) json_t *below = case_page_heading_json(&c, &step);
    assert_string_equal(json_string_value(above), "二审裁定发回重审");
    assert_string_equal(json_string_value(below), "答辩期届满3月20日");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_appeal_court_is_not_told_the_steps_of_a_retrial),
        cmocka_unit_test(a_struck_restart_takes_only_its_reported_services),
        cmocka_unit_test(a_service_reported_after_the_strike_restarts_nothing),
        cmocka_unit_test(two_rulings_of_one_day_differ_by_their_papers),
        cmocka_unit_test(a_correcting_ruling_starts_no_period_unasked),
        cmocka_unit_test(the_days_to_pay_follow_the_result),
        cmocka_unit_test(a_paper_that_changes_the_orders_takes_the_day_to_pay),
        cmocka_unit_test(a_restart_waits_for_the_service_on_each_party),
        cmocka_unit_test(a_withdrawn_appeal_leaves_the_restart),
        cmocka_unit_test(a_service_may_be_reported_before_its_ruling),
        cmocka_unit_test(a_late_change_needs_a_new_part),
        cmocka_unit_test(a_judgment_that_is_reported_again_keeps_its_part),
        cmocka_unit_test(a_stored_result_may_be_worded_freely),
        cmocka_unit_test(a_judgment_takes_effect_with_the_last_withdrawal)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
