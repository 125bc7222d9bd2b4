#include "app/litigation/history/deducted_payments.h"

#include <stdio.h>

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/judged/award_shortfall.h"

const struct judgment_entry *deducted_payments_answer(const struct suit_in_history *suit,
                                                      const struct judgment_entry  *part)
{
    const struct judgment_entry *newest = NULL;
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_DEDUCTION) &&
            strcmp(e->related_record, part->record) == 0)
            newest = e;
    return newest;
}

/* The entry of 维持原判 has the appeal's day, but the sums of the first judgment. */
static int32_t day_of_orders(const struct loan_history *h, const struct suit_in_history *suit,
                             const struct judgment_entry *entry)
{
    const struct date first_on = suit_summarise_decision(h, suit->reference).first_on;
    const bool        is_upheld = strcmp(entry->entered.reason, JUDGMENT_UPHELD_REASON) == 0;
    return days_since_1970_or_zero(is_upheld && first_on.year != 0 ? first_on : entry->on);
}

/* A borrower can still pay in the courtroom. The court's money of that day enforces the judgment;
 * only earlier money, from 先予执行, can be in its sums. */
static bool follows_judgment(const struct received_payment *m, int32_t decided)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    return strcmp(m->channel, MONEY_FROM_COURT) == 0 ? day >= decided : day > decided;
}

/* Lists the payments from after the sums and after `claimed_until`, up to the judgment. A confirmed
 * balance has replaced the sums, and overlooked_payments.h has shown some payments to be missed. */
static struct doubtful_payments list_later_payments(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    int32_t claimed_until, struct memory_pool *pool)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (entry == NULL || entry->part->document_kind != DECIDED_BY_JUDGMENT ||
        entry->part->deducted_until != 0 || suit->judged.balance != NULL)
        return (struct doubtful_payments){0};
    const int32_t            decided = day_of_orders(h, suit, entry);
    struct doubtful_payments out = {
        .undisputed_until = operative_part_debt_terms(entry->part, decided, pool).deducted_until};
    struct dated_sum total = {0};
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        if (day <= out.undisputed_until || day <= claimed_until || follows_judgment(m, decided) ||
            m->amount == 0 || days_since_1970_or_zero(m->booked_on) > day)
            continue;
        if (day == total.day && out.totals.n > 0) out.totals.n--;
        total = (struct dated_sum){day, total.amount + m->amount};
        POOL_APPEND(pool, out.totals, &total);
    }
    return total.amount > LOAN_LITTLE_FEN ? out : (struct doubtful_payments){0};
}

struct doubtful_payments deducted_payments_in_doubt(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    const struct filed_claim     *claim,
                                                    struct memory_pool           *pool)
{
    struct dated_claim asked = {claim->sums,
                                .until = days_since_1970_or_zero(claim->interest_until)};
    (void)rate_parse_percent(bytes_str(claim->penalty_rate), &asked.highest_rate);
    asked.lowest_rate = claim->penalty_from == 0 ? asked.highest_rate : claim->lowest_rate;
    if (suit->part == NULL || asked.until == 0 || award_shortfall(suit->part, asked) == 0)
        return (struct doubtful_payments){0};
    return list_later_payments(h, suit, asked.until, pool);
}

static enum gz_err ask_about_payments(struct loan_history *h, struct suit_in_history *suit,
                                      struct dated_sums totals)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct judgment_entry     *entry = judgment_current_operative_part(h, suit->reference);
    const struct judgment_entry     *answer = deducted_payments_answer(suit, entry);
    const struct dated_sum           all = totals.all[totals.n - 1];
    struct debt_stop_key             source;
    (void)snprintf(source.text, sizeof source.text, "%s/%d/%lld", entry->record, (int)all.day,
                   (long long)all.amount);
    TRY(buf_add_all(&detail, "判项的金额少于请求，而", date_in_chinese(date_of_days(all.day)).text,
                    totals.n > 1 ? "及此前" : "", "有还款 "));
    TRY(money_add_grouped(money_of_fen(all.amount), &detail));
    TRY(buf_add_str(&detail, " 元。请对照文书，确认判项是否已扣除。"));
    TRY(buf_add_byte(&detail, 0));
    /* The day of the upgrade is not stored, so a paid debt under an old entry is always spared. */
    const struct debt_stop stop = {STOP_DEDUCTION_UNSTATED,
                                   entry->on,
                                   source.text,
                                   (const char *)detail.p,
                                   .is_from_old_data = entry->effect_asked[0] == 0,
                                   .upgraded_on = h->day};
    if (answer == NULL || strcmp(answer->answered_stops, debt_stop_key_of(&stop).text) != 0)
        debt_stop_add(h, suit, stop);
    return GZ_OK;
}

enum gz_err deducted_payments_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                       struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool        pool = {0};
    DEFER(suit_fini) struct suit               row = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    struct filed_claim                         claim;
    /* Reading the claim is slow, and an entered suit has none. */
    if (suit->is_entered || list_later_payments(h, suit, 0, &pool).totals.n == 0)
        return pool_check_for_failed_allocation(&pool);
    TRY(suit_get(l->db, bytes_str(suit->reference), &row));
    TRY(filed_claim_read(l, &loaded, h, &pool, &claim));
    const struct dated_sums totals = deducted_payments_in_doubt(h, suit, &claim, &pool).totals;
    TRY(pool_check_for_failed_allocation(&pool));
    return totals.n == 0 ? GZ_OK : ask_about_payments(h, suit, totals);
}
