/* Warns if the file that is filed as the loan contract may be another loan's. A scan has no text
 * and passes. A file that has the number and the names earns no mark. */
#pragma once
#include "app/litigation/draft/select_suit_evidence.h"
#include "litigation/suit_data_model.h"

/* Adds a warning for each contract or supplementary agreement whose readable text lacks the
 * contract's number, and for a contract that lacks a borrower's name. It reads the original, even
 * if a smaller copy is filed. */
enum gz_err contract_file_check(const struct litigation_context *l, const struct suit_facts *suit,
                                const struct suit_evidence_list *evidence,
                                struct screening_results        *findings);
