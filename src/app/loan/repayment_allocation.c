#include "app/loan/repayment_allocation.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "litigation/loan_claim_calculation.h"
#include "litigation/loan/loan_note_default.h"
#include "litigation/lenient_text_compare.h"

enum { MEMORY_FIRST = 1 << 18, MEMORY_MAX = 1 << 26 };

/* Calculates how each payment on the loan note splits into principal and interest, up to the day
 * before `cutoff`. *out points into *memory. */
static enum gz_err calculate_payment_splits(const struct claim_loan_note *note, struct date cutoff,
                                            struct buf *memory, struct claim_result *out)
{
    const struct claim_input in = {.notes_n = 1, .notes = note, .cutoff = cutoff};
    enum gz_err              e = GZ_MEMORY;
    for (size_t size = MEMORY_FIRST; e == GZ_MEMORY && size <= MEMORY_MAX; size *= 4) {
        TRY(buf_reserve(memory, size));
        struct arena             arena = {.p = memory->p, .cap = memory->cap};
        struct json_input_errors refusals = {.arena = &arena};
        e = claim_calculate(&in, &refusals, out);
    }
    return e;
}

static struct loan_sums payment_split_to_loan_sums(struct claim_payment_split s)
{
    return (struct loan_sums){(int64_t)s.principal, (int64_t)s.interest, (int64_t)s.penalty,
                              (int64_t)s.compound};
}

static struct date day_after(struct date day)
{
    return date_of_days(date_to_days(day) + 1);
}

enum gz_err repayment_split_unrecorded_payment(const struct loan_facts *f,
                                               struct interest_rules    interest_rules,
                                               struct new_repayment paid, struct loan_sums *out,
                                               struct buf *why)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    DEFER(wiped_buf_fini) struct buf         payments = {0}, memory = {0};
    const struct claim_payment               more = {paid.day, money_of_fen(paid.amount_fen)};
    struct claim_result                      r;
    TRY(loan_claim_calculate(f, interest_rules, day_after(paid.day), &c));
    const struct loan_note *n = c.calculation.notes, *end = n + c.calculation.notes_n;
    while (n < end && !id_numbers_match(n->no, paid.note)) n++;
    if (n == end || !n->is_sued)
        return refuse(why, GZ_CONFLICT, "该借据在还款日未逾期，或记录不全，无法按合同顺序拆分");
    struct claim_loan_note note = n->claim_input;
    TRY(buf_add(&payments,
                (struct bytes){(const uint8_t *)note.payments, note.payments_n++ * sizeof more}));
    TRY(buf_add(&payments, (struct bytes){(const uint8_t *)&more, sizeof more}));
    note.payments = (const void *)payments.p;
    TRY(calculate_payment_splits(&note, day_after(paid.day), &memory, &r));
    if (r.overpaid > 0) {
        TRY(buf_add_str(why, "还款金额比该借据当日按合同计算的欠款多 "));
        TRY(money_add_grouped(money_of_fen((int64_t)r.overpaid), why));
        return refuse(why, GZ_CONFLICT, " 元");
    }
    for (const struct payment_share_of_note *p = r.payment_shares; p != NULL; p = p->next)
        *out = payment_split_to_loan_sums(p->split);
    return GZ_OK;
}

/* A source system's note is on the books only by choice, and its missing record is the remedy. */
static bool is_on_books(const struct loan_note *n)
{
    return n->books != NULL && !n->books->awaits_choice;
}

enum gz_err repayment_find_on_books(const struct loan_facts *f,
                                    struct interest_rules interest_rules, struct date today,
                                    struct new_repayment paid, struct repayment_on_books *out)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    *out = (struct repayment_on_books){0};
    if (loan_newest_record_of_kind(f, "loan.balance", 0) == NULL) return GZ_OK;
    TRY(loan_claim_calculate(f, interest_rules, day_after(today), &c));
    const struct loan_note *n = c.calculation.notes, *end = n + c.calculation.notes_n;
    while (n < end && !id_numbers_match(n->no, paid.note)) n++;
    if (n == end || n->balances.n == 0) return GZ_OK;
    const struct judged_balance *first = &n->balances.all[0];
    out->is_left_unsplit = is_on_books(n) || loan_entry_is_imported(n->drawdown);
    const int32_t day = (int32_t)date_to_days(paid.day);
    out->is_next_to_balance =
        out->is_left_unsplit && (balance_verdict_of_day(&n->balances, day) != NULL ||
                                 balance_verdict_of_day(&n->balances, day + 1) != NULL);
    if (!is_on_books(n) || day > first->day) return GZ_OK;
    out->including_balance = loan_claim_source_record_of_entry(&c, first->source);
    out->balance_day = date_of_days(first->day);
    return GZ_OK;
}

