/* Writes the requests in an application for enforcement of a judgment. They ask for what the court
 * ordered, less what was paid. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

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
/* Returns the kind of the part's rates. CONTINUING_UNSTATED: only its periods can describe them. */
enum continuing_interest_rate_kind enforcement_requests_rate_kind(
    const struct operative_part *part);
/* Appends what a part orders that leaves the later interest to the contract. */
enum gz_err describe_interest_of_contract(const struct continued_claim *claim, struct buf *out);
/* Appends each rate of the operative part with the amount to which it applies. An example is
 * "以未还本金为基数，按年利率4.35%" (4.35% a year on the unpaid principal). A rate on unpaid
 * interest may be omitted if `unpaid_interest` is 0, and a period that has ended before `day` is.
 */
enum gz_err describe_awarded_rates(const struct operative_part *part, int64_t unpaid_interest,
                                   int32_t day, struct buf *out);
enum gz_err describe_interest_end_date(const struct operative_part *part, struct buf *out);
/* Appends, in brackets, that the borrower's bankruptcy has stopped interest. */
enum gz_err describe_bankruptcy_interest_stop(const struct judgment_debt_summary *d,
                                              struct buf                         *out);
/* Appends `prefix` and then an amount in yuan, such as "12,000.00元". append_prefixed_date does the
 * same for a date. */
enum gz_err append_prefixed_yuan(const char *prefix, int64_t amount_fen, struct buf *out);
enum gz_err append_prefixed_date(const char *prefix, int32_t day, const char *suffix,
                                 struct buf *out);
