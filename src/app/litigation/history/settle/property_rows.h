/* Completes the rows of a loan's property (case_property.h) with freezes, auctions and proceeds. */
#pragma once
#include "app/litigation/history/state/case_property.h"

/* How far a court has got in turning a thing into money. The steps are its measures, and staff add
 * only whether a listing has ended unsold or sold. A listing is an auction or a private sale. */

/* Returns the thing's last listing that can have had an outcome by that day, or NULL. */
const struct loan_event    *property_auction_listing(const struct loan_history *h,
                                                     const struct property *row, struct date day);
/* Returns the outcome that staff have entered for a listing, or NULL. */
const struct property_fact *property_auction_outcome(const struct loan_history *h,
                                                     const struct loan_event   *listing);

/* Adds a lifting for each listing that has ended unsold, so that nobody waits for its money. */
void property_auction_lift_unsold(struct loan_history *h);
void property_auction_set_step(const struct loan_history *h, struct property *row);

/* What each thing has brought in. No payment names its thing, so a payment counts for one only if
 * no measure on anything else can have brought it. */

/* Adds the suit's payments to the history's rows, which must have their auctions. */
void property_proceeds_add(struct loan_history *h, const struct suit_in_history *suit);

/* Adds the leads, freezes and measures, and joins the rows. The suits must have their payments. */
void case_property_finish(struct loan_history *h);
