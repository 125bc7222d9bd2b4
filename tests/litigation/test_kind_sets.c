/* The sets of docket codes, loan events and filing tasks have room for members that are yet to be
 * added. Each test sends the highest member through the functions and structs that take a set. */
#include "litigation/case_docket.h"
#include "litigation/daily_todo_list.h"
#include "litigation/deadline/deadline_rule.h"
#include "litigation/loan_event.h"
#include "check.h"

static void a_docket_code_beyond_64_is_found(void **)
{
    struct docket_entry entries[] = {{.code = 127}, {.code = 63}};
    const struct docket docket = {.entries = entries, .n = COUNT_OF(entries)};
    assert_ptr_equal(docket_find_last_entry(&docket, DOCKET_BIT_OF(127), 0), &entries[0]);
    assert_int_equal(docket_count_entries(&docket, DOCKET_BIT_OF(63)), 1);
    assert_int_equal(docket_count_entries(&docket, DOCKET_ANY_CODE), 2);
}

static void a_loan_event_beyond_64_is_found(void **)
{
    const struct loan_event    high = {.kind = 127}, low = {.kind = 63};
    const struct deadline_rule rule = {.begins = ON_KIND(127), .ends = ON_ANY};
    assert_true(loan_event_kind_is_in(&high, rule.begins));
    assert_false(loan_event_kind_is_in(&low, rule.begins));
    assert_true(loan_event_kind_is_in(&high, rule.ends));
}

static void a_filing_task_beyond_32_is_not_taken_for_another(void **)
{
    const struct date      today = {2026, 12, 21};
    struct suit_todo_input suit = {
        .suit = SUIT_APPROVED, .is_filed = true, .told = FILING_TASK_BIT_OF(32 + FILING_TASK_FEE)};
    assert_true(suit.told != 0);
    assert_int_equal(daily_todo_kinds_of_suit(&suit, DAY_OFFICER, today) & DAY_BIT(DAY_FEE), 0);
    suit.told |= FILING_TASK_BIT(FEE);
    assert_true(daily_todo_kinds_of_suit(&suit, DAY_OFFICER, today) & DAY_BIT(DAY_FEE));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_docket_code_beyond_64_is_found),
        cmocka_unit_test(a_loan_event_beyond_64_is_found),
        cmocka_unit_test(a_filing_task_beyond_32_is_not_taken_for_another),
    };
    RUN_TESTS(tests);
}
