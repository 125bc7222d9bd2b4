#include "app/litigation/history/deducted_payments.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/judged/award_shortfall.h"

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

static int32_t day_of_booking(const struct received_payment *m)
{
    return days_since_1970_or_zero(m->booked_on.year != 0 ? m->booked_on : m->on);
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
        if (day_of_booking(m) > until) m->deduction = DEDUCTION_NOT_MADE;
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

static int64_t total_between(struct dated_sums payments, int32_t after, int32_t last)
{
    int64_t total = 0;
    POOL_EACH(paid, payments)
        if (paid->day > after && paid->day <= last) total += paid->amount;
    return total;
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
        int64_t received = 0;
        POOL_EACH(m, suit->received_payments)
            if (day_of_booking(m) > asked.after && day_of_booking(m) <= paid->day)
                received += m->amount;
        if (paid->day < asked.decided && received == total_between(deducted, 0, paid->day))
            out.until = paid->day;
        else POOL_APPEND(pool, out.further, paid);
    }
    return out;
}

/* --- finding the payments in doubt ------------------------------------------------------------ */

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

/* The judge's repayments explain only his own sums. */
static struct dated_sums adopted_by_judge(const struct suit_in_history *suit)
{
    const struct operative_part *court = court_operative_part_if_ready(suit), *own = suit->part;
    if (court == NULL || court->counted_until != own->counted_until ||
        court->deducted_until != own->deducted_until ||
        court->sums.principal != own->sums.principal ||
        awarded_sums_total(court->sums) != awarded_sums_total(own->sums))
        return (struct dated_sums){0};
    return court->repayments;
}

/* The sums may or may not allow for the payments of the days after `after`, up to the decision. */
struct doubtful_days {
    int32_t after, decided; /* 0: there are no such days */
    int32_t of_sums;        /* the last day whose payments a silent paper allows for */
    bool    is_settlement;
};

/* A confirmed balance has replaced the sums. A settlement is agreed as of the day that it names,
 * and one with an instalment up to its own day counts the earlier payments towards its sums. */
static struct doubtful_days find_doubtful_days(const struct loan_history    *h,
                                               const struct suit_in_history *suit,
                                               const struct filed_claim     *claim,
                                               struct memory_pool           *pool)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (entry == NULL || suit->judged.balance != NULL) return (struct doubtful_days){0};
    struct operative_part silent = *entry->part;
    const int32_t         stated = silent.deducted_until, decided = day_of_orders(h, suit, entry);
    const bool            is_settlement = silent.document_kind == DECIDED_BY_SETTLEMENT;
    if ((is_settlement && stated != 0) ||
        (silent.instalments.n > 0 && silent.instalments.all[0].day <= decided))
        return (struct doubtful_days){0};
    silent.deducted_until = 0;
    const int32_t of_sums = operative_part_debt_terms(&silent, decided, pool).deducted_until;
    const int32_t claimed =
        is_claim_known(claim) ? days_since_1970_or_zero(claim->interest_until) : 0;
    /* The day of the sums settles the earlier payments, unless the court says more about them. */
    const bool says_more =
        adopted_by_judge(suit).n > 0 || (silent.counted_until == 0 && stated > claimed);
    const int32_t after = claimed > of_sums || (claimed != 0 && says_more) ? claimed : of_sums;
    return (struct doubtful_days){after, decided, of_sums, is_settlement};
}

/* A borrower can still pay before the judgment on its day. But the court's money of that day
 * enforces it, and any money of a settlement's day performs that. overlooked_payments.h has shown
 * some payments to be missed, and has booked them later. */
static bool is_in_doubt(const struct received_payment *m, struct doubtful_days days)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    if (day == days.decided && (days.is_settlement || strcmp(m->channel, MONEY_FROM_COURT) == 0))
        return false;
    return day > days.after && day <= days.decided && m->amount > 0 && day_of_booking(m) <= day;
}

static struct dated_sums list_payments(const struct suit_in_history *suit,
                                       struct doubtful_days days, struct memory_pool *pool)
{
    struct dated_sums list = {0};
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->amount};
        if (is_in_doubt(m, days)) POOL_APPEND(pool, list, &paid);
    }
    return list;
}

static int64_t total_of_day(struct dated_sums payments, int32_t day)
{
    return total_between(payments, day - 1, day);
}

