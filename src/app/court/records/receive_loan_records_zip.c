#include "app/court/records/receive_loan_records_zip.h"

#include <inttypes.h>

#include "app/court/filing/decoded_suit.h"
#include "app/court/records/verified_loan_log_entries.h"
#include "app/court/records/sued_loan_records.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/certificate_zip_reader.h"
#include "litigation/case/schedule_for_sending_loan_records.h"
#include "store/court/loan_evidence_batches_held_by_court.h"

enum { FAULTS_NAMED_MAX = 200, MIB = 1024 * 1024 };

/* A valid certificate in the bank's ZIP. It is remembered until the whole ZIP is read, because only
 * all certificates together show which ones belong to the sued loan. */
struct received_certificate_file {
    const char *name, *loan_handle;
};
struct loan_records_zip_import_context {
    const struct court_staff_context *desk;
    struct filing_row                 suit;
    struct decoded_suit               decoded;
    struct upload                     zip;
    struct verified_loan_log_entries  entries;
    struct evidence_verifier          verifier;
    struct memory_pool                pool;
    struct {
        struct received_certificate_file *all;
        size_t                            n;
    } files;
    struct buf *why;
    size_t      errors_n;
    bool is_ahead_of_log; /* the court's copy of the log still lacks one of the ZIP's entries */
};

static void loan_records_zip_import_context_fini(struct loan_records_zip_import_context *x)
{
    pool_fini(&x->pool);
    evidence_verifier_fini(&x->verifier);
    verified_entries_fini(&x->entries);
    decoded_suit_fini(&x->decoded);
    filing_row_fini(&x->suit);
}

static enum gz_err refuse_closed_suit(struct buf *why)
{
    return refuse(why, GZ_CONFLICT, "本案已裁判或已终结，不再接收记录");
}

static enum gz_err load_suit_that_accepts_loan_records(struct loan_records_zip_import_context *x,
                                                       struct bytes suit_reference)
{
    const struct court_staff_context *d = x->desk;
    if (!court_rules_in_force_on(d->court->rules, date_in_beijing(d->now))->accepts_loan_records)
        return refuse(x->why, GZ_MISSING, "受理规则未开通 takes_records，法院不接收全部记录");
    const enum gz_err e =
        filing_row_get_by_reference(d->db, d->filer->id, suit_reference, &x->suit);
    if (e == GZ_MISSING || (e == GZ_OK && x->suit.parent_filing_id != 0))
        return refuse(x->why, GZ_MISSING, "about 须是本机构起诉的编号");
    TRY(e);
    TRY(decoded_suit_init(&x->decoded, d, &x->suit));
    return court_no_longer_takes_loan_records(&x->decoded.status.progress)
               ? refuse_closed_suit(x->why)
               : GZ_OK;
}

static enum gz_err find_uploaded_records_zip(struct loan_records_zip_import_context *x,
                                             const struct hash                      *sm3)
{
    const enum gz_err e = upload_get(x->desk->db, x->desk->filer->id, sm3, &x->zip);
    if (e == GZ_MISSING || (e == GZ_OK && !upload_is_complete(&x->zip)))
        return refuse(x->why, GZ_MALFORMED, "sm3 须是已完整上传的 ZIP 的 SM3：请先上传");
    TRY(e);
    if (x->zip.size <= CERTIFICATE_ZIP_MAX) return GZ_OK;
    return refusef(x->why, GZ_MALFORMED, "ZIP 超过 %d MB：请分成几个提交",
                   CERTIFICATE_ZIP_MAX / MIB);
}

/* --- verifying the ZIP's certificates --------------------------------------------------------- */

static enum gz_err add_zip_validation_error(struct loan_records_zip_import_context *x,
                                            const char *file_name, const char *message)
{
    if (++x->errors_n > FAULTS_NAMED_MAX) return GZ_OK;
    return buf_add_all(x->why, x->errors_n > 1 ? "\n" : "", file_name, "：", message);
}

/* Returns, in Chinese, why the certificate is rejected, or NULL if it has no fault. */
static const char *certificate_rejection_reason(const struct loan_records_zip_import_context *x,
                                                const struct verified_certificate            *c)
{
    if (c->result == GATE_NOT_ON_CHAIN) return "法院的链上副本中无此存证";
    if (c->result != GATE_PENDING && !certificate_is_valid_and_on_audit_log(c))
        return "证书无效，请重新取得证书";
    return bytes_eq(c->report.entry.org, bytes_str(x->entries.filer.name)) ? NULL
                                                                           : "是其他机构的记录";
}

static enum gz_err verify_and_add_zipped_certificate(void                            *ctx,
                                                     const struct zipped_certificate *file)
{
    struct loan_records_zip_import_context                      *x = ctx;
    DEFER(verified_certificate_fini) struct verified_certificate c = {0};
    if (file->fault != NULL) return add_zip_validation_error(x, file->name, file->fault);
    TRY(buf_add(&c.bytes, file->content));
    TRY(evidence_verifier_check_loaded_cert(&x->verifier, NULL, &c));
    const char *fault = certificate_rejection_reason(x, &c);
    if (fault != NULL) return add_zip_validation_error(x, file->name, fault);
    x->is_ahead_of_log |= c.result == GATE_PENDING;
    if (c.result == GATE_PENDING) return GZ_OK;
    const struct received_certificate_file taken = {
        pool_copy_string(&x->pool, bytes_str(file->name)),
        pool_copy_string(&x->pool, c.report.entry.matter)};
    POOL_APPEND(&x->pool, x->files, &taken);
    return verified_entries_add(&x->entries, &c, FROM_RECORDS_ZIP);
}

