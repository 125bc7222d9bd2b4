/* The withdrawal of a suit that has no case number yet. It takes effect at once only if the case
 * system cannot have the suit. Otherwise it waits: for the number, with which it is forwarded for a
 * judge's ruling (LAW 民事诉讼法#148), or for proof that the suit never arrived. */
#pragma once
#include "app/court/court_platform_context.h"
#include "store/court/filing_row.h"

/* Whether a withdrawal that arrives now must wait. Ask in the transaction that stores it. */
enum gz_err unregistered_withdrawal_must_wait(struct db *db, const struct filing_row *suit,
                                              bool *out);
/* Has a suit that was refused looked up now, and not in an hour. Call inside a transaction. */
enum gz_err unregistered_withdrawal_hasten(struct db *db, const struct filing_row *suit,
                                           struct time now);
/* Whether the suit has no number and a waiting withdrawal. */
enum gz_err unregistered_withdrawal_is_waiting(struct db *db, const struct filing_row *suit,
                                               bool *out);
/* Withdraws a suit that the case system does not have. Call inside a transaction. */
enum gz_err unregistered_withdrawal_grant(struct db *db, struct filing_row *suit, struct time now);
/* Grants the withdrawals of unapproved suits, which have waited only for the feed to be read. Call
 * when it has been read to its end. */
enum gz_err unregistered_withdrawal_grant_unapproved(const struct court *c, struct db *db,
                                                     struct time now);