/* Whether each day with a payment, up to `last`, has just what the judge has deducted for it. */
static bool agree_until(struct dated_sums booked, struct dated_sums adopted, int32_t last)
{
    int64_t tolerance = LOAN_LITTLE_FEN;
    for (const struct dated_sum *paid = booked.all; paid < booked.all + booked.n; paid++) {
        if (paid->day > last || (paid > booked.all && paid[-1].day == paid->day)) continue;
        tolerance -= llabs(total_of_day(booked, paid->day) - total_of_day(adopted, paid->day));
        if (tolerance < 0) return false;
    }
    return true;
}

/* One day cannot tell several payments apart, and another cut may be as great as one of them. */
static bool has_several_until(struct dated_sums booked, int32_t last)
{
    size_t n = 0;
    POOL_EACH(paid, booked) n += paid->day <= last && paid->amount > LOAN_LITTLE_FEN;
    return n > 1;
}

/* The books may take in a payment that the borrower has proved, with a day after the judgment. So
 * the next payment of its amount is in doubt. */
static bool may_be_booked_late(const struct suit_in_history *suit, const struct received_payment *m,
                               struct dated_sums lacking)
{
    POOL_EACH(proved, lacking) {
        const struct received_payment *next = suit->received_payments.all;
        while (next < m && (next->amount != m->amount || day_of_booking(next) <= proved->day))
            next++;
        if (next == m && m->amount == proved->amount) return !m->is_staff_entered_transfer;
    }
    return false;
}

static bool is_one_payment_of(struct dated_sums booked, struct dated_sum paid)
{
    return !has_several_until(booked, paid.day) &&
           agree_until(booked, (struct dated_sums){&paid, 1}, paid.day);
}

/* Whether the sums have deducted just the booked payments up to `until`. A mere day stands for one
 * payment of that day, as great as the whole cut or that of the principal. */
static bool is_deduction_certain(const struct suit_in_history *suit,
                                 const struct filed_claim *claim, struct doubtful_days days,
                                 struct dated_sums booked, int32_t until)
{
    const struct dated_sums adopted = adopted_by_judge(suit);
    const int64_t           cut = shortfall_of(suit->part, claim);
    const int64_t           principal_cut = claim->sums.principal - suit->part->sums.principal;
    if (adopted.n > 0)
        return agree_until(booked, adopted, until) &&
               total_between(adopted, days.of_sums, until) - LOAN_LITTLE_FEN <= cut;
    return is_one_payment_of(booked, (struct dated_sum){until, cut}) ||
           (is_claim_known(claim) &&
            is_one_payment_of(booked, (struct dated_sum){until, principal_cut}));
}

/* Returns whether the books leave a doubt about what the court says it has deducted. What they lack
 * of it may be among their later payments, so *booked can grow. */
static bool differs_from_court(const struct suit_in_history *suit, const struct filed_claim *claim,
                               struct doubtful_days days, struct dated_sums *booked,
                               struct memory_pool *pool)
{
    const int32_t     stated = suit->part->deducted_until;
    const int32_t     until = stated != 0 ? stated : days.of_sums;
    struct dated_sum  implied = {stated, shortfall_of(suit->part, claim)};
    struct dated_sums adopted = adopted_by_judge(suit), lacking = {0};
    if (adopted.n == 0 && stated <= days.after) return false;
    if (adopted.n == 0) adopted = (struct dated_sums){&implied, 1};
    POOL_EACH(one, adopted) {
        const struct dated_sum rest = {one->day, one->amount - total_of_day(*booked, one->day)};
        if (rest.day > days.after && rest.amount > LOAN_LITTLE_FEN)
            POOL_APPEND(pool, lacking, &rest);
    }
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->amount};
        if (paid.day > days.decided && may_be_booked_late(suit, m, lacking))
            POOL_APPEND(pool, *booked, &paid);
    }
    return !is_deduction_certain(suit, claim, days, *booked, until) ||
           (lacking.n > 0 && total_between(*booked, until, OWED_NEVER) > LOAN_LITTLE_FEN);
}

static struct dated_sums add_up_by_day(struct dated_sums payments, struct memory_pool *pool)
{
    struct dated_sums totals = {0};
    struct dated_sum  total = {0};
    POOL_EACH(paid, payments) {
        if (paid->day == total.day && totals.n > 0) totals.n--;
        total = (struct dated_sum){paid->day, total.amount + paid->amount};
        POOL_APPEND(pool, totals, &total);
    }
    return totals;
}