/* Takes one repayment's `amount` out of *remaining_sums, the day's total payments, starting with
 * principal. Returns how much was taken from principal and from each kind of interest. */
static struct loan_sums deduct_repayment_principal_first(struct loan_sums *remaining_sums,
                                                         int64_t           amount)
{
    struct loan_sums share = {0};
    int64_t *const   from[] = {&remaining_sums->principal, &remaining_sums->compound,
                               &remaining_sums->penalty, &remaining_sums->interest};
    int64_t *const   to[] = {&share.principal, &share.compound, &share.penalty, &share.interest};
    for (size_t i = 0; i < COUNT_OF(from); i++) {
        *to[i] = *from[i] < amount ? *from[i] : amount;
        *from[i] -= *to[i];
        amount -= *to[i];
    }
    return share;
}

/* Lists one day's repayments whose recorded principal differs from what the contract prescribes.
 * Only the day's total is calculated, so that total is first divided among the repayments, last
 * repayment first. */
static enum gz_err list_misallocated_repayments_of_day(const struct loan_claim            *c,
                                                       const struct loan_note             *n,
                                                       const struct payment_share_of_note *paid,
                                                       struct buf                         *out)
{
    struct loan_sums day = payment_split_to_loan_sums(paid->split);
    for (size_t i = n->payments_n; i-- > 0;) {
        const struct loan_entry *e = n->payments[i];
        if (e->day != date_to_days(paid->date)) continue;
        const int64_t                       total = loan_sums_total(loan_sums_of_repayment(e));
        const struct misallocated_repayment one = {loan_claim_source_record_of_entry(c, e),
                                                   paid->date, loan_sums_of_repayment(e),
                                                   deduct_repayment_principal_first(&day, total)};
        /* A waiver (减免) is skipped: it states what the bank gave up, and the contract's order of
         * repayment applies only to money paid. */
        if (loan_entry_text_is(e, LOAN_CHANNEL, "减免")) continue;
        if (one.recorded.principal != one.by_contract.principal &&
            loan_sums_total(one.by_contract) == total)
            TRY(buf_add(out, (struct bytes){(const uint8_t *)&one, sizeof one}));
    }
    return GZ_OK;
}

enum gz_err repayment_list_misallocated(const struct loan_facts *f,
                                        struct interest_rules interest_rules, struct date today,
                                        struct buf *out)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    DEFER(wiped_buf_fini) struct buf         memory = {0};
    TRY(loan_claim_calculate(f, interest_rules, day_after(today), &c));
    for (const struct loan_note *n = c.calculation.notes;
         n < c.calculation.notes + c.calculation.notes_n; n++) {
        struct claim_result r;
        /* Skip a loan note for which the bank has stated the remaining balance, because the
         * pre-filing checks already verify that balance. */
        if (!n->is_sued || loan_note_has_current_balance(n)) continue;
        const int64_t booked =
            n->drawn - value_timeline_value_on_day(&n->repaid, (int32_t)date_to_days(today));
        if (llabs(booked - n->claimed.principal) <= LOAN_LITTLE_FEN) continue;
        TRY(calculate_payment_splits(&n->claim_input, day_after(today), &memory, &r));
        for (const struct payment_share_of_note *p = r.payment_shares; p != NULL; p = p->next)
            TRY(list_misallocated_repayments_of_day(&c, n, p, out));
    }
    return GZ_OK;
}

/* --- allocating recorded repayments to principal and interest --------------------------------- */

struct repayment_allocation_context {
    const struct loan_calc_result *calculation;
    int32_t                        since_day;
    struct repayment_allocation   *out;
};

static bool is_valid_repayment_on_day(const struct loan_entry *e, const struct loan_note *n,
                                      int32_t day)
{
    return e->kind == LOAN_KIND_REPAYMENT && e->note == n && e->day == day &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE);
}

