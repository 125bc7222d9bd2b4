#include "app/litigation/history/debt/loan_debt.h"

#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "base/wiped_buf.h"
#include "litigation/deadline/deadline_calculation.h"

static const struct judgment_debt no_sums = {.pay_by = OWED_NEVER, .paid_on = OWED_NEVER};

static int64_t lesser_of(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

/* --- calculating the debt under a court's decision -------------------------------------------- */

/* Returns the first day on which a court accepted the party's bankruptcy, or 0. A NULL party means
 * the borrower. */
static int32_t find_bankruptcy_day(const struct loan_history *h, const char *party)
{
    const char *borrower = loan_history_borrower_key(h);
    int32_t     first = 0;
    if (borrower == NULL) borrower = "";
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_BANKRUPTCY &&
            bytes_equal_c_string(e->party.n == 0 ? bytes_str(borrower) : e->party,
                                 party == NULL ? borrower : party) &&
            (first == 0 || loan_event_days_since_1970(e) < first))
            first = loan_event_days_since_1970(e);
    return first;
}

/* Returns the last day on which the judgment's ordinary interest accrues, or 0 if that interest has
 * no end or the end is not known yet. */
static int32_t last_day_of_interest(const struct suit_in_history   *suit,
                                    struct judgment_effective_dates effective_dates)
{
    const struct judgment_debt_terms *t = &suit->judged.terms;
    const struct operative_part      *part = suit->part;
    if (part->interest_end == UNTIL_PAID || part->interest_end == UNTIL_NAMED_DAY)
        return t->interest_until;
    if (effective_dates.effective_on.year == 0) return 0;
    if (part->interest_end == UNTIL_JUDGMENT_IN_FORCE)
        return days_since_1970_or_zero(effective_dates.effective_on);
    return t->instalments_n > 0 ? t->instalments[t->instalments_n - 1].day
                                : days_since_1970_or_zero(effective_dates.pay_by);
}

/* Returns whether the debt is only an estimate, because it uses a loan prime rate (LPR) that is not
 * known, or lacks a penalty that nobody has entered. */
static bool is_debt_estimated(const struct judgment_debt_terms *t, const struct judgment_debt *sums,
                              int32_t day)
{
    const int32_t last =
        t->interest_until != 0 && t->interest_until < day ? t->interest_until : day - 1;
    return sums->lacks_late_penalty_figures ||
           (sums->total > 0 && interest_stages_are_estimate(t->on_principal, last)) ||
           (sums->balances[OWED_INTEREST] > 0 &&
            interest_stages_are_estimate(t->on_interest, last)) ||
           (sums->balances[OWED_LATE_PENALTY] > 0 && judgment_rate_is_estimate(&t->late.rate, day));
}

/* Gives an instalment that was due yesterday one more day, because the core banking system may not
 * have reported yesterday's payments yet. Returns true if there is such an instalment. `terms` then
 * points to the adjusted instalments in `buffer`. */
static bool defer_due_date_until_payments_reported(const struct loan_history    *h,
                                                   const struct suit_in_history *suit,
                                                   struct judgment_debt_terms   *terms,
                                                   struct dated_sum buffer[OWED_INSTALMENTS_MAX])
{
    if (h->open_day != days_since_1970_or_zero(h->day) - 1) return false;
    const struct instalment_plan_status s = judgment_instalment_status(h, &suit->judged, NULL);
    if (s.first_missed_day != h->open_day &&
        (terms->is_accelerated || s.next_instalment.day != h->open_day))
        return false;
    assert(terms->instalments_n <= OWED_INSTALMENTS_MAX);
    for (size_t i = 0; i < terms->instalments_n; i++) {
        buffer[i] = terms->instalments[i];
        if (buffer[i].day == h->open_day) buffer[i].day++;
    }
    terms->instalments = buffer;
    return true;
}

/* The day for which a debt is asked, and the day up to which its interest is counted if that may be
 * earlier, or else 0. */
struct debt_days {
    struct date day;
    int32_t     stopped_on;
};

static struct debt_days debt_days_under_stop(struct date day, const struct debt_stop *stop)
{
    return (struct debt_days){day, stop == NULL ? 0 : days_since_1970_or_zero(stop->since)};
}

/* Returns the suit's newest confirmed balance, unless its day is after `day`. */
static const struct debt_restart *restart_in_force(const struct suit_in_history *suit,
                                                   struct date                   day)
{
    const struct confirmed_balance *b = suit->judged.balance;
    return b != NULL && b->restart.day <= days_since_1970_or_zero(day) ? &b->restart : NULL;
}

