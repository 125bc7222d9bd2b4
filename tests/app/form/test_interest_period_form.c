/* Orders in the courts' own patterns, typed into the form, give their debts to the fen.
 *
 * The invented loan: 300,000.00 at 3.6 %, with a penalty rate of 5.4 %, was due on 2025-12-22, and
 * interest was paid up to 2025-11-20. The judgment of 2026-04-14 takes effect on 04-30. The debts
 * are those of 2026-10-15, and were calculated without this program. */
#include "app/form/interest_period_form.h"

#include "app/court/quoted_json.h"
#include "app/form/operative_part_form.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/operative_part_json.h"
#include "check.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/contract_interest.h"
#include "litigation/judged/owed_on_day.h"

#define ROWS(lines)  ",'runs':'按另定的年利率','periods':'" lines "'"
#define DATED        "'counted_until':'2026-03-02'"
#define PARTS        DATED ",'interest':'930','penalty':'3195'"
#define BY_CONTRACT  ",'runs':'按合同约定'"
#define SIMPLE       ROWS("本金 合同 合同 合同")
#define AT_DEADLINE  ",'runs_until':'履行期限届满之日'"
#define IN_TERM      "本金 2025-11-21 合同 "
#define OVERDUE      "本金 2025-12-22 合同 "
#define DAYS(number) "'days':'" #number "'"

static int32_t day(int year, int month, int day_of_month)
{
    return (int32_t)date_to_days((struct date){year, month, day_of_month});
}

static struct contract_interest contract(bool is_partly_repaid)
{
    static struct dated_sum  repaid;
    struct contract_interest c = {
        {.newest = {{30000000, 93000, 319500, .compound = 990}, .day = day(2026, 3, 2)},
         .unpaid_from = day(2025, 11, 21),
         .highest_rate = 54000000000},
        day(2025, 12, 22),
        36000000000,
        54000000000,
        54000000000,
        .has_paid_interest = false};
    if (!is_partly_repaid) return c;
    repaid = (struct dated_sum){day(2026, 2, 2), 10000000};
    c.repaid = (struct dated_sums){&repaid, 1};
    c.claimed.newest.sums.principal = 20000000;
    c.claimed.newest.sums.penalty = 276000;
    return c;
}

struct typed_order {
    struct memory_pool    pool;
    struct form           form;
    json_t               *answers;
    struct buf            why;
    struct operative_part part;
};

static void typed_order_fini(struct typed_order *o)
{
    pool_fini(&o->pool);
    form_fini(&o->form);
    json_decref(o->answers);
    buf_fini(&o->why);
}

static bool type_order(const char *fields, struct typed_order *o)
{
    static const struct form_field   fees[] = {{"fee", "诉讼费", TYPED_MONEY, .may_be_zero = true},
                                               {0}};
    const struct operative_part_form f = {DECIDED_BY_JUDGMENT, day(2026, 4, 14), 360, true,
                                          .fee_fields = fees};
    char                             text[1024];
    o->answers =
        read_quoted("{'principal':'300000','interest':'0','penalty':'0','compound':'0','costs':'0',"
                    "'fee':'0','days':'10'}");
    (void)snprintf(text, sizeof text, "{%s}", fields);
    assert_int_equal(json_object_update_new(o->answers, read_quoted(text)), 0);
    o->form.body = o->answers;
    operative_part_form_declare_fields(&o->form, &f);
    o->part = operative_part_form_read(&o->form, &f, &o->pool);
    const bool is_valid = form_finish_and_report_errors(&o->form, &o->why) == GZ_OK;
    assert_ok(buf_add_byte(&o->why, 0));
    return is_valid;
}

/* Takes the part through the court's file, the claim and the bank's record to its debt. */
static const char *fill(const struct contract_interest *c, struct memory_pool *pool,
                        struct operative_part *p)
{
    const char *missing = contract_interest_fill_days(c, p);
    return missing != NULL ? missing : contract_interest_fill_rates(c, pool, p);
}

static int64_t debt_of(const char *fields, bool is_partly_repaid)
{
    DEFER(typed_order_fini) struct typed_order o = {0};
    const struct contract_interest             c = contract(is_partly_repaid);
    struct operative_part                      p;
    if (!type_order(fields, &o)) fail_msg("%s: %s", fields, (const char *)o.why.p);
    DEFER(json_unref) json_t *file = operative_part_to_json(&o.part);
    assert_ok(operative_part_from_json(file, &o.pool, &p));
    contract_interest_split_lump(c.claimed.newest.sums, &p);
    const char *missing = fill(&c, &o.pool, &p);
    if (missing != NULL) fail_msg("%s: %s", fields, missing);
    DEFER(json_unref) json_t *record = operative_part_form_answers(&p);
    assert_ok(operative_part_record_encode(&p, record));
    assert_true(operative_part_record_decode(record, &o.pool, &p));

    struct judgment_debt_terms t =
        operative_part_debt_terms(&p, judged_sums_find(&p, &c.claimed), day(2026, 4, 14), &o.pool);
    const int32_t effect = day(2026, 4, 30);
    t.pay_by = p.days_to_pay == 0
                   ? effect
                   : instalment_due_day((struct dated_sum){.day = effect + p.days_to_pay});
    if (p.interest_end == UNTIL_PAYMENT_DEADLINE) t.interest_until = t.pay_by;
    if (p.interest_end == UNTIL_JUDGMENT_IN_FORCE) t.interest_until = effect;
    return owed_on_day(&t, NULL, 0, day(2026, 10, 15)).total;
}

