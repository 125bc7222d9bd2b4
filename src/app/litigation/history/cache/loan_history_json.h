/* The room `cache` converts a history to and from JSON, so that the lists need not build one for
 * each loan. It decides nothing. It may ask the rooms before it, and has `settle` restore a
 * decision's terms. A new member that a list or a debt needs gets a row in this module's tables.
 *
 * Suppose that a judgment orders 80,000 yuan and 7 yuan a day. The cache holds these orders and the
 * payments, but no total. So a history that was cached ten days ago gives a debt that is 70 yuan
 * higher today, without a record being read.
 *
 * In the JSON, "suits" is an object keyed by reference, and events have the input format of
 * `guzheng calc deadlines`. The next release reads it too (upgrade_mark.h). */
#pragma once
#include "app/litigation/history/state/history.h"

/* Encodes a loan's history as JSON. Returns a new reference, or NULL if out
 * of memory. */
json_t *loan_history_encode(const struct loan_history *h);

/* Decodes a loan's history from JSON. Missing or unreadable fields count as absent, so that an
 * older release's cache can be read. The caller frees *out. GZ_CORRUPT: `json` is no object. */
enum gz_err loan_history_decode(const json_t *json, struct loan_history **out);

/* Copies the outline of a decoded history, which is all that the lists keep in memory. It has the
 * cached members of the loan, its parties and its suits; their money, fees and instalments; and the
 * property, checks, remarks and enforcement steps. It lacks the events, notes, assets, operative
 * parts, balances and stops, so neither a debt nor a deadline can be calculated from it. */
enum gz_err loan_history_outline(const struct loan_history *whole, struct loan_history **out);
