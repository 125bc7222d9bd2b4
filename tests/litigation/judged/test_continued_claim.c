/* The debt under a judgment that leaves later interest to the contract: worked examples. All claims
 * are on the books, with 360 days and a surcharge of 50 %. */
#include "litigation/judged/debt_restart.h"
#include "litigation/judged/judged_notes.h"

#define JUDGED(name, loan) DEFER(judged_notes_fini) struct judged_notes name = loan()
#define PER_MILLE(n)       ((int64_t)((n) * 1000) * 1000000)
#define PAY_BY             on(2027, 4, 20)
#define JUNE               on(2027, 6, 1)
#define ALL_NOTES          ((struct payment_target){0})

static struct claim_loan_note *add_note(struct judged_notes *j, const char *number, int64_t rate,
                                        struct awarded_sums sums)
{
    struct sued_note        note = {number, claim_note_defaults};
    struct claim_loan_note *q = &note.terms;
    q->from_books = true;
    q->posting = POSTING_AT_MATURITY;
    q->annual_rate = rate;
    q->principal = money_of_fen(sums.principal);
    q->books_interest = money_of_fen(sums.interest);
    q->books_penalty = money_of_fen(sums.penalty);
    q->books_compound = money_of_fen(sums.compound);
    q->interest_from = q->compound_from = date_of_days(j->c.complaint.cutoff);
    q->maturity = (struct date){2026, 6, 30};
    POOL_APPEND(&j->pool, j->c.complaint, &note);
    j->part.sums.principal += sums.principal;
    j->part.sums.interest += sums.interest;
    j->part.sums.penalty += sums.penalty;
    j->part.sums.compound += sums.compound;
    j->claimed.newest.sums = j->part.sums;
    return &j->c.complaint.all[j->c.complaint.n - 1].terms;
}

/* The part grants the claim that add_note builds. */
static struct judged_notes granted_as_of(int32_t day)
{
    struct judged_notes j = {.c.complaint.cutoff = day + 1,
                             .claimed.newest.day = day,
                             .part = operative_part_make_empty(DECIDED_BY_JUDGMENT)};
    j.part.counted_until = day;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "合同");
    add_period(&j, ACCRUES_ON_INTEREST, "合同");
    return j;
}

/* An instalment loan at 8.5 %, which the complaint's service makes due on 10 February. */
static struct judged_notes loan_a(void)
{
    static struct claim_instalment overdue;
    struct judged_notes            j = granted_as_of(on(2026, 12, 31));
    struct claim_loan_note        *q =
        add_note(&j, "A", PER_MILLE(85),
                 (struct awarded_sums){43015380, 2452935, 455799, .compound = 114725});
    overdue = (struct claim_instalment){q->interest_from, money_of_fen(10331916)};
    q->schedule = &overdue;
    q->schedule_n = 1;
    q->maturity = (struct date){2029, 6, 30};
    q->compound_from = (struct date){2027, 2, 11};
    j.claimed.highest_rate = PER_MILLE(127.5);
    sued_notes_fall_due(j.c.complaint, on(2027, 2, 10));
    return j;
}

static struct judged_notes loan_b(void)
{
    struct judged_notes j = granted_as_of(on(2026, 12, 31));
    add_note(&j, "B1", PER_MILLE(85), (struct awarded_sums){2561040, 18141, .penalty = 148894});
    add_note(&j, "B2", 77950000000, (struct awarded_sums){18891780, 122718, .penalty = 1074580});
    add_note(&j, "B3", 60100000000, (struct awarded_sums){51044790, 255649, .penalty = 1220416});
    return j;
}

static struct judged_notes loan_c(void)
{
    struct judged_notes j = granted_as_of(on(2026, 8, 31));
    add_note(&j, "C", PER_MILLE(60), (struct awarded_sums){10000000, 0, .penalty = 3000000})
        ->allocation = ALLOCATION_PRINCIPAL_FIRST;
    return j;
}

#define ASSERT_OWED(debt, principal, interest, delay)                                              \
    do {                                                                                           \
        const struct judgment_debt found = debt;                                                   \
        assert_int_equal(found.balances[OWED_PRINCIPAL], principal);                               \
        assert_int_equal(all_interest(found), interest);                                           \
        assert_int_equal(found.balances[OWED_DELAY_INTEREST], delay);                              \
    } while (0)

static void a_loan_that_the_complaint_declared_due_runs_on(void **)
{
    JUDGED(j, loan_a);
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5265978, 316163);
    assert_int_equal(owed(&j, JUNE).daily_increase, 16103 + 7528);
}

