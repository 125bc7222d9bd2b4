/* The range for a contract's penalty rate depends on the contract's day, and a doubtful business
 * scope is dropped. */
#include "document/recognition/ocr_field_validation.h"

#include "check.h"
#include "document/recognition/recognition.h"
#include "host/json_ref.h"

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

static void the_range_binds_only_earlier_contracts(void **)
{
    assert_true(is_penalty_rate_flagged("2027-03-20", "3", "6"));
    assert_true(is_penalty_rate_flagged("", "3", "6"));
    assert_false(is_penalty_rate_flagged("2027-03-21", "3", "6"));
    assert_true(is_penalty_rate_flagged("2027-03-21", "3", "0.6"));
}

static void every_decimal_counts(void **)
{
    assert_false(is_penalty_rate_flagged("2026-01-01", "7.1775", "10.76625"));
    assert_true(is_penalty_rate_flagged("2026-01-01", "7.1775", "10.766251"));
}

static void only_a_doubtful_business_scope_is_dropped(void **)
{
    DEFER(json_unref) json_t *result =
        json_pack("{s:[{s:s,s:s},{s:s,s:s},{s:s}]}", "fields", "name", "名称", "check", "模糊",
                  "name", "经营范围", "check", "模糊", "name", "经营范围");
    recognition_drop_doubtful_scope(result);
    const json_t *fields = json_object_get(result, "fields");
    assert_int_equal(json_array_size(fields), 2);
    assert_true(recognition_field_is_confident(json_array_get(fields, 1)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_range_binds_only_earlier_contracts),
                                       cmocka_unit_test(every_decimal_counts),
                                       cmocka_unit_test(only_a_doubtful_business_scope_is_dropped)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
