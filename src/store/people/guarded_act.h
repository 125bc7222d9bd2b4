/* Actions that a later check depends on: reveals for their rate limit, and the signing of an order
 * to destroy a loan for its separation of duties. */
#pragma once
#include "base/time.h"
#include "compliance/permission.h"
#include "store/db/db.h"

struct guarded_act {
    enum act    act;
    const char *thing; /* never personal data */
    int64_t     account;
    struct time at;
};
/* In a transaction. */
enum gz_err guarded_act_add(struct db *db, const struct guarded_act *a);
/* Visits those with the same action and thing, from like->at on, ordered by account. */
typedef enum gz_err (*guarded_act_visitor)(void *ctx, int64_t account, struct time at);
enum gz_err guarded_acts_since(struct db *db, const struct guarded_act *like,
                               guarded_act_visitor visit, void *ctx);
