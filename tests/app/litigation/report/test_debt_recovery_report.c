/* The recovery report of a loan whose first suit A was withdrawn after a payment of 30.00, and
 * whose second suit B claims the remaining 72.00. */
#include "app/litigation/report/debt_recovery_report.h"

#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/report/suit_report_totals.h"
#include "app/litigation/sued_fixture.h"
#include "store/litigation/suit_handover.h"

#define EVENT(name, on, suit) ",{'event':'" name "','on':'" on "','suit':'" suit "'}"
#define WITHDRAWN             EVENT("withdrawn", "2025-12-20", "A")

static const struct date today = {2026, 4, 10};

struct two_suits {
    bool                        is_on_paper[2]; /* so that the suit's claim is unknown */
    struct suit_totals          totals[2];      /* unless these state it */
    struct loan_history        *history;
    struct suit_report_entry    suits[2], *list[2];
    struct suit_report_snapshot all;
};

static void two_suits_fini(struct two_suits *x)
{
    loan_history_free(&x->history);
    suit_report_snapshot_fini(&x->all);
}

static struct recovery_report_input read_suits(const char *events, struct two_suits *x)
{
    static const struct former_officers_of_suits nobody;
    static const int64_t                         claims[] = {10000, 7200};
    const struct deadline_rows                   no_rows = {0};
    struct suit_figures                          figures[2];
    char                                         text[2048];
    (void)snprintf(
        text, sizeof text,
        "{'day':'2026-04-10','is_counted':true,"
        "'notes':[{'key':'N','principal':3000,'penalty':600}],"
        "'suits':{'A':{'receipts':[{'on':'2025-12-10','principal':2000,'interest':1000}]},"
        "'B':{'fee':'5.00','fee_credited':'5.00','fee_entered.amount':300,"
        "'payments':[{'day':20484,'amount':300}],'receipts':["
        "{'on':'2026-03-31','principal':3000,'interest':100},{'on':'2026-04-01','interest':500}]}},"
        "'events':[{'event':'filed','on':'2025-11-03','suit':'A'}" EVENT("filed", "2026-01-15", "B")
            EVENT("accepted", "2026-01-16", "B") EVENT("fee_paid", "2026-03-02", "B") "%s]}",
        events);
    x->history = history_of_quoted(text);
    for (size_t i = 0; i < 2; i++) {
        x->history->suits.all[i].is_entered = x->is_on_paper[i];
        x->history->suits.all[i].totals = x->totals[i];
    }
    for (size_t i = 0; i < 2; i++) {
        const struct suit_in_history    *suit = &x->history->suits.all[i];
        struct case_status_known_to_bank facts;
        figures[i] =
            (struct suit_figures){.fee = court_fee_status_of_suit(x->history, suit, &no_rows)};
        assert_ok(suit_stage_facts_from_history(x->history, suit->reference, today, &facts));
        assert_ok(suit_figures_calculate(x->history, suit, &facts, today, &figures[i]));
    }
    mark_suits_about_same_debt(x->history, figures);
    for (size_t i = 0; i < 2; i++) {
        const struct suit_in_history *suit = &x->history->suits.all[i];
        if (!suit->is_entered)
            suit_figures_set_claimed_amount(&figures[i], money_of_fen(claims[i]));
        x->suits[i] = (struct suit_report_entry){
            .reference = suit->reference,
            .groups = {[REPORT_BRANCH] = {"x", "x"}, [REPORT_OFFICER] = {suit->reference, ""}},
            .figures = figures[i],
            .counts = {figures[i].is_open, figures[i].open_debt == FIGURE_ABSENT,
                       figures[i].is_stopped},
            .receipts = suit->receipts,
            .fee_payments = suit->fee_entered.payments};
        x->list[i] = &x->suits[i];
    }
    x->all = (struct suit_report_snapshot){.all = x->list, .n = 2};
    return (struct recovery_report_input){&x->all, &nobody};
}

