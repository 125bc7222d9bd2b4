/* Which events a receipt and a docket give, also where entries are old, odd or wrong. */
#include "litigation/docket_to_loan_events.h"

#include <stdlib.h>

#include "app/litigation/history/gather/docket_to_history_events.h"
#include "app/litigation/history_fixture.h"
#include "check.h"
#include "held_fixture.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "quoted_json.h"

/* JSON is written with ' for ". The bank and its agent have the places 1 and 2. */
#define ENTRY(code, day, more) "{'code':'" code "','at':'2026-" day "T10:00:00.000+08:00'" more "},"
#define DEFENDANT(key)         ",{'role':'defendant','key':'" key "'}"
#define ROLL(day, defendants)                                                                      \
    "{'at':'2026-" day                                                                             \
    "T09:00:00+08:00','participants':[{'role':'plaintiff'},{'role':'agent'}" defendants "]}"
#define TWO      ROLL("03-02", DEFENDANT("A") DEFENDANT("B"))
#define ACCEPTED ENTRY("received", "03-02", "") ENTRY("accepted", "03-04", "")
#define JUDGMENT ENTRY("decision", "05-06", ",'result':'judgment'")

static struct loan_history *course_of(const char *rolls, const char *status, const char *entries,
                                      enum side_that_deadlines_are_calculated_for reader)
{
    char                 text[4096];
    struct loan_history *course = loan_history_new();
    (void)snprintf(text, sizeof text,
                   "{'reference':'S','received_at':'2026-03-01T16:30:00Z','rolls':[%s],"
                   "'status':{%s,'docket':[%s{'code':'notice'}]}}",
                   rolls, status, entries);
    DEFER(json_unref) json_t                      *held = json_quoted(text);
    DEFER(suit_as_filed_fini) struct suit_as_filed suit = {0};
    assert_ok(held_of_json(held, &suit));
    assert_ok(docket_events_add_for_suit(&suit, reader, course));
    return course;
}

/* Each event behind `filed` as its values without the suit and the year: "served 03-09 A". */
static const char *events_told(struct loan_history *history)
{
    const int   unread = (int)loan_history_suit_by_reference(history, "S")->course.unread;
    json_t     *course = json_of_history(history);
    static char text[2048];
    json_t     *event, *value;
    const char *name;
    size_t      i, n = 0;
    text[0] = 0;
    json_array_foreach(json_object_get(course, "events"), i, event) {
        if (i == 0) continue;
        json_object_foreach(event, name, value) {
            const char *word = json_string_value(value);
            if (strcmp(name, "suit") == 0) continue;
            const char *gap = n == 0 ? "" : strcmp(name, "event") == 0 ? "; " : " ";
            n += (size_t)(word == NULL ? snprintf(text + n, sizeof text - n, " %d",
                                                  (int)json_integer_value(value))
                                       : snprintf(text + n, sizeof text - n, "%s%s", gap,
                                                  word + (strncmp(word, "2026-", 5) == 0 ? 5 : 0)));
        }
    }
    if (unread > 0) (void)snprintf(text + n, sizeof text - n, " (%d unread)", unread);
    json_decref(course);
    return text;
}
#define GIVES(status, entries, events)                                                             \
    assert_string_equal(events_told(course_of(TWO, status, entries, VIEWPOINT_OF_BANK)), events)
#define GOES_ON(entries, events)                                                                   \
    GIVES("'state':'accepted'", ACCEPTED entries, "accepted 03-04" events)

static void a_suit_is_filed_on_the_beijing_day_of_its_receipt(void **)
{
    DEFER(json_unref) json_t *course =
        json_of_history(course_of(TWO, "'state':'received'", ENTRY("approved", "03-03", ""), 0));
    char *text = json_dumps(json_object_get(course, "events"), JSON_COMPACT);
    assert_string_equal(text, "[{\"event\":\"filed\",\"on\":\"2026-03-02\",\"suit\":\"S\","
                              "\"parties\":[\"A\",\"B\"]}]");
    free(text);
    /* What is dated before the filing would not end it. */
    GIVES("'state':'withdrawn'", ENTRY("withdrawn", "03-05", ",'when':'2026-02-01T09:00:00Z'"),
          "withdrawn 03-02");
}

