#include "app/evidence/export_loan_records.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/loan/court_visible_fields.h"
#include "app/loan/verify_evidence.h"
#include "app/evidence/printed_certificate.h"
#include "app/record/issue_certificate.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/package_write.h"
#include "document/pdf_join_and_split.h"
#include "document/pdf_read.h"
#include "host/json_ref.h"

enum {
    ORIGINALS_MAX = 16, /* The most original files of one record. */
    PARTS_MAX = 4 * PRINT_RECORDS_MAX,
    PART_NAME_SIZE = 320,
};

/* --- loading a record with its certificate ---------------------------------------------------- */

struct record_with_certificate {
    struct issued_certificate certificate;
    struct buf                pdf, originals[ORIGINALS_MAX];
};

static void record_with_certificate_free(struct record_with_certificate **r)
{
    if (*r == NULL) return;
    issued_certificate_fini(&(*r)->certificate);
    wiped_buf_fini(&(*r)->pdf);
    for (size_t i = 0; i < ORIGINALS_MAX; i++) wiped_buf_fini(&(*r)->originals[i]);
    free(*r);
    *r = NULL;
}

static bool may_disclose_field_in_export(struct bytes kind, struct bytes field)
{
    /* Export no fields from records of the staff's internal workflow steps. */
    if (bytes_eq(kind, BYTES_LIT("operation.step"))) return false;
    return bytes_starts(field, BYTES_LIT("file/")) || court_may_see_record_field(kind, field);
}

/* Renders the record's certificate, but only if it verifies against the record's original files as
 * they are stored now. */
static enum gz_err verify_and_render_certificate(const struct record_export_request *p,
                                                 struct record_with_certificate     *r)
{
    struct verify_file files[ORIGINALS_MAX];
    for (size_t i = 0; i < r->certificate.files_n; i++)
        files[i] = evidence_file_digests(buf_bytes(&r->originals[i]));
    return printed_certificate_write(p->db, p->fonts, &r->certificate, files, &r->pdf);
}

static enum gz_err load_record_with_certificate(const struct record_export_request *p,
                                                struct bytes                        id,
                                                struct record_with_certificate    **out,
                                                struct buf                         *why)
{
    const struct certificate_choice choice = {.shows = may_disclose_field_in_export};
    struct record_with_certificate *r = *out = calloc(1, sizeof *r);
    const char                     *detail;
    if (r == NULL) return GZ_MEMORY;
    enum gz_err e = issue_certificate(p->bank, p->db, id, &choice, &r->certificate, &detail);
    if (r->certificate.files_n > ORIGINALS_MAX) return GZ_LIMIT;
    for (size_t i = 0; e == GZ_OK && i < r->certificate.files_n; i++)
        e = evidence_read_file(p->bank, p->db, id, r->certificate.files[i].n, &r->originals[i]);
    if (e == GZ_OK) e = verify_and_render_certificate(p, r);
    if (e != GZ_CORRUPT) return e;
    return refuse(why, e, "有记录或其原件与存证时不一致，无法出具：请通知运维人员核查");
}

enum gz_err record_certificate_export_pdf(const struct record_export_request *p, struct bytes id,
                                          struct buf *out, struct buf *why)
{
    DEFER(record_with_certificate_free) struct record_with_certificate *r = NULL;
    TRY(load_record_with_certificate(p, id, &r, why));
    return buf_add(out, buf_bytes(&r->pdf));
}

/* --- selecting the records to export ---------------------------------------------------------- */

/* The files of one export: the PDFs to join for printing, or the evidence packages to put in a
 * ZIP. */
struct export_file_list {
    const struct record_export_request *request;
    struct buf                         *why;
    bool                                has_added_loan_notes;
    size_t                              n, size, records_n;
    struct buf                          parts[PARTS_MAX];
    const struct voucher_record        *records[PRINT_RECORDS_MAX];
};

static void export_file_list_fini(struct export_file_list *g)
{
    for (size_t i = 0; i < g->n; i++) wiped_buf_fini(&g->parts[i]);
}

static enum gz_err refuse_oversized_export(const struct export_file_list *g)
{
    return refuse(g->why, GZ_LIMIT, "单次至多 100 条记录、256 MiB：请减少所选记录，分批办理");
}

/* Adds a PDF or an evidence package to the export, and takes ownership of `content`. */
static enum gz_err add_file_to_export(struct export_file_list *g, struct buf *content)
{
    g->size += content->n;
    if (g->n == PARTS_MAX || g->size > PRINT_SIZE_MAX) return refuse_oversized_export(g);
    g->parts[g->n++] = *content;
    *content = (struct buf){0};
    return GZ_OK;
}

static bool record_matches_selector(struct bytes selector, const struct voucher_record *r)
{
    return bytes_eq(selector, r->id) || (bytes_eq(selector, BYTES_LIT(PRINT_REPAYMENTS)) &&
                                         bytes_eq(r->kind, BYTES_LIT("loan.repayment")));
}

static struct bytes take_comma_separated_word(struct bytes *rest)
{
    const size_t       end = bytes_find(*rest, ',');
    const struct bytes word = bytes_slice(*rest, 0, end);
    *rest = bytes_slice(*rest, end + (end < rest->n), rest->n);
    return word;
}

/* Adds the records that `selector` names, skipping those already chosen. It is an evidence number,
 * or PRINT_REPAYMENTS for all repayments. */
static enum gz_err select_records_for_export(struct export_file_list *g, struct bytes selector)
{
    const struct voucher *rows = &g->request->facts->rows;
    bool                  is_known = false;
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++) {
        size_t at = 0;
        if (!record_matches_selector(selector, r)) continue;
        is_known = true;
        while (at < g->records_n && g->records[at] != r) at++;
        if (at == PRINT_RECORDS_MAX) return refuse_oversized_export(g);
        if (at == g->records_n) g->records[g->records_n++] = r;
    }
    if (is_known) return GZ_OK;
    return refuse(g->why, GZ_MISSING, "有记录尚未完成存证，或不属于该笔贷款：请稍后办理");
}

