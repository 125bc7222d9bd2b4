/* Seeded tests of the debt under a judgment that follows the contract. Continuity: a granted claim
 * gives what the claim's calculator gives. Awards: any award opens with its sums and behaves. */
#include <stdlib.h>

#include "litigation/judged/judged_notes.h"
#include "litigation/loan_claim_calculation.h"

enum { SEEDS = 3000, NOTES_MAX = 3, MONTHS = 24, ARENA_SIZE = 1 << 18 };

static const char *const numbers[NOTES_MAX] = {"J1", "J2", "J3"};

struct drawn_case {
    unsigned            seed;
    struct judged_notes j;
    int32_t             last_day;
};

static void drawn_case_fini(struct drawn_case *d)
{
    judged_notes_fini(&d->j);
}

static int64_t below(struct drawn_case *d, int64_t end)
{
    const int64_t high = rand_r(&d->seed);
    return (high << 20 ^ rand_r(&d->seed)) % end;
}

static int64_t draw_rate(struct drawn_case *d)
{
    return (300 + below(d, 900)) * (RATE_PER_CENT / 100);
}

static void draw_plan(struct drawn_case *d, struct claim_loan_note *q, int32_t first)
{
    struct interest_posting_date *days = pool_alloc(&d->j.pool, MONTHS * sizeof *days);
    struct claim_instalment      *rows = pool_alloc(&d->j.pool, MONTHS * sizeof *rows);
    const bool                    has_instalments = below(d, 2);
    q->months = below(d, 3) == 0;
    q->pay_days = days;
    q->schedule = rows;
    for (int32_t day = first + 30; day + 2 < date_to_days(q->maturity) && q->pay_days_n < MONTHS;
         day += 30 + (int32_t)below(d, 2)) {
        const struct date due = date_of_days(day + (int32_t)below(d, 3));
        days[q->pay_days_n++] = (struct interest_posting_date){date_of_days(day), due};
        if (has_instalments)
            rows[q->schedule_n++] =
                (struct claim_instalment){due, money_of_fen(money_fen(q->principal) / 30)};
    }
}

static void draw_books(struct drawn_case *d, struct claim_loan_note *q)
{
    struct claim_instalment *overdue = pool_alloc(&d->j.pool, sizeof *overdue);
    *overdue =
        (struct claim_instalment){q->interest_from, money_of_fen(money_fen(q->principal) / 5)};
    q->from_books = true;
    q->books_interest = money_of_fen(below(d, 2000000));
    q->books_penalty = money_of_fen(below(d, 2000000));
    q->books_compound = money_of_fen(below(d, 100000));
    if (below(d, 4) > 0)
        q->compound_from = date_of_days(date_to_days(q->interest_from) + below(d, 50));
    q->schedule = overdue;
    q->schedule_n = (size_t)below(d, 2);
}

static struct sued_note draw_note(struct drawn_case *d, size_t index, bool is_on_books)
{
    struct sued_note          note = {numbers[index], claim_note_defaults};
    struct claim_loan_note   *q = &note.terms;
    struct claim_rate_change *steps = pool_alloc(&d->j.pool, 2 * sizeof *steps);
    const int32_t             first =
        d->j.c.complaint.cutoff - (int32_t)(is_on_books ? below(d, 20) : 40 + below(d, 200));
    q->principal = money_of_fen(5000000 + below(d, 90000000));
    q->annual_rate = draw_rate(d);
    q->interest_from = date_of_days(first);
    q->maturity = date_of_days(first + 35 + below(d, 600));
    q->posting = POSTING_AT_MATURITY;
    q->compound_mode = (enum claim_compound_mode)below(d, 3);
    if (below(d, 4) == 0) q->penalty_rate = 2 * draw_rate(d);
    steps[0] = (struct claim_rate_change){date_of_days(first + 1 + below(d, 200)), draw_rate(d)};
    steps[1] = (struct claim_rate_change){date_of_days(first + 201 + below(d, 300)), draw_rate(d)};
    q->rate_steps = steps;
    q->rate_steps_n = (size_t)below(d, 3);
    if (is_on_books) draw_books(d, q);
    else draw_plan(d, q, first);
    return note;
}

