/* Prints the last section of a repayment statement (还款明细) for a loan with a decided suit. The
 * section shows all money received since the filing, including money collected by the court, and
 * the remaining debt. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "document/voucher.h"

struct loan_to_print_recovered_payments_for {
    const struct litigation_context *l;
    int64_t                          loan_id;
    struct date                      today;
};
/* Returns the last section of a repayment statement, which lists the money recovered through suits.
 * It is empty if the loan has no decided suit. `loan` must outlive the result. */
struct voucher_closing make_recovered_payments_section(
    const struct loan_to_print_recovered_payments_for *loan);