/* Returns the party's row in the orders, or NULL. `party` may be NULL. */
static const struct liable_party *find_liable_party(const struct operative_part *part,
                                                    const char                  *party)
{
    POOL_EACH(liable, part->liable)
        if (party != NULL && strcmp(liable->key, party) == 0) return liable;
    return NULL;
}

static bool is_spared_court_fee(const struct operative_part *part, const char *party)
{
    const struct liable_party *liable = find_liable_party(part, party);
    return part->is_fee_on_debtors_only && liable != NULL && liable->liability != LIABLE_DEBTOR;
}

static struct targeted_payments recoveries_of(const struct suit_in_history *suit)
{
    return (struct targeted_payments){suit->judged.recoveries, suit->judged.targets.all};
}

/* For a surety who does not bear the court fee, it counts only as far as those who bear it have
 * paid it, so that his own payments go wholly to what he owes. */
static enum gz_err keep_fee_paid_by_bearers(const struct suit_in_history *suit, int32_t day,
                                            struct judgment_debt_terms *terms)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    struct judgment_debt                                 whole;
    TRY(judgment_debt_calculate(terms, recoveries_of(suit), day, &steps, &whole));
    terms->awarded[OWED_COURT_FEE] = 0;
    terms->fee_changes.n = 0;
    POOL_EACH(step, steps) {
        if (step->kind != DEBT_STEP_PAYMENT) continue;
        const struct bytes payer =
            suit->judged.payers.all[step->payment - suit->judged.recoveries.all];
        if (!is_spared_court_fee(suit->part, loan_event_text_as_c_string(payer)))
            terms->awarded[OWED_COURT_FEE] += step->split[OWED_COURT_FEE];
    }
    return pool_check_for_failed_allocation(&steps.pool);
}

/* Returns a debt without sums that has the decision's days. What burdens the debtor runs from the
 * latest possible day, and waits if there is none. */
static struct loan_debt debt_with_days_of_decision(const struct loan_history      *h,
                                                   const struct suit_in_history   *suit,
                                                   struct judgment_effective_dates known,
                                                   struct date                     day)
{
    struct loan_debt d = {
        .sums = no_sums, .effective_on = known.effective_on, .pay_by = known.pay_by};
    struct date in_force_by = known.effective_on;
    if (unknown_days_of(h, suit->reference) & UNKNOWN_EFFECT) {
        d.effective_on = (struct date){0};
        d.pay_by = unknown_days_stated_pay_by(h, suit->reference);
        in_force_by = day_range_of_effect(h, suit).latest;
    }
    d.is_in_force = in_force_by.year != 0 && date_to_days(in_force_by) <= date_to_days(day);
    if (unknown_days_lack_pay_by(h, suit->reference)) {
        d.pay_by = (struct date){0};
        d.overdue_by = day_range_latest_pay_by(h, suit);
    }
    return d;
}

/* Returns the day after which delay interest runs. Without a balance an unknown one stops the sum,
 * unless the debt is paid even with the most of that interest. */
static int32_t day_before_delay(const struct suit_in_history *suit, const struct loan_debt *d,
                                struct judgment_effective_dates known)
{
    struct date last = loan_debt_latest_pay_by(d);
    if (!d->is_in_force) return OWED_NEVER;
    if (suit->judged.balance == NULL && known.pay_by.year != 0) last = known.pay_by;
    if (last.year != 0) return days_since_1970_or_zero(last);
    return suit->judged.terms.instalments_n > 0 && d->effective_on.year == 0
               ? suit->judged.terms.instalments[0].day
               : OWED_NEVER;
}

static enum debt_basis basis_of_orders(const struct loan_history    *h,
                                       const struct suit_in_history *suit)
{
    if (suit->part->document_kind == DECIDED_BY_SETTLEMENT) return DEBT_SETTLEMENT;
    return suit->part->is_stand_in && !suit_has_known_decision(h, suit->reference) ? DEBT_BALANCE
                                                                                   : DEBT_JUDGMENT;
}

/* Calculates when the court's decision takes effect, and what is owed under its operative part.
 * Interest stops when the borrower goes bankrupt. If the debt of one party is calculated, that
 * party's own bankruptcy stops it too. */
