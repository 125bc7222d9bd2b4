/* After a restore from backup, the bank's server waits until an operator confirms that the old
 * server is shut down. This module stores that confirmation in the audit trail, and the server then
 * resumes by itself. */
#pragma once
#include "base/bytes.h"
#include "host/host.h"
#include "store/db/db.h"

/* Stores an operator's confirmation that no other server of this bank is running. `folder` is the
 * bank's data directory, and `by` is the operator's name (1 to AUDIT_TEXT_MAX bytes). Any process
 * may call this. GZ_MISSING: no confirmation is needed. GZ_CONFLICT: already confirmed. */
enum gz_err confirm_old_off(const char *folder, struct db *db, struct bytes by, struct time now);
/* Whether the audit trail has such a confirmation, from any time. */
enum gz_err confirm_old_off_was_given(struct db *db, bool *out);
