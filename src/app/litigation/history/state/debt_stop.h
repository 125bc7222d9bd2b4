/* The events that change a decided suit's debt in a way that the program does not calculate. Each
 * stops the sum (待核定) until its cause is answered or a balance is confirmed. Stops are derived
 * from the stored acts whenever the history is built, and are cached with it. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

/* These causes leave open how much is owed, but do not question a debt that is paid. */
bool debt_stop_spares_paid_debt(const struct debt_stop *stop);

bool debt_stop_is_named_by(const struct judgment_entry *e, const struct debt_stop *stop);

/* Adds a cause to the suit and copies its texts, of which NULL means "". The caller need not
 * check whether a reviewer or a confirmed balance has answered it. Only a cause that is known when
 * the judgment is settled keeps it from counting as paid. */
void debt_stop_add(struct loan_history *h, struct suit_in_history *suit, struct debt_stop stop);

/* Returns the earliest cause that stops the suit's sum on `day`, or NULL. */
const struct debt_stop *debt_stop_first(const struct suit_in_history *suit, struct date day);
bool debt_stop_has_cause(const struct suit_in_history *suit, enum debt_stop_cause cause);
/* Whether the suit has no stop that would outlast the payment of its debt. */
bool debt_stop_all_spare_paid_debt(const struct suit_in_history *suit);
/* The source of a STOP_PAY_BY_UNKNOWN for an operative part without days for payment. */
#define STOP_SOURCE_DAYS "days"
/* Whether only the missing fact itself ends the stop, and neither a reviewer's word nor a balance.
 */
bool debt_stop_needs_fact(const struct debt_stop *stop);
/* Whether a reviewer has agreed that the cause changes no sum. */
bool debt_stop_is_harmless(const struct suit_in_history *suit, const struct debt_stop *stop);

/* The word by which pages and stored answers name a stop. */
struct debt_stop_key {
    char text[160];
};
struct debt_stop_key debt_stop_key_of(const struct debt_stop *stop);
extern const struct debt_stop_wording {
    const char *code, *label; /* Records store the code. */
} debt_stop_wordings[STOP_CAUSES];

static inline bool later_papers_are_open(const struct suit_in_history *suit)
{
    return debt_stop_has_cause(suit, STOP_CORRECTION) || debt_stop_has_cause(suit, STOP_NEWER_DATA);
}