/* --- exporting as one PDF --------------------------------------------------------------------- */

static enum gz_err add_loan_notes_or_statement_to_export(struct export_file_list *g,
                                                         enum voucher_form        form)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    struct voucher                   v = g->request->facts->rows;
    v.form = form;
    v.closing = g->request->statement_footer;
    v.matter = bytes_str(g->request->facts->matter);
    const enum gz_err e = voucher_pdf(g->request->fonts, &v, &pdf);
    if (e == GZ_MISSING) return refuse(g->why, e, "生成借据和还款明细须有合同和放款记录：请先补录");
    TRY(e);
    return add_file_to_export(g, &pdf);
}

static enum gz_err add_record_pdf_to_export(struct export_file_list     *g,
                                            const struct voucher_record *record)
{
    DEFER(record_with_certificate_free) struct record_with_certificate *r = NULL;
    TRY(load_record_with_certificate(g->request, record->id, &r, g->why));
    if (r->certificate.files_n == 0 && !g->has_added_loan_notes &&
        bytes_eq(record->kind, BYTES_LIT("loan.drawdown"))) {
        g->has_added_loan_notes = true;
        TRY(add_loan_notes_or_statement_to_export(g, VOUCHER_NOTE));
    }
    for (size_t i = 0; i < r->certificate.files_n; i++) {
        DEFER(wiped_buf_fini) struct buf page = {0};
        const bool                       is_pdf = pdf_is_one(buf_bytes(&r->originals[i]));
        if (!is_pdf) TRY(pdf_from_image(buf_bytes(&r->originals[i]), &page));
        TRY(add_file_to_export(g, is_pdf ? &r->originals[i] : &page));
    }
    return add_file_to_export(g, &r->pdf);
}

static enum gz_err export_selected_records_as_pdf(struct export_file_list *g, struct buf *out)
{
    struct bytes pdfs[PARTS_MAX];
    for (struct bytes rest = g->request->selected_ids; rest.n > 0;) {
        const struct bytes word = take_comma_separated_word(&rest);
        const size_t       before = g->records_n;
        TRY(bytes_eq(word, BYTES_LIT(PRINT_REPAYMENTS))
                ? add_loan_notes_or_statement_to_export(g, VOUCHER_REPAYMENTS)
                : select_records_for_export(g, word));
        if (g->records_n > before) TRY(add_record_pdf_to_export(g, g->records[before]));
    }
    for (size_t i = 0; i < g->n; i++) pdfs[i] = buf_bytes(&g->parts[i]);
    return pdf_join(pdfs, g->n, out);
}

enum gz_err records_export_pdf(const struct record_export_request *p, struct buf *out,
                               struct buf *why)
{
    DEFER(export_file_list_fini) struct export_file_list g = {.request = p, .why = why};
    if (p->selected_ids.n == 0) return refuse(why, GZ_MALFORMED, "请先勾选要打印的记录");
    const enum gz_err e = export_selected_records_as_pdf(&g, out);
    if ((e != GZ_MALFORMED && e != GZ_LIMIT) || why->n > 0) return e;
    return refuse(why, e,
                  "有原件为 OFD、TIFF、已加密或过大，无法排版：请点击“导出证据包”，"
                  "再打开其中的原件打印");
}

/* --- exporting as evidence packages ----------------------------------------------------------- */

static enum gz_err add_record_package_to_export(struct export_file_list     *g,
                                                const struct voucher_record *record)
{
    DEFER(record_with_certificate_free) struct record_with_certificate *r = NULL;
    DEFER(wiped_buf_fini) struct buf                                    package = {0};
    struct package_original                                             originals[ORIGINALS_MAX];
    TRY(load_record_with_certificate(g->request, record->id, &r, g->why));
    for (size_t i = 0; i < r->certificate.files_n; i++)
        originals[i] = (struct package_original){.name = r->certificate.files[i].name,
                                                 .content = buf_bytes(&r->originals[i])};
    const struct package_content content = {buf_bytes(&r->certificate.gzcert), buf_bytes(&r->pdf),
                                            r->certificate.files_n, originals};
    TRY(package_encode(&content, &package));
    return add_file_to_export(g, &package);
}

enum gz_err records_export_packages(const struct record_export_request *p, struct buf *out,
                                    struct buf *why)
{
    DEFER(export_file_list_fini) struct export_file_list g = {.request = p, .why = why};
    char                                                 names[PRINT_RECORDS_MAX][PART_NAME_SIZE];
    struct package_original                              packages[PRINT_RECORDS_MAX];
    if (p->selected_ids.n == 0) return refuse(why, GZ_MALFORMED, "请先勾选要导出的记录");
    for (struct bytes rest = p->selected_ids; rest.n > 0;)
        TRY(select_records_for_export(&g, take_comma_separated_word(&rest)));
    for (size_t i = 0; i < g.records_n; i++) {
        const struct voucher_record *r = g.records[i];
        TRY(add_record_package_to_export(&g, r));
        (void)snprintf(names[i], sizeof names[i], "%.*s-%.*s.zip", (int)r->kind_label.n,
                       (const char *)r->kind_label.p, (int)r->id.n, (const char *)r->id.p);
        packages[i] =
            (struct package_original){.name = names[i], .content = buf_bytes(&g.parts[i])};
    }
    return g.n == 1 ? buf_add(out, buf_bytes(&g.parts[0])) : package_bundle(packages, g.n, out);
}
