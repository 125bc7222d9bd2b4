/* Verifies both sides' evidence again, and states what it proves about each issue. */
#pragma once
#include "app/court/comparison/repayment_review.h"
#include "app/court/desk/case_disputed_issues.h"
#include "app/court/evidence/evidence_verifier.h"
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "litigation/fixing.h"

struct dispute_exhibit {
    /* The defendant who submitted the exhibit; NULL: the plaintiff did. */
    const struct case_defendant      *defendant;
    const struct submitted_document  *submission; /* the defendant's submission, or NULL */
    /* the number of the plaintiff's evidence item, or of the defendant's submission */
    int64_t                           number;
    /* The number of the evidence item to which this one is a receipt or annex; 0: none. */
    int64_t                           annex_of;
    const char                       *name, *purpose;
    /* The SM3 hash of the plaintiff's file; NULL for a defendant's exhibit */
    const char                       *sm3;
    enum evidence_verification_result result;
    /* When the exhibit was recorded on the chain. Meaningful only if verification showed that the
     * exhibit is unaltered. */
    struct fixing                     recording_delay;
    /* The defendant stored the file in the bank's app before the suit. */
    bool                              was_stored_before_suit;
};
struct dispute_evidence {
    struct dispute_exhibit *exhibits; /* both sides' exhibits, the plaintiff's first */
    size_t                  exhibits_n;
    struct bank_records_proved_by_evidence proved;
    /* The verification result of each evidence item; the member `proved` points into this JSON */
    json_t                                *verification_results;
};
/* Verifies the evidence of the plaintiff and of all defendants. *out borrows from `c`. */
enum gz_err dispute_evidence_verify(const struct case_dispute *c, struct dispute_evidence *out);
/* Frees its contents. Use with DEFER. */
void        dispute_evidence_fini(struct dispute_evidence *e);

/* Whether the exhibit is relevant to the disputed issue. For a defendant's exhibit this depends on
 * which allegations, or which of the plaintiff's evidence, he said that it answers. */
bool    dispute_exhibit_concerns_issue(const struct dispute_exhibit *x,
                                       const struct disputed_issue  *issue);
/* Returns a new object {"proved", "unproved"}: lists of phrases that say what the evidence does and
 * does not prove about the issue. NULL: out of memory. */
json_t *dispute_proof_summary_json(const struct case_dispute *c, const struct dispute_evidence *e,
                                   const struct repayment_review *records,
                                   const struct disputed_issue   *issue);
