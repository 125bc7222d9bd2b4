/* The acts that stop a suit's sum and end the stop. Storage and errors are those of
 * enter_judgment_details.h. GZ_DENIED: the act needs a reviewer, or another one. */
#pragma once
#include "app/litigation/judged/enter_judgment_details.h"

void balance_entry_define_stop_form(struct form *form, const struct decided_suit_context *s);
void balance_entry_define_form(struct form *form, const struct decided_suit_context *s);

/* Marks an event as changing the debt. */
enum gz_err balance_entry_mark_stop(struct judgment_entry_request *x);
/* Records a reviewer's agreement that the cause whose key is in "stop" changes no sum. */
enum gz_err balance_entry_agree_no_change(struct judgment_entry_request *x);
/* Enters a balance, with its paper. Once approved, it answers the stops that are open now. */
enum gz_err balance_entry_enter(struct judgment_entry_request *x);
/* Approves the balance whose evidence number is in "record". */
enum gz_err balance_entry_approve(struct judgment_entry_request *x);
/* Returns why this person cannot approve the balance, or NULL. */
const char *balance_entry_approval_obstacle(const struct judgment_entry *balance,
                                            const struct account        *who);