static void every_pattern_gives_its_debt(void **)
{
    static const struct {
        const char *fields;
        int64_t     debt;
    } orders[] = {
        {PARTS ",'compound':'9.90'" BY_CONTRACT, 32257893},
        {PARTS ",'fee':'2931','runs':'按合同罚息利率，不计复利'", 32546850},
        {DATED ",'penalty':'4125','compound':'9.9','fee':'400'," DAYS(7) BY_CONTRACT, 32318893},
        {DATED ",'interest':'4125','compound':'9.9','fee':'400'," DAYS(7) BY_CONTRACT, 32318893},
        {PARTS "," DAYS(5) SIMPLE AT_DEADLINE, 31555500},
        {"'interest':'930','costs':'6000'," DAYS(15) ROWS(OVERDUE "月息4.5‰"), 32848815},
        {PARTS ",'compound':'9.90'" ROWS("本金 2026-03-03 300000 5.4%\\n利息 2026-03-03 930 5.4%"),
         32257893},
        {DATED ",'penalty':'4125','runs':'不再计息'," DAYS(0), 31294500},
        {DATED ",'penalty':'4125'" ROWS("本金 合同 300000 合同"), 32253750},
        {PARTS ",'compound':'9.90'" ROWS(
             "本金 合同 合同 合同，以年利率24%为限\\n利息 合同 合同 合同，以年利率24%为限"),
         32257893},
        {DATED ",'principal':'280000','interest':'868','penalty':'2982'," DAYS(20)
             ROWS("本金 合同 合同 年利率5.4%"),
         30059400},
        {DAYS(10) ROWS("本金 2025-12-22 300000 年利率5.4%"), 32160750},
        {DAYS(7) ROWS(IN_TERM "月利3‰"), 31829250},
        {DAYS(3) ROWS(OVERDUE "日万分之1.5") ",'runs_until':'生效之日'", 31435500},
        {DAYS(10) ROWS(IN_TERM "月利率3‰\\n" OVERDUE "月利率4.5‰"), 32253750},
        {DAYS(10) ROWS(IN_TERM "年利率3.6%\\n" OVERDUE "年利率3.6%上浮30%"), 32075550},
        {DAYS(30) ROWS(IN_TERM "月利率3‰\\n" OVERDUE "月利率3‰×1.5"), 32143500},
        {DAYS(10) SIMPLE, 32253750},
        {DAYS(10) BY_CONTRACT, 32257893},
        {DAYS(5) SIMPLE, 32280000},
        {DAYS(15) ROWS(IN_TERM "合同"), 32232750},
        {DAYS(10) SIMPLE AT_DEADLINE, 31551750},
        /* The same orders with a day for their sums. */
        {"'counted_until':'2025-11-20'," DAYS(7) ROWS("本金 合同 合同 月利率3‰"), 31829250},
        {"'counted_until':'2025-11-20'" BY_CONTRACT, 32253750},
    };
    for (size_t i = 0; i < COUNT_OF(orders); i++) {
        const int64_t debt = debt_of(orders[i].fields, false);
        if (debt != orders[i].debt) fail_msg("%s: %lld", orders[i].fields, (long long)debt);
    }
}

static void principal_that_the_claim_counted_as_repaid_bears_interest_until_then(void **state)
{
    (void)state;
#define REST "'principal':'200000'"
    assert_int_equal(
        debt_of(REST ROWS("本金 2025-12-22 300000 5.4%\\n本金 2026-02-02 200000 5.4%"), true),
        21503500);
    assert_int_equal(debt_of(REST ROWS(OVERDUE "5.4%"), true), 21503500);
    /* Bases in figures do not rise: 42 days on the repaid 100,000 are lost. */
    assert_int_equal(debt_of(REST ",'counted_until':'2025-12-21'" ROWS(
                                 "本金 合同 150000 5.4\\n本金 合同 50000 5.4"),
                             true),
                     21503500 - 63000);
    assert_int_equal(debt_of(REST ",'counted_until':'2025-12-21'" ROWS(
                                 "本金 合同 300000 5.4\\n本金 2026-02-02 合同 5.4"),
                             true),
                     21503500);
}

