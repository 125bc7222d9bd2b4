/* The repayments that defendants claim in their defences, and whether the bank's records have them.
 * Whoever makes or accepts a settlement offer is shown whether the offer deducts them. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_claim_calculation.h"
#include "litigation/memory_pool.h"
#include "store/litigation/suit_table.h"

struct alleged_payment {
    struct date  on;
    struct money amount;
    int          party_position; /* the defendant's position in the court's list of parties */
    bool         is_recorded;
};
struct alleged_payments {
    struct alleged_payment *all;
    size_t                  n;
};
/* Reads the payments that defendants claim in the defences forwarded by the court. The caller must
 * not hold the lock against encryption key changes (key_gate.h). */
enum gz_err alleged_payments_read(const struct litigation_context *l, const struct suit *suit,
                                  const struct loan_calc_result *calculation,
                                  struct memory_pool *pool, struct alleged_payments *out);

/* Both functions append one sentence for each payment that a defendant claims to have made. The
 * version for customers covers only the defendants in `party_mask`, a bit mask of positions in the
 * court's list of parties. */
enum gz_err alleged_payments_text_for_staff(struct alleged_payments claims, struct buf *out);
enum gz_err alleged_payments_text_for_customer(struct alleged_payments claims, uint64_t party_mask,
                                               struct buf *out);
