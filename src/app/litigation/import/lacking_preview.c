#include "app/litigation/import/lacking_preview.h"

#include <stdlib.h>

#include "app/litigation/filing/lacking_loan.h"
#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/import/case_column.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/lists/sheet_days.h"
#include "app/loan/loan_access_scope.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"

/* --- the loans of the upload ------------------------------------------------------------------ */

struct uploaded_loan {
    int64_t loan_id;
    int32_t day; /* of its balance; 0 if its row has none */
};
struct uploaded_loans {
    struct uploaded_loan *all;
    size_t                n;
};

static int compare_uploaded(const void *a, const void *b)
{
    const struct uploaded_loan *x = a, *y = b;
    return (x->loan_id > y->loan_id) - (x->loan_id < y->loan_id);
}

/* A wrong row counts too, since the bank's books still have its loan. */
static enum gz_err add_uploaded_loan(struct import_reading *r, const struct import_row *row,
                                     struct uploaded_loans *out)
{
    const bool           is_case = r->kind == &case_import_kind;
    const char          *number = import_row_text(row, is_case ? COL_CONTRACT : COLUMN_CONTRACT);
    const char          *day = import_row_text(row, is_case ? COL_BALANCE_DAY : LOANS_BALANCE_DAY);
    struct uploaded_loan loan = {0};
    struct date          on;
    if (number[0] == 0) return GZ_OK;
    const enum gz_err e =
        import_records_find_loan(r->l->bank, r->l->db, &r->pool, &number, &loan.loan_id);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
    if (date_decode(bytes_str(day), &on) == GZ_OK) loan.day = (int32_t)date_to_days(on);
    POOL_APPEND(&r->pool, *out, &loan);
    return GZ_OK;
}

static enum gz_err find_uploaded_loans(struct import_reading *r, struct uploaded_loans *out)
{
    POOL_EACH(sheet, r->file.sheets) {
        if (sheet->kind != &case_sheet_kind && sheet->kind != &loans_sheet_kind) continue;
        POOL_EACH(row, sheet->rows) TRY(add_uploaded_loan(r, row, out));
    }
    TRY(pool_check_for_failed_allocation(&r->pool));
    if (out->n > 0) qsort(out->all, out->n, sizeof *out->all, compare_uploaded);
    return GZ_OK;
}

static const struct uploaded_loan *find_in_upload(struct uploaded_loans upload, int64_t loan_id)
{
    const struct uploaded_loan key = {.loan_id = loan_id};
    return upload.n == 0 ? NULL : bsearch(&key, upload.all, upload.n, sizeof key, compare_uploaded);
}

/* --- a lacking loan's last balance ------------------------------------------------------------ */

static int64_t fen_in_field(const struct loan_facts *f, const struct voucher_record *r,
                            const char *field)
{
    struct money sum;
    return money_decode(loan_field_value(f, r, field), &sum) == GZ_OK ? money_fen(sum) : 0;
}

struct last_balance {
    int32_t day;
    int64_t principal, total; /* in fen, without delay interest */
};

static void add_balance(const struct loan_facts *f, const struct voucher_record *r, bool is_case,
                        struct last_balance *sum)
{
    static const char *const of_note[] = {"balance", "balance.interest", "balance.penalty",
                                          "balance.compound"};
    const char *principal = is_case ? confirmed_balance_components[OWED_PRINCIPAL].key : of_note[0];
    sum->principal += fen_in_field(f, r, principal);
    for (size_t i = 0; !is_case && i < COUNT_OF(of_note); i++)
        sum->total += fen_in_field(f, r, of_note[i]);
    for (size_t i = 0; is_case && i < OWED_BALANCES; i++)
        if (i != OWED_DELAY_INTEREST)
            sum->total += fen_in_field(f, r, confirmed_balance_components[i].key);
}

