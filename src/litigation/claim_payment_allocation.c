#include "litigation/claim_payment_allocation.h"

#include <stdlib.h>

/* Under ALLOCATION_PRINCIPAL_FIRST_90, payments go to principal before interest once a loan note is
 * more than this many days overdue. */
enum { LATE_DAYS = 90 };

/* --- the order in which a payment covers costs, interest and principal ------------------------ */

enum debt_component_to_pay {
    COSTS,
    INTEREST_GROUP,
    OVERDUE,
    ACCRUED,
    NOT_DUE,
    TARGETS_OF_PASS = 3
};
struct ordered_balances_to_pay {
    size_t                     n;
    enum debt_component_to_pay targets[TARGETS_OF_PASS];
};
/* A payment is allocated in two passes: first to due amounts, then to amounts that are not due. */
struct order_of_paying_debt_components {
    struct ordered_balances_to_pay due, not_due;
};
/* The statutory order is costs, then interest, then principal. LAW 民法典#561 */
static const struct order_of_paying_debt_components costs_interest_principal = {
    {3, {COSTS, INTEREST_GROUP, OVERDUE}}, {2, {ACCRUED, NOT_DUE}}};
static const struct order_of_paying_debt_components principal_first = {
    {3, {OVERDUE, COSTS, INTEREST_GROUP}}, {2, {NOT_DUE, ACCRUED}}};
static const struct order_of_paying_debt_components principal_after_costs = {
    {3, {COSTS, OVERDUE, INTEREST_GROUP}}, {2, {NOT_DUE, ACCRUED}}};

static const struct order_of_paying_debt_components *allocation_order_of_note(
    const struct claim_interest_account *a)
{
    if (a->note->allocation == ALLOCATION_PRINCIPAL_FIRST) return &principal_first;
    if (a->note->allocation == ALLOCATION_PRINCIPAL_FIRST_90 &&
        claim_account_is_overdue_more_than_days(a, LATE_DAYS))
        return &principal_after_costs;
    return &costs_interest_principal;
}

/* A payment that is being allocated to the loan notes. */
struct payment_being_allocated {
    struct claim_loan_note_accounts *accounts;
    int32_t                          day;
    int64_t                          unallocated;
    bool has_paid_costs; /* the payment has already been applied to the costs */
};
/* How much of one payment goes to each balance of one loan note. `order` is NULL until the payment
 * is applied to this note. */
struct payment_allocation_to_loan_note {
    struct claim_interest_account                *account;
    const struct order_of_paying_debt_components *order;
    struct claim_payment_split                    split;
};

static int64_t apply_payment_to_recovery_costs(struct payment_being_allocated *p)
{
    struct claim_loan_note_accounts *b = p->accounts;
    const int64_t                    before = p->unallocated;
    if (p->has_paid_costs) return 0;
    p->has_paid_costs = true;
    for (size_t i = 0; i < b->costs_n && p->unallocated > 0; i++) {
        struct unpaid_recovery_cost *c = &b->costs[i];
        const int64_t                part = c->unpaid < p->unallocated ? c->unpaid : p->unallocated;
        if (c->incurred_day > p->day || part == 0) continue;
        c->unpaid -= part;
        p->unallocated -= part;
        if (!c->is_dated) b->has_paid_undated_cost = true;
    }
    return before - p->unallocated;
}

static int64_t apply_payment_to_balance(struct payment_being_allocated *p,
                                        struct claim_interest_account  *a,
                                        enum claim_balance_kind         balance)
{
    const int64_t part = p->unallocated > 0 ? claim_account_pay(a, balance, p->unallocated) : 0;
    p->unallocated -= part;
    return part;
}