static enum gz_err calculate_judgment_debt(const struct loan_history        *h,
                                           struct debt_suit_and_party_filter scope,
                                           struct debt_days at, struct loan_debt *d,
                                           struct debt_calculation_steps *steps)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const struct date                day = at.day;
    const struct suit_in_history    *suit = loan_history_suit_by_reference(h, scope.suit);
    const struct operative_part     *part = suit->part;
    const int                        granted = staff_entered_days_to_pay(suit);
    struct loan_event                days = {EVENT_DECIDED, day, .suit = bytes_str(scope.suit)};
    days.has_number = true;
    days.number = granted;
    const struct deadline_query     q = {day, &h->events, granted < 0 ? NULL : &days, scope.suit};
    struct judgment_effective_dates effective_dates;
    const enum gz_err               e = judgment_effective_dates_of(&q, &memory, &effective_dates);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_CORRUPT : e;
    const int32_t all = find_bankruptcy_day(h, NULL), own = find_bankruptcy_day(h, scope.party);
    *d = debt_with_days_of_decision(h, suit, effective_dates, day);
    if (own != 0 && own <= days_since_1970_or_zero(day)) d->bankrupt_on = date_of_days(own);
    if (part == NULL || (part->is_stand_in && days_since_1970_or_zero(day) < part->deducted_until))
        return GZ_OK;
    if (suit->judged.is_unreadable) return GZ_CORRUPT;
    struct judgment_debt_terms terms = suit->judged.terms;
    struct dated_sum           room[OWED_INSTALMENTS_MAX];
    d->awaits_nightly_files = d->is_in_force &&
                              days_since_1970_or_zero(day) == days_since_1970_or_zero(h->day) &&
                              defer_due_date_until_payments_reported(h, suit, &terms, room);
    terms.stopped_on = at.stopped_on;
    terms.bankrupt_on = all == 0 || (own != 0 && own < all) ? own : all;
    terms.pay_by = day_before_delay(suit, d, effective_dates);
    terms.interest_until = d->interest_until = last_day_of_interest(suit, effective_dates);
    d->basis = basis_of_orders(h, suit);
    const int32_t asked = days_since_1970_or_zero(day);
    if (is_spared_court_fee(part, scope.party)) TRY(keep_fee_paid_by_bearers(suit, asked, &terms));
    TRY(judgment_debt_calculate(&terms, recoveries_of(suit), asked, steps, &d->sums));
    if (d->awaits_nightly_files) d->sums.pay_by = h->open_day;
    const struct debt_restart *restart = restart_in_force(suit, day);
    struct interest_stage      restarted[2] = {0};
    if (restart != NULL && restart->interest != RESTART_AS_JUDGED) {
        restarted[0].rate = restart->rate;
        restarted[1].rate = restart->compound_rate;
        terms = (struct judgment_debt_terms){.on_principal = {&restarted[0], 1},
                                             .on_interest = {&restarted[1], 1},
                                             .late = terms.late};
        d->interest_until = 0;
    }
    d->is_delay_deferred = d->sums.total > 0 && unknown_days_defer_delay_interest(h, suit);
    d->is_estimate = d->is_delay_deferred || is_debt_estimated(&terms, &d->sums, asked);
    if (d->is_in_force && !unknown_days_lack_pay_by(h, scope.suit))
        d->pay_by = date_of_days(d->sums.pay_by);
    return GZ_OK;
}

/* Reduces the debt for a party whose liability cap applies only to principal. The party owes the
 * remaining principal up to the cap, a proportional share of interest and penalties, and all costs.
 * Court documents seldom state that share, so the result is an estimate. */
static void apply_principal_liability_cap(const struct operative_part *part, struct loan_debt *d)
{
    const int64_t         given = part->sums.principal;
    struct judgment_debt *s = &d->sums;
    if (d->liability_cap < given) {
        const int64_t whole = s->balances[OWED_PRINCIPAL] > 0 ? s->balances[OWED_PRINCIPAL] : given;
        const int64_t own = lesser_of(whole, d->liability_cap_left);
        s->total = 0;
        for (size_t pot = 0; pot < OWED_BALANCES; pot++) {
            if (pot == OWED_PRINCIPAL)
                s->balances[pot] = lesser_of(s->balances[pot], d->liability_cap_left);
            else if (pot > OWED_COSTS && pot != OWED_OUTLAYS)
                s->balances[pot] =
                    (int64_t)divide_round_half_up((exact)s->balances[pot] * own, whole);
            s->total += s->balances[pot];
        }
        s->overdue = lesser_of(s->overdue, s->total);
        s->daily_increase = (int64_t)divide_round_half_up((exact)s->daily_increase * own, whole);
        d->is_estimate = true;
    }
    d->liability_cap = d->liability_cap_left = 0;
}

/* A guarantor who has also mortgaged or pledged a thing has given two securities, and his limit is
 * that of the guarantee. LAW 担保解释#15 */
static bool counts_against_limit(const struct liable_party   *payer,
                                 const struct payment_target *paid)
{
    return !paid->is_outside_limit || payer->liability == LIABLE_COLLATERAL;
}

/* Returns what the party, and all who share his limit, have paid. Payments that the judgment has
 * already deducted do not count against the limit a second time. */
