#include "store/court/request_nonce_store.h"

#include "store/db/sql_query_helpers.h"

static enum gz_err remove_expired_nonces(struct db *db, int64_t now_s)
{
    return DB_RUN(db, "DELETE FROM nonce WHERE until_s < ?", now_s);
}

enum gz_err register_nonce_or_reject_replay(struct db *db, struct bytes keyid, struct bytes nonce,
                                            int64_t now_s, int64_t until_s)
{
    TRY(remove_expired_nonces(db, now_s));
    return DB_RUN(db, "INSERT INTO nonce (keyid, nonce, until_s) VALUES (?, ?, ?)", keyid, nonce,
                  until_s);
}
