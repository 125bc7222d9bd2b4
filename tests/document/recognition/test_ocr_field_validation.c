/* The range for a contract's penalty rate depends on the contract's day. */
#include "document/recognition/ocr_field_validation.h"

#include "check.h"

static bool is_penalty_rate_flagged(const char *start, const char *rate, const char *penalty_rate)
{
    const char *const       texts[] = {penalty_rate, rate, start};
    struct recognised_field fields[] = {{BYTES_LIT("罚息年利率"), .format = VALUE_RATE},
                                        {BYTES_LIT("年利率"), .format = VALUE_RATE},
                                        {BYTES_LIT("起始日"), .format = VALUE_DATE}};
    for (size_t i = 0; i < COUNT_OF(fields); i++) {
        fields[i].region.confidence = 100;
        assert_ok(buf_add_str(&fields[i].text, texts[i]));
    }
    assert_ok(recognised_fields_flag_invalid_or_doubtful(fields, COUNT_OF(fields),
                                                         (struct date){2027, 6, 1}));
    const bool is_flagged = fields->review_reason.n > 0;
    for (size_t i = 0; i < COUNT_OF(fields); i++) recognised_field_fini(&fields[i]);
    return is_flagged;
}

static void the_range_binds_only_earlier_contracts(void **state)
{
    (void)state;
    assert_true(is_penalty_rate_flagged("2027-03-20", "3", "6"));
    assert_true(is_penalty_rate_flagged("", "3", "6"));
    assert_false(is_penalty_rate_flagged("2027-03-21", "3", "6"));
    assert_true(is_penalty_rate_flagged("2027-03-21", "3", "0.6"));
}

static void every_decimal_counts(void **state)
{
    (void)state;
    assert_false(is_penalty_rate_flagged("2026-01-01", "7.1775", "10.76625"));
    assert_true(is_penalty_rate_flagged("2026-01-01", "7.1775", "10.766251"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_range_binds_only_earlier_contracts),
                                       cmocka_unit_test(every_decimal_counts)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
