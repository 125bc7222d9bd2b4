/* The rules of the day: how a suit stands goes in, what a person reads comes out. */
#include "litigation/daily_todo_list.h"

#include <stdio.h>

#include "litigation/case/filed_suit_progress.h"
#include "check.h"

static const struct date today = {2026, 12, 21}; /* a Monday */

static struct date day_of(int d)
{
    return date_of_days(date_to_days(today) + d);
}

/* "due fee 2 2026-12-21 700.00 A": group, kind, cases, date, amount, the most urgent one. */
static void write_list(const struct daily_todo_list *l, char *out, size_t size)
{
    static const char *const groups[] = {"due", "week", "open", "later"};
    size_t                   n = 0;
    out[0] = 0;
    for (size_t i = 0; i < l->n; i++) {
        const struct daily_todo_group *t = &l->tasks[i];
        char                           date[DATE_TEXT_SIZE], money[MONEY_TEXT_SIZE];
        n += (size_t)snprintf(out + n, size - n, "%s %s %zu %s %s %.*s\n", groups[t->urgency],
                              daily_todo_api_name(t->kind), t->tasks_n,
                              date_encode(t->due.year != 0 ? t->due : t->waiting_since, date),
                              money_encode(t->amount, money), (int)t->first_suit_reference.n,
                              t->first_suit_reference.p);
    }
}

static void check_day(const struct suit_todo_input *cases, size_t n, enum daily_todo_staff_role who,
                      const char *wanted)
{
    struct daily_todo_list l = {0};
    char                   text[2048];
    for (size_t i = 0; i < n; i++) daily_todo_add_suit_tasks(&cases[i], who, today, &l);
    write_list(&l, text, sizeof text);
    assert_string_equal(text, wanted);
}

#define SUIT(name, how, ...)                                                                       \
    {.reference = BYTES_LIT(name),                                                                 \
     .suit = SUIT_##how,                                                                           \
     .drafted_on = {2026, 12, 18},                                                                 \
     .approved_on = {2026, 12, 20},                                                                \
     .told_on = {2026, 12, 19},                                                                    \
     .total = {100000},                                                                            \
     __VA_ARGS__}
#define TOLD(task) .is_filed = true, .told = FILING_TASK_BIT(task)

static void what_follows_decides_the_order(void **)
{
    const struct suit_todo_input cases[] = {
        SUIT("A", APPROVED), /* came first, and can wait */
        SUIT("B", RETURNED),
        SUIT("C", APPROVED, TOLD(SUPPLEMENT_DUE), .supplement_due = day_of(2)),
        SUIT("D", APPROVED, TOLD(FEE), .fee_due = day_of(0), .fee = {30000}),
        SUIT("E", APPROVED, TOLD(FEE), .fee_due = day_of(-1), .fee = {40000}),
        SUIT("F", APPROVED, TOLD(FEE), .fee_due = day_of(7), .fee = {100}),
        SUIT("G", APPROVED, TOLD(FEE), .fee_due = day_of(8), .fee = {200}),
        SUIT("H", APPROVED, TOLD(RETURNED)),
        SUIT("I", APPROVED, .is_filed = true, .is_delivery_unknown = true),
    };
    check_day(cases, COUNT_OF(cases), DAY_OFFICER,
              "due fee 2 2026-12-20 700.00 E\n"
              "week fee 1 2026-12-28 1.00 F\n"
              "week supplement 1 2026-12-23 1000.00 C\n"
              "open stopped 1 2026-12-19 1000.00 H\n"
              "open hand_in 1 2026-12-20 1000.00 A\n"
              "open revise 1 2026-12-18 1000.00 B\n"
              "open unknown 1 2026-12-19 1000.00 I\n"
              "later fee 1 2026-12-29 2.00 G\n");
}

static void each_sees_what_he_can_do(void **)
{
    const struct suit_todo_input cases[] = {
        SUIT("A", DRAFTED),
        SUIT("B", DRAFTED, .is_drafted_by_user = true), /* somebody else approves it */
        SUIT("C", DRAFTED, .is_blocked_by_screening = true),
        SUIT("D", APPROVED),
        SUIT("E", DROPPED, TOLD(FILED_THOUGH_DROPPED)),
        /* Mended for the court: the reviewer has the court's time. */
        SUIT("F", DRAFTED, TOLD(SUPPLEMENT_DUE), .supplement_due = day_of(0),
             .filing_due = day_of(0)),
    };
    check_day(cases, COUNT_OF(cases), DAY_REVIEWER,
              "due approve 1 2026-12-21 1000.00 F\n"
              "open taken_though_dropped 1 2026-12-19 1000.00 E\n"
              "open approve 1 2026-12-18 1000.00 A\n");
    check_day(cases, COUNT_OF(cases), DAY_OFFICER,
              "due supplement 1 2026-12-21 1000.00 F\n"
              "open taken_though_dropped 1 2026-12-19 1000.00 E\n"
              "open hand_in 1 2026-12-20 1000.00 D\n"
              "open complete 1 2026-12-18 1000.00 C\n");
}

