/* Which result of a comparison the status goes on telling of. */
#include "app/evidence/reconcile.h"
#include "check.h"

static struct reconcile_result comparison_result(enum reconcile_extent extent, size_t silent,
                                                 uint64_t differences, uint64_t overdue)
{
    return (struct reconcile_result){.extent = extent,
                                     .witnesses = 3,
                                     .silent = silent,
                                     .differences = differences,
                                     .overdue = overdue};
}

static bool differs_after(struct reconcile_memory *m, struct reconcile_result r)
{
    reconcile_remember(m, &r);
    assert_true(m->has_last);
    assert_int_equal(m->last.differences, r.differences);
    return m->has_differing;
}

static void a_difference_is_told_until_all_was_looked_at_again(void **)
{
    struct reconcile_memory m = {0};
    assert_false(differs_after(&m, comparison_result(RECONCILE_SAMPLE, 0, 0, 0)));
    assert_true(differs_after(&m, comparison_result(RECONCILE_FULL, 0, 2, 0)));
    assert_true(
        differs_after(&m, comparison_result(RECONCILE_SAMPLE, 0, 0, 0))); /* may have missed it */
    assert_true(
        differs_after(&m, comparison_result(RECONCILE_FULL, 1, 0, 0))); /* it may lie there */
    assert_int_equal(m.differing.differences, 2);
    assert_false(differs_after(&m, comparison_result(RECONCILE_FULL, 0, 0, 0)));
}

/* The courts were away for long: over once they have cosigned, whatever is compared next. */
static void what_is_overdue_is_told_by_the_newest_alone(void **)
{
    struct reconcile_memory m = {0};
    assert_false(differs_after(&m, comparison_result(RECONCILE_SAMPLE, 2, 1, 1)));
    assert_true(differs_after(&m, comparison_result(RECONCILE_SAMPLE, 2, 2, 1)));
}

static void without_any_court_nothing_was_compared_with_them(void **)
{
    struct reconcile_result r = comparison_result(RECONCILE_FULL, 3, 0, 0);
    assert_true(reconcile_was_alone(&r));
    r.silent = 2;
    assert_false(reconcile_was_alone(&r));
    r.witnesses = r.silent = 0;
    assert_false(reconcile_was_alone(&r));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_difference_is_told_until_all_was_looked_at_again),
        cmocka_unit_test(what_is_overdue_is_told_by_the_newest_alone),
        cmocka_unit_test(without_any_court_nothing_was_compared_with_them),
    };
    RUN_TESTS(tests);
}
