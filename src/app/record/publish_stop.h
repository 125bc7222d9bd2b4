/* Explains to users why the publication of records on the chain has stopped, when it will not
 * resume until a person acts. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Returns why publishing is stopped and the remedy, in Chinese, or NULL if waiting records will be
 * published automatically. */
const char *publish_stop_why(const struct bank *bank, struct db *db);
