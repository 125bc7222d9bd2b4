/* 更正 and 撤销 of the money that staff have entered. A repayment keeps its record and gets
 * corrections of its fields, and one that is taken back is corrected to zero. A transfer is revoked
 * and entered anew. */
#pragma once
#include "api/litigation/progress/receipt_entry.h"

/* Returns a new object with the actions on each such payment, by its evidence number. The stage of
 * the money offers to revoke a transfer. */
json_t *receipt_correction_actions_json(const struct loan_deadlines *loan, const char *reference,
                                        const struct account *who);

/* Both take the form in `x`. GZ_CONFLICT: the payment has changed since the form was offered. */
enum gz_err receipt_correction_correct(const struct receipt_entry_context *c,
                                       struct judgment_entry_request      *x);
enum gz_err receipt_correction_take_back(const struct receipt_entry_context *c,
                                         struct judgment_entry_request      *x);
