/* Gives each payment of a decided suit its place (litigation/judged/bookings.h), from the claim,
 * the court's list, the newest balance and staff's answers. A payment without one stops the sum. */
#pragma once
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/settle/judged_contract.h"
#include "app/litigation/history/state/debt_stop.h"

/* Sets suit->built->places and the place of each received payment. It adds to those the earlier
 * repayments that the claim lacks. */
enum gz_err         payment_places_derive(const struct contract_sources *s, struct loan_history *h,
                                          struct suit_in_history *suit);
/* Places the bookings under a part that is being entered, with the answer `said`, or NULL. */
struct placed_start payment_places_try_part(const struct suit_in_history *suit,
                                            const struct filed_claim     *claim,
                                            const struct operative_part *part, int32_t made_on,
                                            const struct debt_start *said,
                                            struct memory_pool      *pool);

/* Returns the last day up to which the paper's sums have every payment. Waivers, the books'
 * balances and a remainder go by it. */
int32_t         payment_places_last_day(const struct suit_in_history *suit);
/* Returns the bookings that wait for an answer. */
struct bookings payment_places_asked(const struct placed_start *placed, struct memory_pool *pool);
/* Returns a name that changes with the asked bookings and the open lines. */
struct debt_stop_key payment_places_digest(const struct placed_start *placed, const char *record);
/* Each appends the first `max` days with their amounts, such as "2026年3月25日 3,000.00 元". */
enum gz_err payment_places_name_bookings(struct bookings list, size_t max, struct buf *out);
enum gz_err payment_places_name_line(const struct deducted_line *line, struct buf *out);
/* Appends the payments that the paper has deducted and the complaint lacks (判项已扣除). */
enum gz_err payment_places_name_deducted(const struct suit_in_history *suit, struct buf *out);
/* Returns the words by which a page names the payment's place, or "". */
const char *payment_places_label(const struct suit_in_history  *suit,
                                 const struct received_payment *m);
