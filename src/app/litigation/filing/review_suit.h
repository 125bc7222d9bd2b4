/* Another person than the one who drafted it looks at a suit: approves it as it is, or gives it
 * back with a reason; or it is dropped. */
#pragma once
#include "app/litigation/litigation.h"
#include "base/time.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

struct suit_review {
    enum suit_act act; /* not SUIT_DRAFT */
    struct bytes  reference;
    uint64_t      version;      /* that was looked at; 0: whichever there is */
    bool          is_confirmed; /* what needs a person's word (提醒) was read */
    struct bytes  reason;       /* of RETURN and DROP */
};
/* May he do this with the suit as it stands? What its papers lack is not looked at. *why: as below.
 */
enum gz_err suit_may_review(const struct account *by, enum suit_act act, const struct suit *s,
                            struct buf *why);
/* GZ_DENIED: not this person's part, or his own draft; GZ_MISSING: no such suit; GZ_CONFLICT: it
 * or its loan's records (suit_changes.h) have changed since, it is not in a state for this, or
 * something stops it. *why says what. */
enum gz_err suit_review(const struct litigation *l, const struct account *by,
                        const struct suit_review *r, struct time now, struct buf *why);
/* Before a suit is approved or handed in, outside of the transaction. GZ_CONFLICT: its loan's
 * records have changed; *why says how, and what to do. One on which nothing is overdue any more is
 * dropped in his name, unless a court may have it. *seq is for suit_check_no_news. */
enum gz_err suit_check_fresh(const struct litigation *l, const struct account *by,
                             const struct suit *s, uint64_t *seq, struct buf *why);
/* Drops a suit in this person's name, inside the caller's transaction. GZ_CONFLICT: a court has it
 * or may get it yet, and the caller must roll back. */
enum gz_err suit_drop_unsent(const struct litigation *l, const struct account *by,
                             const char *reference, const char *reason);
