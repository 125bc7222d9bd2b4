#include "app/litigation/import/loan_grouping.h"

#include <assert.h>
#include <stdlib.h>

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/contract_search.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/suit/find_loans.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/paper_name.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

enum { LOANS_OF_A_NOTE_MAX = 4 };

void loan_grouping_fini(struct loan_grouping *g)
{
    json_decref(g->by_contract);
    json_decref(g->by_note);
    json_decref(g->by_person);
    pool_fini(&g->pool);
}

/* --- the indexes ------------------------------------------------------------------------------ */

/* Sets *out to the number's array of loans, which is empty if the number is new. */
static enum gz_err look_up(json_t *index, struct bytes number, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf key = {0};
    TRY(folded_number_add(number, &key));
    TRY(buf_add_byte(&key, 0));
    *out = json_object_get(index, (const char *)key.p);
    if (*out != NULL) return GZ_OK;
    *out = json_array();
    return json_object_set_new_nocheck(index, (const char *)key.p, *out) == 0 ? GZ_OK : GZ_MEMORY;
}

static size_t loan_at(const json_t *loans, size_t i)
{
    return (size_t)json_integer_value(json_array_get(loans, i));
}

static enum gz_err add_once(json_t *loans, size_t loan)
{
    for (size_t i = json_array_size(loans); i-- > 0;)
        if (loan_at(loans, i) == loan) return GZ_OK;
    return json_append(loans, json_integer((json_int_t)loan));
}

static enum gz_err index_cell(json_t *index, const struct import_cell *cell, size_t loan)
{
    POOL_EACH(number, *cell) {
        json_t *loans;
        if ((*number)[0] == 0) continue;
        TRY(look_up(index, bytes_str(*number), &loans));
        TRY(add_once(loans, loan));
    }
    return GZ_OK;
}

static enum gz_err find_or_add_loan(struct loan_grouping *g, struct bytes contract_no, size_t *out)
{
    json_t *loans;
    TRY(look_up(g->by_contract, contract_no, &loans));
    if (json_array_size(loans) == 0) {
        TRY(add_once(loans, g->n));
        POOL_APPEND(&g->pool, *g,
                    (&(struct loan_group){.contract_no = pool_copy_string(&g->pool, contract_no)}));
    }
    *out = loan_at(loans, 0);
    TRY(pool_check_for_failed_allocation(&g->pool));
    assert(g->all != NULL);
    return GZ_OK;
}

/* --- stored loans ----------------------------------------------------------------------------- */

struct person_search {
    struct bytes number;
    json_t      *contracts;
};

/* The search also finds numbers that merely end so. */
static enum gz_err note_found_loan(void *ctx, const struct loan_facts *f,
                                   const struct loan_search_match *)
{
    const struct person_search *s = ctx;
    const struct bytes contract_no = loan_field_value(f, loan_contract_or_ledger(f), "contract_no");
    for (size_t i = 0; i < f->rows.records_n && contract_no.n > 0; i++)
        for (const char *const *field = WORDS("id_number", "credit_code"); *field != NULL; field++)
            if (id_numbers_match(loan_field_value(f, &f->rows.records[i], *field), s->number))
                return json_append(s->contracts, json_of_bytes(contract_no));
    return GZ_OK;
}

/* Returns a new array of the contract numbers of the person's loans that are within reach. */
static enum gz_err search_stored_loans(struct loan_grouping *g, struct bytes person, json_t **out)
{
    const struct litigation_context *l = g->source->l;
    DEFER(buf_fini) struct buf       why = {0};
    struct person_search             s = {person, *out = json_array()};
    bool                             has_more;
    const struct loan_search         search = {l->bank, l->db,           &g->source->permit,
                                               &s,      note_found_loan, FIND_LOANS_MAX};
    const enum gz_err                e = loans_find(&search, person, &has_more, &why);
    return e == GZ_MALFORMED ? GZ_OK : e;
}

/* --- rows ------------------------------------------------------------------------------------- */

static enum gz_err group_row_of_loans(struct loan_grouping *g, struct import_place at)
{
    static const size_t numbers[] = {LOANS_BORROWER_ID,     LOANS_HEAD_ID,
                                     LOANS_CO_BORROWER_IDS, LOANS_GUARANTOR_IDS,
                                     LOANS_MORTGAGOR_IDS,   LOANS_PLEDGOR_IDS};
    const char         *contract_no = import_row_text(at.row, COLUMN_CONTRACT);
    size_t              loan;
    if (contract_no[0] == 0) return GZ_OK;
    TRY(find_or_add_loan(g, bytes_str(contract_no), &loan));
    POOL_APPEND(&g->pool, g->all[loan].rows, &at);
    for (size_t i = 0; i < COUNT_OF(numbers); i++)
        TRY(index_cell(g->by_person, &at.row->cells[numbers[i]], loan));
    return index_cell(g->by_note, &at.row->cells[COLUMN_NOTE], loan);
}

