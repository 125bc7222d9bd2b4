#include "app/litigation/import/contract_search.h"

#include <stdio.h>

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/row_view.h"
#include "app/litigation/suit/find_loans.h"
#include "app/record/loan_number.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_record_fields.h"
#include "store/people/loan_index_progress.h"

/* A spreadsheet turns a text of up to 15 digits into a number. */
enum { NUMBER_DIGITS_MAX = 15, LOST_ZEROS_MAX = 8, PADDED_SIZE = 24, CANDIDATES_MAX = 12 };
#define LOST_ZEROS "表格软件可能去掉了开头的 0，请把该列设为文本后重新导出"

/* The job may have many parties left to index, and an import seeks none. */
static enum gz_err index_new_records(const struct litigation_context *l)
{
    for (;;) {
        bool has_all, is_behind;
        TRY(loan_index_has_all_records(l->db, &has_all));
        if (has_all) return GZ_OK;
        TRY(loan_search_index_update(l->bank, l->db, &is_behind));
        if (!is_behind) return GZ_OK;
    }
}

enum gz_err contract_search_prepare(const struct import_source *source)
{
    const enum gz_err e = index_new_records(source->l);
    return e == GZ_BUSY || e == GZ_IO ? GZ_OK : e;
}

/* --- loans with a number ---------------------------------------------------------------------- */

struct number_search {
    const struct import_source *source;
    const struct import_place  *like; /* A loan must not contradict this row; or NULL. */
    struct bytes                number;
    const char                 *contract_no; /* of the first loan that fits */
    size_t                      found_n;
};

static bool has_borrower_of_row(const struct loan_facts *f, struct import_place at)
{
    const struct voucher_record *contract = loan_contract_or_ledger(f);
    const struct bytes           name = bytes_str(row_view_text(at, BALANCES_BORROWER)),
                                 number = bytes_str(row_view_text(at, BALANCES_BORROWER_ID)),
                                 id = loan_field_value(f, contract, "borrower.id_number"),
                                 code = loan_field_value(f, contract, "borrower.credit_code");
    if (number.n > 0 && id.n + code.n > 0)
        return id_numbers_match(id, number) || id_numbers_match(code, number);
    return name.n == 0 || bytes_eq(name, loan_field_value(f, contract, "borrower.name"));
}

/* A renewal may repeat its predecessor's note number and amount, but not its day. */
static bool may_be_drawdown_of_row(const struct loan_facts *f, const struct voucher_record *r,
                                   struct import_place at)
{
    struct date day;
    char        text[DATE_TEXT_SIZE];
    if (at.sheet->kind != &loans_sheet_kind) return true;
    const char        *lent_on = import_row_text(at.row, LOANS_LENT);
    const struct bytes amount = bytes_str(import_row_text(at.row, LOANS_AMOUNT)),
                       stored = loan_field_value(f, r, "amount");
    if (amount.n > 0 && stored.n > 0 && !bytes_eq(amount, stored)) return false;
    return lent_on[0] == 0 ||
           loan_parse_beijing_date(loan_field_value(f, r, "occurred_on"), &day) != GZ_OK ||
           strcmp(date_encode(day, text), lent_on) == 0;
}

static enum gz_err count_if_it_fits(void *ctx, const struct loan_facts *f,
                                    const struct loan_search_match *)
{
    struct number_search *s = ctx;
    const struct bytes contract_no = loan_field_value(f, loan_contract_or_ledger(f), "contract_no");
    bool               has_number = id_numbers_match(contract_no, s->number);
    if (contract_no.n == 0 || (s->like != NULL && !has_borrower_of_row(f, *s->like))) return GZ_OK;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        has_number |= record_is_current_and_of_kind(f, r, "loan.drawdown") &&
                      id_numbers_match(loan_field_value(f, r, "note_no"), s->number) &&
                      (s->like == NULL || may_be_drawdown_of_row(f, r, *s->like));
    if (has_number && s->found_n++ == 0)
        s->contract_no = pool_copy_string(s->source->pool, contract_no);
    return GZ_OK;
}

