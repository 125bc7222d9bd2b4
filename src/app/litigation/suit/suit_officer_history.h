/* The officer (经办人) of a suit. It is the drafter until the suit is first handed over, and from
 * then on whoever received it last, even if a colleague drafts a new version.
 *
 * Today's officer comes with the suit: cached_suit_officer (suit_list_cache_entry.h) returns the
 * officer of a cached suit, and suit_officer_get (store/litigation/suit_handover.h) reads it from
 * the database. This file adds the officer of an earlier day. */
#pragma once
#include "base/buf.h"
#include "base/date.h"
#include "store/db/db.h"

/* The officer in charge of a suit: an account ID and a borrowed name. Two officers may share a
 * name, so compare their accounts. */
struct suit_officer {
    int64_t     account_id;
    const char *name;
};

/* The former officers of all suits. {0} holds none. */
struct former_officers_of_suits {
    struct buf tenures, names;
};
/* Reads the former officers of all suits in one query. Every hand-over of a suit changes
 * suit_list_cache_version, so a response that is cached under that version stays correct. */
enum gz_err former_officers_read(struct db *db, struct former_officers_of_suits *out);
void        former_officers_fini(struct former_officers_of_suits *f); /* Use with DEFER. */

/* Returns the officer in charge of the suit at the end of `day`; `present` is today's officer. The
 * day of a hand-over belongs to the successor. */
struct suit_officer suit_officer_on_day(const struct former_officers_of_suits *f, int64_t suit_id,
                                        struct suit_officer present, struct date day);
