/* Files whose reading broke off while the database could not even note that. Their rows still say
 * that they are being read, until this process gets through again. Any thread may call anything. */
#pragma once
#include "store/evidence/delivery.h"

void        cut_deliveries_add(const struct delivery *d);
/* Outside a transaction. Those of a page wait again, and the others are broken off. Where there are
 * none, it does not touch the database. */
enum gz_err cut_deliveries_settle(struct db *db);
