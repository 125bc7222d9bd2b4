/* How a suit stands for each of two defendants, entry by entry. */
#include "app/litigation/filing/party_fixture.h"

#include "app/litigation/filing/documents_served_on_defendant.h"
#include "check.h"
#include "host/json_ref.h"

/* A status is written with ' for ". The plaintiff and his agent have the places 1 and 2. */
#define ENTRY(code, day, more) "{'code':'" code "','at':'" day "T10:00:00.000+08:00'" more "},"
#define SERVED_FIRST           ENTRY("served", "2026-03-02", ",'party':3")
#define SERVED_BOTH            SERVED_FIRST ENTRY("served", "2026-03-09", ",'party':4")
#define HEARING                ENTRY("hearing", "2026-03-10", ",'when':'2026-04-15T14:30:00+08:00'")
#define DECISION               ENTRY("decision", "2026-05-06", ",'result':'judgment'")
#define JUDGED                 SERVED_BOTH HEARING DECISION
#define HANDED                 JUDGED ENTRY("decision_served", "2026-05-11", ",'party':3")

enum { FIRST = 1 << 3, SECOND = 1 << 4 };

static json_t *status_of(const char *state, const char *entries)
{
    char text[2048];
    (void)snprintf(text, sizeof text, "{'state':'%s','docket':[%s{'code':'notice'}]}", state,
                   entries);
    for (char *c = strchr(text, '\''); c != NULL; c = strchr(c, '\'')) *c = '"';
    json_t *status = json_loads(text, 0, NULL);
    assert_non_null(status);
    return status;
}

/* His stage, and behind it the last days that he is told. */
static const char *told(const char *state, const char *entries, uint64_t his, const char *today)
{
    static char                  text[128];
    DEFER(json_unref) json_t    *status = status_of(state, entries);
    struct defendant_case_status at;
    struct date                  day;
    char                         answer[DATE_TEXT_SIZE], appeal[DATE_TEXT_SIZE];
    assert_ok(date_decode(bytes_str(today), &day));
    const enum gz_err e = read_party(status, his, day, &at, NULL);
    if (e == GZ_MISSING) return "nothing";
    assert_ok(e);
    const char *answer_by =
        at.is_service_date_certain ? date_encode(at.answer_by.date, answer) : "in 15 days";
    (void)snprintf(text, sizeof text, "%s%s%s%s%s", defendant_case_stage_name(at.stage),
                   at.may_answer ? ", answer " : "", at.may_answer ? answer_by : "",
                   at.appeal_by.year != 0 ? ", appeal " : "",
                   at.appeal_by.year != 0 ? date_encode(at.appeal_by, appeal) : "");
    return text;
}
#define TOLD(state, entries, his, today, words)                                                    \
    assert_string_equal(told(state, entries, his, today), words)

static void each_is_told_by_his_own_service(void **)
{
    TOLD("accepted", SERVED_FIRST, FIRST, "2026-03-05", "served, answer 2026-03-17");
    TOLD("accepted", SERVED_FIRST, SECOND, "2026-03-05", "nothing");
    TOLD("accepted", SERVED_FIRST SERVED_FIRST, SECOND, "2026-03-05", "nothing");
    TOLD("accepted", ENTRY("service_failed", "2026-03-02", ",'party':3"), FIRST, "2026-03-05",
         "nothing");
    TOLD("accepted", SERVED_BOTH, SECOND, "2026-03-18", "served, answer 2026-03-24");
    TOLD("accepted", SERVED_BOTH, FIRST, "2026-03-17", "served, answer 2026-03-17");
    TOLD("accepted", SERVED_BOTH, FIRST, "2026-03-18", "waiting");
    TOLD("accepted", SERVED_BOTH, FIRST | SECOND, "2026-03-10", "served, answer 2026-03-17");
}

static void entries_without_a_party_count_once_all_are_served(void **state)
{
#define EARLY ENTRY("served", "2026-03-02", "")
#define LATE  ENTRY("served", "2026-03-09", "")
    (void)state;
    TOLD("accepted", EARLY, FIRST, "2026-03-05", "nothing");
    TOLD("accepted", EARLY EARLY, SECOND, "2026-03-05", "served, answer 2026-03-17");
    TOLD("accepted", EARLY LATE, FIRST, "2026-03-24", "served, answer in 15 days");
    TOLD("accepted", EARLY LATE, FIRST, "2026-03-25", "waiting");
    TOLD("accepted", SERVED_FIRST LATE, SECOND, "2026-03-10", "served, answer 2026-03-24");
}

