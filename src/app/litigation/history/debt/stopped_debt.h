/* The calculations for the few readers that may see behind a stop (debt_stop.h). Everybody else
 * uses loan_debt.h, where a stopped sum is unknown. loan_debt.c implements both headers. */
#pragma once
#include "app/litigation/history/debt/loan_debt.h"

/* As loan_debt_on_day, but a stopped debt has its last calculated sum: interest runs up to
 * out->stop->since, and all payments are deducted. It never counts as paid. Show it only with that
 * day and the mark 暂计, and on no customer's page. */
enum gz_err stopped_debt_provisional(const struct loan_history        *h,
                                     struct debt_suit_and_party_filter scope, struct date day,
                                     struct loan_debt *out);
/* The same for loan_debt_demandable_from_debtor. */
enum gz_err stopped_debt_demandable(const struct loan_history        *h,
                                    struct debt_suit_and_party_filter scope, struct date day,
                                    struct loan_debt *out);
/* Lists the steps that lead to the provisional sum. */
enum gz_err stopped_debt_list_steps(const struct loan_history *h, const char *suit, struct date day,
                                    struct debt_calculation_steps *out);
/* Calculates the suit's debt as if no cause had stopped it, for comparisons. */
enum gz_err stopped_debt_ignoring_stops(const struct loan_history *h, const char *suit,
                                        struct date day, struct loan_debt *out);

/* Returns the day of a debt that was asked for `day`. */
static inline struct date stopped_debt_day(const struct loan_debt *d, struct date day)
{
    return d->stop != NULL ? d->stop->since : day;
}
