/* The room `views` has the use cases that need a finished history and the database together. It may
 * ask every other room, and may have a history built. No room asks it, so nothing here can change a
 * debt.
 *
 * Suppose that a complaint claimed 100,000 yuan, and that the court has received an amendment to
 * 92,000. For the officer's form, filed_claim_read opens both papers and gives a total of 92,000
 * and an original total of 100,000.
 *
 * This module reads a suit's papers for a page, and checks those that staff upload. */
#pragma once
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/litigation_context.h"

/* Reads the bank's current claim in a suit. Call this outside a transaction. The strings and lists
 * in *out point into `history` and `pool`. */
enum gz_err filed_claim_read(const struct litigation_context *l, struct loaded_suit *s,
                             const struct loan_history *history, struct memory_pool *pool,
                             struct filed_claim *out);

/* Holds an uploaded paper against the suit, as decision_paper_check does. `step` has the code, the
 * kind and the reason. */
enum gz_err received_decision_check(const struct decision_shelf *shelf, struct expected_paper step,
                                    struct decision_paper *paper, struct buf *why);
/* Opens and checks the proof of such an entry. A receipt or an envelope is a proof too, and passes.
 * `reason` is the typed PAPER_REASON_KEY. */
enum gz_err received_decision_check_proof(const struct decision_shelf *shelf,
                                          enum loan_event_kind event, struct bytes proof,
                                          const char *reason, struct buf *why);

/* Appends the names of those who entered and approved the balance. */
enum gz_err confirmed_balance_name_authors(struct db *db, const struct confirmed_balance *b,
                                           struct buf *out);