/* A split states only principal, which the note can always take. */
static struct payment_target draw_target(struct drawn_case *d, int64_t amount)
{
    const size_t index = (size_t)below(d, (int64_t)d->j.c.complaint.n + 1);
    if (index == d->j.c.complaint.n) return (struct payment_target){0};
    return (struct payment_target){numbers[index], .principal = below(d, 2) * amount};
}

static struct claim_result calculate(struct sued_notes notes, int32_t cutoff,
                                     struct claim_recovery_cost *costs, struct memory_pool *pool)
{
    static uint8_t           memory[ARENA_SIZE] __attribute__((aligned(8)));
    struct arena             arena = {memory, .cap = sizeof memory};
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_result      r;
    notes.cutoff = cutoff;
    struct claim_input in = sued_notes_to_claim(notes, pool);
    in.costs = costs;
    in.costs_n = costs == NULL ? 0 : 2;
    if (claim_calculate(&in, &refusals, &r) != GZ_OK) fail_msg("%s", refusals.first->detail);
    return r;
}

/* Draws a complaint, and a judgment that grants it. */
static void draw_granted_case(struct drawn_case *d)
{
    struct judged_notes *j = &d->j;
    struct sued_notes   *notes = &j->c.complaint;
    const bool           is_on_books = below(d, 2);
    const int64_t        allocation = below(d, 3), notes_n = 1 + below(d, NOTES_MAX);
    notes->cutoff = on(2026, 9, 1) + (int32_t)below(d, 60);
    for (int64_t i = 0; i < notes_n; i++) {
        struct sued_note note = draw_note(d, (size_t)i, is_on_books);
        note.terms.allocation = (enum claim_payment_allocation_rule)allocation;
        POOL_APPEND(&j->pool, *notes, &note);
    }
    for (int64_t i = is_on_books ? 0 : below(d, 3); i > 0; i--) {
        const struct dated_sum      paid = {notes->cutoff - 1 - (int32_t)below(d, 39),
                                            1 + below(d, 800000)};
        const struct payment_target target = draw_target(d, paid.amount);
        sued_notes_add_payment(notes, paid, &target, &j->pool);
    }
    const struct claim_result r = calculate(*notes, notes->cutoff, NULL, &j->pool);
    sued_notes_fall_due(*notes, notes->cutoff + (int32_t)below(d, 120));
    j->part = operative_part_make_empty(DECIDED_BY_JUDGMENT);
    j->part.sums =
        (struct awarded_sums){(int64_t)r.principal, (int64_t)r.interest, (int64_t)r.penalty,
                              (int64_t)r.compound, .costs = 1 + below(d, 500000)};
    j->part.counted_until = notes->cutoff - 1;
    j->claimed.newest = (struct judged_sums){j->part.sums, .day = j->part.counted_until};
    operative_part_set_fee_to_plaintiff(&j->part, 1 + below(d, 500000));
    add_period(j, ACCRUES_ON_PRINCIPAL, "合同");
    add_period(j, ACCRUES_ON_INTEREST, "合同");
    d->last_day = notes->cutoff - 1;
}

static void draw_payments(struct drawn_case *d, int64_t most)
{
    for (int64_t i = below(d, 5); i > 0; i--) {
        const int64_t amount = 1 + below(d, most);
        pay(&d->j, d->last_day += 1 + (int32_t)below(d, 90), amount, draw_target(d, amount));
    }
}

