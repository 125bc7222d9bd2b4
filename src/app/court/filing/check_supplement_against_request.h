/* Compares a supplement with what the court asked for. A request counts as met only if there is a
 * new file of the requested type, or the named field has really changed. The clerk decides whether
 * that is good enough. */
#pragma once
#include "app/court/evidence/evidence_verification_results.h"
#include "app/court/filing_content.h"

struct supplement_comparison_input {
    const struct filing_content   *suit_before; /* the suit as it was when the supplement arrived */
    /* The filing with which the plaintiff answers the court's request */
    const struct filing_content   *supplement;
    /* Maps the hash of each file submitted before the supplement to its time of receipt. */
    const json_t                  *earlier_files;
    /* The codes of the defects that the court named, or NULL */
    const json_t                  *reason_codes;
    /* The current verification result of each item of the suit's evidence */
    const struct evidence_results *results;
    const json_t *acceptance_rules; /* the court's rules for accepting filings, as JSON */
};
/* Checks whether a supplement fixes each defect that the court named. *out is a JSON report with a
 * summary ("says"), the hashes of the new files ("new"), and "items", one per defect: {"code",
 * "what", "result", "says", "note", "files", "reply"?}. "result" is "came" (supplied), "missing" or
 * "unchecked". The plaintiff's written reply does not affect the result. */
enum gz_err supplement_compare_with_request(const struct supplement_comparison_input *in,
                                            json_t                                  **out);
