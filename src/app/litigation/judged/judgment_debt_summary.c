#include "app/litigation/judged/judgment_debt_summary.h"

#include <string.h>

#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "app/litigation/judged/court_settlement_from_plan.h"
#include "app/litigation/judged/open_priorities.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/judged/refused_money.h"
#include "app/litigation/judged/uncompared_award.h"
#include "base/wiped_buf.h"
#include "litigation/security_wording.h"

/* A longer time to pay may be worth an appeal, so a person must look at the judgment. */
enum { USUAL_DAYS_TO_PAY_MAX = 30 };

void judgment_debt_summary_fini(struct judgment_debt_summary *d)
{
    json_decref(d->orders);
    pool_fini(&d->pool);
    *d = (struct judgment_debt_summary){0};
}

bool court_reduced_party_liability(const struct filed_claim  *claim,
                                   const struct liable_party *awarded)
{
    struct sued_party sued = {0};
    struct money      max;
    POOL_EACH(one, claim->liable)
        if (strcmp(one->key, awarded->key) == 0) sued = *one;
    const bool has_max =
        sued.max_liability != NULL && money_decode(bytes_str(sued.max_liability), &max) == GZ_OK;
    const int64_t limit = sued.liability == LIABLE_COLLATERAL ? sued.secured_max
                          : has_max                           ? money_fen(max)
                                                              : 0;
    const bool    is_whole =
        awarded->liability == sued.liability || awarded->liability >= LIABLE_JOINT;
    return !is_whole || (awarded->limit > 0 && (limit <= 0 || awarded->limit < limit));
}

static bool is_owner_of_collateral(const struct judgment_debt_summary *d,
                                   const struct judgment_debtor *party, size_t index)
{
    return security_wording_has_owner(bytes_str(d->claim.collateral_owners.all[index]),
                                      bytes_str(party->name));
}

static bool own_same_collateral(const struct judgment_debt_summary *d,
                                const struct judgment_debtor *a, const struct judgment_debtor *b)
{
    bool has_any = false;
    for (size_t i = 0; i < d->claim.collateral_owners.n; i++) {
        const bool is_owner = is_owner_of_collateral(d, a, i);
        if (is_owner != is_owner_of_collateral(d, b, i)) return false;
        has_any |= is_owner;
    }
    return has_any;
}

bool judgment_debt_summary_shares_limit(const struct judgment_debt_summary *d,
                                        const struct judgment_debtor       *a,
                                        const struct judgment_debtor       *b)
{
    if (a == b) return false;
    if (operative_part_shares_limit(d->operative_part, &a->judged, &b->judged)) return true;
    const bool are_providers =
        a->judged.liability == LIABLE_COLLATERAL && b->judged.liability == LIABLE_COLLATERAL;
    return are_providers && a->judged.limit > 0 && a->judged.limit == b->judged.limit &&
           own_same_collateral(d, a, b);
}

/* The proceeds of a thing with several owners have no payer, but use up the limit of each. */
static void deduct_proceeds_of_joint_things(const struct loan_history          *h,
                                            const struct judgment_debt_summary *d,
                                            struct judgment_debtor             *owner)
{
    const struct property_list *things = case_property_list(h);
    if (owner->judged.liability != LIABLE_COLLATERAL || owner->limit_left == 0) return;
    POOL_EACH(m, d->received) {
        if (m->source == NULL || m->source[0] == 0 || !m->target.is_outside_limit) continue;
        const struct dated_sum        *paid = judgment_recovery_of_payment(d->suit, m);
        const struct property_measure *sale = property_measure_by_id(things, m->source);
        const struct property         *row = sale != NULL ? property_by_row(things, sale->row)
                                                          : property_by_id(things, m->source_thing);
        if (paid == NULL || row == NULL ||
            d->suit->judged.payers.all[paid - d->suit->judged.recoveries.all].n > 0 ||
            !security_wording_has_owner(bytes_str(row->owners), bytes_str(owner->name)))
            continue;
        owner->limit_left -= paid->amount < owner->limit_left ? paid->amount : owner->limit_left;
        owner->has_used_part_of_cap = true;
    }
    if (owner->sums.total > owner->limit_left) owner->sums.total = owner->limit_left;
    if (owner->sums.overdue > owner->limit_left) owner->sums.overdue = owner->limit_left;
}

