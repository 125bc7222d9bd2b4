#include "app/loan/loan_memo_masking.h"

#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "compliance/personal_numbers.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"

static bool has_chinese_character(struct bytes text)
{
    enum { FIRST = 0x4e00, LAST = 0x9fff };
    if (!text_is_utf8(text)) return false;
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at);
        if (r >= FIRST && r <= LAST) return true;
    }
    return false;
}

/* An imported case has no records of its notes, so their numbers are a further column. A longer
 * heading, or a word in the cell, may introduce any other number. */
static bool lists_only_loan_numbers(const struct loan_memo *memo)
{
    static const char *const headings[] = {"合同号", "合同编号", "借据号", "借据编号"};
    for (size_t i = 0; i < COUNT_OF(headings); i++)
        if (strcmp(memo->label, headings[i]) == 0)
            return !has_chinese_character(bytes_str(memo->text));
    return false;
}

/* Whether `word` stands in the text and covers the number. */
static bool is_within_word(struct bytes text, const struct personal_number *n, struct bytes word)
{
    for (size_t at = n->to > word.n ? n->to - word.n : 0; at <= n->from; at++)
        if (bytes_starts(bytes_slice(text, at, text.n), word)) return true;
    return false;
}

static bool is_number_of_loan(const void *facts, struct bytes text, const struct personal_number *n)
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
    return !lists_only_loan_numbers(memo) &&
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

enum gz_err loan_memo_mask_text(const struct loan_facts *f, struct bytes text, struct buf *out)
{
    return personal_numbers_mask(text, is_number_of_loan, f, out);
}

enum gz_err loan_memos_mask(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *memos)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    POOL_EACH(memo, *memos) {
        DEFER(wiped_buf_fini) struct buf masked = {0};
        if (!has_number_to_mask(memo)) continue;
        if (facts.matter_id == 0) TRY(read_numbers_of_loan(bank, db, loan_id, &facts));
        TRY(loan_memo_mask_text(&facts, bytes_str(memo->text), &masked));
        memo->text = pool_copy_string(&memos->pool, buf_bytes(&masked));
    }
    return pool_check_for_failed_allocation(&memos->pool);
}

/* --- the names of assets on a page ------------------------------------------------------------ */

/* A page's other numbers, such as a court's telephone or a party's key, stay whole. */
static bool stays_whole_on_page(const void *facts, struct bytes text,
                                const struct personal_number *n)
{
    const struct loan_facts *f = facts;
    LOAN_RECORD_EACH(r, f)
        if (is_within_word(text, n, voucher_recorded(r, BYTES_LIT("thing"))))
            return is_number_of_loan(facts, text, n);
    return true;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as our own answers are. */
static enum gz_err mask_asset_names_in(const struct loan_facts *f, json_t *j)
{
    DEFER(wiped_buf_fini) struct buf masked = {0};
    const char                      *name;
    json_t                          *inner;
    JSON_EACH(item, j) TRY(mask_asset_names_in(f, item));
    json_object_foreach(j, name, inner) TRY(mask_asset_names_in(f, inner));
    if (json_string_length(j) == 0) return GZ_OK;
    TRY(personal_numbers_mask(bytes_str(json_string_value(j)), stays_whole_on_page, f, &masked));
    return json_string_setn(j, (const char *)masked.p, masked.n) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err loan_memo_mask_asset_names(const struct account *who, const struct loan_facts *f,
                                       json_t **page)
{
    if (!loan_memos_are_masked_for(who)) return GZ_OK;
    /* A cache may share parts of the page. */
    DEFER(json_unref) json_t *whole = *page;
    DEFER(json_unref) json_t *copy = json_deep_copy(whole);
    *page = NULL;
    TRY(mask_asset_names_in(f, copy));
    return json_assign_or_fail_if_null(page, json_incref(copy));
}
