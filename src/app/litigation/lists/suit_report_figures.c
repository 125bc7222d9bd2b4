#include "app/litigation/lists/suit_report_figures.h"

#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/lists/open_case.h"

const struct report_figure_name_and_unit figure_shapes[SUIT_FIGURES_N] = {
#define SUIT_FIGURE_SHAPE(constant, name, unit) {name, FIGURE_IN_##unit},
    SUIT_FIGURES(SUIT_FIGURE_SHAPE)
#undef SUIT_FIGURE_SHAPE
};

static int64_t figure_or_absent_if_not_positive(int64_t value)
{
    return value > 0 ? value : FIGURE_ABSENT;
}

static bool may_have_cash_beside_receipts(const struct loan_history    *h,
                                          const struct suit_in_history *suit)
{
    POOL_EACH(rise, suit->totals.ledger.rises)
        if (rise->amount > 0) return true;
    return suit->totals.ledger.unknown_until.year != 0 ||
           unknown_cash_concerns_suit(h, suit->reference);
}

/* Returns the length of a stage in days, but at least 0: a debt may be paid before the decision
 * takes effect. */
static int64_t stage_duration_days(struct date from, struct date to)
{
    if (from.year == 0 || to.year == 0) return FIGURE_ABSENT;
    return days_since_1970_or_zero(to) > days_since_1970_or_zero(from)
               ? days_since_1970_or_zero(to) - days_since_1970_or_zero(from)
               : 0;
}

static void add_decision_figures(const struct loan_history *h, const struct suit_in_history *suit,
                                 struct date accepted_on, const struct loan_debt *debt,
                                 struct suit_figures *out)
{
    int64_t                 *values = out->values;
    const struct loan_event *first = suit_last_event_of_kinds(h, suit->reference, ON(DECIDED));
    const struct date        decided_on =
        first != NULL ? first->on : unknown_days_decision_date(h, suit->reference);
    /* A suit whose date is still to be entered counts in the period in which the bank had it. */
    const bool is_only_served =
        decided_on.year == 0 && !(unknown_days_of(h, suit->reference) & UNKNOWN_DECISION);
    out->decided_on =
        is_only_served ? suit_summarise_decision(h, suit->reference).latest_on : decided_on;
    values[SUIT_FIGURE_DECIDED] = 1;
    values[SUIT_FIGURE_TRIAL_DAYS] = stage_duration_days(accepted_on, decided_on);
    if (debt == NULL) return;
    out->is_stopped = debt->stop != NULL;
    if (!debt->is_all_sold)
        values[debt->stop != NULL ? SUIT_FIGURE_PROVISIONAL : SUIT_FIGURE_OWED] =
            figure_or_absent_if_not_positive(debt->sums.total);
    if (debt->is_in_force) {
        values[SUIT_FIGURE_FORCE_DAYS] = stage_duration_days(decided_on, debt->effective_on);
        /* A first balance of zero does not say when the debt was paid. */
        if (!debt->is_enforced_with_shortfall && (suit->part == NULL || !suit->part->is_stand_in ||
                                                  debt->sums.paid_on > suit->part->deducted_until))
            values[SUIT_FIGURE_COLLECT_DAYS] =
                stage_duration_days(debt->effective_on, suit->paid_on);
    }
    if (suit->part == NULL || suit->part->is_stand_in) return;
    values[SUIT_FIGURE_AWARDED] = 0;
    for (size_t pot = 0; pot < OWED_BALANCES; pot++)
        if (pot != OWED_COURT_FEE) values[SUIT_FIGURE_AWARDED] += suit->judged.terms.awarded[pot];
}

static void set_outstanding_debt_figures(const struct loan_debt *debt, struct suit_figures *out)
{
    const bool is_known = debt != NULL && debt->basis != DEBT_UNKNOWN && debt->stop == NULL;
    out->is_open = open_case_has_stage(out->stage);
    out->open_debt = is_known ? debt->sums.total : FIGURE_ABSENT;
    out->open_principal = is_known ? debt->sums.balances[OWED_PRINCIPAL] : FIGURE_ABSENT;
}

/* A case with several loans enters the counts and the medians with its first loan. */
static void omit_figures_of_whole_case(struct suit_figures *out)
{
    for (size_t i = 0; i < SUIT_FIGURES_N; i++)
        if (figure_shapes[i].unit != FIGURE_IN_FEN && i != SUIT_FIGURE_COLLECT_DAYS)
            out->values[i] = FIGURE_ABSENT;
}

int64_t suit_recovered_fen(const struct suit_in_history *suit)
{
    return suit_totals_cash_until(suit, (struct date){0});
}

