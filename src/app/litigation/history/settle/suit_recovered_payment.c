#include "app/litigation/history/settle/suit_recovered_payment.h"

#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/loan/repayment_allocation.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/import_source.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/loan/loan_note_default.h"
#include "litigation/suit_draft_state.h"

#define NO_SUIT SIZE_MAX

struct suit_payments_with_breakdowns {
    struct suit_repayment_filter scope;
    struct received_payment_list payments;
    /* For each payment, its split into principal, interest and costs under the court's operative
     * part. All amounts are 0 if no operative part applies. */
    struct payment_breakdown    *breakdowns;
};
struct recovered_payments_builder {
    const struct loan_facts              *facts;
    const struct loan_calc_result        *calculation;
    struct loan_history                  *history;
    struct memory_pool                    scratch;
    /* The money received, with one item for each suit in the loan's history. */
    struct suit_payments_with_breakdowns *suits;
    /* For each entry of the loan: the amount of the repayment that is not yet assigned to a suit,
     * split into principal and interest as the contract says. */
    struct payment_breakdown             *unassigned_repayments;
};

static void recovered_payments_builder_fini(struct recovered_payments_builder *x)
{
    pool_fini(&x->scratch);
}

/* Moves up to `amount` fen from one breakdown to the other, in the order in which a payment is
 * applied: costs, interest, principal, and then excess. */
static void move_fen_between_breakdowns(struct payment_breakdown *from, int64_t amount,
                                        struct payment_breakdown *to)
{
    int64_t *const out[] = {&from->costs, &from->interest, &from->principal, &from->excess};
    int64_t *const in[] = {&to->costs, &to->interest, &to->principal, &to->excess};
    for (size_t i = 0; i < COUNT_OF(out); i++) {
        const int64_t moved = *out[i] < amount ? *out[i] : amount;
        *out[i] -= moved;
        *in[i] += moved;
        amount -= moved;
    }
}

static bool is_repayment_in_default(const struct loan_entry *e)
{
    return e->note != NULL && fen_repaid_on_suit_notes(&(struct suit_repayment_filter){0}, e) > 0 &&
           (e->day >= e->note->written_off_on || loan_note_was_overdue(e->note, e->day));
}

int32_t recovered_payment_first_day(const struct loan_calc_result *calculation)
{
    int32_t first = LOAN_NEVER;
    for (size_t i = 0; i < calculation->entries_n; i++) {
        const struct loan_entry *e = &calculation->entries[i];
        if (e->day < first && is_repayment_in_default(e)) first = e->day;
    }
    return first;
}

/* Returns the earliest write-off of the loan note, or else of the suit's notes, or NULL. */
static const struct loan_entry *find_write_off(const struct recovered_payments_builder *x,
                                               size_t suit_index, const struct loan_note *note)
{
    const struct loan_entry *first = NULL;
    for (size_t i = 0; i < x->calculation->entries_n; i++) {
        const struct loan_entry *e = &x->calculation->entries[i];
        if (e->kind != LOAN_KIND_STATUS || (first != NULL && e->day >= first->day) ||
            (e->use != LOAN_USE_COUNTS && e->use != LOAN_USE_AFTER_CALCULATION_DATE) ||
            !loan_entry_text_is(e, LOAN_STATUS, "核销"))
            continue;
        if (e->note == NULL || e->note == note ||
            (note == NULL && suit_index != NO_SUIT &&
             is_entry_for_claimed_loan_note(&x->suits[suit_index].scope, e)))
            first = e;
    }
    return first;
}

/* A repayment follows its own loan note. A transfer names none, so it follows its suit's notes. */
static bool was_debt_written_off(const struct recovered_payments_builder *x, size_t suit_index,
                                 const struct received_payment *m)
{
    const struct loan_note *note = NULL;
    for (size_t i = 0; i < x->calculation->entries_n; i++)
        if (bytes_equal_c_string(x->facts->rows.records[i].id, m->record))
            note = x->calculation->entries[i].note;
    const struct loan_entry *write_off = find_write_off(x, suit_index, note);
    return write_off != NULL && write_off->day <= date_to_days(m->on);
}

