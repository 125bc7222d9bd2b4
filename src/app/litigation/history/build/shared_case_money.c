#include "app/litigation/history/build/shared_case_money.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/settle/judgments.h"
#include "app/litigation/history/settle/property_money.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/debt_restart.h"
#include "litigation/judged/payment_division.h"
#include "litigation/statutory_rates.h"

/* LAW 法释〔2014〕8号#1: 1.75 in ten thousand a day, by 360 days. */
#define DELAY_YEARLY_RATE (LEGAL_DELAY_DAILY_PPM * (RATE_WHOLE / PPM) * 360)

enum { ROUNDING_FEN_MAX = 100 };

struct loan_in_division {
    struct case_loan          *loan;
    struct identifier_list     records;      /* of the payments that were recorded on this loan */
    int32_t                    stopped_from; /* OWED_NEVER if its own sum is not stopped */
    /* The rest is about the payment that is being divided. */
    const struct liable_party *payer;
    bool                       is_unknown; /* what the loan owed on that day */
    int64_t                    kept_share; /* of a loan that was paid before an upgrade */
    bool may_be_due; /* It counts as not due only because its last day for payment is unknown. */
};
struct case_division {
    struct loan_in_division *all;
    size_t                   n;
    struct competing_debt   *debts;   /* one for each loan */
    struct dated_sums        divided; /* the payments that no payer has named for a loan */
    struct memory_pool      *pool;
};

/* --- gathering the case's money --------------------------------------------------------------- */

static void add_booked_part(struct received_payment_list *repayments, struct received_payment part,
                            struct memory_pool *pool)
{
    POOL_EACH(m, *repayments) {
        if (strcmp(m->record, part.record) != 0) continue;
        m->amount += part.amount;
        return;
    }
    received_payment_list_insert(repayments, part, pool);
}

/* A transfer that was entered on one loan may be booked on another, so each loan's own pairing is
 * undone, and all money is paired together. The loans' answers and marks all apply to that. */
static struct received_payment_list gather_payments(struct case_division *x)
{
    struct received_payment_list transfers = {0}, repayments = {0};
    struct suit_in_history       whole = {0};
    POOL_EACH(one, *x) {
        POOL_EACH(e, one->loan->suit->entries) POOL_APPEND(x->pool, whole.entries, e);
        POOL_EACH(m, one->loan->suit->upgrade.payments)
            POOL_APPEND(x->pool, whole.upgrade.payments, m);
        one->records = (struct identifier_list){0};
        POOL_EACH(own, one->loan->suit->received_payments) {
            struct received_payment m = *own;
            struct bytes            record = bytes_str(m.record);
            POOL_APPEND(x->pool, one->records, &record);
            POOL_EACH(part, own->matching_repayments) {
                record = bytes_str(part->record);
                POOL_APPEND(x->pool, one->records, &record);
                add_booked_part(&repayments, *part, x->pool);
            }
            m.matching_repayments = m.doubtful_repayments = (struct received_payment_list){0};
            m.booked_on = (struct date){0};
            if (m.is_staff_entered_transfer) received_payment_list_insert(&transfers, m, x->pool);
            else add_booked_part(&repayments, m, x->pool);
        }
    }
    return received_payment_list_merge(&whole, transfers, repayments, x->pool);
}

/* Takes the loan's money away, and with it all that its history has concluded from that money. */
static void reset_worksheet(struct loan_in_division *one)
{
    struct suit_in_history *suit = one->loan->suit;
    one->stopped_from = OWED_NEVER;
    POOL_EACH(stop, suit->judged.stops)
        if (stop->cause != STOP_SAME_MONEY && stop->cause != STOP_SALE_UNRULED &&
            !debt_stop_is_answered(suit, stop) &&
            days_since_1970_or_zero(stop->since) < one->stopped_from)
            one->stopped_from = days_since_1970_or_zero(stop->since);
    suit->judged.stops = (struct debt_stops){0};
    suit->judged.recoveries = (struct dated_sums){0};
    suit->judged.payers = (struct identifier_list){0};
    suit->judged.targets = (struct payment_targets){0};
    suit->difference.is_known = false;
}