static void a_whole_course_is_told(void **)
{
    GOES_ON(ENTRY("served", "03-12", ",'party':4,'when':'2026-03-09T09:00:00+08:00'")
                ENTRY("service_failed", "03-12", ",'party':3")
                    ENTRY("defence", "03-13", ",'party':4")
                        ENTRY("proof_due", "03-14", ",'until':'2026-04-01'")
                            ENTRY("hearing", "03-15", ",'when':'2026-04-14T17:30:00Z'"),
            "; served 03-09 B; answered 03-13 B; proof_due 03-14 04-01; hearing 03-15 04-15 01:30");
    GOES_ON(ENTRY("decision", "05-06", ",'result':'judgment','days':10") ENTRY(
                "decision_served", "05-07", ",'party':2") ENTRY("appeal", "05-08", ",'by':'filer'")
                ENTRY("appeal_served", "05-09", ",'party':3") ENTRY("appeal_accepted", "05-10", "")
                    ENTRY("final_served", "08-01", ",'party':1")
                        ENTRY("effective", "08-02", ",'until':'2026-08-12'")
                            ENTRY("enforcement", "09-01", "")
                                ENTRY("enforcement_ended", "10-01", ",'result':'none'"),
            "; decided 05-06 10; decision_served 05-07 bank; appealed 05-08 bank; appeal_served "
            "05-09 A; appeal_accepted 05-10; final_served 08-01 bank; effective 08-02 08-12; "
            "enforcement 09-01; enforcement_ended 10-01 none");
    GOES_ON(ENTRY("preserved", "03-05", ",'thing':'2','result':'movable','when':'2026-02-20'")
                ENTRY("released", "04-01", ",'thing':'2'"),
            "; preserved 02-20 S/2 movable; released 04-01 S/2");
}

static void a_place_is_read_as_the_court_held_the_participants_then(void **)
{
    assert_string_equal(
        events_told(
            course_of(TWO "," ROLL("03-06", DEFENDANT("C") DEFENDANT("A")), "'state':'received'",
                      ENTRY("served", "03-03", ",'party':3")
                          ENTRY("supplement_due", "03-04", ",'until':'2026-03-11'")
                              ENTRY("received", "03-06", "") ENTRY("served", "03-09", ",'party':3"),
                      VIEWPOINT_OF_BANK)),
        "joined 03-06 C; dropped 03-06 B; served 03-03 A; supplement_due 03-04 03-11; "
        "supplemented 03-06; served 03-09 C");
}

static void the_fee_is_due_until_all_is_paid(void **state)
{
    (void)state;
#define FEE(paid) "'state':'accepted','fee':{'amount':'90.00','due_by':'2026-03-11'" paid "}"
    GIVES(FEE(""), ACCEPTED, "accepted 03-04; fee_due 03-04 03-11");
    GIVES(FEE(",'paid':'50.00'"), ACCEPTED ENTRY("fee_paid", "03-05", ""),
          "accepted 03-04; fee_due 03-04 03-11");
    GIVES(FEE(",'paid':'90.00'"), ACCEPTED ENTRY("fee_paid", "03-05", ",'when':'2026-03-03'"),
          "accepted 03-04; fee_due 03-04 03-11; fee_paid 03-04");
    GIVES(FEE(",'paid':'90.00'"), ACCEPTED, "accepted 03-04; fee_due 03-04 03-11; fee_paid 03-04");
}

static void a_change_of_the_way_begins_nothing_anew(void **)
{
    GOES_ON(ENTRY("served", "03-04", ",'party':3") ENTRY("accepted", "04-01", ",'result':'small'"),
            " small; served 03-04 A");
}

