/* Who runs the machines sees how intake and robots fare, and of customers at most what is masked.
 */
#pragma once
#include <jansson.h>

#include "store/people/account.h"

/* Changes nothing for somebody who may read suits. For others, at any depth of the answer: names of
 * borrowers and numbers of contracts and notes are masked, and what robots have read is left out.
 */
enum gz_err customer_mask_answer(const struct account *who, json_t *answer);
