/* The last suit whose summary was built, still decrypted, with its loan's records and history once
 * something has needed them. The summary and the loan's screening thus build that history once. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/litigation/suit_table.h"

/* {0} holds no suit. */
struct last_loaded_suit {
    struct suit          row;
    struct loaded_suit   loaded; /* refers to `row` */
    struct loan_facts    facts;
    struct loan_history *history; /* of today */
};
void last_loaded_suit_fini(struct last_loaded_suit *s); /* Use with DEFER. */

/* These fill s->facts, and also s->history, unless that was done. Call them outside a transaction
 * and without the key lock. */
enum gz_err last_loaded_suit_read_records(const struct litigation_context *l,
                                          struct last_loaded_suit         *s);
enum gz_err last_loaded_suit_build_history(const struct litigation_context *l,
                                           struct last_loaded_suit         *s);