static void a_ruling_on_jurisdiction_opens_an_appeal_for_those_who_have_one(void **state)
{
#define RULED(result)                                                                              \
    ENTRY("jurisdiction_decided", "04-01", ",'result':'" result "'")                               \
    ENTRY("jurisdiction_ruled", "04-02", ",'party':1")                                             \
    ENTRY("jurisdiction_ruled", "04-03", ",'party':3")
#define APPEALED RULED("rejected") ENTRY("appeal", "04-07", ",'party':3")
    (void)state;
    GOES_ON(RULED("rejected"), "; jurisdiction_ruled 04-03 A");
    GOES_ON(RULED("transferred"), "; jurisdiction_ruled 04-02 bank; jurisdiction_ruled 04-03 A");
    GOES_ON(APPEALED ENTRY("appeal_accepted", "04-20", "") ENTRY("appeal_decision", "05-06", "")
                ENTRY("final_served", "05-07", ",'party':3"),
            "; jurisdiction_ruled 04-03 A; appealed 04-07 A");
    GOES_ON(APPEALED ENTRY("jurisdiction_final", "05-06", ",'result':'transferred'")
                ENTRY("jurisdiction_ruled", "05-07", ",'party':1"),
            "; jurisdiction_ruled 04-03 A; appealed 04-07 A");
}

static void a_ruling_or_settlement_opens_no_appeal_of_fifteen_days(void **state)
{
    (void)state;
#define HANDED ENTRY("decision_served", "05-07", ",'party':1")
    GOES_ON(ENTRY("decision", "05-06", ",'result':'mediation'") HANDED,
            "; settlement_served 05-07 bank");
    GOES_ON(ENTRY("dismissed", "05-06", ""), "; dismissed 05-06");
    GOES_ON(ENTRY("dismissed", "05-06", "") HANDED, "; dismissed 05-07");
    GOES_ON(JUDGMENT ENTRY("decision", "05-06", ",'result':'ruling'") HANDED,
            "; decided 05-06; decision_served 05-07 bank");
}

static void older_entries_count_as_far_as_they_are_sure(void **state)
{
    (void)state;
#define NAMELESS ENTRY("served", "03-09", "") ENTRY("served", "03-12", "")
    GOES_ON(ENTRY("served", "03-09", ""), "");
    GOES_ON(NAMELESS, "; served 03-12 A; served 03-12 B");
    assert_string_equal(
        events_told(course_of(TWO, "'state':'accepted'", ACCEPTED NAMELESS, VIEWPOINT_OF_PARTY)),
        "accepted 03-04");
    GOES_ON(ENTRY("decision", "05-06", "") ENTRY("decision_served", "05-07", "")
                ENTRY("appeal", "05-09", "")
                    ENTRY("enforcement_ended", "10-01", ",'text':'执行完毕'"),
            "; decided 05-06; decision_served 05-07 bank; appealed 05-09 unnamed; "
            "enforcement_ended 10-01 paid");
    GIVES("'state':'supplement_due','supplement':{'due_by':'2026-03-06'}",
          ENTRY("supplement_due", "03-03", ""), "supplement_due 03-03 03-06");
    GIVES("'state':'withdrawn'", ACCEPTED ENTRY("decision", "04-01", ",'result':'ruling'"),
          "accepted 03-04; withdrawn 04-01");
}

static void a_request_without_a_day_is_marked_while_it_is_open(void **state)
{
    (void)state;
#define ASKED ENTRY("supplement_due", "03-03", "")
    DEFER(loan_history_free) struct loan_history *open =
        course_of(TWO, "'state':'supplement_due'", ASKED, 0);
    DEFER(loan_history_free) struct loan_history *met =
        course_of(TWO, "'state':'received'", ASKED ENTRY("received", "03-04", ""), 0);
    assert_int_not_equal(loan_history_suit_by_reference(open, "S")->course.assumed_until.year, 0);
    assert_int_equal(loan_history_suit_by_reference(met, "S")->course.assumed_until.year, 0);
    /* A site goes on saying 待补正 for a while after it has taken the supplement. */
    GIVES("'state':'supplement_due'", ASKED ENTRY("received", "03-04", ""),
          "supplement_due 03-03 03-10; supplemented 03-04");
}

