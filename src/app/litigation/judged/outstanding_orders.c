#include "app/litigation/judged/outstanding_orders.h"

#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/unpaid_bases.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/judged/open_priorities.h"
#include "base/wiped_buf.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/security_wording.h"

struct finder {
    const struct loan_history          *history;
    const struct judgment_debt_summary *debt;
    const struct property_list         *things;
    struct memory_pool                 *pool;
    struct outstanding_orders          *left;
};

/* --- whose a thing is ------------------------------------------------------------------------- */

static const struct outstanding_debtor *find_debtor(const struct finder *x, struct bytes name)
{
    const char *key = loan_history_find_party_key(x->history, name);
    POOL_EACH(one, x->left->debtors)
        if ((name.n > 0 && bytes_equal_c_string(name, one->party->label)) ||
            (key != NULL && strcmp(one->party->key, key) == 0))
            return one;
    return NULL;
}

/* Takes the next name from a list of owners. A firm's name may contain the separator. */
static bool take_owner(const struct finder *x, struct bytes *rest, struct bytes *owner)
{
    if (rest->n == 0 || find_debtor(x, *rest) == NULL)
        return security_wording_take_owner(rest, owner);
    *owner = *rest;
    rest->n = 0;
    return true;
}

static bool is_owner(const struct finder *x, const struct outstanding_debtor *debtor,
                     const char *owners)
{
    for (struct bytes rest = bytes_str(owners), owner; take_owner(x, &rest, &owner);)
        if (find_debtor(x, owner) == debtor) return true;
    return false;
}

static bool secures_loan(const struct finder *x, const struct property *row)
{
    return identifier_list_contains(row->secured_loans, bytes_str(x->history->id));
}

/* --- securities ------------------------------------------------------------------------------- */

static struct outstanding_security *security_of_row(const struct finder   *x,
                                                    const struct property *row)
{
    POOL_EACH(s, x->left->securities)
        if (s->row == row) return s;
    return NULL;
}

/* A complaint names a security only in words, which staff may have corrected since. */
enum likeness { SAME_NAME_AND_OWNERS, SAME_NAME, ONLY_ONE_OF_OWNERS, LIKENESSES };

static const struct property *find_row(const struct finder *x, const struct outstanding_security *s,
                                       enum likeness likeness)
{
    const struct property *found = NULL;
    POOL_EACH(e, x->things->entries) {
        if (e->act != PROPERTY_SECURITY || !case_property_is_own(x->history, e->loan)) continue;
        const struct property *row = property_by_id(x->things, e->thing);
        if (likeness != SAME_NAME && strcmp(e->owner, s->owner_names) != 0) continue;
        if (likeness == ONLY_ONE_OF_OWNERS && security_of_row(x, row) == NULL) {
            if (found != NULL) return NULL;
            found = row;
        }
        if (likeness == ONLY_ONE_OF_OWNERS || strcmp(e->name, s->name) != 0) continue;
        const struct outstanding_security *other = security_of_row(x, row);
        if (other == NULL || row->ids.n > 1) return row; /* Staff may have joined two items. */
    }
    return found;
}

/* The priority passes to the price. Part of a price may arrive first, so only staff can tell that
 * its rest has gone to fees or other creditors. LAW 民法典#410 */
static bool awaits_proceeds(const struct property_list *list, const struct property *row)
{
    int64_t price = 0;
    PROPERTY_EACH(m, list, measures, row) {
        if (!property_measure_is_sale(m) || date_is_known(m->lifted_on)) continue;
        if (property_measure_task(m).wants == TASK_MONEY) return true;
        price += m->price_fen;
    }
    return price > row->cash_fen;
}

static void add_securities(const struct finder *x)
{
    const struct filed_claim *claim = &x->debt->claim;
    for (size_t i = 0; i < claim->collateral.n; i++) {
        const struct outstanding_security s = {claim->collateral.all[i],
                                               claim->collateral_owners.all[i], .item = (int)i + 1};
        POOL_APPEND(x->pool, x->left->securities, &s);
    }
    for (enum likeness likeness = 0; likeness < LIKENESSES; likeness++)
        POOL_EACH(s, x->left->securities)
            if (s->row == NULL) s->row = find_row(x, s, likeness);
    POOL_EACH(row, x->things->rows) {
        const struct outstanding_security s = {row->name, row->owners, .row = row};
        if (secures_loan(x, row) && security_of_row(x, row) == NULL)
            POOL_APPEND(x->pool, x->left->securities, &s);
    }
    POOL_EACH(s, x->left->securities)
        if (s->row != NULL && property_is_gone(s->row))
            s->standing =
                awaits_proceeds(x->things, s->row) ? SECURITY_IS_PROCEEDS : SECURITY_IS_GONE;
}