/* Whether another balance of the same note is of a later day, or was recorded later. */
static bool is_superseded(const struct loan_facts *f, const struct voucher_record *r,
                          struct sheet_balance own)
{
    LOAN_RECORD_EACH(other, f) {
        const struct sheet_balance b = sheet_days_balance_of(f, other);
        const bool                 is_later = b.day > own.day || (b.day == own.day && other > r);
        if (is_later && b.is_case == own.is_case &&
            bytes_eq(loan_field_value(f, other, "note_no"), loan_field_value(f, r, "note_no")))
            return true;
    }
    return false;
}

static struct last_balance find_last_balance(const struct loan_facts *f, bool is_case)
{
    struct last_balance sum = {0};
    LOAN_RECORD_EACH(r, f) {
        const struct sheet_balance b = sheet_days_balance_of(f, r);
        if (b.day == 0 || b.is_case != is_case || is_superseded(f, r, b)) continue;
        add_balance(f, r, is_case, &sum);
        if (b.day > sum.day) sum.day = b.day;
    }
    return sum;
}

/* A loan that was just destroyed, or cannot be read, must not end the preview. */
static enum gz_err append_lacking_loan(const struct litigation_context *l,
                                       const struct sheet_presence *p, json_t *out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const enum gz_err                        e = loan_history_read_records(l, p->loan_id, &f);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
    const struct voucher_record *contract = loan_contract_or_ledger(&f);
    const struct last_balance    last = find_last_balance(&f, p->is_case);
    if (contract == NULL || last.day == 0) return GZ_OK;
    json_t *balance = JSON_OBJECT_OF(PUT("on", date_of_days(last.day)),
                                     PUT("principal", money_of_fen(last.principal)),
                                     PUT("total", money_of_fen(last.total)));
    return json_append(
        out, JSON_OBJECT_OF(PUT("contract_no", loan_field_value(&f, contract, "contract_no")),
                            PUT("borrower", loan_field_value(&f, contract, "borrower.name")),
                            PUT("last", balance)));
}

/* --- the list --------------------------------------------------------------------------------- */

/* Keeps the rows of the upload's kind that the viewer may see. */
static struct sheet_presences select_rows(const struct import_reading *r,
                                          struct sheet_presences       all)
{
    struct sheet_presences kept = {all.all, 0};
    POOL_EACH(p, all)
        if (p->is_case == (r->kind == &case_import_kind) &&
            loan_branch_is_in_user_scope(&r->source.permit, &p->lent_by))
            kept.all[kept.n++] = *p;
    return kept;
}

static void apply_upload(struct uploaded_loans upload, struct sheet_presences rows)
{
    POOL_EACH(p, rows) {
        const struct uploaded_loan *loan = find_in_upload(upload, p->loan_id);
        if (loan != NULL && loan->day > p->last_day) p->last_day = loan->day;
        if (p->last_day > p->newest_day) p->newest_day = p->last_day;
    }
}

/* A supplement of another day is no part of the full file, and does not lack what that lacks. */
static bool is_part_of_full_file(struct uploaded_loans upload, struct sheet_presences peers)
{
    POOL_EACH(p, peers) {
        const struct uploaded_loan *loan = find_in_upload(upload, p->loan_id);
        if (loan != NULL && loan->day == p->file_day) return true;
    }
    return false;
}

enum gz_err lacking_preview_list(struct import_reading *r, json_t *out)
{
    DEFER(buf_fini) struct buf table = {0};
    struct uploaded_loans      upload = {0};
    TRY(sheet_presence_list(r->l->db, &table));
    struct sheet_presences rest = select_rows(r, sheet_presences_in(&table)), peers;
    if (rest.n == 0) return GZ_OK;
    TRY(find_uploaded_loans(r, &upload));
    apply_upload(upload, rest);
    lacking_loan_find_files(rest);
    while (lacking_loan_take_peers(&rest, &peers)) {
        if (!is_part_of_full_file(upload, peers)) continue;
        POOL_EACH(p, peers)
            if (lacking_loan_needs_check(p) && find_in_upload(upload, p->loan_id) == NULL)
                TRY(append_lacking_loan(r->l, p, out));
    }
    return GZ_OK;
}
