/* What people have answered to demands (filing/suit_demands.h). It rests under the loan's key. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation.h"
#include "base/time.h"
#include "store/people/account.h"

#define DEMAND_END "end" /* key of the answer that the loan is not sued upon by this program */

/* Those that stand, by their keys. A new reference. Outside of the key gate. */
enum gz_err demand_answers_read(const struct litigation *l, int64_t matter_id, json_t **out);
/* answer: {"key","words"} and what was answered; with the key alone the former one is taken back.
 * The router has asked for his role. */
enum gz_err demand_answer_give(const struct litigation *l, const struct account *by,
                               int64_t matter_id, const json_t *answer, struct time now);
