#include "app/evidence/cut_deliveries.h"

#include <stdlib.h>

#include "host/host.h"
#include "host/turn.h"

struct interrupted_import {
    int64_t                    id, submitted_ms;
    struct interrupted_import *next;
};

/* Ensures that each interrupted import is reset only once. A second reset could hit a file whose
 * import has already restarted. */
static pthread_mutex_t            reset_lock = PTHREAD_MUTEX_INITIALIZER;
static struct interrupted_import *first_cut;

/* Remembers an interrupted import, so that its state can be reset later. If memory runs out, the
 * reset happens only at the program's next start. */
void cut_deliveries_add(const struct delivery *d)
{
    struct interrupted_import *cut = malloc(sizeof *cut);
    if (cut == NULL) return;
    TURN_TAKE(reset_lock);
    *cut = (struct interrupted_import){d->id, d->given_ms, first_cut};
    first_cut = cut;
}

/* Resets one interrupted import in the database. The import's row must match in both ID and
 * submission time, because another file may have reused the ID of a row that was never
 * committed. */
static enum gz_err reset_interrupted_import(struct db *db, const struct interrupted_import *cut)
{
    struct delivery d;
    DB_BEGIN(db);
    const enum gz_err e = batch_file_delivery_get(db, cut->id, &d);
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
    if (d.given_ms != cut->submitted_ms || d.state != DELIVERY_RUNNING) return GZ_OK;
    d.state = d.door == DOOR_PAGE ? DELIVERY_WAITING : DELIVERY_BROKEN_OFF;
    if (d.state == DELIVERY_BROKEN_OFF) d.ended_ms = time_to_ms(clock_now());
    TRY(delivery_set(db, &d));
    return db_commit(db);
}

enum gz_err interrupted_batch_imports_reset(struct db *db)
{
    TURN_TAKE(reset_lock);
    while (first_cut != NULL) {
        struct interrupted_import *cut = first_cut;
        TRY(reset_interrupted_import(db, cut));
        first_cut = cut->next;
        free(cut);
    }
    return GZ_OK;
}
