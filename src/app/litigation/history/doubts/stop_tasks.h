/* Adds the tasks about stops, balances and agreements. */
#pragma once
#include "app/litigation/history/state/history.h"

/* Adds the tasks about stops and balances, and the adjustments, to an otherwise complete history.
 */
enum gz_err debt_stop_finish_history(struct loan_history *h);

/* Adds the stops and tasks that follow from each suit's agreement, once h->plan has had its
 * effects. */
enum gz_err enforcement_agreement_follow(struct loan_history *h);
