/* Builds a loan's suit as JSON (docs/dev/documents.md), without its evidence. Its sources, from
 * lowest to highest priority, are:
 * 1. data collected by RPA robots;
 * 2. the loan's records and the branch's settings;
 * 3. values entered by staff;
 * 4. manual edits of the suit and corrections of records, where the later change wins. */
#pragma once
#include "app/litigation/suit/loan_obligations.h"
#include "app/loan/loan_claim_calculation.h"

/* Stands for the text of a clause whose number a record gives, and which the settings lack. */
#define CLAUSE_TEXT_UNKNOWN "内容见合同"

/* The staff's input to a suit. Each field may be NULL. */
struct suit_staff_input {
    const json_t *field_values; /* values entered for the suit's fields; they are not stored */
    const json_t *edits;
    const json_t *draft; /* an earlier suit, which fills gaps in the persons and the collateral */
};
/* Builds a loan's suit as JSON from its records, its claim and the settings. `collected` has the
 * data that RPA robots have read; it and `answers` may be NULL. `today` is the date on the
 * documents. GZ_MISSING: the branch has no settings. GZ_MALFORMED: a record is unusable. */
enum gz_err suit_compose(const struct loan_facts *f, const struct loan_claim *claim,
                         const json_t *settings, const json_t *collected,
                         const struct suit_staff_input *answers, struct date today, json_t **out,
                         struct buf *why);
/* Builds the loan's obligations from the same sources. It works even if no suit can be made. */
enum gz_err suit_compose_obligations(const struct loan_facts *f, const json_t *settings,
                                     const json_t *collected, struct suit_staff_input input,
                                     struct loan_obligations *out);