static void note_write_off_of_suit(const struct recovered_payments_builder *x,
                                   struct suit_in_history                  *suit)
{
    const struct loan_entry *e = find_write_off(x, (size_t)(suit - x->history->suits.all), NULL);
    if (e == NULL) return;
    suit->totals.written_off_on = date_of_days(e->day);
    suit->totals.write_off_record =
        pool_copy_string(&x->history->pool, x->facts->rows.records[e->record_index].id);
}

/* --- splitting payments under the judgment or under the contract ------------------------------ */

/* A payment made when nothing was owed has no step, and counts entirely as excess. */
static struct payment_breakdown read_breakdown_of_payment(
    const struct debt_calculation_steps *steps, const struct dated_sum *paid)
{
    POOL_EACH(step, *steps) {
        if (step->payment != paid) continue;
        const int64_t principal = step->split[OWED_PRINCIPAL];
        const int64_t costs =
            step->split[OWED_COURT_FEE] + step->split[OWED_COSTS] + step->split[OWED_OUTLAYS];
        return (struct payment_breakdown){.principal = principal,
                                          .interest = step->amount - principal - costs,
                                          .costs = costs,
                                          .excess = paid->amount - step->amount};
    }
    return (struct payment_breakdown){.excess = paid->amount};
}

static enum gz_err split_payments_into_judgment_debt_parts(
    struct recovered_payments_builder *x, const struct suit_in_history *suit,
    struct suit_payments_with_breakdowns *money)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    const size_t                                         n = money->payments.n;
    if (n == 0) return GZ_OK;
    money->breakdowns = pool_alloc(&x->scratch, n * sizeof *money->breakdowns);
    if (money->breakdowns == NULL) return GZ_MEMORY;
    if (suit->part == NULL) return GZ_OK;
    const enum gz_err e =
        loan_debt_list_calculation_steps(x->history, suit->reference, x->history->day, &steps);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    for (size_t i = 0; i < n; i++) {
        const struct dated_sum *paid =
            judgment_recovery_of_payment(suit, &suit->received_payments.all[i]);
        if (paid != NULL && paid->day <= date_to_days(x->history->day))
            money->breakdowns[i] = read_breakdown_of_payment(&steps, paid);
    }
    return GZ_OK;
}

static enum gz_err split_repayments_into_contract_debt_parts(struct recovered_payments_builder *x,
                                                             const struct loan_calc_input      *q)
{
    const size_t                 n = x->calculation->entries_n;
    struct repayment_allocation *applied = pool_alloc(&x->scratch, (n + 1) * sizeof *applied);
    int32_t                      since = recovered_payment_first_day(x->calculation);
    x->unassigned_repayments = pool_alloc(&x->scratch, (n + 1) * sizeof *x->unassigned_repayments);
    if (applied == NULL || x->unassigned_repayments == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < x->history->suits.n; i++)
        if (x->suits[i].scope.since_day != 0 && x->suits[i].scope.since_day < since)
            since = x->suits[i].scope.since_day;
    TRY(repayment_split_all_recorded_payments(q, x->calculation, since, applied));
    for (size_t i = 0; i < n; i++)
        x->unassigned_repayments[i] = (struct payment_breakdown){.principal = applied[i].principal,
                                                                 .interest = applied[i].interest,
                                                                 .excess = applied[i].excess};
    return GZ_OK;
}

/* --- assigning the payments to suits ---------------------------------------------------------- */

/* Finds the money received for a suit that currently has no judgment. This includes transfers that
 * staff entered under a judgment that was later set aside. */
static enum gz_err find_payments_for_suit_without_judgment(
    struct recovered_payments_builder *x, struct judgment_entries set_aside,
    struct suit_payments_with_breakdowns *money)
{
    const struct suit_in_history suit = {.entries = set_aside};
    if (set_aside.n > 0)
        money->payments = suit_collect_received_money(&money->scope, &suit, &x->scratch).payments;
    return pool_check_for_failed_allocation(&x->scratch);
}

/* An import adds no cash to any month, so its suit does not take over a repayment that was recorded
 * before it, or that its balance allows for. Evidence numbers ascend with time. A later import of
 * the same case takes no recovery away from it. */
