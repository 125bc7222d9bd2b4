/* Resolves conflicts between the court's docket and staff's entries about dates of service, the
 * effective date and the time allowed for payment. Normally the docket's value is kept, and a
 * reviewer is asked to check the difference. Staff's value is kept instead if the court has
 * reported none, or if a reviewer has chosen it. */
#pragma once
#include "litigation/loan_event.h"

struct suit_in_history;
struct judgment_entry;
struct loan_history;

/* The time allowed for payment under the current decision, as the court has reported it. */
struct court_payment_period {
    bool                 has_days;
    int                  days;
    struct date          effective_on, pay_by;
    /* The payment period as text: the number of days, or the deadline's date if the days do not
     * determine it. A reviewer's decision to overrule the court stores this text, to show which
     * value was overruled. */
    struct iso_date_text comparison_text;
};

/* Resolves conflicts between the dates in the court's docket and those that staff have entered.
 * Call this once the history has the docket's events, the manual entries and the reviewers'
 * answers. */
enum gz_err date_conflicts_resolve(struct loan_history *h);
/* Resolves a conflict between the days allowed for payment (履行天数) that the court has reported
 * and those in `entry`, the operative part that staff have entered. Call this after
 * date_conflicts_resolve. */
enum gz_err date_conflicts_resolve_days_to_pay(struct loan_history *h, struct suit_in_history *suit,
                                               const struct judgment_entry *entry);
/* Returns the number of days that the judgment allows for payment, as staff have entered it.
 * Returns -1 if staff entered none, or if the number that the court reported applies instead. */
int         staff_entered_days_to_pay(const struct suit_in_history *suit);
