/* Maps the bank's names for repayment methods to the wording of the court's form, using
 * data/legal/repayment-methods.tbl. Pure. */
#pragma once
#include "base/bytes.h"

/* Repayment methods as the court's complaint form words them. This one means that principal and
 * interest are repaid in one sum at maturity. */
#define REPAID_AT_ONCE "到期一次性还本付息"
#define REPAID_AT_WILL "随借随还"
/* The form's wording for "interest periodically, principal at maturity". It follows a word for the
 * period, such as 按月 (monthly). */
#define INTEREST_THEN_PRINCIPAL "计息、到期一次性还本"

struct repayment_method_as_shown_in_complaint {
    struct bytes court_form_label; /* the label of a checkbox in the complaint, or the free text for
                                      "other" */
    bool         is_known;
};
/* Returns the court form's wording for a repayment method as the bank recorded it. An unknown text
 * is returned unchanged, with is_known false. */
struct repayment_method_as_shown_in_complaint repayment_method_from_bank_text(
    struct bytes recorded);