/* Whether the payment still has as much as the loans that were paid before an upgrade got of it. */
static bool covers_marked_shares(const struct case_division  *x,
                                 struct received_payment_list payments, const char *record)
{
    int64_t rest = 0;
    POOL_EACH(m, payments)
        if (strcmp(m->record, record) == 0) rest += m->amount;
    POOL_EACH(one, *x) rest -= upgrade_mark_share(&one->loan->suit->upgrade, record);
    return rest >= 0;
}

/* A loan's own records do not show a reversal on another loan. Returns whether a mark has ended. */
static bool end_marks_of_reversed_money(const struct case_division  *x,
                                        struct received_payment_list payments)
{
    bool has_ended = false;
    POOL_EACH(one, *x)
        POOL_EACH(m, one->loan->suit->upgrade.payments)
            if (m->share > 0 && !covers_marked_shares(x, payments, m->record))
                has_ended = one->loan->has_lost_mark = true;
    POOL_EACH(one, *x)
        if (one->loan->has_lost_mark) one->loan->suit->upgrade = (struct upgrade_mark){0};
    return has_ended;
}

/* --- what each loan owed when a payment came -------------------------------------------------- */

static const struct liable_party *find_liable(const struct case_loan        *loan,
                                              const struct party_in_history *sought)
{
    if (loan->suit->part == NULL) return NULL;
    POOL_EACH(p, loan->suit->part->liable)
        if (p->liability > LIABLE_NONE &&
            shared_case_is_same_party(loan_history_party_by_key(loan->alone, p->key), sought))
            return p;
    return NULL;
}

static bool have_common_debtor(const struct case_loan *a, const struct case_loan *b)
{
    POOL_EACH(party, a->alone->parties)
        if (!party->is_guarantor && !party->is_owner && find_liable(b, party) != NULL) return true;
    return false;
}

/* The payer has named the loan, or the money comes from its collateral or under its 执行和解. */
static bool is_named_for_loan(const struct case_loan *loan, const struct received_payment *m)
{
    if (!m->is_staff_entered_transfer) return true;
    POOL_EACH(e, loan->suit->entries)
        if (strcmp(e->record, m->record) == 0 && e->ground == GROUND_FOR_LOAN) return true;
    POOL_EACH(e, loan->alone->enforcement_steps) {
        if (e->kind != EVENT_MEASURE || e->choice != MEASURE_AGREEMENT ||
            !bytes_equal_c_string(e->suit, loan->reference))
            continue;
        const struct loan_event *end = enforcement_measure_lifting(loan->alone, e);
        if (date_to_days(e->on) <= date_to_days(m->on) &&
            (end == NULL || date_to_days(m->on) <= date_to_days(end->on)))
            return true;
    }
    return false;
}

/* The owner of a thing that has brought money may be a party of another loan alone. */
static const struct party_in_history *find_payer(const struct case_division    *x,
                                                 const struct case_loan        *source,
                                                 const struct received_payment *m)
{
    const char *key = loan_history_find_party_key(source->alone, bytes_str(m->payer));
    if (key != NULL) return loan_history_party_by_key(source->alone, key);
    POOL_EACH(one, *x) {
        key = loan_history_find_party_key(one->loan->alone, bytes_str(m->payer));
        if (key != NULL && m->source != NULL && m->source[0] != 0)
            return loan_history_party_by_key(one->loan->alone, key);
    }
    return NULL;
}

/* A guarantor's money pays only what he answers for. A security's proceeds go first to the loans
 * that it secures. LAW 拍卖变卖规定#28 */
static enum payment_tie tie_to_loan(const struct case_division *x, struct loan_in_division *one,
                                    const struct case_loan        *source,
                                    const struct received_payment *m)
{
    const struct party_in_history *payer = find_payer(x, source, m);
    one->payer = payer == NULL ? NULL : find_liable(one->loan, payer);
    if (property_money_is_from_security(m, one->loan->alone->id)) return TIE_NAMED;
    if (one->loan == source) {
        if (payer != NULL &&
            loan_history_find_party_key(source->alone, bytes_str(m->payer)) == NULL)
            return TIE_NONE;
        return m->secured_loans.n == 0 && is_named_for_loan(source, m) ? TIE_NAMED
                                                                       : TIE_SAME_DEBTOR;
    }
    if (one->loan->suit->part == NULL) return TIE_OTHER_DEBTOR; /* Nobody knows who is liable. */
    if (payer != NULL) return one->payer != NULL ? TIE_SAME_DEBTOR : TIE_NONE;
    return have_common_debtor(source, one->loan) ? TIE_SAME_DEBTOR : TIE_OTHER_DEBTOR;
}

