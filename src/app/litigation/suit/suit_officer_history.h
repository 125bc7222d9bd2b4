/* Finds who was a suit's officer in charge (经办人) on an earlier day. The first officer is the
 * suit's drafter. The officer changes only when the suit is handed over, not when a colleague
 * drafts a new version.
 *
 * For today's officer, use cached_suit_officer or suit_officer_get. */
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
/* Reads the officers who were formerly in charge of each suit, in one query. The result stays valid
 * until suit_list_cache_version changes. */
enum gz_err former_officers_read(struct db *db, struct former_officers_of_suits *out);
/* Frees its contents. Use with DEFER. */
void        former_officers_fini(struct former_officers_of_suits *f);

/* Returns the officer in charge of the suit at the end of `day`; `present` is today's officer. The
 * day of a hand-over belongs to the successor. */
struct suit_officer suit_officer_on_day(const struct former_officers_of_suits *f, int64_t suit_id,
                                        struct suit_officer present, struct date day);
