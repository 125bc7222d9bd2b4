#include "app/litigation/history/debt/suit_fees.h"

#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/debt_stop.h"
#include "base/wiped_buf.h"
#include "litigation/deadline/deadline_calculation.h"
#include "litigation/deadline/deadline_rule.h"

struct fee_search {
    const struct loan_history    *h;
    const struct suit_in_history *suit;
    struct memory_pool           *pool;
    struct paid_court_fee         paid;
    struct fee_facts              facts;
};

static const struct loan_event *last_event(const struct fee_search *s, loan_event_set kinds)
{
    return suit_last_event_of_kinds(s->h, s->suit->reference, kinds);
}

static void add_sum(const struct fee_search *s, struct dated_sums *list, int32_t day,
                    int64_t amount)
{
    const struct dated_sum sum = {day, amount};
    POOL_APPEND(s->pool, *list, &sum);
}

/* --- payments and refunds --------------------------------------------------------------------- */

/* A court does not report since when it has too much, so that counts from the first payment. */
static void add_overpayments(struct fee_search *s)
{
    int64_t reported = s->paid.overpaid;
    POOL_EACH(one, s->suit->fee_entered.overpayments) {
        add_sum(s, &s->facts.overpayments, one->day, one->amount);
        reported -= one->amount;
    }
    const int32_t day = date_is_known(s->paid.first_paid_on)
                            ? days_since_1970_or_zero(s->paid.first_paid_on)
                            : loan_event_days_since_1970(last_event(s, ON(FILED) | ON(ACCEPTED)));
    if (reported > 0) add_sum(s, &s->facts.overpayments, day, reported);
}

static bool closes_refund(const struct loan_event *e, const char *suit)
{
    const char *code = deadline_rules[LAST_DAY_REFUND].words.api_name;
    return bytes_equal_c_string(e->suit, suit) &&
           (e->kind == EVENT_REFUNDED ||
            (e->kind == EVENT_WAIVED && bytes_equal_c_string(e->code, code)));
}

static void add_acts_of_events(struct fee_search *s)
{
    POOL_EACH(e, s->h->events) {
        const int32_t day = loan_event_days_since_1970(e);
        if (closes_refund(e, s->suit->reference)) add_sum(s, &s->facts.closings, day, 0);
        if (e->kind == EVENT_ENFORCEMENT && bytes_equal_c_string(e->suit, s->suit->reference) &&
            (s->facts.enforced_on == 0 || day < s->facts.enforced_on))
            s->facts.enforced_on = day;
        if (e->kind == EVENT_APPEAL_WITHDRAWN && bytes_equal_c_string(e->party, EVENT_BANK) &&
            bytes_equal_c_string(e->suit, s->suit->reference) && day > s->facts.appeal_withdrawn_on)
            s->facts.appeal_withdrawn_on = day;
    }
}

static void add_repaid_fees(struct fee_search *s)
{
    POOL_EACH(e, s->suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED) &&
            strcmp(e->payment_channel, COSTS_FROM_PAYER) == 0)
            add_sum(s, &s->facts.repaid, days_since_1970_or_zero(e->on), e->amount);
    POOL_EACH(m, s->suit->receipts)
        if (s->suit->entries.n == 0 && strcmp(m->way, COSTS_FROM_PAYER) == 0)
            add_sum(s, &s->facts.repaid, days_since_1970_or_zero(m->on),
                    payment_breakdown_total(m->parts));
}

struct debt_stop suit_fees_stop_for_refund(int32_t day, struct iso_date_text *source)
{
    *source = iso_date_text_of(date_of_days(day));
    return (struct debt_stop){STOP_REFUND_UNCONFIRMED, date_of_days(day), source->text,
                              "退还的是余额中的诉讼费的，请在“案件动态”中更正“收到退费”，"
                              "填写金额和退还的费用；不是的，请复核人确认不影响欠款。"};
}

static void add_refunds(struct fee_search *s)
{
    POOL_EACH(one, s->suit->fee_entered.refunds) {
        struct fee_refund      refund = *one;
        struct iso_date_text   source;
        const struct debt_stop stop = suit_fees_stop_for_refund(one->day, &source);
        const bool             is_open = one->subject == REFUNDS_UNSTATED || one->amount == 0;
        if (is_open && debt_stop_is_harmless(s->suit, &stop)) refund.subject = REFUNDS_OTHER_FEE;
        POOL_APPEND(s->pool, s->facts.refunds, &refund);
    }
}

static void add_balances(struct fee_search *s)
{
    POOL_EACH(judged, s->suit->judged.balances) {
        if (!balance_verdict_counts(judged)) continue;
        const struct confirmed_balance *b = judged->source;
        const int64_t                  *sums = b->restart.balances;
        const struct fee_balance one = {.day = b->restart.day,
                                        .fee = sums[OWED_COURT_FEE],
                                        .costs = sums[OWED_COSTS],
                                        .outlays = sums[OWED_OUTLAYS],
                                        .is_from_sheet = confirmed_balance_is_from_sheet(b->entry),
                                        .is_zero = b->total == 0};
        POOL_APPEND(s->pool, s->facts.balances, &one);
    }
}

