#include "app/court/desk/top_n_rows.h"
#include "check.h"
#include "host/json_ref.h"

enum { ROWS = 500, ORDERS = 41 };

static uint8_t order_of(int row)
{
    return (uint8_t)((row * 17 + 30) % ORDERS);
}

static void check_first_rows(size_t max)
{
    DEFER(top_n_rows_fini) struct top_n_rows list = {.max = max};
    DEFER(json_unref) json_t                *expected = json_array();
    for (int row = 0; row < ROWS; row++) {
        const uint8_t order[] = {order_of(row)};
        char          json[16];
        (void)snprintf(json, sizeof json, "[%d]", row);
        assert_ok(top_n_rows_add(&list, BYTES_OF(order), bytes_str(json)));
    }
    for (int order = 0; order < ORDERS; order++)
        for (int row = 0; row < ROWS; row++)
            if (order_of(row) == order && json_array_size(expected) < max)
                assert_int_equal(json_array_append_new(expected, json_pack("[i]", row)), 0);
    DEFER(json_unref) json_t *got = top_n_rows_json(&list);
    assert_int_equal(json_integer_value(json_object_get(got, "total")), ROWS);
    assert_true(json_equal(json_object_get(got, "rows"), expected));
}

static void it_equals_the_beginning_of_a_stable_sort(void **state)
{
    (void)state;
    const size_t limits[] = {1, 2, 13, 100, ROWS / 2, ROWS - 1, ROWS, SIZE_MAX};
    for (size_t i = 0; i < COUNT_OF(limits); i++) check_first_rows(limits[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_equals_the_beginning_of_a_stable_sort)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
