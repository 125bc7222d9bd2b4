/* Rulings: which challenge they end, whom they have reached, who may appeal until when, and what
 * follows for the case. March 2026 has no holiday. */
#include "app/court/desk/judicial_findings.h"
#include "docket_sample.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/jurisdiction_dispute_status.h"
#include "litigation/case/ruling_status_for_party.h"
#include "litigation/loan_event.h"

#define PDF(name)          ",'files':[{'slot':'ruling','sm3':'" name "'}]"
#define SUED               BEGUN STEP("02-02", "served", TO(3)) STEP("02-02", "served", TO(4))
#define CHALLENGE(party)   STEP("02-05", "jurisdiction_objection", TO(party))
#define REJECTION          ",'result':'rejected'"
#define TRANSFER           ",'result':'transferred','court':'澜屿县人民法院'"
#define DECIDED(day, more) STEP(day, "jurisdiction_decided", more)
#define HANDED(day, party) STEP(day, "jurisdiction_ruled", TO(party))
#define REJECTED           SUED CHALLENGE(3) DECIDED("03-02", TO(3) REJECTION PDF("a"))
#define MOVED              SUED CHALLENGE(3) DECIDED("03-02", TO(3) TRANSFER PDF("a"))
#define ALL_HANDED         HANDED("03-03", 1) HANDED("03-03", 3) HANDED("03-06", 4)
#define STRIKE(day, code, more)                                                                    \
    STEP("03-09", "struck", ",'result':'" code "','strikes':'" AT(day) "'" more)

/* The places whose challenges wait, as digits. */
static void assert_pending(const char *steps, const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    char                             places[8] = "";
    DOCKET_EACH(e, &s.course.docket)
        if (e->code == DOCKET_JURISDICTION_OBJECTION &&
            jurisdiction_challenge_awaits_ruling(&s.course, jurisdiction_challenge_from_entry(e)))
            places[strlen(places)] = (char)('0' + e->party);
    assert_string_equal(places, wanted);
}

static void a_challenge_waits_until_its_own_answer(void **state)
{
#define TWO SUED CHALLENGE(3) CHALLENGE(4)
    (void)state;
    assert_pending(TWO, "34");
    assert_pending(TWO DECIDED("03-02", TO(3) REJECTION) ALL_HANDED, "4");
    assert_pending(TWO DECIDED("03-02", REJECTION), "");
    assert_pending(TWO DECIDED("03-02", TO(3) TRANSFER), "");
    assert_pending(TWO STEP("03-02", "jurisdiction_withdrawn", TO(4)), "3");
    assert_pending(TWO STEP("03-02", "dropped", TO(3)), "4");
    assert_pending(TWO HANDED("03-03", 1), "");
    assert_pending(REJECTED STRIKE("03-02", "jurisdiction_decided", TO(3)), "3");
    assert_pending(REJECTED ALL_HANDED STEP("03-10", "jurisdiction_objection", TO(4)), "4");
    /* The clerk forwards the paper after the ruling. */
    assert_pending(SUED DECIDED("03-02", TO(3) REJECTION)
                       STEP("03-03", "jurisdiction_objection", TO(3) ",'came_on':'2026-03-02'"),
                   "");
}

/* Each ruling that has reached him as "kind result paper last-day", the oldest first. */
static void assert_reads_in(const char *state, const char *steps, int place, const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in(state, steps);
    DEFER(buf_fini) struct buf       read = {0};
    DOCKET_EACH(e, &s.course.docket) {
        const struct party_ruling_status r = ruling_status_for_party(&s.course, e, place);
        if (r.is_visible_to_party)
            assert_ok(
                buf_addf(&read, "%s%s %s %s %s", read.n == 0 ? "" : "; ", ruling_kind_name(r.kind),
                         e->result_name, r.pdf_hash,
                         r.appeal_by.year == 0 ? "none" : iso_date_text_of(r.appeal_by).text + 5));
    }
    assert_ok(buf_add_byte(&read, 0));
    assert_string_equal((const char *)read.p, wanted);
}

static void assert_reads(const char *steps, int place, const char *wanted)
{
    assert_reads_in("accepted", steps, place, wanted);
}

