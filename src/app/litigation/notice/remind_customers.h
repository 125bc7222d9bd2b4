/* Queues reminder messages for the borrower and the other parties of one loan. A reminder about a
 * suit goes only to a person on whom the complaint has been served. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "store/people/customer_message.h"

/* Queues the reminders that are due for the parties to one loan. A repeated call queues no
 * duplicates. Only l->bank, l->db and l->settings must be set. */
enum gz_err remind_customers(const struct litigation_context *l, int64_t loan_id, struct time now);
/* Sets *out to whether the reason for a queued message still applies. That is always true of
 * messages that remind_customers did not make. After a temporary error, such as GZ_BUSY, the caller
 * asks again later. */
enum gz_err is_queued_customer_message_still_needed(const struct litigation_context *l,
                                                    const struct customer_message   *m,
                                                    struct time now, bool *out);
