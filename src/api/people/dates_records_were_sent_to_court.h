/* Tells a customer on which days a court received the loan's records. */
#pragma once
#include "app/privacy/data_subject.h"

/* Sets "deliveries" in `answer` to the days on which a court received the loan's records. The list
 * stays empty until a suit is served on the person, because it would reveal that suit. */
enum gz_err customer_app_add_dates_sent_to_court(const struct privacy_request_context *x,
                                                 const struct data_subject *s, json_t *answer);
