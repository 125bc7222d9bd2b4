#include "app/litigation/history/doubtful_payments.h"

#include <stdlib.h>

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "litigation/judged/duplicate_payment.h"

static int64_t total_between(struct dated_sums payments, int32_t after, int32_t last)
{
    int64_t total = 0;
    POOL_EACH(paid, payments)
        if (paid->day > after && paid->day <= last) total += paid->amount;
    return total;
}

static int64_t total_of_day(struct dated_sums payments, int32_t day)
{
    return total_between(payments, day - 1, day);
}

/* --- the days and payments in question -------------------------------------------------------- */

/* The entry of 维持原判 has the appeal's day, but the sums of the first judgment. */
static int32_t day_of_orders(const struct loan_history *h, const struct suit_in_history *suit,
                             const struct judgment_entry *entry)
{
    const struct date first_on = suit_summarise_decision(h, suit->reference).first_on;
    const bool        is_upheld = strcmp(entry->entered.reason, JUDGMENT_UPHELD_REASON) == 0;
    return days_since_1970_or_zero(is_upheld && first_on.year != 0 ? first_on : entry->on);
}

/* unclaimed_payments.h compares those up to the claim's day. */
static struct dated_sums adopted_by_judge(const struct suit_in_history *suit,
                                          const struct filed_claim     *claim)
{
    struct dated_sums list = court_operative_part_repayments(suit);
    for (; list.n > 0 && list.all->day <= days_since_1970_or_zero(claim->interest_until); list.n--)
        list.all++;
    return list;
}

/* The sums may or may not allow for the payments of the days after `after`, up to the decision. */
struct doubtful_days {
    int32_t after, decided; /* 0: there are no such days */
    int32_t of_sums;        /* the last day whose payments the paper as such allows for */
    bool    is_settlement;
    bool    has_late_news; /* see eve_of_late_news */
};

/* Nothing can be compared with an unknown claim. So its sums are taken to have the payments that
 * the books had when staff entered them, and those before the filing, which the bank's own
 * complaint knew. Returns the eve of the first other one, or else `of_sums`. */
static int32_t eve_of_late_news(const struct loan_history *h, const struct suit_in_history *suit,
                                const struct judgment_entry *entry, int32_t of_sums)
{
    /* The list begins with the filing, if its day is known. */
    const int32_t filed =
        loan_event_days_since_1970(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
    if (filed == 0 || entry->part->counted_until == 0) return of_sums;
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        const bool    is_late = m->recorded_at.s > entry->entered.at.s;
        if (is_late && day <= of_sums) return day - 1;
    }
    return of_sums;
}

/* A confirmed balance has replaced the sums. */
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
    silent.deducted_until = 0;
    const int32_t of_sums =
        operative_part_debt_terms(&silent, judged_sums_find(&silent, &(struct pleaded_sums){0}),
                                  decided, pool)
            .deducted_until;
    const int32_t claimed =
        filed_claim_is_known(claim) ? days_since_1970_or_zero(claim->interest_until) : 0;
    /* A mere first day of interest says nothing that could be compared with the claim. */
    const bool is_dated =
        silent.counted_until != 0 || stated > claimed || adopted_by_judge(suit, claim).n > 0;
    const int32_t after = claimed == 0 ? eve_of_late_news(h, suit, entry, of_sums)
                          : claimed > of_sums || is_dated ? claimed
                                                          : of_sums;
    /* The day that a settlement names is agreed, like that of its sums. */
    return (struct doubtful_days){after, decided, is_settlement && stated != 0 ? stated : of_sums,
                                  is_settlement, .has_late_news = claimed == 0 && after < of_sums};
}

/* Money that is paid in court may already be off a settlement's sums, unless it is just the
 * instalment of that day. */