enum verdict { MAY_BE_GRANTED, REFUSED, NOT_CLAIMED };

static enum verdict verdict_on(const struct judgment_debt_summary *d,
                               const struct outstanding_security  *s)
{
    const struct operative_part *p = d->operative_part;
    if (s->item == 0) return NOT_CLAIMED;
    if (open_priorities_include(&d->claim, p, s->item)) return MAY_BE_GRANTED;
    const bool is_granted = p->priorities.n > 0 ? operative_part_grants_priority(p, s->item)
                                                : !filed_claim_loses_priority(&d->claim, p);
    return is_granted ? MAY_BE_GRANTED : REFUSED;
}

/* Whoever is liable only with a thing answers with it even if it gives no priority, as an
 * unregistered mortgage does not. LAW 担保解释#46 */
static void assign_securities(const struct finder *x, const struct outstanding_debtor *debtor)
{
    const enum verdict last =
        debtor->named->judged.liability == LIABLE_COLLATERAL ? NOT_CLAIMED : MAY_BE_GRANTED;
    bool has_any = false;
    for (enum verdict verdict = 0; verdict <= last && !has_any; verdict++)
        POOL_EACH(s, x->left->securities) {
            if (verdict_on(x->debt, s) != verdict || !is_owner(x, debtor, s->owner_names)) continue;
            POOL_APPEND(x->pool, s->givers, &debtor);
            has_any = true;
        }
}

bool outstanding_security_is_from(const struct outstanding_security *s,
                                  const struct outstanding_debtor   *debtor)
{
    POOL_EACH(giver, s->givers)
        if (*giver == debtor) return true;
    return false;
}

static size_t count_securities(const struct finder *x, const struct outstanding_debtor *debtor,
                               enum security_standing most)
{
    size_t n = 0;
    POOL_EACH(s, x->left->securities)
        n += s->standing <= most && outstanding_security_is_from(s, debtor);
    return n;
}

static bool is_cleared(const struct outstanding_security *s)
{
    bool has_paid = false;
    POOL_EACH(giver, s->givers) {
        if (outstanding_debtor_owes(*giver)) return false;
        has_paid |= (*giver)->standing != DEBTOR_IS_FREED;
    }
    return has_paid;
}

/* --- people ----------------------------------------------------------------------------------- */

static void add_debtors(const struct finder *x)
{
    POOL_EACH(named, x->debt->liable) {
        const struct outstanding_debtor one = {
            loan_history_party_by_key(x->history, named->judged.key), .named = named};
        POOL_APPEND(x->pool, x->left->debtors, &one);
    }
    POOL_EACH(party, x->history->parties) {
        const struct outstanding_debtor one = {
            party, .standing = party->is_mistaken ? DEBTOR_IS_STRUCK_OUT : DEBTOR_IS_UNNAMED};
        bool is_named = false;
        POOL_EACH(named, x->debt->liable) is_named |= strcmp(named->judged.key, party->key) == 0;
        if (!is_named) POOL_APPEND(x->pool, x->left->debtors, &one);
    }
}

/* A guarantee and a mortgage of one person are two securities, and paying up the first leaves the
 * second. Staff say with a payment if the paper gives both one limit. LAW 担保解释#15 */
static bool has_security_beyond_limit(const struct finder             *x,
                                      const struct outstanding_debtor *debtor)
{
    const enum liability liability = debtor->named->judged.liability;
    if (liability != LIABLE_JOINT && liability != LIABLE_GENERAL) return false;
    POOL_EACH(paid, x->debt->suit->received_payments)
        if (paid->has_one_limit && find_debtor(x, bytes_str(paid->payer)) == debtor) return false;
    return count_securities(x, debtor, SECURITY_IS_PROCEEDS) > 0;
}

