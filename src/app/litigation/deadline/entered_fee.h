/* Checks an entered fee notice, payment or refund against those that the suit already has. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

/* Checks any notice, with or without a sum. Its arguments are those of entered_fee_check. */
enum gz_err entered_fee_check_notice(const struct deadline_action_request *x,
                                     const struct manual_entry            *old,
                                     const struct loan_event              *event);
/* Whether the parsed entry states a sum or an overpayment, or implies that it should. Its sum then
 * tells it from similar entries, and its day alone does not. */
bool        entered_fee_has_sum(const json_t *entry, enum loan_event_kind kind);
/* Checks such an entry. `old` is the entry that it corrects, or NULL. A refusal has x->why. */
enum gz_err entered_fee_check(const struct deadline_action_request *x,
                              const struct manual_entry *old, const struct loan_event *event);
/* Adds to a refund's entry what it leaves open: of which fee it is, and that the rest of a short
 * one stays due. GZ_CONFLICT: only staff can tell the first. */
enum gz_err entered_fee_complete_refund(const struct deadline_action_request *x,
                                        const struct manual_entry            *old,
                                        const struct loan_event              *event);
/* Refuses a fee above its lawful maximum or far above its notice, and a refund above all that is
 * known to have been paid, unless the entry gives a reason. */
enum gz_err entered_fee_ask_about_sum(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event              *event);
/* Checks a request to claim x->entry's sum from the defendants, in place of the refund `row`. */
enum gz_err entered_fee_check_move(const struct deadline_action_request *x,
                                   const struct deadline                *row);
