#include "app/court/party/defendant_document_files.h"

#include "app/court/filing/filing_receipt_pdf.h"
#include "app/court/party/evidence_deposited_before_suit.h"
#include "app/check_upload_can_be_opened.h"
#include "app/outage.h"
#include "app/record/issue_certificate.h"
#include "app/verify/report_fixing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum gz_err load_account_that_owns_defendant_files(const struct court *c, struct db *db,
                                                   struct court_filer *out)
{
    /* The defendants' files are stored under a reserved account name. No real filer can have this
     * name, because it contains a space. */
    return court_filer_load_or_create(c, db, BYTES_LIT("the parties"), out);
}

/* Recognises HEIC photographs and videos by the "ftyp" marker of the ISO base media file format,
 * which both use. */
static bool is_heic_or_video(struct bytes file)
{
    enum { TYPE_AT = 4 };
    return file.n > TYPE_AT && bytes_starts(bytes_slice(file, TYPE_AT, file.n), BYTES_LIT("ftyp"));
}

enum gz_err defendant_file_validate(struct bytes file, struct buf *why)
{
    if (file.n == 0) return refuse(why, GZ_MALFORMED, "未附文件，或文件为空：请选择照片或 PDF");
    if (file.n > PARTY_FILE_MAX) return refuse(why, GZ_LIMIT, PARTY_FILE_TOO_LARGE);
    if (content_type_of(file)[0] != 0) return uploaded_file_check_can_be_opened(file, why);
    TRY(buf_add_str(why, "只接收 JPG、PNG 照片和 PDF 文件："));
    return refuse(why, GZ_MALFORMED,
                  is_heic_or_video(file)
                      ? "HEIC 照片请转为 JPG 或截图后提交，录音、录像请交到法院窗口"
                      : "请拍照、截图或另存为 PDF 后提交");
}

bool defendant_file_is_certificate(struct bytes file)
{
    return file.n <= CERTIFICATE_SIZE_MAX && content_type_of(file)[0] == 0 &&
           certificate_is_one(file);
}

enum gz_err defendant_file_read(const struct court_staff_context *d,
                                const struct submitted_document *p, struct buf *out)
{
    DEFER(court_filer_fini) struct court_filer parties = {0};
    TRY(load_account_that_owns_defendant_files(d->court, d->db, &parties));
    return court_file_read(d->court, &parties, &p->file, p->file.size, out);
}

const char *defendant_file_extension(struct bytes file)
{
    const char *media_type = content_type_of(file);
    if (defendant_file_is_certificate(file)) return "gzcert";
    if (strcmp(media_type, "application/pdf") == 0) return "pdf";
    if (strcmp(media_type, "image/jpeg") == 0) return "jpg";
    return strcmp(media_type, "image/png") == 0 ? "png" : "bin";
}

/* The certificate discloses the file but not the time at which the court received it. A verifier
 * would take that time for the file's creation, and wrongly report that the file was recorded on
 * the day it was created. */
enum gz_err defendant_document_issue_certificate(const struct court_staff_context *d,
                                                 const char *record_id, struct buf *out,
                                                 struct buf *why)
{
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    const struct certificate_choice choice = {.names = BYTES_LIT("file/1")};
    const char                     *detail;
    if (record_id[0] == 0) return refuse(why, GZ_MISSING, "该材料不是证据，只有回执，没有存证证书");
    const enum gz_err e = issue_certificate(d->court->records, d->db, bytes_str(record_id), &choice,
                                            &issued, &detail);
    if (e == GZ_BUSY && !outage_explains(e))
        return refuse(why, GZ_CONFLICT,
                      "存证尚未完成，请稍后再下载证书。法院已收到该材料，提交时间以回执为准");
    TRY(e);
    return buf_add(out, buf_bytes(&issued.gzcert));
}

enum gz_err defendant_document_receipt_pdf(const struct case_with_defendants *c,
                                           const struct case_defendant       *d,
                                           const struct submitted_document *p, struct buf *out)
{
    DEFER(json_unref) json_t  *title = submitted_document_labelled_title(p);
    DEFER(buf_fini) struct buf from = {0};
    if (title == NULL) return GZ_MEMORY;
    TRY(buf_add_str(&from, d->name));
    if (!p->is_hard_copy && strcmp(p->submitted_by, d->name) != 0)
        TRY(buf_add_all(&from, "（由", p->submitted_by, "提交）"));
    const struct receipt_pdf_contents printed = {
        bytes_str(p->receipt), bytes_str(json_string_value(title)), buf_bytes(&from),
        p->is_hard_copy ? p->machine_state.received_on : (struct date){0}};
    return receipt_pdf(&c->decoded, &printed, out);
}

/* The defendant stored this exhibit in the bank's app before the suit. If the chain record made at
 * that time is valid, its date becomes the exhibit's recording date. That record covers the
 * encrypted file, but also proves the exhibit because the court decrypted the file itself. */
static enum gz_err use_pre_suit_deposit_date_for_exhibit(const struct court_staff_context *d,
                                                         int64_t                      deposit_id,
                                                         struct exhibit_verification *check)
{
    DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
    TRY(deposited_exhibit_load_and_verify(d, deposit_id, &k));
    check->is_deposited = evidence_result_proves_unaltered(k.certificate.result);
    if (check->is_deposited) check->recorded_on = report_fixing(&k.certificate.report).fixed;
    return GZ_OK;
}

enum gz_err defendant_exhibit_verify(const struct court_staff_context *d,
                                     const struct submitted_document  *p,
                                     struct exhibit_verification      *out)
{
    DEFER(evidence_verifier_fini) struct evidence_verifier       gate = {0};
    DEFER(verified_certificate_fini) struct verified_certificate certificate = {0};
    DEFER(buf_fini) struct buf                                   why = {0};
    enum gz_err                                                  e =
        defendant_document_issue_certificate(d, p->exhibit_id, &certificate.bytes, &why);
    if (e == GZ_OK) e = evidence_verifier_init(d->court, &gate);
    *out = (struct exhibit_verification){.result = e == GZ_CORRUPT ? GATE_INVALID : GATE_PENDING};
    if (e == GZ_CONFLICT || e == GZ_BUSY || e == GZ_CORRUPT) return GZ_OK;
    TRY(e);
    gate.wait_left_ms = 0;
    TRY(evidence_verifier_check_loaded_cert(&gate, &p->file, &certificate));
    out->result = certificate.result;
    if (!evidence_result_proves_unaltered(out->result)) return GZ_OK;
    out->recorded_on = report_fixing(&certificate.report).fixed;
    return p->deposit_id == 0 ? GZ_OK
                              : use_pre_suit_deposit_date_for_exhibit(d, p->deposit_id, out);
}

enum gz_err defendant_document_json_with_verification(const struct court_staff_context *d,
                                                      const struct submitted_document  *p,
                                                      json_t                          **out)
{
    DEFER(json_unref) json_t *paper = submitted_document_json(p);
    if (paper == NULL) return GZ_MEMORY;
    if (p->machine_state.kind == PARTY_PAPER_EVIDENCE) {
        struct exhibit_verification c;
        TRY(defendant_exhibit_verify(d, p, &c));
        json_t *check = json_pack("{s:s, s:s, s:s, s:o*}", "result", evidence_result_name(c.result),
                                  "result_label", evidence_result_label(c.result), "id",
                                  p->exhibit_id, "fixed", json_of_date_unless_unset(c.recorded_on));
        if (c.is_deposited) json_object_set_new(check, "kept", json_integer(p->deposit_id));
        TRY(json_put(paper, "check", check));
    }
    *out = json_incref(paper);
    return GZ_OK;
}