/* An owner answers with the thing alone, so he leaves with his last one. He stays if nobody has
 * said what he gave. LAW 民法典#394 */
static enum debtor_standing standing_of(const struct finder             *x,
                                        const struct outstanding_debtor *debtor)
{
    const struct judgment_debtor *named = debtor->named;
    const struct loan_debt       *whole = &x->debt->calculated;
    const bool has_paid_share = named->judged.liability != LIABLE_UNNAMED && whole->stop == NULL &&
                                named->sums.total == 0 && whole->sums.total > 0;
    if (named->judged.liability == LIABLE_NONE) return DEBTOR_IS_FREED;
    if (party_has_paid_liability_cap(named) || (has_paid_share && named->judged.is_principal_limit))
        return has_security_beyond_limit(x, debtor) ? DEBTOR_OWES_SECURITIES : DEBTOR_PAID_LIMIT;
    if (has_paid_share) return DEBTOR_PAID_SHARE;
    if (named->judged.liability != LIABLE_COLLATERAL) return DEBTOR_OWES;
    return count_securities(x, debtor, SECURITY_IS_PROCEEDS) > 0 ||
                   count_securities(x, debtor, SECURITY_IS_GONE) == 0
               ? DEBTOR_OWES_SECURITIES
               : DEBTOR_GAVE_SECURITIES;
}

static bool shares_limit_with_earlier(const struct finder *x, const struct outstanding_debtor *one)
{
    for (const struct outstanding_debtor *other = x->left->debtors.all; other < one; other++)
        if (other->is_respondent &&
            judgment_debt_summary_shares_limit(x->debt, one->named, other->named))
            return true;
    return false;
}

static int64_t overdue_from_respondents(const struct finder *x)
{
    const struct judgment_debt *whole = &x->debt->calculated.sums;
    bool                        has_fee = !x->debt->operative_part->is_fee_on_debtors_only;
    int64_t                     sum = 0;
    POOL_EACH(one, x->left->debtors) {
        if (!one->is_respondent) continue;
        has_fee |= one->named->judged.liability == LIABLE_DEBTOR;
        if (has_security_beyond_limit(x, one)) sum += whole->overdue;
        else if (!shares_limit_with_earlier(x, one)) sum += one->named->sums.overdue;
    }
    if (sum == 0 || sum > whole->overdue) sum = whole->overdue;
    const int64_t without_fee = whole->total - whole->balances[OWED_COURT_FEE];
    return !has_fee && sum > without_fee ? without_fee : sum;
}

/* --- leads ------------------------------------------------------------------------------------ */

static enum freeze_state state_of_freezes(const struct finder *x, const struct property *row)
{
    return property_freeze_state(property_main_freeze(x->things, row, x->debt->day), x->debt->day);
}

/* A court may have released a thing because it is exempt or another's, so that alone is no lead. */
static bool is_there_to_find(const struct finder *x, const struct property *row)
{
    if (property_is_gone(row) || (row->is_undescribed && !secures_loan(x, row))) return false;
    return state_of_freezes(x, row) != FREEZE_RELEASED || secures_loan(x, row) ||
           date_is_known(row->lead_on);
}

/* If no security of an owner is described, any of his things may be it. */
static bool answers_with(const struct finder *x, const struct outstanding_debtor *debtor,
                         const struct property *row)
{
    bool has_described = false;
    if (debtor->standing != DEBTOR_OWES_SECURITIES) return debtor->standing == DEBTOR_OWES;
    POOL_EACH(s, x->left->securities) {
        if (!outstanding_security_is_from(s, debtor)) continue;
        if (s->row == row) return true;
        has_described |= s->row == NULL || !s->row->is_undescribed;
    }
    return !has_described;
}

