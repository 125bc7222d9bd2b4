/* Compares a complaint with the bank records that the court has verified. A value that the records
 * do not disclose is reported as unchecked, never as matching. The results feed the clerk's
 * checklist, and their labels and messages never name a person. */
#pragma once
#include "app/court/comparison/repayment_review.h"
#include "app/court/records/sued_loan_records.h"
#include "app/loan/claim_from_disclosed_records.h"

struct complaint_comparison_context {
    const json_t                                    *filing_json, *elements;
    const struct bank_records_proved_by_evidence    *evidence;
    const struct sued_loan_records_and_completeness *loan_records;
    /* The verified record of the loan contract sued on; NULL if there is none */
    const struct voucher_record                     *contract;
    claim_recalculator                               recalculate;
    /* the claim as the court has recalculated it; NULL if it has not */
    json_t                                          *recalculated_claim;
    struct disclosed_books                           books;
    json_t                                          *checks;
    struct repayment_review                         *review;
};
/* The evidence records that concern the contract and the loan notes being sued on. */
struct suit_loan_records {
    struct voucher in_evidence; /* the loan's records that were filed as evidence */
    /* Those records from the loan's full history, as sent by the bank, that concern the contract
     * and loan notes in this suit. May be empty. */
    struct voucher delivered_by_bank;
};
enum comparison_verdict {
    COMPARISON_UNCHECKED,
    COMPARISON_DOUBTFUL, /* unchecked, and flagged for human review */
    COMPARISON_DIFFERS,
    COMPARISON_MATCHES
};
struct complaint_field_comparison {
    const char                  *label, *json_pointer, *reason;
    enum comparison_verdict      result;
    /* the text shown for this check; NULL: the default text for its verdict */
    const char                  *message;
    struct bytes                 filed, proved;
    /* the record that the complaint was compared with; NULL if the source is not a record */
    const struct voucher_record *record;
    /* Label of the evidence that the complaint was compared with; NULL: use the record's kind */
    const char                  *source_label;
    /* Without a record, `message` is the same in every suit, as the default text is. */
    bool                         is_routine;
};
/* Whether the record carries the number of the contract being sued on, ignoring formatting. */
bool comparison_record_is_for_sued_contract(const struct complaint_comparison_context *c,
                                            const struct voucher_record               *r);
/* Whether the complaint's fields name this contract, as the first or as a further one. */
bool comparison_complaint_names_contract(const json_t *elements, struct bytes number);
/* Whether the record carries the number of a contract outside the suit. It then proves nothing. */
bool comparison_record_is_for_other_contract(const struct complaint_comparison_context *c,
                                             const struct voucher_record               *r);
/* Whether the evidence has every record that the plaintiff's calculation cites. */
bool exhibits_include_all_records_cited_in_claim(const struct complaint_comparison_context *c);
enum gz_err comparison_append_check(const struct complaint_comparison_context *c,
                                    const struct complaint_field_comparison   *check);

/* Each of these functions compares one part of the complaint with the evidence, and appends its
 * results to c->checks. Call them in the order declared. */
enum gz_err comparison_check_parties(const struct complaint_comparison_context *c);
enum gz_err comparison_check_signers(const struct complaint_comparison_context *c);
enum gz_err comparison_check_notice_delivery(const struct complaint_comparison_context *c);
enum gz_err comparison_check_claim_amounts(struct complaint_comparison_context *c);
enum gz_err comparison_check_contract_terms(const struct complaint_comparison_context *c);
/* Checks whether the complaint has left out recorded repayments, and fills c->review. It runs as
 * the last step of comparison_check_claim_amounts. */
enum gz_err comparison_check_repayments(const struct complaint_comparison_context *c,
                                        const struct suit_loan_records            *rows);

struct complaint_comparison_input {
    const json_t *filing_json;
    const struct bank_records_proved_by_evidence
        *evidence; /* the verified records in the filed evidence */
    const struct sued_loan_records_and_completeness *loan_records;
    claim_recalculator                               recalculate;
};
struct complaint_comparison_outcome {
    json_t                 *checks;
    /* The claim as the court has recalculated it, or NULL if the records do not suffice. The bank's
     * full loan records are used if none is missing; otherwise only those filed as evidence. */
    json_t                 *recalculated_claim;
    struct repayment_review repayment_review;
};
/* Frees its contents. Use with DEFER. */
void        complaint_comparison_outcome_fini(struct complaint_comparison_outcome *c);
/* Compares every part of the complaint with the verified records. *out starts as {0}, and borrows
 * nothing. */
enum gz_err comparison_run_all_checks(const struct complaint_comparison_input *in,
                                      struct complaint_comparison_outcome     *out);
