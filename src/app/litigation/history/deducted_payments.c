#include "app/litigation/history/deducted_payments.h"

#include <inttypes.h>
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

static bool is_claim_known(const struct filed_claim *claim)
{
    return !claim->lacks_complaint && claim->interest_until.year != 0;
}

/* The days whose payments the sums may or may not allow for; {0}: there are none. */
struct doubtful_days {
    int32_t undisputed_until, claimed_until, last, decided;
    bool    is_settlement;
};

/* A confirmed balance has replaced the sums. A settlement with an instalment up to its own day
 * counts the earlier payments towards its sums. */
static struct doubtful_days find_doubtful_days(const struct loan_history    *h,
                                               const struct suit_in_history *suit,
                                               const struct filed_claim     *claim,
                                               struct memory_pool           *pool)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (entry == NULL || suit->judged.balance != NULL) return (struct doubtful_days){0};
    struct operative_part silent = *entry->part;
    const int32_t         decided = day_of_orders(h, suit, entry);
    if (silent.instalments.n > 0 && silent.instalments.all[0].day <= decided)
        return (struct doubtful_days){0};
    silent.deducted_until = 0;
    return (struct doubtful_days){
        operative_part_debt_terms(&silent, decided, pool).deducted_until,
        is_claim_known(claim) ? days_since_1970_or_zero(claim->interest_until) : 0, decided,
        decided, silent.document_kind == DECIDED_BY_SETTLEMENT};
}

/* A borrower can still pay before the judgment on its day. But the court's money of that day
 * enforces it, and any money of a settlement's day performs that. overlooked_payments.h has shown
 * some payments to be missed, and has booked them later. */
static bool is_in_doubt(const struct received_payment *m, struct doubtful_days days)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    if (day == days.decided && (days.is_settlement || strcmp(m->channel, MONEY_FROM_COURT) == 0))
        return false;
    return day > days.undisputed_until && day > days.claimed_until && day <= days.last &&
           m->amount > 0 && days_since_1970_or_zero(m->booked_on) <= day;
}

static struct dated_sums add_up_payments(const struct suit_in_history *suit,
                                         struct doubtful_days days, struct memory_pool *pool)
{
    struct dated_sums totals = {0};
    struct dated_sum  total = {0};
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        if (!is_in_doubt(m, days)) continue;
        if (day == total.day && totals.n > 0) totals.n--;
        total = (struct dated_sum){day, total.amount + m->amount};
        POOL_APPEND(pool, totals, &total);
    }
    return total.amount > LOAN_LITTLE_FEN ? totals : (struct dated_sums){0};
}

/* Beside an unknown claim, the sums may lack any amount. */
static int64_t shortfall_of(const struct operative_part *p, const struct filed_claim *claim)
{
    if (!is_claim_known(claim)) return INT64_MAX;
    struct dated_claim asked = {claim->sums,
                                .until = days_since_1970_or_zero(claim->interest_until)};
    (void)rate_parse_percent(bytes_str(claim->penalty_rate), &asked.highest_rate);
    asked.lowest_rate = claim->penalty_from == 0 ? asked.highest_rate : claim->lowest_rate;
    return award_shortfall(p, asked);
}

struct doubtful_payments deducted_payments_in_doubt(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    const struct filed_claim     *claim,
                                                    struct memory_pool           *pool)
{
    if (suit->part == NULL || suit->part->deducted_until != 0 ||
        shortfall_of(suit->part, claim) == 0)
        return (struct doubtful_payments){0};
    const struct doubtful_days days = find_doubtful_days(h, suit, claim, pool);
    return (struct doubtful_payments){add_up_payments(suit, days, pool), days.undisputed_until};
}

/* The day of the upgrade is not stored, so a paid debt under an old entry is always spared. */
static struct debt_stop stop_about_entry(const struct loan_history   *h,
                                         const struct judgment_entry *entry,
                                         enum debt_stop_cause cause, const char *source,
                                         const struct buf *detail)
{
    return (struct debt_stop){cause,
                              entry->on,
                              source,
                              (const char *)detail->p,
                              .is_from_old_data = entry->effect_asked[0] == 0,
                              .upgraded_on = h->day};
}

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