static bool is_instalment_of_day(const struct suit_in_history *suit, int32_t day)
{
    int64_t paid = 0;
    POOL_EACH(m, suit->received_payments) paid += date_to_days(m->on) == day ? m->amount : 0;
    return paid == total_of_day(suit->part->instalments, day);
}

/* A borrower can still pay before the judgment on its day. But the court's money of that day
 * enforces it. overlooked_payments.h has shown some payments to be missed, and has booked them
 * later. */
static bool is_in_doubt(const struct suit_in_history *suit, const struct received_payment *m,
                        struct doubtful_days days)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    const bool    is_from_court = strcmp(m->channel, MONEY_FROM_COURT) == 0;
    if (day == days.decided && (is_from_court || is_instalment_of_day(suit, day))) return false;
    return day > days.after && day <= days.decided && m->amount > 0 &&
           received_payment_booked_day(m) <= day;
}

static struct dated_sums list_payments(const struct suit_in_history *suit,
                                       struct doubtful_days days, struct memory_pool *pool)
{
    struct dated_sums list = {0};
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->amount};
        if (is_in_doubt(suit, m, days)) POOL_APPEND(pool, list, &paid);
    }
    return list;
}

/* A plan can begin before its settlement is issued. Payments that make up just the instalments so
 * far are those instalments, unless the principal lacks as much. */
static bool are_early_instalments(const struct operative_part *p, const struct filed_claim *claim,
                                  struct doubtful_days days, struct dated_sums booked)
{
    const int64_t due = total_between(p->instalments, 0, days.decided - 1);
    if (due == 0 || claim->sums.principal - p->sums.principal == due) return false;
    return total_between(booked, days.after, days.decided) == due &&
           total_between(booked, days.after, days.of_sums) == 0;
}

/* --- sums that run past the claim's day ------------------------------------------------------- */

/* A payment saves interest, at most 0.05 % a day, and a year of 365 days bears 1/72 less of it than
 * one of 360. Neither is a cut. */
static int64_t leeway_of_interest(const struct filed_claim *claim, struct doubtful_days days,
                                  int64_t paid)
{
    const int64_t base = paid + claim->sums.principal / 72;
    const int32_t span = days.of_sums > days.after ? days.of_sums - days.after : 0;
    return LOAN_LITTLE_FEN + base * span / 2000;
}

static bool were_recorded_by_decision(const struct suit_in_history *suit, struct doubtful_days days)
{
    POOL_EACH(m, suit->received_payments)
        if (is_in_doubt(suit, m, days) && date_to_days(m->on) <= days.of_sums &&
            date_to_days(date_in_beijing(m->recorded_at)) > days.decided)
            return false;
    return true;
}

/* Sums as of a day should allow for the payments up to it, but a court knows only those that it was
 * told of. So they must lack just that much of the claim. A settlement may lack more, since the
 * parties yield as they please, but that explains only the payments that they knew. */
static bool shows_earlier_payments(const struct suit_in_history *suit,
                                   const struct filed_claim *claim, struct doubtful_days days,
                                   struct dated_sums booked)
{
    const struct operative_part *p = suit->part;
    const int64_t                paid = total_between(booked, days.after, days.of_sums);
    const bool                   has_day = p->counted_until != 0 || days.is_settlement;
    if (paid <= LOAN_LITTLE_FEN || !has_day) return true;
    if (!filed_claim_is_known(claim)) return !days.has_late_news;
    const int64_t cut = filed_claim_shortfall(claim, p),
                  leeway = leeway_of_interest(claim, days, paid);
    const bool may_be_instalment = total_between(p->instalments, 0, days.decided) > 0;
    if (days.is_settlement && !may_be_instalment && were_recorded_by_decision(suit, days))
        return cut >= paid - leeway;
    if (llabs(claim->sums.principal - p->sums.principal - paid) <= LOAN_LITTLE_FEN) return true;
    POOL_EACH(one, booked)
        if (one->day <= days.of_sums && one->amount > LOAN_LITTLE_FEN && one->amount <= 2 * leeway)
            return false;
    return llabs(cut - paid) <= leeway;
}