static bool is_outside_limit(const struct loan_in_division *one, const struct received_payment *m)
{
    return !m->has_one_limit && property_money_is_from_security(m, one->loan->alone->id);
}

static int64_t yearly_rate_on(const struct judgment_debt_terms *t, int32_t day)
{
    const struct debt_restart *r = t->restarts.n == 0 ? NULL : &t->restarts.all[t->restarts.n - 1];
    struct judgment_rate       rate = interest_stages_rate_on(t->on_principal, day);
    if (t->contract != NULL)
        rate = (struct judgment_rate){.fixed_rate =
                                          continued_claim_penalty_rates(t->contract, day).highest};
    if (r != NULL && r->interest != RESTART_AS_JUDGED)
        rate = r->interest == RESTART_AT_NAMED_RATE ? r->rate : (struct judgment_rate){0};
    const bool has_delay = r != NULL ? r->has_delay : t->has_delay;
    return (int64_t)judgment_rate_sum_of_daily_values(&rate, day, day + 1) +
           (has_delay ? DELAY_YEARLY_RATE : 0);
}

/* A balance of the payment's day or a later one says nothing of the debt before the payment. */
static enum gz_err measure_debt(struct loan_in_division *one, const struct received_payment *m,
                                struct competing_debt *out)
{
    struct suit_in_history     *suit = one->loan->suit;
    struct judgment_debt_terms *terms = &suit->judged.terms;
    const size_t                restarts_n = terms->restarts.n;
    const int32_t               day = judgment_day_of_recovery(m, &suit->judged);
    struct loan_debt            debt = {0};
    one->is_unknown = true;
    one->may_be_due = false;
    if (suit->part == NULL || day == 0) return GZ_OK;
    while (terms->restarts.n > 0 && terms->restarts.all[terms->restarts.n - 1].day >= day)
        terms->restarts.n--;
    const bool is_limited = one->payer != NULL && (one->payer->liability == LIABLE_COLLATERAL ||
                                                   !is_outside_limit(one, m));
    const struct debt_suit_and_party_filter scope = {suit->reference,
                                                     is_limited ? one->payer->key : NULL};
    const enum gz_err e = loan_debt_on_day(one->loan->alone, scope, date_of_days(day), &debt);
    out->yearly_rate = yearly_rate_on(terms, day);
    terms->restarts.n = restarts_n;
    if (e != GZ_CORRUPT) TRY(e);
    one->is_unknown = debt.basis == DEBT_UNKNOWN;
    if (one->is_unknown || debt.is_all_sold) return GZ_OK;
    one->may_be_due =
        debt.sums.overdue == 0 && unknown_days_lack_pay_by(one->loan->alone, suit->reference);
    out->total = debt.sums.total;
    out->overdue = debt.sums.overdue;
    out->delay_interest = debt.sums.balances[OWED_DELAY_INTEREST];
    out->outlays = debt.sums.balances[OWED_OUTLAYS];
    /* Whoever pays expressly for costs has named the loan whose outlays are open. */
    if (out->outlays > 0 && out->tie != TIE_NONE && strcmp(m->channel, COSTS_FROM_PAYER) == 0)
        out->tie = TIE_NAMED;
    out->due_day = debt.sums.pay_by;
    out->securities = one->loan->securities;
    return GZ_OK;
}

/* --- dividing one payment --------------------------------------------------------------------- */

struct divided_payment {
    const struct received_payment *whole;
    size_t                         source; /* the loan on which it was recorded */
    int64_t                        left;   /* what no loan has taken */
};

/* Whether what is not known about the loan `other` may change the share of the loan `own`. */
static bool may_change_share(const struct case_division *x, const struct divided_payment *p,
                             size_t own, size_t other)
{
    const struct competing_debt *mine = &x->debts[own], *theirs = &x->debts[other];
    const bool                   keeps_rest = own == p->source && p->left > 0;
    if (other == own || theirs->tie == TIE_NONE) return false;
    if (x->all[other].is_unknown) {
        if (other == p->source) return theirs->tie != TIE_NAMED;
        return keeps_rest || (mine->share > 0 && mine->tie != TIE_NAMED);
    }
    if (x->all[other].stopped_from > date_to_days(p->whole->on)) return false;
    return keeps_rest || (mine->share > 0 && !payment_division_prefers(mine, theirs));
}

