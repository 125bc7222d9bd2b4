/* Reads one field of one evidence record as originally recorded, without corrections. The caller
 * must hold the lock that blocks key rotation (the key gate). */
#pragma once
#include "app/bank.h"

/* Appends the field's text, or nothing if the record lacks the field. GZ_ERASED: the record was
 * destroyed. GZ_CORRUPT: the record, or the part that may hold the field, cannot be decrypted. */
enum gz_err record_read_field_value(const struct bank *bank, struct db *db, int64_t record_id,
                                    const char *field, struct buf *out);
