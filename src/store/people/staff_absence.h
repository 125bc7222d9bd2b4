/* The deputy who takes over a person's to-do items during an absence. A person has one absence at a
 * time. */
#pragma once
#include "store/db/db.h"

struct staff_absence {
    int64_t account, deputy;
    int64_t first_day, last_day; /* The first and last day of the absence, counted from 1970. */
};
struct staff_absences {
    int64_t    today;
    struct buf rows; /* an array of struct staff_absence */
};
/* Stores an absence. A last_day of 0 cancels it. Requires a transaction. */
enum gz_err                 staff_absence_put(struct db *db, const struct staff_absence *s);
/* Reads the staff's present and future absences. */
enum gz_err                 staff_absences_read_current_and_future(struct db *db, int64_t today,
                                                                   struct staff_absences *out);
void                        staff_absences_fini(struct staff_absences *s);
/* Returns the absence and deputy of the account's owner, or NULL if there is no absence. */
const struct staff_absence *staff_absences_find(const struct staff_absences *s, int64_t account);
/* Returns the account that acts for this account today. That is the account itself unless its owner
 * is absent. Otherwise it is the deputy, or the deputy's deputy and so on, whoever is present
 * first. */
int64_t staff_absences_resolve_deputy(const struct staff_absences *s, int64_t account);