static void a_rate_has_a_surcharge_and_a_ceiling(void **)
{
    static const struct {
        const char *text;
        int64_t     ppm; /* on 2025-06-02, when the LPR was 3 %; 0: refused */
    } rates[] = {{"年利率3.6%上浮50%", 54000},
                 {"3.6%加收30%", 46800},
                 {"月利率9.6‰×1.5", 172800},
                 {"月利9.8‰", 117600},
                 {"LPR加50个基点上浮50%", 52500},
                 {"LPR上浮50%", 45000},
                 {"年利率18%的1.5倍，以年利率24%为限", 240000},
                 {"LPR的4倍，不超过10%", 100000},
                 {"3.6%上浮", 0},
                 {"3.6%上浮50", 0},
                 {"3.6%×0.5", 0},
                 {"3.6%为限", 0},
                 {"3.6%倍", 0},
                 {"上浮50%", 0},
                 {"年利率90%×2", 0},
                 {"3.6%，以LPR为限", 0}};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const int32_t                       on = day(2025, 6, 2);
    for (size_t i = 0; i < COUNT_OF(rates); i++) {
        struct interest_period row = {0};
        const bool  is_read = interest_period_parse_rate(&row, rates[i].text, 360, &pool);
        const exact rate = is_read ? judgment_rate_sum_of_daily_values(&row.rate, on, on + 1) : 0;
        if (rate != rates[i].ppm * PPM) fail_msg("%s", rates[i].text);
    }
}

static void what_cannot_be_calculated_is_asked(void **)
{
    static const char *const cases[][2] = {
        {PARTS ROWS("本金 2026-03-02 合同 5.4%"), "须晚于计息截止日"},
        {PARTS ROWS("本金 明天 合同 5.4%"), "“起算日”须为日期"},
        {PARTS ROWS("本金 合同 若干 5.4%"), "“基数”须为金额"},
        {PARTS ROWS("本金 合同 300001 5.4%"), "多于上述本金"},
        {PARTS ROWS("本金 合同 合同 5.4%\\n本金 合同 1 3.6%"), "各自写明"},
        {PARTS ROWS("本金 合同 合同 合同，以5.4%为限\\n利息 合同 合同 合同，以5.4%为限"),
         "合计超过上限"},
        {"'interest':'930'" BY_CONTRACT, "“计息截止日”未填写"},
        {DAYS(10) ROWS(OVERDUE "5.4%\\n利息 合同 合同 合同"), "复利的基数"},
        {DAYS(10) ROWS("本金 2025-12-01 合同 合同"), "分期到期或利率不一"}};
    struct contract_interest mixed = contract(false);
    mixed.rate = -1;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(typed_order_fini) struct typed_order o = {0};
        const bool                                 is_valid = type_order(cases[i][0], &o);

        const char *why = is_valid ? fill(&mixed, &o.pool, &o.part) : (const char *)o.why.p;
        if (why == NULL || strstr(why, cases[i][1]) == NULL) fail_msg("%s: %s", cases[i][0], why);
    }
}

static void the_penalty_rate_begins_when_the_principal_is_due(void **)
{
    struct contract_interest declared = contract(false), instalments = contract(false);
    declared.overdue_from = day(2026, 3, 21);
    instalments.rate = -1;
    static const char *const until_service[] = {DATED SIMPLE, DAYS(10) SIMPLE};
    for (size_t i = 0; i < COUNT_OF(until_service); i++) {
        DEFER(typed_order_fini) struct typed_order o = {0};
        assert_true(type_order(until_service[i], &o));
        assert_null(fill(&declared, &o.pool, &o.part));
        assert_int_equal(o.part.periods.n, 2);
        assert_int_equal(o.part.periods.all[0].rate.fixed_rate, declared.rate);
        assert_int_equal(o.part.periods.all[1].from, declared.overdue_from);
        assert_int_equal(o.part.periods.all[1].rate.fixed_rate, declared.penalty_rate);
    }
    /* The principal that is not yet due may be left blank. */
    for (const int64_t *rest = (const int64_t[]){22000000, -1, 0}; *rest != 0; rest++) {
        DEFER(typed_order_fini) struct typed_order due = {0};
        assert_true(type_order("'principal':'80000','counted_until':'2025-12-01'" SIMPLE, &due));
        due.part.not_due = *rest;
        assert_null(fill(&instalments, &due.pool, &due.part));
        assert_int_equal(due.part.periods.n, 1);
        assert_int_equal(due.part.periods.all->rate.fixed_rate, instalments.penalty_rate);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_pattern_gives_its_debt),
        cmocka_unit_test(principal_that_the_claim_counted_as_repaid_bears_interest_until_then),
        cmocka_unit_test(a_rate_has_a_surcharge_and_a_ceiling),
        cmocka_unit_test(what_cannot_be_calculated_is_asked),
        cmocka_unit_test(the_penalty_rate_begins_when_the_principal_is_due),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
