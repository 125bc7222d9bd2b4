/* Rows for whoever mends them: as they stand in the file, found by their line, and written so that
 * a spreadsheet runs none of their cells. */
#include "intake/raw_batch_rows.h"

#include "check.h"

static const struct bytes ignored[] = {{(const uint8_t *)"note", 4}};

static struct mapping mapping_of(enum row_format format, const char *delimiter)
{
    return (struct mapping){.format = format,
                            .delimiter = bytes_str(delimiter),
                            .charset = CHARSET_UTF8,
                            .event_header = BYTES_LIT("event"),
                            .ignored_n = 1,
                            .ignored = ignored};
}

static void expect_rows(const struct raw_batch_row *row, size_t n, const char *last)
{
    assert_int_equal(row->n, n);
    if (n > 0) assert_true(bytes_eq(row->cells[n - 1], bytes_str(last)));
}

static void rows_are_found_by_their_line(void **)
{
    const struct mapping m = mapping_of(ROWS_CSV, ",");
    const struct bytes   content = BYTES_LIT("event,note\r\nE1,a\r\nE2,\"b\nc\"\r\nE3,d\r\nE4,\"e");
    struct raw_batch_row_reader *r = NULL;
    const struct raw_batch_row  *row;
    assert_ok(raw_batch_rows_open(&m, content, &r, &row));
    expect_rows(row, 2, "note");
    assert_ok(raw_batch_rows_find_by_line(r, 3, &row));
    expect_rows(row, 2, "b\nc");
    assert_ok(raw_batch_rows_find_by_line(r, 5, &row)); /* behind a row of two lines */
    expect_rows(row, 2, "d");
    assert_ok(raw_batch_rows_find_by_line(r, 6, &row));
    expect_rows(row, 0, ""); /* its quote does not close */
    assert_int_equal(raw_batch_rows_find_by_line(r, 7, &row), GZ_MISSING);
    raw_batch_rows_close(&r);
}

/* Excel leaves the last delimiters out. In a last row that was perhaps cut off they may be missing,
 * and so may be what stood behind them. */
static void rows_of_a_spreadsheet_are_as_wide_as_its_head(void **)
{
    for (int saved = 0; saved < 2; saved++) {
        struct mapping               m = mapping_of(ROWS_CSV, ",");
        const struct bytes           content = BYTES_LIT("event,a,note\nE1,a\n1,2,3,4\nE2,b");
        struct raw_batch_row_reader *r = NULL;
        const struct raw_batch_row  *row;
        m.spreadsheet = saved == 1;
        assert_ok(raw_batch_rows_open(&m, content, &r, &row));
        assert_ok(raw_batch_rows_find_by_line(r, 2, &row));
        expect_rows(row, m.spreadsheet ? 3 : 2, m.spreadsheet ? "" : "a");
        assert_ok(raw_batch_rows_find_by_line(r, 3, &row));
        expect_rows(row, 4, "4");
        assert_ok(raw_batch_rows_find_by_line(r, 4, &row));
        expect_rows(row, 2, "b");
        raw_batch_rows_close(&r);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_are_found_by_their_line),
        cmocka_unit_test(rows_of_a_spreadsheet_are_as_wide_as_its_head),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
