/* How far the bank has read the court's list of filings, and a cached copy of the court's rules for
 * online filing. Both can be fetched from the court again. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum { COURT_NEXT_MAX = 64 };

struct court_sync_state {
    /* The cursor in the court's list of filings. "" starts at the beginning. */
    char       next_cursor[COURT_NEXT_MAX + 1];
    int64_t    full_read_ms; /* When the court's whole list of filings was last read. */
    /* When the bank last caught up with the changes to the court's list of filings. */
    int64_t    synced_ms;
    /* The court's rules for online filing, as the JSON received. Empty if never fetched. */
    struct buf court_rules;
};
void        court_sync_state_fini(struct court_sync_state *f); /* Use with DEFER. */
/* Reads the bank's position in the court's list of filings, and the cached copy of the court's
 * filing rules. *out is {0} if nothing is stored. */
enum gz_err court_sync_state_get(struct db *db, struct court_sync_state *out);
enum gz_err court_sync_state_set(struct db *db, const struct court_sync_state *f);
