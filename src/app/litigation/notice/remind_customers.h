/* Queues the reminders for the people of one loan (store/people/customer_message.h). A suit counts
 * only for a person on whom it is served, by the same rule as on the phone's pages. */
#pragma once
#include "app/litigation/litigation.h"
#include "store/people/customer_message.h"

/* l needs its bank, db and settings. Calling this again queues nothing twice. */
enum gz_err remind_customers(const struct litigation *l, int64_t loan_id, struct time now);
/* Whether a queued message still has its occasion. One that remind_customers has not made always
 * has. After an error that may pass, such as GZ_BUSY, the caller asks again later. */
enum gz_err customer_message_is_due(const struct litigation *l, const struct customer_message *m,
                                    struct time now, bool *out);
