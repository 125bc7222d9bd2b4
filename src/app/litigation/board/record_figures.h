/* How many records have come since yesterday, and how many wait for the courts. At a month's end
 * each count goes through hundreds of thousands, so all who look share one for a moment: for half a
 * second, or twenty times as long as it took. */
#pragma once
#include <pthread.h>

#include "base/time.h"
#include "store/db/db.h"

struct record_figures {
    uint64_t received, waiting;
};
struct shared_figures {
    pthread_mutex_t       lock; /* over all below */
    struct record_figures last;
    int64_t               since_s;  /* from which last counts */
    int64_t               until_ms; /* that it holds, by the monotonic clock */
};
void        shared_figures_init(struct shared_figures *f);
void        shared_figures_fini(struct shared_figures *f);
/* From any thread. While one counts anew, the others get the figures from before. */
enum gz_err shared_figures_get(struct shared_figures *f, struct db *db, int64_t since_s,
                               struct time now, struct record_figures *out);