static enum gz_err describe_payments(struct dated_sums totals, struct buf *out)
{
    const struct dated_sum all = totals.all[totals.n - 1];
    TRY(buf_add_all(out, date_in_chinese(date_of_days(all.day)).text, totals.n > 1 ? "及此前" : "",
                    "有还款 "));
    TRY(money_add_grouped(money_of_fen(all.amount), out));
    return buf_add_str(out, " 元");
}

static enum gz_err ask_about_payments(struct loan_history *h, struct suit_in_history *suit,
                                      const struct filed_claim *claim, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct judgment_entry     *entry = judgment_current_operative_part(h, suit->reference);
    const struct judgment_entry     *answer = deducted_payments_answer(suit, entry);
    const struct dated_sums totals = deducted_payments_in_doubt(h, suit, claim, pool).totals;
    if (totals.n == 0) return GZ_OK;
    TRY(buf_add_str(&detail, is_claim_known(claim) ? "判项的金额少于请求，而" : "文书作出前，"));
    TRY(describe_payments(totals, &detail));
    TRY(buf_add_str(&detail, "。请对照文书，确认判项是否已扣除。"));
    TRY(buf_add_byte(&detail, 0));
    const struct debt_stop_key source = source_of_totals(entry, totals);
    const struct debt_stop     stop =
        stop_about_entry(h, entry, STOP_DEDUCTION_UNSTATED, source.text, &detail);
    if (answer == NULL || strcmp(answer->answered_stops, debt_stop_key_of(&stop).text) != 0)
        debt_stop_add(h, suit, stop);
    return GZ_OK;
}

/* One day stands for all payments up to it, although the judge may have known only the last. So the
 * sum stops if the shortfall is explained without one of them. Sums without a day have no
 * comparable interest, and a settlement's are agreed. */
static enum gz_err check_stated_day(struct loan_history *h, struct suit_in_history *suit,
                                    const struct filed_claim *claim, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    struct doubtful_days             days = find_doubtful_days(h, suit, claim, pool);
    int64_t                          smallest = INT64_MAX;
    if (days.is_settlement || suit->part->counted_until == 0 ||
        debt_stop_has_cause(suit, STOP_DEDUCTION_UNSTATED))
        return GZ_OK;
    if (suit->judged.terms.deducted_until < days.last)
        days.last = suit->judged.terms.deducted_until;
    POOL_EACH(m, suit->received_payments)
        if (is_in_doubt(m, days) && m->amount > LOAN_LITTLE_FEN && m->amount < smallest)
            smallest = m->amount;
    const struct dated_sums totals = add_up_payments(suit, days, pool);
    const int64_t           shortfall = shortfall_of(suit->part, claim);
    if (totals.n == 0 || shortfall > totals.all[totals.n - 1].amount + LOAN_LITTLE_FEN - smallest)
        return GZ_OK;
    TRY(describe_payments(totals, &detail));
    TRY(buf_add_str(&detail, "按判项已扣除处理，但判项仅比请求少 "));
    TRY(money_add_grouped(money_of_fen(shortfall), &detail));
    TRY(buf_add_str(&detail, " 元。其中有判决未扣除的还款的，请核定余额。"));
    TRY(buf_add_byte(&detail, 0));
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    const struct debt_stop_key   source = source_of_totals(entry, totals);
    debt_stop_add(h, suit, stop_about_entry(h, entry, STOP_UNMATCHED_MONEY, source.text, &detail));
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
    if (add_up_payments(suit, find_doubtful_days(h, suit, &claim, &pool), &pool).n == 0)
        return pool_check_for_failed_allocation(&pool);
    if (!suit->is_entered) {
        TRY(suit_get(l->db, bytes_str(suit->reference), &row));
        TRY(filed_claim_read(l, &loaded, h, &pool, &claim));
    }
    TRY(ask_about_payments(h, suit, &claim, &pool));
    TRY(check_stated_day(h, suit, &claim, &pool));
    return pool_check_for_failed_allocation(&pool);
}