static void nothing_waits(void **)
{
    const struct suit_todo_input cases[] = {
        SUIT("A", APPROVED, .is_filed = true), /* the court has it */
        SUIT("B", DRAFTING),
        SUIT("C", DROPPED),
        SUIT("F", DROPPED, TOLD(WITHDRAWN)),       /* it was put away to sue again */
        SUIT("D", APPROVED, TOLD(USE_SUPPLEMENT)), /* answers who tried something */
        SUIT("E", APPROVED, TOLD(IN_FLIGHT)),
    };
    check_day(cases, COUNT_OF(cases), DAY_OFFICER, "");
    check_day(cases, COUNT_OF(cases), DAY_REVIEWER, "");
}

/* --- stages ----------------------------------------------------------------------------------- */

static const char *stage_suit(enum filing_state filing, const char *court, bool owes,
                              bool is_supplement)
{
    struct filed_suit_stage_input f = {filing, is_supplement, 0, owes, false};
    (void)(court_filing_state_from_name(court, &f.court_state) == GZ_OK);
    return name_of_suit_stage_shown_in_api(
        filed_suit_stage_as_shown_in_api(filed_suit_progress_of(&f)));
}

static void the_court_says_how_far_a_case_is(void **)
{
    assert_string_equal(stage_suit(FILING_READY, "", false, false), "sending");
    assert_string_equal(stage_suit(FILING_SENT, "", false, false), "sending");
    assert_string_equal(stage_suit(FILING_UNKNOWN, "", false, false), "unknown");
    assert_string_equal(stage_suit(FILING_HELD, "", false, false), "unsent");
    assert_string_equal(stage_suit(FILING_FILED, "received", false, false), "review");
    assert_string_equal(stage_suit(FILING_FILED, "supplement_due", false, false), "supplement");
    assert_string_equal(stage_suit(FILING_FILED, "accepted", true, false), "fee");
    assert_string_equal(stage_suit(FILING_FILED, "accepted", false, false), "filed");
    assert_string_equal(stage_suit(FILING_FILED, "concluded", true, false), "concluded");
    assert_string_equal(stage_suit(FILING_FILED, "refused", false, false), "stopped");
    assert_string_equal(stage_suit(FILING_FILED, "deemed_withdrawn", true, false), "withdrawn");
    assert_string_equal(stage_suit(FILING_FILED, "of a later version", false, false), "review");
    /* A supplement that was given up leaves the suit where it was. */
    assert_string_equal(stage_suit(FILING_DROPPED, "supplement_due", false, true), "supplement");
    assert_string_equal(stage_suit(FILING_DROPPED, "", false, false), "withdrawn");
}

static void a_change_is_the_drafter_s_until_its_last_day(void **)
{
    const struct suit_todo_input cases[] = {
        SUIT("A", APPROVED, TOLD(CHANGED), .change_due = day_of(0), .is_drafted_by_user = true),
        SUIT("B", APPROVED, TOLD(CHANGED), .change_due = day_of(-1)),
        SUIT("C", APPROVED, TOLD(CHANGED), .change_due = day_of(2),
             .has_reason_to_continue = true)};
    check_day(cases, COUNT_OF(cases), DAY_OFFICER, "due changed 1 2026-12-21 1000.00 A\n");
    check_day(cases, COUNT_OF(cases), DAY_REVIEWER,
              "due changed 1 2026-12-20 1000.00 B\nweek confirm 1 2026-12-23 1000.00 C\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_follows_decides_the_order),
        cmocka_unit_test(a_change_is_the_drafter_s_until_its_last_day),
        cmocka_unit_test(each_sees_what_he_can_do),
        cmocka_unit_test(nothing_waits),
        cmocka_unit_test(the_court_says_how_far_a_case_is),
    };
    RUN_TESTS(tests);
}
