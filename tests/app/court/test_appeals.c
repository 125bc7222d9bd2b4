/* Appeals: who may appeal until when, when the file is due at the higher court, and what a
 * withdrawal changes. 2027-01-31 is a working Sunday, and the Spring Festival ends on 02-13. */
#include "compliance/defendant_state_machine.h"
#include "docket_sample.h"
#include "litigation/case/appeal_right.h"
#include "litigation/case/appeal_status.h"
#include "litigation/case/jurisdiction_dispute_status.h"
#include "litigation/case/defendant_case_stage.h"
#include "litigation/loan_event.h"

#define NEXT_YEAR(day, code, more)                                                                 \
    "{'at':'2027-" day "T09:00:00.000+08:00','code':'" code "'" more "},"
#define SUED            BEGUN STEP("02-02", "served", TO(3)) STEP("02-02", "served", TO(4))
#define DECIDED(result) SUED STEP("12-18", "decision", ",'result':'" result "'")
#define HANDED(party)   STEP("12-21", "decision_served", TO(party))
#define JUDGED          DECIDED("judgment") HANDED(1) HANDED(3) HANDED(4)
#define APPEALED        JUDGED NEXT_YEAR("01-04", "appeal", TO(3))
#define ON_BANK         APPEALED NEXT_YEAR("01-15", "appeal_served", TO(1))
#define ABROAD(party)   STEP("12-22", "domicile", TO(party) ",'result':'abroad'")
#define RULED                                                                                      \
    SUED STEP("03-02", "jurisdiction_decided", TO(3) ",'result':'rejected'")                       \
        STEP("03-03", "jurisdiction_ruled", TO(3))

/* `wanted` is "target last-day", or a part of the obstacle. */
static void assert_right(const char *steps, const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    const struct appeal_right        r = appeal_right_of(&s.course, 3);
    char                             found[64];
    if (r.obstacle != NULL) {
        assert_non_null(strstr(r.obstacle, wanted));
        return;
    }
    (void)snprintf(found, sizeof found, "%s %s", appeal_target_name(r.target),
                   iso_date_text_of(r.last_day).text);
    assert_string_equal(found, wanted);
}

static void each_served_decision_has_its_own_period(void **)
{
    assert_right(JUDGED, "judgment 2027-01-05");
    assert_right(JUDGED ABROAD(3), "judgment 2027-01-20");
    assert_right(SUED STEP("12-18", "dismissed", "") HANDED(3), "dismissal 2026-12-31");
    assert_right(RULED, "jurisdiction 2026-03-13");
    assert_right(RULED ABROAD(3), "jurisdiction 2026-04-02");
    assert_right(JUDGED NEXT_YEAR("01-06", "effective", ""), "judgment 2027-01-05");
}

static void some_decisions_allow_no_appeal(void **state)
{
#define SMALL STEP("02-03", "accepted", ",'result':'small'")
    (void)state;
    assert_right(JUDGED SMALL, "小额");
    assert_right(RULED SMALL, "小额");
    assert_right(DECIDED("mediation") HANDED(3), "调解书");
    assert_right(DECIDED("mediation") HANDED(4), "没有已送达");
    assert_right(DECIDED("ruling") HANDED(3), "没有已送达");
    assert_right(JUDGED STEP("12-22", "dropped", TO(3)), "没有已送达");
    assert_right(APPEALED NEXT_YEAR("03-01", "appeal_decision", ""), "二审");
    assert_right(RULED STEP("03-04", "appeal", TO(4)) STEP("04-01", "appeal_decision", ""), "二审");
}

static struct defendant_document appeal_at(const char *time, struct defendant_litigation_status *d)
{
    DEFER(sample_fini) struct sample    s = sample_in("accepted", JUDGED);
    struct defendant_event_side_effects effects = {0};
    const struct defendant_event e = {PARTY_APPEAL, .by = {time_at(time), .role = ROLE_PARTY},
                                      .appeal_by = appeal_right_of(&s.course, 3).last_day};
    *d = (struct defendant_litigation_status){.state = DEFENDANT_CLOSED};
    assert_int_equal(defendant_handle_event(d, &e, &effects), STEP_ACCEPTED);
    return d->documents[0];
}

