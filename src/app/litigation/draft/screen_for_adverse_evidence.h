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
/* Whether r reports that a notice was returned or refused. A text message or telephone call counts
 * only if the suit relies on that very notice. */
bool is_relevant_undelivered_notice(const struct loan_facts *f, const struct loan_claim *claim,
                                    const struct voucher_record *r);

/* Adds a screening result that stops the suit for a failed identity check that no later check has
 * cleared, and for a notice that the suit relies on although a later report says that it did not
 * arrive. Adds a warning for signers whose identity was not checked at signing. */
enum gz_err screen_adverse_records(const struct loan_facts *f, const struct loan_claim *claim,
                                   const json_t *suit, struct screening_results *out);
/* The JSON field, stored with a draft's calculation, that marks the draft as screened for adverse
 * records. Drafts made by older releases lack it. */
#define ADVERSE_SCREENED_MEMBER "is_screened"
