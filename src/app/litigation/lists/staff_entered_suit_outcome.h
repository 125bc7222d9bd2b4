/* Adds staff's manual entries about a suit to its list row: its end by a ruling or judgment
 * received on paper, and payments of its court fee. */
#pragma once
#include <jansson.h>

#include "app/litigation/lists/last_loaded_suit.h"

/* Copies what staff have entered about a suit into these fields of `row_json`:
 * - "entered_end": the event that ended the suit, unless a court has resumed the suit;
 * - "entered_case_number", if staff typed one, and "court" after a transfer;
 * - "fee_covered" and "fee_sent": the payments of the court fee.
 * The caller must hold neither a transaction nor the lock on the encryption
 * keys (key_gate.h). */
enum gz_err copy_staff_entered_suit_outcome(const struct litigation_context *l,
                                            struct last_loaded_suit *s, json_t *row_json);
