/* A publication is no service until its period has ended, whoever reports it. */
#include "app/court/desk/service_entry.h"
#include "docket_sample.h"
#include "host/json_type_conversions.h"
#include "litigation/case/appeal_right.h"
#include "litigation/case/defendant_case_stage.h"
#include "litigation/loan_event.h"

#define JUDGED                                                                                     \
    BEGUN STEP("02-02", "served", TO(3)) STEP("02-02", "served", TO(4))                            \
        STEP("08-25", "decision", ",'result':'judgment'") STEP("08-25", "decision_served", TO(1))  \
            STEP("08-25", "decision_served", TO(4))
#define PUBLISHED(day, code)                                                                       \
    STEP(day, "published", TO(3) ",'service':'" code "','published_on':'2026-" day "'")
#define ABROAD               STEP("08-26", "domicile", TO(3) ",'result':'abroad'")
#define TOO_EARLY            JUDGED STEP("08-25", "decision_served", TO(3) ",'text':'公告送达'")
#define IN_FORCE(d)          STEP(d, "effective", "")
#define ENDED                STEP("09-24", "decision_served", TO(3) ",'published_on':'2026-08-25'")
#define REPORTED_PUBLICATION STEP("09-28", "decision_served", TO(3) ",'way':'publication'")
#define IN_PERSON(d)         STEP(d, "decision_served", TO(3) ",'way':'direct'")

/* Both the court and the defendant's own page must have this last day. */
static void assert_case(const char *steps, const char *last_day, const char *effect)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    struct defendant_case_status     own;
    assert_ok(defendant_case_status_on_day(&s.course,
                                           (struct participant_numbers_of_one_defendant){1 << 3, 2},
                                           (struct date){2026, 9, 1}, &own));
    assert_string_equal(iso_date_text_of(own.appeal_by).text, last_day);
    assert_string_equal(iso_date_text_of(appeal_right_of(&s.course, 3).last_day).text, last_day);
    const struct decision_finality f = court_case_decision_finality(&s.course);
    assert_string_equal(f.stage == FINALITY_UNSERVED ? "" : iso_date_text_of(f.effective_on).text,
                        effect);
}

static void a_publication_gives_a_last_day_but_no_effect(void **)
{
    assert_case(JUDGED PUBLISHED("08-25", "decision_served"), "2026-10-09", "");
    assert_case(JUDGED PUBLISHED("08-25", "decision_served") ENDED, "2026-10-09", "2026-10-10");
    assert_case(JUDGED PUBLISHED("08-25", "decision_served") ABROAD, "2026-11-23", "");
    assert_case(JUDGED PUBLISHED("08-25", "decision_served") ENDED ABROAD, "2026-11-23", "");
    assert_case(JUDGED PUBLISHED("08-25", "decision_served")
                    STEP("08-31", "decision_served", TO(3)),
                "2026-09-15", "2026-09-16");
    assert_case(TOO_EARLY, "2026-10-09", "");
    assert_case(JUDGED REPORTED_PUBLICATION PUBLISHED("09-28", "decision_served"), "2026-11-12",
                "");
}

static void a_publication_does_not_serve_a_later_ruling(void **)
{
    DEFER(sample_fini) struct sample s =
        sample_in("accepted", JUDGED PUBLISHED("08-25", "decision_served")
                                  STEP("09-01", "correcting_ruling", ",'result':'restarts'")
                                      STEP("09-01", "decision_served", TO(1))
                                          STEP("09-01", "decision_served", TO(4)) ENDED);
    assert_int_equal(court_case_decision_finality(&s.course).unserved_party, 3);
}

