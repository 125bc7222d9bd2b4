#include "litigation/judged/judgment_debt.h"

#include <string.h>

#include "litigation/judged/contract_accounts.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/judged/debt_restart.h"
#include "litigation/judged/instalment_payments.h"
#include "litigation/judged/row_accounts.h"
#include "litigation/statutory_rates.h"

struct debt_calculation_state {
    const struct judgment_debt_terms *terms;
    struct judgment_debt              debt;
    int32_t                           all_due_on;   /* The whole debt is overdue after this day. */
    int32_t                           interest_day; /* interest has been counted up to this day */
    int32_t                    penalty_day; /* the late penalty has been counted up to this day */
    int64_t                    paid;        /* towards the instalments */
    int64_t                    fixed_late_penalty;
    struct row_accounts        on_principal, on_interest;
    struct row_account        *room_for_rows;
    int32_t                    first_missed_day; /* the first payment deadline that is not met */
    /* After a restart, `terms` points to restarted_terms. */
    size_t                     restarts_done;
    struct judgment_debt_terms restarted_terms;
    struct interest_stage      restarted_stages[2];
    size_t                     fee_changes_done, outlay_changes_done;
    /* The accounts rest while a balance has its own rate or base. */
    struct contract_accounts  *accounts;
    bool                       follows_contract;
    struct debt_calculation_steps *steps; /* receives the calculation's steps; may be NULL */
};

static int64_t lesser_of(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t sum_of_balances(const int64_t balances[OWED_BALANCES])
{
    int64_t sum = 0;
    for (size_t i = 0; i < OWED_BALANCES; i++) sum += balances[i];
    return sum;
}

/* A judged debt counts as more than 90 days overdue. LAW 民法典#561
 * LAW 法释〔2014〕8号#4: delay interest is paid last. */
static const enum judgment_debt_component payment_orders[][OWED_BALANCES] = {
    [ALLOCATION_561] = {OWED_COURT_FEE, OWED_COSTS, OWED_INTEREST, OWED_PENALTY, OWED_DAMAGES,
                        OWED_PRINCIPAL, OWED_LATE_PENALTY, OWED_DELAY_INTEREST, OWED_OUTLAYS},
    [ALLOCATION_PRINCIPAL_FIRST] = {OWED_PRINCIPAL, OWED_COURT_FEE, OWED_COSTS, OWED_INTEREST,
                                    OWED_PENALTY, OWED_DAMAGES, OWED_LATE_PENALTY,
                                    OWED_DELAY_INTEREST, OWED_OUTLAYS},
    [ALLOCATION_PRINCIPAL_FIRST_90] = {OWED_COURT_FEE, OWED_COSTS, OWED_PRINCIPAL, OWED_INTEREST,
                                       OWED_PENALTY, OWED_DAMAGES, OWED_LATE_PENALTY,
                                       OWED_DELAY_INTEREST, OWED_OUTLAYS}};

/* Pays at most `limit` of a balance out of *money, and returns how much. */
static int64_t pay_balance(int64_t *balance, int64_t limit, int64_t *money)
{
    const int64_t taken = lesser_of(lesser_of(*money, limit), *balance);
    *balance -= taken;
    *money -= taken;
    return taken;
}

static void pay_agreed_interest(struct judgment_debt *debt, int64_t *money)
{
    debt->agreed_interest -=
        pay_balance(&debt->balances[OWED_LATE_PENALTY], debt->agreed_interest, money);
}

/* Applies an amount to the balances in order, and returns what is left of it. */
static int64_t deduct_from_balances(struct judgment_debt              *debt,
                                    enum claim_payment_allocation_rule allocation, int64_t amount)
{
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        const enum judgment_debt_component component = payment_orders[allocation][i];
        (void)pay_balance(&debt->balances[component], amount, &amount);
        if (component == OWED_PENALTY) pay_agreed_interest(debt, &amount);
    }
    return amount;
}

/* --- calculating due dates and overdue amounts ------------------------------------------------ */

/* Whether an instalment counts as paid when it was paid at any time (PAID_AT_ANY_TIME), or only
 * when it was paid by its due day (PAID_BY_DUE_DAY). */
enum instalment_paid_criterion { PAID_AT_ANY_TIME, PAID_BY_DUE_DAY };
static int32_t first_unpaid_instalment_day(const struct judgment_debt_terms *t,
                                           const struct dated_sum *payments, size_t n,
                                           enum instalment_paid_criterion coverage)
{
    const struct instalment_plan_status s = instalment_plan_status_on_day(t, payments, n, 0, NULL);
    const int32_t day = coverage == PAID_BY_DUE_DAY ? s.first_missed_day : s.next_instalment.day;
    return day != 0 ? day : t->instalments[t->instalments_n - 1].day;
}

