/* Determines the outcome of each issue for the judgment: decided by the judge's finding, proposed
 * by the program, or still open. Proposals are calculated each time, and are never stored or
 * entered in the docket. */
#pragma once
#include "app/court/desk/dispute_evidence.h"
#include "app/court/desk/judicial_findings.h"

enum issue_outcome_source {
    OUTCOME_OPEN,       /* the judge still has to make a finding on the issue */
    OUTCOME_NOT_NEEDED, /* the issue needs no finding, like evidence that nobody disputes */
    OUTCOME_PROPOSED,
    OUTCOME_FOUND,
};
struct issue_outcome {
    enum issue_outcome_source source;
    /* The judge's finding, or else the program's proposal; RESULT_ABSENT if there is neither. */
    enum docket_entry_outcome result;
    /* If the issue is a defendant's liability: the judge's finding on it, or else the program's
     * proposal. */
    enum liability            liability;
    /* A sentence that tells the judge why the issue is open, why its outcome is proposed, or why he
     * should check his finding again. May be NULL. */
    const char               *remark;
};

struct inputs_for_deciding_issues {
    const struct case_dispute       *dispute;
    const struct dispute_evidence   *evidence;
    const struct findings           *findings;
    /* The results of comparing the complaint's fields and parties with the evidence. */
    const json_t                    *comparisons;
    /* The claim recalculated with the findings; NULL: it cannot be calculated. */
    const struct recalculated_claim *claim;
    /* The result of reviewing the loan's recorded repayments, including the judge's rulings on
     * them. */
    const struct repayment_review   *repayment_review;
};
/* Determines the outcome of every issue. `out` has one element per issue, in the same order. */
void issue_outcomes_determine(const struct inputs_for_deciding_issues *b,
                              struct issue_outcome                    *out);
