/* A suit without a complaint has no fixed list of securities, so its orders cannot refer to them by
 * position. Suppose that staff enter a judgment which refuses priority (优先受偿权) over a car,
 * item 1, and grants it over a flat, item 2. They then delete the car. The flat is now item 1, and
 * must keep its priority.
 *
 * So a stored priority names its thing, and each history gives it today's position. It follows the
 * thing through corrections, and goes when the thing is deleted. A priority that names nothing
 * counts the securities as they stood at its entry. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Sets the "priorities" of the entry that is to be stored for an entered suit. */
enum gz_err named_in_orders_store(const char *suit, struct collateral_names claimed,
                                  struct collateral_priorities priorities, json_t *entry);
/* Renumbers the priorities in the entered suits' decoded entries, and in their JSON, which the
 * cache keeps. A liable party whose key has changed gets today's too. */
enum gz_err named_in_orders_follow(const struct loan_sources *s, struct loan_history *h);
