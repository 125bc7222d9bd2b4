/* When the bank delivers a sued loan's records, for dockets whose news is late, repeated or
 * struck. Each suit's last delivery was on 2 March at 10:00. */
#include "litigation/case/schedule_for_sending_loan_records.h"

#include "docket_sample.h"

#define HEARING(told, day) STEP(told, "hearing", ",'when':'" AT(day) "'")
#define RECORDS(day, what) STEP(day, "records", ",'result':'" what "'")
#define STRIKE(code, day)  STEP("03-05", "struck", ",'result':'" code "','strikes':'" AT(day) "'")
#define JUDGMENT           STEP("03-03", "decision", ",'result':'judgment'")
#define WEEK_LATER         "03-09T10:00"

static int64_t seconds_at(const char *day_and_time)
{
    char text[40];
    (void)snprintf(text, sizeof text, "2026-%s:00+08:00", day_and_time);
    return time_at(text).s;
}

static struct record_delivery_timing_input usual_facts(void)
{
    return (struct record_delivery_timing_input){.now_s = seconds_at("03-05T12:00"),
                                                 .suit_filed_at_s = seconds_at("01-05T09:00"),
                                                 .last_delivered_at_s = seconds_at("03-02T10:00")};
}

static int64_t due_in(const char *state, const char *steps,
                      struct record_delivery_timing_input facts)
{
    DEFER(sample_fini) struct sample s = sample_in(state, steps);
    return next_time_to_send_loan_records_to_court(&s.course, &facts);
}

static void assert_due(const char *steps, const char *wanted)
{
    assert_int_equal(due_in("accepted", steps, usual_facts()),
                     wanted == NULL ? DELIVERY_NEVER : seconds_at(wanted));
}

static void a_receipt_and_a_counted_record_are_delivered_at_once(void **)
{
    struct record_delivery_timing_input first = usual_facts(), news = first, again = first;
    first.last_delivered_at_s = 0;
    news.has_new_records = true;
    again.suit_filed_at_s = seconds_at("03-04T08:00");
    assert_int_equal(due_in("received", BEGUN, first), first.now_s);
    assert_int_equal(due_in("supplement_due", BEGUN, news), news.now_s);
    assert_int_equal(due_in("accepted", BEGUN, again), again.suit_filed_at_s);
    assert_due(BEGUN, WEEK_LATER);
}

static void a_hearing_counts_unless_it_is_moved_struck_or_over(void **)
{
    assert_due(BEGUN HEARING("02-02", "03-06"), "03-06T07:00");
    assert_due(BEGUN HEARING("02-02", "03-06") HEARING("02-03", "03-06"), "03-06T07:00");
    assert_due(BEGUN HEARING("03-05", "03-05"), "03-05T07:00");
    assert_due(BEGUN HEARING("02-02", "03-03") HEARING("03-04", "03-06"), "03-03T07:00");
    assert_due(BEGUN HEARING("02-02", "03-04") HEARING("03-03", "03-06"), "03-06T07:00");
    assert_due(BEGUN HEARING("02-02", "03-06") STRIKE("hearing", "02-02"), WEEK_LATER);
    assert_due(BEGUN HEARING("03-05", "03-04"), WEEK_LATER);
    assert_due(BEGUN HEARING("02-02", "03-02"), WEEK_LATER);
    assert_due(BEGUN HEARING("02-02", "03-20"), WEEK_LATER);
}

static void a_court_that_reports_missing_entries_gets_one_delivery(void **)
{
    assert_due(BEGUN RECORDS("03-04", "gap"), "03-04T09:00");
    assert_due(BEGUN RECORDS("03-04", "stale"), "03-04T09:00");
    assert_due(BEGUN RECORDS("03-01", "gap"), WEEK_LATER);
    assert_due(BEGUN RECORDS("03-03", "gap") RECORDS("03-04", "whole"), WEEK_LATER);
    assert_due(BEGUN RECORDS("03-04", "contradicted"), WEEK_LATER);
}

static void a_delivery_that_lacked_a_damaged_record_is_repeated_daily(void **)
{
    struct record_delivery_timing_input damaged = usual_facts();
    damaged.omitted_damaged_record = true;
    assert_int_equal(due_in("accepted", BEGUN, damaged), seconds_at("03-03T10:00"));
}

static void a_decision_ends_the_deliveries_until_it_is_undone(void **)
{
    static const char *const            ends[] = {"concluded", "returned", "refused", "withdrawn",
                                                  "deemed_withdrawn"};
    struct record_delivery_timing_input news = usual_facts();
    news.has_new_records = true;
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        assert_int_equal(due_in(ends[i], BEGUN, news), DELIVERY_NEVER);
    assert_due(BEGUN JUDGMENT, NULL);
    assert_due(BEGUN STEP("03-03", "dismissed", ""), NULL);
    assert_due(BEGUN STEP("03-03", "decision", ",'result':'ruling'"), WEEK_LATER);
    assert_due(BEGUN JUDGMENT STRIKE("decision", "03-03"), WEEK_LATER);
    assert_due(BEGUN JUDGMENT STEP("03-04", "appeal", TO(3))
                   STEP("03-05", "appeal_decision", ",'result':'remanded'"),
               WEEK_LATER);
}

static void retries_slow_down_to_half_an_hour(void **)
{
    assert_int_equal(time_to_retry_sending_records_to_court(1000, 1000), 1002);
    assert_int_equal(time_to_retry_sending_records_to_court(1000, 1060), 1120);
    assert_int_equal(time_to_retry_sending_records_to_court(1000, 90000), 91800);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_receipt_and_a_counted_record_are_delivered_at_once),
        cmocka_unit_test(a_hearing_counts_unless_it_is_moved_struck_or_over),
        cmocka_unit_test(a_court_that_reports_missing_entries_gets_one_delivery),
        cmocka_unit_test(a_delivery_that_lacked_a_damaged_record_is_repeated_daily),
        cmocka_unit_test(a_decision_ends_the_deliveries_until_it_is_undone),
        cmocka_unit_test(retries_slow_down_to_half_an_hour),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