static void a_late_appeal_waits_for_the_judge(void **)
{
    static struct defendant_litigation_status d;
    struct defendant_event_side_effects       effects = {0};
    const struct defendant_document           timely = appeal_at("2027-01-05T23:59:59+08:00", &d);
    assert_true(!timely.is_late && timely.is_sent);
    const struct defendant_document late = appeal_at("2027-01-06T00:00:00+08:00", &d);
    assert_true(late.is_late && !late.is_sent && !defendant_document_awaits_forwarding(&late));
    struct defendant_event e = {PARTY_ADMIT, .by = {d.last_event_at, .role = ROLE_JUDGE},
                                .document_number = 1};
    assert_int_equal(defendant_handle_event(&d, &e, &effects), STEP_ACCEPTED);
    assert_false(d.documents[0].is_sent);
    e.is_granted = true;
    assert_int_equal(defendant_handle_event(&d, &e, &effects), STEP_ACCEPTED);
    assert_true(d.documents[0].is_sent);
    assert_int_equal(defendant_handle_event(&d, &e, &effects), STEP_SENT);
}

/* `wanted` is the stage, and the last day for sending up if it is known. */
static void assert_stands(const char *steps, const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    const struct appeal_status       at = appeal_status_of(&s.course);
    char                             found[64];
    (void)snprintf(found, sizeof found, "%s%s%s", appeal_stage_name(at.stage),
                   at.send_by.date.year == 0 ? "" : " ", iso_date_text_of(at.send_by.date).text);
    assert_string_equal(found, wanted);
}

static void the_file_is_due_five_days_after_the_last_response(void **state)
{
#define ANSWERED(day) NEXT_YEAR(day, "appeal_answered", TO(1))
#define BANKS_SERVED  NEXT_YEAR("01-05", "appeal_served", TO(3))
#define BANKS         JUDGED         NEXT_YEAR("01-04", "appeal", TO(1)) BANKS_SERVED
    DEFER(sample_fini) struct sample s = sample_in("accepted", ON_BANK);
    (void)state;
    assert_string_equal(iso_date_text_of(appeal_status_of_party(&s.course, 1).answer_by).text,
                        "2027-01-31");
    assert_null(appeal_status_of_party(&s.course, 4).responds_to);
    assert_stands(JUDGED, "none");
    assert_stands(APPEALED, "lodged");
    assert_stands(ON_BANK, "lodged 2027-02-14");
    assert_stands(ON_BANK ANSWERED("01-20"), "lodged 2027-01-25");
    assert_stands(ON_BANK NEXT_YEAR("01-20", "defence", TO(1)), "lodged 2027-01-25");
    assert_stands(ON_BANK ANSWERED("02-20"), "lodged 2027-02-14");
    /* A co-defendant responds only if he is served, and a second appeal needs a new service. */
    assert_stands(ON_BANK ANSWERED("01-20") NEXT_YEAR("01-15", "appeal_served", TO(4)),
                  "lodged 2027-02-14");
    assert_stands(ON_BANK NEXT_YEAR("01-18", "appeal", TO(4)), "lodged");
    assert_stands(BANKS, "lodged");
    assert_stands(BANKS NEXT_YEAR("01-05", "appeal_served", TO(4)), "lodged 2027-01-25");
    assert_stands(BANKS NEXT_YEAR("01-05", "appeal_served", TO(4)) ABROAD(4), "lodged 2027-02-14");
}

static bool is_open_above(const char *steps)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    return appeal_find_referral_to_higher_court(&s.course.docket) != NULL;
}

