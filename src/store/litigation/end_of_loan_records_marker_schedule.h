/* Schedules the "end of records" markers of loans in default
 * (app/loan/prove_no_loan_record_is_missing.h). Such a marker proves to a court that the bank has
 * withheld no record of the loan. The regular check for defaults decides which loans get markers,
 * so adding one needs no calculation. Days are counted since 1970, and 0 means none. The functions
 * that write require a transaction. */
#pragma once
#include "store/db/db.h"

struct end_of_loan_records_marker_schedule {
    int64_t loan_id;
    int64_t overdue_since_day; /* The day on which the loan's current default began. */
    /* The day on which the loan last got an "end of records" marker, which proves to a court that
     * no record was withheld. */
    int64_t last_marker_day;
};
/* Starts the schedule of "end of records" markers for a loan in default since in_default_since_day;
 * 0 stops it. A marker proves to a court that no record was withheld. Passing the same day again
 * changes nothing. */
enum gz_err schedule_completeness_markers_for_loan(struct db *db, int64_t loan_id,
                                                   int64_t in_default_since_day);
/* Sets the next day on which the loan may need an "end of records" marker, which proves to a court
 * that no record was withheld. */
enum gz_err postpone_completeness_marker_of_loan(struct db *db, int64_t loan_id,
                                                 int64_t next_due_day);
/* Increments the loan's count of "end of records" markers, which prove to a court that no record
 * was withheld. Call it for every marker, because the program subtracts this count from the loan's
 * record count when it checks whether the loan has changed. */
enum gz_err increment_count_of_completeness_markers(struct db *db, int64_t loan_id,
                                                    int64_t marker_day);
/* Returns up to max loans that may need an "end of records" marker on `day`. The marker proves to a
 * court that no record was withheld. Loans whose default is due for a recheck at now_ms are
 * skipped, because the default may have ended. */
enum gz_err list_loans_due_for_completeness_marker(struct db *db, int64_t day, int64_t now_ms,
                                                   struct end_of_loan_records_marker_schedule *list,
                                                   size_t max, size_t *n);

/* Stores when the bank began to add "end of records" markers to loans, unless an earlier time is
 * stored. The matching getter returns GZ_MISSING until then. */
enum gz_err set_time_when_completeness_markers_began(struct db *db, int64_t now_ms);
enum gz_err get_time_when_completeness_markers_began(struct db *db, int64_t *at_ms);

/* When a loan's first and newest records were received. Records of duplicate loans that were merged
 * into it are not included. */
struct loan_record_arrival_times {
    int64_t first_ms, newest_ms;
};
enum gz_err loan_record_arrival_times_get(struct db *db, int64_t matter_id,
                                          struct loan_record_arrival_times *out);