static bool repayment_needs_allocation(const struct repayment_allocation_context *x,
                                       const struct loan_entry                   *e)
{
    const struct repayment_allocation *own = &x->out[e->record_index];
    return is_valid_repayment_on_day(e, e->note, e->day) && e->day >= x->since_day &&
           !loan_entry_text_is(e, LOAN_CHANNEL, "减免") &&
           loan_sums_total(loan_sums_of_repayment(e)) > 0 &&
           own->principal + own->interest + own->excess == 0;
}

static int64_t deduct_without_going_negative(int64_t *balance, int64_t amount)
{
    const int64_t taken = *balance < amount ? *balance : amount;
    *balance -= taken;
    return taken;
}

/* Divides `paid`, the calculated split of one day's total payments, among that day's individual
 * repayments, interest first. A waiver keeps its recorded amounts. An overpayment small enough to
 * be another system's rounding counts as interest. */
static void allocate_payments_of_one_day(const struct repayment_allocation_context *x,
                                         const struct loan_note                    *n,
                                         const struct payment_share_of_note        *paid)
{
    const struct loan_entry *const end = x->calculation->entries + x->calculation->entries_n;
    const int32_t                  day = (int32_t)date_to_days(paid->date);
    const struct loan_sums         split = payment_split_to_loan_sums(paid->split);
    int64_t principal = split.principal, interest = loan_sums_total(split) - principal;
    for (const struct loan_entry *e = x->calculation->entries; e < end; e++) {
        if (!is_valid_repayment_on_day(e, n, day) || !loan_entry_text_is(e, LOAN_CHANNEL, "减免"))
            continue;
        int64_t rest = loan_sums_total(loan_sums_of_repayment(e));
        rest -= deduct_without_going_negative(&principal, loan_sums_of_repayment(e).principal);
        rest -= deduct_without_going_negative(&interest, rest);
        (void)deduct_without_going_negative(&principal, rest);
    }
    for (const struct loan_entry *e = x->calculation->entries; e < end; e++) {
        if (!is_valid_repayment_on_day(e, n, day) || !repayment_needs_allocation(x, e)) continue;
        struct repayment_allocation own = {.excess = loan_sums_total(loan_sums_of_repayment(e))};
        own.excess -= own.interest = deduct_without_going_negative(&interest, own.excess);
        own.excess -= own.principal = deduct_without_going_negative(&principal, own.excess);
        if (own.excess <= LOAN_LITTLE_FEN)
            own.interest += deduct_without_going_negative(&own.excess, own.excess);
        x->out[e->record_index] = own;
    }
}

/* After a complaint's service, a claim may keep a repayment's booked split. Reports take that split
 * only if the books have stated a balance since, and otherwise follow the contract's order. */
static bool reports_booked_splits(const struct loan_note *n)
{
    return n->books != NULL ||
           (n->balances.n > 0 && n->balances.all[n->balances.n - 1].day >= n->accelerated_on);
}

/* Adds an amount to the payment of its day, in a list of claim_payment that is sorted by day. */
static enum gz_err add_to_payments(struct buf *list, struct date day, int64_t amount)
{
    struct claim_payment  one = {day, money_of_fen(amount)};
    struct claim_payment *all = (void *)list->p;
    size_t                at = list->n / sizeof one;
    for (size_t i = 0; i < at; i++) {
        if (date_to_days(all[i].date) != date_to_days(day)) continue;
        all[i].amount = money_of_fen(money_fen(all[i].amount) + amount);
        return GZ_OK;
    }
    TRY(buf_add(list, (struct bytes){(const uint8_t *)&one, sizeof one}));
    all = (void *)list->p;
    for (; at > 0 && date_to_days(all[at - 1].date) > date_to_days(day); at--)
        all[at] = all[at - 1];
    all[at] = one;
    return GZ_OK;
}

static enum gz_err undo_splits(struct claim_loan_note *note, struct buf *payments)
{
    for (size_t i = 0; i < note->split_payments_n; i++) {
        const struct claim_split_payment *p = &note->split_payments[i];
        TRY(add_to_payments(payments, p->date,
                            money_fen(p->principal) + money_fen(p->interest) +
                                money_fen(p->penalty) + money_fen(p->compound)));
    }
    note->split_payments_n = 0;
    return GZ_OK;
}

/* Splits each repayment on a defaulted loan note, up to `day`, into principal and interest.
 * `note_on_day` is the note's state on that day, before the day's repayments. */
