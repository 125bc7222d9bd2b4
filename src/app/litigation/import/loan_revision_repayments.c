/* Pairs a sheet's repayments with the stored ones, one to one. So two equal rows are two payments,
 * and the same two at the next import. */
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/loan_revision.h"
#include "app/litigation/import/repayment_reversal.h"
#include "app/loan/loan_claim_calculation.h"
#include "document/imported_record.h"

#define TEXT(e, field) imported_entry_text(e, field)
#define FORMAT(...)    imported_entry_format(r->item, __VA_ARGS__)

static const char *const parts[] = {"principal", "interest", "penalty", "compound", "unsplit"};
enum { STATED_PARTS = COUNT_OF(parts) - 1 };

/* --- sums ------------------------------------------------------------------------------------- */

static int64_t fen_of(struct bytes text)
{
    struct money sum;
    return money_decode(text, &sum) == GZ_OK ? money_fen(sum) : 0;
}

static const char *yuan_of(const struct loan_revision *r, int64_t fen)
{
    char text[MONEY_TEXT_SIZE];
    return pool_copy_string(&r->item->pool, bytes_str(money_encode(money_of_fen(fen), text)));
}

static int64_t total_of_row(const struct imported_entry *e)
{
    int64_t total = 0;
    for (size_t i = 0; i < STATED_PARTS; i++) total += fen_of(bytes_str(TEXT(e, parts[i])));
    return TEXT(e, REPAYMENT_TOTAL)[0] != 0 ? fen_of(bytes_str(TEXT(e, REPAYMENT_TOTAL))) : total;
}

struct stored_total {
    int64_t            now, at_first;
    enum import_setter setter; /* somebody other than an import, if he has set any part */
};

static struct stored_total total_of_record(const struct loan_revision  *r,
                                           const struct voucher_record *s)
{
    struct stored_total t = {.setter = import_comparison_setter(s)};
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const struct voucher_text part =
            loan_field_value_and_its_correction(r->stored, s, parts[i]);
        t.now += fen_of(part.text);
        t.at_first += fen_of(part.by != NULL ? part.original : part.text);
        if (part.by != NULL && t.setter == SET_BY_IMPORT)
            t.setter = import_comparison_setter(part.by);
    }
    return t;
}

/* --- pairing ---------------------------------------------------------------------------------- */

/* The passes of the search. A looser one sees only what the stricter ones have left. One agreeing
 * value is never enough: a day has several payments, and sums and numbers recur. */
enum payment_likeness {
    SAME_NUMBER_DAY_AND_SUM,
    SAME_NUMBER_AND_DAY,
    SAME_NUMBER_AND_SUM,
    SAME_DAY_AND_SUM, /* unless each has a number of its own */
    PAYMENT_LIKENESSES
};

/* A sheet speaks only for the days that it covers. An earlier equal instalment is another one. */
static bool is_covered(const struct loan_revision *r, const struct voucher_record *s)
{
    const char *day = loan_revision_text(r, s, "occurred_on");
    bool        has_earlier = false, has_later = false;
    POOL_EACH(e, r->loan->repayments) {
        const int order = strcmp(TEXT(*e, "occurred_on"), day);
        has_earlier |= order <= 0;
        has_later |= order >= 0;
    }
    return has_earlier && has_later;
}

static bool has_sum(const struct loan_revision *r, const struct voucher_record *s, int64_t total)
{
    const struct stored_total stored = total_of_record(r, s);
    return stored.now == total || stored.at_first == total;
}

static bool is_alike(const struct loan_revision *r, const struct repayment_pair *p,
                     const struct voucher_record *s, enum payment_likeness likeness)
{
    const char *number = TEXT(p->row, "transaction_no"), *day = TEXT(p->row, "occurred_on");
    const bool  is_reversal = repayment_reversal_is_row(p->row->place.row);
    if (is_reversal != (loan_field_value(r->stored, s, "reverses").n > 0)) return false;
    const bool has_number = loan_revision_has_or_had(r, s, "transaction_no", number);
    const bool are_both_numbered = number[0] != 0 && repayment_reversal_has_real_number(r, s);
    if (likeness == SAME_DAY_AND_SUM ? are_both_numbered : !has_number) return false;
    if (likeness != SAME_NUMBER_AND_SUM && !loan_revision_has_or_had(r, s, "occurred_on", day))
        return false;
    return likeness == SAME_NUMBER_AND_DAY || has_sum(r, s, p->total);
}

static void find_partner(struct loan_revision *r, struct repayment_pair *p,
                         enum payment_likeness likeness)
{
    UNMATCHED_EACH(s, r, "loan.repayment") {
        if (!is_alike(r, p, s, likeness)) continue;
        if (!loan_revision_is_of_note(r, s, TEXT(p->row, "note_no"))) continue;
        p->stored = s;
        loan_revision_match(r, s);
        return;
    }
}

/* An imported payment that a source system has reported since is paired through that report. */
static enum gz_err pass_over_superseded_payments(struct loan_revision *r)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    bool                                     has_others = false;
    UNMATCHED_EACH(s, r, "loan.repayment") has_others |= !voucher_is_imported(s);
    if (!has_others) return GZ_OK;
    const enum gz_err e = loan_claim_classify_records_by_loan_note(r->stored, &c);
    if (e != GZ_LIMIT) TRY(e);
    for (size_t i = 0; i < c.calculation.entries_n; i++) {
        const struct loan_entry *entry = &c.calculation.entries[i];
        if (entry->kind == LOAN_KIND_REPAYMENT && entry->use == LOAN_USE_DUPLICATE)
            loan_revision_match(r, loan_claim_source_record_of_entry(&c, entry));
    }
    return GZ_OK;
}