enum gz_err suit_figures_calculate(const struct loan_history *h, const struct suit_in_history *suit,
                                   const struct case_status_known_to_bank *facts, struct date day,
                                   struct suit_figures *out)
{
    const char       *reference = suit->reference;
    const struct date accepted_on =
        loan_event_date(suit_last_event_of_kinds(h, reference, ON(ACCEPTED)));
    int64_t                 *values = out->values;
    const struct loan_event *filed = suit_last_event_of_kinds(h, reference, ON(FILED));
    /* Many ledgers have only the day of registration, which is mostly within a week of it. */
    out->filed_on = filed != NULL && filed->on.year == 0 ? accepted_on : loan_event_date(filed);
    out->filed_day = loan_event_days_since_1970(filed);
    const struct case_status at = suit_stage_from_facts(
        *facts, SUIT_APPROVED, (struct filing_steps_not_yet_in_docket){0}, day);
    out->unknown_days = unknown_days_of(h, reference);
    out->needed_days = unknown_days_needed(h, reference);
    out->stage = at.stage;
    out->detail = at.detail;
    for (size_t i = 0; i < SUIT_FIGURES_N; i++) values[i] = FIGURE_ABSENT;
    values[SUIT_FIGURE_SUITS] = values[SUIT_FIGURE_UNPRICED] = 1;
    if (suit_last_event_of_kinds(h, reference, ON(SUPPLEMENT_DUE)) != NULL)
        values[SUIT_FIGURE_SUPPLEMENTED] = 1;
    values[SUIT_FIGURE_RECOVERED] = figure_or_absent_if_not_positive(suit_recovered_fen(suit));
    if (may_have_cash_beside_receipts(h, suit)) values[SUIT_FIGURE_UNKNOWN_CASH] = 1;
    values[SUIT_FIGURE_FEES] = figure_or_absent_if_not_positive(out->fee.account.paid);
    values[SUIT_FIGURE_REFUNDS] = figure_or_absent_if_not_positive(out->fee.refund);
    values[SUIT_FIGURE_COSTS] = figure_or_absent_if_not_positive(suit->costs);
    values[SUIT_FIGURE_ACCEPT_DAYS] = stage_duration_days(loan_event_date(filed), accepted_on);
    out->fee_paid_on = suit->fee_entered.payments.n == 0
                           ? paid_court_fee_of_suit(h, suit).first_paid_on
                           : loan_event_date(suit_last_event_of_kinds(h, reference, ON(FEE_PAID)));
    struct loan_debt  counted;
    const enum gz_err e = stopped_debt_provisional(
        h, (struct debt_suit_and_party_filter){.suit = reference}, day, &counted);
    if (e != GZ_CORRUPT) TRY(e);
    const struct loan_debt *debt = e == GZ_OK ? &counted : NULL;
    set_outstanding_debt_figures(debt, out);
    if (facts->milestones.is_decided && !facts->milestones.is_rejected &&
        !facts->milestones.is_withdrawn)
        add_decision_figures(h, suit, accepted_on, debt, out);
    if (suit->in_case.is_further) omit_figures_of_whole_case(out);
    return GZ_OK;
}

static bool is_suit_filed_later(const struct suit_figures *f, const struct suit_figures *other)
{
    const int32_t own = f->filed_day, earlier = other->filed_day;
    return earlier != 0 && (own == earlier ? f > other : own > earlier);
}

static bool is_suit_withdrawn_rejected_or_lost(const struct suit_figures *f)
{
    return f->stage == STAGE_WITHDRAWN || f->stage == STAGE_REJECTED || f->stage == STAGE_LOST;
}

/* Returns whether the later suit claims the same debt as the earlier one. If the earlier suit's
 * debt was paid before the later suit was filed, the debts are different. */
static bool is_debt_sued_again(const struct loan_history *h, const struct suit_figures *all,
                               size_t earlier, size_t later)
{
    const struct suit_in_history *suit = &h->suits.all[earlier];
    if (!is_suit_filed_later(&all[later], &all[earlier]) ||
        !loan_debt_suits_share_note(h, suit->reference, h->suits.all[later].reference))
        return false;
    return is_suit_withdrawn_rejected_or_lost(&all[earlier]) || suit->paid_on.year == 0 ||
           days_since_1970_or_zero(suit->paid_on) > all[later].filed_day;
}

/* The earlier suit's claim included the remainder, so the recovery rate counts it there alone. */
static bool is_remainder_sued_again(const struct loan_history *h, const struct suit_figures *all,
                                    size_t earlier, size_t later)
{
    return judgment_remainder_exists(&h->suits.all[earlier]) &&
           is_suit_filed_later(&all[later], &all[earlier]);
}

/* A suit that was not drafted here has a recovery rate only if both of its totals are stated. */
static bool has_own_rate(const struct suit_in_history *suit)
{
    if (suit->in_case.lacks_totals) return false;
    return !suit->is_entered || (suit->totals.claimed.is_known && suit->totals.recovered.is_known);
}

