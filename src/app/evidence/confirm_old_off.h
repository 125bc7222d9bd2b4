/* Lets an operator confirm, after a restore, that no other instance of this bank's system is
 * running (comeback.h). The confirmation is written to the audit trail, and a running server then
 * resumes by itself. */
#pragma once
#include "base/bytes.h"
#include "host/host.h"
#include "store/db/db.h"

/* Stores an operator's confirmation that no other instance of this bank's system is running.
 * `folder` is the bank's folder, and `by` the person who confirms, 1 to AUDIT_TEXT_MAX bytes. Any
 * process may call this. GZ_MISSING: no confirmation is needed. GZ_CONFLICT: already confirmed. */
enum gz_err confirm_old_off(const char *folder, struct db *db, struct bytes by, struct time now);
