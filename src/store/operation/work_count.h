/* What the indicators and the daily report ask of the bank's database. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

/* Records that the log took together, under a quorum. They count with the oldest of them, so that
 * one row is read for up to thousands. */
struct published_run {
    uint64_t beyond, records; /* the index behind its last one */
    int64_t  lag_ms;          /* from receiving to publishing */
};
enum gz_err work_published_size(struct db *db, uint64_t *out);
/* Those that begin at this index or later, in their order. */
enum gz_err work_published_runs(struct db *db, uint64_t from,
                                void (*visit)(void *ctx, const struct published_run *run),
                                void *ctx);
/* When the oldest record came that no quorum has cosigned; 0: there is none. */
enum gz_err work_oldest_unpublished(struct db *db, int64_t *received_ms);

struct work_counts {
    uint64_t accounts; /* of staff and customers, without disabled ones */
    uint64_t suits;    /* that a court has received on line */
};
enum gz_err work_count(struct db *db, int64_t suits_since_s, struct work_counts *out);

#define WORK_DAY_NUMBER "day-" /* and the day: the event number of a daily report */
/* The latest day up to this one that has a report. GZ_MISSING. */
enum gz_err work_last_reported(struct db *db, struct date until, struct date *out);

/* The event number of a drill's report says how and when it ended. name: at most 32 bytes. */
enum { WORK_DRILL_NUMBER_SIZE = 64 };
enum work_outcome { WORK_PASSED, WORK_FAILED };
void        work_drill_number(const char *name, enum work_outcome outcome, int64_t ended_s,
                              char out[WORK_DRILL_NUMBER_SIZE]);
/* When the last drill of this name ended that was passed; 0: none. */
enum gz_err work_last_drilled(struct db *db, const char *name, int64_t *ended_s);
