/* Converts an agreed repayment plan to the terms of the court settlement (调解书) that confirms the
 * plan. These terms prefill the form for the settlement if the court has sent no data. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

/* Converts the repayment plan that was in force on the decision date, if any, to default terms for
 * a court settlement (d->plan_terms). Under these terms no further interest accrues and only the
 * borrower is liable. The claim and the money received must already be set in `d`. */
enum gz_err court_settlement_terms_from_agreed_plan(const struct litigation_context *l,
                                                    int64_t                          loan_id,
                                                    const struct loan_history       *history,
                                                    struct judgment_debt_summary    *d);
