/* Which replies to a request for a 调解书 count, what they do to the day of effect, and which terms
 * are those of the request. Place 1 is the plaintiff, 2 the borrower and 3 his guarantor. */
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/filing_status.h"
#include "app/requested_settlement_json.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define AT(day)               "2026-01-" day "T09:00:00.000+08:00"
#define STEP(day, code, more) "{'at':'" AT(day) "','code':'" code "'" more "},"
#define ASKED(day)            STEP(day, "settlement", ",'by':'filer'")
#define BEGUN                 STEP("05", "accepted", "") ASKED("12")
#define REPLY(day, party, result, more)                                                            \
    STEP(day, "settlement_reply", ",'party':" #party ",'result':'" result "'" more)
#define YES(day, party)    REPLY(day, party, "confirmed", "")
#define NO(day, party)     REPLY(day, party, "declined", "")
#define GIVEN(day)         ",'when':'" AT(day) "'"
#define MEDIATED           STEP("14", "decision", ",'result':'mediation'")
#define ISSUED             BEGUN YES("13", 2) YES("13", 3) MEDIATED
#define SIGNED(day, party) STEP(day, "decision_served", ",'party':" #party)
#define IN_FORCE           ISSUED SIGNED("14", 1) SIGNED("14", 3) SIGNED("16", 2)
#define NOW                ((struct date){0})

static struct decoded_suit               sample;
static struct court_case_progress *const course = &sample.status.progress;

/* The result lasts until the next call. */
static const struct court_case_progress *course_of(const char *steps)
{
    DEFER(json_unref) json_t *text =
        json_sprintf("{'state':'accepted','docket':[%.*s]}", (int)strlen(steps) - 1, steps);
    DEFER(json_unref) json_t *status = read_quoted(json_string_value(text));
    DEFER(json_unref) json_t *roll =
        read_quoted("[{'role':'plaintiff'},{'role':'defendant'},{'role':'defendant'}]");
    court_status_fini(&sample.status);
    assert_ok(court_status_decode(status, roll, &sample.status));
    return course;
}

static enum docket_entry_outcome reply_of(const char *steps, int place)
{
    const struct docket_entry *e = settlement_find_party_reply(&course_of(steps)->docket, place);
    return e == NULL ? RESULT_ABSENT : e->result;
}

static int refuser_of(const char *steps)
{
    const struct docket_entry *e = settlement_find_refusal_still_in_effect(course_of(steps));
    return e == NULL ? 0 : e->party;
}

static void the_latest_reply_to_the_newest_request_counts(void **)
{
    assert_int_equal(reply_of(BEGUN NO("13", 2) YES("13", 2), 2), RESULT_CONFIRMED);
    assert_int_equal(reply_of(BEGUN YES("13", 2), 3), RESULT_ABSENT);
    assert_int_equal(reply_of(BEGUN NO("14", 2) REPLY("15", 2, "confirmed", GIVEN("13")), 2),
                     RESULT_DECLINED);
    /* After a restore, the clerk enters a reply to the earlier request again. */
    assert_int_equal(reply_of(BEGUN ASKED("14") REPLY("15", 2, "confirmed", GIVEN("13")), 2),
                     RESULT_ABSENT);
    assert_int_equal(reply_of(BEGUN YES("13", 2) ASKED("13"), 2), RESULT_ABSENT);
    assert_true(settlement_awaits_party_reply(course, 2));
    (void)course_of(BEGUN YES("13", 2));
    assert_int_equal(first_defendant_without_consent(&sample), 3);
    (void)course_of(BEGUN YES("13", 2) NO("13", 3) STEP("14", "dropped", ",'party':3"));
    assert_int_equal(first_defendant_without_consent(&sample), 0);
}

static void a_refusal_ends_with_its_reason(void **)
{
    assert_int_equal(refuser_of(BEGUN NO("13", 3) YES("13", 2)), 3);
    assert_int_equal(refuser_of(BEGUN NO("13", 3) YES("14", 3)), 0);
    assert_int_equal(refuser_of(BEGUN NO("13", 3) ASKED("14")), 0);
    assert_int_equal(refuser_of(BEGUN NO("13", 3) STEP("14", "dropped", ",'party':3")), 0);
    assert_int_equal(refuser_of(BEGUN NO("13", 3) STEP("14", "notice", ",'result':'settlement'")),
                     0);
    assert_int_equal(refuser_of(BEGUN NO("13", 3) STEP("14", "decision", ",'result':'judgment'")),
                     0);
    assert_non_null(settlement_why_reply_barred(course, NOW));
}

static void he_may_back_out_until_the_last_party_has_signed(void **)
{
    assert_null(settlement_why_reply_barred(course_of(ISSUED SIGNED("14", 3)), NOW));
    assert_non_null(settlement_why_reply_barred(course_of(IN_FORCE), NOW));
    assert_null(settlement_why_reply_barred(course, (struct date){2026, 1, 15}));
    assert_non_null(settlement_why_reply_barred(course, (struct date){2026, 1, 17}));
    assert_non_null(settlement_why_reply_barred(course, (struct date){2026, 1, 11}));

    assert_int_equal(refuser_of(IN_FORCE REPLY("19", 3, "declined", GIVEN("15"))), 3);
    assert_int_equal(court_case_decision_finality(course).stage, FINALITY_UNSERVED);
    assert_int_equal(refuser_of(IN_FORCE REPLY("19", 2, "declined", GIVEN("15"))), 0);
    assert_int_equal(court_case_decision_finality(course).effective_on.day, 16);
    assert_int_equal(refuser_of(ISSUED NO("15", 3) STEP("16", "effective", "")), 0);
}

static void other_terms_need_the_plaintiffs_consent(void **state)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *stored = read_quoted(
        "{'agreed_on':'2026-01-12','counted_until':'2026-01-11','agreement':9,"
        "'principal':'100000.00','instalments':["
        "{'on':'2026-01-20','amount':'33541.99'},{'on':'2026-02-24','amount':'67083.99'}],"
        "'on_default':'all_due','liable':[{'party':2,'part':'debtor'},"
        "{'party':3,'part':'joint','max':'90000.00'}]}");
    struct settlement_filing  s = {.has_plan = true,
                                   .plan = requested_settlement_plan_decode(stored, &pool)};
    struct operative_part     typed = requested_settlement_plan_decode(stored, &pool).terms;
    DEFER(json_unref) json_t *again = requested_settlement_plan_encode(&s.plan);
    (void)state;
    assert_true(json_equal(stored, again));
    assert_int_equal(settlement_instalments_total_fen(&typed), 10062598);
    typed.sums = split_total_into_awarded_sums(10062598, typed.sums);
    assert_int_equal(typed.sums.penalty, 62598);
#define CONSENT(steps)                                                                             \
    (course_of(steps), determine_plaintiff_settlement_consent(&s, &sample, &typed))
#define AGREES(day) STEP(day, "settlement_consent", "")
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_BY_REQUEST);
    typed.liable.all[1].liability = LIABLE_NONE;
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
    assert_int_equal(CONSENT(BEGUN STEP("14", "dropped", ",'party':3")), PLAINTIFF_BY_REQUEST);
    assert_int_equal(CONSENT(BEGUN AGREES("13")), PLAINTIFF_IN_COURT);
    assert_int_equal(CONSENT(BEGUN AGREES("13") ASKED("14")), PLAINTIFF_NO_CONSENT);
    typed.liable.all[1].liability = LIABLE_JOINT;
    typed.instalments.all[1].day++;
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
    typed.instalments.all[1].day--;
    typed.counted_until++;
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
    typed.counted_until--;
    typed.delay = DELAY_INTEREST_REPLACED;
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
    typed.delay = DELAY_INTEREST_APPLIES;
    s.plan.terms.other = "原告就房屋优先受偿。\n诉讼费另定。";
    typed.other = "原告就房屋优先受偿";
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
    typed.other = "原告就房屋优先受偿；诉讼费另定";
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_BY_REQUEST);
    s.row.state = COURT_REFUSED;
    assert_int_equal(CONSENT(BEGUN), PLAINTIFF_NO_CONSENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_latest_reply_to_the_newest_request_counts),
        cmocka_unit_test(a_refusal_ends_with_its_reason),
        cmocka_unit_test(he_may_back_out_until_the_last_party_has_signed),
        cmocka_unit_test(other_terms_need_the_plaintiffs_consent)};
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    court_status_fini(&sample.status);
    return failed != 0;
}