static void pay_contract_penalty_compound_interest(struct payment_being_allocated         *p,
                                                   struct payment_allocation_to_loan_note *v)
{
    struct claim_interest_account *a = v->account;
    for (size_t i = 0; i < CLAIM_INTEREST_KINDS; i++) {
        switch (a->note->interest_order[i]) {
        case CLAIM_INTEREST:
            v->split.interest += apply_payment_to_balance(p, a, CLAIM_BALANCE_INTEREST);
            break;
        case CLAIM_PENALTY:
            v->split.penalty += apply_payment_to_balance(p, a, CLAIM_BALANCE_PENALTY);
            break;
        default: v->split.compound += apply_payment_to_balance(p, a, CLAIM_BALANCE_COMPOUND); break;
        }
    }
}

static void pay_balances_in_order(struct payment_being_allocated         *p,
                                  struct payment_allocation_to_loan_note *v,
                                  const struct ordered_balances_to_pay   *order)
{
    struct claim_interest_account *a = v->account;
    for (size_t i = 0; i < order->n; i++) {
        switch (order->targets[i]) {
        case COSTS: v->split.costs += apply_payment_to_recovery_costs(p); break;
        case INTEREST_GROUP: pay_contract_penalty_compound_interest(p, v); break;
        case OVERDUE:
            v->split.principal += apply_payment_to_balance(p, a, CLAIM_BALANCE_OVERDUE);
            break;
        case ACCRUED:
            v->split.interest += apply_payment_to_balance(p, a, CLAIM_BALANCE_ACCRUED);
            break;
        default: v->split.principal += apply_payment_to_balance(p, a, CLAIM_BALANCE_NOT_DUE); break;
        }
    }
}

/* --- allocating one payment across the loan notes --------------------------------------------- */

/* LAW 民法典#560: the most burdensome debt comes first, then the one due first. */
bool claim_account_is_paid_before(const struct claim_interest_account *a,
                                  const struct claim_interest_account *b)
{
    if (a->penalty_rate != b->penalty_rate) return a->penalty_rate > b->penalty_rate;
    return a->all_due_day < b->all_due_day;
}

/* When a payment is spread over a loan's notes, returns the account of the note to repay next, or
 * NULL if none is left. Notes that were disbursed after `day` are skipped. */
static struct claim_interest_account *next_account_to_repay(
    const struct claim_loan_note_accounts *b, int32_t day,
    const struct payment_allocation_to_loan_note *allocations)
{
    struct claim_interest_account *best = NULL;
    for (size_t i = 0; i < b->accounts_n; i++) {
        struct claim_interest_account *a = &b->accounts[i];
        if (a->day > day || allocations[i].order != NULL) continue;
        if (best == NULL || claim_account_is_paid_before(a, best)) best = a;
    }
    return best;
}

/* Records how much of a payment went to each loan note, in the notes' order. Notes that received
 * nothing are skipped. */
static enum gz_err record_payment_share_per_loan_note(
    struct claim_loan_note_accounts *b, const struct payment_allocation_to_loan_note *allocations,
    struct date date)
{
    for (size_t i = 0; i < b->accounts_n; i++) {
        const struct claim_payment_split *s = &allocations[i].split;
        if (s->costs + s->interest + s->penalty + s->compound + s->principal == 0) continue;
        struct payment_share_of_note *paid = arena_alloc(b->arena, sizeof *paid);
        if (paid == NULL) return GZ_MEMORY;
        *paid = (struct payment_share_of_note){.note_index = i, .date = date, .split = *s};
        if (b->paid_first == NULL) b->paid_first = paid;
        else b->paid_last->next = paid;
        b->paid_last = paid;
    }
    return GZ_OK;
}

enum gz_err claim_loan_note_accounts_pay(struct claim_loan_note_accounts *b,
                                         const struct claim_payment      *payment,
                                         struct claim_interest_account   *target_account)
{
    const int32_t day = (int32_t)date_to_days(payment->date);

