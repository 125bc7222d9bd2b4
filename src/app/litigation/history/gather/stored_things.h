/* Earlier releases stored a court's payment without its source, and guessed that from its days.
 * The guess stays for stored payments and stored measures, so that an upgrade changes no sum and no
 * stop. It sees nothing that has been entered since. */
#pragma once
#include "app/litigation/history/state/case_property.h"

struct stored_payments {
    struct property_payment *all;
    size_t                   n;
};
/* Returns which measures the suit's payments answer, and what each thing has brought in. */
struct stored_payments stored_things_guess_payments(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    struct memory_pool           *pool);
/* Whether the payment names no payer, although it may have come from a guarantor's property. */
bool                   stored_things_may_be_guarantors(const struct loan_history     *h,
                                                       const struct suit_in_history  *suit,
                                                       const struct received_payment *paid);