static void refused_compound_interest_does_not_accrue(void **)
{
    JUDGED(j, loan_a);
    j.part.sums.compound = 0;
    j.part.periods.n = 0;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "合同罚息利率");
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5054822, 316163);
}

static void a_cut_comes_off_overdue_principal_and_the_interest_that_compounds(void **)
{
    JUDGED(j, loan_a);
    j.part.sums = (struct awarded_sums){40000000, .penalty = 2500000};
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, on(2027, 1, 1)), 40000000, 2500000, 0);
    ASSERT_OWED(owed(&j, JUNE), 40000000, 4560681, 294000);
}

static void a_ceiling_caps_the_rates_and_their_total(void **)
{
    JUDGED(j, loan_a);
    j.part.periods.n = 0;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "合同，以年利率12%为限");
    add_period(&j, ACCRUES_ON_INTEREST, "合同，以年利率12%为限");
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5061464, 316163);
    POOL_EACH(row, j.part.periods) row->rate.ceiling = PER_MILLE(240);
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5265978, 316163);
}

static void a_paper_without_a_day_has_the_sums_of_its_claim(void **)
{
    JUDGED(j, loan_a);
    j.part.counted_until = 0;
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5265978, 316163);
    j.part.sums = (struct awarded_sums){.principal = 43015380};
    assert_true(judge(&j, PAY_BY));
    assert_true(j.c.judged.has_interest_of_claim);
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5265978, 316163);
    j.part.periods.n = 1;
    assert_true(judge(&j, PAY_BY));
    ASSERT_OWED(owed(&j, JUNE), 43015380, 5054822, 316163);
}

static void each_note_keeps_its_rate_and_a_transfer_pays_the_dearest(void **)
{
    JUDGED(j, loan_b);
    assert_true(judge(&j, PAY_BY));
    pay(&j, on(2027, 5, 10), 10000000, ALL_NOTES);
    ASSERT_OWED(owed(&j, JUNE), 64776452, 3514002, 503131);
}

static void what_a_note_or_a_split_cannot_take_goes_to_the_rest(void **)
{
    JUDGED(j, loan_b);
    assert_true(judge(&j, PAY_BY));
    const int64_t before = owed(&j, on(2027, 3, 1)).total;
    pay(&j, on(2027, 3, 1), 5000000, (struct payment_target){"B1", .interest = 5000000});
    assert_int_equal(owed(&j, on(2027, 3, 1)).total, before - 5000000);
    j.paid_n = 0;
    pay(&j, on(2027, 3, 1), 1000000, (struct payment_target){"B3", .principal = 1000000});
    assert_int_equal(owed(&j, on(2027, 3, 1)).balances[OWED_PRINCIPAL], 72497610 - 1000000);
    /* 10,000 less at 9.015 % for 36 days */
    const int64_t later = all_interest(owed(&j, on(2027, 4, 6)));
    j.paid_n = 0;
    assert_in_range(all_interest(owed(&j, on(2027, 4, 6))) - later, 9014, 9016);
}

static void the_contracts_order_holds_after_the_judgment(void **)
{
    static const char *const rates[] = {"合同", "9%", "9.0001%"};
    for (size_t i = 0; i < COUNT_OF(rates); i++) {
        JUDGED(j, loan_c);
        j.part.periods.n = 0;
        add_period(&j, ACCRUES_ON_PRINCIPAL, rates[i]);
        assert_int_equal(judge(&j, on(2026, 11, 9)), i < 2);
        pay(&j, on(2026, 11, 9), 4000000, ALL_NOTES);
        ASSERT_OWED(owed(&j, on(2027, 1, 5)), 6000000, 3258000 + (i == 2 ? 3 : 0), 59850);
    }
}

static void principal_first_pays_the_fee_before_the_interest(void **)
{
    JUDGED(j, loan_c);
    operative_part_set_fee_to_plaintiff(&j.part, 339500);
    assert_true(judge(&j, on(2026, 11, 9)));
    pay(&j, on(2026, 12, 9), 10200000, ALL_NOTES);
    ASSERT_OWED(owed(&j, on(2027, 1, 5)), 0, 3247500, 52500);
    assert_int_equal(owed(&j, on(2027, 1, 5)).balances[OWED_COURT_FEE], 139500);
}

