/* Proposes the sums on the forms for a fee notice and its payment. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/acts/manual_event_forms.h"

/* Tells the page when entered_fee_check demands an optional field. Other forms stay as they are. */
void    fee_form_mark_needed_fields(const struct manual_entry_form *form, json_t *fields);
/* Adds the proposals to `fields`, the form's ActField objects. A notice is offered the full and
 * the halved fee for the claim, and a payment is prefilled from the most urgent open notice.
 * `initial_values` may name the suit, or be NULL. Other forms stay as they are. */
void    fee_form_propose_values(const struct loan_history *h, const struct manual_entry_form *form,
                                const json_t *initial_values, json_t *fields);
/* Returns the action 改向被告追索 for this deadline, or NULL if it has none. */
json_t *fee_form_move_action(const struct loan_history *h, const struct deadline *row);
/* Returns what the reviewer of that action must check, as a new string. */
json_t *fee_form_advice_on_move(const struct loan_history *h, const char *suit);
