/* The initial values of the form for confirming an operative part (确认判项). Every page that
 * offers the form gets them from this module. */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"

/* Proposes what a judgment or mediation statement should order, from the first source that exists:
 * 1. The newest confirmed orders, if they are of this kind and the case was not remanded since.
 * 2. The draft judgment, even if not ready, or for a mediation the plaintiff's settlement plan.
 * 3. The complaint's claim. A judgment is then proposed against the borrower only, and a mediation
 * deducts the recorded repayments. The day base is 0 if the complaint does not give it.
 * *out starts as {0}; ignore out->stored. GZ_MISSING: there is nothing to propose. */
enum gz_err operative_part_propose(const struct decoded_suit  *c,
                                   enum decision_document_kind decision_kind,
                                   struct case_operative_part *out);