static void only_sending_up_opens_the_case(void **state)
{
#define SENT          ON_BANK NEXT_YEAR("02-01", "sent_up", "")
#define ACCEPTED(who) NEXT_YEAR("02-02", "appeal_accepted", ",'by':'" who "'")
#define STRUCK                                                                                     \
    NEXT_YEAR("02-03", "struck", ",'result':'sent_up','strikes':'2027-02-01T09:00:00.000+08:00'")
    (void)state;
    assert_true(is_open_above(SENT));
    assert_true(is_open_above(APPEALED ACCEPTED("case_system")));
    assert_false(is_open_above(ON_BANK));
    assert_false(is_open_above(SENT ACCEPTED("judge") STRUCK));
    assert_false(is_open_above(SENT NEXT_YEAR("03-01", "transferred", "")));
    assert_false(is_open_above(APPEALED NEXT_YEAR("03-01", "transferred", "") NEXT_YEAR(
        "03-02", "appeal_accepted", ",'by':'case_system','when':'2027-02-02T09:00:00+08:00'")));
    assert_stands(SENT, "sent_up");
    assert_stands(SENT STRUCK, "lodged 2027-02-14");
    assert_stands(SENT ACCEPTED("judge"), "accepted");
}

static void an_appeal_against_the_judgment_begins_a_new_round(void **state)
{
#define FIRST RULED STEP("03-04", "appeal", TO(3)) STEP("03-05", "appeal_served", TO(1))
#define ENDED                                                                                      \
    FIRST STEP("03-23", "sent_up", "") STEP("04-20", "jurisdiction_final", ",'result':'rejected'")
#define LATER ENDED STEP("12-18", "decision", ",'result':'judgment'") HANDED(3)
    (void)state;
    assert_stands(FIRST, "lodged 2026-03-25");
    assert_stands(ENDED, "decided");
    assert_stands(LATER, "none");
    assert_stands(LATER STEP("12-22", "appeal", TO(3)), "lodged");
}

static void assert_force(const char *steps, enum defendant_case_stage stage, const char *on)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    struct defendant_case_status     his;
    assert_ok(defendant_case_status_on_day(&s.course,
                                           (struct participant_numbers_of_one_defendant){1 << 3, 2},
                                           (struct date){2027, 3, 1}, &his));
    assert_string_equal(defendant_case_stage_name(his.stage), defendant_case_stage_name(stage));
    assert_string_equal(iso_date_text_of(court_case_decision_finality(&s.course).effective_on).text,
                        on);
}

static void the_judgment_takes_effect_once_every_appeal_is_withdrawn(void **state)
{
#define WITHDRAWN(day, party) NEXT_YEAR(day, "appeal_withdrawn", TO(party))
#define BOTH                  APPEALED NEXT_YEAR("01-05", "appeal", TO(4))
    DEFER(sample_fini) struct sample   s =
        sample_in("accepted", FIRST STEP("03-20", "appeal_withdrawn", TO(3)));
    (void)state;
    assert_force(APPEALED, PARTY_APPEALED, "");
    assert_force(APPEALED WITHDRAWN("01-04", 3), PARTY_PAST_APPEAL, "2027-01-06");
    assert_force(BOTH WITHDRAWN("02-01", 3), PARTY_APPEALED, "");
    assert_force(BOTH WITHDRAWN("02-01", 3) WITHDRAWN("02-03", 4), PARTY_PAST_APPEAL, "2027-02-03");
    assert_int_equal(
        jurisdiction_dispute_status_on_day(&s.course, (struct date){2026, 3, 20}).stage,
        JURISDICTION_SETTLED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_served_decision_has_its_own_period),
        cmocka_unit_test(some_decisions_allow_no_appeal),
        cmocka_unit_test(a_late_appeal_waits_for_the_judge),
        cmocka_unit_test(the_file_is_due_five_days_after_the_last_response),
        cmocka_unit_test(only_sending_up_opens_the_case),
        cmocka_unit_test(an_appeal_against_the_judgment_begins_a_new_round),
        cmocka_unit_test(the_judgment_takes_effect_once_every_appeal_is_withdrawn)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
