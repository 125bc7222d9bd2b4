/* Monitors the backlog of suits, motions, corrections and files that wait to be sent to the case
 * system. */
#pragma once
#include "base/time.h"
#include "store/db/db.h"

/* Raises the alarm `case_system_fails` for each kind of work (suits, files and so on) that has
 * waited an hour for the case system, and `case_system_unclear` for what needs a person. */
enum gz_err outbound_backlog_update_alarm(struct db *db, struct time now);

enum { CASE_FILES_PAUSE_MS = 1000 };
/* Returns whether file uploads to the case system should pause, so that newly approved suits are
 * sent first. One upload is still allowed every CASE_FILES_PAUSE_MS, so that files never starve.
 * *last_allowed_ms keeps state between calls, and starts as 0. */
bool outbound_backlog_should_pause_uploads(struct db *db, int64_t *last_allowed_ms);