/* Returns the amount overdue on this day: the earlier instalments less the payments, or the whole
 * debt once it is all due. */
static int64_t amount_overdue_on_day(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    int64_t                           due = -w->paid;
    if (day > w->all_due_on) return sum_of_balances(w->debt.balances);
    for (size_t i = 0; i < t->instalments_n && t->instalments[i].day < day; i++)
        due += t->instalments[i].amount;
    return due > 0 ? due : 0;
}

/* --- calculating the interest on a judgment debt ---------------------------------------------- */

/* Limits a day to the eve of the bankruptcy, which stops interest (LAW 企业破产法#46). */
static int32_t cap_day_at_eve_of_bankruptcy(const struct judgment_debt_terms *t, int32_t day)
{
    return t->bankrupt_on != 0 && day >= t->bankrupt_on ? t->bankrupt_on - 1 : day;
}

/* Returns the unrounded interest for one period. Each day's rate is the period's fixed rate plus
 * that day's value of the floating rate. */
static exact unrounded_interest_of_period(const struct debt_calculation_state *w,
                                          struct debt_interest_period          term,
                                          const struct judgment_rate          *floating)
{
    debt_steps_add_interest_periods(w->steps, term, floating);
    return term.base * ((exact)term.rate * (term.last + 1 - term.first) +
                        judgment_rate_sum_of_daily_values(floating, term.first, term.last + 1));
}

/* Returns how much of this day's overdue amount is in the balance `component`, such as the
 * principal. */
static int64_t overdue_amount_of_component(const struct debt_calculation_state *w,
                                           enum judgment_debt_component component, int32_t day)
{
    struct judgment_debt rest = w->debt;
    rest.agreed_interest = 0; /* It is no part of an instalment. */
    (void)deduct_from_balances(&rest, w->terms->allocation, amount_overdue_on_day(w, day));
    return w->debt.balances[component] - rest.balances[component];
}

/* Returns the unrounded interest at `rate` on the overdue part of one component of the debt, such
 * as the principal. It covers the days after interest was last counted, up to `day`. */
static exact unrounded_interest_on_overdue_amount(const struct debt_calculation_state *w,
                                                  enum judgment_debt_component         component,
                                                  const struct judgment_rate *rate, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    exact                             sum = 0;
    int32_t                           from = w->interest_day;
    day = cap_day_at_eve_of_bankruptcy(t, day);
    for (size_t i = 0; from < day; i++) {
        int32_t to = i < t->instalments_n ? t->instalments[i].day : day;
        if (from < w->all_due_on && to > w->all_due_on) to = w->all_due_on;
        if (to > day) to = day;
        if (to <= from) continue;
        sum += unrounded_interest_of_period(
            w,
            (struct debt_interest_period){overdue_amount_of_component(w, component, to), 0,
                                          from + 1, to},
            rate);
        from = to;
    }
    return sum;
}

/* Returns the statutory interest for delayed payment of a judgment debt, from the day after
 * interest was last counted up to `day`. LAW 法释〔2014〕8号#1, 2, 3 */
static int64_t statutory_delay_interest_until(const struct debt_calculation_state *w, int32_t day)
{
    static const enum judgment_debt_component bases[] = {OWED_PRINCIPAL, OWED_COSTS, OWED_DAMAGES};
    const struct judgment_rate                daily = {.fixed_rate = LEGAL_DELAY_DAILY_PPM};
    exact                                     sum = 0;
    for (size_t i = 0; i < COUNT_OF(bases) && w->terms->has_delay; i++)
        if (w->debt.balances[bases[i]] > 0)
            sum += unrounded_interest_on_overdue_amount(w, bases[i], &daily, day);
    return (int64_t)divide_round_half_up(sum, PPM);
}

static int64_t round_interest_sum_to_fen(const struct judgment_debt_terms *t, exact sum)
{
    return (int64_t)divide_round_half_up(sum, (exact)RATE_WHOLE * t->day_base);
}

static int64_t late_payment_penalty_until(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    const int32_t                     end = cap_day_at_eve_of_bankruptcy(t, day - 1) + 1;
    if (t->late.from == 0)
        return round_interest_sum_to_fen(
            t, unrounded_interest_on_overdue_amount(w, OWED_PRINCIPAL, &t->late.rate, day));
    const struct debt_interest_period all = {w->debt.balances[OWED_PRINCIPAL], 0, w->penalty_day,
                                             end - 1};
    return round_interest_sum_to_fen(t, unrounded_interest_of_period(w, all, &t->late.rate));
}

/* Returns the rows' unrounded interest for the days from `first` to the eve of `end`, and adds it
 * to their accounts. */
