#include "app/court/records/certificate_submitted_by_defendant.h"

#include "app/court/records/verified_loan_log_entries.h"
#include "base/refusal.h"
#include "intake/item_value.h"
#include "litigation/lenient_text_compare.h"
#include "store/court/loan_evidence_batches_held_by_court.h"

static struct bytes disclosed_contract_number(const struct verify_report *r)
{
    struct bytes number;
    for (const struct disclosure *d = r->disclosures; d < r->disclosures + r->disclosures_n; d++)
        if (bytes_eq(d->name, BYTES_LIT("contract_no")) && json_body(d->value, &number) == GZ_OK)
            return number;
    return (struct bytes){0};
}

/* Whether a certificate that a defendant submits concerns the loan in dispute. A matching contract
 * number is enough, so that it does not matter which loan the bank has filed the record under. */
static bool certificate_concerns_loan(const struct verified_loan_log_entries *h,
                                      const struct verify_report             *r)
{
    const struct bytes        number = disclosed_contract_number(r);
    struct loan_record_groups matters;
    loan_record_groups_of_suit(h->links, h->n, &matters);
    for (size_t i = 0; i < h->n && number.n > 0; i++)
        if (h->links[i].kind == LOAN_KIND_CONTRACT && h->all[i].is_evidence &&
            id_numbers_match(number, verified_entry_field(&h->all[i], "contract_no")))
            return true;
    return loan_record_groups_contain(&matters, r->entry.matter);
}

static enum gz_err require_valid_certificate(const struct verified_certificate *c, struct buf *why)
{
    if (c->result == GATE_PENDING)
        return refuse(why, GZ_BUSY, "法院暂时还查不到这份证书的存证记录：请稍后重新提交");
    if (certificate_is_valid_and_on_audit_log(c)) return GZ_OK;
    return refuse(why, GZ_MALFORMED,
                  "这份存证证书核验不通过，可能已被改动或损坏：请提交当初下载的 .gzcert 原文件");
}

enum gz_err defendant_certificate_verify_and_encrypt(const struct decoded_suit *c,
                                                     struct bytes               certificate,
                                                     struct buf *ciphertext, struct buf *why)
{
    DEFER(evidence_verifier_fini) struct evidence_verifier        gate = {0};
    DEFER(verified_certificate_fini) struct verified_certificate  checked = {0};
    DEFER(verified_entries_fini) struct verified_loan_log_entries held = {0};
    bool                                                          is_pending = false;
    TRY(evidence_verifier_init(c->desk->court, &gate));
    TRY(buf_add(&checked.bytes, certificate));
    TRY(evidence_verifier_check_loaded_cert(&gate, NULL, &checked));
    TRY(require_valid_certificate(&checked, why));
    TRY(verified_entries_load_for_suit(&held, c->desk, c->suit));
    TRY(verified_entries_add_from_evidence(&held, &c->filing, &is_pending));
    TRY(verified_entries_sort_and_link_corrections(&held));
    if (!bytes_eq(checked.report.entry.org, bytes_str(held.filer.name)) ||
        !certificate_concerns_loan(&held, &checked.report))
        return refuse(why, GZ_MALFORMED,
                      "这份证书不是原告关于本案贷款的记录：请核对是否选错了文件。"
                      "仍要作为证据的，请提交它的 PDF 或截图");
    TRY(verified_entries_add(&held, &checked, FROM_EVIDENCE));
    return verified_entries_encrypt_unsaved(&held, FROM_EVIDENCE, ciphertext);
}

enum gz_err defendant_certificate_store_log_entry(const struct court_staff_context *d,
                                                  struct filing_row *suit, struct bytes ciphertext)
{
    if (ciphertext.n == 0) return GZ_OK;
    TRY(loan_evidence_batch_add(
        d->db, &(struct loan_evidence_batch){suit->id, 0, time_to_ms(d->now), ciphertext}));
    TRY(loan_evidence_watch(d->db, suit->id));
    return filing_row_update(d->db, suit);
}