/* Whether the loan `own` was paid before the loan `other`, which may have been just as due. */
static bool may_have_overtaken(const struct case_division *x, size_t own, size_t other)
{
    const struct competing_debt *mine = &x->debts[own], *theirs = &x->debts[other];
    if (!x->all[other].may_be_due || theirs->share == theirs->total) return false;
    return mine->overdue > 0 && mine->share > 0 && mine->tie == theirs->tie;
}

static bool has_other_trial(const struct case_loan *a, const struct case_loan *b)
{
    if (!a->identity.has_trial_number || !b->identity.has_trial_number) return false;
    return !shared_case_has_same_decision(a, b);
}

/* Two judgments may have been enforced apart when the money came, and nothing records since when
 * they have had one enforcement. */
static bool crosses_judgments(const struct case_division *x, const struct divided_payment *p,
                              size_t own)
{
    for (size_t taker = 0; taker < x->n; taker++) {
        if (taker == p->source || x->debts[taker].share == 0) continue;
        if (own != taker && own != p->source) continue;
        if (has_other_trial(x->all[taker].loan, x->all[p->source].loan)) return true;
    }
    return false;
}

/* Returns why a person must confirm the loan's share, or NULL. */
static const char *doubt_about_share(const struct case_division *x, const struct divided_payment *p,
                                     size_t own)
{
    if (x->all[own].is_unknown || x->debts[own].tie == TIE_NONE) return NULL;
    if (x->debts[own].tie == TIE_OTHER_DEBTOR && x->debts[own].share > 0)
        return "同案另一借款人的回款有剩余，暂抵充本笔贷款：请核对案号和款项的归属。";
    for (size_t other = 0; other < x->n; other++)
        if (may_change_share(x, p, own, other))
            return "同案另一笔贷款在该日的欠款不明：请先补齐其余额，或核对本笔贷款分得的回款。";
    for (size_t other = 0; other < x->n; other++)
        if (may_have_overtaken(x, own, other))
            return "同案另一笔贷款的付款期限不详，暂按未到期分配回款：请先补齐该日期。";
    if (crosses_judgments(x, p, own))
        return "回款暂在执行案号相同的不同裁判之间分配：请核对款项的归属。";
    return NULL;
}

/* That one loan's sums have not deducted the payment says nothing about another's. */
static enum payment_place place_on_other_loan(const struct received_payment *m)
{
    return m->place == PAYMENT_IN_CLAIM || m->place == PAYMENT_IN_PAPER ? m->place
                                                                        : PAYMENT_UNPLACED;
}

static struct received_payment share_of_loan(const struct case_division   *x,
                                             const struct divided_payment *p, size_t own)
{
    const struct loan_in_division *one = &x->all[own];
    struct received_payment        m = *p->whole;
    m.divided_amount = m.amount;
    m.amount = one->kept_share + x->debts[own].share + (own == p->source ? p->left : 0);
    m.matching_repayments = (struct received_payment_list){0};
    POOL_EACH(part, p->whole->matching_repayments)
        if (identifier_list_contains(one->records, bytes_str(part->record)))
            POOL_APPEND(x->pool, m.matching_repayments, part);
    /* Only the open loans ask, so that a paid one keeps its figures. */
    if (upgrade_mark_is_paid(&one->loan->suit->upgrade))
        m.doubtful_repayments = (struct received_payment_list){0};
    if (own == p->source) return m;
    m.other_contract = x->all[p->source].loan->contract_no;
    m.place = place_on_other_loan(&m);
    m.has_scan = false;
    m.principal = 0;
    m.target = (struct payment_target){.is_outside_limit = is_outside_limit(one, &m)};
    m.not_duplicate_record = "";
    m.payer = one->payer == NULL
                  ? ""
                  : loan_history_party_by_key(one->loan->alone, one->payer->key)->label;
    return m;
}

