/* What holds for every claim, tried with invented ones. Each is made from a seed, which is said
 * where it fails; `test_litigation_claim_properties VECTORS SEED` begins with that one. */
#include "litigation/claim_interest_table_rows.h"

#include <inttypes.h>
#include <stdlib.h>

#include "check.h"
#include "litigation/claim_interest_account.h"
#include "litigation/court_fee.h"

enum { CLAIMS = 3000, NOTES = 4, ENTRIES = 6, DAY_FIRST = 19723 /* 2024-01-01 */, SPAN = 500 };

static uint64_t seed = 1; /* of the claim at hand */
static uint64_t state_of_random;
static uint8_t  space[1024 * 1024];

static int64_t random_below(int64_t n)
{
    state_of_random = state_of_random * 6364136223846793005u + 1442695040888963407u;
    return (int64_t)((state_of_random >> 33) % (uint64_t)n);
}

static bool one_in(int64_t n)
{
    return random_below(n) == 0;
}

/* A claim with room for its lists. */
struct invented {
    struct claim_input         in;
    struct claim_loan_note     notes[NOTES];
    struct claim_rate_change   steps[NOTES][ENTRIES];
    struct claim_instalment    schedule[NOTES][ENTRIES];
    struct claim_payment       payments[NOTES + 1][ENTRIES];
    struct claim_recovery_cost costs[ENTRIES];
};

static void invent_note(struct invented *v, size_t i, int32_t cutoff)
{
    struct claim_loan_note *n = &v->notes[i];
    const int32_t           from = DAY_FIRST + (int32_t)random_below(cutoff - DAY_FIRST);
    const int32_t           term = (int32_t)random_below(SPAN);
    const int64_t           principal = 1 + random_below(100000000);
    *n = claim_note_defaults;
    n->principal = money_of_fen(principal);
    n->annual_rate = (int64_t)random_below(24000000) * 10000;
    n->interest_from = date_of_days(from);
    n->maturity = date_of_days(from + term);
    n->day_base = one_in(3) ? 365 : 360;
    n->posting = (enum claim_posting_frequency)random_below(3);
    n->posting_day = 1 + (int)random_below(31);
    n->compound_mode = (enum claim_compound_mode)random_below(3);
    n->allocation = (enum claim_payment_allocation_rule)random_below(3);
    if (one_in(4)) n->accelerated_on = date_of_days(from + random_below(term + 1));
    if (one_in(8)) n->bankruptcy_on = date_of_days(from + random_below(SPAN));
    n->rate_steps = v->steps[i];
    n->schedule = v->schedule[i];
    n->payments = v->payments[i];
    for (int32_t day = from; n->rate_steps_n < ENTRIES && one_in(2);) {
        day += 1 + (int32_t)random_below(90);
        v->steps[i][n->rate_steps_n++] =
            (struct claim_rate_change){date_of_days(day), (int64_t)random_below(24000000) * 10000};
    }
    for (int32_t day = from; n->schedule_n < ENTRIES && principal >= ENTRIES && !one_in(4);) {
        day += 1 + (int32_t)random_below(60);
        if (day > from + term) break;
        v->schedule[i][n->schedule_n++] = (struct claim_instalment){
            date_of_days(day), money_of_fen(1 + random_below(principal / ENTRIES))};
    }
    while (n->payments_n < ENTRIES && one_in(2))
        v->payments[i][n->payments_n++] =
            (struct claim_payment){date_of_days(from + random_below(cutoff - from)),
                                   money_of_fen(1 + random_below(principal))};
}

/* Payments beside the notes lie on days of their own, so that their order in the file is free. */
static void invent(struct invented *v)
{
    state_of_random = seed;
    const int32_t cutoff = DAY_FIRST + 1 + (int32_t)random_below(SPAN);
    int32_t       first = cutoff;
    *v = (struct invented){.in = {.notes = v->notes,
                                  .payments = v->payments[NOTES],
                                  .costs = v->costs,
                                  .cutoff = date_of_days(cutoff)}};
    for (size_t i = 0; i == 0 || (i < NOTES && one_in(2)); i++, v->in.notes_n++) {
        invent_note(v, i, cutoff);
        const int32_t from = (int32_t)date_to_days(v->notes[i].interest_from);
        first = from < first ? from : first;
    }
    for (int32_t day = first; v->in.payments_n < ENTRIES && !one_in(4);) {
        day += (int32_t)random_below(60) + (v->in.payments_n > 0);
        if (day >= cutoff) break;
        v->payments[NOTES][v->in.payments_n++] =
            (struct claim_payment){date_of_days(day), money_of_fen(1 + random_below(50000000))};
    }
    while (v->in.costs_n < ENTRIES && one_in(2))
        v->costs[v->in.costs_n++] = (struct claim_recovery_cost){
            BYTES_LIT("律师费"), money_of_fen(1 + random_below(1000000)), {0}};
}