static void avoid_counting_debt_of_two_suits_twice(bool                 has_later_own_rate,
                                                   struct suit_figures *earlier,
                                                   struct suit_figures *later)
{
    const int32_t filed = days_since_1970_or_zero(later->filed_on),
                  again = days_since_1970_or_zero(earlier->sued_again_on);
    if (is_suit_withdrawn_rejected_or_lost(earlier)) {
        if (has_later_own_rate && (again == 0 || filed < again))
            earlier->sued_again_on = later->filed_on;
        return;
    }
    struct suit_figures *smaller = earlier->open_debt < later->open_debt ? earlier : later;
    if (earlier->is_open && later->is_open && smaller->open_debt != FIGURE_ABSENT)
        smaller->open_debt = smaller->open_principal = 0;
}

/* Returns the index of the newest earlier suit about the same debt, or `suit_index` if there is
 * none. Withdrawn, rejected and lost suits count only if the suit at `suit_index` has no rate of
 * its own. */
static size_t find_earlier_suit_covering_debt(const struct loan_history *h,
                                              const struct suit_figures *all, size_t suit_index)
{
    const struct suit_in_history *suits = h->suits.all;
    size_t                        found = suit_index;
    for (size_t i = 0; i < h->suits.n; i++)
        if (has_own_rate(&suits[i]) &&
            (is_remainder_sued_again(h, all, i, suit_index) ||
             ((!has_own_rate(&suits[suit_index]) || !is_suit_withdrawn_rejected_or_lost(&all[i])) &&
              is_debt_sued_again(h, all, i, suit_index))) &&
            (found == suit_index || is_suit_filed_later(&all[i], &all[found])))
            found = i;
    return found;
}

/* An earlier suit that covers the debt has the receipts from before an import, so the earlier cash
 * of the later suit would count them twice. */
static void add_stated_totals(const struct loan_history *h, const struct suit_in_history *suit,
                              struct suit_figures *f)
{
    const struct earlier_cash earlier = suit_totals_earlier_cash(h, suit);
    if (suit->in_case.lacks_totals && !suit->in_case.is_further) f->values[SUIT_FIGURE_UNRATED] = 1;
    if (!suit->totals.claimed.is_known) return;
    if (has_own_rate(suit) && !f->is_covered_by_earlier_suit) {
        f->rated_from = earlier.until;
        f->cash_when_rated = earlier.fen + suit_totals_cash_until(suit, earlier.until);
        f->recovered_for_rate += earlier.fen;
        f->values[SUIT_FIGURE_RECOVERED_BEFORE] = figure_or_absent_if_not_positive(earlier.fen);
    }
    suit_figures_set_claimed_amount(f, suit->totals.claimed.sum);
    if (has_own_rate(suit) || f->is_covered_by_earlier_suit) return;
    if (!suit->in_case.is_further) f->values[SUIT_FIGURE_UNRATED] = 1;
    f->is_unrated = true;
    f->values[SUIT_FIGURE_RATE_BASE] = f->values[SUIT_FIGURE_PRICED_RECOVERED] = FIGURE_ABSENT;
}

void mark_suits_about_same_debt(const struct loan_history *h, struct suit_figures *all)
{
    const struct suit_in_history *suits = h->suits.all;
    for (size_t k = 0; k < h->suits.n; k++) {
        for (size_t i = 0; i < h->suits.n; i++)
            if (is_debt_sued_again(h, all, i, k))
                avoid_counting_debt_of_two_suits_twice(has_own_rate(&suits[k]), &all[i], &all[k]);
        size_t covering = k;
        for (size_t next; (next = find_earlier_suit_covering_debt(h, all, covering)) != covering;)
            covering = next;
        all[k].is_covered_by_earlier_suit = covering != k;
        all[covering].recovered_for_rate += suit_recovered_fen(&suits[k]);
    }
    for (size_t k = 0; k < h->suits.n; k++) add_stated_totals(h, &suits[k], &all[k]);
}

bool suit_figures_count_in_rate(const struct suit_figures *f)
{
    if (f->is_covered_by_earlier_suit) return true;
    return f->values[SUIT_FIGURE_CLAIMED] != FIGURE_ABSENT && !f->is_unrated;
}

void suit_figures_set_claimed_amount(struct suit_figures *f, struct money claimed)
{
    f->values[SUIT_FIGURE_UNPRICED] = FIGURE_ABSENT;
    f->values[SUIT_FIGURE_CLAIMED] = money_fen(claimed);
    f->values[SUIT_FIGURE_PRICED_RECOVERED] =
        figure_or_absent_if_not_positive(f->recovered_for_rate);
    /* If this suit failed and the bank sued again, the later suit claims the unpaid rest. To count
     * that rest once, this suit adds only the amount it recovered to the denominator of the
     * recovery rate. */
    f->values[SUIT_FIGURE_RATE_BASE] =
        f->sued_again_on.year == 0 ? money_fen(claimed)
                                   : figure_or_absent_if_not_positive(f->recovered_for_rate);
    if (f->is_covered_by_earlier_suit) f->values[SUIT_FIGURE_RATE_BASE] = FIGURE_ABSENT;
    if (f->values[SUIT_FIGURE_AWARDED] != FIGURE_ABSENT)
        f->values[SUIT_FIGURE_TRIED] = money_fen(claimed);
}