static struct fee_search gather_payments(const struct loan_history    *h,
                                         const struct suit_in_history *suit,
                                         struct memory_pool           *pool)
{
    const struct paid_court_fee paid = paid_court_fee_of_suit(h, suit);
    const bool                  is_all_overpaid = suit->fee.is_known && paid.overpaid > 0;
    struct fee_search           s = {h, suit, pool, .paid = paid};
    s.facts = (struct fee_facts){.claimed = noticed_fees_claim_of_suit(suit),
                                 .acceptance = paid.toward_fee,
                                 .is_acceptance_unpriced =
                                     paid.is_paid && paid.toward_fee == 0 && !is_all_overpaid,
                                 .others = suit->fee_entered.other_fees,
                                 .remanded_on = days_since_1970_or_zero(suit->course.remanded_on),
                                 .moves = suit->fee_entered.moves};
    add_overpayments(&s);
    add_acts_of_events(&s);
    add_refunds(&s);
    add_repaid_fees(&s);
    add_balances(&s);
    return s;
}

/* --- how the suit has ended ------------------------------------------------------------------- */

/* LAW 最高人民法院关于适用民事诉讼法的解释#199
 * LAW 最高人民法院关于适用民事诉讼法的解释#213
 * If a suit is deemed withdrawn because the fee was not paid in time, the court keeps half of
 * whatever it received. Otherwise the fee is the same as for an ordinary withdrawal. */
static void estimate_deemed_withdrawal(struct fee_search *s, const struct loan_event *end)
{
    const struct suit_in_history *suit = s->suit;
    const struct loan_event      *notice = last_event(s, ON(FEE_DUE));
    const struct loan_event      *hearing = last_event(s, ON(HEARING));
    const int32_t                 ended = loan_event_days_since_1970(end);
    const int32_t                 paid = days_since_1970_or_zero(s->paid.first_paid_on);
    const bool  is_short = noticed_fees_have_open(&suit->fee_noticed, FEE_KIND_FIRST_INSTANCE);
    const bool  is_credited = !is_short && money_cmp(suit->fee_credited.sum, suit->fee.sum) >= 0;
    struct date until = notice == NULL ? (struct date){0} : notice->until;
    POOL_EACH(entered, suit->fee_noticed.notices)
        if (entered->kind == FEE_KIND_FIRST_INSTANCE) until = entered->until;
    const bool    is_late = until.year != 0 && paid > days_since_1970_or_zero(until);
    const bool    was_heard = hearing != NULL && days_since_1970_or_zero(hearing->until) <= ended;
    const int64_t received = is_short ? s->paid.toward_fee : money_fen(suit->fee_credited.sum);
    s->facts.is_halved = paid <= ended && (was_heard || (is_credited && !is_late));
    s->facts.kept_at_least = is_credited ? 0 : received / 2;
}

/* A withdrawal halves the fee, and a suit that is not tried costs nothing.
 * LAW 诉讼费用交纳办法#15 #27 */
static enum court_fee_refund_cause estimate_end(struct fee_search *s, const struct loan_event *end)
{
    s->facts.stage = FEES_ESTIMATED;
    s->facts.is_halved = end->kind == EVENT_WITHDRAWN;
    if (end->kind == EVENT_WITHDRAWN) return REFUND_WITHDRAWAL;
    if (end->kind == EVENT_DISMISSED) return REFUND_DISMISSAL;
    if (end->kind != EVENT_DEEMED_WITHDRAWN) return REFUND_REFUSAL;
    estimate_deemed_withdrawal(s, end);
    return REFUND_DEEMED_WITHDRAWAL;
}

static struct fee_decision read_decision(const struct fee_search *s, struct date orders_on)
{
    const struct operative_part *p = s->suit->part;
    const struct loan_event     *accepted = last_event(s, ON(ACCEPTED));
    return (struct fee_decision){
        days_since_1970_or_zero(orders_on),
        p->named_fees,
        .to_bank = operative_part_fee_to_plaintiff(p),
        .outlays_to_bank = p->outlays_to_plaintiff,
        .banks_share = p->own_fee,
        .costs = p->sums.costs,
        .is_settlement = p->document_kind == DECIDED_BY_SETTLEMENT,
        .is_lost = awarded_sums_total(p->sums) + p->sums.fee == 0,
        .is_summary_procedure = loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SUMMARY) ||
                                loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SMALL_CLAIM)};
}

