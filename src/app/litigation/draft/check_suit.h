/* The rules of papers (litigation/suit_defect.h) on a suit, but for those on periods
 * (right_findings.h). */
#pragma once
#include "app/litigation/suit/loaded_suit.h"
#include "app/litigation/suit_findings.h"

/* without_proof: evidence is not linked yet, so that its rules say nothing. */
enum gz_err suit_check_rules(const json_t *suit, bool without_proof, struct suit_findings *f);
/* The same for a stored suit, whose text needs no printing. */
enum gz_err suit_check_stored(struct loaded_suit *s, struct suit_findings *f);
/* A copy whose list of evidence says nothing: papers and their rules need one. NULL: no memory. */
json_t     *suit_without_evidence(const json_t *suit);
