/* Why scanned papers wait though the program should read them: from the thread that reads to those
 * that answer pages. */
#pragma once
#include <pthread.h>

#include "base/buf.h"

struct scan_halt {
    pthread_mutex_t lock;
    struct buf      why; /* for people; empty: nothing holds them up */
};
void        scan_halt_init(struct scan_halt *h);
void        scan_halt_fini(struct scan_halt *h); /* once nobody asks any more */
/* why empty: it goes on. */
void        scan_halt_set(struct scan_halt *h, struct bytes why);
enum gz_err scan_halt_get(struct scan_halt *h, struct buf *why); /* appends */
