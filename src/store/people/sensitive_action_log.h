/* Records past actions that later permission checks depend on. Revealing masked data is recorded to
 * enforce its rate limit. Signing the order to destroy a loan's data is recorded to enforce the
 * separation of duties. */
#pragma once
#include "base/time.h"
#include "compliance/permission_table.h"
#include "store/db/db.h"

struct sensitive_action {
    enum act    act;
    const char *target; /* The action's target. Never personal data. */
    int64_t     account;
    struct time at;
};
/* Records that an account performed a sensitive action. Requires a transaction. */
enum gz_err sensitive_action_add(struct db *db, const struct sensitive_action *a);
/* Receives one earlier sensitive action. sensitive_actions_visit_since calls it, in order of
 * account, for each action of the given type on the given target. */
typedef enum gz_err (*sensitive_action_visitor)(void *ctx, int64_t account, struct time at);
enum gz_err sensitive_actions_visit_since(struct db *db, const struct sensitive_action *filter,
                                          sensitive_action_visitor visit, void *ctx);
