#include "app/litigation/draft/choice_of_basis.h"

#include <string.h>

#include "app/litigation/suit/answers_to_suit_draft_problems.h"
#include "app/loan/books_claim.h"
#include "base/text.h"
#include "base/wiped_buf.h"

/* The stops for which a reason can keep the records. The others say that they cannot be
 * calculated. */
static const enum screening_finding_code differences[] = {
    SCREENING_LOAN_BALANCE, SCREENING_LOAN_BOOKS_GAP, SCREENING_LOAN_BOOKS_LESS};

static const char *find_reason(enum screening_finding_code code, const json_t *reasons,
                               const json_t *answers)
{
    const char *why = screening_reason_in_request(reasons, code);
    if (why[0] == 0) why = screening_override_last_reason(answers, code);
    return text_says_something(bytes_str(why)) ? why : NULL;
}

enum loan_basis_rule choice_of_basis_find(const struct loan_calc_result *usual,
                                          const json_t *reasons, const json_t *answers)
{
    bool is_asked = false, is_answered = false, wants_books = false, wants_records = false;
    if (loan_find_screening_result(usual, SCREENING_LOAN_BOOKS) == NULL) return LOAN_BASIS_USUAL;
    for (size_t i = 0; i < COUNT_OF(differences); i++) {
        const char *why = find_reason(differences[i], reasons, answers);
        if (why != NULL)
            *(strcmp(why, BOOKS_CLAIM_CHOICE) == 0 ? &wants_books : &wants_records) = true;
    }
    for (const struct loan_screening_result *f = usual->findings;
         f < usual->findings + usual->findings_n; f++) {
        if (!loan_basis_is_question(f)) continue;
        is_asked = true;
        is_answered |= find_reason(f->code, reasons, answers) != NULL;
    }
    if (wants_records && !wants_books && loan_basis_may_keep_records(usual))
        return LOAN_BASIS_RECORDS;
    return is_asked && (is_answered || wants_books) ? LOAN_BASIS_BOOKS : LOAN_BASIS_USUAL;
}

static enum gz_err replace_remedy(struct screening_results *f, const char *remedy)
{
    DEFER(wiped_buf_fini) struct buf message = {0};
    struct screening_result         *one = screening_results_last_added(f);
    one->remedy = remedy;
    TRY(buf_add_all(&message, one->reason, "：", remedy));
    one->message = pool_copy_string(&f->pool, buf_bytes(&message));
    return GZ_OK;
}

static bool has_repayment_after_balance(const struct loan_note *n)
{
    return n->payments_n > 0 && n->payments[n->payments_n - 1]->day > n->books->balance.day;
}

enum gz_err choice_of_basis_describe(const struct loan_claim            *c,
                                     const struct loan_screening_result *found,
                                     struct screening_results           *f)
{
    struct screening_result *one = screening_results_last_added(f);
    if (found->code == SCREENING_LOAN_RECORD && found->note != NULL && found->note->books != NULL) {
        one->reason = "账面余额与所列的逾期本金、逾期起日或其后还款的本息拆分不符";
        return replace_remedy(f, "更正记录，或录入最近的账面余额");
    }
    if (found->code == SCREENING_LOAN_BOOKS_ACCRUED && has_repayment_after_balance(found->note)) {
        one->reason = "扣除余额日以后的还款，账面不能说明仍在逾期";
        return replace_remedy(f, "录入最近的账面余额；确在逾期的，说明理由");
    }
    if (found->code == SCREENING_LOAN_BOOKS)
        one->can_override = loan_basis_may_keep_records(&c->calculation);
    if (loan_basis_claims_repaid_principal(found)) {
        one->can_override = false;
        return replace_remedy(
            f,
            "补录漏记的还款；账面先还本金的，更正还款顺序；或者录入最近的账面余额（含欠息），按账面余额起诉");
    }
    const bool has_kept_records =
        c->input.basis.rule == LOAN_BASIS_RECORDS && book_balance_is_disputed_by(found->code);
    one->offers_books = loan_basis_is_question(found) || has_kept_records;
    one->can_override |= one->offers_books;
    return one->offers_books
               ? replace_remedy(
                     f, "可能漏记还款、减免或利率调整，请补录；不再补录的，" BOOKS_CLAIM_CHOICE)
               : GZ_OK;
}
