/* A check (open_check.h) as a question among a loan's last days, with the acts that end it. */
#pragma once
#include "api/litigation/progress/deadline_suits.h"

/* The text is in the pool, whose failure the caller checks. */
struct suit_question check_question_of(const struct open_check *check, struct pool *pool);
/* A new array. */
json_t *check_question_acts(const struct deadline_offer *o, const struct open_check *check);
