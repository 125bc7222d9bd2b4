#include "api/litigation/suit/suit_zip_export.h"

#include <stdlib.h>

#include "app/evidence/export_loan_records.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/loan/verify_evidence.h"
#include "base/wiped_buf.h"
#include "document/file_name.h"
#include "document/package_write.h"
#include "document/court_pdf_layout_helpers.h"
#include "document/spreadsheet.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/original.h"

enum { ARCHIVED_NAME_MAX = 150 }; /* In bytes; file systems allow 255. */

struct archived_file {
    struct buf  path, content;
    struct hash sm3;
};
struct suit_archive {
    const struct litigation_context *l;
    const struct suit_view          *view;
    const struct filing             *filing; /* The filing whose documents are being added. */
    struct spreadsheet              *index;
    struct archived_file            *files;
    size_t                           n, size;
    bool                             is_court_unreachable;
};
struct archive_entry {
    const char  *folder;
    struct bytes name;
    const char  *extension; /* The file extension. NULL: detect it from the content. */
    const char  *note;
    struct bytes record;
    bool         skip_if_duplicate; /* Skip the file if the archive already has the same content. */
};

static void suit_archive_fini(struct suit_archive *a)
{
    for (size_t i = 0; i < a->n; i++) {
        buf_fini(&a->files[i].path);
        wiped_buf_fini(&a->files[i].content);
    }
    free(a->files);
    spreadsheet_free(&a->index);
}

/* Adds a file to the archive and its index. Takes ownership of the content, unless the file is
 * skipped. */
static enum gz_err add_file_to_archive(struct suit_archive *a, struct archive_entry e,
                                       struct buf *content)
{
    const struct hash sm3 = hash_of(SUITE_GM, buf_bytes(content));
    char              hex[2 * HASH_SIZE + 1], number[TEXT_U64_SIZE];
    for (size_t i = 0; e.skip_if_duplicate && i < a->n; i++)
        if (hash_eq(a->files[i].sm3, sm3)) return GZ_OK;
    a->size += content->n;
    if (a->size > PRINT_SIZE_MAX) return GZ_LIMIT;
    struct archived_file *f = reallocarray(a->files, a->n + 1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    a->files = f;
    f += a->n++;
    *f = (struct archived_file){.content = *content, .sm3 = sm3};
    *content = (struct buf){0};
    const char *ending =
        e.extension != NULL ? e.extension : original_suffix(buf_bytes(&f->content));
    TRY(buf_addf(&f->path, "%s/%03zu_", e.folder, a->n));
    TRY(file_name_append(e.name, ARCHIVED_NAME_MAX, &f->path));
    if (!court_pdf_text_ends_with(buf_bytes(&f->path), ending)) TRY(buf_add_str(&f->path, ending));
    text_to_hex(BYTES_OF(sm3.b), hex);
    const struct bytes cells[] = {bytes_str(text_of_u64(a->n, number)), buf_bytes(&f->path),
                                  bytes_str(e.note == NULL ? "" : e.note), e.record,
                                  bytes_str(hex)};
    TRY(spreadsheet_add_row(a->index, cells));
    return buf_add_byte(&f->path, 0);
}

/* --- adding the bank's documents and evidence to the ZIP -------------------------------------- */

static enum gz_err add_bank_documents_to_archive(struct suit_archive *a, const char *folder,
                                                 struct suit_seal_checklist *s)
{
    for (struct document_seal_status *p = s->documents; p < s->documents + s->n; p++) {
        DEFER(wiped_buf_fini) struct buf pdf = {0};
        const bool                       is_sealed = p->sealed_version.state != SEAL_NONE;
        struct archive_entry             e = {.folder = folder, .name = bytes_str(p->title)};
        if (p->needs_seal) e.note = is_sealed ? "已盖章" : "未盖章";
        TRY(is_sealed ? stamped_pages_decrypt(a->l, s->suit, &p->sealed_version, &pdf)
                      : document_render_for_sealing(a->l->fonts, p, &pdf));
        TRY(add_file_to_archive(a, e, &pdf));
    }
    return GZ_OK;
}

/* Adds an original file and its certificate to the archive. If no certificate can be made now, the
 * original goes in alone, as it would in a filing. */
static enum gz_err add_original_file_to_archive(struct suit_archive *a, const char *folder,
                                                struct bytes name, struct evidence_file file)
{
    DEFER(wiped_buf_fini) struct buf original = {0}, proof = {0};
    struct archive_entry             e = {.folder = folder, .name = name, .record = file.record_id};
    TRY(evidence_read_file(a->l->bank, a->l->db, file.record_id, file.file_number, &original));
    const enum gz_err certified =
        evidence_issue_court_certificate(a->l->bank, a->l->db, file, buf_bytes(&original), &proof);
    if (certified == GZ_MEMORY || certified == GZ_IO) return certified;
    e.note = certified == GZ_OK ? "原件" : "无存证证书：尚未完成存证，或未通过核验";
    TRY(add_file_to_archive(a, e, &original));
    e.extension = ".gzcert";
    e.note = "存证证书";
    return certified == GZ_OK ? add_file_to_archive(a, e, &proof) : GZ_OK;
}

/* Adds to the ZIP the evidence certificates of the loan records from which an exhibit was compiled.
 * For example, the list of repayments is compiled from repayment records, which have no original
 * files. */
static enum gz_err add_cited_records_to_archive(struct suit_archive *a, struct bytes id)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    const struct voucher_record *exhibit = loan_record_by_evidence_number(&a->view->facts, id);
    if (exhibit != NULL) TRY(cited_records_find(&a->view->facts, exhibit, &cited));
    for (size_t i = 0; i < cited.n; i++) {
        DEFER(wiped_buf_fini) struct buf proof = {0};
        const struct voucher_record     *r = cited.rows[i];
        const struct archive_entry       e = {"证据/所依据的记录", r->kind_label, ".gzcert",
                                              "存证证书",          r->id,         true};
        TRY(evidence_issue_certificate_without_files(a->l->bank, a->l->db, r->id, &proof));
        TRY(add_file_to_archive(a, e, &proof));
    }
    return GZ_OK;
}

