/* Schedules each loan's completeness markers (app/loan/completeness_marker.h). Such a marker is a
 * record that shows a court that no later record of the loan was withheld. Only loans in default
 * are scheduled. Days are counted since 1970, and 0 means none. The functions that write require a
 * transaction. */
#pragma once
#include "store/db/db.h"

struct completeness_marker_schedule {
    int64_t loan_id;
    int64_t overdue_since_day; /* The day on which the loan's current default began. */
    /* The day on which the loan last got a completeness marker, a record that shows a court where
     * the loan's records end. */
    int64_t last_marker_day;
};
/* Starts scheduling completeness markers (records that show where a loan's records end) for a loan
 * in default since overdue_since_day, or stops if that is 0. Passing the same day again changes
 * nothing. */
enum gz_err marker_schedule_set_overdue_since(struct db *db, int64_t loan_id,
                                              int64_t overdue_since_day);
/* Sets the next day on which the loan may need a completeness marker, a record that shows a court
 * where the loan's records end. */
enum gz_err marker_schedule_postpone(struct db *db, int64_t loan_id, int64_t next_due_day);
/* Increments the loan's count of completeness markers, the records that only show where its records
 * end. Call it for each new marker, because markers are subtracted from the record count that
 * detects changes to a loan (LOAN_REVISION). */
enum gz_err marker_schedule_increment_marker_count(struct db *db, int64_t loan_id,
                                                   int64_t marker_day);
/* Returns up to max loans that may need a completeness marker on `day`. Such a marker is a record
 * that shows a court where the loan's records end. A loan whose default status is due to be
 * rechecked at now_ms is left out, because its default may have ended. */
enum gz_err marker_schedule_list_due_loans(struct db *db, int64_t day, int64_t now_ms,
                                           struct completeness_marker_schedule *list, size_t max,
                                           size_t *n);

/* Stores since when this installation has written completeness markers (records that show where a
 * loan's records end). The earliest time is kept. The next function returns GZ_MISSING until a time
 * is stored. */
enum gz_err completeness_markers_set_rollout_time(struct db *db, int64_t now_ms);
enum gz_err completeness_markers_get_rollout_time(struct db *db, int64_t *at_ms);

/* When the first and the newest record of any kind in a loan's group of records (matter) were
 * received. */
struct loan_record_arrival_times {
    int64_t first_ms, newest_ms;
};
enum gz_err loan_record_arrival_times_get(struct db *db, int64_t matter_id,
                                          struct loan_record_arrival_times *out);