static void a_party_reads_a_ruling_from_its_service_on_him(void **)
{
    assert_reads(REJECTED HANDED("03-03", 4), 3, "");
    assert_reads(REJECTED ALL_HANDED, 3, "jurisdiction rejected a 03-13");
    assert_reads(REJECTED ALL_HANDED HANDED("03-04", 3), 3, "jurisdiction rejected a 03-16");
    assert_reads(REJECTED ALL_HANDED STEP("03-20", "domicile", TO(3) ",'result':'abroad'"), 3,
                 "jurisdiction rejected a 04-02");
    assert_reads(REJECTED ALL_HANDED STEP("02-01", "accepted", ",'result':'small'"), 3,
                 "jurisdiction rejected a none");
    assert_reads(REJECTED ALL_HANDED, 1, "jurisdiction rejected a none");
    assert_reads(MOVED ALL_HANDED, 1, "jurisdiction transferred a 03-13");
    assert_reads(REJECTED HANDED("03-02", 4) DECIDED("03-02", TO(4) REJECTION PDF("b")), 4,
                 "jurisdiction rejected a 03-12");
    assert_reads(REJECTED DECIDED("03-03", TO(4) REJECTION PDF("b")) HANDED("03-03", 3), 3,
                 "jurisdiction rejected a 03-13; jurisdiction rejected b 03-13");
}

static void a_ruling_is_one_however_it_was_reported(void **state)
{
#define OLD                                                                                        \
    SUED CHALLENGE(3) STEP("03-03", "jurisdiction_ruled", TO(3) PDF("old")) HANDED("03-06", 4)
    (void)state;
    assert_reads(OLD, 3, "jurisdiction  old 03-13");
    assert_reads(OLD, 4, "jurisdiction   03-16");
    assert_reads(OLD DECIDED("03-09", REJECTION PDF("a") ",'when':'" AT("03-02") "'"), 4,
                 "jurisdiction rejected a 03-16");
    assert_reads(REJECTED DECIDED("03-02", REJECTION) ALL_HANDED, 3,
                 "jurisdiction rejected a 03-13");
    assert_reads(SUED DECIDED("03-02", REJECTION) HANDED("03-02", 3)
                     DECIDED("03-02", TO(3) REJECTION PDF("a")),
                 3, "jurisdiction rejected a 03-12");
}

static void other_rulings_have_their_own_service_and_appeal(void **state)
{
#define SERVED(day) STEP(day, "decision_served", TO(3))
#define DISMISSED   SUED STEP("03-02", "dismissed", PDF("a"))
#define OTHER       STEP("03-02", "decision", ",'result':'ruling'")
#define REPORTED    SUED STEP("03-02", "dismissed", "") SERVED("03-03")
#define SENT(kind, sm3)                                                                            \
    STEP("03-12", "notice",                                                                        \
         ",'files':[{'slot':'judgment','name':'民事" kind ".pdf','sm3':'" sm3 "'}]")
    (void)state;
    assert_reads(DISMISSED, 3, "");
    assert_reads(DISMISSED SERVED("03-03"), 3, "dismissal  a 03-13");
    assert_reads(DISMISSED STEP("04-01", "effective", ""), 3, "dismissal  a none");
    assert_reads(REPORTED SENT("裁定书", "late"), 3, "dismissal  late 03-13");
    assert_reads(REPORTED SENT("裁定书", "wrong") SENT("裁定书", "late"), 3,
                 "dismissal  late 03-13");
    assert_reads_in("withdrawn", SUED STEP("03-02", "withdrawn", PDF("a")), 3, "");
    assert_reads_in("withdrawn", SUED STEP("03-02", "withdrawn", PDF("a")) OTHER SERVED("03-03"), 3,
                    "withdrawal  a none");
    assert_reads(SUED OTHER SERVED("03-03"), 3, "other ruling  none");
    /* The case system reports the ruling after a judgment that is not served yet. */
    assert_reads(SUED STEP("03-09", "decision", ",'result':'judgment'") OTHER SERVED("03-03")
                     SENT("裁定书", "its") SENT("判决书", "unserved"),
                 3, "other ruling its none");
    assert_reads(SUED OTHER STEP("03-09", "decision", ",'result':'judgment'") SERVED("03-10"), 3,
                 "");
}

static void assert_stage(const char *steps, int day, enum jurisdiction_dispute_stage wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    assert_int_equal(
        jurisdiction_dispute_status_on_day(&s.course, (struct date){2026, 3, day}).stage, wanted);
}

#define APPEALED MOVED ALL_HANDED STEP("03-09", "appeal", TO(1))

