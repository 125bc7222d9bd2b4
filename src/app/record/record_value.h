/* One value of one record as it was recorded, for who needs no more of a loan than that. Inside the
 * key gate. */
#pragma once
#include "app/bank.h"

/* Appends the text of the field; nothing where the record has none. GZ_ERASED: destroyed by order;
 * GZ_CORRUPT: the record, or the part that may hold the field, cannot be opened. */
enum gz_err record_value_read(const struct bank *bank, struct db *db, int64_t record_id,
                              const char *field, struct buf *out);
