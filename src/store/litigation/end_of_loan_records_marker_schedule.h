/* Schedules each loan's completeness markers (app/loan/prove_no_loan_record_is_missing.h). Such a
 * marker is a record that shows a court that no later record of the loan was withheld. Only loans
 * in default are scheduled. Days are counted since 1970, and 0 means none. The functions that write
 * require a transaction. */
#pragma once
#include "store/db/db.h"

struct end_of_loan_records_marker_schedule {
    int64_t loan_id;
    int64_t overdue_since_day; /* The day on which the loan's current default began. */
    /* The day on which the loan last got a completeness marker, a record that shows a court where
     * the loan's records end. */
    int64_t last_marker_day;
};
/* Starts scheduling completeness markers (records that show where a loan's records end) for a loan
 * in default since in_default_since_day, or stops if that is 0. Passing the same day again changes
 * nothing. */
enum gz_err schedule_completeness_markers_for_loan(struct db *db, int64_t loan_id,
                                                   int64_t in_default_since_day);
/* Sets the next day on which the loan may need a completeness marker, a record that shows a court
 * where the loan's records end. */
enum gz_err postpone_completeness_marker_of_loan(struct db *db, int64_t loan_id,
                                                 int64_t next_due_day);
/* Counts a new completeness marker, a record that only shows where the loan's records end. The
 * count is subtracted from the loan's number of records, so that adding a marker does not look like
 * a change to the loan. */
enum gz_err increment_count_of_completeness_markers(struct db *db, int64_t loan_id,
                                                    int64_t marker_day);
/* Returns up to max loans that may need a completeness marker on `day`. Such a marker is a record
 * that shows a court where the loan's records end. A loan whose default status is due to be
 * rechecked at now_ms is left out, because its default may have ended. */
enum gz_err list_loans_due_for_completeness_marker(struct db *db, int64_t day, int64_t now_ms,
                                                   struct end_of_loan_records_marker_schedule *list,
                                                   size_t max, size_t *n);

/* Stores when the bank began to add marker records that show where a loan's records end. An earlier
 * stored time is kept. The getter gives GZ_MISSING until a time is stored. */
enum gz_err set_time_when_completeness_markers_began(struct db *db, int64_t now_ms);
enum gz_err get_time_when_completeness_markers_began(struct db *db, int64_t *at_ms);

/* When a loan's first and newest records were received. Records of duplicate loans that were merged
 * into it are not included. */
struct loan_record_arrival_times {
    int64_t first_ms, newest_ms;
};
enum gz_err loan_record_arrival_times_get(struct db *db, int64_t matter_id,
                                          struct loan_record_arrival_times *out);