/* Whoever does not answer with the thing stands nowhere in the application. */
static enum gz_err judge_lead(const struct finder *x, struct outstanding_lead *lead)
{
    DEFER(wiped_buf_fini) struct buf names = {0};
    const struct property           *row = lead->row;
    bool                             has_others = false;
    for (struct bytes rest = bytes_str(row->owners), owner; take_owner(x, &rest, &owner);) {
        const struct outstanding_debtor *debtor = find_debtor(x, owner);
        if (debtor != NULL && answers_with(x, debtor, row)) {
            TRY(buf_add_str(&names, names.n > 0 ? SECURITY_OWNERS_SEPARATOR : ""));
            TRY(buf_add(&names, owner));
            continue;
        }
        has_others = true;
        if (debtor != NULL && debtor->standing != DEBTOR_IS_UNNAMED) lead->cleared = debtor;
    }
    if (names.n > 0 || !has_others)
        lead->standing = secures_loan(x, row) ? LEAD_IS_SECURITY : LEAD_STANDS;
    else if (lead->cleared != NULL) lead->standing = LEAD_IS_CLEARED;
    else if (state_of_freezes(x, row) == FREEZE_STANDS) lead->standing = LEAD_IS_FROZEN;
    TRY(buf_add_str(&names, has_others && names.n > 0 ? "与他人共有" : ""));
    lead->owners = pool_copy_string(x->pool, buf_bytes(&names));
    return GZ_OK;
}

static enum gz_err add_leads(const struct finder *x)
{
    POOL_EACH(row, x->things->rows) {
        struct outstanding_lead lead = {row, .standing = LEAD_OF_STRANGER};
        if (!is_there_to_find(x, row)) continue;
        TRY(judge_lead(x, &lead));
        POOL_APPEND(x->pool, x->left->leads, &lead);
    }
    return GZ_OK;
}

/* --- interest --------------------------------------------------------------------------------- */

static int64_t unpaid_of(const struct judgment_debt_summary *d, enum interest_base_kind kind)
{
    return d->calculated.sums
        .balances[kind == ACCRUES_ON_PRINCIPAL ? OWED_PRINCIPAL : OWED_INTEREST];
}

struct outstanding_run outstanding_run_of_period(const struct judgment_debt_summary *d,
                                                 const struct interest_period *period, int64_t base)
{
    const int32_t next = interest_period_next_day(d->operative_part->periods, period);
    return (struct outstanding_run){period->base_kind,
                                    base,
                                    period->from != 0 ? period->from
                                                      : d->suit->judged.terms.counted_until + 1,
                                    next == 0 ? 0 : next - 1,
                                    period->rate_text,
                                    period->source == RATE_IS_NAMED ? 0 : period->rate.fixed_rate};
}

static void add_run(const struct finder *x, struct outstanding_run run)
{
    const int32_t until = x->debt->calculated.interest_until;
    if (run.base <= 0 || (until != 0 && run.first > until)) return;
    if (run.base == unpaid_of(x->debt, run.base_kind)) run.base = INTEREST_BASE_UNPAID;
    POOL_APPEND(x->pool, x->left->runs, &run);
}

/* A balance's own base is repaid first. */
static int64_t unpaid_base_of_balance(const struct finder *x, const struct debt_restart *r,
                                      enum interest_base_kind kind)
{
    const bool has_own = kind == ACCRUES_ON_PRINCIPAL && r->base > 0;
    return unpaid_of(x->debt, kind) - (has_own ? r->balances[OWED_PRINCIPAL] - r->base : 0);
}

static enum gz_err add_runs_at_named_rate(const struct finder *x, const struct confirmed_balance *b)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct debt_restart       *r = &b->restart;
    if (r->compound_rate.fixed_rate != 0 || r->compound_rate.term != LPR_NONE)
        TRY(buf_add_all(&text, r->compound_rate.assumed_period, b->compound_text));
    const char *rates[] = {[ACCRUES_ON_PRINCIPAL] = b->rate_text,
                           [ACCRUES_ON_INTEREST] = pool_copy_string(x->pool, buf_bytes(&text))};
    for (enum interest_base_kind kind = 0; kind < COUNT_OF(rates); kind++)
        if (rates[kind][0] != 0)
            add_run(x, (struct outstanding_run){kind, unpaid_base_of_balance(x, r, kind),
                                                .rate_text = rates[kind]});
    return GZ_OK;
}

/* A balance that names only its base keeps the contract's rate of its day. The calculator then has
 * one row on the principal, and a second on the interest if that compounds. */
