#include "litigation/loan/loan_changes_since_suit_draft.h"

#include <stdlib.h>

#include "base/wiped_buf.h"

/* Whether the balances that `later` states are no further below those of `earlier` than small
 * payments explain. Interest goes on accruing, so it may be higher. */
static bool do_books_continue(const struct loan_entry *earlier, const struct loan_entry *later)
{
    static const enum loan_field owed[] = {LOAN_BALANCE_INTEREST, LOAN_BALANCE_PENALTY,
                                           LOAN_BALANCE_COMPOUND};
    int64_t                      interest_fall = 0;
    for (size_t i = 0; i < COUNT_OF(owed); i++)
        if (loan_entry_has_field(later, owed[i]))
            interest_fall += loan_entry_numeric_value(earlier, owed[i]) -
                             loan_entry_numeric_value(later, owed[i]);
    const int64_t principal_fall = loan_entry_numeric_value(earlier, LOAN_BALANCE) -
                                   loan_entry_numeric_value(later, LOAN_BALANCE);
    return llabs(principal_fall) <= LOAN_LITTLE_FEN && interest_fall <= LOAN_LITTLE_FEN;
}

/* A difference from the bank's balances names the newest repayment that states them. If only small
 * payments have followed the one that the draft knew, it is the difference that staff explained. */
static bool is_difference_restated_by_small_payment(
    const struct loan_screening_result *f, const struct screening_result_in_draft_suit *old)
{
    if (f->code != SCREENING_LOAN_BALANCE && f->code != SCREENING_LOAN_BOOKS_LESS) return false;
    if (f->note == NULL || f->records_n != 1) return false;
    int64_t paid = 0;
    for (size_t i = f->note->payments_n; i-- > 0 && paid <= LOAN_LITTLE_FEN;) {
        const struct loan_entry *e = f->note->payments[i];
        if (bytes_eq(e->record->event_id, old->records[0]))
            return do_books_continue(e, f->records[0]);
        paid += loan_sums_total(loan_sums_of_repayment(e));
    }
    return false;
}

static bool is_same_screening_result(const struct loan_screening_result          *f,
                                     const struct screening_result_in_draft_suit *old)
{
    if (!bytes_eq(old->code, bytes_str(screening_finding_definition_of(f->code)->code)) ||
        !bytes_eq(old->note, f->note == NULL ? (struct bytes){0} : f->note->no) ||
        old->records_n != f->records_n)
        return false;
    if (is_difference_restated_by_small_payment(f, old)) return true;
    for (size_t i = 0; i < f->records_n; i++)
        if (!bytes_eq(old->records[i], f->records[i]->record->event_id)) return false;
    return true;
}

static bool has_money_after_balance(const struct loan_note *n)
{
    return n->books->departure != DEPARTURE_NONE ||
           (n->payments_n > 0 && n->payments[n->payments_n - 1]->day > n->books->balance.day);
}

bool loan_problem_newly_blocks_filing(const struct loan_screening_result            *result,
                                      const struct loan_claim_saved_with_draft_suit *at_drafting)
{
    if (screening_finding_definition_of(result->code)->level != SCREENING_STOP ||
        result->code == SCREENING_LOAN_SETTLED || result->code == SCREENING_LOAN_PAID_TODAY)
        return false;
    /* The suit's own balance has passed this test, and later money is a change of its own. */
    if (result->code == SCREENING_LOAN_BOOKS_ACCRUED && has_money_after_balance(result->note))
        return false;
    for (size_t i = 0; i < at_drafting->findings_n; i++)
        if (is_same_screening_result(result, &at_drafting->findings[i])) return false;
    return true;
}

static bool has_same_parties(const struct loan_calc_result                 *now,
                             const struct loan_claim_saved_with_draft_suit *suit)
{
    if (now->parties_n != suit->parties_n) return false;
    for (size_t i = 0; i < now->parties_n; i++) {
        const struct loan_party *a = &now->parties[i], *b = &suit->parties[i];
        if (!bytes_eq(a->role, b->role) || !bytes_eq(a->name, b->name) ||
            !bytes_eq(a->number, b->number))
            return false;
    }
    return true;
}

static bool is_in_balance_of_suit(const struct loan_entry *e)
{
    const struct note_books *books = e->note->books;
    return books != NULL && books->departure == DEPARTURE_NONE && e->day <= books->balance.day;
}

/* Money that only a newer balance shows counts as a repayment does. */
static int64_t sum_repayments_since_day(const struct loan_calc_result *now, int64_t day)
{
    int64_t sum = 0;
    for (const struct loan_note *n = now->notes; n < now->notes + now->notes_n; n++)
        if (n->books != NULL && n->books->unexplained > 0) sum += n->books->unexplained;
    for (const struct loan_entry *e = now->entries; e < now->entries + now->entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->note != NULL && e->day >= day &&
            !is_in_balance_of_suit(e) &&
            (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE))
            sum += loan_sums_total(loan_sums_of_repayment(e));
    return sum;
}

