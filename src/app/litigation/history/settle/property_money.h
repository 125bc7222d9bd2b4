/* What follows for the money from a case's property. A court's payment names its seizure or sale,
 * and takes its thing, its payer and the day that ends its interest from there. So a correction of
 * the source moves all its payments. The payment's own copies count only if the source is gone.
 *
 * A ruling of 09-25 brings 250,000 on 10-20 and 50,000 on 12-01. Both bear interest until 09-25,
 * the house shows 300,000, and the first ends the task 款项待到账. */
#pragma once
#include "app/litigation/history/state/case_property.h"

/* Gives the suit's payments what their sources in `list` say. */
void property_money_follow_sources(const struct property_list *list, const struct loan_history *h,
                                   struct suit_in_history *suit);
/* Whether the payment is from a security of the loan with this identifier. */
bool property_money_is_from_security(const struct received_payment *paid, const char *loan);

/* Adds to the history's list the payments that name their sources, and all of its case's other
 * loans. */
void property_money_add_named(struct loan_history *h);
/* Adds the suit's stored payments, once they are final. */
void property_money_add_stored(struct loan_history *h, const struct suit_in_history *suit);
/* Stops the sum for a 以物抵债 without its value, and for money from a sale without its ruling. */
void property_money_add_stops(struct loan_history *h, struct suit_in_history *suit);
