#include "app/litigation/import/repayment_reversal.h"

#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"

#define TEXT(e, field) imported_entry_text(e, field)
#define FORMAT(...)    imported_entry_format(r->item, __VA_ARGS__)
#define NUMBER         "transaction_no"
#define NAME_START     "（"

bool repayment_reversal_has_real_number(const struct loan_revision  *r,
                                        const struct voucher_record *s)
{
    const struct bytes number = loan_field_value(r->stored, s, NUMBER);
    return number.n > 0 && !bytes_starts(number, BYTES_LIT(NAME_START));
}

/* --- a payment as it will be after the import ------------------------------------------------- */

static const char *stored_text(const struct loan_revision *r, const struct repayment_pair *p,
                               const char *field)
{
    return p->stored == NULL ? "" : loan_revision_text(r, p->stored, field);
}

static const char *text_of(const struct loan_revision *r, const struct repayment_pair *p,
                           const char *field)
{
    const char *given = p->row == NULL ? "" : TEXT(p->row, field);
    return given[0] != 0 ? given : stored_text(r, p, field);
}

/* An import replaces no number. */
static const char *number_of(const struct loan_revision *r, const struct repayment_pair *p)
{
    const char *stored = stored_text(r, p, NUMBER);
    if (p->name != NULL) return p->name;
    return stored[0] != 0 ? stored : text_of(r, p, NUMBER);
}

static bool is_of_note(const struct loan_revision *r, const struct repayment_pair *p,
                       const char *note)
{
    return p->row == NULL ? loan_revision_is_of_note(r, p->stored, note)
                          : strcmp(TEXT(p->row, "note_no"), note) == 0;
}

static bool is_reversal(const struct loan_revision *r, const struct repayment_pair *p)
{
    return p->row != NULL ? repayment_reversal_is_row(p->row->place.row)
                          : stored_text(r, p, "reverses")[0] != 0;
}

static bool is_reversed(const struct loan_revision *r, struct repayment_pairs pairs,
                        const char *note, const char *number)
{
    POOL_EACH(p, pairs)
        if (number[0] != 0 && p->total > 0 && strcmp(text_of(r, p, "reverses"), number) == 0 &&
            is_of_note(r, p, note))
            return true;
    return false;
}

/* --- pairing ---------------------------------------------------------------------------------- */

/* A record names what it reverses by a number, and an import adds none to another's record. */
static bool can_be_named(const struct loan_revision *r, const struct repayment_pair *p)
{
    return p->stored == NULL || stored_text(r, p, NUMBER)[0] != 0 ||
           import_comparison_setter(p->stored) == SET_BY_IMPORT;
}

static bool may_cancel(const struct loan_revision *r, const struct repayment_pair *reversal,
                       const struct repayment_pair *paid)
{
    return paid->total == reversal->total && !is_reversal(r, paid) && can_be_named(r, paid) &&
           is_of_note(r, paid, TEXT(reversal->row, "note_no")) &&
           strcmp(text_of(r, paid, "occurred_on"), TEXT(reversal->row, "occurred_on")) <= 0;
}

/* Some systems book a reversal under its payment's own number. */
static struct repayment_pair *find_payment(const struct loan_revision  *r,
                                           struct repayment_pairs       pairs,
                                           const struct repayment_pair *reversal)
{
    const char *number = TEXT(reversal->row, NUMBER), *note = TEXT(reversal->row, "note_no");
    struct repayment_pair *latest = NULL;
    POOL_EACH(p, pairs) {
        if (!may_cancel(r, reversal, p) || is_reversed(r, pairs, note, number_of(r, p))) continue;
        if (number[0] != 0 && strcmp(number_of(r, p), number) == 0) return p;
        if (latest == NULL ||
            strcmp(text_of(r, p, "occurred_on"), text_of(r, latest, "occurred_on")) >= 0)
            latest = p;
    }
    return latest;
}

static void set_value(struct imported_entry *e, const char *field, const char *text)
{
    imported_entry_set(e,
                       (struct imported_value){field, text, e->place, REPAID_NUMBER, VALUE_STATED});
}

/* A payment without a number is called by its day and sum. */
static const char *make_up_name(const struct loan_revision *r, struct repayment_pairs pairs,
                                const char *note, const struct repayment_pair *paid)
{
    char        sum[MONEY_TEXT_SIZE];
    const char *own = FORMAT(NAME_START "%s的%s元）", text_of(r, paid, "occurred_on"),
                             money_encode(money_of_fen(paid->total), sum));
    const char *name = own;
    for (unsigned n = 2; is_reversed(r, pairs, note, name) && !r->item->pool.has_failed; n++)
        name = FORMAT("%s%u", own, n);
    return name;
}

static enum gz_err pair_reversal(struct loan_revision *r, struct repayment_pairs pairs,
                                 const struct repayment_pair *reversal)
{
    struct imported_entry *e = reversal->row;
    struct repayment_pair *paid = find_payment(r, pairs, reversal);
    if (paid == NULL) {
        import_sheet_fault(e->place.sheet, e->place.row, REPAID_TOTAL,
                           "找不到所冲正的还款：请把此前同额的那笔还款也列入本表");
        return GZ_OK;
    }
    const bool  has_number = number_of(r, paid)[0] != 0;
    const char *number =
        has_number ? number_of(r, paid) : make_up_name(r, pairs, TEXT(e, "note_no"), paid);
    e->title = FORMAT("%s（所冲正的是 %s 的还款）", e->title, text_of(r, paid, "occurred_on"));
    set_value(e, "reverses", number);
    if (paid->row == NULL) loan_revision_match(r, paid->stored);
    if (has_number) return GZ_OK;
    paid->name = number;
    if (paid->row != NULL) set_value(paid->row, NUMBER, number);
    return paid->row != NULL
               ? GZ_OK
               : import_records_correct(r->records,
                                        &(struct import_correction){paid->stored, NUMBER, number,
                                                                    "依据再次导入的表格", e});
}

/* A stored reversal refers to the made-up name, so a real number that comes later gives way. */
static void keep_made_up_name(const struct loan_revision *r, struct repayment_pairs pairs,
                              const struct repayment_pair *paid)
{
    struct imported_value *real = imported_entry_find(paid->row, NUMBER);
    const char            *name = stored_text(r, paid, NUMBER);
    if (real == NULL || name[0] == 0 || repayment_reversal_has_real_number(r, paid->stored)) return;
    POOL_EACH(p, pairs) {
        struct imported_value *named =
            p->row == NULL ? NULL : imported_entry_find(p->row, "reverses");
        if (named != NULL && strcmp(named->text, real->text) == 0) named->text = name;
    }
    real->text = name;
}

enum gz_err repayment_reversal_pair_all(struct loan_revision *r, struct repayment_pairs pairs)
{
    POOL_EACH(p, pairs)
        if (p->row != NULL) keep_made_up_name(r, pairs, p);
    POOL_EACH(p, pairs)
        if (is_reversal(r, p) && text_of(r, p, "reverses")[0] == 0) TRY(pair_reversal(r, pairs, p));
    return GZ_OK;
}