static void deducted_principal_bears_interest_until_its_day(void **)
{
    JUDGED(j, loan_c);
    struct dated_sum deducted = {on(2026, 9, 28), 1000000};
    j.part.sums.principal = 9000000;
    j.c.deducted.sums = (struct dated_sums){&deducted, 1};
    assert_true(judge(&j, on(2026, 11, 9)));
    pay(&j, on(2026, 9, 20), 300000, ALL_NOTES);
    ASSERT_OWED(owed(&j, on(2027, 1, 5)), 8700000, 3282225, 86783);
    /* A base in figures is never exceeded: 27 days on 10,000 at 9 % are lost. */
    POOL_EACH(row, j.part.periods)
        if (row->base_kind == ACCRUES_ON_PRINCIPAL) row->base = 9000000;
    assert_true(judge(&j, on(2026, 11, 9)));
    ASSERT_OWED(owed(&j, on(2027, 1, 5)), 8700000, 3282225 - 6750, 86783);
    /* The paper's own bases say the same as the deducted payment. */
    j.c.deducted.sums.n = j.part.periods.n = 0;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "合同")->base = 10000000;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "合同")->from = on(2026, 9, 28);
    assert_true(judge(&j, on(2026, 11, 9)));
    ASSERT_OWED(owed(&j, on(2027, 1, 5)), 8700000, 3282225, 86783);
}

static void figures_follow_the_contract_only_if_they_repeat_due_notes(void **)
{
    static const struct claim_rate_change higher = {{2027, 2, 1}, PER_MILLE(100)};
    JUDGED(j, loan_b);
    assert_true(judge(&j, PAY_BY));
    const int64_t by_contract = owed(&j, JUNE).total;
    j.part.periods.n = 0;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "12.75%")->base = 2561040;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "11.6925%")->base = 18891780;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "9.015%")->base = 51044790;
    add_period(&j, ACCRUES_ON_INTEREST, "合同");
    j.c.complaint.all[2].terms.rate_steps = &higher;
    j.c.complaint.all[2].terms.rate_steps_n = 1;
    assert_true(judge(&j, PAY_BY));
    assert_int_equal(owed(&j, JUNE).total, by_contract);
    j.part.periods.all[0].base += 100000;
    j.part.periods.all[1].base -= 100000;
    assert_false(judge(&j, PAY_BY));

    JUDGED(running, loan_a);
    running.part.periods.n = 0;
    add_period(&running, ACCRUES_ON_PRINCIPAL, "12.75%");
    assert_false(judge(&running, PAY_BY));
}

static void other_words_are_own_periods(void **)
{
    static const char *const rates[] = {"合同利率", "合同罚息利率上浮50%", "LPR"};
    JUDGED(j, loan_c);
    for (size_t i = 0; i < COUNT_OF(rates); i++) {
        j.part.periods.n = 0;
        add_period(&j, ACCRUES_ON_PRINCIPAL, rates[i]);
        assert_false(judge(&j, PAY_BY));
    }
    j.part.periods.n = 0;
    assert_false(judge(&j, PAY_BY));
    struct interest_period *row = add_period(&j, ACCRUES_ON_PRINCIPAL, "合同");
    row->base = 5000000;
    assert_false(judge(&j, PAY_BY));
    row->base = INTEREST_BASE_UNPAID;
    row->from = on(2026, 10, 1);
    assert_false(judge(&j, PAY_BY));
    row->from = 0;
    j.part.day_base = 365;
    assert_false(judge(&j, PAY_BY));
    j.part.day_base = 360;
    assert_true(judge(&j, PAY_BY));
    j.part.counted_until--; /* The calculation has not begun. */
    assert_false(judge(&j, PAY_BY));
}

static void principal_that_is_not_yet_due_is_left_out(void **)
{
    JUDGED(j, loan_a);
    j.part.sums.principal = 10331916;
    j.part.not_due = 43015380 - 10331916;
    j.part.periods.n = 1;
    assert_true(judge(&j, PAY_BY));
    /* 103,319.16 at 12.75 % for 151 days */
    ASSERT_OWED(owed(&j, JUNE), 10331916, 3023459 + 552542, 75940);
}

/* Loan A and a second note of 100,000 at 6 %, of which 20,000 is overdue. */
static struct judged_notes two_running_notes(void)
{
    static struct claim_instalment overdue;
    struct judged_notes            j = loan_a();
    struct claim_loan_note        *q =
        add_note(&j, "A2", PER_MILLE(60), (struct awarded_sums){.principal = 10000000});
    overdue = (struct claim_instalment){q->interest_from, money_of_fen(2000000)};
    q->schedule = &overdue;
    q->schedule_n = 1;
    q->maturity = (struct date){2029, 6, 30};
    sued_notes_fall_due(j.c.complaint, on(2027, 2, 10));
    return j;
}