static int64_t paid_under_limit(const struct suit_in_history *suit,
                                const struct liable_party *party, struct date day)
{
    int64_t sum = 0;
    for (size_t i = 0; i < suit->judged.recoveries.n; i++) {
        const struct dated_sum     paid = suit->judged.recoveries.all[i];
        const struct liable_party *payer =
            find_liable_party(suit->part, loan_event_text_as_c_string(suit->judged.payers.all[i]));
        if (payer != NULL && operative_part_shares_limit(suit->part, party, payer) &&
            counts_against_limit(payer, &suit->judged.targets.all[i]) &&
            paid.day <= date_to_days(day))
            sum += paid.amount;
    }
    return sum;
}

/* Reduces the debt to what one party is liable for. */
static void limit_debt_to_party(const struct suit_in_history *suit, const char *party,
                                struct date day, struct loan_debt *d)
{
    const struct liable_party *own = find_liable_party(suit->part, party);
    if (own != NULL) {
        d->liability = own->liability;
        d->liability_cap = own->limit;
        d->liability_cap_left =
            own->limit - lesser_of(own->limit, paid_under_limit(suit, own, day));
    }
    if (is_spared_court_fee(suit->part, party)) { /* A confirmed balance may include the fee. */
        d->sums.total -= d->sums.balances[OWED_COURT_FEE];
        d->sums.balances[OWED_COURT_FEE] = 0;
        d->sums.overdue = lesser_of(d->sums.overdue, d->sums.total);
    }
    if (own != NULL && own->is_principal_limit) apply_principal_liability_cap(suit->part, d);
    if (d->liability == LIABLE_UNNAMED) d->basis = DEBT_UNKNOWN;
    int64_t room = d->liability <= LIABLE_NONE ? 0
                   : d->liability_cap > 0      ? d->liability_cap_left
                                               : INT64_MAX;
    d->sums.total = lesser_of(d->sums.total, room);
    d->sums.overdue = lesser_of(d->sums.overdue, room);
    d->sums.daily_increase = lesser_of(d->sums.daily_increase, room - d->sums.total);
    for (size_t pot = 0; pot < OWED_BALANCES; pot++) {
        d->sums.balances[pot] = lesser_of(d->sums.balances[pot], room);
        room -= d->sums.balances[pot];
    }
}

static void mark_debt_cleared(struct loan_debt *d, int32_t paid_on)
{
    d->sums = no_sums;
    d->sums.paid_on = paid_on;
    d->is_estimate = false;
    if (d->basis == DEBT_UNKNOWN) d->basis = DEBT_JUDGMENT;
}

/* Calculates the debt after the court has reported enforcement as complete (执行完毕). Interest
 * stops on that day. Money that the bank has not received stays owed until it arrives or a reviewer
 * confirms the shortfall. */
static enum gz_err calculate_debt_after_enforcement(const struct loan_history        *h,
                                                    struct debt_suit_and_party_filter scope,
                                                    struct debt_days at, struct loan_debt *d,
                                                    struct debt_calculation_steps *steps)
{
    const struct date day = at.day;
    const int32_t     ended =
        loan_event_days_since_1970(suit_enforcement_completed_event(h, scope.suit));
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, scope.suit);
    const struct operative_part  *part = suit->part;
    const struct debt_restart    *restart = restart_in_force(suit, day);
    int32_t                       last = (int32_t)lesser_of(days_since_1970_or_zero(day), ended);
    struct loan_debt              then;
    if (at.stopped_on == 0 || at.stopped_on > last) at.stopped_on = last;
    if (restart != NULL && restart->day > last) last = restart->day;
    at.day = date_of_days(last);
    TRY(calculate_judgment_debt(h, scope, at, &then, steps));
    d->sums = then.sums;
    d->sums.overdue = d->sums.daily_increase = 0;
    d->is_estimate = then.is_estimate;
    if (part != NULL) {
        POOL_EACH(one, suit->judged.terms.outlay_changes)
            if (one->amount < 0 && one->day > last && one->day <= date_to_days(day))
                debt_steps_append(steps, debt_step_return_outlays(
                                             &d->sums, (struct dated_sum){one->day, -one->amount}));
        POOL_EACH(paid, suit->judged.recoveries)
            if (paid->day > last && paid->day <= date_to_days(day))
                debt_steps_append(
                    steps, debt_step_deduct_payment(&d->sums, suit->judged.terms.allocation, paid));
        if (d->sums.total == 0 && !d->sums.lacks_late_penalty_figures) return GZ_OK;
    }
    d->is_enforced_with_shortfall = true;
    d->shortfall = d->sums.total;
    /* The debt counts as cleared once a reviewer has confirmed the amount that enforcement left
     * unpaid. For a suit drafted in this program, staff must also have entered the judgment's
     * orders. An old case may never get any. A balance may be newer than the confirmation, which
     * then covers no other amount. */
    const int64_t confirmed = money_fen(suit->difference.sum);
    const bool    is_confirmed =
        suit->difference.is_known && (part != NULL || suit->is_entered) &&
        (suit->judged.balance == NULL ? d->shortfall <= confirmed : d->shortfall == confirmed);
    if (is_confirmed) mark_debt_cleared(d, ended);
    return GZ_OK;
}

