/* Updates a loan's cached history after routine docket entries such as services and hearings,
 * without reading the loan's records or decrypting its suit.
 *
 * A screening stores a key with the history: a hash of all its inputs except those entries. The
 * replay applies only while that key fits, so any other change gets a full screening. If a history
 * gains a new source, add it to replay_basis.h. */
#pragma once
#include "app/litigation/lists/loan_and_suit_list_summaries.h"

struct docket_replay {
    /* The updated history, which the caller frees. It is NULL if the loan must be screened. */
    struct loan_history *history;
    int64_t              key; /* of the present inputs; 0 if they allow no replay */
};

/* Call this before reading anything else about the loan, so that the key is never newer than the
 * history that it is stored with. A replay appends the suit's summary to `summaries`. */
enum gz_err docket_replay_try(const struct litigation_context *l, int64_t loan_id,
                              struct unstored_list_summaries *summaries, struct docket_replay *out);
/* Gives the key to a history that was built from the records `f`, unless routine entries could
 * affect more in it than their own events. */
enum gz_err docket_replay_allow(struct db *db, const struct loan_facts *f, int64_t key,
                                struct loan_history *h);
