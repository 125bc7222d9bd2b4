/* Queues the reminders for the people of one loan (store/people/customer_message.h). A suit counts
 * only for a person on whom it is served, by the same rule as on the phone's pages. */
#pragma once
#include "app/litigation/litigation.h"

/* l needs its bank, db and settings. Calling this again queues nothing twice. */
enum gz_err remind_customers(const struct litigation *l, int64_t loan_id, struct time now);