static enum gz_err add_draft_to_archive(struct suit_archive *a, const struct suit *version)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    struct paper                                               list;
    const enum gz_err e = suit_seal_checklist_read(a->l, version, &seals);
    /* A suit that was imported from the court has no draft to export. */
    if (e == GZ_MALFORMED) return GZ_OK;
    TRY(e);
    TRY(add_bank_documents_to_archive(a, "起诉文书", &seals));
    TRY(suit_build_document_content(seals.parsed, PAPER_EVIDENCE, &list));
    const struct suit_facts   *facts = parsed_suit_get_facts(seals.parsed);
    const struct suit_exhibit *items = facts->evidence.first;
    for (size_t i = 0; i < facts->evidence.n && i < list.rows_n; i++) {
        DEFER(buf_fini) struct buf name = {0};
        const struct evidence_file file = {items[i].id,
                                           items[i].file > 1 ? (unsigned)items[i].file : 1};
        TRY(buf_addf(&name, "证据%u_", (unsigned)items[i].number));
        TRY(buf_add(&name, list.rows[i].cells[1]));
        TRY(add_original_file_to_archive(a, "证据", buf_bytes(&name), file));
    }
    for (size_t i = 0; i < facts->evidence.n; i++)
        TRY(add_cited_records_to_archive(a, items[i].id));
    return GZ_OK;
}

/* If it is unknown which version the court has, the index says so and the archive has none. */
static enum gz_err add_complaint_to_archive(struct suit_archive *a)
{
    DEFER(suit_fini) struct suit version = {0};
    DEFER(buf_fini) struct buf   why = {0};
    const enum gz_err  e = suit_versions_choose_download(a->l->db, &a->view->row, &version, &why);
    const struct bytes cells[] = {{0}, BYTES_LIT("起诉文书"), buf_bytes(&why), {0}, {0}};
    if (e != GZ_OK) return e == GZ_CONFLICT ? spreadsheet_add_row(a->index, cells) : e;
    TRY(add_draft_to_archive(a, &version));
    return suit_gate_pass_download(a->l, &version, &why);
}

static enum gz_err add_motion_to_archive(void *ctx, const struct motion *m)
{
    struct suit_archive                                       *a = ctx;
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    DEFER(buf_fini) struct buf                                 why = {0};
    const struct motion_action_context                         w = {
        .l = a->l, .suit = &a->view->row, .why = &why, .motion = *m};
    if (m->state == MOTION_DROPPED) return GZ_OK;
    TRY(motion_render_documents_for_sealing(&w, &seals));
    return add_bank_documents_to_archive(a, "申请", &seals);
}