static bool is_from_before_import(const struct recovered_payments_builder *x, size_t suit_index,
                                  const struct received_payment *m)
{
    const char *reference = x->history->suits.all[suit_index].reference;
    int64_t     imported_ms = 0;
    for (size_t i = 0; suit_reference_is_imported(reference) && i < x->facts->rows.records_n; i++) {
        const struct voucher_record *r = &x->facts->rows.records[i];
        struct date                  balanced;
        if (!bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("suit")), reference) ||
            !bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("source_system")),
                                  IMPORT_SOURCE_SYSTEM))
            continue;
        if (imported_ms != 0 && r->received_ms != imported_ms) return false;
        imported_ms = r->received_ms;
        if (strncmp(m->record, (const char *)r->id.p, r->id.n) < 0 ||
            (date_decode(voucher_recorded(r, BYTES_LIT("day")), &balanced) == GZ_OK &&
             date_to_days(m->on) <= date_to_days(balanced)))
            return true;
    }
    return false;
}

/* Adds the received sum `m` to the payments that a suit has recovered. The sum is split into
 * principal, interest and costs as `by_judgment` says. Any rest is split as in the bank's books
 * (`by_books`). */
static void add_recovered_payment(struct recovered_payments_builder *x, size_t suit_index,
                                  const struct received_payment *m,
                                  struct payment_breakdown       by_judgment,
                                  struct payment_breakdown       by_books)
{
    struct memory_pool           *pool = &x->history->pool;
    struct suit_recovered_payment r = {.on = m->on,
                                       .is_judged = payment_breakdown_total(by_judgment) > 0,
                                       .is_in_kind = m->is_in_kind,
                                       .way = pool_copy_string(pool, bytes_str(m->channel)),
                                       .payer = pool_copy_string(pool, bytes_str(m->payer)),
                                       .number =
                                           pool_copy_string(pool, bytes_str(m->transaction_no)),
                                       .record = pool_copy_string(pool, bytes_str(m->record)),
                                       .payment = ""};
    if (!m->is_staff_entered_transfer) {
        r.payment = pool_copy_string(pool, bytes_str(m->payment));
        r.note = pool_copy_string(pool, bytes_str(m->note));
    }
    move_fen_between_breakdowns(&by_judgment, m->amount, &r.parts);
    move_fen_between_breakdowns(&by_books, m->amount - payment_breakdown_total(r.parts), &r.parts);
    r.parts.unsplit = m->amount - payment_breakdown_total(r.parts);
    r.is_written_off = was_debt_written_off(x, suit_index, m);
    for (size_t i = 0; suit_index == NO_SUIT && i < x->history->suits.n; i++)
        r.is_before_import |= is_from_before_import(x, i, m);
    struct suit_recovered_payments *to = suit_index == NO_SUIT
                                             ? &x->history->unsued_receipts
                                             : &x->history->suits.all[suit_index].receipts;
    if (m->amount > 0) POOL_APPEND(pool, *to, &r);
}

/* Adds a hand-entered transfer to the payments that a suit has recovered. Matching repayments in
 * the bank's books are marked as assigned, so that the money is counted only once across all
 * suits. */
static void add_manual_transfer_to_recovered_payments(struct recovered_payments_builder *x,
                                                      size_t suit_index, size_t payment_index)
{
    struct received_payment  m = x->suits[suit_index].payments.all[payment_index];
    struct payment_breakdown booked = {0};
    POOL_EACH(share, m.matching_repayments)
        for (size_t i = 0; i < x->calculation->entries_n; i++)
            if (bytes_equal_c_string(x->facts->rows.records[i].id, share->record))
                move_fen_between_breakdowns(&x->unassigned_repayments[i], share->amount, &booked);
    m.amount -= fen_of_payment_in_bank_books(&m) - payment_breakdown_total(booked);
    add_recovered_payment(x, suit_index, &m, x->suits[suit_index].breakdowns[payment_index],
                          booked);
}

/* In a case with several loans, each fen is recovered by the loan that it has paid. */
static void follow_division_in_case(struct recovered_payments_builder *x, size_t suit_index)
{
    const struct suit_payments_with_breakdowns *money = &x->suits[suit_index];
    POOL_EACH(m, money->payments) {
        if (m->is_staff_entered_transfer || m->divided_amount == 0) continue;
        if (m->other_contract != NULL)
            add_recovered_payment(x, suit_index, m, money->breakdowns[m - money->payments.all],
                                  (struct payment_breakdown){0});
        for (size_t i = 0; i < x->calculation->entries_n; i++)
            if (bytes_equal_c_string(x->facts->rows.records[i].id, m->record))
                move_fen_between_breakdowns(&x->unassigned_repayments[i],
                                            m->divided_amount - m->amount,
                                            &(struct payment_breakdown){0});
    }
}

