/* Detects that the database was restored from an older backup. In that case the evidence log holds
 * submissions by this bank that the database lacks. */
#pragma once
#include "app/bank.h"
#include "store/evidence/data_gap_after_restore.h"

/* Checks whether the evidence log holds submissions that the database lacks, as after a restore. If
 * so, stores the gap and raises one alarm until they are imported (import_submissions.h). GZ_BUSY:
 * the log is still asking the courts for its size, so a gap cannot be detected yet. */
enum gz_err lost_time_notice(const struct bank *bank, struct db *db);
/* Notes in the database that the data lost in a restore has been imported again from the evidence
 * log. `submissions` counts the imported submissions, and `lost` counts the records that could not
 * be recovered. */
enum gz_err lost_time_end(struct db *db, uint64_t submissions, uint64_t lost);
