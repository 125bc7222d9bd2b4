/* What the court expects a decision to order, before any paper is read. It fills the form for a
 * draft 调解书, for a paper with equal text, and for 与草稿相同 beside a scan. */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"
#include "app/form/paper_form.h"

/* Reads the complaint's claim. Returns false if it names no sums. */
bool operative_part_claimed(const struct decoded_suit *c, struct paper_claim *out);

/* Proposes what a judgment or mediation statement should order, from the first source that exists:
 * 1. The newest confirmed orders, if they are of this kind and the case was not remanded since.
 * 2. The draft judgment, even if not ready, or for a mediation the plaintiff's settlement plan.
 * 3. The complaint's claim. A judgment is then proposed against the borrower only, and not at all
 * if a finding goes against the claim. A mediation deducts the recorded repayments. The day base is
 * 0 if the complaint does not give it.
 * *out starts as {0}; ignore out->stored. GZ_MISSING: there is nothing to propose. */
enum gz_err operative_part_propose(const struct decoded_suit  *c,
                                   enum decision_document_kind decision_kind,
                                   struct case_operative_part *out);
