/* The things that the bank has asked a court to freeze, with its complaint or in a motion. */
#pragma once
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Adds those of one suit to the history's property. A text that cannot be read adds none, so that
 * it costs the loan no deadline. Call it without the key lock. */
enum gz_err requested_assets_add(struct loaded_suit *suit, struct loan_history *h);