static void assert_column(struct recovery_report_lines     lines,
                          enum debt_recovery_report_column figure, const char *expected)
{
    char text[256] = "";
    POOL_EACH(line, lines)
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), "%s:%lld ", line->group.key,
                       (long long)line->figures.values[figure]);
    assert_string_equal(text, expected);
}

static void each_event_counts_in_its_own_month(void **)
{
    DEFER(two_suits_fini) struct two_suits x = {0};
    struct recovery_report                 r;
    assert_ok(recovery_report_build(read_suits(WITHDRAWN, &x),
                                    (struct report_period){{2025, 12, 10}, {2026, 3, 31}}, &r));
    const struct recovery_report_lines months = r.lines[RECOVERY_BY_MONTH];
    assert_column(months, RECOVERY_CASH, "2025-12:3000 2026-01:0 2026-02:0 2026-03:3100 ");
    assert_column(months, RECOVERY_FEES, "2025-12:0 2026-01:300 2026-02:0 2026-03:200 ");
    assert_column(months, RECOVERY_RATE_CASH,
                  "2025-12:3000 2026-01:3000 2026-02:3000 2026-03:6100 ");
    assert_column(months, RECOVERY_RATE_BASE,
                  "2025-12:10000 2026-01:10200 2026-02:10200 2026-03:10200 ");
    assert_column(r.lines[RECOVERY_BY_OFFICER], RECOVERY_PRINCIPAL, "A:2000 B:3000 ");
    assert_column(r.lines[RECOVERY_BY_STAGE], RECOVERY_OWED, "hearing:3600 ");
    const int64_t monthly[24] = {[11] = 3000, [14] = 3100};
    assert_memory_equal(r.monthly_cash, monthly, sizeof monthly);
    assert_int_equal(r.total.values[RECOVERY_FILED], 1);
    assert_int_equal(r.year_so_far.values[RECOVERY_CASH], 3100);
    assert_int_equal(r.year_so_far.values[RECOVERY_FEES], 500);
    assert_int_equal(r.month_so_far.values[RECOVERY_FEES], 200);
}

static void a_list_has_the_events_of_its_sum(void **)
{
    DEFER(two_suits_fini) struct two_suits x = {0};
    const struct recovery_report_input     from = read_suits(WITHDRAWN, &x);
    struct recovery_report_cell            sum = {
        {{2025, 12, 11}, today}, RECOVERY_INTEREST, RECOVERY_GROUPINGS_N, ""};
    struct recovery_event_list list;
    assert_ok(recovery_list_events_in_cell(from, sum, &list));
    assert_int_equal(list.n, 2);
    assert_int_equal(list.all[0].on.month, 4);
    sum.grouping = RECOVERY_BY_MONTH;
    sum.group_key = "2026-03";
    assert_ok(recovery_list_events_in_cell(from, sum, &list));
    assert_int_equal(list.total.values[RECOVERY_CASH], 3100);
}

static void two_pending_suits_about_one_debt_count_it_once(void **)
{
    DEFER(two_suits_fini) struct two_suits x = {0};
    struct recovery_report                 r;
    assert_ok(recovery_report_build(read_suits("", &x), (struct report_period){today, today}, &r));
    assert_int_equal(r.total.values[RECOVERY_OPEN], 2);
    assert_int_equal(r.total.values[RECOVERY_OWED], 3600);
    assert_int_equal(r.total.values[RECOVERY_RATE_BASE], 10000);
    assert_int_equal(r.total.values[RECOVERY_CASH], 0);
}

