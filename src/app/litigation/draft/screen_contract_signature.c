#include "app/litigation/draft/screen_contract_signature.h"

#include "app/loan/loan_paper.h"
#include "app/loan/verify_evidence.h"
#include "document/signature/pdf_signature.h"

/* Adds a screening result that blocks the suit and describes the signature problem. `document_name`
 * is the document's display name. */
static enum gz_err add_signature_problem(const char *document_name, enum pdf_signature_state state,
                                         struct bytes detail, struct screening_results *out)
{
    static const struct bytes  stop = BYTES_LIT("。");
    DEFER(buf_fini) struct buf message = {0};
    const char                *problem = state == PDF_SIGNATURE_CHANGED   ? "签名后被改动"
                                         : state == PDF_SIGNATURE_INVALID ? "的电子签名无效"
                                                                          : "签名后是否改动";
    const char                *doubt = state == PDF_SIGNATURE_UNSUPPORTED ? "无法判断" : "";
    if (detail.n >= stop.n && bytes_eq(bytes_slice(detail, detail.n - stop.n, detail.n), stop))
        detail.n -= stop.n;
    TRY(buf_add_all(&message, doubt, document_name, problem));
    if (detail.n > 0) TRY(buf_addf(&message, "（%.*s）", (int)detail.n, (const char *)detail.p));
    return screening_results_add_with_reason(out, SCREENING_SCREEN_SIGNATURE, buf_bytes(&message),
                                             NULL);
}

static bool has_recorded_signature_state(const struct loan_facts *f, const struct voucher_record *r,
                                         enum pdf_signature_state state)
{
    return bytes_eq(loan_field_value(f, r, "signature.result"),
                    bytes_str(pdf_signature_word(state)));
}

bool record_reports_broken_signature(const struct loan_facts *f, const struct voucher_record *r)
{
    return has_recorded_signature_state(f, r, PDF_SIGNATURE_CHANGED) ||
           has_recorded_signature_state(f, r, PDF_SIGNATURE_INVALID);
}

static enum gz_err screen_recorded_signature(const struct loan_facts     *f,
                                             const struct voucher_record *r,
                                             const char                  *document_name,
                                             struct screening_results    *out)
{
    if (!record_reports_broken_signature(f, r)) return GZ_OK;
    const bool is_changed = has_recorded_signature_state(f, r, PDF_SIGNATURE_CHANGED);
    return add_signature_problem(document_name,
                                 is_changed ? PDF_SIGNATURE_CHANGED : PDF_SIGNATURE_INVALID,
                                 loan_field_value(f, r, "signature.detail"), out);
}

enum gz_err screen_contract_signatures(const struct loan_facts *f, const struct loan_claim *claim,
                                       struct screening_results *out)
{
    const struct loan_screening_result *agreed =
        loan_find_screening_result(&claim->calculation, SCREENING_LOAN_SUPPLEMENT);
    TRY(screen_recorded_signature(f, loan_paper_of_contract(f), "借款合同", out));
    for (size_t i = 0; agreed != NULL && i < agreed->records_n; i++)
        TRY(screen_recorded_signature(
            f, loan_claim_source_record_of_entry(claim, agreed->records[i]), "补充协议", out));
    return GZ_OK;
}

enum gz_err contract_signature_reverify(const struct bank *bank, struct db *db,
                                        const struct loan_facts *f, struct time now,
                                        struct screening_results *out)
{
    DEFER(buf_fini) struct buf   original = {0};
    struct pdf_signatures        found;
    const struct voucher_record *contract = loan_paper_of_contract(f);
    if (contract == NULL || record_reports_broken_signature(f, contract)) return GZ_OK;
    const enum gz_err e = evidence_read_first_file(bank, db, contract->id, &original);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    /* An unreadable original is reported when the evidence is verified. */
    if (e != GZ_OK) return GZ_OK;
    TRY(pdf_signatures_check(buf_bytes(&original), bank->signature_roots, now, &found));
    const bool is_unknown = found.state == PDF_SIGNATURE_UNSUPPORTED && found.behind > 0;
    if (found.state != PDF_SIGNATURE_CHANGED && found.state != PDF_SIGNATURE_INVALID && !is_unknown)
        return GZ_OK;
    return add_signature_problem("借款合同", found.state, bytes_str(found.detail), out);
}
