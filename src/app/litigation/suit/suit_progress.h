/* What the events of a loan's life (loan_life.h) say of one of its suits. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

#include "app/litigation/litigation.h"
#include "store/litigation/suit.h"

#define SUIT_ENDS "returned refused withdrawn deemed_withdrawn dismissed"
extern const char suit_progress_stop[]; /* why none is withdrawn in the second instance */

/* Is the event one of these, which stand apart by blanks? */
bool          event_is_among(const json_t *event, const char *names);
/* The suit's latest event of these names. Borrowed; NULL: it has none. */
const json_t *suit_progress_last(const json_t *life, const char *suit, const char *names);
/* The event that has ended it without a judgment, unless a court has taken it up again. */
const json_t *suit_progress_end(const json_t *life, const char *suit);
/* Was its judgment appealed against? An appeal against a ruling does not count. */
bool          suit_progress_is_appealed(const json_t *life, const char *suit);

/* Both read the loan, outside of a transaction. GZ_CONFLICT, with *why: a person has entered that
 * this suit, of which nothing was sent from here, was handed in at the counter. */
enum gz_err suit_progress_check_unfiled(const struct litigation *l, const struct suit *s,
                                        struct buf *why);
/* Likewise: it is in the second instance. */
enum gz_err suit_progress_check_withdrawal(const struct litigation *l, const struct suit *s,
                                           struct buf *why);