static enum gz_err add_runs_at_contracts_rate(const struct finder *x, const struct debt_restart *r)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    const struct suit_in_history                        *suit = x->debt->suit;
    const int64_t rate = continued_claim_penalty_rates(suit->judged.terms.contract, r->day).lowest;
    TRY(stopped_debt_list_steps(x->history, suit->reference, x->debt->day, &steps));
    for (enum interest_base_kind kind = 0; kind <= ACCRUES_ON_INTEREST; kind++)
        if (kind < steps.unpaid_bases.n)
            add_run(x,
                    (struct outstanding_run){kind, unpaid_base_of_balance(x, r, kind),
                                             .rate_text = "文书确定的利率", .filled_rate = rate});
    return GZ_OK;
}

static enum gz_err find_ordinary_interest(const struct finder *x)
{
    const struct judgment_debt_summary *d = x->debt;
    const struct confirmed_balance     *b = d->suit->judged.balance;
    const struct continued_claim       *contract = d->suit->judged.terms.contract;
    struct unpaid_bases                 bases;
    if (b != NULL && b->restart.interest == RESTART_WITHOUT_INTEREST) return GZ_OK;
    if (b != NULL && b->restart.interest == RESTART_AT_NAMED_RATE)
        return add_runs_at_named_rate(x, b);
    if (b != NULL && b->restart.base > 0 && contract != NULL)
        return add_runs_at_contracts_rate(x, &b->restart);
    if (contract != NULL && !contract->is_rate_fixed) {
        POOL_EACH(period, d->operative_part->periods)
            if (unpaid_of(d, period->base_kind) > 0) x->left->contract = contract;
        return GZ_OK;
    }
    TRY(unpaid_bases_list(x->history, d->suit->reference, d->day, x->pool, &bases));
    POOL_EACH(base, bases)
        if (base->row->base_kind == ACCRUES_ON_PRINCIPAL || outstanding_period_has_rate(base->row))
            add_run(x, outstanding_run_of_period(d, base->row, base->amount));
    return GZ_OK;
}

/* Both begin with the default, and run on even if all of them so far has been paid.
 * LAW 法释〔2014〕8号#1 */
static void find_interest_of_default(const struct finder *x)
{
    const struct judged_debt_inputs *judged = &x->debt->suit->judged;
    const struct judgment_debt      *sums = &x->debt->calculated.sums;
    const int64_t                   *owed = sums->balances;
    const bool                       has_delay =
        judged->balance != NULL ? judged->balance->restart.has_delay : judged->terms.has_delay;
    const int64_t fixed_penalty = owed[OWED_LATE_PENALTY] - sums->agreed_interest;
    x->left->bears_late_interest = x->debt->operative_part->late_rate[0] != 0 &&
                                   owed[OWED_PRINCIPAL] > 0 &&
                                   (sums->overdue > 0 || owed[OWED_LATE_PENALTY] > 0);
    x->left->bears_delay_interest =
        has_delay &&
        owed[OWED_PRINCIPAL] + owed[OWED_COSTS] + owed[OWED_DAMAGES] + fixed_penalty > 0 &&
        (sums->overdue > 0 || owed[OWED_DELAY_INTEREST] > 0);
}

/* --- the whole -------------------------------------------------------------------------------- */

enum gz_err outstanding_orders_find(const struct loan_history *h, struct judgment_debt_summary *d)
{
    struct outstanding_orders *left = pool_alloc(&d->pool, sizeof *left);
    const struct finder        x = {h, d, case_property_list(h), &d->pool, left};
    if (left == NULL) return GZ_MEMORY;
    add_debtors(&x);
    add_securities(&x);
    POOL_EACH(one, left->debtors) {
        if (one->named == NULL) continue;
        assign_securities(&x, one);
        one->standing = standing_of(&x, one);
        one->is_respondent = outstanding_debtor_owes(one) && one->named->ceased_on.year == 0;
        left->respondents_n += one->is_respondent;
    }
    POOL_EACH(s, left->securities)
        if (outstanding_security_is_left(s) && is_cleared(s)) s->standing = SECURITY_IS_CLEARED;
    left->overdue = overdue_from_respondents(&x);
    TRY(add_leads(&x));
    TRY(find_ordinary_interest(&x));
    find_interest_of_default(&x);
    d->left = left;
    return pool_check_for_failed_allocation(&d->pool);
}