/* A suit that has left a remainder recovers only its own share of each repayment. */
static void add_shares_of_repayments(struct recovered_payments_builder *x, size_t suit_index)
{
    const struct suit_payments_with_breakdowns *money = &x->suits[suit_index];
    POOL_EACH(m, money->payments)
        for (size_t i = 0; !m->is_staff_entered_transfer && i < x->calculation->entries_n; i++) {
            struct payment_breakdown booked = {0};
            if (!bytes_equal_c_string(x->facts->rows.records[i].id, m->record)) continue;
            move_fen_between_breakdowns(&x->unassigned_repayments[i], m->amount, &booked);
            add_recovered_payment(x, suit_index, m, money->breakdowns[m - money->payments.all],
                                  booked);
        }
}

/* Returns how a repayment is split into principal, interest and costs by the newest operative part
 * that covers the repayment. */
static struct payment_breakdown find_repayment_split_under_judgment(
    const struct recovered_payments_builder *x, const char *record)
{
    for (size_t suit = x->history->suits.n; suit-- > 0;) {
        const struct suit_payments_with_breakdowns *money = &x->suits[suit];
        if (judgment_remainder_exists(&x->history->suits.all[suit])) continue;
        for (size_t i = 0; i < money->payments.n; i++)
            if (strcmp(money->payments.all[i].record, record) == 0 &&
                payment_breakdown_total(money->breakdowns[i]) > 0 &&
                !is_from_before_import(x, suit, &money->payments.all[i]))
                return money->breakdowns[i];
    }
    return (struct payment_breakdown){0};
}

static void assign_repayment_to_suit(struct recovered_payments_builder *x,
                                     const struct loan_entry           *e)
{
    struct received_payment m = received_payment_from_repayment(
        &(struct suit_repayment_filter){x->facts, .calculation = x->calculation}, e,
        loan_history_suit_by_reference(x->history, ""), &x->scratch);
    size_t  newest = NO_SUIT;
    /* Assign the repayment to the most recent suit that covers it. `since` is the first day covered
     * by the best match so far. It starts at 1 to skip unfiled suits, whose day is 0. */
    int32_t since = 1;
    for (size_t i = 0; i < x->history->suits.n; i++) {
        const struct suit_repayment_filter *scope = &x->suits[i].scope;
        if (scope->since_day < since || fen_repaid_on_suit_notes(scope, e) == 0) continue;
        if (is_from_before_import(x, i, &m)) continue;
        newest = i;
        since = scope->since_day;
    }
    if (newest == NO_SUIT && !is_repayment_in_default(e)) return;
    if (newest != NO_SUIT && judgment_remainder_exists(&x->history->suits.all[newest]))
        newest = NO_SUIT;
    m.amount = payment_breakdown_total(x->unassigned_repayments[e->record_index]);
    const struct suit_in_history *earlier = judgment_remainder_newest_suit(x->history);
    if (earlier != NULL && earlier->remainder.repaid != NULL) {
        const struct loan_sums own = earlier->remainder.repaid[e->record_index];
        if (loan_sums_total(own) == m.amount)
            x->unassigned_repayments[e->record_index] =
                (struct payment_breakdown){own.principal, .interest = m.amount - own.principal};
    }
    add_recovered_payment(x, newest, &m, find_repayment_split_under_judgment(x, m.record),
                          x->unassigned_repayments[e->record_index]);
}

/* --- money that may be reported twice --------------------------------------------------------- */

static int64_t take_fen(int64_t *from, int64_t most)
{
    const int64_t taken = *from < most ? *from : most;
    *from -= taken;
    return taken;
}

