/* A judge's findings (认定) on the issues of a case. They stay private until the judgment is
 * entered, and then each becomes a docket entry `finding`. */
#pragma once
#include "app/court/desk/case_disputed_issues.h"
#include "litigation/judged/judgment_award.h"
#include "litigation/recorded_repayment_merge.h"

struct findings {
    json_t *by_issue; /* maps each disputed issue's key to the judge's finding on it */
    /* The position in the docket of the judgment that these findings belong to; 0 while they are a
     * draft. */
    size_t  entered_with;
    struct judge_payment_and_fee_choices choices;
    json_t *by_repayment; /* maps each recorded repayment to {"ruling", "text"}; may be NULL */
    json_t *answers;      /* to the questions of judgment_questions.h; may be NULL */
};
/* Reads the findings of fact that the current judge has drafted. A user at the appellate court gets
 * instead those that were entered in the docket with the judgment. */
enum gz_err findings_read(const struct case_dispute *c, struct findings *out);
/* Reads the findings that were entered with the judgment, even if they are a colleague's. If none
 * were entered, reads the current user's findings. */
enum gz_err findings_read_docketed_or_own_draft(const struct case_dispute *c, struct findings *out);
void        findings_fini(struct findings *f); /* Frees its contents. Use with DEFER. */

/* Returns the stored finding on this issue as borrowed JSON, or NULL if there is none. */
json_t *findings_json_for_issue(const struct findings *f, const struct disputed_issue *issue);
/* A judge's finding on one disputed issue: its result and reason. Any amounts and rates in the
 * finding are not held here; findings_to_calculation_inputs returns them. */
struct issue_finding {
    /* The finding's result; RESULT_ABSENT if the judge has made none */
    enum docket_entry_outcome result;
    enum liability            liability; /* set only if the issue is a defendant's liability */
    const char               *reason;    /* the reason as the judge typed it, or "" */
};
struct issue_finding findings_decode_for_issue(const struct findings       *f,
                                               const struct disputed_issue *issue);
/* Returns the API's code for a finding of this liability, or NULL for LIABLE_UNNAMED. */
const char          *finding_liability_code(enum liability liability);

enum findings_stage {
    FINDINGS_DRAFT,
    FINDINGS_DUE, /* the judgment was entered without the findings, e.g. by the case system */
    FINDINGS_ENTERED,
    FINDINGS_CLOSED, /* the suit is not registered, or has ended without a judgment */
};
enum findings_stage findings_current_stage(const struct case_dispute *c, const struct findings *f);
/* Returns the repayments, rates and costs that the judge has found, as input for recalculating the
 * claim. Also copies his rulings into `recorded`, which then borrows strings from `f`. */
struct judge_findings_of_fact findings_to_calculation_inputs(const struct case_dispute  *c,
                                                             const struct findings      *f,
                                                             struct recorded_repayments *recorded);

/* Carries out a judge's request in its own transaction: saves or clears a finding, enters the
 * findings in the docket, or rules on repayments. Every refusal comes with a message in *why. */
enum gz_err findings_handle_judges_request(const struct court_staff_context *d, int64_t suit_id,
                                           const json_t *request, struct buf *why);
/* Stores the judge's choices and answers for the draft along with his findings. GZ_CONFLICT,
 * with a message in *why: the findings are already entered, or the case allows none. */
enum gz_err findings_store_judgment_choices(const struct court_staff_context *d, int64_t suit_id,
                                            struct judge_payment_and_fee_choices choices,
                                            json_t *answers, struct buf *why);
/* Adds the current judge's findings, if any, to the docket after the suit's stored judgment, and
 * reloads *suit. The caller has begun a transaction, and notifies the filer afterwards. */
enum gz_err findings_enter_in_docket(const struct court_staff_context *d, struct filing_row *suit);

/* Whether the case is assigned to a judge other than the current user. */
bool case_is_assigned_to_other_judge(const struct court_staff_context *d,
                                     const struct docket              *docket);