static enum gz_err add_liable_parties(const struct loan_history    *history,
                                      struct judgment_debt_summary *d)
{
    POOL_EACH(given, d->operative_part->liable) {
        const struct party_in_history *party = loan_history_party_by_key(history, given->key);
        struct loan_debt               own;
        TRY(stopped_debt_provisional(
            history, (struct debt_suit_and_party_filter){d->suit->reference, given->key}, d->day,
            &own));
        struct judgment_debtor one = {
            .judged = *given,
            .name = party->label,
            .is_less_than_claimed = court_reduced_party_liability(&d->claim, given),
            .has_used_part_of_cap = own.liability_cap_left < own.liability_cap,
            .is_behind_collateral = own.is_behind_collateral,
            .is_mode_unknown =
                d->operative_part->is_stand_in && party->is_guarantor && party->mode == CHOICE_NONE,
            .limit_left = own.liability_cap_left,
            .ceased_on = party->gone_on,
            .bankrupt_on = own.bankrupt_on,
            .sums = own.sums};
        deduct_proceeds_of_joint_things(history, d, &one);
        POOL_APPEND(&d->pool, d->liable, &one);
    }
    return pool_check_for_failed_allocation(&d->pool);
}

static bool is_awarded_rate_below_claimed(const struct filed_claim    *claim,
                                          const struct operative_part *p,
                                          enum interest_base_kind      base_kind)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const int64_t claimed = base_kind == ACCRUES_ON_INTEREST && claim->compound_rate >= 0
                                ? claim->compound_rate
                                : claim->penalty_rates.highest;
    bool          is_all_by_contract = interest_periods_accrue_on(p->periods, base_kind);
    POOL_EACH(row, p->periods)
        if (row->base_kind == base_kind)
            is_all_by_contract &=
                (row->source == RATE_OF_CONTRACT || row->source == RATE_OF_CONTRACT_PENALTY) &&
                interest_period_base(row, p->sums) >=
                    awarded_principal_or_interest(base_kind, p->sums) &&
                (row->rate.ceiling == 0 || row->rate.ceiling >= claimed);
    if (is_all_by_contract) return false;
    const struct interest_stages stages =
        interest_periods_to_stages(p->periods, base_kind, p->sums, &pool);
    const int64_t whole = awarded_principal_or_interest(base_kind, p->sums);
    const int32_t first = (p->counted_until != 0 ? p->counted_until
                                                 : days_since_1970_or_zero(claim->interest_until)) +
                          1;
    const int32_t due = base_kind == ACCRUES_ON_PRINCIPAL && claim->penalty_from > first
                            ? claim->penalty_from
                            : first;
    bool is_below = interest_stages_lowest_rate_on(stages, whole, due).fixed_rate < claimed;
    if (due > first)
        is_below |=
            interest_stages_lowest_rate_on(stages, whole, first).fixed_rate < claim->lowest_rate;
    POOL_EACH(stage, stages) {
        const int64_t least = stage->from < due ? claim->lowest_rate : claimed;
        const int64_t lowest =
            interest_stages_lowest_rate_on(stages, whole, stage->from).fixed_rate;
        is_below |= stage->rate.term != LPR_NONE || (stage->from > first && lowest < least);
    }
    return is_below;
}

static bool lacks_a_defendant(const struct filed_claim *claim, const struct operative_part *p)
{
    POOL_EACH(sued, claim->liable) {
        bool is_named = false;
        POOL_EACH(one, p->liable) is_named |= strcmp(one->key, sued->key) == 0;
        if (!is_named) return true;
    }
    return false;
}

/* Only contract interest bears compound interest. A loan that the complaint declares due earns more
 * of it until the service. */
static bool claims_later_compound_interest(const struct filed_claim *claim)
{
    return claim->compound_rate != 0 && (claim->sums.interest > 0 || claim->penalty_from != 0);
}

static bool limits_contract(const struct filed_claim *claim, const struct continued_claim *judged)
{
    const int64_t highest = claim->penalty_rates.highest;
    const bool    is_base_cut = judged->compounding_max >= 0 &&
                                judged->compounding_max + LOAN_LITTLE_FEN < claim->sums.interest;
    if (judged->ceiling != 0 && judged->ceiling < highest) return true;
    return claims_later_compound_interest(claim) &&
           (!judged->has_compound || is_base_cut || judged->ceiling == highest);
}

/* Returns whether the court awarded less future interest than the bank claimed. Rates are compared
 * numerically, because a judgment may state the contract's own rate as a number. */
