#include "app/court/desk/top_n_rows.h"
#include "app/court/desk/suit_list_row.h"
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

static void it_equals_the_beginning_of_a_stable_sort(void **)
{
    const size_t limits[] = {1, 2, 13, 100, ROWS / 2, ROWS - 1, ROWS, SIZE_MAX};
    for (size_t i = 0; i < COUNT_OF(limits); i++) check_first_rows(limits[i]);
}

static void case_numbers_sort_by_their_value(void **)
{
    static const char *const   numbers[] = {"（2026）鲁9902民初1号", "（2026）鲁9902民初9号",
                                            "（2026）鲁9902民初10号", "（2027）鲁9902民初2号"};
    DEFER(buf_fini) struct buf rows = {0};
    struct cached_case_task    last = {.sort_key = ""}, next;
    for (size_t i = 0; i < COUNT_OF(numbers); i++) {
        DEFER(json_unref) json_t *row = json_pack("{s:s}", "case_number", numbers[i]);
        assert_ok(case_task_serialise_for_cache(row, row, &rows));
    }
    for (struct bytes rest = buf_bytes(&rows); cached_case_task_read_next(&rest, &next);
         last = next)
        assert_true(strcmp(last.sort_key, next.sort_key) < 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_equals_the_beginning_of_a_stable_sort),
                                       cmocka_unit_test(case_numbers_sort_by_their_value)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
