/* The notice that tells customers of the planned exit. */
#pragma once
#include "app/bank.h"

/* Appends plain lines. Call it outside the key gate. GZ_MISSING: no exit is planned. */
enum gz_err exit_notice_write(const struct bank *bank, struct db *db, struct buf *out);
