/* The notice that tells customers of the planned end of the service. */
#pragma once
#include "app/bank.h"

/* Appends the notice that the service ends, as plain text. Call it outside the key gate (the lock
 * that keeps encryption keys from being replaced). GZ_MISSING: no end is planned. */
enum gz_err service_shutdown_write_notice(const struct bank *bank, struct db *db, struct buf *out);