static void odd_entries_give_no_event_and_are_counted(void **)
{
    GOES_ON(ENTRY("served", "03-09", ",'party':9") ENTRY("served", "03-09", ",'party':'3'")
                ENTRY("proof_due", "03-09", ",'until':'四月'") ENTRY("hearing", "03-09", "")
                    ENTRY("decision", "03-09", ",'result':7") ENTRY("effective", "13-40", "")
                        ENTRY("served", "03-09", ",'party':1")
                            ENTRY("unheard_of", "03-09", "") "7,null,",
            " (6 unread)");
    GOES_ON(ENTRY("decision", "05-06", ",'days':5000")
                ENTRY("effective", "06-01", ",'until':'9999-12-31'"),
            "; decided 05-06; effective 06-01");
}

/* Whom the papers have not reached, and since when the bank has to answer that. */
static const char *unserved_told(const char *entries)
{
    static char                                   text[256];
    DEFER(loan_history_free) struct loan_history *course =
        course_of(TWO, "'state':'accepted'", entries, 0);
    const struct docket_summary *facts = &loan_history_suit_by_reference(course, "S")->course;
    int n = snprintf(text, sizeof text, "%s", iso_date_text_of(facts->unserved_on).text);
    POOL_EACH(party, facts->unserved)
        n += snprintf(text + n, sizeof text - (size_t)n, " (%s)", party->party_id);
    return text;
}
#define FAILED(day, more)          ENTRY("service_failed", day, more)
#define LEAVES_UNSERVED(more, who) assert_string_equal(unserved_told(ACCEPTED more), who)

static void a_failed_service_is_open_until_he_is_found(void **)
{
    LEAVES_UNSERVED(FAILED("03-09", ",'party':1"), "");
    LEAVES_UNSERVED(FAILED("03-09", ",'party':3") ENTRY("served", "03-10", ",'party':4"),
                    "2026-03-09 (A)");
    LEAVES_UNSERVED(FAILED("03-09", ",'party':3") ENTRY("served", "03-10", ",'party':3"), "");
    LEAVES_UNSERVED(FAILED("03-09", ""), "2026-03-09 ()");
    LEAVES_UNSERVED(FAILED("03-09", "") ENTRY("served", "03-10", ",'party':3"), "");
    LEAVES_UNSERVED(FAILED("03-09", ",'party':3") ENTRY("amendment", "03-10", ""), " (A)");
    LEAVES_UNSERVED(ENTRY("amendment", "03-08", "") FAILED("03-09", ",'party':3"),
                    "2026-03-09 (A)");
    LEAVES_UNSERVED(FAILED("03-09", ",'party':3") JUDGMENT, "");
    LEAVES_UNSERVED(JUDGMENT FAILED("05-09", ",'party':4"), "2026-05-09 (B)");
    LEAVES_UNSERVED(FAILED("03-09", ",'party':3") ENTRY("withdrawn", "03-10", ""), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_suit_is_filed_on_the_beijing_day_of_its_receipt),
        cmocka_unit_test(a_whole_course_is_told),
        cmocka_unit_test(a_place_is_read_as_the_court_held_the_participants_then),
        cmocka_unit_test(the_fee_is_due_until_all_is_paid),
        cmocka_unit_test(a_change_of_the_way_begins_nothing_anew),
        cmocka_unit_test(a_ruling_on_jurisdiction_opens_an_appeal_for_those_who_have_one),
        cmocka_unit_test(a_ruling_or_settlement_opens_no_appeal_of_fifteen_days),
        cmocka_unit_test(older_entries_count_as_far_as_they_are_sure),
        cmocka_unit_test(a_request_without_a_day_is_marked_while_it_is_open),
        cmocka_unit_test(a_failed_service_is_open_until_he_is_found),
        cmocka_unit_test(odd_entries_give_no_event_and_are_counted)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