static exact accrue_rows(const struct debt_calculation_state *w, struct row_accounts rows,
                         int32_t first, int32_t end)
{
    exact sum = 0;
    POOL_EACH(row, rows) {
        const int32_t from = row->stage->from > first ? row->stage->from : first;
        const int32_t to = row->until < end ? row->until : end;
        if (from >= to || row->base == 0) continue;
        const exact own = unrounded_interest_of_period(
            w, (struct debt_interest_period){row->base, 0, from, to - 1}, &row->stage->rate);
        row->interest += round_interest_sum_to_fen(w->terms, own);
        sum += own;
    }
    return sum;
}

static int64_t accrue_ordinary_interest(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    const int32_t                     from =
        w->interest_day > t->counted_until ? w->interest_day : t->counted_until + 1;
    int32_t end = cap_day_at_eve_of_bankruptcy(t, day - 1) + 1;
    if (t->interest_until != 0 && end > t->interest_until) end = t->interest_until + 1;
    const exact on_principal = accrue_rows(w, w->on_principal, from, end);
    return round_interest_sum_to_fen(t, on_principal + accrue_rows(w, w->on_interest, from, end));
}

static int64_t record_debt_calculation_step(const struct debt_calculation_state *w,
                                            enum debt_step_kind kind, int64_t amount)
{
    debt_steps_append(w->steps, (struct debt_calculation_step){kind, .amount = amount});
    return amount;
}

static void accrue_by_contract(const struct debt_calculation_state *w, int32_t day,
                               int64_t balances[OWED_BALANCES])
{
    const int64_t before = sum_of_balances(balances);
    contract_accounts_accrue(w->accounts, day, w->steps);
    contract_accounts_read(w->accounts, balances);
    debt_steps_end_interest_of_notes(w->steps, sum_of_balances(balances) - before);
}

static bool has_late_rate(const struct late_payment_penalty *late)
{
    return late->rate.fixed_rate != 0 || late->rate.term != LPR_NONE;
}

/* A settlement's interest may run from before the default, but nobody owed it until then. */
static int64_t agreed_interest_on_day(const struct debt_calculation_state *w, int32_t day)
{
    const int64_t interest = w->debt.balances[OWED_LATE_PENALTY] - w->fixed_late_penalty;
    return has_late_rate(&w->terms->late) && day > w->first_missed_day && interest > 0 ? interest
                                                                                       : 0;
}

/* Each kind of interest is counted on the balances from before all of them. */
static void accrue_interest_until_day(struct debt_calculation_state *w, int32_t day)
{
    const int32_t asked = day;
    int64_t       after[OWED_BALANCES];
    memcpy(after, w->debt.balances, sizeof after);
    if (w->follows_contract) accrue_by_contract(w, day, after);
    if (w->terms->stopped_on != 0 && day > w->terms->stopped_on) day = w->terms->stopped_on;
    if (!w->follows_contract)
        after[OWED_PENALTY] += record_debt_calculation_step(w, DEBT_STEP_ORDINARY_INTEREST,
                                                            accrue_ordinary_interest(w, day));
    after[OWED_DELAY_INTEREST] += record_debt_calculation_step(
        w, DEBT_STEP_DELAY_INTEREST, statutory_delay_interest_until(w, day));
    after[OWED_LATE_PENALTY] += record_debt_calculation_step(w, DEBT_STEP_ACCRUED_LATE_PENALTY,
                                                             late_payment_penalty_until(w, day));
    memcpy(w->debt.balances, after, sizeof after);
    w->debt.agreed_interest = agreed_interest_on_day(w, asked);
    if (day > w->interest_day) w->interest_day = day;
    if (day > w->penalty_day) w->penalty_day = day;
}

/* --- calculating the debt that remains after payments ----------------------------------------- */

static void deduct_money(struct judgment_debt *debt, enum claim_payment_allocation_rule allocation,
                         struct dated_sum money)
{
    debt->overpaid += deduct_from_balances(debt, allocation, money.amount);
    debt->total = sum_of_balances(debt->balances);
    if (debt->paid_on == OWED_NEVER && debt->total == 0 && !debt->lacks_late_penalty_figures)
        debt->paid_on = money.day;
}

static struct debt_calculation_step step_of_payment(const struct judgment_debt *before,
                                                    const struct judgment_debt *after,
                                                    const struct dated_sum     *payment)
{
    struct debt_calculation_step step = {DEBT_STEP_PAYMENT, .day = payment->day,
                                         .payment = payment};
    for (size_t i = 0; i < OWED_BALANCES; i++)
        step.split[i] = before->balances[i] - after->balances[i];
    step.amount = sum_of_balances(step.split);
    return step;
}

