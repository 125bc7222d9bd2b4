/* After filing a suit, the bank keeps sending the loan's new records to the court. This module adds
 * the status of that sending to the suit's JSON. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Adds to `answer` how far the bank has got in sending the loan's records to the court. Before
 * filing, "delivery_notice" warns that they will be sent. After filing, "records" is the court's
 * report and "delivery" the bank's own status. */
enum gz_err add_status_of_sending_records_to_court(const struct litigation_context *l,
                                                   struct loaded_suit *s, json_t *answer);