    struct payment_being_allocated p = {
        .accounts = b, .day = day, .unallocated = money_fen(payment->amount)};
    struct payment_allocation_to_loan_note  allocations[CLAIM_NOTES_MAX] = {0};
    struct payment_allocation_to_loan_note *repayment_order[CLAIM_NOTES_MAX];
    size_t                                  repayment_order_n = 0;
    struct claim_interest_account          *a = target_account;
    for (size_t i = 0; i < b->accounts_n; i++)
        if (target_account == NULL || target_account == &b->accounts[i])
            claim_account_accrue_until(&b->accounts[i], day);
    if (target_account == NULL) a = next_account_to_repay(b, day, allocations);
    while (a != NULL && p.unallocated > 0) {
        struct payment_allocation_to_loan_note *v = &allocations[a - b->accounts];
        *v = (struct payment_allocation_to_loan_note){.account = a,
                                                      .order = allocation_order_of_note(a)};
        claim_account_post_penalty_interest(a);
        pay_balances_in_order(&p, v, &v->order->due);
        repayment_order[repayment_order_n++] = v;
        a = target_account == NULL ? next_account_to_repay(b, day, allocations) : NULL;
    }
    for (size_t i = 0; i < repayment_order_n; i++)
        pay_balances_in_order(&p, repayment_order[i], &repayment_order[i]->order->not_due);
    b->overpaid += p.unallocated;
    return record_payment_share_per_loan_note(b, allocations, payment->date);
}

/* --- a payment that states its split ---------------------------------------------------------- */

/* The books may know of interest that the claim lacks, so what is left of the stated interest is no
 * excess and pays no principal. What is left of the stated principal pays interest. */
enum gz_err claim_loan_note_accounts_pay_split(struct claim_loan_note_accounts  *b,
                                               const struct claim_split_payment *payment,
                                               struct claim_interest_account    *a)
{
    const int32_t day = (int32_t)date_to_days(payment->date);

    struct payment_allocation_to_loan_note  allocations[CLAIM_NOTES_MAX] = {0};
    struct payment_allocation_to_loan_note *v = &allocations[a - b->accounts];
    struct claim_payment_split             *s = &v->split;
    const int64_t interest = money_fen(payment->interest), penalty = money_fen(payment->penalty),
                  compound = money_fen(payment->compound);
    struct payment_being_allocated p = {.accounts = b, .day = day};
    v->account = a;
    claim_account_accrue_until(a, day);
    claim_account_post_penalty_interest(a);
    s->interest = claim_account_pay(a, CLAIM_BALANCE_INTEREST, interest);
    s->interest += claim_account_pay(a, CLAIM_BALANCE_ACCRUED, interest - (int64_t)s->interest);
    s->penalty = claim_account_pay(a, CLAIM_BALANCE_PENALTY, penalty);
    s->compound = claim_account_pay(a, CLAIM_BALANCE_COMPOUND, compound);
    p.unallocated =
        interest + penalty + compound - (int64_t)(s->interest + s->penalty + s->compound);
    pay_balances_in_order(&p, v, &(struct ordered_balances_to_pay){2, {INTEREST_GROUP, ACCRUED}});
    p.unallocated = money_fen(payment->principal);
    pay_balances_in_order(&p, v, &(struct ordered_balances_to_pay){2, {OVERDUE, NOT_DUE}});
    pay_balances_in_order(&p, v, &(struct ordered_balances_to_pay){2, {INTEREST_GROUP, ACCRUED}});
    b->overpaid += p.unallocated;
    return record_payment_share_per_loan_note(b, allocations, payment->date);
}

/* --- applying all payments in date order ------------------------------------------------------ */

struct dated_payment {
    int32_t                           day;
    /* position in the input, which orders payments of the same day */
    size_t                            input_position;
    const struct claim_payment       *payment;
    struct claim_interest_account    *target_account;
    const struct claim_split_payment *split; /* in place of `payment`, or NULL */
};

static int dated_payment_cmp(const void *a, const void *b)
{
    const struct dated_payment *x = a, *y = b;
    if (x->day != y->day) return x->day < y->day ? -1 : 1;
    return x->input_position < y->input_position ? -1 : x->input_position > y->input_position;
}