struct debt_calculation_step debt_step_deduct_payment(struct judgment_debt              *debt,
                                                      enum claim_payment_allocation_rule allocation,
                                                      const struct dated_sum            *payment)
{
    const struct judgment_debt before = *debt;
    deduct_money(debt, allocation, *payment);
    return step_of_payment(&before, debt, payment);
}

struct debt_calculation_step debt_step_return_outlays(struct judgment_debt *debt,
                                                      struct dated_sum      refund)
{
    int64_t      *open = &debt->balances[OWED_OUTLAYS];
    const int64_t taken = refund.amount < *open ? refund.amount : *open;
    *open -= taken;
    if (taken > 0) deduct_money(debt, ALLOCATION_561, (struct dated_sum){refund.day, 0});
    return (struct debt_calculation_step){DEBT_STEP_OUTLAY_CHANGE, -taken, .day = refund.day};
}

/* Pays what the order puts before a row's principal, or between that and the next row's. Interest
 * that belongs to no row goes with the first row only where interest precedes principal. */
static void pay_row(struct debt_calculation_state *w, struct row_account *row,
                    struct row_accounts rows, int64_t *money)
{
    const bool is_interest_first = w->terms->allocation == ALLOCATION_561;
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        const enum judgment_debt_component component = payment_orders[w->terms->allocation][i];
        int64_t                           *balance = &w->debt.balances[component];
        if (component == OWED_PRINCIPAL) {
            row->base -= pay_balance(balance, row->base, money);
        } else if (component == OWED_PENALTY) {
            const int64_t of_no_row = *balance - row_accounts_total_interest(rows);
            if (is_interest_first && of_no_row > 0) (void)pay_balance(balance, of_no_row, money);
            if (is_interest_first) pay_agreed_interest(&w->debt, money);
            row->interest -= pay_balance(balance, row->interest, money);
        } else if (component <= OWED_COSTS || (is_interest_first && component < OWED_PRINCIPAL)) {
            (void)pay_balance(balance, *money, money);
        }
    }
    if (*money > 0) row->base = row->interest = 0; /* Rounding may have left a fen. */
}

/* Returns what is left. */
static int64_t pay_rows(struct debt_calculation_state *w, struct row_accounts rows,
                        struct dated_sum money)
{
    for (struct row_account *row;
         money.amount > 0 && (row = row_accounts_dearest(rows, money.day)) != NULL;)
        pay_row(w, row, rows, &money.amount);
    return money.amount;
}

/* The notes know neither a settlement's interest, nor an order that puts the costs first and then
 * the principal on any day. Returns what is left. */
static int64_t pay_notes(struct debt_calculation_state *w, int64_t money,
                         const struct payment_target *target)
{
    const struct judgment_debt_terms *t = w->terms;
    int64_t                          *balances = w->debt.balances;
    if (t->allocation == ALLOCATION_561) {
        const int64_t ahead =
            lesser_of(money, balances[OWED_COURT_FEE] + balances[OWED_COSTS] +
                                 balances[OWED_INTEREST] + balances[OWED_PENALTY]);
        money -= ahead;
        pay_agreed_interest(&w->debt, &money);
        money += ahead;
    } else if (t->is_allocation_stated && t->allocation == ALLOCATION_PRINCIPAL_FIRST_90) {
        (void)pay_balance(&balances[OWED_COURT_FEE], money, &money);
        (void)pay_balance(&balances[OWED_COSTS], money, &money);
    }
    return contract_accounts_pay(w->accounts, money, target, balances);
}

static bool are_separate_debts(const struct debt_calculation_state *w, struct row_accounts rows)
{
    if (w->follows_contract || rows.n == 0) return false;
    return rows.n > 1 ||
           (rows.all->stage->base >= 0 && rows.all->base < w->debt.balances[OWED_PRINCIPAL]);
}

/* What goes to a settlement's interest meets no instalment. */
static void divide_money(struct debt_calculation_state *w, struct dated_sum money,
                         const struct payment_target *target)
{
    const struct judgment_debt before = w->debt;
    const struct row_accounts  rows = row_accounts_of_day(w->on_principal, money.day);
    const bool                 is_by_rows = are_separate_debts(w, rows);
    if (w->follows_contract) money.amount = pay_notes(w, money.amount, target);
    if (is_by_rows) money.amount = pay_rows(w, rows, money);
    deduct_money(&w->debt, w->terms->allocation, money);
    w->paid -= before.agreed_interest - w->debt.agreed_interest;

    struct row_accounts others = w->on_principal;
    if (is_by_rows)
        others = (struct row_accounts){rows.all + rows.n,
                                       others.n - (size_t)(rows.all + rows.n - others.all)};
    row_accounts_lower(others, before.balances[OWED_PRINCIPAL] - w->debt.balances[OWED_PRINCIPAL],
                       money.day);
    row_accounts_lower(w->on_interest,
                       before.balances[OWED_INTEREST] - w->debt.balances[OWED_INTEREST], money.day);
}

