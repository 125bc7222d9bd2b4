/* The fields that a source system must send, but an imported record may lack. Pure. */
#pragma once
#include "litigation/loan/loan_record_fields.h"

#define REPAYMENT_SPLIT_FIELDS                                                                     \
    (LOAN_FIELD_BIT(LOAN_PRINCIPAL) | LOAN_FIELD_BIT(LOAN_INTEREST) | LOAN_FIELD_BIT(LOAN_PENALTY))

static inline uint64_t imported_fields_optional(enum loan_record_kind kind)
{
    const uint64_t time = LOAN_FIELD_BIT(LOAN_OCCURRED_AT);
    if (kind == LOAN_KIND_CONTRACT || kind == LOAN_KIND_PARTY) return time;
    if (kind == LOAN_KIND_PLAN) return time | LOAN_FIELD_BIT(LOAN_INSTALMENT);
    return kind == LOAN_KIND_REPAYMENT ? REPAYMENT_SPLIT_FIELDS : 0;
}

/* Returns the fields whose absence from an imported record's certificate is no sign that the bank
 * has withheld them. A repayment must still show some amount. */
static inline uint64_t imported_fields_excused(enum loan_record_kind kind, uint64_t disclosed)
{
    const uint64_t amounts =
        REPAYMENT_SPLIT_FIELDS | LOAN_FIELD_BIT(LOAN_COMPOUND) | LOAN_FIELD_BIT(LOAN_UNSPLIT);
    if (kind == LOAN_KIND_REPAYMENT && (disclosed & amounts) == 0) return 0;
    return imported_fields_optional(kind);
}