static void a_granted_claim_runs_on_to_the_fen(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_case_fini) struct drawn_case d = {.seed = seed};
        struct judged_notes                     *j = &d.j;
        draw_granted_case(&d);
        draw_payments(&d, 800000);
        if (!judge(j, OWED_NEVER)) fail_msg("seed %u has own periods", seed);
        const struct date          opening = date_of_days(j->c.complaint.cutoff);
        struct claim_recovery_cost costs[] = {
            {BYTES_LIT("诉讼费"), money_of_fen(j->terms.awarded[OWED_COURT_FEE]), opening},
            {BYTES_LIT("律师费"), money_of_fen(j->part.sums.costs), opening}};
        struct sued_notes whole = sued_notes_copy(j->c.complaint, &j->pool);
        for (size_t i = 0; i < j->paid_n; i++)
            sued_notes_add_payment(&whole, j->paid[i], &j->targets[i], &j->pool);
        const int32_t              day = d.last_day + 1 + (int32_t)below(&d, 300);
        const struct claim_result  r = calculate(whole, day, costs, &j->pool);
        const struct judgment_debt debt = owed(j, day);
        if (debt.total != r.total || debt.balances[OWED_PRINCIPAL] != r.principal)
            fail_msg("seed %u: %lld, but the claim has %lld", seed, (long long)debt.total,
                     (long long)r.total);
    }
}

/* Changes each sum by up to a half in either direction, and may join the interest into a lump. */
static void draw_award(struct drawn_case *d)
{
    struct awarded_sums *s = &d->j.part.sums;
    int64_t *const       sums[] = {&s->principal, &s->interest, &s->penalty, &s->compound};
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        if (below(d, 2)) *sums[i] = *sums[i] / 2 + below(d, *sums[i] + 1);
    if (below(d, 3) == 0)
        *s = (struct awarded_sums){s->principal, .penalty = awarded_sums_interest(*s),
                                   .costs = s->costs};
    if (below(d, 3) == 0) s->damages = below(d, 1000000);
    if (below(d, 3) == 0) d->j.part.periods.n = 1;
    if (below(d, 3) == 0) d->last_day = d->j.part.counted_until += (int32_t)below(d, 150);
}

static void an_award_opens_with_its_sums_and_a_lower_one_owes_less(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_case_fini) struct drawn_case d = {.seed = seed};
        struct judged_notes                     *j = &d.j;
        struct awarded_sums                     *sums = &j->part.sums;
        draw_granted_case(&d);
        draw_award(&d);
        const int32_t pay_by = d.last_day + 30, day = d.last_day + 1 + (int32_t)below(&d, 400);
        assert_true(judge(j, pay_by));
        const struct judgment_debt opening = owed(j, j->part.counted_until + 1);
        if (opening.balances[OWED_PRINCIPAL] != sums->principal ||
            all_interest(opening) != awarded_sums_interest(*sums) ||
            opening.balances[OWED_DAMAGES] != sums->damages)
            fail_msg("seed %u opens with other sums", seed);
        const int64_t higher = owed(j, day).total;
        int64_t      *lowered = (int64_t *[]){&sums->principal, &sums->interest, &sums->penalty,
                                              &sums->compound}[below(&d, 4)];
        *lowered -= below(&d, *lowered / 2 + 1);
        assert_true(judge(j, pay_by));
        if (owed(j, day).total > higher) fail_msg("seed %u: the lower award owes more", seed);
    }
}

static void a_payment_lowers_the_debt_by_at_least_its_amount(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_case_fini) struct drawn_case d = {.seed = seed};
        struct judged_notes                     *j = &d.j;
        draw_granted_case(&d);
        draw_award(&d);
        assert_true(judge(j, d.last_day + 30));
        draw_payments(&d, 60000000);
        if (j->paid_n == 0) continue;
        const int64_t              amount = j->paid[j->paid_n - 1].amount;
        const int32_t              day = d.last_day + (int32_t)below(&d, 200);
        const struct judgment_debt with = owed(j, day);
        j->paid_n--;
        const struct judgment_debt without = owed(j, day);
        if (with.total - with.overpaid > without.total - without.overpaid - amount + 3)
            fail_msg("seed %u: a part of the payment is lost", seed);
        if (with.overpaid > 0 && with.total > 0) fail_msg("seed %u is overpaid and open", seed);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_granted_claim_runs_on_to_the_fen),
        cmocka_unit_test(an_award_opens_with_its_sums_and_a_lower_one_owes_less),
        cmocka_unit_test(a_payment_lowers_the_debt_by_at_least_its_amount),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
