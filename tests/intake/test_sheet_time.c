/* However people, spreadsheets and databases write a day or time, it is read as the same one; what
 * is lost, or could mean two, is not read. */
#include "intake/sheet_time.h"

#include <stdio.h>

#include "base/date.h"
#include "check.h"

enum { ROUNDS = 20000 };

static uint64_t seed = 20261221;

static uint64_t random_below(uint64_t limit)
{
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (seed >> 11) % limit;
}

static void expect(enum sheet_time form, const char *cell, const char *want)
{
    uint8_t      room[80];
    struct arena arena = {room, 0, sizeof room};
    struct bytes text = bytes_str(cell);
    assert_ok(sheet_time_read(form, &text, &arena));
    if (!bytes_eq(text, bytes_str(want)))
        fail_msg("seed %llu: %s gave %.*s instead of %s", (unsigned long long)seed, cell,
                 (int)text.n, (const char *)text.p, want);
}

static void every_day_reads_as_the_same_one(void **state)
{
    static const char *const forms[] = {"%d/%d/%d",     "%d-%d-%d",        "%d.%d.%d",
                                        "%d年%d月%d日", "%d-%02d-%02d",    "%d%02d%02d",
                                        "%d/%02d/%02d", "%d年%02d月%02d日"};
    (void)state;
    for (int i = 0; i < ROUNDS; i++) {
        const struct date d = date_of_days((int64_t)random_below(47000));
        const int         hour = (int)random_below(24), minute = (int)random_below(60),
                          second = (int)random_below(60);
        char              want[40], cell[64];
        (void)date_encode(d, want);
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
        int n =
            snprintf(cell, sizeof cell, forms[(size_t)i % COUNT_OF(forms)], d.year, d.month, d.day);
#pragma GCC diagnostic pop
        expect(SHEET_TIME_DAY, cell, want);
        (void)snprintf(cell + n, sizeof cell - (size_t)n, " %d:%02d:%02d", hour, minute, second);
        (void)snprintf(want + 10, sizeof want - 10, " %02d:%02d:%02d", hour, minute, second);
        expect(SHEET_TIME_MOMENT, cell, want);
        if (second == 0) {
            (void)snprintf(cell + n, sizeof cell - (size_t)n, " %d:%02d", hour, minute);
            expect(SHEET_TIME_MOMENT, cell, want);
        }
    }
}

/* All of them are half past nine, and a quarter of a minute. */
static void one_time_in_many_words(void **)
{
    static const char *const cells[] = {
        "2026-03-05 09:30:15",
        "2026-03-05T09:30:15",
        "2026年3月5日 9时30分15秒",
        "2026年3月5日9点30分15秒",
        "2026 年 3 月 5 日 上午 9 时 30 分 15 秒",
        "二〇二六年三月五日 九时三十分十五秒",
        "2026年3月5号 上午9:30:15",
        "2026/3/5 上午 9:30:15",
        "2026/3/5 9:30:15 AM",
        "2026年3月5日 星期四 9:30:15",
        "2026/3/5（周四）9:30:15",
        "20260305093015",
        "20260305 093015",
        "20260305 09:30:15",
        "2026-03-05-09.30.15.000000",
        "2026-03-05 09:30:15.000",
        "2026－03－05　09：30：15",
        "2026。3。5 9:30:15",
    };
    for (size_t i = 0; i < COUNT_OF(cells); i++) {
        expect(SHEET_TIME_MOMENT, cells[i], "2026-03-05 09:30:15");
        assert_false(sheet_time_lacks_seconds(bytes_str(cells[i])));
    }
}

static void parts_of_the_day(void **)
{
    static const char *const cells[][2] = {
        {"2026/3/5 下午 3:30:15", "2026-03-05 15:30:15"},
        {"2026/3/5 3:30:15 PM", "2026-03-05 15:30:15"},
        {"2026/3/5 下午 15:30:15", "2026-03-05 15:30:15"},
        {"2026/3/5 下午 12:30:15", "2026-03-05 12:30:15"},
        {"2026/3/5 12:30:15 AM", "2026-03-05 00:30:15"},
        {"2026/3/5 12:30:15 PM", "2026-03-05 12:30:15"},
        {"2026/3/5 凌晨 0:30:15", "2026-03-05 00:30:15"},
        {"2026/3/5 中午 12:30:15", "2026-03-05 12:30:15"},
        {"2026/3/5 晚上 8:30:15", "2026-03-05 20:30:15"},
        {"2026年3月5日 下午3点半", "2026-03-05 15:30:00"},
        {"2026年3月5日 9点整", "2026-03-05 09:00:00"},
        {"2026-03-05-09.30.15.123456", "2026-03-05 09:30:15.123456"},
    };
    for (size_t i = 0; i < COUNT_OF(cells); i++)
        expect(SHEET_TIME_MOMENT, cells[i][0], cells[i][1]);
}