static int coming_hearing_day(const char *entries)
{
    DEFER(json_unref) json_t                             *status = status_of("accepted", entries);
    DEFER(court_progress_fini) struct court_case_progress c = {0};
    assert_ok(court_progress_decode(status, NULL, &c));
    return court_case_hearing_date(&c).day;
}

static void a_hearing_is_ahead_until_its_day_is_over(void **)
{
    TOLD("accepted", SERVED_BOTH HEARING, FIRST, "2026-03-12", "hearing, answer 2026-03-17");
    TOLD("accepted", SERVED_BOTH HEARING, FIRST, "2026-04-15", "hearing");
    TOLD("accepted", SERVED_BOTH HEARING, FIRST, "2026-04-16", "heard");
    TOLD("accepted", SERVED_BOTH ENTRY("decision", "2026-03-10", ",'result':'ruling'"), FIRST,
         "2026-03-12", "served, answer 2026-03-17");
    assert_int_equal(coming_hearing_day(SERVED_BOTH HEARING), 15);
    assert_int_equal(coming_hearing_day(JUDGED), 0);
}

static void his_days_to_appeal_are_his_own(void **state)
{
#define APPEAL(party) ENTRY("appeal", "2026-05-12", ",'party':" #party)
    (void)state;
    TOLD("accepted", JUDGED, FIRST, "2026-03-12", "judged"); /* and no day to answer */
    TOLD("concluded", HANDED, FIRST, "2026-05-26", "may_appeal, appeal 2026-05-26");
    TOLD("concluded", HANDED, FIRST, "2026-05-27", "past_appeal");
    TOLD("concluded", HANDED, SECOND, "2026-05-27", "judged");
    TOLD("concluded", HANDED APPEAL(4), FIRST, "2026-05-13", "may_appeal, appeal 2026-05-26");
    TOLD("concluded", HANDED APPEAL(4), FIRST, "2026-05-27", "appealed");
    TOLD("concluded", HANDED APPEAL(3), FIRST, "2026-05-13", "appealed");
    TOLD("concluded", HANDED APPEAL(3) ENTRY("appeal_decision", "2026-05-14", ""), FIRST,
         "2026-05-15", "appeal_decided");
    TOLD("concluded",
         HANDED APPEAL(3) ENTRY("appeal_decision", "2026-05-14", ",'result':'remanded'")
             ENTRY("final_served", "2026-05-14", ",'party':3") ENTRY("effective", "2026-05-15", ""),
         FIRST, "2026-05-15", "waiting");
    TOLD("accepted", ENTRY("accepted", "2026-02-02", ",'result':'small'") HANDED, FIRST,
         "2026-05-13", "past_appeal");
}

static void a_step_that_is_reported_late_takes_its_place(void **state)
{
#define HAND(day)  ENTRY("decision_served", day, ",'party':3")
#define EFFECT     ENTRY("effective", "2026-06-01", "")
#define ENFORCE(d) ENTRY("enforcement", d, "")
#define END        ENTRY("enforcement_ended", "2026-07-01", "")
    (void)state;
    TOLD("accepted", SERVED_BOTH HAND("2026-05-11") DECISION, FIRST, "2026-05-13",
         "may_appeal, appeal 2026-05-26");
    TOLD("accepted", SERVED_BOTH HAND("2026-05-06") DECISION, FIRST, "2026-05-13",
         "may_appeal, appeal 2026-05-21");
    TOLD("accepted", SERVED_BOTH HAND("2026-05-05") DECISION, FIRST, "2026-05-13", "judged");
    TOLD("accepted", SERVED_BOTH DECISION HEARING, FIRST, "2026-05-13", "judged");
    TOLD("accepted", SERVED_BOTH EFFECT DECISION, FIRST, "2026-06-02", "in_force");
    TOLD("accepted", HANDED END ENFORCE("2026-07-01") EFFECT, FIRST, "2026-07-02",
         "enforcement_ended");
    TOLD("accepted", HANDED ENFORCE("2026-07-01") END ENFORCE("2026-07-01"), FIRST, "2026-07-02",
         "enforced");
    TOLD("accepted", HANDED ENFORCE("2026-06-20") ENFORCE("2026-08-03") END, FIRST, "2026-08-04",
         "enforced");
}