bool court_awarded_less_future_interest(const struct filed_claim    *claim,
                                        const struct operative_part *p)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (p->interest_end != UNTIL_PAID || p->day_base > claim->days_per_year) return true;
    const struct continued_claim *continued = filed_claim_continue(claim, p, &pool);
    if (continued != NULL) return limits_contract(claim, continued);
    POOL_EACH(row, p->periods) {
        const int64_t principal =
            row->balance != 0 ? row->balance : interest_period_base(row, p->sums);
        const bool is_earlier = row->base_kind == ACCRUES_ON_PRINCIPAL &&
                                interest_period_next_day(p->periods, row) != 0;
        if (is_earlier && principal < p->sums.principal) return true;
    }
    if (p->periods.n == 0) return true;
    if (interest_periods_rule(p->periods) == CONTINUING_AT_PENALTY_RATE)
        return !claim->has_rates || claims_later_compound_interest(claim);
    if (interest_periods_rule(p->periods) == CONTINUING_AT_CONTRACT_RATE) return false;
    return !claim->has_rates || is_awarded_rate_below_claimed(claim, p, ACCRUES_ON_PRINCIPAL) ||
           (claim->sums.interest > 0 && claim->compound_rate != 0 &&
            is_awarded_rate_below_claimed(claim, p, ACCRUES_ON_INTEREST));
}

/* A court also dismisses the rest of a claim that a payment has met, which the bank does not lose.
 */
static bool dismisses_unmet_claim(const struct judgment_debt_summary *d,
                                  const struct refused_money         *refused)
{
    const struct operative_part *sent = court_operative_part_if_ready(d->suit);
    return sent != NULL && sent->dismisses_rest &&
           (!refused->has_deductions || d->claim.has_own_claims);
}

/* Returns whether the court awarded less than the bank claimed. The sums are compared only as a
 * total, because courts often award ordinary, penalty and compound interest in one sum. */
static bool awards_less_than_claimed(const struct judgment_debt_summary *d,
                                     const struct operative_part        *p,
                                     const struct refused_money         *refused)
{
    if (refused->amount > 0 || dismisses_unmet_claim(d, refused) || p->is_collateral_first ||
        p->own_fee > 0 || p->is_limit_shared || open_priorities_leave_refusal(&d->claim, p) ||
        lacks_a_defendant(&d->claim, p))
        return true;
    POOL_EACH(one, p->liable)
        if (court_reduced_party_liability(&d->claim, one)) return true;
    return court_awarded_less_future_interest(&refused->claim, p);
}

/* Whether `other` holds more than the platform's summary of the priorities. The rest is in the
 * judge's words, which may burden the bank. */
static bool has_worded_orders(const struct filed_claim *claim, const char *other)
{
    const char *before;
    do {
        before = other;
        POOL_EACH(sued, claim->liable) {
            DEFER(wiped_buf_fini) struct buf summary = {0};
            if (buf_add_all(&summary, "原告就", sued->name, "提供的担保物优先受偿") == GZ_OK &&
                bytes_starts(bytes_str(other), buf_bytes(&summary)))
                other += summary.n;
        }
        if (bytes_starts(bytes_str(other), BYTES_LIT("；"))) other += strlen("；");
    } while (other != before);
    return other[0] != 0;
}

const struct operative_part *judgment_debt_summary_full_win(const struct judgment_debt_summary *d)
{
    const struct operative_part *p = court_operative_part_if_ready(d->suit);
    if (p == NULL || p->document_kind != DECIDED_BY_JUDGMENT || d->is_decided_on_appeal)
        return NULL;
    if (!p->is_compared || !p->is_text_compared || p->further_orders[0] != 0 ||
        d->suit->course.corrections.n > 0 || court_operative_part_has_unseen_warning(d->suit, NULL))
        return NULL;
    if (d->operative_part != NULL && (d->suit->part_due_on.year != 0 || d->is_less_than_claimed ||
                                      d->suit->built->court_part->differences[0] != 0))
        return NULL;
    if (d->claim.has_unread_amendment || d->claim.has_own_claims) return NULL;
    if (p->days_to_pay > USUAL_DAYS_TO_PAY_MAX || has_worded_orders(&d->claim, p->other))
        return NULL;
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct refused_money          refused = refused_money_find(d, p, &pool);
    if (pool.has_failed || uncompared_award_exists(&d->claim, p)) return NULL;
    return awards_less_than_claimed(d, p, &refused) ? NULL : p;
}