static enum gz_err calculate_decided_suit_debt(const struct loan_history        *h,
                                               struct debt_suit_and_party_filter scope,
                                               struct debt_days at, struct loan_debt *d)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, scope.suit);
    const struct loan_event      *end = suit_enforcement_completed_event(h, scope.suit);
    TRY(calculate_judgment_debt(h, scope, at, d, NULL));
    if (end != NULL && d->sums.paid_on == OWED_NEVER)
        TRY(calculate_debt_after_enforcement(h, scope, at, d, NULL));
    if (suit->part == NULL || scope.party == NULL) return GZ_OK;
    limit_debt_to_party(suit, scope.party, at.day, d);
    d->is_behind_collateral = suit->part->is_collateral_first &&
                              (d->liability == LIABLE_JOINT || d->liability == LIABLE_GENERAL) &&
                              loan_history_party_by_key(h, scope.party)->is_guarantor;
    return GZ_OK;
}

static enum gz_err list_debt_steps(const struct loan_history *h, const char *suit,
                                   struct debt_days at, struct debt_calculation_steps *out)
{
    const struct debt_suit_and_party_filter scope = {.suit = suit};
    struct loan_debt                        debt;
    TRY(calculate_judgment_debt(h, scope, at, &debt, out));
    if (suit_enforcement_completed_event(h, suit) != NULL && debt.sums.paid_on == OWED_NEVER) {
        debt_steps_fini(out);
        TRY(calculate_debt_after_enforcement(h, scope, at, &debt, out));
    }
    return pool_check_for_failed_allocation(&out->pool);
}

enum gz_err loan_debt_list_calculation_steps(const struct loan_history *h, const char *suit,
                                             struct date day, struct debt_calculation_steps *out)
{
    return list_debt_steps(h, suit, debt_days_under_stop(day, NULL), out);
}

enum gz_err stopped_debt_list_steps(const struct loan_history *h, const char *suit, struct date day,
                                    struct debt_calculation_steps *out)
{
    const struct debt_stop *stop = debt_stop_first(loan_history_suit_by_reference(h, suit), day);
    return list_debt_steps(h, suit, debt_days_under_stop(day, stop), out);
}

/* --- adding up the debt over a loan's notes and suits ----------------------------------------- */

static bool is_suit_decided(const struct loan_history *h, const struct suit_in_history *suit)
{
    return suit->is_end_unknown || suit_has_known_decision(h, suit->reference);
}

/* Whether a decision or a confirmed balance has replaced the contract's calculation. */
static bool has_own_debt(const struct loan_history *h, const struct suit_in_history *suit)
{
    return suit->part != NULL || is_suit_decided(h, suit);
}

/* Whether such a suit claims the note. If `earlier_suit` is given, only suits filed after it count.
 */
static bool is_note_in_own_debt(const struct loan_history *h, const char *note,
                                const struct suit_in_history *earlier_suit)
{
    POOL_EACH(suit, h->suits)
        if ((earlier_suit == NULL || suit > earlier_suit) && has_own_debt(h, suit) &&
            note_in_history_is_claimed(h, suit->reference, note))
            return true;
    return false;
}

bool loan_note_has_court_decision(const struct loan_history *h, const char *note)
{
    POOL_EACH(suit, h->suits)
        if (is_suit_decided(h, suit) && note_in_history_is_claimed(h, suit->reference, note))
            return true;
    return false;
}

/* Returns whether later suits have decided all of this suit's loan notes. Counting this suit too
 * would then count the debt twice. */
static bool is_superseded_by_later_suits(const struct loan_history    *h,
                                         const struct suit_in_history *suit)
{
    bool has_note = false;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit->reference, note->key)) continue;
        if (!is_note_in_own_debt(h, note->key, suit)) return false;
        has_note = true;
    }
    return has_note;
}

/* Adds the amounts of one suit or loan note to the total debt. *added_count counts the amounts
 * added so far. */
