/* Checks that a suit's documents are complete and consistent. Limitation and guarantee periods are
 * checked separately, from the loan's history. */
#pragma once
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/screening_results.h"

#define PLACEHOLDER_EVIDENCE_ID "00000000-0000-7000-8000-000000000000"

/* Checks a suit against the rules for its documents, and adds the screening results to `f`. Set
 * `skip_evidence_rules` if the evidence has not been selected yet. */
enum gz_err suit_validate_documents(const json_t *suit, bool skip_evidence_rules,
                                    struct screening_results *f);
/* Checks a stored suit against the rules for its documents, like suit_validate_documents. It reads
 * the stored text, to avoid serialising the JSON again. */
enum gz_err stored_suit_validate_documents(struct loaded_suit *s, struct screening_results *f);
/* Returns a copy of the suit with a placeholder as its evidence, because the documents and their
 * rules need an evidence list. Returns NULL if out of memory. */
json_t     *suit_copy_with_placeholder_evidence(const json_t *suit);
