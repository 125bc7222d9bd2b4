/* Sign-in sessions. Only a hash of each token is stored, so a copy of the database cannot be used
 * to sign in. Functions that write require a transaction. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct session_row {
    int64_t     id;
    struct hash token_hash;
    /* endpoint_id identifies the network endpoint through which the user signed in. user_id is the
     * user's account ID or, for a defendant, a random ID given at sign-in. */
    int64_t     endpoint_id, user_id;
    int64_t     ends_s, last_seen_s, one_time_code_s;
    bool        is_replaced; /* A later sign-in has replaced this session. */
};
/* Adds the session, sets s->id, and removes the sessions that had ended by s->last_seen_s. */
enum gz_err session_add(struct db *db, struct session_row *s);
/* Reads the session with this token hash. GZ_MISSING: there is none. */
enum gz_err session_get(struct db *db, const struct hash *token, struct session_row *out);
/* Returns whether a write would currently have to wait for another writer in this process. */
bool        session_write_would_block(struct db *db);
enum gz_err session_set_last_seen(struct db *db, int64_t id, int64_t now_s);
enum gz_err session_set_last_valid_totp_time(struct db *db, int64_t id, int64_t now_s);
enum gz_err session_mark_replaced_by_new_sign_in(struct db *db, int64_t endpoint_id,
                                                 int64_t user_id);
enum gz_err session_end(struct db *db, const struct hash *token);
enum gz_err session_end_all_of_user(struct db *db, int64_t user_id);
enum gz_err session_end_others(struct db *db, int64_t user_id, int64_t except_session_id);
