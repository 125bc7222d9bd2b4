/* How far the bank has read the court's list of filings, and the court's rules as they were last
 * read. All of it can be read anew from the court. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum { COURT_NEXT_MAX = 64 };

struct court_feed {
    char       next[COURT_NEXT_MAX + 1]; /* where to go on; "": from the begin */
    int64_t    whole_ms;                 /* when the whole list was last read */
    int64_t    read_ms;                  /* when its changes were last read to their end */
    struct buf policy;                   /* JSON as it came; empty: never read */
};
void        court_feed_fini(struct court_feed *f);                 /* for DEFER */
enum gz_err court_feed_get(struct db *db, struct court_feed *out); /* {0} where nothing is */
enum gz_err court_feed_set(struct db *db, const struct court_feed *f);
