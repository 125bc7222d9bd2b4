#include "app/loan/court_visible_fields.h"

#include "base/err.h"

/* The fields that a court may see for each kind of record, separated by spaces. Unlisted fields
 * stay hidden, so a new field is hidden by default. */
static const struct {
    const char *kind /* NULL: all kinds of record */, *fields;
} disclosed[] = {
    {NULL, "occurred_at occurred_on contract_no signature.result signature.signer "
           "signature.time signature.algorithm signature.detail"},
    /* A court needs these fields to judge how reliable a record was before it went on the chain.
     * LAW 人民法院在线诉讼规则#18 */
    {NULL, "source_system gen_mechanism storage notarisation witness corroboration"},
    {"loan.contract", "amount rate term.start term.end repayment_method rate_type penalty_rate "
                      "day_base compound_rule rest_days grace_days allocation borrower.name "
                      "borrower.id_number borrower.credit_code lender guarantee guarantor.name "
                      "clause.acceleration clause.jurisdiction clause.costs clause.service method "
                      "from_note"},
    {"loan.party", "name role id_number credit_code address service_address phone person.name "
                   "enterprise.name"},
    {"loan.drawdown", "note_no amount rate term.end term.first_end repayment_method interest_day "
                      "payee.name"},
    {"loan.repayment_plan", "note_no instalment due_date principal interest plan_version"},
    {"loan.repayment", "note_no principal interest penalty compound balance balance.interest "
                       "balance.penalty balance.compound balance.as_of channel transaction_no "
                       "overdue_since reverses unsplit"},
    {"loan.paper", "paper"},
    {"loan.notice", "notice_no notice_kind delivery note_no delivered_at delivered_on "
                    "overdue_since party.name party.id_number"},
    {"loan.rate", "rate from note_no"},
    {"loan.status", "status note_no party.name party.id_number"},
    {"loan.balance", "note_no balance balance.interest balance.penalty balance.compound "
                     "balance.overdue overdue_since overdue_days interest_complete"},
    {"loan.settlement", "offer_no owed amount plan party.name"},
    {"identity.check", "subject.name subject.id_number subject.credit_code occasion method result "
                       "liveness"},
    {"consent.grant", "consent_no agreement subject.name method"},
    {"consent.withdrawal", "consent_no agreement subject.name"},
    {"image.recognition", "image_kind subject.name subject.id_number subject.credit_code read.name "
                          "read.id_number read.credit_code read.valid_until result"},
    {"case.scan", "image_kind subject.name subject.id_number subject.credit_code read.name "
                  "read.id_number read.credit_code read.valid_until result"},
    {"case.exhibit", "title records records_n terms remainder basis"},
    /* A correction is sent to a court only if the corrected field is disclosed
     * (records_cited_by_exhibit.c). */
    {"evidence.correction", "corrects field value"},
};

static bool field_list_contains(struct bytes names, struct bytes field)
{
    while (names.n > 0) {
        const size_t end = bytes_find(names, ' ');
        if (bytes_eq(bytes_slice(names, 0, end), field)) return true;
        names = bytes_slice(names, end + (end < names.n), names.n);
    }
    return false;
}

bool court_may_see_record_field(struct bytes record_kind, struct bytes field)
{
    for (size_t i = 0; i < COUNT_OF(disclosed); i++) {
        const bool applies =
            disclosed[i].kind == NULL || bytes_eq(record_kind, bytes_str(disclosed[i].kind));
        if (applies && field_list_contains(bytes_str(disclosed[i].fields), field)) return true;
    }
    return false;
}
