/* The one form for a decision's own date, its receipt by the bank and its service on the
 * defendants. It asks only for the days that the suit lacks. */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/judged/enter_judgment_details.h"

/* Whether the suit is being tried, so that the form would enter its decision. */
bool decision_dates_are_awaited(const struct loan_history *h, const char *suit);
/* Returns the kind of a decision whose date the form can take, or DECIDED_BY_UNKNOWN: one that is
 * known only by later days, or whose date no court and no entered event gives. */
enum decision_document_kind decision_dates_open_kind(const struct loan_history *h,
                                                     const char                *suit);
/* Returns 判决日 or 调解书落款日. */
const char                 *decision_dates_label(enum decision_document_kind kind);
/* Returns the form's fields as a new array. */
json_t *decision_dates_fields_json(const struct loan_history *h, const char *suit,
                                   enum decision_document_kind kind);

/* Reads the date from the request's file, or else from a stored paper. It stays absent if no paper
 * has one. */
enum gz_err decision_dates_propose(const struct judgment_entry_request *x, struct date *out);
/* Stores all days of the request in one transaction. Its field `paper` is a label of
 * decided_by_labels. */
enum gz_err decision_dates_enter(struct judgment_entry_request *x,
                                 const struct loan_deadlines   *loan);
