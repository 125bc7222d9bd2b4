#include "api/litigation/loan/loan_export_archive.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/evidence/export_loan_records.h"
#include "app/litigation/judged/print_recovered_payments.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/loan_number.h"
#include "app/record/stored_only.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/package_write.h"
#include "document/pdf_watermark.h"
#include "store/evidence/search.h"

static struct bytes split_off_until_separator(struct bytes *rest, uint8_t separator)
{
    const size_t       end = bytes_find(*rest, separator);
    const struct bytes head = bytes_slice(*rest, 0, end);
    *rest = bytes_slice(*rest, end + (end < rest->n), rest->n);
    return head;
}

struct bytes export_selection_next_loan(struct bytes *selection, struct bytes *records)
{
    *records = split_off_until_separator(selection, '\n');
    return split_off_until_separator(records, ',');
}

/* --- building the PDFs for each kind of loan export ------------------------------------------- */

/* The ZIP being built. Files are named by the loan's position in the request, so that the names
 * show no personal data. */
struct export_archive {
    struct buf              watermark, *why;
    size_t                  loan_position, files_n, total_bytes;
    struct buf              contents[EXPORT_ROWS_MAX];
    char                    names[EXPORT_ROWS_MAX][200];
    struct package_original files[EXPORT_ROWS_MAX];
};

static void export_archive_free(struct export_archive **a)
{
    if (*a == NULL) return;
    for (size_t i = 0; i < (*a)->files_n; i++) wiped_buf_fini(&(*a)->contents[i]);
    buf_fini(&(*a)->watermark);
    free(*a);
}

static enum gz_err add_watermarked_pdf(struct export_archive *a, struct bytes label,
                                       struct bytes pdf)
{
    if (a->files_n == EXPORT_ROWS_MAX || a->total_bytes + pdf.n > PRINT_SIZE_MAX)
        return refuse(a->why, GZ_LIMIT, "导出文件超过 256 MiB：请减少贷款笔数，分批申请");
    const size_t at = a->files_n++;
    a->total_bytes += pdf.n;
    (void)snprintf(a->names[at], sizeof a->names[at], "第%02zu笔-%03zu-%.*s.pdf", a->loan_position,
                   a->files_n, (int)label.n, (const char *)label.p);
    TRY(pdf_watermark_apply(pdf, buf_bytes(&a->watermark), &a->contents[at]));
    a->files[at] =
        (struct package_original){.name = a->names[at], .content = buf_bytes(&a->contents[at])};
    return GZ_OK;
}

static enum gz_err add_certificates_to_archive(struct export_archive              *a,
                                               const struct record_export_request *p)
{
    for (struct bytes rest = p->selected_ids; rest.n > 0;) {
        DEFER(wiped_buf_fini) struct buf pdf = {0};
        const struct voucher_record     *r =
            loan_record_by_evidence_number(p->facts, split_off_until_separator(&rest, ','));
        if (r == NULL) return GZ_MISSING;
        TRY(record_certificate_export_pdf(p, r->id, &pdf, a->why));
        TRY(add_watermarked_pdf(a, r->kind_label, buf_bytes(&pdf)));
    }
    return GZ_OK;
}

static enum gz_err add_record_printouts(struct export_archive              *a,
                                        const struct record_export_request *p)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    TRY(records_export_pdf(p, &pdf, a->why));
    return add_watermarked_pdf(a, BYTES_LIT("证据打印件"), buf_bytes(&pdf));
}

/* Returns whether the record belongs to the loan's own history. Records about its suit and files
 * that the customer has saved are not exported. */
static bool is_loan_record(struct bytes kind)
{
    return (bytes_starts(kind, BYTES_LIT("loan.")) &&
            !bytes_eq(kind, BYTES_LIT("loan.settlement"))) ||
           bytes_eq(kind, BYTES_LIT("identity.check")) ||
           bytes_eq(kind, BYTES_LIT("evidence.correction"));
}

static bool is_loan_document_kind(struct bytes kind)
{
    return bytes_eq(kind, BYTES_LIT("loan.contract")) || bytes_eq(kind, BYTES_LIT("loan.paper")) ||
           bytes_eq(kind, BYTES_LIT("loan.drawdown")) || bytes_eq(kind, BYTES_LIT("loan.notice"));
}

static const struct export_kind_definition {
    const char *label, *data_description;
    bool (*includes)(struct bytes record_kind);
    enum gz_err (*add_loan)(struct export_archive *a, const struct record_export_request *p);
} export_formats[EXPORT_KINDS] = {
    [EXPORT_CERTIFICATES] = {"存证证书", "姓名、证件号码、电话、住址、账号、合同和还款数据",
                             is_loan_record, add_certificates_to_archive},
    [EXPORT_PRINTOUTS] = {"证据打印件",
                          "合同、借据、通知的原件及证书，含姓名、证件号码、电话、住址、账号",
                          is_loan_document_kind, add_record_printouts},
};

const char *export_kind_label(enum export_kind kind)
{
    return export_formats[kind].label;
}

const char *export_kind_data_description(enum export_kind kind)
{
    return export_formats[kind].data_description;
}

/* --- selecting the loans and records to export ------------------------------------------------ */

/* Takes the next contract number from pasted text. Line breaks, tabs, and ASCII or Chinese commas
 * and semicolons separate numbers. A number may contain spaces. */