static void accrue_and_deduct_payment(struct debt_calculation_state *w,
                                      const struct dated_sum        *payment,
                                      const struct payment_target   *target)
{
    const bool       is_for_costs = target != NULL && target->is_for_costs;
    struct dated_sum rest = *payment;
    /* A payment that leaves the judged sums alone must not round their interest. */
    if (rest.amount > (is_for_costs ? w->debt.balances[OWED_OUTLAYS] : 0))
        accrue_interest_until_day(w, payment->day);
    const struct judgment_debt before = w->debt;
    if (is_for_costs) rest.amount += debt_step_return_outlays(&w->debt, rest).amount;
    if (rest.amount > 0) divide_money(w, rest, target);
    debt_steps_append(w->steps, step_of_payment(&before, &w->debt, payment));
    w->paid += rest.amount;
}

/* Money that the debtors have paid in excess covers a fee that joins their debt later. */
static void raise_fee(struct debt_calculation_state *w, enum judgment_debt_component component,
                      struct dated_sum change)
{
    const enum debt_step_kind kind =
        component == OWED_OUTLAYS ? DEBT_STEP_OUTLAY_CHANGE : DEBT_STEP_FEE_CHANGE;
    const int64_t covered = change.amount < w->debt.overpaid ? change.amount : w->debt.overpaid;
    w->debt.overpaid -= covered;
    w->debt.balances[component] += change.amount - covered;
    if (covered < change.amount) w->debt.paid_on = OWED_NEVER;
    debt_steps_append(
        w->steps, (struct debt_calculation_step){kind, change.amount - covered, .day = change.day});
}

static void lower_fee(struct debt_calculation_state *w, struct dated_sum refund)
{
    accrue_interest_until_day(w, refund.day);
    const struct judgment_debt before = w->debt;
    int64_t                   *fee = &w->debt.balances[OWED_COURT_FEE];
    const int64_t              off_fee = refund.amount < *fee ? refund.amount : *fee;
    *fee -= off_fee;
    divide_money(w, (struct dated_sum){refund.day, refund.amount - off_fee}, NULL);
    struct debt_calculation_step step = step_of_payment(&before, &w->debt, &refund);
    step.kind = DEBT_STEP_FEE_CHANGE;
    step.amount = -step.amount;
    step.payment = NULL;
    debt_steps_append(w->steps, step);
    w->paid += refund.amount;
}

/* If the debtors have already paid the outlay, their money now counts for the rest. */
static void lower_outlays(struct debt_calculation_state *w, struct dated_sum refund)
{
    const struct debt_calculation_step step = debt_step_return_outlays(&w->debt, refund);
    debt_steps_append(w->steps, step);
    refund.amount += step.amount;
    if (refund.amount > 0) lower_fee(w, refund);
}

/* Returns the day of a list's next change, or OWED_NEVER. */
static int32_t day_of_next_change(struct dated_sums changes, size_t done)
{
    return done < changes.n ? changes.all[done].day : OWED_NEVER;
}

static void change_fee_until_day(struct debt_calculation_state *w, int32_t day)
{
    const struct dated_sums fee = w->terms->fee_changes, outlays = w->terms->outlay_changes;
    for (;;) {
        const int32_t of_fee = day_of_next_change(fee, w->fee_changes_done);
        const int32_t of_outlays = day_of_next_change(outlays, w->outlay_changes_done);
        const bool    is_fee = of_fee < of_outlays;
        const int32_t next = is_fee ? of_fee : of_outlays;
        if (next > day || next == OWED_NEVER) return;
        const struct dated_sum change =
            is_fee ? fee.all[w->fee_changes_done++] : outlays.all[w->outlay_changes_done++];
        if (change.amount >= 0) raise_fee(w, is_fee ? OWED_COURT_FEE : OWED_OUTLAYS, change);
        else if (is_fee) lower_fee(w, (struct dated_sum){change.day, -change.amount});
        else lower_outlays(w, (struct dated_sum){change.day, -change.amount});
    }
}

/* --- the rows of the part's own periods ------------------------------------------------------- */

static void open_rows(struct debt_calculation_state *w, const int64_t whole[OWED_BALANCES],
                      int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    w->on_principal = row_accounts_open(t->on_principal, whole[OWED_PRINCIPAL], w->room_for_rows);
    w->on_interest = row_accounts_open(t->on_interest, whole[OWED_INTEREST],
                                       w->room_for_rows + t->on_principal.n);
    row_accounts_limit(w->on_interest, whole[OWED_INTEREST], day);
}

