#include "app/litigation/history/deducted_payments.h"

#include <inttypes.h>
#include <stdio.h>

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "base/wiped_buf.h"

/* --- the officer's answer --------------------------------------------------------------------- */

static const struct judgment_entry *find_answer(const struct suit_in_history *suit,
                                                const struct judgment_entry  *part)
{
    const struct judgment_entry *newest = NULL;
    POOL_EACH(e, suit->entries)
        if (part != NULL && judgment_entry_is_in_force(e, ENTRY_IS_DEDUCTION) &&
            strcmp(e->related_record, part->record) == 0)
            newest = e;
    return newest;
}

static bool is_payment(const struct received_payment *m, struct dated_sum paid)
{
    return days_since_1970_or_zero(m->on) == paid.day && m->amount == paid.amount;
}

static void mark_deducted_payment(struct suit_in_history *suit, struct dated_sum paid)
{
    POOL_EACH(m, suit->received_payments) {
        if (m->deduction == DEDUCTION_MADE || !is_payment(m, paid)) continue;
        m->deduction = DEDUCTION_MADE;
        return;
    }
}

/* No payment can count before the day to which the judgment has fixed the interest. */
void deducted_payments_apply_answer(struct suit_in_history *suit, const struct judgment_entry *part)
{
    const struct judgment_entry *answer = find_answer(suit, part);
    struct judgment_debt_terms  *terms = &suit->judged.terms;
    POOL_EACH(m, suit->received_payments) m->deduction = DEDUCTION_BY_DAY;
    if (answer == NULL) return;
    const int32_t until = days_since_1970_or_zero(answer->on);
    if (terms->counted_until < terms->deducted_until) terms->deducted_until = terms->counted_until;
    if (until > terms->deducted_until) terms->deducted_until = until;
    POOL_EACH(m, suit->received_payments)
        if (received_payment_booked_day(m) > until) m->deduction = DEDUCTION_NOT_MADE;
    POOL_EACH(paid, answer->deducted) mark_deducted_payment(suit, *paid);
}

/* An answer lapses if the books have since divided a payment that it names. */
static bool finds_named_payments(const struct suit_in_history *suit,
                                 const struct judgment_entry  *answer)
{
    size_t found = 0;
    POOL_EACH(m, suit->received_payments) found += m->deduction == DEDUCTION_MADE;
    return found == answer->deducted.n;
}

/* Other rules know only the day, so it is as late as the answer allows. It stays before the
 * decision, because nobody is asked about most later money. */
struct deducted_payments deducted_payments_summarise(const struct suit_in_history *suit,
                                                     struct doubtful_payments      asked,
                                                     struct dated_sums             deducted,
                                                     struct memory_pool           *pool)
{
    struct deducted_payments out = {.until = asked.undisputed_until};
    POOL_EACH(paid, deducted) {
        int64_t undeducted = 0;
        POOL_EACH(m, suit->received_payments)
            if (received_payment_booked_day(m) > asked.after &&
                received_payment_booked_day(m) <= paid->day)
                undeducted += m->amount;
        POOL_EACH(other, deducted)
            if (other->day <= paid->day) undeducted -= other->amount;
        if (paid->day < asked.decided && undeducted == 0) out.until = paid->day;
        else POOL_APPEND(pool, out.further, paid);
    }
    return out;
}

/* An answer overrides the court's day, so it must be renewed even if the doubt is gone. */
struct doubtful_payments deducted_payments_in_doubt(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    const struct filed_claim     *claim,
                                                    struct memory_pool           *pool)
{
    const struct doubtful_payments found = doubtful_payments_find(h, suit, claim, pool);
    const struct judgment_entry   *part = judgment_current_operative_part(h, suit->reference);
    return found.are_explained && find_answer(suit, part) == NULL ? (struct doubtful_payments){0}
                                                                  : found;
}

/* --- stopping the sum ------------------------------------------------------------------------- */

/* The source changes with the day or amount of any payment, so that an answer lapses with it. */
static struct debt_stop_key source_of_totals(const struct judgment_entry *entry,
                                             struct dated_sums            totals)
{
    struct debt_stop_key source;
    uint64_t             digest = 0;
    POOL_EACH(total, totals)
        digest = (digest * 1000003 + (uint64_t)total->day) * 1000003 + (uint64_t)total->amount;
    (void)snprintf(source.text, sizeof source.text, "%s/%" PRIx64, entry->record, digest);
    return source;
}

static enum gz_err ask_about_payments(struct loan_history *h, struct suit_in_history *suit,
                                      const struct filed_claim *claim, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct judgment_entry     *entry = judgment_current_operative_part(h, suit->reference);
    const struct judgment_entry     *answer = find_answer(suit, entry);
    const struct dated_sums totals = deducted_payments_in_doubt(h, suit, claim, pool).totals;
    if (totals.n == 0) return GZ_OK;
    TRY(doubtful_payments_describe(suit, claim, totals, &detail));
    TRY(buf_add_byte(&detail, 0));
    const struct debt_stop_key source = source_of_totals(entry, totals);
    const struct debt_stop     stop = {STOP_DEDUCTION_UNSTATED, entry->on, source.text,
                                       (const char *)detail.p};
    if (answer == NULL || strcmp(answer->answered_stops, debt_stop_key_of(&stop).text) != 0 ||
        !finds_named_payments(suit, answer))
        debt_stop_add(h, suit, stop);
    return GZ_OK;
}

enum gz_err deducted_payments_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                       struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool        pool = {0};
    DEFER(suit_fini) struct suit               row = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    struct filed_claim                         claim = {.lacks_complaint = true};
    /* Reading the claim is slow, and an entered suit has none. */
    if (!doubtful_payments_may_exist(h, suit)) return GZ_OK;
    if (!suit->is_entered) {
        TRY(suit_get(l->db, bytes_str(suit->reference), &row));
        TRY(filed_claim_read(l, &loaded, h, &pool, &claim));
    }
    TRY(ask_about_payments(h, suit, &claim, &pool));
    return pool_check_for_failed_allocation(&pool);
}