static void a_late_step_does_not_hide_the_next_round(void **state)
{
#define HEARD(day, when) ENTRY("hearing", day, ",'when':'" when "T09:00:00+08:00'")
    (void)state;
    TOLD("accepted", HANDED HEARD("2026-06-10", "2026-07-01") APPEAL(3), FIRST, "2026-06-11",
         "hearing");
    TOLD("accepted", JUDGED HEARD("2026-05-07", "2026-05-06"), FIRST, "2026-05-08", "judged");
    TOLD("accepted", SERVED_BOTH ENTRY("dismissed", "2026-05-06", "") HEARING, FIRST, "2026-05-08",
         "dismissed");
}

static void a_concluded_suit_goes_on(void **state)
{
#define IN_FORCE HANDED ENTRY("effective", "2026-05-20", "")
#define ENFORCED IN_FORCE ENTRY("enforcement", "2026-07-01", "")
    (void)state;
    TOLD("concluded", IN_FORCE, FIRST, "2026-05-21", "in_force");
    TOLD("concluded", ENFORCED ENTRY("effective", "2026-07-02", ""), FIRST, "2026-07-02",
         "enforced");
    TOLD("concluded", ENFORCED ENTRY("enforcement_ended", "2026-09-01", ""), FIRST, "2026-09-02",
         "enforcement_ended");
    TOLD("concluded", SERVED_BOTH, FIRST, "2026-03-12", "concluded");
}

static void other_ends_leave_no_last_day(void **state)
{
#define DROPPED SERVED_BOTH ENTRY("dropped", "2026-03-10", ",'party':4") HEARING
    (void)state;
    TOLD("withdrawn", SERVED_BOTH HEARING, FIRST, "2026-03-12", "withdrawn");
    TOLD("concluded",
         SERVED_BOTH ENTRY("decision", "2026-03-10", ",'result':'mediation'")
             ENTRY("decision_served", "2026-03-10", ",'party':3")
                 ENTRY("effective", "2026-03-10", ""),
         FIRST, "2026-03-12", "mediated");
    TOLD("accepted", SERVED_BOTH ENTRY("decision", "2026-03-10", ",'text':'双方达成调解协议'"),
         FIRST, "2026-03-12", "mediated");
    TOLD("accepted", DROPPED, SECOND, "2026-03-12", "dropped");
    TOLD("accepted", DROPPED ENTRY("joined", "2026-03-11", ",'party':4"), SECOND, "2026-06-12",
         "waiting");
    TOLD("accepted", DROPPED, FIRST | SECOND, "2026-03-20", "hearing");
}

static void he_reads_a_decision_only_once_he_has_it(void **state)
{
#define TO(code, party) ENTRY(code, "2026-05-20", ",'party':" #party)
#define SECOND_JUDGMENT HANDED APPEAL(3) ENTRY("appeal_decision", "2026-05-14", "")
#define SETTLED         SERVED_BOTH ENTRY("decision", "2026-03-10", ",'result':'mediation'")
#define APPLIED         ENTRY("enforcement", "2026-07-01", ",'by':'filer'")
    static const struct {
        const char *entries, *stage;
        bool        has_decision;
    } rows[] = {
        {SERVED_BOTH TO("decision_served", 3), "waiting", false}, /* of a ruling */
        {JUDGED, "judged", false},
        {JUDGED TO("decision_served", 1) TO("decision_served", 4), "judged", false},
        {JUDGED TO("service_failed", 3), "judged", false},
        {JUDGED APPEAL(1), "appealed", false},
        {JUDGED APPEAL(3), "appealed", true},
        {HANDED, "past_appeal", true},
        {HANDED APPEAL(1) ENTRY("hearing", "2026-06-01", ",'when':'2026-08-03'"), "hearing", true},
        {SECOND_JUDGMENT TO("final_served", 4) TO("decision_served", 3), "appeal_decided", false},
        {SECOND_JUDGMENT TO("final_served", 3), "appeal_decided", true},
        {SETTLED, "mediated", false},
        {SETTLED TO("decision_served", 3), "mediated", true},
        {JUDGED ENTRY("effective", "2026-06-01", ""), "in_force", true},
        {IN_FORCE APPLIED, "in_force", true},
        {JUDGED APPLIED, "judged", false},
        {IN_FORCE APPLIED ENTRY("enforcement", "2026-07-02", ",'by':'clerk'"), "enforced", true},
        {SERVED_BOTH ENTRY("dismissed", "2026-04-01", "") ENTRY("effective", "2026-06-01", ""),
         "dismissed", false},
    };
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(json_unref) json_t    *status = status_of("accepted", rows[i].entries);
        struct defendant_case_status at;
        assert_ok(read_party(status, FIRST, (struct date){2026, 7, 10}, &at, NULL));
        if (strcmp(defendant_case_stage_name(at.stage), rows[i].stage) != 0 ||
            at.may_see_decision != rows[i].has_decision)
            fail_msg("row %zu: %s, %d", i, defendant_case_stage_name(at.stage),
                     at.may_see_decision);
    }
}