/* Counts the loans that have the number as a note's or as their own. A number that many loans have,
 * such as 1, only counts the notes within a contract, and finds none. */
static enum gz_err count_loans(struct number_search *s, const char *number)
{
    const struct litigation_context *l = s->source->l;
    if (number[0] == 0) return GZ_OK;
    const struct loan_search search = {l->bank,          l->db,         &s->source->permit, s,
                                       count_if_it_fits, CANDIDATES_MAX};
    s->number = bytes_str(number);
    const enum gz_err e = loans_find_by_whole_number(&search, s->number);
    s->number = (struct bytes){0};
    return e;
}

/* Returns false if a spreadsheet cannot have made the number by dropping so many zeros. */
static bool restore_zeros(const char *number, int zeros, char out[PADDED_SIZE])
{
    const size_t n = strlen(number);
    if (n == 0 || n > NUMBER_DIGITS_MAX || zeros > LOST_ZEROS_MAX) return false;
    if (number[0] == '0' || strspn(number, "0123456789") != n) return false;
    memset(out, '0', (size_t)zeros);
    memcpy(out + zeros, number, n + 1);
    return true;
}

/* --- a row with only a note ------------------------------------------------------------------- */

enum gz_err contract_search_by_note(const struct import_source *source, struct import_place at,
                                    const char *note, bool *is_found)
{
    struct number_search s = {.source = source};
    struct import_cell  *cell = &at.row->cells[COLUMN_CONTRACT];
    TRY(count_loans(&s, note));
    *is_found = s.found_n == 1;
    if (!*is_found) return GZ_OK;
    cell->all = NULL;
    cell->n = 0;
    POOL_APPEND(source->pool, *cell, &s.contract_no);
    return pool_check_for_failed_allocation(source->pool);
}

enum gz_err contract_search_refuse_note(const struct import_source *source, struct import_place at)
{
    struct number_search s = {.source = source};
    const char          *note = import_row_text(at.row, COLUMN_NOTE);
    char                 padded[PADDED_SIZE];
    for (int zeros = 1; s.found_n == 0 && restore_zeros(note, zeros, padded); zeros++)
        TRY(count_loans(&s, padded));
    if (s.found_n > 0)
        import_sheet_fault(at.sheet, at.row, COLUMN_NOTE, "没有该借据，但有借据%s：" LOST_ZEROS,
                           padded);
    else
        import_sheet_fault(at.sheet, at.row, COLUMN_NOTE,
                           "没有该借据，或多笔贷款都有该编号：请核对，或一并填写合同编号");
    return GZ_OK;
}

/* --- a row with an unknown contract ----------------------------------------------------------- */

static enum gz_err find_contract_with_zeros(struct number_search *s, const char *contract_no)
{
    const struct litigation_context *l = s->source->l;
    char                             padded[PADDED_SIZE];
    for (int zeros = 1; s->found_n == 0 && restore_zeros(contract_no, zeros, padded); zeros++) {
        int64_t           id;
        const enum gz_err e =
            loan_number_search(l->bank, l->db, (struct bytes){0}, bytes_str(padded), &id);
        if (e == GZ_OK) TRY(count_loans(s, padded));
        else if (e != GZ_MISSING) return e;
    }
    return GZ_OK;
}

enum gz_err contract_search_question(const struct import_source *source, struct import_place at)
{
    struct number_search s = {source, .like = &at};
    TRY(find_contract_with_zeros(&s, import_row_text(at.row, COLUMN_CONTRACT)));
    if (s.found_n > 0) {
        import_sheet_fault(at.sheet, at.row, COLUMN_CONTRACT,
                           "系统中没有该合同，但有合同%s：" LOST_ZEROS, s.contract_no);
        return GZ_OK;
    }
    TRY(count_loans(&s, row_view_text(at, COLUMN_NOTE)));
    if (s.found_n > 0)
        import_sheet_fault(at.sheet, at.row, COLUMN_CONTRACT,
                           "系统中没有该合同，但合同%s下也有该借据：请核对合同编号和借据编号",
                           s.contract_no);
    return GZ_OK;
}
