/* What a certificate alone says about the age of an exhibit. */
#include "app/verify/report_fixing.h"

#include "app/verify/known_kinds.h"
#include "check.h"

static struct fixing fixing_by_title(const char *title)
{
    struct disclosure    fields[] = {{BYTES_LIT("title"), bytes_str(title)},
                                     {BYTES_LIT("records_n"), BYTES_LIT("\"2\"")}};
    struct verify_report report = {.has_entry = true, .has_occurred_at = true};
    report.entry.kind = BYTES_LIT("case.exhibit");
    report.occurred_at.s = 1780000000;
    report.proven_time = 1780000001;
    report.disclosures = fields;
    report.disclosures_n = COUNT_OF(fields);
    return report_fixing(&report);
}

static void bound_scans_are_neither_made_for_the_suit_nor_timely(void **)
{
    const struct fixing bound = fixing_by_title("\"扫描件合订本\"");
    assert_true(fixing_by_title("\"还款明细\"").is_made);
    assert_false(bound.is_made);
    assert_string_equal(recording_delay_status_colour(&bound), "warn");
}

/* The balance is that of 28 May 2026, 18:00 in Beijing. */
static enum lateness lateness_after(const char *kind, int64_t hours)
{
    struct verify_report report = {.has_entry = true, .has_occurred_at = true};
    uint64_t             late_after_s;
    report.entry.kind = bytes_str(kind);
    report.occurred_at.s = 1779962400;
    report.entry.recorded_at.s = report.occurred_at.s + hours * 3600;
    report.proven_time = report.quorum_time = (uint64_t)report.entry.recorded_at.s + 1;
    return report_lateness(&report, &late_after_s);
}

static void a_closing_balance_is_on_time_until_the_next_day_ends(void **)
{
    assert_int_equal(lateness_after("loan.balance", 29), LATENESS_IN_TIME);
    assert_int_equal(lateness_after("loan.balance", 30), LATENESS_LATE);
    assert_int_equal(lateness_after("case.scan", 29), LATENESS_LATE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bound_scans_are_neither_made_for_the_suit_nor_timely),
        cmocka_unit_test(a_closing_balance_is_on_time_until_the_next_day_ends),
    };
    RUN_TESTS(tests);
}
