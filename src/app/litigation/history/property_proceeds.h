/* What each thing has brought in. No payment names its thing, so a payment counts for one only if
 * no measure on anything else can have brought it. */
#pragma once
#include "app/litigation/history/case_property.h"

/* Adds the suit's payments to the history's rows, which must have their auctions. */
void property_proceeds_add(struct loan_history *h, const struct suit_in_history *suit);
