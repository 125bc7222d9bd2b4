/* Queries on the bank's database for the metrics and the daily report. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

/* A range of records that entered the log together and are cosigned by a quorum. It can hold
 * thousands of records, and the delay of the oldest is used for all of them. */
struct cosigned_record_range {
    uint64_t end_index, records; /* end_index is the log index after the range's last record. */
    /* The time from when the bank received the records until they were cosigned. */
    int64_t  lag_ms;
};
enum gz_err metrics_count_cosigned_log_entries(struct db *db, uint64_t *out);
/* Visits, in order, the ranges of consecutive records that the witnesses have cosigned and that
 * begin at from_log_index or later. */
enum gz_err metrics_visit_cosigned_record_ranges(
    struct db *db, uint64_t                                                  from_log_index,
    void (*visit)(void *ctx, const struct cosigned_record_range *run), void *ctx);
/* Returns when the oldest record that the courts have not yet cosigned was received, or 0. */
enum gz_err metrics_time_of_oldest_record_not_cosigned(struct db *db, int64_t *received_ms);

struct account_and_suit_counts {
    uint64_t accounts; /* Enabled accounts of staff and customers. */
    uint64_t suits;    /* Suits that a court has received online. */
};
enum gz_err metrics_count_accounts_and_suits(struct db *db, int64_t suits_since_s,
                                             struct account_and_suit_counts *out);

/* The identifier of a daily report's record is this prefix followed by the date. */
#define WORK_DAY_NUMBER "day-"
/* Returns the latest date, up to `until`, that has a daily report. GZ_MISSING: there is none. */
enum gz_err last_daily_report_date(struct db *db, struct date until, struct date *out);

/* The buffer size for the identifier of an emergency drill's report, which consists of the drill's
 * outcome, name (at most 32 bytes) and end time. */
enum { WORK_DRILL_NUMBER_SIZE = 64 };
enum emergency_drill_outcome { DRILL_PASSED, DRILL_FAILED };
void format_emergency_drill_report_id(const char *drill_name, enum emergency_drill_outcome outcome,
                                      int64_t ended_s, char out[WORK_DRILL_NUMBER_SIZE]);
/* Returns when the emergency drill with this name last ended with this outcome, or 0 if never. */
enum gz_err last_emergency_drill_time(struct db *db, const char *drill_name,
                                      enum emergency_drill_outcome outcome, int64_t *ended_s);