static enum court_fee_refund_cause find_stage(struct fee_search *s)
{
    const struct operative_part       *part = s->suit->part;
    const struct suit_decision_summary j = suit_summarise_decision(s->h, s->suit->reference);
    const struct loan_event *end = suit_event_ending_without_judgment(s->h, s->suit->reference);
    /* A court may report afterwards that such a ruling is final. */
    if (end == NULL && j.is_decided && j.document_kind == DECIDED_BY_UNKNOWN)
        end = last_event(s, ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN) | ON(DISMISSED));
    const bool has_orders = part != NULL && !part->is_stand_in;
    if (end != NULL && !has_orders) return estimate_end(s, end);
    s->facts.is_halved =
        (part != NULL ? part->document_kind : j.document_kind) == DECIDED_BY_SETTLEMENT;
    if (has_orders) s->facts.decision = read_decision(s, j.orders_on);
    else if (j.is_decided)
        s->facts.decision = (struct fee_decision){days_since_1970_or_zero(j.orders_on),
                                                  .is_settlement = s->facts.is_halved};
    s->facts.stage = has_orders           ? FEES_DECIDED
                     : !j.is_decided      ? FEES_PENDING
                     : s->facts.is_halved ? FEES_ESTIMATED
                                          : FEES_BY_BALANCE;
    return s->facts.is_halved ? REFUND_SETTLEMENT : REFUND_JUDGMENT;
}

/* Finds the day on which the suit ended or its decision becomes final. Its year stays 0 while the
 * suit is pending. */
static enum gz_err find_end(const struct fee_search *s, struct date *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct judgment_effective_dates  force;
    const char                      *suit = s->suit->reference;
    *out = loan_event_date(suit_event_ending_without_judgment(s->h, suit));
    if (date_is_known(*out) ||
        last_event(s, ON(DECISION_SERVED) | ON(FINAL_SERVED) | ON(EFFECTIVE)) == NULL)
        return GZ_OK;
    const struct date day = date_later(s->h->day, loan_event_date(last_event(s, ON_ANY)));
    TRY(judgment_effective_dates_of(&(struct deadline_query){day, &s->h->events, NULL, suit},
                                    &memory, &force));
    *out = force.effective_on;
    return GZ_OK;
}

/* --- the account ------------------------------------------------------------------------------ */

static bool has_any_fee(const struct fee_search *s)
{
    const struct fee_facts *f = &s->facts;
    return s->paid.is_paid || f->others.n > 0 || f->refunds.n > 0 || f->stage == FEES_DECIDED;
}

struct suit_fees suit_fees_calculate(const struct loan_history    *h,
                                     const struct suit_in_history *suit, struct memory_pool *pool,
                                     struct fee_debt_changes *changes)
{
    struct fee_search s = gather_payments(h, suit, pool);
    struct suit_fees  fees = {.cause = find_stage(&s)};
    /* Whoever calculates the deadlines reports events that contradict each other. */
    if (has_any_fee(&s)) pool->has_failed |= find_end(&s, &fees.ended_on) == GZ_MEMORY;
    if (date_is_known(fees.ended_on))
        fees.ended_on = date_later(fees.ended_on, s.paid.first_paid_on);
    s.facts.ended_on = days_since_1970_or_zero(fees.ended_on);
    fees.account = fee_account_settle(&s.facts, pool, changes);
    return fees;
}

enum gz_err suit_fees_if_withdrawn(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct fee_account *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct fee_search                   s = gather_payments(h, suit, &pool);
    (void)estimate_end(&s, &(struct loan_event){.kind = EVENT_WITHDRAWN});
    *out = fee_account_settle(&s.facts, &pool, &(struct fee_debt_changes){0});
    return pool_check_for_failed_allocation(&pool);
}

enum gz_err suit_fees_describe_withdrawal(const struct loan_history    *h,
                                          const struct suit_in_history *suit, struct buf *out)
{
    struct fee_account a;
    TRY(suit_fees_if_withdrawn(h, suit, &a));
    if (a.borne == 0 && !a.is_due_unknown) return GZ_OK;
    TRY(buf_add_str(out, "撤诉后法院不退的诉讼费用"));
    if (!a.is_due_unknown) {
        TRY(buf_add_byte(out, ' '));
        TRY(money_add_grouped(money_of_fen(a.borne), out));
        TRY(buf_add_str(out, " 元"));
    }
    return buf_add_str(out, "由本行负担：请先向被告收取，到账后在“登记回款”中选择款项类型。");
}

enum gz_err suit_fees_describe_open_refund(const struct suit_in_history *suit, struct buf *out)
{
    if (suit->fees.account.movable == 0) return GZ_OK;
    TRY(buf_add_str(out, "被告负担的诉讼费 "));
    TRY(money_add_grouped(money_of_fen(suit->fees.account.movable), out));
    return buf_add_str(out, " 元法院尚未退还：法院不退的，请在解除前改向被告追索。");
}