static void assert_doubts(const char *steps, int for_clerk, bool is_effect_in_doubt)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    DOCKET_EACH(e, &s.course.docket) for_clerk -= service_awaits_correction(&s.course.docket, e);
    assert_int_equal(for_clerk, 0);
    assert_int_equal(service_find_doubt_on_effect(&s.course.docket) != NULL, is_effect_in_doubt);
    struct defendant_case_status own;
    if (!is_effect_in_doubt) return;
    assert_ok(defendant_case_status_on_day(&s.course,
                                           (struct participant_numbers_of_one_defendant){1 << 3, 2},
                                           (struct date){2026, 10, 9}, &own));
    assert_int_not_equal(own.stage, PARTY_IN_FORCE);
}

static void a_stored_service_that_was_too_early_is_found(void **)
{
    assert_doubts(TOO_EARLY IN_FORCE("09-10"), 1, true);
    assert_doubts(TOO_EARLY PUBLISHED("08-25", "decision_served"), 0, false);
    assert_doubts(TOO_EARLY IN_FORCE("09-10") PUBLISHED("08-25", "decision_served"), 0, true);
    assert_doubts(TOO_EARLY ENDED IN_FORCE("10-09"), 0, true);
    assert_doubts(TOO_EARLY ENDED IN_FORCE("10-10"), 0, false);
    assert_doubts(TOO_EARLY IN_FORCE("09-10") IN_PERSON("09-30"), 0, true);
    assert_doubts(TOO_EARLY IN_FORCE("09-10") IN_PERSON("08-25"), 0, false);
    /* The judge may know that the parties have waived their appeals. */
    assert_doubts(TOO_EARLY IN_PERSON("09-09") IN_FORCE("09-10"), 0, false);
    assert_doubts(JUDGED STEP("09-24", "decision_served", TO(3) ",'text':'公告送达'"), 0, false);
    assert_doubts(JUDGED STEP("08-25", "decision_served", TO(3) ",'way':'post','text':'未公告'"), 0,
                  false);
    assert_doubts(JUDGED STEP("11-02", "appeal_decision", "")
                      STEP("11-20", "final_served", TO(3) ",'text':'公告'"),
                  1, true);
    assert_doubts(BEGUN STEP("02-04", "served", TO(3) ",'way':'publication'"), 1, false);
}

#define NOTICE         PUBLISHED("08-25", "decision_served")
#define NO_WAY(d, who) STEP(d, "decision_served", who ",'by':'case_system'")

static void a_report_without_a_way_does_not_shorten_a_publication(void **)
{
    assert_case(JUDGED NOTICE NO_WAY("08-31", TO(3)), "2026-10-09", "");
    assert_case(JUDGED NO_WAY("08-31", TO(3)) NOTICE, "2026-10-09", "");
    assert_case(JUDGED NOTICE NO_WAY("08-31", ""), "2026-10-09", "");
    assert_case(JUDGED NOTICE NO_WAY("08-31", TO(3)) IN_PERSON("08-31"), "2026-09-15",
                "2026-09-16");
    assert_doubts(JUDGED NOTICE NO_WAY("08-31", TO(3)), 1, true);
    assert_doubts(JUDGED NOTICE NO_WAY("08-31", TO(3)) NOTICE, 0, false);
    assert_doubts(JUDGED NOTICE IN_PERSON("08-28") NO_WAY("08-31", TO(3)), 0, false);
    assert_doubts(JUDGED NOTICE NO_WAY("08-31", TO(4)), 0, false);
    assert_doubts(JUDGED NOTICE NO_WAY("09-24", TO(3)), 0, false);
}

enum way_in { TYPED, REPORTED };

