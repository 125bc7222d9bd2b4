/* Detects that the database was restored from an older backup. In that case the evidence log holds
 * submissions by this bank that the database lacks. */
#pragma once
#include "app/bank.h"
#include "store/evidence/data_gap_after_restore.h"

/* Checks whether the evidence log holds submissions that the database lacks, as after a restore
 * from backup. If so, raises an alarm that lasts until they are imported. GZ_BUSY: the log's true
 * size is not known yet, because the courts have not answered. */
enum gz_err lost_time_notice(const struct bank *bank, struct db *db);
/* After a restore from backup, notes in the database that the missing data has been reimported from
 * the evidence log. `submissions` counts the imported submissions, and `lost` the records that
 * could not be recovered. */
enum gz_err lost_time_end(struct db *db, uint64_t submissions, uint64_t lost);
