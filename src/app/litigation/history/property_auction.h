/* How far a court has got in turning a thing into money. The steps are its measures, and staff add
 * only whether a listing has ended unsold or sold. A listing is an auction or a private sale. */
#pragma once
#include "app/litigation/history/case_property.h"

/* Returns the thing's last listing that can have had an outcome by that day, or NULL. */
const struct loan_event    *property_auction_listing(const struct loan_history *h,
                                                     const struct property *row, struct date day);
/* Returns the outcome that staff have entered for a listing, or NULL. */
const struct property_fact *property_auction_outcome(const struct loan_history *h,
                                                     const struct loan_event   *listing);

/* Adds a lifting for each listing that has ended unsold, so that nobody waits for its money. */
void property_auction_lift_unsold(struct loan_history *h);
void property_auction_set_step(const struct loan_history *h, struct property *row);
