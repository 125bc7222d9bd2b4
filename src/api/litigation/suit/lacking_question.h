/* The question in a suit's panel of next steps whether a loan that a file lacks was settled
 * (app/litigation/filing/lacking_loan.h). */
#pragma once
#include "api/litigation/suit/suit_view.h"

bool    lacking_question_is_open(const struct suit_view *v);
/* Returns a panel that has the question, followed by the suit's own advice and actions. It takes
 * over `acts`. */
json_t *lacking_question_panel(const struct account *who, const struct suit_view *v,
                               const char *advice, json_t *acts);