/* Without a balance, the sum itself needs the day. */
bool judgment_debt_summary_awaits_pay_by(const struct judgment_debt_summary *d)
{
    if (d->calculated.pay_by.year != 0) return false;
    return d->calculated.overdue_by.year == 0 || d->suit->judged.balance == NULL;
}

static enum gz_err set_debt_from_operative_part(const struct loan_history    *history,
                                                const struct operative_part  *part,
                                                struct judgment_debt_summary *d)
{
    const struct judgment_debt *s = &d->calculated.sums;
    d->operative_part = part;
    d->decision_kind = part->document_kind;
    d->is_estimate = d->calculated.is_estimate;
    d->interest_stopped_on = d->calculated.bankrupt_on;
    d->owed = (struct judgment_debt_amounts){
        .principal = s->balances[OWED_PRINCIPAL],
        .interest = s->balances[OWED_INTEREST] + s->balances[OWED_PENALTY],
        .damages = s->balances[OWED_DAMAGES] + s->balances[OWED_LATE_PENALTY],
        .costs = s->balances[OWED_COSTS] + s->balances[OWED_COURT_FEE] + s->balances[OWED_OUTLAYS],
        .delay_interest = s->balances[OWED_DELAY_INTEREST],
        .total = s->total,
        .daily_increase = s->daily_increase,
        .overdue = s->overdue,
        .overpaid = s->overpaid};
    TRY(add_liable_parties(history, d));
    const struct refused_money refused = refused_money_find(d, part, &d->pool);
    TRY(pool_check_for_failed_allocation(&d->pool));
    d->refused = refused.amount;
    d->is_less_than_claimed = !part->is_stand_in && !d->claim.lacks_complaint &&
                              awards_less_than_claimed(d, part, &refused);
    TRY(outstanding_orders_find(history, d));
    return enforcement_requests_write_sentences(d);
}

static bool is_recovered_by_suit(const struct suit_in_history  *suit,
                                 const struct received_payment *m)
{
    return m->place != PAYMENT_IN_CLAIM || suit->built->places == NULL ||
           days_since_1970_or_zero(m->on) > suit->built->places->last_before_suit;
}

enum gz_err judgment_debt_summary_read(const struct litigation_context *l, struct loaded_suit *s,
                                       const struct loan_history *history, struct date day,
                                       struct judgment_debt_summary *out)
{
    const struct suit_decision_summary j = suit_summarise_decision(history, s->row->reference);
    const struct suit_in_history *suit = loan_history_suit_by_reference(history, s->row->reference);
    if (!j.is_decided && !suit->is_judged) return GZ_MISSING;
    *out = (struct judgment_debt_summary){
        .suit = suit,
        .day = day,
        .decided_on = unknown_days_decision_date(history, suit->reference),
        .lacks_decision = !j.is_decided,
        .unknown_days = unknown_days_of(history, s->row->reference),
        .decision_kind =
            j.document_kind == DECIDED_BY_UNKNOWN ? DECIDED_BY_JUDGMENT : j.document_kind,
        .paper_name = decision_paper_name(history, suit->reference),
        .is_decided_on_appeal = j.is_decided_on_appeal};
    TRY(filed_claim_read(l, s, history, &out->pool, &out->claim));
    TRY(stopped_debt_provisional(history,
                                 (struct debt_suit_and_party_filter){.suit = s->row->reference},
                                 day, &out->calculated));
    out->is_paid = out->calculated.sums.paid_on != OWED_NEVER;
    if (out->calculated.pay_by.year != 0)
        out->enforce_from = loan_debt_first_enforceable_day(&out->calculated);
    out->received.all = out->suit->received_payments.all;
    POOL_EACH(m, out->suit->received_payments) {
        if (days_since_1970_or_zero(m->on) > days_since_1970_or_zero(day)) break;
        if (is_recovered_by_suit(out->suit, m))
            *(m->is_in_kind ? &out->in_kind : &out->recovered) += m->amount;
        out->received.n++;
    }
    out->recovered -= whole_payments_in_doubt(out->suit, day);
    if (out->suit->part != NULL) return set_debt_from_operative_part(history, out->suit->part, out);
    const bool may_be_agreed = j.document_kind != DECIDED_BY_JUDGMENT || j.is_decided_on_appeal;
    return may_be_agreed
               ? court_settlement_terms_from_agreed_plan(l, s->row->matter_id, history, out)
               : GZ_OK;
}