static void a_transfer_waits_until_the_ruling_has_taken_effect(void **state)
{
#define SENT_OUTSIDE MOVED ALL_HANDED STEP("03-17", "notice", TRANSFER)
    (void)state;
    assert_stage(SUED CHALLENGE(3) HANDED("03-03", 3), 30, JURISDICTION_UNKNOWN);
    assert_stage(REJECTED, 30, JURISDICTION_UNSERVED);
    assert_stage(REJECTED HANDED("03-03", 3), 13, JURISDICTION_APPEALABLE);
    assert_stage(REJECTED HANDED("03-03", 3), 14, JURISDICTION_SETTLED);
    assert_stage(MOVED HANDED("03-03", 3), 30, JURISDICTION_UNSERVED);
    assert_stage(MOVED ALL_HANDED, 16, JURISDICTION_APPEALABLE);
    assert_stage(MOVED ALL_HANDED, 17, JURISDICTION_TO_TRANSFER);
    assert_stage(MOVED ALL_HANDED STEP("02-01", "accepted", ",'result':'small'"), 6,
                 JURISDICTION_TO_TRANSFER);
    assert_stage(MOVED ALL_HANDED STEP("03-17", "transferred", ""), 17, JURISDICTION_SETTLED);
    assert_stage(SENT_OUTSIDE, 17, JURISDICTION_MOVED_OFF_PLATFORM);
    assert_stage(APPEALED, 30, JURISDICTION_APPEALED);
    assert_stage(APPEALED STEP("03-20", "appeal_decision", ""), 30, JURISDICTION_UNKNOWN);
    assert_stage(APPEALED STEP("03-20", "jurisdiction_final", REJECTION), 20, JURISDICTION_SETTLED);
    assert_stage(APPEALED STEP("03-20", "jurisdiction_final", TRANSFER), 20,
                 JURISDICTION_TO_TRANSFER);
    DEFER(sample_fini) struct sample s = sample_in("accepted", SENT_OUTSIDE);
    assert_non_null(court_case_explain_why_filing_is_barred(&s.course, "evidence"));
}

static void assert_hearing_counts(const char *steps, bool counts)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    assert_int_equal(docket_find_last_dated_hearing(&s.course.docket) != NULL, counts);
}

static void a_transfer_ends_the_hearing_and_the_assignment(void **state)
{
#define HEARING(day) STEP(day, "hearing", ",'when':'" AT("04-20") "'")
#define SET          SUED STEP("02-03", "assigned", ",'judge':'丁'") HEARING("02-03")
    (void)state;
    assert_hearing_counts(SET DECIDED("03-02", REJECTION), true);
    assert_hearing_counts(SET DECIDED("03-02", TRANSFER), false);
    assert_hearing_counts(
        SET DECIDED("03-02", TRANSFER) STRIKE("03-02", "jurisdiction_decided", ""), true);
    assert_hearing_counts(SET STEP("03-17", "transferred", "") HEARING("03-18")
                              DECIDED("03-19", TRANSFER ",'when':'" AT("03-02") "'"),
                          true);
    DEFER(sample_fini) struct sample s =
        sample_in("accepted", SET DECIDED("03-02", TRANSFER) STEP("03-17", "transferred", ""));
    assert_null(docket_find_last_entry(&s.course.docket, DOCKET_BIT(ASSIGNED), 0));
}

static void assert_sees(const char *steps, enum defendant_case_stage wanted,
                        enum decision_finality_stage force)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    struct defendant_case_status     his;
    assert_ok(defendant_case_status_on_day(&s.course,
                                           (struct participant_numbers_of_one_defendant){1 << 3, 2},
                                           (struct date){2026, 3, 30}, &his));
    assert_string_equal(defendant_case_stage_name(his.stage), defendant_case_stage_name(wanted));
    assert_int_equal(court_case_decision_finality(&s.course).stage, force);
}

static void an_appeal_against_the_ruling_is_none_against_a_judgment(void **state)
{
#define JUDGMENT(at, day) STEP(at, "decision", ",'result':'judgment','when':'" AT(day) "'")
    (void)state;
    assert_sees(APPEALED, PARTY_WAITING, FINALITY_UNDECIDED);
    assert_sees(APPEALED STEP("03-20", "appeal_decision", "") STEP("03-23", "final_served", TO(3)),
                PARTY_WAITING, FINALITY_UNDECIDED);
    assert_sees(APPEALED JUDGMENT("03-09", "03-09"), PARTY_JUDGED, FINALITY_UNSERVED);
    /* The judgment is reported after the appeal against it. */
    assert_sees(REJECTED STEP("03-25", "appeal", TO(4)) JUDGMENT("03-26", "03-20"), PARTY_APPEALED,
                FINALITY_APPEALED);
}

/* `wanted` has a letter for each service on party 3 as stored: R for the ruling, J for the
 * judgment. */
