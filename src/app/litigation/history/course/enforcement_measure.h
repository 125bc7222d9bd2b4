/* Questions about the enforcement measures (执行措施) that staff have entered. Those on a thing
 * have their life in the case's list (case_property.h), and plan_status.h covers 执行和解. */
#pragma once
#include "app/litigation/history/state/history.h"

/* Returns the key of the party whom a measure concerns: the borrower, unless it names another. */
const char *enforcement_measure_party(const struct loan_history *h, const struct loan_event *e);
bool        enforcement_measure_concerns_borrower(const struct loan_history *h,
                                                  const struct loan_event   *e);
/* Whether the event `lifting` ends the measure. One that names no asset applies to all assets. */
bool        enforcement_measure_is_lifted_by(const struct loan_history *h,
                                             const struct loan_event   *measure,
                                             const struct loan_event   *lifting);
/* Returns the first event that has lifted the measure, or NULL. */
const struct loan_event *enforcement_measure_lifting(const struct loan_history *h,
                                                     const struct loan_event   *measure);
/* Returns NULL for a kind of measure that a newer release has stored. */
const char              *enforcement_measure_label(const struct loan_event *measure);
