#include "app/litigation/draft/claim_records.h"

#include "app/loan/books_claim.h"
#include "document/imported_record.h"
#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/parsed_loan_record.h"

/* A court recalculates a filed suit with all its notes, also one that has been repaid since. */
static bool is_note_in_claim(const struct loan_claim *claim, const struct loan_note *n)
{
    return n->is_sued || n->books != NULL || claim->input.basis.rule == LOAN_BASIS_OF_SUIT;
}

/* A balance from which a claim starts is judged against the note's other balances. A claim on the
 * records prints a balance only if they do not explain it. */
static bool rests_on_balance(const struct loan_calc_result *a, const struct loan_entry *e)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->books != NULL && loan_entry_applies_to_note(e, n)) return true;
        if (n->is_sued && n->bank_balances.statement == e && n->bank_balances.is_unexplained)
            return true;
    }
    return false;
}

/* The end of a party changes no sum, and a write-off only decides which balances count. */
static bool rests_on_status(const struct loan_calc_result *a, const struct loan_entry *e)
{
    if (loan_entry_text_is(e, LOAN_STATUS, "核销")) return books_claim_summarise(a).day.year != 0;
    return !loan_entry_text_is(e, LOAN_STATUS, "死亡") &&
           !loan_entry_text_is(e, LOAN_STATUS, "注销");
}

static bool rests_on(const struct loan_claim *claim, const struct loan_entry *e)
{
    if (e->note != NULL && !is_note_in_claim(claim, e->note)) return false;
    switch (e->kind) {
    case LOAN_KIND_NOTICE: return loan_entry_is_acceleration(e);
    case LOAN_KIND_STATUS: return rests_on_status(&claim->calculation, e);
    case LOAN_KIND_BALANCE: return rests_on_balance(&claim->calculation, e);
    default: return true;
    }
}

/* Only the balances vouch for terms and repayments that come from a sheet. */
static bool has_imported_history(const struct voucher_record *const *rows, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (voucher_is_imported(rows[i])) return true;
    return false;
}

static size_t append_kind(const struct loan_facts *f, const struct loan_claim *claim,
                          const char *kind, const struct voucher_record **rows)
{
    const struct loan_calc_result *a = &claim->calculation;
    const size_t                   all_n = voucher_list(&f->rows, kind, 0, "occurred_at", rows);
    size_t                         n = 0;
    for (size_t i = 0; i < all_n; i++) {
        const size_t at = (size_t)(rows[i] - f->rows.records);
        if (at >= a->entries_n || rests_on(claim, &a->entries[at])) rows[n++] = rows[i];
    }
    return n;
}

size_t claim_records_list(const struct loan_facts *f, const struct loan_claim *claim,
                          const struct voucher_record **rows)
{
    static const char *const kinds[] = {"loan.contract",  "loan.drawdown", "loan.repayment_plan",
                                        "loan.repayment", "loan.notice",   "loan.rate",
                                        "loan.status"};
    size_t                   n = 0;
    for (size_t i = 0; i < COUNT_OF(kinds); i++) n += append_kind(f, claim, kinds[i], rows + n);
    return n + (has_imported_history(rows, n)
                    ? voucher_list(&f->rows, "loan.balance", 0, "occurred_at", rows + n)
                    : append_kind(f, claim, "loan.balance", rows + n));
}
