/* Adds staff's manual entries about a suit to its list row: its end by a ruling or judgment
 * received on paper, and payments of its court fee. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "store/evidence/matter.h"
#include "store/litigation/suit_table.h"

/* Copies what staff have entered about a suit into these fields of `row_json`:
 * - "entered_end": the event that ended the suit, unless a court has resumed the suit;
 * - "entered_case_number", if staff typed one;
 * - "fee_covered" and "fee_sent": the payments of the court fee.
 * `m` is the suit's loan. The caller must hold neither a transaction nor the lock on the encryption
 * keys (key_gate.h). */
enum gz_err copy_staff_entered_suit_outcome(const struct litigation_context *l,
                                            const struct suit *s, const struct matter *m,
                                            json_t *row_json);
