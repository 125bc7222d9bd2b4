/* Queues reminder messages for the borrower and other people of one loan
 * (store/people/customer_message.h). A person is reminded of a suit only after the complaint was
 * served on him, as in the customer app. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "store/people/customer_message.h"

/* Queues the reminders that are due for the people of one loan. A repeated call queues no
 * duplicates. Of `l`, only the bank, db and settings are used. */
enum gz_err remind_customers(const struct litigation_context *l, int64_t loan_id, struct time now);
/* Sets *out to whether the reason for a queued message still applies. That is always true of
 * messages that remind_customers did not make. After a temporary error, such as GZ_BUSY, the caller
 * asks again later. */
enum gz_err is_queued_customer_message_still_needed(const struct litigation_context *l,
                                                    const struct customer_message   *m,
                                                    struct time now, bool *out);
