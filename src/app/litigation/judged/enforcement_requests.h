/* Writes the requests in an application for enforcement of a judgment. They put into words what is
 * left of its orders (outstanding_orders.h). */
#pragma once
#include "app/litigation/judged/outstanding_orders.h"

/* Writes the requests for enforcing the debt, as sentences, into d->orders. All other fields of `d`
 * must be set. */
enum gz_err enforcement_requests_write_sentences(struct judgment_debt_summary *d);
/* Writes the requests for enforcing only the overdue instalments, while others are not due yet.
 * *out is a new array of sentences. */
enum gz_err enforcement_requests_for_overdue_instalments(const struct judgment_debt_summary *d,
                                                         json_t                            **out);
/* The sums that an operative part awards, including the court fee, each with its display name. */
struct labelled_awarded_sums {
    struct {
        const char *name;
        int64_t     amount;
    } all[5];
    int64_t total;
} label_awarded_sums(struct awarded_sums sums);
/* Appends what a part orders that leaves the later interest to the contract. */
enum gz_err describe_interest_of_contract(const struct continued_claim *claim, struct buf *out);
/* Appends the days, bases and rates, such as "以未还本金为基数，按年利率4.35%". A run that has
 * begun by `day` names no first day. A base in figures is what is unpaid on that day, or if `day`
 * is 0, the one that the paper names. */
enum gz_err describe_interest_runs(struct outstanding_runs runs, int32_t day, struct buf *out);
enum gz_err describe_interest_end_date(const struct operative_part *part, struct buf *out);
/* Appends, in brackets, that the borrower's bankruptcy has stopped interest. */
enum gz_err describe_bankruptcy_interest_stop(const struct judgment_debt_summary *d,
                                              struct buf                         *out);
/* Appends `prefix` and then an amount in yuan, such as "12,000.00元". append_prefixed_date does the
 * same for a date. */
enum gz_err append_prefixed_yuan(const char *prefix, int64_t amount_fen, struct buf *out);
enum gz_err append_prefixed_date(const char *prefix, int32_t day, const char *suffix,
                                 struct buf *out);