/* --- adding and correcting -------------------------------------------------------------------- */

static void set_unsplit(const struct loan_revision *r, struct imported_entry *e, int64_t fen)
{
    imported_entry_set(e, (struct imported_value){"unsplit", yuan_of(r, fen), e->place,
                                                  REPAID_TOTAL, VALUE_STATED});
}

/* Returns what the row's total leaves of the parts, which are the row's or else the record's. */
static int64_t unsplit_rest(const struct loan_revision *r, const struct repayment_pair *p)
{
    int64_t rest = p->total;
    for (size_t i = 0; i < STATED_PARTS; i++) {
        const struct bytes own = bytes_str(TEXT(p->row, parts[i]));
        rest -= fen_of(own.n > 0 ? own : loan_field_value(r->stored, p->stored, parts[i]));
    }
    return rest;
}

static enum gz_err add_repayment(struct loan_revision *r, const struct repayment_pair *p)
{
    const int64_t rest = unsplit_rest(r, p);
    if (rest > 0) set_unsplit(r, p->row, rest);
    if (rest > 0)
        imported_entry_notice(r->item, "有还款未写明本息各多少：按总额记入，计算时依次冲抵");
    return loan_revision_add(r, p->row, FORMAT("%s 元", yuan_of(r, p->total)));
}

/* The parts of somebody else's record make up one sum, so an import adds none to them. */
static void compare_with_others_repayment(struct loan_revision *r, const struct repayment_pair *p,
                                          struct stored_total stored)
{
    const struct import_value day = {loan_revision_text(r, p->stored, "occurred_on"),
                                     stored.setter};
    (void)import_comparison_note(r->item, FORMAT("%s：还款金额", p->row->title),
                                 yuan_of(r, p->total),
                                 (struct import_value){yuan_of(r, stored.now), stored.setter});
    (void)import_comparison_note(r->item, FORMAT("%s：还款日期", p->row->title),
                                 TEXT(p->row, "occurred_on"), day);
}

static enum gz_err correct_repayment(struct loan_revision *r, const struct repayment_pair *p)
{
    const struct stored_total stored = total_of_record(r, p->stored);
    if (stored.setter != SET_BY_IMPORT) {
        compare_with_others_repayment(r, p, stored);
        return GZ_OK;
    }
    const bool    has_total = TEXT(p->row, REPAYMENT_TOTAL)[0] != 0;
    const int64_t rest = unsplit_rest(r, p);
    if (has_total && rest < 0)
        import_sheet_fault(p->row->place.sheet, p->row->place.row, REPAID_TOTAL,
                           "少于此前导入的本息之和：请一并填写本金和利息");
    if (rest > 0 || loan_field_value(r->stored, p->stored, "unsplit").n > 0)
        set_unsplit(r, p->row, rest > 0 ? rest : 0);
    return loan_revision_compare(r, p->row, p->stored);
}

static void list_rows(struct loan_revision *r, struct repayment_pairs *pairs)
{
    POOL_EACH(e, r->loan->repayments) {
        const struct revised_note *note = loan_revision_find_note(r, *e);
        const char                *day = TEXT(*e, "occurred_on");
        if (note == NULL) continue;
        if (strcmp(day, note->lent_on) < 0)
            import_sheet_fault((*e)->place.sheet, (*e)->place.row, REPAID_DAY,
                               "早于放款日：请核对日期和借据编号");
        POOL_APPEND(&r->item->pool, *pairs,
                    (&(struct repayment_pair){*e, .total = total_of_row(*e)}));
    }
}

enum gz_err loan_revision_of_repayments(struct loan_revision *r)
{
    struct repayment_pairs pairs = {0};
    list_rows(r, &pairs);
    if (pairs.n == 0) return GZ_OK;
    TRY(pass_over_superseded_payments(r));
    for (enum payment_likeness likeness = 0; likeness < PAYMENT_LIKENESSES; likeness++)
        POOL_EACH(p, pairs)
            if (p->stored == NULL) find_partner(r, p, likeness);
    UNMATCHED_EACH(s, r, "loan.repayment")
        POOL_APPEND(&r->item->pool, pairs,
                    (&(struct repayment_pair){.total = total_of_record(r, s).now, .stored = s}));
    TRY(repayment_reversal_pair_all(r, pairs));
    POOL_EACH(p, pairs)
        if (p->row != NULL) TRY(p->stored == NULL ? add_repayment(r, p) : correct_repayment(r, p));
    UNMATCHED_EACH(s, r, "loan.repayment")
        if (voucher_is_imported(s) && is_covered(r, s) && total_of_record(r, s).now > 0)
            imported_entry_notice(
                r->item,
                FORMAT(
                    "此前导入的 %s 的还款不在本表中，仍然计入：有误的请在贷款详情页将金额更正为 0",
                    loan_revision_text(r, s, "occurred_on")));
    return GZ_OK;
}
