/* If a person asks to erase data that the bank must keep, the bank may only store that data and no
 * longer use it. This applies once the request is answered and the contract has ended (LAW
 * 个人信息保护法#47). */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Checks whether a request for erasure limits the bank, at time at_ms, to storing a person's data
 * without using it. `person` is the person's hash, or NULL for any party of the loan. The caller
 * must hold the lock that blocks key rotation. */
enum gz_err loan_is_stored_only(const struct bank *bank, struct db *db, int64_t loan_id,
                                const uint8_t *person, int64_t at_ms, bool *out);
