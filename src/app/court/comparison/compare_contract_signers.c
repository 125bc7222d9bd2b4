/* Compares the contract's signers with the identity checks in the evidence. */
#include "app/court/comparison/complaint_evidence_comparison.h"
#include "document/identity_check_summary.h"
#include "litigation/lenient_text_compare.h"

#define SIGNERS_PLACE "/elements/borrower"

/* Checks that the borrower personally signed the contract. This is checked for every suit, because
 * the electronic signature on a contract may be the bank's alone. */
static enum gz_err check_borrower_signed_in_person(const struct complaint_comparison_context *c,
                                                   struct bytes signer)
{
    const struct identity_check_summary checks =
        identity_checks_summarise(&c->evidence->rows, signer);
    struct complaint_field_comparison row = {
        .label = "借款人本人签署",
        .json_pointer = SIGNERS_PLACE,
        .message = "未从证据中读取到签约时的身份核验记录，是否本人签署未核对",
        .is_routine = true};
    if (checks.failed != NULL) {
        row.result = COMPARISON_DOUBTFUL;
        row.message = "身份核验未通过，此后没有通过的记录，请审查是否本人签署";
        row.record = checks.failed;
    } else if (checks.passed != NULL && checks.has_failure) {
        row.message = "签约时的身份核验已通过，但另有未通过的记录，请审查";
        row.record = checks.passed;
    } else if (checks.passed != NULL &&
               !comparison_record_is_for_other_contract(c, checks.passed)) {
        row.result = COMPARISON_MATCHES;
        row.message = "签约时通过身份核验的人与合同所载一致";
        row.source_label = "签约时的身份核验记录";
        row.record = checks.passed;
    }
    return comparison_append_check(c, &row);
}

enum gz_err comparison_check_signers(const struct complaint_comparison_context *c)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    const struct bytes signer = proved_record_field(p, c->contract, "borrower.id_number");
    TRY(check_borrower_signed_in_person(c, signer));
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        if (!identity_check_is_persons_first(&p->rows, r)) continue;
        const struct bytes           number = proved_record_field(p, r, "subject.id_number");
        const struct voucher_record *failed = identity_checks_summarise(&p->rows, number).failed;
        if (failed == NULL || id_numbers_match(number, signer)) continue;
        TRY(comparison_append_check(
            c, &(struct complaint_field_comparison){
                   .label = "其他签署人的身份核验",
                   .json_pointer = SIGNERS_PLACE,
                   .result = COMPARISON_DOUBTFUL,
                   .message = "身份核验未通过，此后没有通过的记录，请审查是否本人签署",
                   .proved = proved_record_field(p, failed, "subject.name"),
                   .record = failed}));
    }
    return GZ_OK;
}