static void add_to_total_debt(struct loan_debt *total_debt, enum debt_basis basis,
                              struct judgment_debt sums, size_t *added_count)
{
    struct judgment_debt *to = &total_debt->sums;
    if ((*added_count)++ == 0) {
        total_debt->basis = basis;
        *to = sums;
        return;
    }
    if (basis != total_debt->basis)
        total_debt->basis =
            basis == DEBT_UNKNOWN || total_debt->basis == DEBT_UNKNOWN ? DEBT_UNKNOWN : DEBT_MIXED;
    for (size_t pot = 0; pot < OWED_BALANCES; pot++) to->balances[pot] += sums.balances[pot];
    to->total += sums.total;
    to->overdue += sums.overdue;
    to->daily_increase += sums.daily_increase;
    to->overpaid += sums.overpaid;
    to->lacks_late_penalty_figures |= sums.lacks_late_penalty_figures;
    if (sums.total > 0 && sums.pay_by < to->pay_by) to->pay_by = sums.pay_by;
    if (sums.paid_on > to->paid_on) to->paid_on = sums.paid_on;
}

static struct judgment_debt overdue_sums_to_debt(struct loan_sums overdue)
{
    struct judgment_debt sums = no_sums;
    sums.balances[OWED_PRINCIPAL] = overdue.principal;
    sums.balances[OWED_INTEREST] = overdue.interest;
    sums.balances[OWED_PENALTY] = overdue.penalty + overdue.compound;
    sums.total = sums.overdue = loan_sums_total(overdue);
    return sums;
}

bool loan_debt_suits_share_note(const struct loan_history *h, const char *suit,
                                const char *other_suit)
{
    POOL_EACH(note, h->notes)
        if (note_in_history_is_claimed(h, suit, note->key) &&
            note_in_history_is_claimed(h, other_suit, note->key))
            return true;
    return false;
}

static bool is_suit_pending(const struct loan_history *h, const struct suit_in_history *suit)
{
    return !is_suit_decided(h, suit) &&
           suit_last_event_of_kinds(h, suit->reference, ON(FILED)) != NULL &&
           suit_event_ending_without_judgment(h, suit->reference) == NULL;
}

const char *loan_newest_suit_reference(const struct loan_history *h)
{
    const char *decided = NULL, *pending = NULL;
    POOL_EACH(suit, h->suits) {
        if (judgment_remainder_is_all_left(suit)) continue;
        if (is_suit_decided(h, suit)) decided = suit->reference;
        if (is_suit_pending(h, suit)) pending = suit->reference;
    }
    return decided != NULL ? decided : pending;
}

/* Returns whether the decision in `suit` counts towards the debt under `scope_suit` (NULL: the
 * whole loan). If `scope_suit` has no decision of its own, decisions in other suits about the same
 * loan notes count. */
static bool decision_counts_towards_debt(const struct loan_history    *h,
                                         const struct suit_in_history *suit, const char *scope_suit)
{
    if (!has_own_debt(h, suit)) return false;
    if (scope_suit != NULL && has_own_debt(h, loan_history_suit_by_reference(h, scope_suit)))
        return strcmp(suit->reference, scope_suit) == 0;
    return !judgment_remainder_is_all_left(suit) && !is_superseded_by_later_suits(h, suit) &&
           (scope_suit == NULL || loan_debt_suits_share_note(h, scope_suit, suit->reference));
}

static void set_sold_and_written_off_flags(const struct loan_history *h, const char *suit,
                                           struct loan_debt *d)
{
    bool has_own = h->notes.whole.is_partly_sold;
    d->is_sold |= h->notes.whole.is_sold;
    d->is_written_off |= h->notes.whole.is_written_off;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit, note->key)) continue;
        d->is_sold |= note->is_sold;
        d->is_written_off |= note->is_written_off;
        has_own |= !note->is_sold;
    }
    d->is_all_sold = d->is_sold && !has_own;
}

/* Adds to the debt the arrears of the loan notes that have no judgment. A pending suit's costs are
 * included only while there are arrears, because no record shows whether the costs have been
 * paid. */
static void add_arrears_of_notes_without_judgment(const struct loan_history        *h,
                                                  struct debt_suit_and_party_filter scope,
                                                  struct date day, struct loan_debt *d,
                                                  size_t *added_count)
{
    struct loan_sums overdue = {0};
    bool             has_note = false;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, scope.suit, note->key) ||
            is_note_in_own_debt(h, note->key, NULL))
            continue;
        if (agreed_plan_has_settled_note(&h->plan, note->key, day)) d->is_plan_fulfilled = true;
        else overdue = loan_sums_add(overdue, note->overdue);
        has_note = true;
    }
    struct judgment_debt sums = overdue_sums_to_debt(overdue);
    if (!has_note || (*added_count > 0 && h->is_counted && sums.total == 0)) return;
    POOL_EACH(suit, h->suits)
        if (sums.total > 0 && is_suit_pending(h, suit) &&
            (scope.suit == NULL || loan_debt_suits_share_note(h, scope.suit, suit->reference)))
            sums.balances[OWED_COSTS] += suit->costs;
    sums.total = sums.overdue = sums.total + sums.balances[OWED_COSTS];
    add_to_total_debt(d, h->is_counted ? DEBT_CONTRACT : DEBT_UNKNOWN, sums, added_count);
    d->contract_debt = overdue;
    if (d->is_plan_fulfilled && sums.total == 0) return;
    d->has_unreliable_records = h->doubt[0] != 0;
    d->is_estimate |=
        days_since_1970_or_zero(day) != days_since_1970_or_zero(h->day) ||
        (scope.party != NULL && loan_history_party_by_key(h, scope.party)->is_guarantor);
}