static void days_in_words(void **)
{
    static const char *const cells[] = {
        "2026年3月5日",       "二〇二六年三月五日", "2026年3月5日 星期四",
        "2026－3－5",         "2026—03—05",         "2026. 3. 5",
        "2026-03-05 0:00:00", "20260305",           "2026年3月5号"};
    for (size_t i = 0; i < COUNT_OF(cells); i++) expect(SHEET_TIME_DAY, cells[i], "2026-03-05");
    expect(SHEET_TIME_DAY, "二〇二六年十二月二十日", "2026-12-20");
    expect(SHEET_TIME_DAY, "二〇二六年十月十五日", "2026-10-15");
    expect(SHEET_TIME_DAY, "二〇二六年十一月二十一日", "2026-11-21");
}

static void what_two_people_read_differently(void **)
{
    static const char *const cells[] = {"2026/3/5 上午 12:30:15",
                                        "2026/3/5 晚上 12:30:15",
                                        "2026/3/5 上午 15:30:15",
                                        "2026/3/5 星期五 9:30:15",
                                        "2026.3.5 9.30",
                                        "2026/3/5 9:30:15 左右",
                                        "2026年3月 9:30:15",
                                        "26年3月5日 9:30:15",
                                        "2026年二二十月5日 9:30:15",
                                        "2026/3/5 9:30:15 10:00",
                                        "2026/3/5 9",
                                        "",
                                        "约2026/3/5 9:30:15",
                                        "2026/3/5 9:3:15",
                                        "2026-03-05T09:30:15Z"};
    for (size_t i = 0; i < COUNT_OF(cells); i++) expect(SHEET_TIME_MOMENT, cells[i], cells[i]);
}

static void seconds_that_are_missing(void **)
{
    static const char *const cells[] = {"2026/3/5 9:30", "202603050930", "2026年3月5日 9时30分",
                                        "2026年3月5日 ９：３０"};
    for (size_t i = 0; i < COUNT_OF(cells); i++) {
        expect(SHEET_TIME_MOMENT, cells[i], "2026-03-05 09:30:00");
        assert_true(sheet_time_lacks_seconds(bytes_str(cells[i])));
    }
    assert_false(sheet_time_lacks_seconds(BYTES_LIT("2026/3/5")));
}

static void what_is_lost_is_not_guessed(void **)
{
    static const struct {
        const char      *cell;
        enum cell_defect trap;
    } rows[] = {
        {"05/03/2024", CELL_DATE_ORDER},
        {"3/5/26", CELL_DATE_ORDER},
        {"45356", CELL_DATE_SERIAL},
        {"45356.39583", CELL_DATE_SERIAL},
        {"30:15.0", CELL_TIME_PART},
        {"9:30", CELL_TIME_PART},
        {"2026/3/5", CELL_TIME_PART},
        {"3月5日", CELL_NONE},
        {"12345", CELL_NONE},
        {"2026/3", CELL_NONE},
        {"2026/3-5", CELL_NONE},
        {"2026/3/5 25", CELL_NONE},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        expect(SHEET_TIME_MOMENT, rows[i].cell, rows[i].cell);
        assert_int_equal(sheet_time_trap(SHEET_TIME_MOMENT, bytes_str(rows[i].cell)), rows[i].trap);
    }
    expect(SHEET_TIME_DAY, "2026/3/5 0:00", "2026-03-05");
    expect(SHEET_TIME_DAY, "2026/3/5 9:30", "2026/3/5 9:30");
    assert_int_equal(sheet_time_trap(SHEET_TIME_DAY, BYTES_LIT("2026/3/5")), CELL_NONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_day_reads_as_the_same_one),
        cmocka_unit_test(one_time_in_many_words),
        cmocka_unit_test(parts_of_the_day),
        cmocka_unit_test(days_in_words),
        cmocka_unit_test(what_two_people_read_differently),
        cmocka_unit_test(seconds_that_are_missing),
        cmocka_unit_test(what_is_lost_is_not_guessed),
    };
    RUN_TESTS(tests);
}
