/* What a loan of two notes owes on a day, before and after a judgment about one of them. */
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/loan_debt.h"

#include "app/litigation/history_fixture.h"
#include "never_says.h"

/* The judgment gives 900.00 on note A, with 0.1 % of interest a day from 1 June. B is the borrower,
 * G a guarantor up to 300.00, and F was freed. G has paid 100.00 on 1 June. */
#define JUDGED                                                                                     \
    "'judged':{'entries':[{'event':'part','state':'counts','paper':'民事判决书',"                  \
    "'day':'2025-06-01','counted_until':'2025-05-31','principal':'900.00','rate':'36',"            \
    "'liable':[{'key':'B','part':'debtor'},{'key':'G','part':'joint','max':'300.00'},"             \
    "{'key':'F','part':'none'}]}],'came_in':[{'on':'2025-06-01','amount':'100.00','by':'乙'}]}"
#define EVENT(name, on, more) ",{'event':'" name "','on':'2025-" on "'," more "}"
#define DECIDED               EVENT("decided", "06-01", "'suit':'S'")
#define ENFORCED              EVENT("enforcement_ended", "06-06", "'suit':'S','how':'paid'")

static const struct date today = {2025, 6, 11};

/* The history goes through the cache's form once more, which must lose nothing that counts. */
static struct loan_debt debt_of(const char *suit, const char *events,
                                struct debt_suit_and_party_filter scope, struct date day)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct loan_debt                              debt;
    char                                          text[2048];
    (void)snprintf(
        text, sizeof text,
        "{'borrower':'甲','day':'2025-06-11','is_counted':true,'parties':[{'key':'B','name':'甲'},"
        "{'key':'G','name':'乙','is_guarantor':true},{'key':'F','name':'丙'}],"
        "'notes':[{'key':'A','principal':100000,'compound':5000,'is_written_off':true},"
        "{'key':'N','principal':20000,'is_sold':true}],'suits':{'S':{%s}},'events':["
        "{'event':'filed','on':'2025-03-03','suit':'S','parties':['B','G','F'],'notes':['A']}%s]}",
        suit, events);
    DEFER(json_unref) json_t *kept = json_of_history(history_of_quoted(text));
    assert_ok(loan_history_decode(kept, &h));
    assert_ok(loan_debt_on_day(h, scope, day, &debt));
    return debt;
}

static void each_note_is_owed_by_its_contract_or_its_judgment(void **)
{
    static const struct {
        const char                       *suit, *events;
        struct debt_suit_and_party_filter scope;
        enum debt_basis                   basis;
        int64_t                           total;
    } rows[] = {
        {"", "", {0}, DEBT_CONTRACT, 125000},
        {"", "", {"S", NULL}, DEBT_CONTRACT, 105000},
        {"", DECIDED, {0}, DEBT_UNKNOWN, 0},
        {"'is_end_unknown':true", "", {0}, DEBT_UNKNOWN, 0},
        {"", DECIDED ENFORCED, {"S", NULL}, DEBT_UNKNOWN, 0},
        {JUDGED, DECIDED, {"S", NULL}, DEBT_JUDGMENT, 80800},
        {JUDGED, DECIDED, {0}, DEBT_MIXED, 100800},
        {"'costs':700", "", {0}, DEBT_CONTRACT, 125700},
        {"'costs':700", EVENT("withdrawn", "04-01", "'suit':'S'"), {0}, DEBT_CONTRACT, 125000},
        {JUDGED,
         DECIDED EVENT("filed", "01-03", "'suit':'R','notes':['A']"),
         {"R", NULL},
         DEBT_JUDGMENT,
         80800},
        {JUDGED, DECIDED ENFORCED, {0}, DEBT_MIXED, 100400},
        {JUDGED, DECIDED, {"S", "B"}, DEBT_JUDGMENT, 80800},
        {JUDGED, DECIDED, {"S", "G"}, DEBT_JUDGMENT, 20000},
        {JUDGED, DECIDED, {"S", "F"}, DEBT_JUDGMENT, 0},
        {JUDGED, DECIDED, {"S", "heir"}, DEBT_UNKNOWN, 0},
        {JUDGED,
         DECIDED EVENT("bankruptcy", "06-06", "'party':'B'"),
         {"S", NULL},
         DEBT_JUDGMENT,
         80400},
        {JUDGED,
         DECIDED EVENT("bankruptcy", "06-06", "'party':'G'"),
         {"S", NULL},
         DEBT_JUDGMENT,
         80800},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct loan_debt d = debt_of(rows[i].suit, rows[i].events, rows[i].scope, today);
        if (d.basis != rows[i].basis || d.sums.total != rows[i].total)
            fail_msg("row %zu: basis %d, total %lld", i, (int)d.basis, (long long)d.sums.total);
    }
}