static enum gz_err verify_certificates_in_zip(struct loan_records_zip_import_context *x)
{
    DEFER(wiped_buf_fini) struct buf    content = {0};
    const struct certificate_zip_reader reader = {CHAIN_ZIP_FILES_MAX,
                                                  verify_and_add_zipped_certificate, x};
    const enum gz_err                   e =
        court_file_read(x->desk->court, &x->entries.filer, &x->zip, CERTIFICATE_ZIP_MAX, &content);
    TRY(e == GZ_MISSING ? GZ_CORRUPT : e);
    TRY(evidence_verifier_init(x->desk->court, &x->verifier));
    TRY(certificate_zip_read(buf_bytes(&content), &reader, x->why));
    return pool_check_for_failed_allocation(&x->pool);
}

static enum gz_err check_certificates_belong_to_loan(
    struct loan_records_zip_import_context *x, const struct loan_records_zip_import_result *result)
{
    if (result->matters.n == 0 && x->files.n > 0)
        return add_zip_validation_error(x, "本案的证据",
                                        "没有附有效证书的借款合同，无法确定哪些记录属于本案");
    POOL_EACH(file, x->files)
        if (!loan_record_groups_contain(&result->matters, bytes_str(file->loan_handle)))
            TRY(add_zip_validation_error(
                x, file->name,
                "不属于本案的贷款：其事项不是证据中合同的事项，清点记录也未将两者并列"));
    if (result->completeness.entries_n <= CHAIN_ENTRIES_MAX) return GZ_OK;
    return add_zip_validation_error(x, "本案的贷款", "记录超过 20,000 条的上限");
}

/* Verifies the bank's ZIP of loan records, and checks that its certificates belong to the loan in
 * dispute. The second check waits until all records can be verified, because an unverified record
 * may be what links the others to the loan. */
static enum gz_err verify_loan_records_zip(struct loan_records_zip_import_context *x,
                                           struct loan_records_zip_import_result  *out)
{
    bool is_known = false, is_pending = false;
    TRY(verified_entries_load_for_suit(&x->entries, x->desk, &x->suit));
    TRY(loan_evidence_batch_exists_for_zip(x->desk->db, x->suit.id, x->zip.id, &is_known));
    if (!is_known) TRY(verify_certificates_in_zip(x));
    TRY(verified_entries_add_from_evidence(&x->entries, &x->decoded.filing, &is_pending));
    TRY(loan_records_check_completeness(&x->entries, &x->decoded.filing, &out->matters,
                                        &out->completeness));
    x->is_ahead_of_log |= is_pending && out->matters.n == 0;
    if (!x->is_ahead_of_log) TRY(check_certificates_belong_to_loan(x, out));
    if (x->errors_n > FAULTS_NAMED_MAX)
        TRY(buf_addf(x->why, "\n另有 %zu 处错误", x->errors_n - FAULTS_NAMED_MAX));
    if (x->errors_n > 0) return GZ_MALFORMED;
    return x->is_ahead_of_log
               ? refuse(x->why, GZ_BUSY, "法院的链上副本尚未同步到所交的记录：请稍后原样重发")
               : GZ_OK;
}

/* --- storing the verified entries ------------------------------------------------------------- */

/* Checks again that the suit still takes records, because the judge may have decided it while the
 * certificates were being verified. */
static enum gz_err check_suit_still_open(const struct loan_records_zip_import_context *x)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(filing_row_get_by_id(x->desk->db, x->suit.id, &suit));
    TRY(court_status_parse(buf_bytes(&suit.status), NULL, &status));
    return court_no_longer_takes_loan_records(&status.progress) ? refuse_closed_suit(x->why)
                                                                : GZ_OK;
}

static enum gz_err store_loan_records_zip(const struct loan_records_zip_import_context *x)
{
    DEFER(buf_fini) struct buf delivered = {0}, evidence = {0};
    struct db                 *db = x->desk->db;
    const int64_t              id = x->suit.id, now_ms = time_to_ms(x->desk->now);
    const enum gz_err          e =
        verified_entries_encrypt_unsaved(&x->entries, FROM_RECORDS_ZIP, &delivered);
    if (e == GZ_LIMIT) return refuse(x->why, GZ_MALFORMED, "披露的内容过多：请分成几个 ZIP 提交");
    if (e != GZ_OK || delivered.n == 0) return e;
    TRY(verified_entries_encrypt_unsaved(&x->entries, FROM_EVIDENCE, &evidence));
    DB_BEGIN(db);
    TRY(check_suit_still_open(x));
    if (evidence.n > 0)
        TRY(loan_evidence_batch_add(
            db, &(struct loan_evidence_batch){id, 0, now_ms, buf_bytes(&evidence)}));
    TRY(loan_evidence_batch_add(
        db, &(struct loan_evidence_batch){id, x->zip.id, now_ms, buf_bytes(&delivered)}));
    TRY(upload_link_to_filing(db, x->zip.id, id));
    TRY(store_whether_suit_has_all_loan_records(
        db, &(struct loan_records_completeness_check){.filed_id = id}));
    return db_commit(db);
}

enum gz_err loan_records_zip_verify_and_store(const struct court_staff_context *d,
                                              struct bytes suit_reference, const struct hash *zip,
                                              struct loan_records_zip_import_result *out,
                                              struct buf                            *why)
{
    DEFER(loan_records_zip_import_context_fini) struct loan_records_zip_import_context x = {
        .desk = d, .why = why};
    TRY(load_suit_that_accepts_loan_records(&x, suit_reference));
    TRY(find_uploaded_records_zip(&x, zip));
    TRY(verify_loan_records_zip(&x, out));
    out->suit_id = x.suit.id;
    return store_loan_records_zip(&x);
}