/* What a balance lacks of the award has lowered the rows as a payment would have, unless the
 * balance says how much principal bears interest. No base that the paper names rises. */
static void restart_rows(struct debt_calculation_state *w, const int64_t awarded[OWED_BALANCES],
                         const struct debt_restart *r)
{
    int64_t whole[OWED_BALANCES];
    for (size_t i = 0; i < OWED_BALANCES; i++)
        whole[i] = awarded[i] > r->balances[i] ? awarded[i] : r->balances[i];
    open_rows(w, whole, r->day);
    if (r->base == 0)
        row_accounts_lower(w->on_principal, whole[OWED_PRINCIPAL] - r->balances[OWED_PRINCIPAL],
                           r->day);
    row_accounts_limit(w->on_principal, r->base > 0 ? r->base : r->balances[OWED_PRINCIPAL],
                       r->day);
    row_accounts_lower(w->on_interest, whole[OWED_INTEREST] - r->balances[OWED_INTEREST], r->day);
}

/* A payment may have named its note, so the notes say what is left at each of the last rates. */
static void list_unpaid_bases(const struct debt_calculation_state *w, struct row_accounts rows,
                              enum judgment_debt_component component)
{
    POOL_EACH(row, rows) {
        const struct interest_stage *stage = row->stage;
        if (w->follows_contract && row->until == OWED_NEVER) {
            row->base =
                contract_accounts_base_at_rate(w->accounts, component, stage->rate.fixed_rate);
            for (const struct row_account *other = rows.all; other < row; other++)
                if (other->until == OWED_NEVER &&
                    other->stage->rate.fixed_rate == stage->rate.fixed_rate)
                    row->base -= other->base;
            if (stage->base >= 0) row->base = lesser_of(row->base, stage->base);
        }
        POOL_APPEND(&w->steps->pool, w->steps->unpaid_bases, &row->base);
    }
}

/* --- confirmed balances ----------------------------------------------------------------------- */

/* A balance that names only its base keeps the contract's rate. Staff must name a rate if the notes
 * have several, so the lowest serves only while the sum is stopped. */
static void restart_contract(struct debt_calculation_state *w, const struct debt_restart *r)
{
    const struct continued_claim *claim = w->accounts->claim;
    w->follows_contract = r->interest == RESTART_AS_JUDGED && r->base == 0;
    if (r->interest != RESTART_AS_JUDGED) return;
    if (w->follows_contract) {
        contract_accounts_accrue(w->accounts, r->day, NULL);
        contract_accounts_rebook(w->accounts, w->debt.balances);
        contract_accounts_read(w->accounts, w->debt.balances);
        return;
    }
    const struct interest_stage stage = {
        .base = -1, .rate.fixed_rate = continued_claim_penalty_rates(claim, r->day).lowest};
    const bool compounds = claim->has_compound && claim->ceiling == 0 &&
                           claim->notes.all->terms.compound_mode != COMPOUND_NONE;
    w->restarted_stages[0] = stage;
    w->restarted_terms.on_principal = (struct interest_stages){w->restarted_stages, 1};
    w->restarted_terms.on_interest = (struct interest_stages){w->restarted_stages, compounds};
}

static void restart_terms(struct debt_calculation_state    *w,
                          const struct judgment_debt_terms *judged, const struct debt_restart *r)
{
    struct judgment_debt_terms *t = &w->restarted_terms;
    *t = *judged;
    w->terms = t;
    memcpy(t->awarded, r->balances, sizeof t->awarded);
    t->has_delay = r->has_delay;
    if (r->interest == RESTART_AS_JUDGED) return;
    t->interest_until = 0;
    t->counted_until = r->day - 1;
    w->restarted_stages[0] = (struct interest_stage){.base = -1, .rate = r->rate};
    w->restarted_stages[1] = (struct interest_stage){.base = -1, .rate = r->compound_rate};
    t->on_principal = (struct interest_stages){&w->restarted_stages[0], 1};
    t->on_interest = (struct interest_stages){&w->restarted_stages[1], 1};
}

/* A balance cannot contain the penalty for a deadline that was missed only afterwards. */
static bool outlasts_restart(const struct debt_calculation_state *w, const struct debt_restart *r,
                             size_t component)
{
    if (component == OWED_DELAY_INTEREST) return r->delay_sum == RESTART_DELAY_AS_COUNTED;
    return component == OWED_LATE_PENALTY && w->first_missed_day >= r->day &&
           r->balances[component] == 0;
}

