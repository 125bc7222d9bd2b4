#include "app/litigation/judged/refused_money.h"

#include "app/litigation/history/settle/deducted_parts.h"
#include "app/litigation/history/settle/payment_places.h"
#include "litigation/judged/continued_claim.h"

/* --- the payments ----------------------------------------------------------------------------- */

static bool counts_booking(struct placements claim, struct booking b)
{
    POOL_EACH(p, claim)
        if (p->answer == ANSWER_DEDUCTED && bookings_are_same(p->booking, b)) return true;
    return false;
}

static struct bookings list_bookings_of_amendment(const struct booked_payments *books,
                                                  struct memory_pool           *pool)
{
    struct bookings list = {0};
    POOL_EACH(p, books->of_amendment)
        if (p->answer == ANSWER_DEDUCTED && !counts_booking(books->of_complaint, p->booking))
            POOL_APPEND(pool, list, &p->booking);
    return list;
}

/* A line that a person has closed will never be booked, so it counts as open here. */
static struct deducted_lines list_lines(const struct judgment_debt_summary *d,
                                        const struct operative_part *p, struct memory_pool *pool)
{
    const struct payment_places *places = d->suit->built->places;
    struct debt_start            start = places->newest.start;
    if (p != d->suit->part)
        return payment_places_try_part(d->suit, &d->claim, p,
                                       days_since_1970_or_zero(d->decided_on), NULL, pool)
            .places.lines;
    start.closed.n = 0;
    return bookings_place(&start, places->books.all, pool).lines;
}

static bool has_payment(struct bookings list, int32_t day, int64_t amount)
{
    POOL_EACH(b, list)
        if (b->day == day && b->fen == amount) return true;
    return false;
}

/* Lists what the paper deducts beyond the `claimed` bookings, as far as the books have it. A line
 * may be a whole payment, of which the claim has counted all parts or only some. */
static struct targeted_payments list_booked_deductions(const struct suit_in_history *suit,
                                                       struct deducted_lines         lines,
                                                       struct bookings               claimed,
                                                       struct memory_pool           *pool)
{
    const struct bookings  wholes = bookings_join(claimed, pool);
    struct dated_sums      booked = {0}, sums = {0};
    struct payment_targets targets = {0};
    POOL_EACH(line, lines)
        if (line->source == LINE_OF_PAPER && line->fen > line->open &&
            !has_payment(wholes, line->day, line->fen) &&
            !has_payment(claimed, line->day, line->fen))
            POOL_APPEND(pool, booked, (&(struct dated_sum){line->day, line->fen - line->open}));
    const struct targeted_payments parts =
        deducted_parts_list(booked, suit->received_payments, pool);
    POOL_EACH(part, parts.sums) {
        if (has_payment(claimed, part->day, part->amount)) continue;
        POOL_APPEND(pool, sums, part);
        POOL_APPEND(pool, targets, &parts.targets[part - parts.sums.all]);
    }
    return pool->has_failed ? (struct targeted_payments){0}
                            : (struct targeted_payments){sums, targets.all};
}

static void add_claimed_payments(const struct suit_in_history *suit, struct bookings claimed,
                                 struct sued_notes *notes, struct memory_pool *pool)
{
    struct dated_sums lines = {0};
    POOL_EACH(b, claimed) POOL_APPEND(pool, lines, (&(struct dated_sum){b->day, b->fen}));
    const struct targeted_payments parts =
        deducted_parts_list(lines, suit->received_payments, pool);
    for (size_t i = 0; i < parts.sums.n; i++)
        sued_notes_add_payment(notes, parts.sums.all[i], &parts.targets[i], pool);
}

/* --- the claim on a later day ----------------------------------------------------------------- */

struct running_claim {
    const struct judgment_debt_summary *debt;
    struct judged_sums                  pleaded;
    struct sued_notes                   notes;
    int64_t                             total, compounding;
    struct memory_pool                 *pool;
};

/* A payment after `day` has saved no interest yet, nor has one that went to the costs. Both count
 * at their face. Only what the calculation changes by is added to the pleaded sums, because an
 * amendment may have changed those in other ways too. */
static void run_by_contract(struct running_claim *c, struct targeted_payments deducted,
                            int64_t paid_costs, int32_t day)
{
    const struct awarded_sums before = continued_claim_sums_on(c->notes, c->pleaded.day, c->pool);
    POOL_EACH(paid, deducted.sums) {
        int64_t at_face = paid->amount;
        if (paid->day <= day && paid_costs < at_face) at_face = paid_costs > 0 ? paid_costs : 0;
        paid_costs -= at_face;
        c->total -= at_face;
        if (at_face < paid->amount)
            sued_notes_add_payment(&c->notes, (struct dated_sum){paid->day, paid->amount - at_face},
                                   &deducted.targets[paid - deducted.sums.all], c->pool);
    }
    const struct awarded_sums after = continued_claim_sums_on(c->notes, day, c->pool);
    c->total += awarded_sums_total(after) - awarded_sums_total(before);
    if (after.interest < before.interest) c->compounding -= before.interest - after.interest;
}

