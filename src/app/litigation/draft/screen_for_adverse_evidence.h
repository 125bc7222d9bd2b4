/* Records that speak against the bank: failed identity checks, and notices that did not arrive.
 * Screening reports them, and select_suit_evidence.h always includes them in the evidence. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

/* Whether the person with this identity number is relevant to the suit. Everybody is, except a
 * recorded party whom staff have chosen not to sue. */
bool person_is_relevant_to_suit(const struct loan_facts *f, const json_t *suit,
                                struct bytes id_number);
/* Are both records reports about the same notice to the same person? */
bool records_report_same_notice(const struct loan_facts *f, const struct voucher_record *a,
                                const struct voucher_record *b);
/* Returns true if record `r` reports that a notice to a debtor was returned or refused. A text
 * message or telephone call counts only if the suit relies on it. */
bool is_relevant_undelivered_notice(const struct loan_facts *f, const struct loan_claim *claim,
                                    const struct voucher_record *r);

/* Checks the loan for records that harm the bank's case:
 * - A failed identity check blocks the suit, unless a later check has passed.
 * - A notice that the suit relies on blocks it if it was later reported as undelivered.
 * - A signer whose identity was not checked causes a warning. */
enum gz_err screen_adverse_records(const struct loan_facts *f, const struct loan_claim *claim,
                                   const json_t *suit, struct screening_results *out);
/* The JSON field, stored with a draft's calculation, that marks the draft as screened for adverse
 * records. Drafts made by older releases lack it. */
#define ADVERSE_SCREENED_MEMBER "is_screened"
/* Its value if the balances had their verdicts too. Before that, it was true. */
enum { DRAFT_HAS_JUDGED_BALANCES = 2 };