static enum gz_err group_row_by_contract(struct loan_grouping *g, struct import_place at)
{
    const char *contract_no = import_row_text(at.row, COLUMN_CONTRACT);
    size_t      loan;
    if (contract_no[0] == 0) return GZ_OK;
    TRY(find_or_add_loan(g, bytes_str(contract_no), &loan));
    POOL_APPEND(&g->pool, g->all[loan].rows, &at);
    return GZ_OK;
}

/* Gives a row without a contract number that of its note's loan, in the upload or else stored. */
static enum gz_err find_contract_of_note(struct loan_grouping *g, struct import_place at)
{
    struct import_cell *contract = &at.row->cells[COLUMN_CONTRACT];
    const char         *note = import_row_text(at.row, COLUMN_NOTE);
    json_t             *loans;
    bool                is_found = false;
    if (contract->n > 0) return GZ_OK;
    if (note[0] == 0) {
        import_sheet_fault(at.sheet, at.row, COLUMN_CONTRACT, "未填写：请填写合同编号或借据编号");
        return GZ_OK;
    }
    TRY(look_up(g->by_note, bytes_str(note), &loans));
    if (json_array_size(loans) == 1) {
        assert(g->all != NULL);
        const char *number =
            pool_copy_string(g->source->pool, bytes_str(g->all[loan_at(loans, 0)].contract_no));
        POOL_APPEND(g->source->pool, *contract, &number);
        return GZ_OK;
    }
    if (json_array_size(loans) == 0) TRY(contract_search_by_note(g->source, at, note, &is_found));
    return is_found ? GZ_OK : contract_search_refuse_note(g->source, at);
}

static enum gz_err group_row_of_loans_by_note(struct loan_grouping *g, struct import_place at)
{
    if (at.row->cells[COLUMN_CONTRACT].n > 0) return GZ_OK;
    TRY(find_contract_of_note(g, at));
    return group_row_of_loans(g, at);
}

static enum gz_err group_row_of_balances(struct loan_grouping *g, struct import_place at)
{
    TRY(find_contract_of_note(g, at));
    return group_row_by_contract(g, at);
}

/* A plan or a list of repayments has many rows of one note, which is sought only once. */
static enum gz_err group_row_by_note(struct loan_grouping *g, struct import_place at)
{
    size_t loan;
    if (at.row->cells[COLUMN_CONTRACT].n > 0) return GZ_OK;
    TRY(find_contract_of_note(g, at));
    if (at.row->cells[COLUMN_CONTRACT].n == 0) return GZ_OK;
    TRY(find_or_add_loan(g, bytes_str(import_row_text(at.row, COLUMN_CONTRACT)), &loan));
    POOL_APPEND(&g->pool, g->all[loan].rows, &at);
    return index_cell(g->by_note, &at.row->cells[COLUMN_NOTE], loan);
}

typedef enum gz_err (*row_grouper)(struct loan_grouping *g, struct import_place at);

static enum gz_err group_rows(struct loan_grouping *g, const struct sheet_kind *kind,
                              row_grouper group)
{
    for (struct import_sheet *s = g->source->sheets; s < g->source->sheets + g->source->sheets_n;
         s++) {
        if (s->kind != kind) continue;
        POOL_EACH(row, s->rows) TRY(group(g, (struct import_place){s, row}));
    }
    return GZ_OK;
}

/* --- one drawdown under two contract numbers -------------------------------------------------- */

static bool has_row_of_same_drawdown(const struct loan_group *other, const struct import_row *row)
{
    static const size_t columns[] = {COLUMN_NOTE, LOANS_BORROWER_ID, LOANS_AMOUNT, LOANS_LENT};
    POOL_EACH(at, other->rows) {
        bool is_same = at->sheet->kind == &loans_sheet_kind;
        for (size_t i = 0; is_same && i < COUNT_OF(columns); i++)
            is_same =
                strcmp(import_row_text(at->row, columns[i]), import_row_text(row, columns[i])) == 0;
        if (is_same) return true;
    }
    return false;
}

static enum gz_err refuse_twin_in_upload(struct loan_grouping *g, const struct loan_group *own,
                                         struct import_place at)
{
    json_t *loans;
    TRY(look_up(g->by_note, bytes_str(import_row_text(at.row, COLUMN_NOTE)), &loans));
    /* A number that many loans have, such as 1, only counts the notes within a contract. */
    if (json_array_size(loans) > LOANS_OF_A_NOTE_MAX) return GZ_OK;
    for (size_t i = 0; i < json_array_size(loans); i++) {
        const struct loan_group *other = &g->all[loan_at(loans, i)];
        if (other != own && has_row_of_same_drawdown(other, at.row))
            import_sheet_fault(
                at.sheet, at.row, COLUMN_NOTE,
                "合同%s下也有该借据，借款人、金额和放款日均相同：请核对合同编号和借据编号",
                other->contract_no);
    }
    return GZ_OK;
}

enum gz_err loan_grouping_refuse_twins(struct loan_grouping *g, const struct loan_group *own)
{
    POOL_EACH(at, own->rows) {
        if (at->sheet->kind == &loans_sheet_kind) TRY(refuse_twin_in_upload(g, own, *at));
        else if (at->sheet->kind != &balances_sheet_kind) break;
        if (!at->row->cells[COLUMN_NOTE].is_wrong) TRY(contract_search_question(g->source, *at));
    }
    return GZ_OK;
}

