#include "app/litigation/import/lacking_preview.h"

#include <stdlib.h>

#include "app/litigation/filing/lacking_loan.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/row_view.h"
#include "app/litigation/filing/sheet_days.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "store/evidence/stray.h"

/* --- the loans of the upload ------------------------------------------------------------------ */

struct uploaded_loan {
    int64_t     loan_id;
    int32_t     day;     /* of its balance; 0 if its row has none */
    const char *note;    /* "" if its row names none */
    bool        is_bare; /* Its balance is a loan's or a case's, whichever is stored. */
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
static enum gz_err add_uploaded_loan(struct import_reading *r, struct import_place at,
                                     struct uploaded_loans *out)
{
    const char          *number = row_view_text(at, COLUMN_CONTRACT);
    const char          *day = row_view_text(at, BALANCES_DAY);
    struct uploaded_loan loan = {.note = row_view_text(at, COLUMN_NOTE),
                                 .is_bare = balance_row_is_bare(at)};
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
        if (sheet->kind == &plans_sheet_kind || sheet->kind == &repayments_sheet_kind) continue;
        POOL_EACH(row, sheet->rows)
            TRY(add_uploaded_loan(r, (struct import_place){sheet, row}, out));
    }
    TRY(pool_check_for_failed_allocation(&r->pool));
    if (out->n > 0) qsort(out->all, out->n, sizeof *out->all, compare_uploaded);
    return GZ_OK;
}

static struct uploaded_loans rows_of_loan(struct uploaded_loans upload, int64_t loan_id)
{
    const struct uploaded_loan key = {.loan_id = loan_id};
    struct uploaded_loans      rows = {0};
    if (upload.n > 0) rows.all = bsearch(&key, upload.all, upload.n, sizeof key, compare_uploaded);
    if (rows.all == NULL) return rows;
    while (rows.all > upload.all && rows.all[-1].loan_id == loan_id) rows.all--;
    while (rows.all + rows.n < upload.all + upload.n && rows.all[rows.n].loan_id == loan_id)
        rows.n++;
    return rows;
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

/* A row without a note's number is that of the loan's only note. */
static bool has_note(struct uploaded_loans rows, const struct loan_note_in_history *note)
{
    POOL_EACH(row, rows)
        if (row->note[0] == 0 || id_numbers_match(bytes_str(row->note), bytes_str(note->number)))
            return true;
    return false;
}

/* Adds up the notes that neither the loan's uploaded rows nor the rest of the file have. The day is
 * the oldest of theirs. It stays 0 if there is no such note, or if staff have answered for it. */
static enum gz_err add_lacking_notes(const struct litigation_context *l, const struct loan_facts *f,
                                     const struct sheet_presence *p, struct uploaded_loans rows,
                                     struct last_balance *sum)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    TRY(loan_history_build_alone(l, f, date_in_beijing(clock_now()), &h));
    POOL_EACH(note, h->notes) {
        const struct judged_balance *b = sheet_days_last_of_expected_note(h, note);
        if (b == NULL || has_note(rows, note) || !lacking_loan_is_before_file(p, b->day)) continue;
        sum->principal += b->principal;
        sum->total += balance_verdict_total(b);
        if (sum->day == 0 || b->day < sum->day) sum->day = b->day;
    }
    if (sum->day == p->answered_day) sum->day = 0;
    return GZ_OK;
}

/* `rows` are the loan's own in the upload. */
static enum gz_err append_if_lacking(const struct litigation_context *l,
                                     const struct sheet_presence *p, struct uploaded_loans rows,
                                     json_t *out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct last_balance                      last = {0};
    int64_t                                  notes_n = 0;
    if (rows.n == 0 ? !lacking_loan_needs_check(p) : !p->is_listed) return GZ_OK;
    if (!p->is_case) TRY(loan_count_drawdowns(l->db, p->loan_id, &notes_n));
    if (rows.n > 0 && notes_n <= 1) return GZ_OK;
    TRY(loan_history_read_records(l, p->loan_id, &f));
    if (notes_n > 1) TRY(add_lacking_notes(l, &f, p, rows, &last));
    if (rows.n == 0 && last.day == 0) last = find_last_balance(&f, p->is_case);
    const struct voucher_record *contract = loan_contract_or_ledger(&f);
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

/* Keeps the rows that the viewer may see. */
static struct sheet_presences select_rows(const struct import_reading *r,
                                          struct sheet_presences       all)
{
    struct sheet_presences kept = {all.all, 0};
    POOL_EACH(p, all)
        if (loan_branch_is_in_user_scope(&r->source.permit, &p->lent_by)) kept.all[kept.n++] = *p;
    return kept;
}

/* Loans and cases are counted apart. */
static bool counts_for(const struct import_reading *r, const struct uploaded_loan *row,
                       const struct sheet_presence *p)
{
    return row->is_bare || p->is_case == (r->kind == &case_import_kind);
}

static void apply_upload(const struct import_reading *r, struct uploaded_loans upload,
                         struct sheet_presences rows)
{
    POOL_EACH(p, rows) {
        const struct uploaded_loans own = rows_of_loan(upload, p->loan_id);
        POOL_EACH(row, own)
            if (counts_for(r, row, p) && row->day > p->last_day) p->last_day = row->day;
    }
}

/* A supplement of another day is no part of the full file, and does not lack what that lacks. */
static bool is_part_of_full_file(const struct import_reading *r, struct uploaded_loans upload,
                                 struct sheet_presences peers)
{
    POOL_EACH(p, peers) {
        const struct uploaded_loans own = rows_of_loan(upload, p->loan_id);
        POOL_EACH(row, own)
            if (counts_for(r, row, p) && row->day == p->file_day) return true;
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
    apply_upload(r, upload, rest);
    lacking_loan_find_files(rest);
    while (lacking_loan_take_peers(&rest, &peers)) {
        if (!is_part_of_full_file(r, upload, peers)) continue;
        POOL_EACH(p, peers) {
            /* A loan that was just destroyed, or cannot be read, must not end the preview. */
            const enum gz_err e = append_if_lacking(r->l, p, rows_of_loan(upload, p->loan_id), out);
            if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
        }
    }
    return GZ_OK;
}
