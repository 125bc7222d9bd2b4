/* Adds the tasks about stops, balances and agreements. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Adds the tasks about stops and balances, and the adjustments. */
enum gz_err debt_stop_finish_history(const struct loan_sources *s, struct loan_history *h);

/* Adds the stops and tasks that follow from each suit's agreement. */
enum gz_err enforcement_agreement_follow(struct loan_history *h);