static size_t append_dated_payments(const struct claim_payment *payments, size_t n,
                                    struct claim_interest_account *target_account,
                                    struct dated_payment *list, size_t at)
{
    for (size_t i = 0; i < n; i++, at++)
        list[at] = (struct dated_payment){(int32_t)date_to_days(payments[i].date), at, &payments[i],
                                          target_account, NULL};
    return at;
}

static size_t append_split_payments(struct claim_interest_account *a, struct dated_payment *list,
                                    size_t at)
{
    const struct claim_split_payment *payments = a->note->split_payments;
    for (size_t i = 0; i < a->note->split_payments_n; i++, at++)
        list[at] = (struct dated_payment){(int32_t)date_to_days(payments[i].date), at, NULL, a,
                                          &payments[i]};
    return at;
}

enum gz_err claim_loan_note_accounts_apply_payments(struct claim_loan_note_accounts *b)
{
    const struct claim_input *in = b->in;
    size_t                    n = in->payments_n, at = 0;
    for (size_t i = 0; i < in->notes_n; i++)
        n += in->notes[i].payments_n + in->notes[i].split_payments_n;
    struct dated_payment *list = arena_array(b->arena, n, sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < in->notes_n; i++) at = append_split_payments(&b->accounts[i], list, at);
    at = append_dated_payments(in->payments, in->payments_n, NULL, list, at);
    for (size_t i = 0; i < in->notes_n; i++)
        at = append_dated_payments(in->notes[i].payments, in->notes[i].payments_n, &b->accounts[i],
                                   list, at);
    if (n > 1) qsort(list, n, sizeof *list, dated_payment_cmp);
    for (const struct dated_payment *p = list; p < list + n; p++)
        TRY(p->split != NULL ? claim_loan_note_accounts_pay_split(b, p->split, p->target_account)
                             : claim_loan_note_accounts_pay(b, p->payment, p->target_account));
    return GZ_OK;
}

/* --- opening an interest account for each loan note ------------------------------------------- */

static void add_recovery_costs_to_claim(struct claim_loan_note_accounts  *b,
                                        const struct claim_recovery_cost *costs, size_t n,
                                        int32_t default_day)
{
    for (size_t i = 0; i < n; i++) {
        const bool is_dated = costs[i].date.year != 0;
        b->costs[b->costs_n++] = (struct unpaid_recovery_cost){
            .unpaid = money_fen(costs[i].amount),
            .incurred_day = is_dated ? (int32_t)date_to_days(costs[i].date) : default_day,
            .is_dated = is_dated};
    }
}

enum gz_err claim_loan_note_accounts_open(struct claim_loan_note_accounts *b,
                                          const struct claim_input *in, size_t later_payments_n,
                                          struct arena *arena)
{
    size_t  costs_n = in->costs_n;
    int32_t first_due = INT32_MAX;
    *b = (struct claim_loan_note_accounts){.in = in, .arena = arena};
    b->accounts = arena_array(arena, in->notes_n, sizeof *b->accounts);
    if (b->accounts == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < in->notes_n; i++) {
        const struct claim_loan_note  *n = &in->notes[i];
        struct claim_interest_account *a = &b->accounts[b->accounts_n++];
        const size_t                   own_n = n->payments_n + n->split_payments_n;
        TRY(claim_account_open(a, in, n, in->payments_n + own_n + later_payments_n, arena));
        if (a->all_due_day < first_due) first_due = a->all_due_day;
        costs_n += n->costs_n;
    }
    b->costs = arena_array(arena, costs_n, sizeof *b->costs);
    if (b->costs == NULL) return GZ_MEMORY;
    add_recovery_costs_to_claim(b, in->costs, in->costs_n, first_due);
    for (size_t i = 0; i < in->notes_n; i++)
        add_recovery_costs_to_claim(b, in->notes[i].costs, in->notes[i].costs_n, first_due);
    return GZ_OK;
}