static bool was_note_in_default_by(const struct loan_history *h, const char *note, int32_t day)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_MISSED && bytes_equal_c_string(e->note, note) &&
            loan_event_days_since_1970(e) <= day)
            return true;
    return false;
}

/* Clears the debt under a court's decision if the borrower has fulfilled an agreed repayment plan,
 * unless the court decided after the plan was fulfilled, or also on arrears outside the plan. */
static void clear_debt_if_plan_fulfilled(const struct loan_history *h, const char *suit,
                                         struct date day, struct loan_debt *d)
{
    const struct instalment_plan_status *plan = &h->plan.standing;
    if (plan->state != INSTALMENT_PLAN_FULFILLED) return;
    const struct date latest = suit_summarise_decision(h, suit).latest_on;
    const int32_t     decided_on = latest.year != 0 ? days_since_1970_or_zero(latest) : plan->since;
    if (plan->since > days_since_1970_or_zero(day) || decided_on > plan->since ||
        d->sums.paid_on <= plan->since)
        return;
    if (confirmed_balance_outlasts_plan(h, loan_history_suit_by_reference(h, suit), day)) return;
    /* An imported case may have no notes, and its 执行和解 then covers the whole debt. */
    const struct enforcement_agreement agreement =
        enforcement_agreement_of(h, loan_history_suit_by_reference(h, suit));
    bool is_covered = h->notes.n == 0 && enforcement_agreement_governs(h, &agreement);
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit, note->key)) continue;
        if (agreed_plan_has_settled_note(&h->plan, note->key, day)) is_covered = true;
        else if (loan_sums_total(note->overdue) > 0 &&
                 was_note_in_default_by(h, note->key, decided_on))
            return;
    }
    if (!is_covered) return;
    if (d->basis == DEBT_UNKNOWN) d->basis = DEBT_JUDGMENT;
    d->sums = (struct judgment_debt){.pay_by = d->sums.pay_by, .paid_on = plan->since};
    d->is_estimate = false;
    d->is_plan_fulfilled = true;
}

/* Returns whether a suit's enforcement was reported as complete (执行完毕) although no decision has
 * been reported for that suit. The debt is then still calculated from the contract. */
static bool was_enforced_without_reported_decision(const struct loan_history *h,
                                                   const char                *scope_suit)
{
    POOL_EACH(suit, h->suits)
        if ((scope_suit == NULL || strcmp(scope_suit, suit->reference) == 0) &&
            suit_enforcement_completed_event(h, suit->reference) != NULL &&
            is_suit_pending(h, suit))
            return true;
    return false;
}

enum debt_calculation_purpose { FOR_STATEMENT, FOR_DEMAND, FOR_COMPARISON /* ignores stops */ };

/* A stop does not concern a party whom the decision frees, or a demand after 执行完毕. */
static enum gz_err calculate_suit_debt_until_stop(const struct loan_history        *h,
                                                  struct debt_suit_and_party_filter scope,
                                                  struct date                       day,
                                                  enum debt_calculation_purpose     purpose,
                                                  struct loan_debt                 *d)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, scope.suit);
    const struct debt_stop       *stop = debt_stop_first(suit, day);
    if (purpose == FOR_COMPARISON ||
        (purpose == FOR_DEMAND && suit_enforcement_completed_event(h, scope.suit) != NULL))
        stop = NULL;
    TRY(calculate_decided_suit_debt(h, scope, debt_days_under_stop(day, stop), d));
    upgrade_mark_keep_paid(suit, day, d);
    if (purpose == FOR_DEMAND && loan_debt_awaits_enforcement_proceeds(d))
        mark_debt_cleared(d, OWED_NEVER);
    /* Only the orders show what a surety owes. */
    if (purpose == FOR_DEMAND && scope.party != NULL && suit->part != NULL &&
        suit->part->is_stand_in && d->liability != LIABLE_DEBTOR && d->sums.total > 0)
        d->basis = DEBT_UNKNOWN;
    clear_debt_if_plan_fulfilled(h, scope.suit, day, d);
    if (stop == NULL || (d->is_plan_fulfilled && debt_stop_all_spare_paid_debt(suit)) ||
        (d->liability == LIABLE_NONE && !suit_judgment_is_in_doubt(suit)))
        return GZ_OK;
    d->stop = stop;
    d->sums.paid_on = OWED_NEVER;
    d->sums.overpaid = d->shortfall = 0;
    d->is_plan_fulfilled = false;
    return GZ_OK;
}