static struct claim_result calculate(const struct invented *v)
{
    static struct arena      arena;
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_result      r;
    arena = (struct arena){space, 0, sizeof space};
    if (claim_calculate(&v->in, &refusals, &r) != GZ_OK) fail_msg("seed %" PRIu64, seed);
    return r;
}

/* --- properties ------------------------------------------------------------------------------- */

static void steps_add_up(const struct invented *v)
{
    const struct claim_result r = calculate(v);
    struct claim_table_row    step;
    fen                       sum = 0;
    for (struct claim_table_row_iterator s = {.result = &r}; claim_table_next_row(&s, &step);)
        sum += step.amount;
    if (sum != r.total) fail_msg("seed %" PRIu64 ": steps do not add up", seed);
}

/* Up to the fen of a rounding: a part alone is what its days bear. */
static void parts_explain_their_step(const struct invented *v)
{
    const struct claim_result r = calculate(v);
    struct claim_table_row    step;
    for (struct claim_table_row_iterator s = {.result = &r}; claim_table_next_row(&s, &step);) {
        exact                                        sum = 0;
        struct interest_base_and_rate_for_date_range part;
        if (step.days == 0) continue;
        for (struct interest_span_iterator p = step.interest_spans;
             interest_span_iterator_next(&p, &part);)
            sum += (exact)part.base * part.rate * part.days;
        if (divide_round_half_up(sum, (exact)RATE_WHOLE * step.year_days) != step.amount)
            fail_msg("seed %" PRIu64 ": note %zu, kind %d", seed, step.note_number, (int)step.kind);
    }
}

static void order_in_the_file_is_free(struct invented *v)
{
    const fen before = calculate(v).total;
    for (size_t i = 0; i + 1 < v->in.payments_n; i++) {
        const struct claim_payment first = v->payments[NOTES][i];
        v->payments[NOTES][i] = v->payments[NOTES][i + 1];
        v->payments[NOTES][i + 1] = first;
    }
    if (calculate(v).total != before) fail_msg("seed %" PRIu64 ": order matters", seed);
}

/* However the days are cut, the sums are the same before they are rounded. */
static void days_are_additive(const struct invented *v)
{
    struct arena                  arena = {space, 0, sizeof space};
    struct claim_interest_account whole, cut;
    const int32_t                 cutoff = (int32_t)date_to_days(v->in.cutoff);
    assert_ok(claim_account_open(&whole, &v->in, &v->notes[0], 0, &arena));
    assert_ok(claim_account_open(&cut, &v->in, &v->notes[0], 0, &arena));
    claim_account_accrue_until(&whole, cutoff);
    while (cut.day < cutoff) {
        const int32_t day = cut.day + 1 + (int32_t)random_below(40);
        claim_account_accrue_until(&cut, day < cutoff ? day : cutoff);
    }
    if (whole.interest_sum != cut.interest_sum || whole.penalty_sum != cut.penalty_sum ||
        whole.interest_above_cap != cut.interest_above_cap ||
        whole.principal_days != cut.principal_days ||
        whole.interest_unpaid != cut.interest_unpaid ||
        claim_account_compound_interest(&whole) != claim_account_compound_interest(&cut))
        fail_msg("seed %" PRIu64 ": days are not additive", seed);
}

static void every_claim(void **)
{
    static struct invented v;
    for (const uint64_t end = seed + CLAIMS; seed < end; seed++) {
        invent(&v);
        steps_add_up(&v);
        parts_explain_their_step(&v);
        days_are_additive(&v);
        order_in_the_file_is_free(&v);
    }
}

static void fee_is_monotone(void **)
{
    struct court_fee last = {0};
    for (fen amount = 1; amount < (fen)INT64_MAX; amount += 1 + amount / 997) {
        const struct court_fee fee = court_fee_for_claim_amount(amount);
        assert_true(fee.full_fee >= last.full_fee && fee.halved_fee >= last.halved_fee &&
                    fee.halved_fee <= fee.full_fee);
        last = fee;
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_claim),
                                       cmocka_unit_test(fee_is_monotone)};
    if (argc > 2) seed = strtoull(argv[2], NULL, 10);
    RUN_TESTS(tests);
}
