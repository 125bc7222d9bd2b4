/* Reads the form with which staff describe an item of collateral and its owners. */
#pragma once
#include "app/litigation/correction/suit_correction_builder.h"

/* Adds the item to the suit, or replaces the one that the request names. */
enum gz_err collateral_form_apply(struct suit_correction_builder *x);
/* Refuses a name that is neither one defendant's nor that of a known owner. */
enum gz_err collateral_form_check_owner(const struct suit_correction_builder *x, struct bytes name);