static enum gz_err calculate_debt(const struct loan_history        *h,
                                  struct debt_suit_and_party_filter scope, struct date day,
                                  enum debt_calculation_purpose purpose, struct loan_debt *out)
{
    struct loan_debt debt = {.sums = no_sums};
    size_t           parts = 0;
    POOL_EACH(suit, h->suits) {
        if (!decision_counts_towards_debt(h, suit, scope.suit)) continue;
        const struct loan_debt before = debt;
        TRY(calculate_suit_debt_until_stop(
            h, (struct debt_suit_and_party_filter){suit->reference, scope.party}, day, purpose,
            &debt));
        if (before.stop != NULL) debt.stop = before.stop;
        if (parts == 0) parts++;
        else add_to_total_debt(&debt, before.basis, before.sums, &parts);
        debt.is_estimate |= before.is_estimate;
    }
    if (scope.suit == NULL || !has_own_debt(h, loan_history_suit_by_reference(h, scope.suit)))
        add_arrears_of_notes_without_judgment(h, scope, day, &debt, &parts);
    if (was_enforced_without_reported_decision(h, scope.suit)) {
        debt.is_enforced_with_shortfall = true;
        if (purpose == FOR_DEMAND) mark_debt_cleared(&debt, OWED_NEVER);
    }
    set_sold_and_written_off_flags(h, scope.suit, &debt);
    if (debt.basis == DEBT_UNKNOWN) debt.sums = no_sums;
    *out = debt;
    return GZ_OK;
}

enum gz_err stopped_debt_provisional(const struct loan_history        *h,
                                     struct debt_suit_and_party_filter scope, struct date day,
                                     struct loan_debt *out)
{
    return calculate_debt(h, scope, day, FOR_STATEMENT, out);
}

enum gz_err stopped_debt_demandable(const struct loan_history        *h,
                                    struct debt_suit_and_party_filter scope, struct date day,
                                    struct loan_debt *out)
{
    return calculate_debt(h, scope, day, FOR_DEMAND, out);
}

enum gz_err stopped_debt_ignoring_stops(const struct loan_history *h, const char *suit,
                                        struct date day, struct loan_debt *out)
{
    return calculate_debt(h, (struct debt_suit_and_party_filter){.suit = suit}, day, FOR_COMPARISON,
                          out);
}

static void withhold_stopped_sum(struct loan_debt *d)
{
    if (d->stop == NULL) return;
    d->basis = DEBT_UNKNOWN;
    d->sums = no_sums;
}

enum gz_err loan_debt_on_day(const struct loan_history *h, struct debt_suit_and_party_filter scope,
                             struct date day, struct loan_debt *out)
{
    TRY(stopped_debt_provisional(h, scope, day, out));
    withhold_stopped_sum(out);
    return GZ_OK;
}

enum gz_err loan_debt_demandable_from_debtor(const struct loan_history        *h,
                                             struct debt_suit_and_party_filter scope,
                                             struct date day, struct loan_debt *out)
{
    TRY(stopped_debt_demandable(h, scope, day, out));
    withhold_stopped_sum(out);
    return GZ_OK;
}

/* A fulfilled plan ends the debt under any rules, and leaves its own tasks. */
void upgrade_mark_keep_paid(const struct suit_in_history *suit, struct date day,
                            struct loan_debt *debt)
{
    const struct upgrade_mark *mark = &suit->upgrade;
    if (!upgrade_mark_is_paid(mark) || suit->part == NULL) return;
    if (days_since_1970_or_zero(day) < date_to_days(mark->paid_on)) return;
    if (mark->is_paid_by_plan && debt->sums.paid_on == OWED_NEVER) return;
    debt->sums = (struct judgment_debt){.pay_by = debt->sums.pay_by,
                                        .paid_on = days_since_1970_or_zero(mark->paid_on),
                                        .overpaid = mark->overpaid};
    debt->is_estimate = debt->is_delay_deferred = false;
    debt->is_enforced_with_shortfall &= suit->difference.is_known;
    debt->shortfall = debt->is_enforced_with_shortfall ? money_fen(suit->difference.sum) : 0;
}
