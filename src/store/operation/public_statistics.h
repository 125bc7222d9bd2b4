/* Database queries for the statistics on the bank's public status page and on its page for
 * inspectors. */
#pragma once
#include "base/time.h"
#include "store/db/db.h"

struct cosigned_record_counts {
    int64_t records, within_minute;
};
/* Counts the records received in [from, to) that the courts have cosigned, and how many were
 * cosigned within a minute. All records of one submitted batch are given the delay of the batch's
 * oldest record. */
enum gz_err stats_count_cosigned_records(struct db *db, struct time from, struct time to,
                                         struct cosigned_record_counts *out);
/* Returns when the courts last cosigned a record, or 0 for never. stats_last_filing_time returns
 * when a suit was last filed. */
enum gz_err stats_last_cosigning_time(struct db *db, struct time *out);
enum gz_err stats_last_filing_time(struct db *db, struct time *out);
/* Returns when the last record was received, or 0 for never. stats_last_consent_time does the same
 * for consents. */
enum gz_err stats_last_record_received_time(struct db *db, struct time *out);
enum gz_err stats_last_consent_time(struct db *db, struct time *out);
/* Returns the ID of the newest report record that the program itself created and whose identifier
 * begins with report_id_prefix. GZ_MISSING: there is none. */
enum gz_err stats_find_newest_report_by_id_prefix(struct db *db, const char *report_id_prefix,
                                                  int64_t *record_id);