/* A loan that was paid before an upgrade keeps its share, and competes for nothing more. */
static void set_marked_share_aside(struct loan_in_division *one, struct divided_payment *p)
{
    const int64_t share = upgrade_mark_share(&one->loan->suit->upgrade, p->whole->record);
    one->is_unknown = one->may_be_due = false;
    one->kept_share = share < p->left ? share : p->left;
    p->left -= one->kept_share;
}

/* A loan whose own debt is unknown keeps what was recorded on it. */
static enum gz_err divide_payment(struct case_division *x, const struct received_payment *m)
{
    struct divided_payment p = {m, .left = m->amount};
    while (!identifier_list_contains(x->all[p.source].records, bytes_str(m->record))) p.source++;
    struct received_payment elsewhere = *m;
    elsewhere.place = place_on_other_loan(m);
    for (size_t i = 0; i < x->n; i++) {
        x->debts[i] =
            (struct competing_debt){.tie = tie_to_loan(x, &x->all[i], x->all[p.source].loan, m)};
        if (upgrade_mark_is_paid(&x->all[i].loan->suit->upgrade))
            set_marked_share_aside(&x->all[i], &p);
        else TRY(measure_debt(&x->all[i], i == p.source ? m : &elsewhere, &x->debts[i]));
    }
    if (!x->all[p.source].is_unknown) p.left = payment_division_apply(x->debts, x->n, p.left);
    const struct dated_sum whole = {
        judgment_day_of_recovery(m, &x->all[p.source].loan->suit->judged), m->amount};
    if (!x->all[p.source].is_unknown && x->debts[p.source].tie != TIE_NAMED)
        POOL_APPEND(x->pool, x->divided, &whole);
    for (size_t i = 0; i < x->n; i++) {
        struct case_loan             *loan = x->all[i].loan;
        const struct received_payment share = share_of_loan(x, &p, i);
        const struct debt_stop        stop = {STOP_CASE_SHARE, m->on, m->record,
                                              .detail = doubt_about_share(x, &p, i)};
        if (stop.detail != NULL) POOL_APPEND(x->pool, loan->stops, &stop);
        if (share.amount == 0 && !m->is_staff_entered_transfer && i != p.source) continue;
        received_payment_list_insert(&loan->payments, share, x->pool);
        judgment_add_recovery(loan->alone, &share, &loan->suit->judged);
        TRY(loan_history_check_out_of_memory(loan->alone));
    }
    return GZ_OK;
}

/* --- a balance that contradicts the division -------------------------------------------------- */

/* Returns the day of the last divided payment in (after, until], or 0. */
static int32_t last_division_day(const struct case_division *x, int32_t after, int32_t until)
{
    int32_t last = 0;
    POOL_EACH(m, x->divided)
        if (m->day > after && m->day <= until) last = m->day;
    return last;
}

static void stop_unconfirmed_loans(const struct case_division *x, const struct case_loan *source,
                                   int32_t divided_on, int32_t confirmed_on)
{
    DEFER(buf_fini) struct buf key = {0}, detail = {0};
    x->pool->has_failed |=
        buf_addf(&key, "%lld/%d", (long long)source->id, (int)confirmed_on) != GZ_OK ||
        buf_add_all(&detail, "同案合同 ", source->contract_no,
                    " 核定的余额与分配回款后的计算不符：本笔分得的回款也有变化的，请核定余额。") !=
            GZ_OK;
    const struct debt_stop stop = {STOP_CASE_SHARE, date_of_days(confirmed_on),
                                   pool_copy_string(x->pool, buf_bytes(&key)),
                                   .detail = pool_copy_string(x->pool, buf_bytes(&detail))};
    POOL_EACH(one, *x) {
        const struct confirmed_balance *own = one->loan->suit->judged.balance;
        if (own == NULL || own->restart.day < divided_on)
            POOL_APPEND(x->pool, one->loan->stops, &stop);
    }
}

/* A balance that differs from what a loan's shares leave may mean that the money was divided in
 * another way. What that loan has gained, the others would have lost. */
