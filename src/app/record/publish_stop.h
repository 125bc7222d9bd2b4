/* Explains to users why records are no longer being submitted to the chain, in cases that need a
 * person's action. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Returns a Chinese message on why records are not being submitted to the chain, and what to do.
 * Returns NULL if they will be submitted without anyone's help. */
const char *publish_stop_why(const struct bank *bank, struct db *db);