static void assert_opening_principal(struct judged_notes *j, int64_t first, int64_t second)
{
    assert_true(judge(j, PAY_BY));
    const struct note_opening *notes = continued_claim_list_openings(j->terms.contract, &j->pool);
    assert_int_equal(notes[0].principal, first);
    assert_int_equal(notes[1].principal, second);
}

static void a_cut_takes_all_overdue_principal_first_and_more_goes_to_the_last_note(void **)
{
    JUDGED(j, two_running_notes);
    j.part.sums.principal = 53015380 - 10331916 - 500000;
    assert_opening_principal(&j, 43015380 - 10331916, 9500000);
    j.part.sums.principal = 53015380 + 500000;
    assert_opening_principal(&j, 43015380, 10500000);
}

static void an_award_of_overdue_principal_ignores_the_acceleration(void **)
{
    JUDGED(j, two_running_notes);
    j.part.counted_until = on(2027, 3, 31);
    j.part.sums.principal = 10331916 + 2000000;
    j.part.not_due = 53015380 - j.part.sums.principal;
    assert_opening_principal(&j, 10331916, 2000000);
}

static void damages_bear_nothing_and_are_paid_after_the_penalty(void **)
{
    JUDGED(j, loan_c);
    j.c.complaint.all->terms.allocation = ALLOCATION_561;
    j.part.sums.damages = 500000;
    assert_true(judge(&j, PAY_BY));
    pay(&j, on(2026, 9, 11), 3025000 + 200000, ALL_NOTES);
    const struct judgment_debt debt = owed(&j, on(2026, 9, 21));
    ASSERT_OWED(debt, 10000000, 25000, 0);
    assert_int_equal(debt.balances[OWED_DAMAGES], 300000);
}

/* The contract pays principal first. By 11 September, the interest is 30,250.00. */
static void the_papers_order_outranks_the_contracts(void **)
{
    static const struct {
        enum stated_payment_order order;
        int64_t                   principal, costs;
    } cases[] = {{PAYMENT_ORDER_UNSTATED, 6000000, 300000},
                 {PAYMENT_ORDER_INTEREST_FIRST, 9325000, 0},
                 {PAYMENT_ORDER_COSTS_THEN_PRINCIPAL, 6300000, 0}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        JUDGED(j, loan_c);
        j.part.sums.costs = 300000;
        j.part.payment_order = cases[i].order;
        assert_true(judge(&j, PAY_BY));
        pay(&j, on(2026, 9, 11), 4000000, ALL_NOTES);
        const struct judgment_debt debt = owed(&j, on(2026, 9, 11));
        assert_int_equal(debt.balances[OWED_PRINCIPAL], cases[i].principal);
        assert_int_equal(debt.balances[OWED_COSTS], cases[i].costs);
    }
}

/* Ten days at 3.6 % are 100.00, beside 30,500.00 of the contract's interest. */
static void a_settlements_interest_is_paid_with_the_contracts(void **)
{
    JUDGED(j, loan_c);
    j.part.payment_order = PAYMENT_ORDER_INTEREST_FIRST;
    j.part.delay = DELAY_INTEREST_REPLACED;
    j.part.late_rate = "年利率3.6%";
    assert_true(judge(&j, on(2026, 9, 11)));
    pay(&j, on(2026, 9, 21), 4000000, ALL_NOTES);
    assert_int_equal(owed(&j, on(2026, 9, 21)).balances[OWED_PRINCIPAL], 9060000);
}

static void rows_that_repeat_the_notes_follow_a_payment_on_one_note(void **)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    struct judgment_debt                                 debt;
    JUDGED(j, loan_b);
    j.part.periods.n = 0;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "12.75%")->base = 2561040;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "11.6925%")->base = 18891780;
    add_period(&j, ACCRUES_ON_PRINCIPAL, "9.015%")->base = 51044790;
    assert_true(judge(&j, PAY_BY));
    pay(&j, on(2027, 1, 1), 255649 + 1220416 + 44790, (struct payment_target){.note = "B3"});
    assert_ok(judgment_debt_calculate(&j.terms, (struct targeted_payments){{j.paid, 1}, j.targets},
                                      JUNE, &steps, &debt));
    assert_memory_equal(steps.unpaid_bases.all, ((int64_t[]){2561040, 18891780, 51000000}),
                        3 * sizeof(int64_t));
}