/* --- what the court says it has deducted ------------------------------------------------------ */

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

/* Whether a judgment says that it has deducted payments beyond the day of its sums. */
static bool names_further_day(const struct operative_part *p, struct doubtful_days days)
{
    return !days.is_settlement && p->deducted_until > days.after &&
           p->deducted_until > p->counted_until;
}

/* Books often divide one payment among notes, or into principal and interest. */
static bool may_be_payment_of(const struct suit_in_history *suit, const struct received_payment *m,
                              struct dated_sum proved)
{
    int64_t of_day = 0;
    POOL_EACH(part, suit->received_payments)
        if (date_to_days(part->on) == date_to_days(m->on)) of_day += part->amount;
    return received_payment_booked_day(m) > proved.day &&
           (m->amount == proved.amount || of_day == proved.amount);
}

/* The books may take in a payment that the borrower has proved, with a day after the judgment. So
 * the next payment of its amount is in doubt. A question about every later one would never end. */
static bool may_be_booked_late(const struct suit_in_history *suit, const struct received_payment *m,
                               struct dated_sums lacking)
{
    POOL_EACH(proved, lacking) {
        if (m->is_staff_entered_transfer || !may_be_payment_of(suit, m, *proved)) continue;
        POOL_EACH(next, suit->received_payments) {
            if (!may_be_payment_of(suit, next, *proved)) continue;
            if (date_to_days(next->on) == date_to_days(m->on)) return true;
            break;
        }
    }
    return false;
}

/* Lists what the books lack of the court's payments, singly and as one sum. */
static struct dated_sums list_lacking(struct dated_sums adopted, struct dated_sums booked,
                                      int32_t after, struct memory_pool *pool)
{
    struct dated_sums lacking = {0};
    struct dated_sum  all = {0};
    POOL_EACH(one, adopted) {
        const struct dated_sum rest = {one->day, one->amount - total_of_day(booked, one->day)};
        if (rest.day <= after || rest.amount <= LOAN_LITTLE_FEN) continue;
        POOL_APPEND(pool, lacking, &rest);
        all = (struct dated_sum){rest.day, all.amount + rest.amount};
    }
    if (lacking.n > 1) POOL_APPEND(pool, lacking, &all);
    return lacking;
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
    const struct dated_sums adopted = adopted_by_judge(suit, claim);
    const int64_t           cut = filed_claim_shortfall(claim, suit->part);
    const int64_t           principal_cut = claim->sums.principal - suit->part->sums.principal;
    if (adopted.n > 0)
        return agree_until(booked, adopted, until) &&
               total_between(adopted, days.of_sums, until) - LOAN_LITTLE_FEN <= cut;
    return is_one_payment_of(booked, (struct dated_sum){until, cut}) ||
           (filed_claim_is_known(claim) &&
            is_one_payment_of(booked, (struct dated_sum){until, principal_cut}));
}

/* Lists what the court says it has deducted. A mere day stands for either cut. */
static struct dated_sums list_said_by_court(const struct suit_in_history *suit,
                                            const struct filed_claim     *claim,
                                            struct doubtful_days days, struct memory_pool *pool)
{
    const struct operative_part *p = suit->part;
    const struct dated_sum       cut = {p->deducted_until, filed_claim_shortfall(claim, p)};
    const struct dated_sum of_principal = {cut.day, claim->sums.principal - p->sums.principal};
    struct dated_sums      said = adopted_by_judge(suit, claim);
    if (said.n > 0 || !names_further_day(p, days)) return said;
    said = (struct dated_sums){0};
    POOL_APPEND(pool, said, &cut);
    if (filed_claim_is_known(claim)) POOL_APPEND(pool, said, &of_principal);
    return said;
}

