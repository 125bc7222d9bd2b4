/* The initial values of the form for confirming an operative part (确认判项). Every page that
 * offers the form gets them from this module. */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"

/* Proposes an operative part (what the decision orders) for a judgment or a mediation statement,
 * from the first source that exists:
 * 1. The case's newest confirmed operative part of this kind, unless it predates a remand.
 * 2. The draft judgment, even if it is not ready; for a mediation, the plaintiff's settlement plan.
 * 3. The complaint's claim. For a judgment only the borrower is liable; for a mediation the
 * recorded repayments are deducted (claim_after_repayments.h).
 * *out starts as {0}; ignore out->stored. GZ_MISSING: there is nothing to propose. */
enum gz_err operative_part_propose(const struct decoded_suit  *c,
                                   enum decision_document_kind decision_kind,
                                   struct case_operative_part *out);