/* Without the complaint's calculation, its sums run on at the lowest rate that it claims. */
static void run_by_rate(struct running_claim *c, struct dated_sums deducted, int32_t day)
{
    const struct filed_claim *claim = &c->debt->claim;
    const bool                is_due = claim->penalty_from <= c->pleaded.day + 1;
    const int64_t             rate = is_due ? claim->penalty_rates.lowest : claim->lowest_rate;
    exact                     sum = (exact)c->pleaded.sums.principal * (day - c->pleaded.day);
    POOL_EACH(paid, deducted) {
        c->total -= paid->amount;
        if (paid->day <= day) sum -= (exact)paid->amount * (day + 1 - paid->day);
    }
    c->total += (int64_t)divide_round_half_up(sum > 0 ? sum * rate : 0,
                                              (exact)RATE_WHOLE * claim->days_per_year);
}

/* --- the award -------------------------------------------------------------------------------- */

/* Returns the award with the interest that its periods give up to and including `day`. */
static int64_t award_on_day(const struct filed_claim *claim, const struct operative_part *p,
                            struct judged_sums judged, int32_t day, struct memory_pool *pool)
{
    struct judgment_debt debt;
    if (day == judged.day) return awarded_sums_total(judged.sums);
    struct judgment_debt_terms terms = operative_part_debt_terms(p, judged, day + 1, pool);
    terms.contract = filed_claim_continue(claim, p, pool);
    terms.pay_by = OWED_NEVER;
    if (!pool->has_failed && judgment_debt_calculate(&terms, (struct targeted_payments){0}, day + 1,
                                                     NULL, &debt) == GZ_OK)
        return debt.total - terms.awarded[OWED_COURT_FEE];
    pool->has_failed = true;
    return 0;
}

/* A paper whose sums end before an amendment's day answers the complaint. One whose sums end before
 * the complaint's day awards the rest as periods, which are counted up to that day. */
struct refused_money refused_money_find(const struct judgment_debt_summary *d,
                                        const struct operative_part *p, struct memory_pool *pool)
{
    struct refused_money          out = {.claim = d->claim};
    const struct pleaded_sums     pleaded = filed_claim_sums(&d->claim);
    const struct judged_sums      judged = judged_sums_find(p, &pleaded);
    const struct judged_contract *contract = &d->suit->judged.contract;
    if (pleaded.newest.day == 0 || p->is_stand_in || d->suit->built->places == NULL) return out;
    const bool is_amended = pleaded.first.day != 0 && judged.day >= pleaded.newest.day;

    struct running_claim c = {d,
                              is_amended || pleaded.first.day == 0 ? pleaded.newest : pleaded.first,
                              sued_notes_copy(contract->complaint, pool), .pool = pool};
    c.pleaded.sums.costs = pleaded.newest.sums.costs;
    c.total = awarded_sums_total(c.pleaded.sums);
    c.compounding = d->claim.sums.interest;
    const struct bookings claimed =
        is_amended ? list_bookings_of_amendment(&d->suit->built->places->books, pool)
                   : (struct bookings){0};
    const struct targeted_payments deducted =
        list_booked_deductions(d->suit, list_lines(d, p, pool), claimed, pool);
    const int32_t day = judged.day > c.pleaded.day ? judged.day : c.pleaded.day;
    if (c.notes.n > 0) add_claimed_payments(d->suit, claimed, &c.notes, pool);
    if (c.notes.n == 0) run_by_rate(&c, deducted.sums, day);
    else if (deducted.sums.n > 0 || day > c.pleaded.day)
        run_by_contract(&c, deducted, c.pleaded.sums.costs - p->sums.costs, day);

    out.has_deductions = deducted.sums.n > 0;
    out.claim.notes = c.notes;
    out.claim.sums.interest = c.compounding > 0 ? c.compounding : 0;
    if (out.claim.penalty_from <= judged.day + 1) out.claim.penalty_from = 0;
    /* The books are the bank's own figures, so an award of them can refuse only costs. */
    const int64_t amount = p == d->suit->part && contract->awards_books
                               ? c.pleaded.sums.costs - p->sums.costs
                               : c.total - award_on_day(&out.claim, p, judged, day, pool);
    out.amount = amount > LOAN_LITTLE_FEN ? amount : 0;
    return out;
}
