/* Decides which repayments of a loan note are valid. A repayment that was recorded twice counts
 * once, and a reversed one (冲正) not at all. Each check sorts the repayments first, so that it
 * only has to compare adjacent ones. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/repeated_repayment.h"
#include "litigation/loan/unsplit_repayment.h"

struct loan_sums loan_sums_of_repayment(const struct loan_entry *repayment)
{
    return (struct loan_sums){loan_entry_numeric_value(repayment, LOAN_PRINCIPAL),
                              loan_entry_numeric_value(repayment, LOAN_INTEREST),
                              loan_entry_numeric_value(repayment, LOAN_PENALTY),
                              loan_entry_numeric_value(repayment, LOAN_COMPOUND)};
}

struct loan_sums loan_sums_add(struct loan_sums a, struct loan_sums b)
{
    return (struct loan_sums){a.principal + b.principal, a.interest + b.interest,
                              a.penalty + b.penalty, a.compound + b.compound};
}

bool loan_sums_overlap(struct loan_sums a, struct loan_sums b)
{
    return (a.principal > 0 && b.principal > 0) || (a.interest > 0 && b.interest > 0) ||
           (a.penalty > 0 && b.penalty > 0) || (a.compound > 0 && b.compound > 0);
}

struct repayment_for_duplicate_check {
    struct loan_entry *entry;
    /* The payment's normalised transaction number; for a reversal, that of the reversed payment. */
    struct bytes       transaction_no;
    struct loan_sums   sums;
    /* The balance after the payment; negative if the record states none */
    int64_t            balance;
};
struct repayments_for_duplicate_check {
    struct repayment_for_duplicate_check *list;
    size_t                                n;
};

/* --- comparison functions for sorting repayments ---------------------------------------------- */

