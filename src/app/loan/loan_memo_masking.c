#include "app/loan/loan_memo_masking.h"

#include <string.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/wiped_buf.h"
#include "compliance/personal_numbers.h"
#include "store/evidence/matter.h"

/* An imported case has no records of its notes, so their numbers are a further column. */
static bool is_heading_of_loan_number(const char *label)
{
    static const char *const headings[] = {"合同号", "合同编号", "借据号", "借据编号"};
    for (size_t i = 0; i < COUNT_OF(headings); i++)
        if (strstr(label, headings[i]) != NULL) return true;
    return false;
}

/* Whether `word` stands in the text and covers the number. */
static bool is_within_word(struct bytes text, const struct personal_number *n, struct bytes word)
{
    for (size_t at = n->to > word.n ? n->to - word.n : 0; at <= n->from; at++)
        if (bytes_starts(bytes_slice(text, at, text.n), word)) return true;
    return false;
}

static bool is_number_of_loan(void *facts, struct bytes text, const struct personal_number *n)
{
    const struct loan_facts *f = facts;
    LOAN_RECORD_EACH(r, f)
        if (is_within_word(text, n, loan_field_value(f, r, "contract_no")) ||
            is_within_word(text, n, loan_field_value(f, r, "note_no")))
            return true;
    return false;
}

static bool has_number_to_mask(const struct loan_memo *memo)
{
    return !is_heading_of_loan_number(memo->label) &&
           personal_number_next(bytes_str(memo->text), &(struct personal_number){0});
}

/* A loan whose records cannot be read has all its numbers masked. */
static enum gz_err read_numbers_of_loan(const struct bank *bank, struct db *db, int64_t loan_id,
                                        struct loan_facts *out)
{
    struct matter loan;
    TRY(matter_get_id(db, loan_id, &loan));
    if (loan_facts_read_searchable_records(bank, db, bytes_str(loan.handle), out) != GZ_OK) {
        loan_facts_fini(out);
        *out = (struct loan_facts){0};
    }
    return GZ_OK;
}

enum gz_err loan_memos_mask(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *memos)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    POOL_EACH(memo, *memos) {
        DEFER(wiped_buf_fini) struct buf masked = {0};
        if (!has_number_to_mask(memo)) continue;
        if (facts.matter_id == 0) TRY(read_numbers_of_loan(bank, db, loan_id, &facts));
        TRY(personal_numbers_mask(bytes_str(memo->text), is_number_of_loan, &facts, &masked));
        memo->text = pool_copy_string(&memos->pool, buf_bytes(&masked));
    }
    return pool_check_for_failed_allocation(&memos->pool);
}