static void assert_served(const char *steps, const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    char                             kinds[8] = "";
    for (size_t i = 0; i < s.course.docket.stored_entries_n; i++) {
        const struct docket_entry *e = &s.course.docket.stored_entries[i];
        if (e->party != 3 || e->is_struck) continue;
        if (e->code == DOCKET_JURISDICTION_RULED) kinds[strlen(kinds)] = 'R';
        if (e->code == DOCKET_DECISION_SERVED) kinds[strlen(kinds)] = 'J';
    }
    assert_string_equal(kinds, wanted);
}

static void a_reported_service_belongs_to_the_newest_document_of_its_day(void **state)
{
#define OVERTAKEN REJECTED HANDED("03-23", 3) JUDGMENT("03-24", "03-20")
#define AGAIN     REJECTED HANDED("03-03", 3) SERVED("03-20")
#define HELD      STEP("02-03", "hearing", ",'when':'" AT("03-18") "'")
    (void)state;
    /* The judgment's service overtakes the judgment. */
    assert_served(OVERTAKEN, "J");
    assert_served(REJECTED HANDED("03-20", 3) JUDGMENT("03-20", "03-20"), "J");
    assert_served(OVERTAKEN STRIKE("03-24", "decision", ""), "R");
    assert_served(OVERTAKEN STRIKE("03-23", "jurisdiction_ruled", TO(3)), "");
    assert_served(REJECTED HANDED("03-16", 3) HELD SERVED("03-23"), "RJ");
    assert_served(AGAIN, "RJ");
    DEFER(sample_fini) struct sample s = sample_in("accepted", OVERTAKEN);
    struct date                      last_day;
    assert_true(court_case_find_appeal_deadline(&s.course, 3, &last_day));
    assert_string_equal(iso_date_text_of(last_day).text, "2026-04-07");
    /* The ruling is served again, or late, or its service overtakes it. */
    assert_reads(AGAIN STRIKE("03-03", "jurisdiction_ruled", TO(3)), 3,
                 "jurisdiction rejected a 03-30");
    assert_served(AGAIN STEP("03-20", "hearing", ",'when':'" AT("04-20") "'"), "RR");
    assert_served(REJECTED HANDED("03-03", 3) SERVED("03-13"), "RR");
    assert_served(REJECTED HELD SERVED("03-20"), "R");
    assert_served(REJECTED HANDED("03-03", 3) HELD SERVED("03-20") JUDGMENT("03-30", "03-30"),
                  "RR");
    assert_served(SUED SERVED("03-03") DECIDED("03-04", REJECTION ",'when':'" AT("03-02") "'"),
                  "R");
    assert_served(REJECTED HANDED("03-02", 3) JUDGMENT("03-02", "03-02") SERVED("03-02"), "RJ");
    /* Staff name the document, and another ruling may be the one that was served. */
    assert_served(REJECTED STEP("03-23", "jurisdiction_ruled", TO(3) ",'entered':true")
                      JUDGMENT("03-24", "03-20"),
                  "R");
    assert_served(REJECTED OTHER SERVED("03-03") HANDED("03-04", 3), "JR");
}

#define BY_HAND   STEP("03-23", "decision", ",'result':'judgment','entered':true")
#define BY_SYSTEM STEP("03-23", "decision", ",'result':'judgment','days':10")

/* The findings were entered with the decision that follows SUED. */
static enum findings_stage stage_of_findings(const char *steps)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    struct case_dispute              c = {.court_case.decoded.status.progress = s.course};
    return findings_current_stage(&c, &(struct findings){.entered_with = 4});
}

static void a_second_report_does_not_ask_for_the_findings_again(void **)
{
    assert_int_equal(stage_of_findings(SUED BY_HAND BY_SYSTEM), FINDINGS_ENTERED);
    assert_int_equal(stage_of_findings(SUED BY_HAND STEP("03-24", "appeal", TO(3)) STEP(
                         "04-20", "appeal_decision", "") JUDGMENT("06-01", "06-01")),
                     FINDINGS_DUE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_challenge_waits_until_its_own_answer),
        cmocka_unit_test(a_party_reads_a_ruling_from_its_service_on_him),
        cmocka_unit_test(a_ruling_is_one_however_it_was_reported),
        cmocka_unit_test(a_reported_service_belongs_to_the_newest_document_of_its_day),
        cmocka_unit_test(a_second_report_does_not_ask_for_the_findings_again),
        cmocka_unit_test(other_rulings_have_their_own_service_and_appeal),
        cmocka_unit_test(a_transfer_waits_until_the_ruling_has_taken_effect),
        cmocka_unit_test(a_transfer_ends_the_hearing_and_the_assignment),
        cmocka_unit_test(an_appeal_against_the_ruling_is_none_against_a_judgment)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
