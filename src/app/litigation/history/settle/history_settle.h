/* The steps of the room `settle`, which decides what is owed. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Adds the orders, payments, stops, plan, remainder and property to a reconciled history. */
enum gz_err history_settle(const struct loan_sources *s, struct loan_history *h);
