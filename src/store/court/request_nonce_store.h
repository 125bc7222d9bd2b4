/* The nonces of signed requests, stored for as long as a replay could pass the time check. */
#pragma once
#include "store/db/db.h"

/* Stores a nonce until until_s, and removes those that have expired by now_s. GZ_CONFLICT: this key
 * has already used the nonce. Requires a transaction. */
enum gz_err register_nonce_or_reject_replay(struct db *db, struct bytes keyid, struct bytes nonce,
                                            int64_t now_s, int64_t until_s);