/* Whether the books leave a doubt about what the court says it has deducted. */
static bool differs_from_court(const struct suit_in_history *suit, const struct filed_claim *claim,
                               struct doubtful_days days, struct dated_sums booked,
                               struct dated_sums lacking)
{
    const int32_t stated = suit->part->deducted_until;
    const int32_t until = stated != 0 ? stated : days.of_sums;
    return !is_deduction_certain(suit, claim, days, booked, until) ||
           (lacking.n > 0 && total_between(booked, until, OWED_NEVER) > LOAN_LITTLE_FEN);
}

/* --- payments that are booked after the decision ---------------------------------------------- */

/* Sums that lack enough of the claim may have a payment that the books have since reversed. The
 * books may have taken it in again soon after the decision, or around its reversal. Each item has
 * the day after which to look. */
static struct dated_sums list_reversed(const struct suit_in_history *suit,
                                       const struct filed_claim *claim, struct doubtful_days days,
                                       struct dated_sums booked, struct memory_pool *pool)
{
    struct dated_sums list = {0};
    const int64_t     cut = filed_claim_shortfall(claim, suit->part);
    POOL_EACH(gone, suit->reversed_payments) {
        const struct dated_sum paid = gone->paid, soon = {days.decided, paid.amount},
                               later = {gone->reversed_on - SAME_DAYS_BEFORE - 1, paid.amount};
        if (paid.day <= days.after || paid.day > days.decided) continue;
        if (total_of_day(booked, paid.day) == paid.amount) continue;
        if (cut < paid.amount - leeway_of_interest(claim, days, paid.amount)) continue;
        POOL_APPEND(pool, list, &soon);
        if (later.day > soon.day) POOL_APPEND(pool, list, &later);
    }
    return list;
}

/* Appends the later payments that may be lacking or reversed ones. Returns whether one may be the
 * latter. */
static bool add_later_bookings(const struct suit_in_history *suit, struct doubtful_days days,
                               struct dated_sums lacking, struct dated_sums reversed,
                               struct dated_sums *booked, struct memory_pool *pool)
{
    bool has_rebooking = false;
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->amount};
        if (paid.day <= days.decided) continue;
        const bool is_rebooking = may_be_booked_late(suit, m, reversed);
        if (is_rebooking || may_be_booked_late(suit, m, lacking)) POOL_APPEND(pool, *booked, &paid);
        has_rebooking |= is_rebooking;
    }
    return has_rebooking;
}

/* --- the question ----------------------------------------------------------------------------- */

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

/* Sums below the claim may allow for a payment from after their day, without saying so. Those of
 * a settlement that are counted through its own day may have that day's, however great they are. */
static bool may_hide_payment(const struct operative_part *p, const struct filed_claim *claim,
                             struct doubtful_days days, struct dated_sums booked)
{
    if (p->deducted_until != 0) return false;
    const bool is_counted_through = days.is_settlement && p->counted_until == days.decided;
    if (is_counted_through && total_of_day(booked, days.decided) > LOAN_LITTLE_FEN) return true;
    return filed_claim_shortfall(claim, p) > 0 &&
           total_between(booked, days.of_sums, days.decided) > LOAN_LITTLE_FEN;
}