static void both_reports_agree_on_cash_and_rate(void **)
{
    static const struct {
        const char *events;
        bool        is_first_on_paper, is_second_on_paper;
        int64_t     rate_cash, rate_base;
    } cases[] = {{WITHDRAWN, false, false, 6600, 10200}, {"", false, false, 6600, 10000},
                 {WITHDRAWN, false, true, 6600, 10000},  {"", false, true, 6600, 10000},
                 {WITHDRAWN, true, false, 3600, 7200},   {"", true, false, 3600, 7200},
                 {WITHDRAWN, true, true, 0, 0},          {"", true, true, 0, 0}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(two_suits_fini) struct two_suits x = {
            .is_on_paper = {cases[i].is_first_on_paper, cases[i].is_second_on_paper}};
        struct recovery_report     by_event;
        struct report_group_totals by_filing;
        assert_ok(recovery_report_build(read_suits(cases[i].events, &x),
                                        (struct report_period){{2025, 1, 1}, today}, &by_event));
        assert_int_equal(by_event.total.values[RECOVERY_CASH], 6600);
        assert_int_equal(by_event.total.values[RECOVERY_RATE_CASH], cases[i].rate_cash);
        assert_int_equal(by_event.total.values[RECOVERY_RATE_BASE], cases[i].rate_base);
        assert_ok(report_sum_figures_of_all_suits(&x.all, &by_filing));
        assert_int_equal(by_filing.values[SUIT_FIGURE_RECOVERED], 6600);
        assert_int_equal(by_filing.values[SUIT_FIGURE_PRICED_RECOVERED], cases[i].rate_cash);
        assert_int_equal(by_filing.values[SUIT_FIGURE_RATE_BASE], cases[i].rate_base);
    }
}

#define YUAN(sum) {true, money_of_fen((sum) * 100)}
#define TOTALS(claimed, recovered, ...)                                                            \
    {                                                                                              \
        YUAN(claimed), YUAN(recovered), .recovered_until = { __VA_ARGS__ }                         \
    }

static void stated_totals_count_in_the_rate_once_and_in_no_month(void **)
{
    const struct {
        const char        *events;
        struct suit_totals totals[2];
        int64_t            rate_cash, rate_base;
    } cases[] = {/* Of A's 40.00, the receipt of 30.00 is known. B is about the same debt. */
                 {"", {TOTALS(100, 40, 2025, 12, 10)}, 7600, 10000},
                 {"", {TOTALS(100, 40, 2025, 12, 9)}, 10600, 10000},
                 {"", {TOTALS(100, 0, 2025, 12, 31)}, 6600, 10000},
                 {"", {TOTALS(100, 40, 2025, 12, 10), TOTALS(72, 50, 2026, 2, 1)}, 7600, 10000},
                 {WITHDRAWN, {TOTALS(100, 40, 2026, 2, 1), TOTALS(60, 0, 2026, 2, 1)}, 7600, 10000},
                 {"", {{.claimed = YUAN(100)}}, 0, 0},
                 {"", {{.recovered = YUAN(40), .recovered_until = {2026, 2, 1}}}, 0, 0}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(two_suits_fini) struct two_suits x = {
            {true, true}, .totals = {cases[i].totals[0], cases[i].totals[1]}};
        struct recovery_report     by_event;
        struct report_group_totals by_filing;
        assert_ok(recovery_report_build(read_suits(cases[i].events, &x),
                                        (struct report_period){{2025, 1, 1}, today}, &by_event));
        assert_int_equal(by_event.total.values[RECOVERY_ALL_CASH], 6600);
        assert_int_equal(by_event.total.values[RECOVERY_RATE_CASH], cases[i].rate_cash);
        assert_int_equal(by_event.total.values[RECOVERY_RATE_BASE], cases[i].rate_base);
        POOL_EACH(month, by_event.lines[RECOVERY_BY_MONTH])
            assert_true(month->figures.values[RECOVERY_RATE_BASE] >= 0);
        assert_ok(report_sum_figures_of_all_suits(&x.all, &by_filing));
        assert_int_equal(by_filing.values[SUIT_FIGURE_PRICED_RECOVERED], cases[i].rate_cash);
        assert_int_equal(by_filing.values[SUIT_FIGURE_RATE_BASE], cases[i].rate_base);
    }
}