/* Replaces the debt with each confirmed balance up to `day`. */
static void restart_until_day(struct debt_calculation_state *w, const struct judgment_debt_terms *t,
                              int32_t day)
{
    while (w->restarts_done < t->restarts.n && t->restarts.all[w->restarts_done].day <= day) {
        const struct debt_restart   *r = &t->restarts.all[w->restarts_done++];
        struct debt_calculation_step step = {DEBT_STEP_RESTART, .day = r->day};
        change_fee_until_day(w, r->day);
        accrue_interest_until_day(w, r->day);
        if (r->delay_sum == RESTART_DELAY_AS_COUNTED)
            step.kept_delay_interest = w->debt.balances[OWED_DELAY_INTEREST];
        for (size_t i = 0; i < OWED_BALANCES; i++) {
            const bool stays = outlasts_restart(w, r, i);
            step.split[i] = stays ? 0 : r->balances[i] - w->debt.balances[i];
            w->debt.balances[i] += step.split[i];
        }
        step.amount = sum_of_balances(step.split);
        debt_steps_append(w->steps, step);
        w->paid += r->credited;
        w->debt.overpaid = 0;
        if (sum_of_balances(w->debt.balances) > 0) w->debt.paid_on = OWED_NEVER;
        else if (w->debt.paid_on == OWED_NEVER) w->debt.paid_on = r->day;
        restart_terms(w, t, r);
        if (t->contract != NULL) restart_contract(w, r);
        restart_rows(w, t->awarded, r);
        w->fixed_late_penalty =
            lesser_of(w->fixed_late_penalty, w->debt.balances[OWED_LATE_PENALTY]);
    }
}

/* --- the whole calculation -------------------------------------------------------------------- */

static int32_t first_deadline_not_met(const struct judgment_debt_terms *t,
                                      const struct dated_sum *payments, size_t n)
{
    return t->instalments_n > 0 ? first_unpaid_instalment_day(t, payments, n, PAID_BY_DUE_DAY)
                                : t->pay_by;
}

/* Returns the first day without ordinary interest, or 0 if it runs on. */
static int32_t end_of_ordinary_interest(const struct judgment_debt_terms *t)
{
    const int32_t ends[] = {t->bankrupt_on, t->stopped_on,
                            t->interest_until == 0 ? 0 : t->interest_until + 1};
    int32_t       first = 0;
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (ends[i] != 0 && (first == 0 || ends[i] < first)) first = ends[i];
    return first;
}

static enum gz_err open_contract(struct debt_calculation_state *w, size_t payments_n, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    const int64_t                     awarded = sum_of_balances(w->debt.balances);
    TRY(contract_accounts_open(w->accounts, t->contract,
                               (struct contract_horizon){day, end_of_ordinary_interest(t),
                                                         payments_n + t->restarts.n +
                                                             t->fee_changes.n +
                                                             t->outlay_changes.n}));
    w->follows_contract = true;
    if (t->is_allocation_stated)
        contract_accounts_set_allocation(w->accounts, t->allocation == ALLOCATION_561
                                                          ? ALLOCATION_561
                                                          : ALLOCATION_PRINCIPAL_FIRST);
    contract_accounts_read(w->accounts, w->debt.balances);
    (void)record_debt_calculation_step(w, DEBT_STEP_WHOLE_MONTH,
                                       sum_of_balances(w->debt.balances) - awarded);
    return GZ_OK;
}

static void set_days_of_instalments(struct debt_calculation_state *w, struct dated_sums paid)
{
    const struct judgment_debt_terms *t = w->terms;
    if (t->instalments_n > 0) {
        w->debt.pay_by = first_unpaid_instalment_day(
            t, paid.all, paid.n, t->is_accelerated ? PAID_BY_DUE_DAY : PAID_AT_ANY_TIME);
        w->all_due_on =
            t->is_accelerated ? w->debt.pay_by : t->instalments[t->instalments_n - 1].day;
    }
    if (t->restarts.n > 0 || has_late_rate(&t->late))
        w->first_missed_day = first_deadline_not_met(t, paid.all, paid.n);
}

static void sum_up_debt(struct debt_calculation_state *w, const struct judgment_debt_terms *t,
                        int32_t day)
{
    struct judgment_debt *debt = &w->debt;
    debt->total = sum_of_balances(debt->balances);
    debt->overdue = amount_overdue_on_day(w, day);
    if (day <= w->all_due_on)
        debt->overdue += debt->balances[OWED_LATE_PENALTY] + debt->balances[OWED_DELAY_INTEREST] +
                         debt->balances[OWED_OUTLAYS];
    if (debt->overdue > debt->total) debt->overdue = debt->total;
    debt->lacks_late_penalty_figures =
        t->late.lacks_figures &&
        (w->restarts_done == 0 || t->restarts.all[w->restarts_done - 1].day <= w->first_missed_day);
    if (w->steps != NULL) {
        w->steps->unpaid_bases.n = 0;
        list_unpaid_bases(w, w->on_principal, OWED_PRINCIPAL);
        list_unpaid_bases(w, w->on_interest, OWED_INTEREST);
    }
    if (t->stopped_on != 0) return;
    w->steps = NULL;
    debt->daily_increase =
        statutory_delay_interest_until(w, day + 1) + late_payment_penalty_until(w, day + 1);
    if (!w->follows_contract) debt->daily_increase += accrue_ordinary_interest(w, day + 1);
    else if (day > t->counted_until)
        debt->daily_increase += contract_accounts_daily_interest(w->accounts);
}