struct doubtful_payments doubtful_payments_find(const struct loan_history    *h,
                                                const struct suit_in_history *suit,
                                                const struct filed_claim     *filed,
                                                struct memory_pool           *pool)
{
    const struct operative_part *p = suit->part;
    if (p == NULL) return (struct doubtful_payments){0};
    const struct filed_claim   behind = filed_claim_behind_sums(filed, p), *claim = &behind;
    const struct doubtful_days days = find_doubtful_days(h, suit, claim, pool);
    if (days.decided == 0) return (struct doubtful_payments){0};
    struct dated_sums each = list_payments(suit, days, pool);
    if (are_early_instalments(p, claim, days, each)) return (struct doubtful_payments){0};
    const struct dated_sums said = list_said_by_court(suit, claim, days, pool);
    const struct dated_sums lacking = list_lacking(said, each, days.after, pool);
    const struct dated_sums reversed = list_reversed(suit, claim, days, each, pool);
    const bool has_rebooking = add_later_bookings(suit, days, lacking, reversed, &each, pool);
    const bool differs =
        has_rebooking || (said.n > 0 && differs_from_court(suit, claim, days, each, lacking));
    const bool is_shown =
        adopted_by_judge(suit, claim).n > 0 || shows_earlier_payments(suit, claim, days, each);
    if (total_between(each, 0, OWED_NEVER) <= LOAN_LITTLE_FEN) return (struct doubtful_payments){0};
    return (struct doubtful_payments){
        each,
        add_up_by_day(each, pool),
        p->deducted_until == 0 && days.of_sums < days.after ? days.of_sums : days.after,
        days.after,
        days.decided,
        .are_explained = !differs && is_shown && !may_hide_payment(p, claim, days, each)};
}

bool doubtful_payments_may_exist(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    const bool                   is_stated =
        suit->part->deducted_until != 0 || court_operative_part_repayments(suit).n > 0;
    if (suit->reversed_payments.n > 0) return true;
    POOL_EACH(m, suit->received_payments)
        if (is_stated || date_to_days(m->on) <= days_since_1970_or_zero(entry->on)) return true;
    return false;
}

/* Nobody would say that a decision has deducted later money, unless told of the reversal. */
static enum gz_err describe_reversals(const struct suit_in_history *suit, int32_t after,
                                      struct dated_sums totals, struct buf *out)
{
    POOL_EACH(gone, suit->reversed_payments) {
        if (gone->paid.day <= after) continue;
        bool    may_be_rebooked = false;
        int64_t before = 0;
        POOL_EACH(total, totals) {
            may_be_rebooked |=
                total->day > gone->paid.day && total->amount - before >= gone->paid.amount;
            before = total->amount;
        }
        if (!may_be_rebooked) continue;
        TRY(buf_add_all(out, date_in_chinese(date_of_days(gone->paid.day)).text, "的还款 "));
        TRY(money_add_grouped(money_of_fen(gone->paid.amount), out));
        TRY(buf_add_str(out, " 元已冲正，可能改记在此后的日期。"));
    }
    return GZ_OK;
}

enum gz_err doubtful_payments_describe(const struct suit_in_history *suit,
                                       const struct filed_claim *filed, struct dated_sums totals,
                                       struct buf *out)
{
    const struct filed_claim behind = filed_claim_behind_sums(filed, suit->part), *claim = &behind;
    const struct dated_sum   all = totals.all[totals.n - 1];
    const struct dated_sums  adopted = adopted_by_judge(suit, claim);
    const int32_t            stated = suit->part->deducted_until;
    const int32_t            after = filed_claim_is_known(claim)
                                         ? days_since_1970_or_zero(claim->interest_until)
                                         : suit->part->counted_until;
    TRY(describe_reversals(suit, after, totals, out));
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
    else if (totals.all[0].day <= suit->part->counted_until && !filed_claim_is_known(claim))
        TRY(buf_add_str(out, "登记判项后，本行补报了还款："));
    else if (totals.all[0].day <= suit->part->counted_until)
        TRY(buf_add_all(out, "判项的金额计至",
                        date_in_chinese(date_of_days(suit->part->counted_until)).text,
                        "，但与请求的差额和还款不符；本行"));
    else TRY(buf_add_str(out, filed_claim_is_known(claim) ? "判项的金额少于请求，而" : "本行"));
    TRY(buf_add_all(out, date_in_chinese(date_of_days(all.day)).text, totals.n > 1 ? "及此前" : "",
                    "有还款 "));
    TRY(money_add_grouped(money_of_fen(all.amount), out));
    return buf_add_str(out, " 元。请对照文书，确认判项是否已扣除。");
}
