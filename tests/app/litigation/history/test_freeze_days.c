#include "app/litigation/history/acts/manual_entries.h"

#include "check.h"

#define ROW       "台账导入（第 1 批第 2 行）"
#define OTHER_ROW "台账导入（第 2 批第 2 行）"
#define ENTRY(constant, text, ...)                                                                 \
    (struct manual_entry)                                                                          \
    {                                                                                              \
        .kind = EVENT_##constant, .first_record = #constant text, .suit = "S", .reason = text,     \
        __VA_ARGS__                                                                                \
    }
#define FROZEN  ENTRY(FILED, ROW "；（2024）鲁9902民初43号；（2024）鲁9902执保43号")
#define APPLIED ENTRY(ENFORCEMENT, ROW "。查明日期后请更正；执行立案日 2024-01-10")

/* Returns how many entries go if a presumed effect and one more entry follow the first two. */
static size_t count_dropped(struct manual_entry filing, struct manual_entry application,
                            struct manual_entry more)
{
    struct manual_entry   all[] = {filing, application, ENTRY(EFFECTIVE, ROW), more};
    struct manual_entries entries = {all, .n = COUNT_OF(all)};
    freeze_days_drop_entries(&(struct loan_facts){0}, &entries);
    return COUNT_OF(all) - entries.n;
}

static void a_freeze_is_no_enforcement(void **)
{
    const struct manual_entry dated = ENTRY(ENFORCEMENT, ROW, .on = {2024, 1, 10});
    assert_int_equal(count_dropped(FROZEN, APPLIED, ENTRY(ACCEPTED, ROW)), 2);
    assert_int_equal(count_dropped(FROZEN, dated, ENTRY(ACCEPTED, ROW)), 2);
    assert_int_equal(count_dropped(FROZEN, APPLIED, ENTRY(DECIDED, "", .on = {2024, 1, 11})), 2);
    assert_int_equal(count_dropped(FROZEN, APPLIED, ENTRY(EFFECTIVE, OTHER_ROW)), 2);
}

static void any_other_sign_keeps_the_enforcement(void **)
{
    const struct manual_entry signs[] = {
        ENTRY(DECIDED, ROW), ENTRY(DECIDED, "", .on = {2024, 1, 10}),
        ENTRY(ENFORCEMENT_NUMBERED, ROW), ENTRY(ENFORCEMENT_ENDED, ""), ENTRY(MEASURE, "")};
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        assert_int_equal(count_dropped(FROZEN, APPLIED, signs[i]), 0);
}

static void only_the_row_with_the_number_is_meant(void **)
{
    const struct manual_entry more = ENTRY(ACCEPTED, ROW),
                              typed = ENTRY(ENFORCEMENT, "", .on = {2024, 1, 10}),
                              later = ENTRY(ENFORCEMENT, OTHER_ROW, .on = {2024, 1, 10});
    assert_int_equal(count_dropped(ENTRY(FILED, ROW), APPLIED, more), 0);
    assert_int_equal(count_dropped(FROZEN, typed, more), 0);
    assert_int_equal(count_dropped(FROZEN, later, more), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_freeze_is_no_enforcement),
        cmocka_unit_test(any_other_sign_keeps_the_enforcement),
        cmocka_unit_test(only_the_row_with_the_number_is_meant),
    };
    RUN_TESTS(tests);
}