/* An answer overrides the court's day, so it must be renewed even if the doubt is gone. */
struct doubtful_payments deducted_payments_in_doubt(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    const struct filed_claim     *claim,
                                                    struct memory_pool           *pool)
{
    const struct doubtful_days days = find_doubtful_days(h, suit, claim, pool);
    if (days.decided == 0) return (struct doubtful_payments){0};
    const bool        is_silent = suit->part->deducted_until == 0;
    struct dated_sums each = list_payments(suit, days, pool);
    const bool        may_hide_payment = is_silent && shortfall_of(suit->part, claim) > 0 &&
                                  total_between(each, days.of_sums, days.decided) > LOAN_LITTLE_FEN;
    const bool is_doubted =
        differs_from_court(suit, claim, days, &each, pool) || may_hide_payment ||
        find_answer(suit, judgment_current_operative_part(h, suit->reference)) != NULL;
    if (!is_doubted || total_between(each, 0, OWED_NEVER) <= LOAN_LITTLE_FEN)
        return (struct doubtful_payments){0};
    return (struct doubtful_payments){each, add_up_by_day(each, pool),
                                      is_silent && days.of_sums < days.after ? days.of_sums
                                                                             : days.after,
                                      days.after, days.decided};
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

static enum gz_err describe_doubt(const struct suit_in_history *suit,
                                  const struct filed_claim *claim, struct dated_sums totals,
                                  struct buf *out)
{
    const struct dated_sum  all = totals.all[totals.n - 1];
    const struct dated_sums adopted = adopted_by_judge(suit);
    const int32_t           stated = suit->part->deducted_until;
    POOL_EACH(one, adopted) {
        TRY(buf_add_all(out, one == adopted.all ? "法院采纳的还款为" : "、",
                        date_in_chinese(date_of_days(one->day)).text, " "));
        TRY(money_add_grouped(money_of_fen(one->amount), out));
        TRY(buf_add_str(out, " 元"));
    }
    if (adopted.n > 0) TRY(buf_add_str(out, "；本行"));
    else if (stated != 0)
        TRY(buf_add_all(out, "判项的还款扣减至", date_in_chinese(date_of_days(stated)).text,
                        "，但未列明各笔；本行"));
    else TRY(buf_add_str(out, is_claim_known(claim) ? "判项的金额少于请求，而" : "文书作出前，"));
    TRY(buf_add_all(out, date_in_chinese(date_of_days(all.day)).text, totals.n > 1 ? "及此前" : "",
                    "有还款 "));
    TRY(money_add_grouped(money_of_fen(all.amount), out));
    return buf_add_str(out, " 元。请对照文书，确认判项是否已扣除。");
}

static enum gz_err ask_about_payments(struct loan_history *h, struct suit_in_history *suit,
                                      const struct filed_claim *claim, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct judgment_entry     *entry = judgment_current_operative_part(h, suit->reference);
    const struct judgment_entry     *answer = find_answer(suit, entry);
    const struct dated_sums totals = deducted_payments_in_doubt(h, suit, claim, pool).totals;
    if (totals.n == 0) return GZ_OK;
    TRY(describe_doubt(suit, claim, totals, &detail));
    TRY(buf_add_byte(&detail, 0));
    const struct debt_stop_key source = source_of_totals(entry, totals);
    /* The day of the upgrade is not stored, so a paid debt under an old entry is always spared. */
    const struct debt_stop     stop = {STOP_DEDUCTION_UNSTATED,
                                       entry->on,
                                       source.text,
                                       (const char *)detail.p,
                                       .is_from_old_data = entry->effect_asked[0] == 0,
                                       .upgraded_on = h->day};
    if (answer == NULL || strcmp(answer->answered_stops, debt_stop_key_of(&stop).text) != 0 ||
        !finds_named_payments(suit, answer))
        debt_stop_add(h, suit, stop);
    return GZ_OK;
}

static bool may_have_doubt(const struct loan_history *h, const struct suit_in_history *suit,
                           struct memory_pool *pool)
{
    const struct filed_claim unread = {.lacks_complaint = true};
    if (suit->part->deducted_until != 0 || adopted_by_judge(suit).n > 0)
        return suit->received_payments.n > 0;
    return list_payments(suit, find_doubtful_days(h, suit, &unread, pool), pool).n > 0;
}

enum gz_err deducted_payments_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                       struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool        pool = {0};
    DEFER(suit_fini) struct suit               row = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    struct filed_claim                         claim = {.lacks_complaint = true};
    /* Reading the claim is slow, and an entered suit has none. */
    if (!may_have_doubt(h, suit, &pool)) return pool_check_for_failed_allocation(&pool);
    if (!suit->is_entered) {
        TRY(suit_get(l->db, bytes_str(suit->reference), &row));
        TRY(filed_claim_read(l, &loaded, h, &pool, &claim));
    }
    TRY(ask_about_payments(h, suit, &claim, &pool));
    return pool_check_for_failed_allocation(&pool);
}