static enum gz_err allocate_repayments_of_one_note(const struct repayment_allocation_context *x,
                                                   const struct loan_note                    *n,
                                                   const struct loan_note *note_on_day, int32_t day)
{
    DEFER(wiped_buf_fini) struct buf payments = {0}, memory = {0};
    struct claim_loan_note           note = note_on_day->claim_input;
    struct claim_result              r;
    int64_t                          sum = 0;
    for (const struct loan_entry *e = x->calculation->entries;
         e < x->calculation->entries + x->calculation->entries_n; e++)
        if (is_valid_repayment_on_day(e, n, day)) sum += loan_sums_total(loan_sums_of_repayment(e));
    TRY(buf_add(&payments, (struct bytes){(const uint8_t *)note.payments,
                                          note.payments_n * sizeof *note.payments}));
    if (note_on_day->books == NULL && !reports_booked_splits(n)) TRY(undo_splits(&note, &payments));
    if (sum > 0) TRY(add_to_payments(&payments, date_of_days(day), sum));
    note.payments = (const void *)payments.p;
    note.payments_n = payments.n / sizeof *note.payments;
    const enum gz_err e = calculate_payment_splits(&note, date_of_days(day + 1), &memory, &r);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    for (const struct payment_share_of_note *p = r.payment_shares; p != NULL; p = p->next)
        if (date_to_days(p->date) >= x->since_day) allocate_payments_of_one_day(x, n, p);
    return GZ_OK;
}

static bool has_unallocated_repayment(const struct repayment_allocation_context *x,
                                      const struct loan_note                    *n)
{
    for (const struct loan_entry *e = x->calculation->entries;
         e < x->calculation->entries + x->calculation->entries_n; e++)
        if (e->note == n && repayment_needs_allocation(x, e)) return true;
    return false;
}

static enum gz_err allocate_repayments_of_defaulted_notes(
    const struct repayment_allocation_context *x, const struct loan_calc_result *calculation_on_day)
{
    for (size_t i = 0;
         i < calculation_on_day->notes_n && calculation_on_day->notes_n == x->calculation->notes_n;
         i++)
        if (calculation_on_day->notes[i].is_sued &&
            has_unallocated_repayment(x, &x->calculation->notes[i]))
            TRY(allocate_repayments_of_one_note(x, &x->calculation->notes[i],
                                                &calculation_on_day->notes[i],
                                                (int32_t)date_to_days(calculation_on_day->day)));
    return GZ_OK;
}

/* Returns the last day before `before_day` on which an overdue loan note has a repayment that is
 * not yet split into principal and interest, or 0. */
static int32_t last_day_with_unallocated_repayment(const struct repayment_allocation_context *x,
                                                   int32_t before_day)
{
    int32_t last = 0;
    for (const struct loan_entry *e = x->calculation->entries;
         e < x->calculation->entries + x->calculation->entries_n; e++)
        if (e->day > last && e->day < before_day && e->note != NULL &&
            repayment_needs_allocation(x, e) && loan_note_was_overdue(e->note, e->day))
            last = e->day;
    return last;
}

/* Today's calculation no longer shows what was overdue on a loan note that has been paid off. To
 * split its repayments, the loan is recalculated for each past day on which a default ended. */
enum gz_err repayment_split_all_recorded_payments(const struct loan_calc_input  *q,
                                                  const struct loan_calc_result *a,
                                                  int32_t                        since_day,
                                                  struct repayment_allocation   *out)
{
    DEFER(wiped_buf_fini) struct buf          memory = {0};
    const struct repayment_allocation_context x = {a, since_day, out};
    TRY(allocate_repayments_of_defaulted_notes(&x, a));
    for (int32_t day = last_day_with_unallocated_repayment(&x, (int32_t)date_to_days(q->day));
         day != 0; day = last_day_with_unallocated_repayment(&x, day)) {
        struct loan_calc_input  earlier = *q;
        struct loan_calc_result then = {0};
        const char             *why;
        earlier.day = date_of_days(day);
        if (loan_calculate_claim(&earlier, &memory, &then, &why) == GZ_MEMORY) return GZ_MEMORY;
        TRY(allocate_repayments_of_defaulted_notes(&x, &then));
    }
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (!repayment_needs_allocation(&x, e)) continue;
        const struct loan_sums booked = loan_sums_of_repayment(e);
        out[e->record_index] = (struct repayment_allocation){
            .principal = booked.principal, .interest = loan_sums_total(booked) - booked.principal};
    }
    return GZ_OK;
}