static enum gz_err compare_balances_with_shares(const struct case_division *x,
                                                const struct case_loan     *loan)
{
    struct judgment_debt_terms *terms = &loan->suit->judged.terms;
    const struct debt_restarts  restarts = terms->restarts;
    int32_t                     after = terms->deducted_until;
    POOL_EACH(restart, restarts) {
        const int32_t    divided_on = last_division_day(x, after, restart->day);
        struct loan_debt debt = {0};
        after = restart->day;
        if (divided_on == 0) continue;
        terms->restarts.n = (size_t)(restart - restarts.all);
        const enum gz_err e = stopped_debt_ignoring_stops(loan->alone, loan->reference,
                                                          date_of_days(restart->day), &debt);
        terms->restarts.n = restarts.n;
        if (e != GZ_CORRUPT) TRY(e);
        int64_t difference = debt.sums.total;
        for (size_t i = 0; i < OWED_BALANCES; i++) difference -= restart->balances[i];
        if (llabs(difference) > ROUNDING_FEN_MAX)
            stop_unconfirmed_loans(x, loan, divided_on, restart->day);
    }
    return GZ_OK;
}

struct balance_pair {
    const struct judged_balance *from, *to;
};

static bool is_between_balances(const struct case_loan *loan, const struct received_payment *m,
                                struct balance_pair pair)
{
    const int32_t day = received_payment_day_after(m, loan->suit->judged.terms.deducted_until);
    return pair.from->day < day && day <= pair.to->day;
}

static int64_t fall_beyond_shares(const struct case_loan *loan, struct balance_pair pair)
{
    const int64_t of_principal = pair.from->principal - pair.to->principal;
    const int64_t of_total = balance_verdict_total(pair.from) - balance_verdict_total(pair.to);
    int64_t       fall = of_total > of_principal ? of_total : of_principal;
    if (fall < 0) fall = 0;
    POOL_EACH(m, loan->payments)
        if (is_between_balances(loan, m, pair)) fall -= m->amount;
    return fall;
}

static void mark_other_shares(const struct case_division *x, const struct case_loan *taker,
                              struct balance_pair pair)
{
    POOL_EACH(other, *x)
        POOL_EACH(m, other->loan->payments)
            if (other->loan != taker && m->is_staff_entered_transfer &&
                is_between_balances(other->loan, m, pair))
                m->is_booked_elsewhere = true;
}

/* The books may put a whole transfer on one loan, and do so late. If its balance has fallen by more
 * than its share, those of the others do not lag for lack of theirs. */
static void mark_shares_booked_on(const struct case_division *x, const struct case_loan *taker)
{
    struct balance_pair pair = {0};
    POOL_EACH(b, taker->suit->judged.balances) {
        if (!balance_verdict_counts(b)) continue;
        pair.to = b;
        const int64_t excess = pair.from == NULL ? 0 : fall_beyond_shares(taker, pair);
        if (excess > ROUNDING_FEN_MAX) mark_other_shares(x, taker, pair);
        if (excess >= -ROUNDING_FEN_MAX) pair.from = b;
    }
}

/* --- dividing all payments -------------------------------------------------------------------- */

/* Seized money counts from the court's ruling, so it may overtake money that arrived before it. */
static void sort_by_day_of_recovery(struct received_payment_list list)
{
    for (size_t i = 1; i < list.n; i++) {
        const struct received_payment m = list.all[i];
        size_t                        at = i;
        for (; at > 0 &&
               received_payment_day_after(&list.all[at - 1], 0) > received_payment_day_after(&m, 0);
             at--)
            list.all[at] = list.all[at - 1];
        list.all[at] = m;
    }
}

enum gz_err shared_case_money_divide(struct shared_case *c, struct memory_pool *pool)
{
    struct case_division x = {.debts = pool_alloc(pool, (c->loans.n + 1) * sizeof *x.debts),
                              .pool = pool};
    POOL_EACH(loan, c->loans) POOL_APPEND(pool, x, &(struct loan_in_division){.loan = loan});
    if (x.all == NULL) return pool_check_for_failed_allocation(pool);
    struct received_payment_list payments;
    do {
        payments = gather_payments(&x);
        TRY(pool_check_for_failed_allocation(pool));
    } while (!c->lacks_a_loan && end_marks_of_reversed_money(&x, payments));
    POOL_EACH(one, x) reset_worksheet(one);
    sort_by_day_of_recovery(payments);
    POOL_EACH(m, payments) TRY(divide_payment(&x, m));
    POOL_EACH(loan, c->loans) TRY(compare_balances_with_shares(&x, loan));
    POOL_EACH(loan, c->loans) mark_shares_booked_on(&x, loan);
    return pool_check_for_failed_allocation(pool);
}
