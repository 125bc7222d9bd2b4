/* Builds a loan's suit as JSON (docs/dev/documents.md), without its evidence. Its sources, from
 * lowest to highest priority, are:
 * 1. data collected by RPA robots;
 * 2. the loan's records and the branch's settings;
 * 3. values entered by staff;
 * 4. manual edits of the suit and corrections of records, where the later change wins. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

/* The staff's input to a suit. Either field may be NULL. */
struct suit_staff_input {
    const json_t *field_values; /* values entered for the suit's fields; they are not stored */
    const json_t *edits;
};
/* Builds a loan's suit as JSON from its records, its claim and the settings. `collected` has the
 * data that RPA robots have read; it and `answers` may be NULL. `today` is the date on the
 * documents. GZ_MISSING: the branch has no settings. GZ_MALFORMED: a record is unusable. */
enum gz_err suit_compose(const struct loan_facts *f, const struct loan_claim *claim,
                         const json_t *settings, const json_t *collected,
                         const struct suit_staff_input *answers, struct date today, json_t **out,
                         struct buf *why);
/* Builds only the suit's "defendants" and "collateral", including the parties whom staff have
 * chosen not to sue. It works even if no complete suit can be made. */
enum gz_err suit_compose_liable_parties(const struct loan_facts *f, const json_t *settings,
                                        const json_t *collected, const json_t *edits, json_t **out);
