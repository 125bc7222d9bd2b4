#include "app/litigation/import/repayment_reversal.h"

#include <string.h>

#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"

#define TEXT(e, field) imported_entry_text(e, field)
#define NUMBER         "transaction_no"

static bool has_amount(const struct import_row *row, bool is_negative)
{
    for (size_t column = REPAID_TOTAL; column <= REPAID_COMPOUND; column++)
        if (row->cells[column].is_negative == is_negative &&
            strpbrk(import_row_text(row, column), "123456789") != NULL)
            return true;
    return false;
}

bool repayment_reversal_is_row(const struct import_row *row)
{
    return strcmp(import_row_text(row, REPAID_WAY), REPAID_REVERSAL) == 0 || has_amount(row, true);
}

static int64_t total_of(const struct imported_entry *e)
{
    int64_t      parts = 0;
    struct money sum;
    if (money_decode(bytes_str(TEXT(e, REPAYMENT_TOTAL)), &sum) == GZ_OK) return money_fen(sum);
    for (size_t column = REPAID_PRINCIPAL; column <= REPAID_COMPOUND; column++)
        if (money_decode(bytes_str(import_row_text(e->place.row, column)), &sum) == GZ_OK)
            parts += money_fen(sum);
    return parts;
}

static bool is_reversed(const struct imported_loan *loan, const char *number)
{
    POOL_EACH(e, loan->repayments)
        if (number[0] != 0 && strcmp(TEXT(*e, "reverses"), number) == 0) return true;
    return false;
}

static bool may_cancel(const struct imported_entry *reversal, const struct imported_entry *paid)
{
    return TEXT(paid, "reverses")[0] == 0 && !repayment_reversal_is_row(paid->place.row) &&
           strcmp(TEXT(paid, "note_no"), TEXT(reversal, "note_no")) == 0 &&
           strcmp(TEXT(paid, "occurred_on"), TEXT(reversal, "occurred_on")) <= 0 &&
           total_of(paid) == total_of(reversal);
}

/* Some systems book a reversal under its payment's own number. */
static struct imported_entry *find_payment(const struct imported_loan  *loan,
                                           const struct imported_entry *reversal)
{
    const char            *number = TEXT(reversal, NUMBER);
    struct imported_entry *latest = NULL;
    POOL_EACH(e, loan->repayments) {
        if (!may_cancel(reversal, *e) || is_reversed(loan, TEXT(*e, NUMBER))) continue;
        if (number[0] != 0 && strcmp(TEXT(*e, NUMBER), number) == 0) return *e;
        if (latest == NULL || strcmp(TEXT(*e, "occurred_on"), TEXT(latest, "occurred_on")) >= 0)
            latest = *e;
    }
    return latest;
}

static void set_value(struct imported_entry *e, const char *field, const char *text)
{
    imported_entry_set(e,
                       (struct imported_value){field, text, e->place, REPAID_NUMBER, VALUE_STATED});
}

/* A record names what it reverses by a number, so a payment without one is called by its day and
 * sum. The next file gives it the same name. */
static void name_payment(const struct imported_loan *loan, struct imported_entry *paid)
{
    char        sum[MONEY_TEXT_SIZE];
    const char *own = imported_entry_format(loan->item, "（%s的%s元）", TEXT(paid, "occurred_on"),
                                            money_encode(money_of_fen(total_of(paid)), sum));
    const char *name = own;
    for (unsigned n = 2; is_reversed(loan, name) && !loan->item->pool.has_failed; n++)
        name = imported_entry_format(loan->item, "%s%u", own, n);
    set_value(paid, NUMBER, name);
}

void repayment_reversal_pair_all(struct imported_loan *loan)
{
    POOL_EACH(e, loan->repayments) {
        const struct import_place at = (*e)->place;
        if (!repayment_reversal_is_row(at.row)) continue;
        if (has_amount(at.row, true) && has_amount(at.row, false))
            import_sheet_fault(at.sheet, at.row, REPAID_TOTAL,
                               "金额有正有负：请把冲正和还款分两行填写");
        if (at.row->is_wrong || TEXT(*e, "reverses")[0] != 0) continue;
        struct imported_entry *paid = find_payment(loan, *e);
        if (paid == NULL) {
            import_sheet_fault(at.sheet, at.row, REPAID_TOTAL,
                               "找不到所冲正的还款：请把此前同额的那笔还款也列入本表");
            continue;
        }
        if (TEXT(paid, NUMBER)[0] == 0) name_payment(loan, paid);
        set_value(*e, "reverses", TEXT(paid, NUMBER));
    }
}
