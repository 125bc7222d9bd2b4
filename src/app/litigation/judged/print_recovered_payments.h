/* The closing section of a printed repayment statement (还款明细) once a suit about the loan is
 * decided: all money received since the filing, also through the court, and the remaining debt
 * (loan_debt.h). */
#pragma once
#include "app/litigation/litigation_context.h"
#include "document/voucher.h"

struct recovered_payments_print_input {
    const struct litigation_context *l;
    int64_t                          loan_id;
    struct date                      today;
};
/* Returns the closing section for a repayment statement, which borrows `loan`. The section prints
 * nothing for a loan without a decided suit. */
struct voucher_closing make_recovered_payments_section(
    const struct recovered_payments_print_input *loan);
