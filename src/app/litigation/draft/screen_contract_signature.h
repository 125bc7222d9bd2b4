/* Blocks a suit if the contract's electronic signature is invalid or the file was changed after
 * signing. An officer can override the block with a reason, which the reviewer sees. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

/* Returns true if record r says that its file has an invalid electronic signature, or was changed
 * after signing. */
bool record_reports_broken_signature(const struct loan_facts *f, const struct voucher_record *r);
/* Adds a blocking screening result for the contract, and for each supplementary agreement, whose
 * record reports a broken electronic signature. */
enum gz_err screen_contract_signatures(const struct loan_facts *f, const struct loan_claim *claim,
                                       struct screening_results *out);
/* Verifies the electronic signature of the contract's file again, unless its record already reports
 * a problem. Older records were not checked for changes made after signing. */
enum gz_err contract_signature_reverify(const struct bank *bank, struct db *db,
                                        const struct loan_facts *f, struct time now,
                                        struct screening_results *out);