/* Adds the documents that came by post and that staff have entered for this loan. */
static enum gz_err add_mailed_documents_to_archive(struct suit_archive *a)
{
    for (size_t i = 0; i < a->view->facts.rows.records_n; i++) {
        const struct voucher_record *r = &a->view->facts.rows.records[i];
        enum gz_err                  e = GZ_OK;
        if (!bytes_eq(r->kind, BYTES_LIT("case.event")) &&
            !bytes_eq(r->kind, BYTES_LIT("case.judgment")))
            continue;
        for (unsigned n = 1; e == GZ_OK; n++)
            e = add_original_file_to_archive(a, "登记的材料", r->kind_label,
                                             (struct evidence_file){r->id, n});
        if (e != GZ_MISSING) return e;
    }
    return GZ_OK;
}

/* Adds the filed documents that the current draft lacks, such as earlier versions and uploaded
 * motions. */
static enum gz_err add_other_filed_documents_to_archive(struct suit_archive *a, const json_t *items)
{
    for (size_t i = 0; i < json_array_size(items); i++) {
        DEFER(filing_file_fini) struct filing_file file = {0};
        DEFER(wiped_buf_fini) struct buf           content = {0};
        const json_t                              *item = json_array_get(items, i);
        const struct archive_entry                 entry = {.folder = "其他已提交材料",
                                                            .name = json_member_bytes(item, "name"),
                                                            .note = a->filing->reference,
                                                            .skip_if_duplicate = true};
        struct hash                                sm3;
        if (text_from_hex(json_member_bytes(item, "sm3"), sm3.b, HASH_SIZE) != GZ_OK) continue;
        const enum gz_err e = filing_file_get(a->l->db, a->filing->id, sm3, &file);
        /* The bank has no files for a filing that it imported from the court's list. */
        if (e == GZ_MISSING) continue;
        TRY(e);
        if (file.evidence_number[0] != 0)
            TRY(evidence_read_first_file(a->l->bank, a->l->db, bytes_str(file.evidence_number),
                                         &content));
        else TRY(filing_file_decrypt(a->l->bank, a->l->db, a->filing, &file, &content));
        TRY(add_file_to_archive(a, entry, &content));
    }
    return GZ_OK;
}

static enum gz_err add_court_document_to_archive(void *ctx, const struct court_document *p)
{
    struct suit_archive             *a = ctx;
    DEFER(wiped_buf_fini) struct buf content = {0};
    const struct archive_entry       e = {
        .folder = "法院文书", .name = bytes_str(p->name), .note = a->filing->reference};
    TRY(court_issued_document_decrypt(a->l->bank, a->l->db, a->filing, p, &content));
    return add_file_to_archive(a, e, &content);
}

static enum gz_err add_filing_to_archive(struct suit_archive *a, const struct filing *f)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, receipt = {0};
    const struct archive_entry       e = {
        .folder = "法院文书", .name = BYTES_LIT("收件回执.txt"), .note = f->reference};
    if (filing_is_unsent(f)) return GZ_OK;
    a->filing = f;
    if (f->sealed.n > 0) TRY(filing_decrypt_data(a->l->bank, a->l->db, f, &text));
    DEFER(json_unref) json_t *line = json_parse(buf_bytes(&text));
    TRY(add_other_filed_documents_to_archive(a, json_object_get(line, "documents")));
    TRY(add_other_filed_documents_to_archive(a, json_object_get(line, "evidence")));
    TRY(buf_add(&receipt, buf_bytes(&f->receipt)));
    if (receipt.n > 0) TRY(add_file_to_archive(a, e, &receipt));
    return court_document_list(a->l->db, f->id, add_court_document_to_archive, a);
}

/* Fetches a PDF, such as a filing receipt, from the court and adds it to the ZIP. If the court does
 * not provide it, the ZIP's index notes that. Once the court has been unreachable, no further PDFs
 * are requested. */
