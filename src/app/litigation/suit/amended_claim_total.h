/* Lists of suits show the amount that is currently claimed in court. After the court grants an
 * amendment of the claim, that amount differs from the one in the complaint. */
#pragma once
#include "app/litigation/suit/lazy_loaded_suit.h"
#include <jansson.h>

/* Replaces "total" in a suit's summary (suit_content_encryption.h) with the amended amount. The
 * caller must not hold the lock against encryption key changes (key_gate.h). */
enum gz_err set_suit_summary_total_to_amended_claim(struct loaded_suit *s, json_t *suit_summary);