static void sales_write_offs_and_estimates_are_marked(void **)
{
    const struct loan_debt whole = debt_of("", "", (struct debt_suit_and_party_filter){0}, today);
    const struct loan_debt sued =
        debt_of("", "", (struct debt_suit_and_party_filter){.suit = "S"}, today);
    const struct date later = {2025, 6, 12};
    assert_true(whole.is_sold && whole.is_written_off && !whole.is_estimate);
    assert_true(!sued.is_sold && sued.is_written_off);
    assert_true(debt_of("", "", (struct debt_suit_and_party_filter){0}, later).is_estimate);
    assert_true(
        debt_of("", "", (struct debt_suit_and_party_filter){.party = "G"}, today).is_estimate);
    assert_false(debt_of(JUDGED, DECIDED, (struct debt_suit_and_party_filter){.suit = "S"}, later)
                     .is_estimate);
}

/* G is liable for 300.00 of the principal of 900.00, and for the interest on that. */
static void a_limit_on_principal_bears_its_own_interest(void **)
{
    static const struct {
        const char *came_in;
        int64_t     principal, total;
    } rows[] = {
        {"", 30000, 35300}, /* with 10 days at 0.1 %, and all costs */
        {"{'on':'2025-06-01','amount':'350.00','by':'甲'}", 30000, 30300},
        {"{'on':'2025-06-01','amount':'750.00','by':'甲'}", 20000, 20200},
        {"{'on':'2025-06-01','amount':'350.00','by':'乙'}", 0, 0},
    };
    char suit[512];
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        (void)snprintf(suit, sizeof suit,
                       "'judged':{'entries':[{'event':'part','state':'counts','day':'2025-06-01',"
                       "'counted_until':'2025-05-31','principal':'900.00','costs':'50.00',"
                       "'rate':'36','liable':[{'key':'G','part':'joint','max_principal':'300.00'}]"
                       "}],'came_in':[%s]}",
                       rows[i].came_in);
        const struct loan_debt d =
            debt_of(suit, DECIDED, (struct debt_suit_and_party_filter){"S", "G"}, today);
        if (d.sums.balances[OWED_PRINCIPAL] != rows[i].principal || d.sums.total != rows[i].total)
            fail_msg("row %zu: total %lld", i, (long long)d.sums.total);
        assert_true(d.is_estimate);
    }
}

/* The text of the first suit closes itself and opens a second one, T, about the note N. */
static void one_estimated_judgment_makes_the_whole_debt_an_estimate(void **)
{
    const struct loan_debt d =
        debt_of("'judged':{'entries':[{'event':'part','state':'counts','day':'2025-06-01',"
                "'counted_until':'2025-05-31','principal':'900.00','rate_text':'LPR'}]}},"
                "'T':{" JUDGED,
                DECIDED EVENT("filed", "03-04", "'suit':'T','parties':['B'],'notes':['N']")
                    EVENT("decided", "06-01", "'suit':'T'"),
                (struct debt_suit_and_party_filter){0}, (struct date){2080, 1, 1});
    assert_int_equal(d.sums.balances[OWED_PRINCIPAL], 170000);
    assert_true(d.is_estimate);
}

/* The suit claims both notes, and a plan about A alone is fulfilled on 6 June. */
static struct judgment_debt debt_after_plan(int overdue_on_n, const char *n_missed_on)
{
    struct bytes     note = BYTES_LIT("A");
    struct loan_debt debt;
    char             text[2048];
    (void)snprintf(
        text, sizeof text,
        "{'borrower':'甲','day':'2025-06-11','is_counted':true,'parties':[{'key':'B','name':'甲'}],"
        "'notes':[{'key':'A','principal':70000},{'key':'N','principal':%d}],'suits':{'S':{%s}},"
        "'events':[{'event':'missed','on':'%s','note':'N'},"
        "{'event':'filed','on':'2025-03-03','suit':'S','parties':['B']}%s]}",
        overdue_on_n, JUDGED, n_missed_on, DECIDED);
    DEFER(loan_history_free) struct loan_history *h = history_of_quoted(text);
    h->plan.notes = (struct identifier_list){.all = &note, .n = 1};
    h->plan.standing.state = INSTALMENT_PLAN_FULFILLED;
    h->plan.standing.since = days_since_1970_or_zero((struct date){2025, 6, 6});
    assert_ok(loan_debt_on_day(h, (struct debt_suit_and_party_filter){.suit = "S"}, today, &debt));
    return debt.sums;
}

static void a_plan_about_one_note_does_not_pay_a_judgment_about_two(void **)
{
    NEVER_SAYS("已清偿",
               assert_int_equal(debt_after_plan(20000, "2025-03-01").paid_on, OWED_NEVER));
    assert_int_equal(debt_after_plan(0, "2025-03-01").total, 0);
    assert_int_equal(debt_after_plan(20000, "2025-06-09").total, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_about_one_note_does_not_pay_a_judgment_about_two),
        cmocka_unit_test(each_note_is_owed_by_its_contract_or_its_judgment),
        cmocka_unit_test(a_limit_on_principal_bears_its_own_interest),
        cmocka_unit_test(one_estimated_judgment_makes_the_whole_debt_an_estimate),
        cmocka_unit_test(sales_write_offs_and_estimates_are_marked)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
