/* Resolves conflicts between the court's docket and staff's entries about dates of service, the
 * effective date and the time allowed for payment. Normally the docket's value is kept, and a
 * reviewer is asked to check the difference. Staff's value is kept instead if the court has
 * reported none, or if a reviewer has chosen it. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

/* Resolves conflicts between the dates in the court's docket and those that staff have
 * entered. */
enum gz_err date_conflicts_resolve(struct loan_history *h);
/* Resolves a conflict between the days allowed for payment (履行天数) that the court has reported
 * and those in `entry`, the operative part that staff have entered. */
enum gz_err date_conflicts_resolve_days_to_pay(struct loan_history *h, struct suit_in_history *suit,
                                               const struct judgment_entry *entry);