/* Applies the payments in order and gives the judgment debt on `day`, including any agreed penalty
 * for late payment. Do not pass payments that the judgment has already deducted. */
static enum gz_err count_debt_after_payments(const struct judgment_debt_terms *t,
                                             struct targeted_payments payments, int32_t day,
                                             struct debt_calculation_steps *steps,
                                             struct judgment_debt          *out)
{
    DEFER(contract_accounts_fini) struct contract_accounts accounts = {0};
    DEFER(pool_fini) struct memory_pool                    pool = {0};
    struct dated_sums                                      paid = payments.sums;

    struct debt_calculation_state w = {.terms = t,
                                       .steps = steps,
                                       .fixed_late_penalty = t->late.fixed_amount,
                                       .accounts = &accounts,
                                       .debt = {.pay_by = t->pay_by, .paid_on = OWED_NEVER},
                                       .all_due_on = t->pay_by,
                                       .interest_day = t->counted_until,
                                       .penalty_day = t->late.from};
    if (t->deducted_until < w.interest_day) w.interest_day = t->deducted_until;
    while (paid.n > 0 && paid.all[paid.n - 1].day > day) paid.n--;
    memcpy(w.debt.balances, t->awarded, sizeof w.debt.balances);
    const size_t rows_max = t->on_principal.n + t->on_interest.n + COUNT_OF(w.restarted_stages);
    w.room_for_rows = pool_alloc(&pool, rows_max * sizeof *w.room_for_rows);
    if (w.room_for_rows == NULL) return GZ_MEMORY;
    open_rows(&w, t->awarded, 0);
    if (t->contract != NULL) TRY(open_contract(&w, paid.n, day));
    w.debt.balances[OWED_LATE_PENALTY] +=
        record_debt_calculation_step(&w, DEBT_STEP_FIXED_LATE_PENALTY, t->late.fixed_amount);
    set_days_of_instalments(
        &w, instalment_payments_list(t, (struct targeted_payments){paid, payments.targets}, &pool));
    TRY(pool_check_for_failed_allocation(&pool));
    for (size_t i = 0; i < paid.n; i++) {
        restart_until_day(&w, t, paid.all[i].day - 1);
        change_fee_until_day(&w, paid.all[i].day);
        accrue_and_deduct_payment(&w, &paid.all[i],
                                  payments.targets == NULL ? NULL : &payments.targets[i]);
    }
    restart_until_day(&w, t, day);
    change_fee_until_day(&w, day);
    accrue_interest_until_day(&w, day);
    sum_up_debt(&w, t, day);
    *out = w.debt;
    return GZ_OK;
}

static bool has_late_penalty(const struct late_payment_penalty *late)
{
    return late->fixed_amount != 0 || has_late_rate(late) || late->lacks_figures;
}

enum gz_err judgment_debt_calculate(const struct judgment_debt_terms *terms,
                                    struct targeted_payments payments, int32_t day,
                                    struct debt_calculation_steps *steps, struct judgment_debt *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct judgment_debt_terms          t = *terms;
    struct judgment_debt                on_deadline = {0};
    while (t.restarts.n > 0 && t.restarts.all[t.restarts.n - 1].day > day) t.restarts.n--;
    if (t.pay_by == OWED_NEVER) t.instalments_n = 0;
    const struct dated_sums paid = instalment_payments_list(&t, payments, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    /* A settlement's penalty is owed once a deadline has passed without the amount due. */
    const int32_t deadline = first_deadline_not_met(&t, paid.all, paid.n);
    t.late = (struct late_payment_penalty){0};
    if (has_late_penalty(&terms->late) && deadline < day)
        TRY(count_debt_after_payments(&t, payments, deadline, NULL, &on_deadline));
    if (on_deadline.total > on_deadline.balances[OWED_OUTLAYS]) t.late = terms->late;
    TRY(count_debt_after_payments(&t, payments, day, steps, out));
    if (out->lacks_late_penalty_figures) out->paid_on = OWED_NEVER;
    return GZ_OK;
}
