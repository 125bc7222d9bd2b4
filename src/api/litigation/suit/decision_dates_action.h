/* The buttons for the form of a decision's dates (app/litigation/judged/decision_dates.h). */
#pragma once
#include "api/ui_action_button.h"
#include "app/litigation/judged/decision_dates.h"

/* Returns the button that supplies or corrects the date. Its key is NULL if the form cannot take
 * one. Otherwise the caller must pass it to ui_action_button_json. */
struct ui_action_button decision_dates_action(const struct loan_history *h, const char *suit);
/* Returns 收到判决书 and 收到调解书 as a new array, which is empty unless the suit is being tried.
 */
json_t *decision_dates_receipt_actions(const struct loan_history *h, const char *suit);