static int compare_int64(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

/* Orders amounts for sorting. The order is arbitrary, and only has to keep equal amounts
 * together. */
static int compare_loan_sums(const struct loan_sums *a, const struct loan_sums *b)
{
    return memcmp(a, b, sizeof *a);
}

static int compare_day_and_amounts(const struct repayment_for_duplicate_check *x,
                                   const struct repayment_for_duplicate_check *y)
{
    const int order = compare_int64(x->entry->day, y->entry->day);
    return order != 0 ? order : compare_loan_sums(&x->sums, &y->sums);
}

static int break_tie_by_record_order(int order, const struct repayment_for_duplicate_check *x,
                                     const struct repayment_for_duplicate_check *y)
{
    return order != 0 ? order : (x->entry > y->entry) - (x->entry < y->entry);
}

static int compare_by_transaction_number(const void *a, const void *b)
{
    const struct repayment_for_duplicate_check *x = a, *y = b;
    return break_tie_by_record_order(bytes_cmp(x->transaction_no, y->transaction_no), x, y);
}

static int compare_by_transaction_and_amounts(const void *a, const void *b)
{
    const struct repayment_for_duplicate_check *x = a, *y = b;
    const int order = bytes_cmp(x->transaction_no, y->transaction_no);
    return break_tie_by_record_order(order != 0 ? order : compare_loan_sums(&x->sums, &y->sums), x,
                                     y);
}

static int compare_by_transaction_day_and_amounts(const void *a, const void *b)
{
    const struct repayment_for_duplicate_check *x = a, *y = b;
    const int order = bytes_cmp(x->transaction_no, y->transaction_no);
    return break_tie_by_record_order(order != 0 ? order : compare_day_and_amounts(x, y), x, y);
}

static int compare_by_day_amounts_and_balance(const void *a, const void *b)
{
    const struct repayment_for_duplicate_check *x = a, *y = b;
    const int                                   order = compare_day_and_amounts(x, y);
    return order != 0 ? order : compare_int64(x->balance, y->balance);
}

static void sort_payments(const struct repayments_for_duplicate_check *p,
                          int (*order)(const void *, const void *))
{
    qsort(p->list, p->n, sizeof *p->list, order);
}

/* --- finding repayments that were recorded twice ---------------------------------------------- */

/* Removes duplicate payments from a list in which duplicates are adjacent. Two reversals of the
 * same transaction are duplicates even if their dates differ. */
static void remove_duplicate_payments(struct loan_calculation               *c,
                                      struct repayments_for_duplicate_check *p)
{
    size_t kept = 0;
    for (size_t i = 0; i < p->n; i++) {
        const struct repayment_for_duplicate_check *x = &p->list[i],
                                                   *before = &p->list[kept == 0 ? 0 : kept - 1];
        const bool is_same = kept > 0 && x->transaction_no.n > 0 &&
                             bytes_eq(x->transaction_no, before->transaction_no) &&
                             compare_loan_sums(&x->sums, &before->sums) == 0;
        if (is_same && (x->entry->day == before->entry->day ||
                        loan_entry_has_field(x->entry, LOAN_REVERSES))) {
            x->entry->use = LOAN_USE_DUPLICATE;
            LOAN_REPORT(c, SAME_PAYMENT, .note = x->entry->note, .record = x->entry);
        } else p->list[kept++] = *x;
    }
    p->n = kept;
}

/* Reports records that reuse a transaction number. Two records of the same day may share a number
 * if they pay different parts, such as principal and interest. */
static void report_reused_transaction_numbers(struct loan_calculation                     *c,
                                              const struct repayments_for_duplicate_check *p)
{
    sort_payments(p, compare_by_transaction_number);
    for (size_t first = 0, i = 0; first < p->n; first = i) {
        const struct repayment_for_duplicate_check *x = &p->list[first];
        struct loan_sums                            before = x->sums;
        bool                                        has_other_day = false;
        for (i = first + 1; i < p->n && x->transaction_no.n > 0 &&
                            bytes_eq(p->list[i].transaction_no, x->transaction_no);
             i++) {
            const struct repayment_for_duplicate_check *y = &p->list[i];
            has_other_day |= y->entry->day != x->entry->day;
            if (has_other_day || loan_sums_overlap(before, y->sums))
                LOAN_REPORT(c, TRANSACTION, .note = y->entry->note, .record = y->entry);
            before = loan_sums_add(before, y->sums);
        }
    }
}

struct same_balance_repayment_counts {
    size_t all, without_transaction_no;
};

/* Counts the repayments at the start of the list that state this remaining balance. */
static struct same_balance_repayment_counts count_leading_payments_with_same_balance(
    const struct repayment_for_duplicate_check *list, size_t n, int64_t balance)
{
    struct same_balance_repayment_counts count = {0};
    for (; count.all < n && list[count.all].balance == balance; count.all++)
        count.without_transaction_no += list[count.all].transaction_no.n == 0;
    return count;
}

/* Reports possible duplicates among repayments with the same day and amounts. The list is sorted by
 * remaining balance. Two repayments are not duplicates if both have a transaction number or if
 * their balances differ. */
static void report_duplicates_among_equal_payments(struct loan_calculation                    *c,
                                                   const struct repayment_for_duplicate_check *list,
                                                   size_t                                      n)
{
    const struct same_balance_repayment_counts without =
        count_leading_payments_with_same_balance(list, n, -1);
    struct same_balance_repayment_counts any = {.all = n};
    for (size_t i = 0; i < n; i++) any.without_transaction_no += list[i].transaction_no.n == 0;
    for (size_t i = 0; i < n;) {
        const struct same_balance_repayment_counts same =
            count_leading_payments_with_same_balance(list + i, n - i, list[i].balance);
        struct same_balance_repayment_counts like = {
            same.all + without.all, same.without_transaction_no + without.without_transaction_no};
        if (list[i].balance < 0) like = any;
        for (const size_t end = i + same.all; i < end; i++)
            if (list[i].transaction_no.n > 0 ? like.without_transaction_no > 0 : like.all > 1)
                LOAN_REPORT(c, TWIN, .note = list[i].entry->note, .record = list[i].entry);
    }
}

static void report_possible_duplicate_payments(struct loan_calculation                     *c,
                                               const struct repayments_for_duplicate_check *p)
{
    sort_payments(p, compare_by_day_amounts_and_balance);
    for (size_t first = 0, end = 0; first < p->n; first = end) {
        size_t reported_n = 0;
        for (; end < p->n && compare_day_and_amounts(&p->list[first], &p->list[end]) == 0; end++)
            reported_n += !loan_entry_is_imported(p->list[end].entry);
        /* report_typed_duplicates judges equal rows of a sheet. */
        if (reported_n > 0) report_duplicates_among_equal_payments(c, p->list + first, end - first);
    }
}

/* Whether the checks above report this pair already. */
static bool is_pair_reported(const struct loan_entry *a, const struct loan_entry *b)
{
    const struct loan_sums one = loan_sums_of_repayment(a), other = loan_sums_of_repayment(b);
    const bool             lacks_number = !loan_entry_has_field(a, LOAN_TRANSACTION_NO) ||
                                          !loan_entry_has_field(b, LOAN_TRANSACTION_NO);
    const bool are_rows_of_sheet = loan_entry_is_imported(a) && loan_entry_is_imported(b);
    return repeated_repayment_reuses_number(a, b) ||
           (lacks_number && !are_rows_of_sheet && a->day == b->day &&
            compare_loan_sums(&one, &other) == 0);
}

/* No court passes money on before a suit, and instalments recur, so the search spans only days. */
static void report_typed_duplicates(struct loan_calculation              *c,
                                    const struct parsed_loan_record_list *own)
{
    enum { DAYS_APART = 7 };
    const struct repayment_search near = {c->entries, c->input->records_n, DAYS_APART, DAYS_APART};
    for (size_t i = 0; i < own->n; i++)
        for (size_t k = 0; own->list[i]->record->is_typed && k < own->n; k++) {
            const struct loan_entry *typed = own->list[i], *other = own->list[k];
            if (!repeated_repayment_is_possible(&near, typed, other)) continue;
            if (is_pair_reported(typed, other)) continue;
            LOAN_REPORT(c, TYPED_TWIN, .note = typed->note, .record = typed);
            LOAN_REPORT(c, TYPED_TWIN, .note = typed->note, .record = other);
        }
}

/* --- applying reversals that cancel repayments ------------------------------------------------ */

/* Cancels the repayments that a reversal refers to. `list` holds the repayments with the reversed
 * transaction number, sorted by day. */
static void apply_payment_reversal(struct loan_calculation                    *c,
                                   const struct repayment_for_duplicate_check *reversal,
                                   const struct repayment_for_duplicate_check *list, size_t n)
{
    struct loan_entry *e = reversal->entry;
    struct loan_sums   sums = {0};
    size_t             end = 0;
    bool               is_unsplit = loan_entry_has_field(e, LOAN_UNSPLIT);
    for (; end < n && list[end].entry->day <= e->day; end++) {
        if (list[end].entry->use == LOAN_USE_COUNTS) sums = loan_sums_add(sums, list[end].sums);
        is_unsplit |= loan_entry_has_field(list[end].entry, LOAN_UNSPLIT);
    }
    const bool is_equal = is_unsplit ? loan_sums_total(sums) == loan_sums_total(reversal->sums)
                                     : compare_loan_sums(&sums, &reversal->sums) == 0;
    if (reversal->transaction_no.n == 0 || !is_equal) {
        e->use = LOAN_USE_UNMATCHED_REVERSAL;
        LOAN_REPORT(c, REVERSAL, .note = e->note, .record = e);
        return;
    }
    for (size_t i = 0; i < end; i++) {
        if (list[i].entry->use == LOAN_USE_COUNTS) list[i].entry->reversed_on = e->day;
        list[i].entry->use = LOAN_USE_REVERSED;
    }
    e->use = LOAN_USE_REVERSAL;
    LOAN_REPORT(c, REVERSED, .note = e->note, .record = e);
}

static void apply_payment_reversals(struct loan_calculation                     *c,
                                    struct repayments_for_duplicate_check       *reversals,
                                    const struct repayments_for_duplicate_check *p)
{
    size_t first = 0, end = 0;
    if (reversals->n == 0) return;
    sort_payments(reversals, compare_by_transaction_and_amounts);
    remove_duplicate_payments(c, reversals);
    sort_payments(reversals, compare_by_transaction_number);
    sort_payments(p, compare_by_transaction_day_and_amounts);
    for (const struct repayment_for_duplicate_check *r = reversals->list;
         r < reversals->list + reversals->n; r++) {
        while (first < p->n && bytes_cmp(p->list[first].transaction_no, r->transaction_no) < 0)
            first++;
        while (end < p->n && bytes_cmp(p->list[end].transaction_no, r->transaction_no) <= 0) end++;
        apply_payment_reversal(c, r, p->list + first, end - first);
    }
}

/* --- selecting the valid repayments of a loan note -------------------------------------------- */

static void add_payment_to_list(struct loan_calculation *c, struct loan_entry *e,
                                enum loan_field                        transaction_field,
                                struct repayments_for_duplicate_check *p)
{
    p->list[p->n++] = (struct repayment_for_duplicate_check){
        .entry = e,
        .transaction_no = loan_normalise_document_number(c, loan_entry_text(e, transaction_field)),
        .sums = loan_sums_of_repayment(e),
        .balance =
            loan_entry_has_field(e, LOAN_BALANCE) ? loan_entry_numeric_value(e, LOAN_BALANCE) : -1};
}

static enum gz_err filter_out_duplicate_and_reversed_payments(
    struct loan_calculation *c, const struct parsed_loan_record_list *own)
{
    struct repayments_for_duplicate_check p = {.list =
                                                   arena_array(c->arena, own->n, sizeof *p.list)};
    struct repayments_for_duplicate_check reversals = {
        .list = arena_array(c->arena, own->n, sizeof *p.list)};
    if (p.list == NULL || reversals.list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < own->n; i++) {
        struct loan_entry *e = own->list[i];
        if (loan_sums_total(loan_sums_of_repayment(e)) == 0) e->use = LOAN_USE_NONE;
        else if (loan_entry_has_field(e, LOAN_REVERSES))
            add_payment_to_list(c, e, LOAN_REVERSES, &reversals);
        else add_payment_to_list(c, e, LOAN_TRANSACTION_NO, &p);
    }
    sort_payments(&p, compare_by_transaction_day_and_amounts);
    remove_duplicate_payments(c, &p);
    report_reused_transaction_numbers(c, &p);
    report_possible_duplicate_payments(c, &p);
    apply_payment_reversals(c, &reversals, &p);
    return GZ_OK;
}

/* Without the drawdown, staff seldom know the note under which their repayment will be booked. */
static void drop_typed_repayments_once_booked(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    const struct repayment_search         books = {.entries = c->entries, .n = c->input->records_n};
    for (size_t i = 0; i < all->n; i++) {
        struct loan_entry *e = all->list[i];
        if (e->record->is_typed && e->use == LOAN_USE_COUNTS &&
            repeated_repayment_is_booked(&books, e))
            e->use = LOAN_USE_DUPLICATE;
    }
}

/* No claim can be made from such records, so the problems that this finds are not reported. */
enum gz_err loan_sift_repayments_without_notes(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    struct loan_calculation               unreported = *c;
    if (all->n == 0) return GZ_OK;
    struct parsed_loan_record_list own = {.list = arena_array(c->arena, all->n, sizeof(void *))};
    struct bytes                  *notes = arena_array(c->arena, all->n, sizeof *notes);
    if (own.list == NULL || notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all->n; i++)
        notes[i] = loan_normalise_document_number(c, loan_entry_text(all->list[i], LOAN_NOTE_NO));
    for (size_t first = 0; first < all->n; first++) {
        const struct bytes note = notes[first];
        own.n = 0;
        for (size_t i = first; note.n > 0 && i < all->n; i++) {
            if (!bytes_eq(notes[i], note)) continue;
            own.list[own.n++] = all->list[i];
            notes[i].n = 0; /* taken */
        }
        if (own.n > 0) TRY(filter_out_duplicate_and_reversed_payments(&unreported, &own));
    }
    drop_typed_repayments_once_booked(c);
    c->is_full |= unreported.is_full;
    return GZ_OK;
}

enum gz_err note_load_repayments(struct loan_calculation *c, struct loan_note *n)
{
    struct parsed_loan_record_list own;
    int64_t                        repaid = 0;
    TRY(loan_select_entries_for_note(c, LOAN_KIND_REPAYMENT, n, &own));
    TRY(filter_out_duplicate_and_reversed_payments(c, &own));
    report_typed_duplicates(c, &own);
    n->payments = arena_array(c->arena, own.n, sizeof(void *));
    if (n->payments == NULL || !value_timeline_init(&n->repaid, own.n + 1, c->arena))
        return GZ_MEMORY;
    value_timeline_set_from_day(&n->repaid, INT32_MIN, 0);
    for (size_t i = 0; i < own.n; i++) {
        struct loan_entry *e = own.list[i];
        if (e->use == LOAN_USE_COUNTS && e->day >= c->day) {
            e->use = LOAN_USE_AFTER_CALCULATION_DATE;
            LOAN_REPORT(c, PAID_TODAY, .note = n);
        }
        if (e->use != LOAN_USE_COUNTS) continue;
        TRY(unsplit_repayment_divide(c, n, e));
        n->payments[n->payments_n++] = e;
        repaid += loan_entry_numeric_value(e, LOAN_PRINCIPAL);
        value_timeline_set_from_day(&n->repaid, e->day, repaid);
    }
    return GZ_OK;
}