static void a_total_lacks_what_was_repaid_between_its_day_and_the_import(void **)
{
    struct suit_recovered_payment paid[] = {
        {{2026, 1, 31}, {.principal = 100}, .is_before_import = true},
        {{2026, 2, 3}, {.principal = 20}, .is_before_import = true},
        {{2026, 2, 4}, {.principal = 3}, .is_before_import = false}};
    const struct loan_history    h = {.unsued_receipts = {paid, COUNT_OF(paid)}};
    const struct suit_in_history suit = {IMPORTED_SUIT_FRONT "1-0002",
                                         .totals = TOTALS(100, 40, 2026, 1, 31)};
    const struct earlier_cash    cash = suit_totals_earlier_cash(&h, &suit);
    assert_int_equal(cash.fen, 4020);
    assert_int_equal(cash.until.day, 3);
}

/* Otherwise a period with only suit B would have cash in its rate, but no claim. */
static void cash_counts_in_the_rate_of_the_suit_that_has_the_claim(void **)
{
    for (int is_on_paper = 0; is_on_paper < 2; is_on_paper++) {
        DEFER(two_suits_fini) struct two_suits x = {.is_on_paper[1] = is_on_paper};
        (void)read_suits("", &x);
        assert_int_equal(x.suits[0].figures.values[SUIT_FIGURE_PRICED_RECOVERED], 6600);
        assert_int_equal(x.suits[1].figures.values[SUIT_FIGURE_PRICED_RECOVERED], FIGURE_ABSENT);
        assert_int_equal(x.suits[1].figures.values[SUIT_FIGURE_RECOVERED], 3600);
    }
}

/* Suit B is handed over on 1 April at 00:30 in Beijing, which is still 31 March in UTC. */
static void cash_stays_with_the_officer_of_its_day(void **state)
{
    DEFER(two_suits_fini) struct two_suits                      x = {0};
    DEFER(sued_fini) struct sued                                b = draft_suit_saying(state, "{}");
    DEFER(former_officers_fini) struct former_officers_of_suits former = {0};
    struct db                                                  *db = b.loan.b->f.db;

    struct account next = {
        .name = "b", .role = ROLE_OFFICER, .person = "y", .branch = "x", .password = "x"};
    assert_ok(db_begin(db));
    assert_ok(account_add(db, &next));
    assert_ok(suit_handover_add(db, &(struct suit_handover){b.suit.id, b.suit.drafted_by, next.id,
                                                            next.id, INT64_C(1774974600000),
                                                            .reason = BYTES_LIT("调岗")}));
    assert_ok(db_commit(db));
    assert_ok(former_officers_read(db, &former));
    const struct recovery_report_input from = {read_suits(WITHDRAWN, &x).suits, &former};
    const struct report_period         year = {{2026, 1, 1}, today};
    x.suits[1].id = b.suit.id;
    x.suits[1].officer_id = next.id;
    struct recovery_report r;
    assert_ok(recovery_report_build(from, year, &r));
    const struct recovery_report_lines officers = r.lines[RECOVERY_BY_OFFICER];
    assert_column(officers, RECOVERY_CASH, "1:3100 B:500 ");
    assert_column(officers, RECOVERY_OPEN, "1:0 B:1 ");
    assert_string_equal(officers.all[0].group.name, "x");
    struct recovery_event_list list;
    assert_ok(recovery_list_events_in_cell(
        from, (struct recovery_report_cell){year, RECOVERY_CASH, RECOVERY_BY_OFFICER, "1"}, &list));
    assert_int_equal(list.total.values[RECOVERY_CASH], 3100);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_event_counts_in_its_own_month),
        cmocka_unit_test(a_list_has_the_events_of_its_sum),
        cmocka_unit_test(two_pending_suits_about_one_debt_count_it_once),
        cmocka_unit_test(both_reports_agree_on_cash_and_rate),
        cmocka_unit_test(stated_totals_count_in_the_rate_once_and_in_no_month),
        cmocka_unit_test(a_total_lacks_what_was_repaid_between_its_day_and_the_import),
        cmocka_unit_test(cash_counts_in_the_rate_of_the_suit_that_has_the_claim),
        INSTALLED_TEST(cash_stays_with_the_officer_of_its_day)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
