/* After filing a suit, the bank keeps sending the loan's new records to the court. This module adds
 * the status of that sending to the suit's JSON. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Adds to `answer` the progress of sending the loan's evidence records to the court. Before the
 * suit is filed, it adds only a notice that they will be sent. */
enum gz_err add_status_of_sending_records_to_court(const struct litigation_context *l,
                                                   struct loaded_suit *s, json_t *answer);