/* `wanted` is the stored code and its day, or words of the refusal. Today is 10-01. */
static void assert_entry(enum way_in way, const char *steps, const char *code, const char *members,
                         const char *wanted)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    DEFER(buf_fini) struct buf       said = {0};
    DEFER(json_unref) json_t        *fields = read_quoted(members);
    const enum court_step_actor      by = way == TYPED ? BY_CLERK : BY_CASE_SYSTEM;
    struct docket_entry_draft entry = {by, code, time_at(AT("10-01")), .extra_fields = fields};
    const enum gz_err         e =
        way == TYPED ? service_entry_complete_typed(&s.course.docket, &entry, fields, &said)
                     : service_entry_complete_reported(&s.course.docket, &entry, fields);
    if (e == GZ_OK)
        assert_ok(buf_addf(&said, "%s %.10s%s", entry.code, json_member_str(fields, "when"),
                           json_member_str(fields, "came_on")));
    assert_ok(buf_add_byte(&said, 0));
    if (strstr((const char *)said.p, wanted) == NULL) fail_msg("%s: %s", members, said.p);
}

#define APPEARED(day)   "{'party':3,'published_on':'2026-" day "'}"
#define SAID(day, text) "{'party':3,'when':'" AT(day) "','text':'" text "'}"

static void staff_type_the_day_of_publication(void **)
{
    assert_entry(TYPED, JUDGED, "decision_served", APPEARED("09-01"), "decision_served 2026-10-01");
    assert_entry(TYPED, JUDGED, "decision_served", APPEARED("09-02"), "published 2026-09-02");
    assert_entry(TYPED, JUDGED ABROAD, "decision_served", APPEARED("09-01"), "published");
    assert_entry(TYPED, JUDGED, "decision_served", APPEARED("08-24"), "早于所送达的文书");
    assert_entry(TYPED, JUDGED, "final_served", APPEARED("09-01"), "没有可送达的文书");
    assert_entry(TYPED, JUDGED, "decision_served", SAID("09-23", "公告送达"), "公告刊登日期");
    assert_entry(TYPED, JUDGED, "decision_served", SAID("09-24", "公告送达"), "公告刊登日期");
    assert_entry(TYPED, BEGUN STEP("08-25", "decision", ",'result':'mediation'"), "decision_served",
                 APPEARED("09-01"), "调解书");
    assert_entry(TYPED, BEGUN, "served", APPEARED("01-05"), "早于所送达的文书");
    assert_entry(TYPED, BEGUN, "served", APPEARED("01-06"), "served 2026-02-05");
    assert_entry(TYPED, BEGUN, "heard", APPEARED("01-06"), "heard 2026-02-05");
    assert_entry(TYPED, BEGUN, "heard", APPEARED("09-02"), "尚未送达");
}

static void a_report_never_becomes_an_early_service(void **)
{
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("08-26", "公告"), "served 2026-09-25");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("09-10", "公告"),
                 "published 2026-09-10");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("08-26", "公告期满"), "published");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("09-24", "公告"), "served 2026-09-24");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("10-20", "公告"),
                 "published 2026-09-20");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("09-28", "已刊登公告"),
                 "published 2026-09-28");
    assert_entry(REPORTED, JUDGED, "decision_served", SAID("09-28", "公告刊登期满"),
                 "served 2026-09-28");
    assert_entry(REPORTED, JUDGED PUBLISHED("09-28", "decision_served"), "decision_served",
                 SAID("09-28", "公告"), "published 2026-09-28");
    assert_entry(REPORTED, JUDGED, "decision_served", APPEARED("08-01"), "published");
    assert_entry(REPORTED, JUDGED NOTICE, "decision_served", SAID("09-23", "已送达"), "published");
    assert_entry(REPORTED, JUDGED NOTICE, "decision_served", SAID("09-24", "已送达"), "served");
    assert_entry(REPORTED, JUDGED NOTICE, "decision_served", SAID("09-23", "当面"), "served");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_publication_gives_a_last_day_but_no_effect),
        cmocka_unit_test(a_publication_does_not_serve_a_later_ruling),
        cmocka_unit_test(a_stored_service_that_was_too_early_is_found),
        cmocka_unit_test(a_report_without_a_way_does_not_shorten_a_publication),
        cmocka_unit_test(staff_type_the_day_of_publication),
        cmocka_unit_test(a_report_never_becomes_an_early_service)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
