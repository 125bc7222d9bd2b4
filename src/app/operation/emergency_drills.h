/* The emergency drills that a bank has run (docs/ops/monitoring.md). Drill reports are stored as
 * evidence records, so the time since each drill was last passed survives a restore. */
#pragma once
#include "app/bank.h"
#include "app/operation/file_backed_json.h"

enum { DRILL_REPORT_MAX = 256 * 1024, DRILL_REQUEST_MAX = 2 * DRILL_REPORT_MAX + 64 };

/* Stores a drill's report.json unchanged as an evidence record, which the caller then publishes on
 * the chain. GZ_MALFORMED: it is not a drill report, the drill ends in the future, or it claims a
 * pass that its figures contradict. GZ_CONFLICT: it is already recorded. Both explain in *why. */
enum gz_err drill_store_report_as_evidence(const struct bank *bank, struct db *db,
                                           struct bytes text, struct time now, struct buf *why);
struct drill_result {
    const char *name;
    struct time at; /* When the drill ended; 0 if it never ran. */
    bool        has_failed;
};
/* Reads the result of the run that ended last, in whatever order the reports were recorded. */
enum gz_err drill_read_newest_result(struct db *db, const char *name, struct drill_result *out);
/* Reads the newest result of each built-in drill. Returns the latest failure among them, or else
 * the latest pass, so that passing one drill never hides the failure of another. */
enum gz_err drills_read_deciding_result(struct db *db, struct drill_result *out);
/* Sets *out to a new array [{"name", "passed_at": a time or null}] of the built-in drills. */
enum gz_err drills_last_passed_json(struct db *db, json_t **out);
/* Sets the metric drill_age_seconds: the time since each drill was last passed, or else since the
 * server's first start. *state preserves the time of that start across restarts. */
enum gz_err drills_update_time_since_pass_metric(struct db *db, struct file_backed_json *state,
                                                 struct time now);
