/* Rows of the to-do page that join many cases, and their totals. */
#include "api/litigation/lists/todo_kind_rows.h"

#include "api/litigation/lists/todo_fixture.h"

static const char *day_from_today(int days)
{
    static char text[DATE_TEXT_SIZE];
    return date_encode(date_of_days(date_to_days(w.today) + days), text);
}

/* Its limitation period ends in so many days, or on the working day after. */
static void give_limitation(int n, int days)
{
    w.today.year -= 3;
    give_loan(n, day_from_today(days), "");
    w.today.year += 3;
}

/* The court received it so many days ago, and has not answered. */
static void give_unanswered_case(int n, int days)
{
    char filed[128];
    (void)snprintf(filed, sizeof filed, ",{'event':'filed','on':'%s','suit':'S%d','parties':['B']}",
                   day_from_today(-days), n);
    give_loan(n, "2025-06-01", filed);
    give_suit(n, SUIT_DROPPED);
}

static const json_t *row_at(const json_t *page, size_t index)
{
    return json_array_get(json_object_get(page, "duties"), index);
}

static void reminders_of_one_kind_are_one_row(void **)
{
    for (int n = 3; n <= 42; n++) give_unanswered_case(n, 7 * n);
    w.order = TODOS_BY_KIND;
    CHECK_PAGE(&w.yu, SHOW_ALL, "reminder accept 40 件 2026-03-10 2026-12-08 40000.00\n", "stake",
               "code", "who", "on", "last_on", "amount");
    assert_non_null(strstr(page_lines(&w.yu, SHOW_ALL, (const char *[]){"says", NULL}),
                           "法院的期限已过，尚无进展"));
}

static void a_few_rights_keep_their_names_but_two_reminders_do_not(void **)
{
    w.order = TODOS_BY_KIND;
    give_unanswered_case(20, 21);
    give_unanswered_case(21, 28);
    static const int days[] = {1, 2, 3, 7, 8};
    for (int i = 0; i < 5; i++) give_limitation(3 + i, days[i]);
    CHECK_PAGE(&w.yu, SHOW_ALL, "店3\n店4\n店5\n店6\n店7\n2 件\n", "who");
    give_limitation(8, 21);
    CHECK_PAGE(&w.yu, SHOW_ALL, "6 件 2026-12-23 2027-01-12 red\n2 件 2026-12-01 2026-12-08 -\n",
               "who", "on", "last_on", "level");
}

static void a_joined_row_hides_neither_today_nor_another_kind(void **)
{
    w.order = TODOS_BY_KIND;
    for (int n = 3; n <= 8; n++) give_limitation(n, n % 2 == 0 ? 2 : 21);
    for (int n = 9; n <= 14; n++) give_limitation(n, -7 * n);
    give_limitation(15, 0);
    GIVE_CASE(16, "青棠区法院", HEARING("2026-12-28", "09:00"));
    CHECK_PAGE(&w.yu, SHOW_ALL,
               "today limitation 店15\nright limitation 6 件\nright hearing 店16\n"
               "work sue 6 笔逾期贷款可起诉\nwork limitation 6 件\n",
               "stake", "code", "who");
}

static void the_key_of_a_row_selects_its_cases_while_any_is_left(void **)
{
    w.order = TODOS_BY_KIND;
    for (int n = 3; n <= 5; n++) give_unanswered_case(n, 7 * n);
    give_limitation(6, 2);
    struct todo_display_options v = VIEW(SHOW_ALL);
    DEFER(json_unref) json_t   *page = page_in_view(&w.yu, v);
    v.only_key = v.expanded_row_key = json_member_str(row_at(page, 1), "key");
    DEFER(json_unref) json_t *three = page_in_view(&w.yu, v);
    const json_t             *loans = json_object_get(row_at(three, 0), "loans");
    assert_null(row_at(three, 1));
    assert_int_equal(json_array_size(loans), 3);
    assert_string_equal(json_member_str(json_array_get(loans, 0), "loan"), "L5");
    assert_null(json_object_get(json_array_get(loans, 0), "last_on"));

    loan_history_free(&w.lives[3]);
    loan_history_free(&w.lives[5]);
    DEFER(json_unref) json_t *one = page_in_view(&w.yu, v);
    assert_string_equal(json_member_str(row_at(one, 0), "loan"), "L4");
    assert_null(row_at(one, 1));
}

