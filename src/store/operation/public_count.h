/* What the public page and the page for inspectors ask of the bank's database. */
#pragma once
#include "base/time.h"
#include "store/db/db.h"

struct fixed_counts {
    int64_t records, within_minute;
};
/* Of the cosigned records that were received in [from, to). Records that the log took together
 * count with the oldest of them. */
enum gz_err public_count_fixed(struct db *db, struct time from, struct time to,
                               struct fixed_counts *out);
/* These give 0 if it has never happened. */
enum gz_err public_last_cosigned(struct db *db, struct time *out);
enum gz_err public_last_filed(struct db *db, struct time *out);
/* The program's newest own record whose event number has this prefix. GZ_MISSING. */
enum gz_err public_last_report(struct db *db, const char *prefix, int64_t *record_id);