static enum gz_err add_court_pdf_to_archive(struct suit_archive *a, struct court_client *client,
                                            const char *path, const char *name)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    const struct archive_entry       entry = {
        .folder = "法院文书", .name = bytes_str(name), .note = a->filing->reference};
    const enum gz_err e = a->is_court_unreachable
                              ? GZ_MISSING
                              : court_download_filing_pdf(client, a->filing->reference, path, &pdf);
    if (e == GZ_OK) return add_file_to_archive(a, entry, &pdf);
    if (e == GZ_MEMORY) return e;
    a->is_court_unreachable = client->unanswered_n > 0;
    const struct bytes cells[] = {
        {0}, entry.name, BYTES_LIT("未能从法院取得：请查阅其文本，或稍后重新下载"), {0}, {0}};
    return spreadsheet_add_row(a->index, cells);
}

static enum gz_err note_if_document_is_verification_report(void                        *has_report,
                                                           const struct court_document *p)
{
    *(bool *)has_report |= strcmp(p->slot, "report") == 0;
    return GZ_OK;
}

/* Adds the court's PDFs to the ZIP: a receipt for each filing, and the report on verifying the
 * suit's evidence. That one report also covers the material added later. */
static enum gz_err add_court_pdfs_to_archive(struct suit_archive *a, const struct court *court,
                                             const struct suit_filings *filings)
{
    DEFER(court_client_close) struct court_client client = {0};
    TRY(court_client_open(court, &client));
    POOL_EACH(f, *filings) {
        bool has_report = false;
        a->filing = &f->row;
        if (f->row.receipt.n == 0) continue;
        TRY(add_court_pdf_to_archive(a, &client, "receipt.pdf", "收件回执.pdf"));
        if (filing_kind_of(&f->row) != FILING_OF_SUIT) continue;
        TRY(court_document_list(a->l->db, f->row.id, note_if_document_is_verification_report,
                                &has_report));
        if (has_report) TRY(add_court_pdf_to_archive(a, &client, "report.pdf", "证据核验报告.pdf"));
    }
    return GZ_OK;
}

static enum gz_err write_archive_as_zip(const struct suit_archive *a, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf index = {0};
    TRY(spreadsheet_finish_to_buffer(a->index, &index));
    struct package_original *parts = calloc(a->n + 1, sizeof *parts);
    if (parts == NULL) return GZ_MEMORY;
    parts[0] = (struct package_original){"目录.xlsx", NULL, buf_bytes(&index)};
    for (size_t i = 0; i < a->n; i++)
        parts[i + 1] = (struct package_original){(const char *)a->files[i].path.p, NULL,
                                                 buf_bytes(&a->files[i].content)};
    const enum gz_err e = package_bundle(parts, a->n + 1, out);
    free(parts);
    return e;
}

enum gz_err suit_archive_write(const struct litigation_context *l, const struct court *court,
                               struct suit_view *v, struct bytes index_subtitle, struct buf *out)
{
    DEFER(suit_archive_fini) struct suit_archive a = {.l = l, .view = v};
    DEFER(buf_fini) struct buf                   title = {0};
    const struct suit_filings                   *filings;
    TRY(buf_add_all(&title, "案件材料目录（", v->row.reference, "）"));
    const struct spreadsheet_heading head = {.title = buf_bytes(&title),
                                             .subtitle = index_subtitle,
                                             .columns_n = 5,
                                             .columns = {{BYTES_LIT("序号"), SPREADSHEET_NUMBER},
                                                         {BYTES_LIT("文件"), SPREADSHEET_TEXT},
                                                         {BYTES_LIT("说明"), SPREADSHEET_TEXT},
                                                         {BYTES_LIT("存证编号"), SPREADSHEET_TEXT},
                                                         {BYTES_LIT("SM3"), SPREADSHEET_TEXT}}};
    TRY(spreadsheet_begin(&head, &a.index));
    TRY(add_complaint_to_archive(&a));
    TRY(motions_of_suit(l, &v->row, add_motion_to_archive, &a));
    TRY(loaded_suit_get_filings(&v->loaded, &filings));
    POOL_EACH(f, *filings) TRY(add_filing_to_archive(&a, &f->row));
    TRY(add_mailed_documents_to_archive(&a));
    /* The PDFs fetched from the court come last, so that their absence changes no other file's
     * number. */
    if (court != NULL) TRY(add_court_pdfs_to_archive(&a, court, filings));
    return write_archive_as_zip(&a, out);
}