/* The days of the loans from 20 on are doubtful, which gives their items another wording. */
static json_t *page_with_doubts(const char *only_key)
{
    DEFER(todo_list_fini) struct todo_list l;
    struct todo_display_options            v = VIEW(SHOW_ALL);
    json_t                                *page = json_object();
    v.only_key = only_key;
    read_list(&w.yu, &l);
    for (size_t i = 0; i < todo_list_size(&l); i++)
        todo_list_at(&l, i)->is_doubtful = todo_list_at(&l, i)->loan_id >= 20;
    assert_ok(dashboard_add_todos_to_json(&l, &v, page));
    return page;
}

static void a_row_of_one_day_opens_no_case_of_another_row(void **)
{
    w.order = TODOS_BY_KIND;
    for (int n = 3; n <= 8; n++) give_limitation(n, n % 2 == 0 ? 2 : 21);
    give_limitation(20, 2);
    give_limitation(21, 2);
    DEFER(json_unref) json_t *page = page_with_doubts(NULL);
    assert_string_equal(json_member_str(row_at(page, 1), "who"), "2 件");
    assert_null(json_object_get(row_at(page, 1), "last_on"));
    DEFER(json_unref) json_t *opened = page_with_doubts(json_member_str(row_at(page, 1), "key"));
    assert_string_equal(json_member_str(row_at(opened, 0), "who"), "2 件");
    assert_null(row_at(opened, 1));
}

#define FROZEN(thing, until)                                                                       \
    "'event':'preserved','thing':'" thing "','kind':'deposit','until':'" until "'"

static void a_total_counts_each_debt_once_and_names_what_it_omits(void **)
{
    w.order = TODOS_BY_KIND;
    for (int n = 3; n <= 5; n++)
        GIVE_CASE(n, "", FROZEN("T", "2027-01-18"), FROZEN("U", "2027-01-20"));
    DEFER(json_unref) json_t *known = page_in_view(&w.yu, VIEW(SHOW_ALL));
    assert_null(json_object_get(row_at(known, 0), "amount_omits"));
    w.stopped_loan = 4;
    CHECK_PAGE(&w.yu, SHOW_ALL, "renew 3 件，共 6 项 2000.00\n", "code", "who", "amount");
    for (w.order = TODOS_BY_DAY; w.order <= TODOS_BY_KIND; w.order++) {
        DEFER(json_unref) json_t *page = page_in_view(&w.yu, VIEW(SHOW_ALL));
        assert_int_equal(json_member_int(row_at(page, 0), "amount_omits"), 1);
    }
}

#define JOINT(key, months)                                                                         \
    ",{'event':'guarantee','on':'2019-01-02','party':'" key "','mode':'joint'," months "}"

static void a_loan_with_two_items_in_a_row_gets_its_letters_once(void **)
{
    w.order = TODOS_BY_KIND;
    w.today = (struct date){2027, 1, 31};
    for (int n = 3; n <= 5; n++)
        give_loan(n, "2026-08-01", JOINT("G", "'months':6") JOINT("H", "'months':7"));
    CHECK_PAGE(&w.yu, SHOW_ALL,
               "3 件，共 6 项 /notices?loans=L3,L4,L5&kind=guarantor\n"
               "3 笔逾期贷款可起诉 /suits?view=ready\n",
               "who", "to");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_BANK(reminders_of_one_kind_are_one_row),
        WITH_BANK(a_few_rights_keep_their_names_but_two_reminders_do_not),
        WITH_BANK(a_joined_row_hides_neither_today_nor_another_kind),
        WITH_BANK(the_key_of_a_row_selects_its_cases_while_any_is_left),
        WITH_BANK(a_row_of_one_day_opens_no_case_of_another_row),
        WITH_BANK(a_total_counts_each_debt_once_and_names_what_it_omits),
        WITH_BANK(a_loan_with_two_items_in_a_row_gets_its_letters_once),
    };
    RUN_TESTS(tests);
}
