/* Calculates what a judgment would award, from the judge's findings and, for issues without a
 * finding, from the program's proposals. */
#pragma once
#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/desk/disputed_issue_outcome.h"
#include "litigation/judged/judgment_award.h"
#include "litigation/court_document_rows.h"

/* The amounts that a judgment would award, with the inputs of their calculation. The struct borrows
 * from `dispute` and holds pointers to its own members, so it must not be copied. */
struct case_award_calculation {
    const struct case_dispute *dispute;
    struct dispute_evidence    evidence;
    struct findings            findings;
    /* One outcome for each of the case's issues, in the same order. */
    struct issue_outcome      *outcomes;
    /* The number of undecided issues; the award is provisional unless it is 0. */
    size_t                     undecided_issues_n;
    struct judgment_award      award;

    /* True if the court has recalculated the plaintiff's claim, even if no sum can be awarded
     * yet */
    bool                      has_claim;
    struct recalculated_claim claim;
    /* The JSON input for recalculating the claim; empty if the records do not suffice. */
    struct buf                calculation_input;

    struct award_defendant             *parties;
    /* The comparison of the complaint with the evidence. Its recorded repayments include the
     * judge's rulings on them. */
    struct complaint_comparison_outcome compared;
    /* Repayments that the judge has yet to rule on; they keep the award provisional. */
    size_t                              open_repayments_n;
};
/* Calculates the award from the current judge's findings. Most of the time goes into verifying
 * every certificate of the case again. *out starts as {0}, and needs case_award_fini even after an
 * error. */
enum gz_err case_award_calculate(const struct case_dispute *c, struct case_award_calculation *out);
/* Calculates the amounts to award from the findings that were entered with the judgment, even if
 * another judge made them. If none were entered, uses the current user's findings. */
enum gz_err case_award_calculate_from_docketed_findings(const struct case_dispute     *c,
                                                        struct case_award_calculation *out);
void case_award_fini(struct case_award_calculation *a); /* Frees its contents. Use with DEFER. */

const struct issue_outcome *case_award_issue_outcome(const struct case_award_calculation *a,
                                                     const struct disputed_issue         *issue);
/* Returns the judge's finding on a topic of the dispute, such as the interest rate, or else the
 * finding that the program proposes. RESULT_ABSENT: there is neither, or the topic does not arise
 * in this suit. */
enum docket_entry_outcome   case_award_finding_on_dispute_topic(
    const struct case_award_calculation *a, enum loan_dispute_topic topic);

/* The sheet that shows how the award is calculated (award_interest_sheet.h). It is printed as a PDF
 * or appended to a draft judgment. */
struct award_calculation_sheet {
    struct paper paper;
    struct arena memory;
};
/* Builds the sheet that shows how the award is calculated. *out starts as {0}. GZ_CONFLICT: the
 * claim cannot be recalculated. GZ_LIMIT: the sheet has too many rows. Both come with a message in
 * *why. */
enum gz_err award_calculation_sheet_make(const struct case_award_calculation *a,
                                         struct award_calculation_sheet *out, struct buf *why);
/* Frees its contents. Use with DEFER. */
void        award_calculation_sheet_fini(struct award_calculation_sheet *s);
