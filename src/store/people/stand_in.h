/* Who takes over a person's duties during an absence. A person has one absence at a time. */
#pragma once
#include "store/db/db.h"

struct stand_in {
    int64_t account, deputy;
    int64_t first_day, last_day; /* as date_to_days counts them */
};
struct stand_ins {
    int64_t    today;
    struct buf rows; /* an array of struct stand_in */
};
/* Needs a transaction. A last day of 0 cancels the absence. */
enum gz_err            stand_in_put(struct db *db, const struct stand_in *s);
/* Reads the present and future absences. */
enum gz_err            stand_ins_read(struct db *db, int64_t today, struct stand_ins *out);
void                   stand_ins_fini(struct stand_ins *s);
/* Returns NULL if the person has no absence. */
const struct stand_in *stand_ins_find(const struct stand_ins *s, int64_t account);
/* Returns who works for this account today: the first deputy in line who is present, or else the
 * account itself. */
int64_t                stand_ins_deputy(const struct stand_ins *s, int64_t account);
