/* A loan can be sued again after a withdrawal, a return, a refusal or a dismissal. The new
 * complaint names the earlier suit, because a court clerk who found it himself would suspect a
 * duplicate suit. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/history.h"
#include "base/err.h"

/* Lists in the suit's field `earlier` the loan's earlier suits that ended without a judgment, if
 * any. `current_reference` is this suit's reference, or "". */
enum gz_err earlier_suits_add_to_complaint(const struct loan_history *history,
                                           const char *current_reference, json_t *suit);
