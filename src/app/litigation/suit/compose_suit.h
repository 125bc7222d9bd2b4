/* Builds a loan's suit as JSON (docs/dev/documents.md), without its evidence. It starts from the
 * records and the branch's settings, and fills gaps from data collected by RPA robots. Values
 * entered by staff override those. Manual edits (suit_manual_edits.h) and corrections of records
 * (apply_record_corrections.h) override everything, and of these two the later one wins. */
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
