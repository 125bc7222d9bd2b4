/* The rows of a history, in words. JSON is written with ' for ". */
#include "app/litigation/deadline/calculate_loan_deadlines.h"

#include "app/litigation/history_fixture.h"
#include "app/litigation/life_fixture.h"

static const char life_text[] =
    "{'parties':[{'key':'G','name':'周建'}],'things':[{'key':'T','name':'望海街1号房产'}],"
    "'events':[{'event':'lent','on':'2023-01-01','note':'JJ-1','until':'2023-12-01'},"
    "{'event':'missed','on':'2023-12-01','note':'JJ-1'},"
    "{'event':'guarantee','on':'2023-01-01','party':'G','mode':'joint'},"
    "{'event':'mortgage','on':'2023-01-01','thing':'T'},"
    "{'event':'filed','on':'2026-11-20','suit':'S','parties':['B']},"
    "{'event':'hearing','on':'2026-12-01','suit':'S','until':'2027-01-12','time':'09:00'}]}";

static void assert_said(const struct loan_event *more, enum deadline_code code,
                        const char *expected)
{
    DEFER(loan_history_free) struct loan_history  *history = history_of_quoted(life_text);
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    DEFER(buf_fini) struct buf                     says = {0};
    assert_ok(deadline_rows_calculate(history, day_of_text("2026-12-22"), more, &rows));
    const struct deadline *row = deadline_rows_find(&rows, code, NULL);
    if (row != NULL) assert_ok(deadline_describe(row, &says));
    assert_ok(buf_add_byte(&says, 0));
    assert_string_equal((const char *)says.p, expected);
}

static void a_row_names_whom_and_what_it_is_about(void **)
{
    assert_said(NULL, LAST_DAY_GUARANTEE,
                "保证人周建对借据JJ-1的保证期间：按2024年6月1日办理（另有观点认为此后仍未届满）");
    assert_said(NULL, LAST_DAY_MORTGAGE,
                "借据JJ-1项下望海街1号房产的抵押权行使期间："
                "现由诉讼或执行程序维持；如撤诉或被驳回，按2026年12月1日办理");
    assert_said(NULL, LAST_DAY_HEARING, "开庭：2027年1月12日 09:00");
    assert_said(NULL, LAST_DAY_ACCEPT, "立案期限：至2026年11月27日为止");
}

static void further_events_count_as_if_they_had_happened(void **)
{
    const struct loan_event withdrawn = {EVENT_WITHDRAWN, {2026, 12, 10}, .suit = BYTES_LIT("S")};
    assert_said(&withdrawn, LAST_DAY_LIMITATION,
                "借据JJ-1的诉讼时效：按2026年12月1日办理（另有观点认为至2029年12月10日）");
    assert_said(&withdrawn, LAST_DAY_HEARING, "");
}

static void a_long_life_with_long_names_is_counted(void **)
{
    DEFER(loan_history_free) struct loan_history  *history = history_of_quoted(life_text);
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    char                                           name[101];
    (void)snprintf(name, sizeof name, "%0100d", 7);
    for (int i = 0; i < 11000; i++)
        loan_event_list_add(
            &history->events,
            (struct loan_event){EVENT_PAID, {2024, 1, 1}, .party = bytes_str(name)});
    assert_ok(deadline_rows_calculate(history, day_of_text("2026-12-22"), NULL, &rows));
    assert_int_equal(rows.n, 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_row_names_whom_and_what_it_is_about),
        cmocka_unit_test(further_events_count_as_if_they_had_happened),
        cmocka_unit_test(a_long_life_with_long_names_is_counted)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
