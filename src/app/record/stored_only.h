/* Data that a person has asked to erase, and that the bank must keep, is only stored once the
 * request is answered and the contract no longer runs (LAW 个人信息保护法#47). */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* `person` is a person's hash, or NULL for any party of the loan. The caller is inside the key
 * gate. */
enum gz_err loan_is_stored_only(const struct bank *bank, struct db *db, int64_t loan_id,
                                const uint8_t *person, int64_t at_ms, bool *out);
