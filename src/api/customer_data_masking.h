/* Masks customer data in JSON responses to system operators, who may monitor file imports and RPA
 * robots but may not see who the customers are. */
#pragma once
#include <jansson.h>

#include "store/people/user_account.h"

/* Masks borrowers' names and the numbers of contracts and loan notes, and removes the data that
 * robots have read, at any depth of `answer`. Does nothing if `who` may read suits. */
enum gz_err mask_customer_data_in_json(const struct account *who, json_t *answer);
