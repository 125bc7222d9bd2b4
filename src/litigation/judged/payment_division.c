#include "litigation/judged/payment_division.h"

#include "litigation/fen_amounts_and_rates.h"

/* LAW 民法典#560 法释〔2014〕8号#4
 * What is due is paid first, and of that the delay interest last. The enforcement's outlays get
 * only what all judged sums leave, as they do within one debt. */
enum division_round {
    ROUND_DUE,
    ROUND_DELAY_INTEREST,
    ROUND_NOT_DUE,
    ROUND_OUTLAYS,
    DIVISION_ROUNDS
};

struct division_step {
    enum payment_tie    tie;
    enum division_round round;
};

/* LAW 民法典#560
 * The least secured debt comes first, then the most burdensome, then the one that fell due first.
 */
bool payment_division_prefers(const struct competing_debt *a, const struct competing_debt *b)
{
    if (a->tie != b->tie) return a->tie < b->tie;
    if (a->securities != b->securities) return a->securities < b->securities;
    if (a->yearly_rate != b->yearly_rate) return a->yearly_rate > b->yearly_rate;
    return a->due_day < b->due_day;
}

static int64_t open_in_step(const struct competing_debt *d, struct division_step step)
{
    int64_t limit = step.round >= ROUND_NOT_DUE ? d->total : d->overdue;
    if (step.round == ROUND_DUE && limit > d->total - d->delay_interest)
        limit = d->total - d->delay_interest;
    if (step.round != ROUND_OUTLAYS) limit -= d->outlays;
    return d->tie == step.tie && limit > d->share ? limit - d->share : 0;
}

static const struct competing_debt *first_open_debt(const struct competing_debt *debts, size_t n,
                                                    struct division_step step)
{
    const struct competing_debt *first = NULL;
    for (const struct competing_debt *d = debts; d < debts + n; d++)
        if (open_in_step(d, step) > 0 && (first == NULL || payment_division_prefers(d, first)))
            first = d;
    return first;
}

/* Pays the open debts of the first rank in proportion, and returns what they take. Each share is
 * rounded down from what is left, so that the shares add up. */
static int64_t pay_first_rank(struct competing_debt *debts, size_t n, struct division_step step,
                              int64_t amount)
{
    const struct competing_debt *first = first_open_debt(debts, n, step);
    int64_t                      open = 0;
    if (first == NULL) return 0;
    for (const struct competing_debt *d = debts; d < debts + n; d++)
        if (!payment_division_prefers(first, d)) open += open_in_step(d, step);
    const int64_t taken = amount < open ? amount : open;
    int64_t       left = taken;
    for (struct competing_debt *d = debts; d < debts + n && open > 0; d++) {
        if (payment_division_prefers(first, d)) continue;
        const int64_t own = open_in_step(d, step), share = (int64_t)((exact)left * own / open);
        d->share += share;
        left -= share;
        open -= own;
    }
    return taken;
}

int64_t payment_division_apply(struct competing_debt *debts, size_t n, int64_t amount)
{
    for (struct division_step step = {0}; step.tie < TIE_NONE; step.tie++)
        for (step.round = 0; step.round < DIVISION_ROUNDS; step.round++)
            for (int64_t taken = 1; taken > 0; amount -= taken)
                taken = pay_first_rank(debts, n, step, amount);
    return amount;
}