static void a_moved_hearing_and_a_withdrawal_keep_their_days(void **state)
{
#define AGAIN(day) ENTRY("hearing", day, ",'when':'2026-05-20T09:00:00+08:00'")
    DEFER(json_unref)
    json_t *moved = status_of("accepted", SERVED_BOTH HEARING AGAIN("2026-04-10")),
           *second = status_of("accepted", SERVED_BOTH HEARING AGAIN("2026-04-16")),
           *ended = status_of("withdrawn", SERVED_BOTH ENTRY("withdrawn", "2026-04-01", "")
                                               ENTRY("released", "2026-04-09", ""));
    const uint64_t               first = FIRST;
    const struct date            today = {2026, 4, 20};
    struct defendant_case_status at;
    (void)state;
    assert_ok(read_party(moved, first, today, &at, NULL));
    assert_int_equal(at.replaced_hearing->occurs_at.s,
                     1776234600); /* 2026-04-15 14:30 in Beijing */
    assert_ok(read_party(second, first, today, &at, NULL));
    assert_null(at.replaced_hearing);
    assert_ok(read_party(ended, first, today, &at, NULL));
    assert_int_equal(at.entry->code, DOCKET_WITHDRAWN);
}

#define SM3     "5555555555555555555555555555555555555555555555555555555555555555"
#define PDF     ",'files':[{'slot':'judgment','name':'民事判决书.pdf','sm3':'" SM3 "'}]"
#define BY_HAND ENTRY("decision", "2026-05-06", ",'result':'judgment','entered':true" PDF)
#define SENT    ENTRY("notice", "2026-05-06", PDF)
#define AT_ONCE ENTRY("decision_served", "2026-05-06", ",'party':3")

static bool has_paper(const char *entries)
{
    DEFER(json_unref) json_t       *status = status_of("accepted", entries);
    struct suit_served_on_defendant suit = {.participant_bits = FIRST};
    assert_ok(court_status_decode(status, NULL, &suit.on_file.status));
    assert_ok(defendant_case_status_on_day(&suit.on_file.status.progress,
                                           (struct participant_numbers_of_one_defendant){FIRST, 2},
                                           (struct date){2026, 5, 7}, &suit.party_status));
    const bool has = served_decision_has_document(&suit);
    court_status_fini(&suit.on_file.status);
    return has;
}

static void he_has_a_served_judgment_however_it_was_reported(void **)
{
    assert_false(has_paper(JUDGED SENT));
    assert_true(has_paper(JUDGED SENT AT_ONCE));
    assert_true(has_paper(SERVED_BOTH BY_HAND DECISION AT_ONCE));
}

static void a_second_report_does_not_undo_the_service(void **)
{
    TOLD("accepted", SERVED_BOTH BY_HAND AT_ONCE DECISION, FIRST, "2026-05-07",
         "may_appeal, appeal 2026-05-21");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_is_told_by_his_own_service),
        cmocka_unit_test(entries_without_a_party_count_once_all_are_served),
        cmocka_unit_test(a_hearing_is_ahead_until_its_day_is_over),
        cmocka_unit_test(his_days_to_appeal_are_his_own),
        cmocka_unit_test(a_step_that_is_reported_late_takes_its_place),
        cmocka_unit_test(a_late_step_does_not_hide_the_next_round),
        cmocka_unit_test(he_has_a_served_judgment_however_it_was_reported),
        cmocka_unit_test(a_second_report_does_not_undo_the_service),
        cmocka_unit_test(a_concluded_suit_goes_on),
        cmocka_unit_test(he_reads_a_decision_only_once_he_has_it),
        cmocka_unit_test(a_moved_hearing_and_a_withdrawal_keep_their_days),
        cmocka_unit_test(other_ends_leave_no_last_day)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