static void bankruptcy_a_stop_and_the_judged_end_all_end_the_interest(void **)
{
    JUDGED(j, loan_a);
    assert_true(judge(&j, OWED_NEVER));
    const int64_t then = owed(&j, on(2027, 2, 1)).total;
    int32_t      *ends[] = {&j.terms.bankrupt_on, &j.terms.stopped_on, &j.terms.interest_until};
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        *ends[i] = on(2027, 2, 1) - (i == 2);
        assert_int_equal(owed(&j, JUNE).total, then);
        assert_int_equal(owed(&j, JUNE).daily_increase, 0);
        *ends[i] = 0;
    }
}

static void a_confirmed_balance_is_booked_like_an_award(void **)
{
    JUDGED(j, loan_b);
    assert_true(judge(&j, OWED_NEVER));
    const struct judgment_debt march = owed(&j, on(2027, 3, 1)), june = owed(&j, JUNE);
    struct debt_restart        balances[] = {{on(2027, 2, 1), .interest = RESTART_WITHOUT_INTEREST},
                                             {.day = on(2027, 3, 1)}};
    memcpy(balances[0].balances, march.balances, sizeof march.balances);
    memcpy(balances[1].balances, march.balances, sizeof march.balances);
    j.terms.restarts = (struct debt_restarts){balances, 2};
    assert_int_equal(owed(&j, on(2027, 2, 20)).total, march.total);
    assert_int_equal(owed(&j, JUNE).total, june.total);
    /* The cut takes the first note, at 12.75 % for 92 days. */
    balances[1].balances[OWED_PRINCIPAL] -= 2561040;
    assert_in_range(june.total - owed(&j, JUNE).total - 2561040, 83446, 83448);
}

static void a_change_of_the_fee_acts_on_its_day(void **)
{
    JUDGED(j, loan_c);
    struct dated_sum changes[] = {{on(2026, 9, 11), 100000}, {on(2026, 9, 21), -300000}};
    assert_true(judge(&j, PAY_BY));
    j.terms.fee_changes = (struct dated_sums){changes, 2};
    assert_int_equal(owed(&j, on(2026, 9, 10)).balances[OWED_COURT_FEE], 0);
    assert_int_equal(owed(&j, on(2026, 9, 11)).balances[OWED_COURT_FEE], 100000);
    assert_int_equal(owed(&j, on(2026, 9, 21)).balances[OWED_COURT_FEE], 0);
    ASSERT_OWED(owed(&j, on(2026, 9, 21)), 9800000, 3050000, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_loan_that_the_complaint_declared_due_runs_on),
        cmocka_unit_test(refused_compound_interest_does_not_accrue),
        cmocka_unit_test(a_cut_comes_off_overdue_principal_and_the_interest_that_compounds),
        cmocka_unit_test(a_ceiling_caps_the_rates_and_their_total),
        cmocka_unit_test(a_paper_without_a_day_has_the_sums_of_its_claim),
        cmocka_unit_test(each_note_keeps_its_rate_and_a_transfer_pays_the_dearest),
        cmocka_unit_test(what_a_note_or_a_split_cannot_take_goes_to_the_rest),
        cmocka_unit_test(the_contracts_order_holds_after_the_judgment),
        cmocka_unit_test(principal_first_pays_the_fee_before_the_interest),
        cmocka_unit_test(deducted_principal_bears_interest_until_its_day),
        cmocka_unit_test(figures_follow_the_contract_only_if_they_repeat_due_notes),
        cmocka_unit_test(other_words_are_own_periods),
        cmocka_unit_test(principal_that_is_not_yet_due_is_left_out),
        cmocka_unit_test(a_cut_takes_all_overdue_principal_first_and_more_goes_to_the_last_note),
        cmocka_unit_test(an_award_of_overdue_principal_ignores_the_acceleration),
        cmocka_unit_test(damages_bear_nothing_and_are_paid_after_the_penalty),
        cmocka_unit_test(the_papers_order_outranks_the_contracts),
        cmocka_unit_test(a_settlements_interest_is_paid_with_the_contracts),
        cmocka_unit_test(rows_that_repeat_the_notes_follow_a_payment_on_one_note),
        cmocka_unit_test(bankruptcy_a_stop_and_the_judged_end_all_end_the_interest),
        cmocka_unit_test(a_confirmed_balance_is_booked_like_an_award),
        cmocka_unit_test(a_change_of_the_fee_acts_on_its_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
