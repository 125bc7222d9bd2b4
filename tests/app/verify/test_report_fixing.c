/* What a certificate alone says about the age of an exhibit. */
#include "app/verify/report_fixing.h"

#include "check.h"

static struct fixing fixing_of_exhibit(const char *title)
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
    const struct fixing bound = fixing_of_exhibit("\"扫描件合订本\"");
    assert_true(fixing_of_exhibit("\"还款明细\"").is_made);
    assert_false(bound.is_made);
    assert_string_equal(recording_delay_status_colour(&bound), "warn");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bound_scans_are_neither_made_for_the_suit_nor_timely),
    };
    RUN_TESTS(tests);
}
