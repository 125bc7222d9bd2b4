/* The proposed settlement in a court filing, decoded from its JSON field `settlement`. Missing or
 * invalid fields are empty. litigation/case/settlement_plan_check.h validates the plan further.
 * Pure. */
#pragma once
#include "litigation/filing_validation_errors.h"

enum {
    FILING_INSTALMENTS_MAX = 120,
    FILING_PLAN_OTHER_MAX = 1000 /* the longest free text of other terms, in characters */
};
#define FILING_LIABLE_HINT "可写 debtor、joint、general、thing、none"

struct filing_settlement_instalment {
    struct bytes due_on, amount;
    size_t       list_index; /* the instalment's index in the JSON list */
};
struct settlement_liable_party {
    uint64_t     party_number;
    struct bytes liability_type, max_amount;
    size_t       list_index;
};
struct filing_settlement_plan {
    bool                                       is_given;
    struct bytes                               agreed_on, counted_until, principal, other;
    uint64_t                                   agreement, on_default;
    size_t                                     instalments_n, liable_n;
    const struct filing_settlement_instalment *instalments;
    const struct settlement_liable_party      *liable;
};
