/* The end of a printed 还款明细 once a suit about the loan is decided: all money that has come in
 * since the filing, also through the court, and the debt that is left (loan_debt.h). */
#pragma once
#include "app/litigation/litigation.h"
#include "document/voucher.h"

struct recovered_loan {
    const struct litigation *l;
    int64_t                  loan_id;
    struct date              today;
};
/* Borrows the loan. The closing writes nothing for a loan without a decided suit. */
struct voucher_closing recoveries_closing(const struct recovered_loan *loan);