static bool have_books_corrected_principal(const struct loan_calc_result *now)
{
    for (const struct loan_note *n = now->notes; n < now->notes + now->notes_n; n++)
        if (n->books != NULL &&
            (n->books->unexplained < 0 || n->books->departure == DEPARTURE_LESS_PRINCIPAL))
            return true;
    return false;
}

static bool has_note_on_books(const struct loan_calc_result *now)
{
    for (const struct loan_note *n = now->notes; n < now->notes + now->notes_n; n++)
        if (n->books != NULL) return true;
    return false;
}

/* Earlier versions let a reason claim principal that the books show as repaid. Without a whole
 * balance, the note has nothing else to start from. */
static bool was_drafted_above_books(const struct loan_calc_input                  *q,
                                    const struct loan_calc_result                 *now,
                                    const struct loan_claim_saved_with_draft_suit *suit)
{
    if (q->basis.rule != LOAN_BASIS_OF_SUIT) return false;
    for (const struct loan_screening_result *f = now->findings; f < now->findings + now->findings_n;
         f++)
        if (loan_basis_claims_repaid_principal(f) && !loan_problem_newly_blocks_filing(f, suit))
            return true;
    return false;
}

static bool sums_differ(struct loan_sums a, struct loan_sums b)
{
    return llabs(a.principal - b.principal) + llabs(a.interest - b.interest) +
               llabs(a.penalty - b.penalty) + llabs(a.compound - b.compound) >
           LOAN_LITTLE_FEN;
}

/* A core system sweeps a few fen of deposit interest into the loan each quarter. The complaint
 * stays true as of its day, so payments matter only once they total more than the tolerance.
 * Earlier payments that were recorded late show in the recalculation, and count towards it. */
bool loan_changes_have_material_payments(const struct loan_changes_since_suit_draft *s,
                                         int64_t                                     known)
{
    const int64_t later = llabs(s->repaid_since - known);
    const int64_t earlier = loan_sums_total(s->at_drafting) - loan_sums_total(s->recalculated);
    return later > 0 && later + (earlier > 0 ? earlier : 0) > LOAN_LITTLE_FEN;
}

static enum gz_err recalculate_claim_as_of_drafting_day(struct loan_calc_input q, struct date day,
                                                        struct loan_changes_since_suit_draft *out,
                                                        const char                          **why)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_result          again;
    q.day = day;
    TRY(loan_calculate_claim(&q, &memory, &again, why));
    out->has_recalculated = again.claim.notes_n > 0;
    out->recalculated = again.claimed;
    return GZ_OK;
}

enum gz_err loan_find_changes_since_suit_was_drafted(
    const struct loan_calc_input *q, const struct loan_calc_result *now,
    const struct loan_claim_saved_with_draft_suit *suit, struct loan_changes_since_suit_draft *out,
    const char **why)
{
    /* The digest lacks some fields of a balance. */
    const bool is_on_books =
        q->basis.balances.n > 0 || (q->basis.rule == LOAN_BASIS_OF_SUIT && has_note_on_books(now));
    struct loan_changes_since_suit_draft s = {
        .are_records_unchanged = !is_on_books && hash_eq(now->records_digest, suit->records_digest),
        .repaid_since = sum_repayments_since_day(now, date_to_days(suit->day)),
        .at_drafting = suit->claimed};
    if (!s.are_records_unchanged) {
        TRY(recalculate_claim_as_of_drafting_day(*q, suit->day, &s, why));
        if (now->default_status == LOAN_IN_ORDER) s.change_kinds |= LOAN_CHANGE_SETTLED;
        for (size_t i = 0; i < now->findings_n; i++)
            if (loan_problem_newly_blocks_filing(&now->findings[i], suit))
                s.change_kinds |= LOAN_CHANGE_NEWLY_BLOCKED;
        if (!has_same_parties(now, suit)) s.change_kinds |= LOAN_CHANGE_PARTIES;
        if (!s.has_recalculated || sums_differ(s.recalculated, s.at_drafting) ||
            have_books_corrected_principal(now))
            s.change_kinds |= LOAN_CHANGE_AMOUNTS;
        if (loan_changes_have_material_payments(&s, 0)) s.change_kinds |= LOAN_CHANGE_REPAID;
    }
    if (was_drafted_above_books(q, now, suit)) s.change_kinds |= LOAN_CHANGE_AMOUNTS;
    *out = s;
    return GZ_OK;
}