/* --- scans ------------------------------------------------------------------------------------ */

static enum gz_err is_contract_number(void *ctx, struct bytes text, bool *out)
{
    struct loan_grouping            *g = ctx;
    const struct litigation_context *l = g->source->l;
    json_t                          *loans;
    int64_t                          id;
    TRY(look_up(g->by_contract, text, &loans));
    *out = json_array_size(loans) > 0;
    if (*out) return GZ_OK;
    const char *number = pool_copy_string(&g->pool, text);
    enum gz_err e = import_records_find_loan(l->bank, l->db, &g->pool, &number, &id);
    if (e == GZ_OK) e = loan_check_user_access(l->bank, l->db, &g->source->permit, id);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Appends the contract numbers of the person's loans in the sheets, or else of the stored ones. */
static enum gz_err find_loans_of_person(struct loan_grouping *g, struct bytes number, json_t **out)
{
    json_t *loans;
    TRY(look_up(g->by_person, number, &loans));
    if (json_array_size(loans) == 0) return search_stored_loans(g, number, out);
    *out = json_array();
    for (size_t i = 0; i < json_array_size(loans); i++)
        TRY(json_append(*out, json_string(g->all[loan_at(loans, i)].contract_no)));
    return GZ_OK;
}

static enum gz_err add_scan(struct loan_grouping *g, struct bytes contract_no,
                            const struct loan_scan *scan)
{
    size_t loan;
    TRY(find_or_add_loan(g, contract_no, &loan));
    POOL_APPEND(&g->pool, g->all[loan].scans, scan);
    return GZ_OK;
}

/* A person can name the loan of a file whose name fits none, or several. */
static enum gz_err group_scan_as_chosen(struct loan_grouping *g, struct loan_scan *scan,
                                        const char *cause)
{
    DEFER(buf_fini) struct buf common = {0};
    struct import_scan        *file = scan->file;
    const struct bytes         number =
        bytes_str(scan_choice_find(scan->choices, file->name, "").contract_no);
    bool is_known = false;
    file->lacks_loan = true;
    if (number.n > 0) TRY(is_contract_number(g, number, &is_known));
    if (is_known) return add_scan(g, number, scan);
    TRY(paper_name_add_common(&(struct paper_path){.text = bytes_str(file->name)}, &common));
    file->common_name = pool_copy_string(scan->pool, buf_bytes(&common));
    file->unused_because = number.n > 0 ? "没有所填的合同：请核对编号，或先导入贷款" : cause;
    return GZ_OK;
}

static enum gz_err group_scan(struct loan_grouping *g, struct import_scan *file)
{
    DEFER(json_unref) json_t *contracts = NULL;
    struct loan_scan scan = {file, .choices = g->source->scan_choices, .pool = g->source->pool};
    const struct scan_name_query query = {file->name, date_in_beijing(g->source->now),
                                          is_contract_number, g};
    TRY(scan_name_read(&query, &scan.name));
    if (scan.name.unusable_because != NULL)
        return group_scan_as_chosen(g, &scan, scan.name.unusable_because);
    if (scan.name.contract_no.n > 0) return add_scan(g, scan.name.contract_no, &scan);
    TRY(find_loans_of_person(g, scan.name.person, &contracts));
    const bool is_chosen = scan_choice_find(scan.choices, file->name, "").contract_no[0] != 0;
    if (json_array_size(contracts) == 0 || is_chosen)
        return group_scan_as_chosen(g, &scan, "系统中没有该证件号码：请核对，或先导入贷款");
    scan.is_of_several = json_array_size(contracts) > 1;
    JSON_EACH(no, contracts) TRY(add_scan(g, json_string_bytes(no), &scan));
    return GZ_OK;
}

static int compare_scans_by_name(const void *a, const void *b)
{
    const struct loan_scan *x = a, *y = b;
    return strverscmp(x->file->name, y->file->name);
}

enum gz_err loan_grouping_init(struct loan_grouping *g, struct import_source *source)
{
    *g = (struct loan_grouping){source, .by_contract = json_object(), .by_note = json_object(),
                                .by_person = json_object()};
    TRY(contract_search_prepare(source));
    TRY(group_rows(g, &loans_sheet_kind, group_row_of_loans));
    TRY(group_rows(g, &loans_sheet_kind, group_row_of_loans_by_note));
    TRY(group_rows(g, &balances_sheet_kind, group_row_of_balances));
    TRY(group_rows(g, &plans_sheet_kind, group_row_by_contract));
    TRY(group_rows(g, &repayments_sheet_kind, group_row_by_contract));
    TRY(group_rows(g, &plans_sheet_kind, group_row_by_note));
    TRY(group_rows(g, &repayments_sheet_kind, group_row_by_note));
    for (size_t i = 0; i < source->scans_n; i++) TRY(group_scan(g, &source->scans[i]));
    POOL_EACH(loan, *g)
        if (loan->scans.n > 1)
            qsort(loan->scans.all, loan->scans.n, sizeof *loan->scans.all, compare_scans_by_name);
    return pool_check_for_failed_allocation(&g->pool);
}
