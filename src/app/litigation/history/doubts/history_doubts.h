/* The room `doubts` finds what a person must look at in a settled history, and adds it to `checks`.
 * It may ask every room before it, and reads nothing itself. A rule belongs here if it only asks a
 * person. It changes no amount. It may add a last stop (debt_stop.h), but one that must keep a
 * judgment from counting as paid belongs in `settle`.
 *
 * Suppose that a judgment orders 80,000 yuan, the bank has received 50,000, and the court reports
 * that enforcement is complete. The debt stays at 30,000, and this room adds the check that these
 * 30,000 have not arrived. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Adds the checks and the last stops to a settled history. */
enum gz_err history_find_doubts(const struct loan_sources *s, struct loan_history *h);