/* Takes up to *doubted fen out of the record's receipts, and adds to *held what they had paid. */
static void hold_back(struct suit_recovered_payments list, const char *record, int64_t *doubted,
                      struct payment_breakdown *held)
{
    POOL_EACH(r, list) {
        if (strcmp(r->record, record) != 0) continue;
        const int64_t before = payment_breakdown_total(r->parts);
        int64_t       rest = *doubted - take_fen(&r->parts.excess, *doubted);
        rest -= take_fen(&r->parts.unsplit, rest);
        move_fen_between_breakdowns(&r->parts, rest, held);
        const int64_t taken = before - payment_breakdown_total(r->parts);
        r->in_doubt += taken;
        *doubted -= taken;
    }
}

/* In a case with several loans, each loan holds back its own share. */
static int64_t doubted_on_this_loan(const struct suit_payments_with_breakdowns *money,
                                    const struct received_payment              *part)
{
    POOL_EACH(m, money->payments)
        if (m->divided_amount > 0 && strcmp(m->record, part->record) == 0)
            return (int64_t)((fen)part->doubted * m->amount / m->divided_amount);
    return part->doubted;
}

/* Until staff answer, the cash is the larger of a transfer and its doubtful booking. The
 * provisional debt deducts both, so the transfer's excess may be what the booking has paid. */
static void count_doubtful_money_once(struct recovered_payments_builder *x, size_t suit_index,
                                      const struct received_payment *transfer)
{
    const struct suit_recovered_payments own = x->history->suits.all[suit_index].receipts;
    struct payment_breakdown             held = {0};
    POOL_EACH(part, transfer->doubtful_repayments) {
        int64_t doubted = doubted_on_this_loan(&x->suits[suit_index], part);
        POOL_EACH(suit, x->history->suits) hold_back(suit->receipts, part->record, &doubted, &held);
        hold_back(x->history->unsued_receipts, part->record, &doubted, &held);
    }
    POOL_EACH(r, own) {
        if (strcmp(r->record, transfer->record) != 0) continue;
        const int64_t paid = payment_breakdown_total(held);
        int64_t       freed = take_fen(&r->parts.excess, paid);
        freed += take_fen(&r->parts.unsplit, paid - freed);
        move_fen_between_breakdowns(&held, freed, &r->parts);
    }
}

enum gz_err add_recovered_payments_to_history(const struct loan_facts       *f,
                                              const struct loan_calc_input  *input,
                                              const struct loan_calc_result *calculation,
                                              struct loan_history           *history)
{
    DEFER(recovered_payments_builder_fini) struct recovered_payments_builder x = {
        f, calculation, .history = history};
    if (history->suits.n == 0 && recovered_payment_first_day(calculation) == LOAN_NEVER)
        return GZ_OK;
    x.suits = pool_alloc(&x.scratch, (history->suits.n + 1) * sizeof *x.suits);
    if (x.suits == NULL) return GZ_MEMORY;
    POOL_EACH(suit, history->suits) {
        struct suit_payments_with_breakdowns *money = &x.suits[suit - history->suits.all];
        money->scope = suit_repayment_filter_build(f, calculation, history, suit->reference);
        money->payments = suit->received_payments;
        note_write_off_of_suit(&x, suit);
        if (!suit->is_judged)
            TRY(find_payments_for_suit_without_judgment(&x, suit->set_aside, money));
        TRY(split_payments_into_judgment_debt_parts(&x, suit, money));
    }
    TRY(split_repayments_into_contract_debt_parts(&x, input));
    for (size_t suit = 0; suit < history->suits.n; suit++)
        for (size_t i = 0; i < x.suits[suit].payments.n; i++)
            if (x.suits[suit].payments.all[i].is_staff_entered_transfer)
                add_manual_transfer_to_recovered_payments(&x, suit, i);
    for (size_t suit = 0; suit < history->suits.n; suit++) {
        follow_division_in_case(&x, suit);
        if (judgment_remainder_exists(&history->suits.all[suit]))
            add_shares_of_repayments(&x, suit);
    }
    for (size_t i = 0; i < calculation->entries_n; i++)
        if (payment_breakdown_total(x.unassigned_repayments[i]) > 0)
            assign_repayment_to_suit(&x, &calculation->entries[i]);
    for (size_t suit = 0; suit < history->suits.n; suit++)
        POOL_EACH(m, x.suits[suit].payments)
            if (m->doubtful_repayments.n > 0) count_doubtful_money_once(&x, suit, m);
    return pool_check_for_failed_allocation(&x.scratch);
}
