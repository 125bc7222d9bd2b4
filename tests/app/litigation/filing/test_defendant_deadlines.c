/* Which last days each of two defendants is shown. */
#include <stdlib.h>

#include "app/litigation/filing/defendant_deadlines.h"

#include "app/litigation/filing/docket_shown_to_defendant.h"
#include "app/litigation/filing/party_fixture.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "held_fixture.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define ENTRY(code, day, more) ",{'code':'" code "','at':'2026-" day "T10:00:00+08:00'" more "}"
#define TO(code, day, party)   ENTRY(code, day, ",'party':" #party)
#define SERVED                 TO("served", "02-24", 2) TO("served", "03-02", 3)
#define JUDGED                 SERVED ENTRY("decision", "03-09", ",'result':'judgment','days':10")
#define HANDED                                                                                     \
    JUDGED TO("decision_served", "03-10", 1) TO("decision_served", "03-10", 2)                     \
        TO("decision_served", "03-10", 3)

enum { FIRST = 1 << 2, SECOND = 1 << 3 };

static json_t *held_with(const char *entries)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "{'reference':'S','received_at':'2026-02-02','rolls':[{'participants':["
                   "{'role':'plaintiff'},{'role':'defendant','id_number':'A'},"
                   "{'role':'defendant','id_number':'B'}]}],'status':{'state':'accepted',"
                   "'fee':{'amount':'9.00'},'docket':[{'code':'accepted','at':'2026-02-03'}%s]}}",
                   entries);
    return json_quoted(text);
}

static void assert_days(const char *entries, uint64_t his, const char *today, const char *expected)
{
    char                         text[2048];
    struct defendant_case_status at;
    struct date                  day;
    size_t                       n = 0;
    DEFER(json_unref) json_t    *held = held_with(entries);
    struct defendant_deadlines   counted;
    assert_ok(date_decode(bytes_str(today), &day));
    assert_ok(read_party(json_object_get(held, "status"), his, day, &at, NULL));
    DEFER(suit_as_filed_fini) struct suit_as_filed suit = {0};
    assert_ok(held_of_json(held, &suit));
    assert_ok(defendant_deadlines_calculate(&suit, his, &at, day, &counted));
    DEFER(json_unref) json_t *days = defendant_deadlines_to_json(&counted);
    text[0] = 0;
    for (size_t i = 0; i < json_array_size(days); i++) {
        const json_t *row = json_array_get(days, i);
        char          own[DATE_TEXT_SIZE];
        if (strcmp(json_member_str(row, "code"), "answer") == 0)
            assert_string_equal(json_member_str(row, "last"), date_encode(at.answer_by.date, own));
        n += (size_t)snprintf(text + n, sizeof text - n, "%s %s;", json_member_str(row, "code"),
                              json_member_str(row, "last") + strlen("2026-"));
    }
    assert_string_equal(text, expected);
}

static void each_has_his_own_days_and_nobody_elses(void **)
{
    assert_days(SERVED, FIRST, "2026-03-03", "answer 03-11;jurisdiction 03-11;");
    assert_days(SERVED, SECOND, "2026-03-03", "answer 03-17;jurisdiction 03-17;");
    assert_days(SERVED, FIRST, "2026-03-12", "");
    assert_days(SERVED ENTRY("proof_due", "03-03", ",'until':'2026-03-13'"), SECOND, "2026-03-03",
                "proof 03-13;answer 03-17;jurisdiction 03-17;");
    assert_days(SERVED, FIRST | SECOND, "2026-03-03", "answer 03-11;jurisdiction 03-11;");
    assert_days(SERVED TO("defence", "03-03", 2), FIRST, "2026-03-03", "");
    assert_days(SERVED TO("defence", "03-03", 2), SECOND, "2026-03-03",
                "answer 03-17;jurisdiction 03-17;");
    assert_days(SERVED TO("served", "03-03", 2), FIRST, "2026-03-03",
                "answer 03-18;jurisdiction 03-18;");
    assert_days(JUDGED TO("decision_served", "03-10", 1) TO("decision_served", "03-10", 3), FIRST,
                "2026-03-10", "");
    assert_days(HANDED TO("appeal", "03-12", 3) TO("appeal_served", "03-16", 2), FIRST,
                "2026-03-16", "appeal 03-25;appeal_answer 03-31;");
    assert_days(HANDED TO("appeal", "03-12", 3) TO("appeal_served", "03-16", 2), SECOND,
                "2026-03-16", "");
}

static void a_judgment_that_nobody_appeals_is_to_be_performed(void **)
{
    assert_days(HANDED, FIRST, "2026-03-25", "appeal 03-25;");
    assert_days(HANDED, FIRST, "2026-03-26", "perform 04-07;");
    assert_days(HANDED, FIRST, "2026-04-08", "");
    assert_days(SERVED TO("dropped", "03-03", 3)
                    ENTRY("effective", "03-20", ",'until':'2026-04-01'"),
                SECOND, "2026-03-26", "");
}

/* Staff have entered that the first defendant was served on 24 February. */
static bool sees_suit(const char *entries, uint64_t his)
{
    DEFER(json_unref) json_t                      *held = held_with(entries);
    DEFER(suit_as_filed_fini) struct suit_as_filed suit = {0};
    DEFER(loan_history_free) struct loan_history  *h = history_of_quoted(
        "{'day':'2026-03-03','parties':[{'key':'A','name':'甲'},{'key':'B','name':'乙'}],"
        "'events':[{'event':'served','on':'2026-02-24','suit':'S','party':'A'}]}");
    struct defendant_case_status at;
    h->events.all[0].record = "R1";
    h->built = calloc(1, sizeof *h->built); /* The product passes a built history. */
    assert_ok(held_of_json(held, &suit));
    const struct docket told = suit.status.progress.docket;
    assert_ok(defendant_docket_add_staff_entries(&suit, &told, h));
    return defendant_case_status_on_day(&suit.status.progress,
                                        (struct participant_numbers_of_one_defendant){his, 2},
                                        h->day, &at) == GZ_OK;
}

static void a_service_that_staff_enter_shows_the_suit_to_nobody_else(void **)
{
    assert_true(sees_suit("", FIRST));
    assert_false(sees_suit("", SECOND));
    assert_false(sees_suit(ENTRY("served", "02-24", ""), SECOND));
    assert_true(sees_suit(TO("service_failed", "02-20", 2), FIRST));
    assert_false(sees_suit(TO("service_failed", "02-25", 2), FIRST));
    assert_false(
        sees_suit(TO("served", "02-24", 2)
                      ENTRY("struck", "02-25",
                            ",'result':'served','party':2,'strikes':'2026-02-24T10:00:00+08:00'"),
                  FIRST));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_service_that_staff_enter_shows_the_suit_to_nobody_else),
        cmocka_unit_test(each_has_his_own_days_and_nobody_elses),
        cmocka_unit_test(a_judgment_that_nobody_appeals_is_to_be_performed)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