static struct bytes split_off_contract_number(struct bytes *rest)
{
    size_t at = 0, from = 0, until = 0;
    while (at < rest->n) {
        const uint32_t c = text_next_rune(*rest, &at);
        const bool     separates =
            c < ' ' || c == ',' || c == ';' || c == U'，' || c == U'、' || c == U'；';
        if (separates && until > from) break;
        if (!separates && c != ' ' && c != 0x3000) until = at;
        else if (until == from) from = until = at;
    }
    const struct bytes number = bytes_slice(*rest, from, until);
    *rest = bytes_slice(*rest, at, rest->n);
    return number;
}

static enum gz_err check_loan_may_be_exported(const struct export_context *w, int64_t loan_id,
                                              size_t position)
{
    bool is_stored_only;
    TRY(loan_check_user_access_and_audit(w->l->bank, w->l->db, w->permit, loan_id));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(w->l->bank->gate);
    TRY(loan_is_stored_only(w->l->bank, w->l->db, loan_id, NULL, time_to_ms(w->now),
                            &is_stored_only));
    if (!is_stored_only) return GZ_OK;
    w->why->n = 0;
    return refusef(w->why, GZ_CONFLICT,
                   "第 %zu 笔贷款的客户已请求删除，其信息只作保存：请去掉后重新申请", position);
}

static enum gz_err add_loan_to_export_selection(const struct export_context *w,
                                                struct bytes contract_no, size_t position,
                                                struct export_request *x, struct buf *selection)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const int64_t                            rows_before = x->rows_n;
    const char                              *why;
    int64_t                                  id;
    TRY(loan_number_search(w->l->bank, w->l->db, (struct bytes){0}, contract_no, &id));
    TRY(check_loan_may_be_exported(w, id, position));
    TRY(loan_facts_read(w->l->bank, w->l->db, true, contract_no, &f, &why));
    for (struct bytes rest = buf_bytes(selection), records; rest.n > 0;)
        if (bytes_eq(export_selection_next_loan(&rest, &records), bytes_str(f.matter)))
            return GZ_OK;
    TRY(buf_add_str(selection, f.matter));
    for (size_t i = 0; i < f.rows.records_n; i++) {
        if (!export_formats[x->kind].includes(f.rows.records[i].kind)) continue;
        TRY(buf_add_byte(selection, ','));
        TRY(buf_add(selection, f.rows.records[i].id));
        x->rows_n++;
    }
    x->loans_n++;
    TRY(buf_add_byte(selection, '\n'));
    return x->rows_n > rows_before ? GZ_OK : GZ_MISSING;
}

enum gz_err export_select_by_contract_numbers(const struct export_context *w,
                                              struct bytes contracts, struct export_request *x,
                                              struct buf *selection)
{
    size_t place = 0;
    for (struct bytes number; (number = split_off_contract_number(&contracts)).n > 0;) {
        const enum gz_err e = ++place > EXPORT_LOANS_MAX
                                  ? GZ_LIMIT
                                  : add_loan_to_export_selection(w, number, place, x, selection);
        if (e == GZ_LIMIT || x->rows_n > EXPORT_ROWS_MAX) {
            w->why->n = 0;
            return refusef(w->why, GZ_LIMIT,
                           "单次至多 %d 笔贷款、%d 条记录：请将第 %zu 笔起的贷款另行申请",
                           EXPORT_LOANS_MAX, EXPORT_ROWS_MAX, place);
        }
        if (e != GZ_MISSING && e != GZ_ERASED) TRY(e);
        else TRY(buf_addf(w->why, "%s%zu", w->why->n == 0 ? "第 " : "、", place));
    }
    if (place > 0 && w->why->n == 0) return GZ_OK;
    return refuse(w->why, GZ_MALFORMED,
                  place == 0 ? "请填写合同编号，每行一个"
                             : " 个合同不存在、属于其他支行或尚未完成存证：请核对");
}

/* --- writing the export's ZIP file ------------------------------------------------------------ */

static enum gz_err load_loan_for_export(const struct export_context *w, struct bytes handle,
                                        size_t position, struct loan_facts *f)
{
    const char *why;
    int64_t     id;
    TRY(search_matter(w->l->db, handle, &id));
    TRY(check_loan_may_be_exported(w, id, position));
    return loan_facts_read(w->l->bank, w->l->db, false, handle, f, &why);
}

enum gz_err export_write_archive(const struct export_context *w, enum export_kind kind,
                                 struct bytes selection, struct bytes watermark, struct buf *out)
{
    DEFER(export_archive_free) struct export_archive *a = calloc(1, sizeof *a);
    if (a == NULL) return GZ_MEMORY;
    a->why = w->why;
    TRY(pdf_watermark_create_page(w->l->fonts, watermark, &a->watermark));
    for (a->loan_position = 1; selection.n > 0; a->loan_position++) {
        DEFER(loan_facts_fini) struct loan_facts f = {0};
        struct bytes                             records;

        const enum gz_err e = load_loan_for_export(
            w, export_selection_next_loan(&selection, &records), a->loan_position, &f);
        if (e == GZ_MISSING)
            TRY(buf_addf(w->why, "第 %zu 笔贷款已销毁或不再属于本机构：请重新申请",
                         a->loan_position));
        TRY(e);
        const struct loan_to_print_recovered_payments_for loan = {w->l, f.matter_id,
                                                                  date_in_beijing(w->now)};

        const struct record_export_request p = {
            w->l->bank, w->l->db, w->l->fonts, &f, records, make_recovered_payments_section(&loan)};
        TRY(export_formats[kind].add_loan(a, &p));
    }
    return package_bundle(a->files, a->files_n, out);
}
