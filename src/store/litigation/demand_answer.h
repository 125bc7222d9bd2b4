/* What staff have answered to demands on a loan's suit, in the order in which they did. Only added
 * to; each is sealed under the key of its matter. */
#pragma once
#include "store/db/db.h"

struct demand_answer {
    int64_t      matter_id;
    struct bytes sealed; /* borrowed */
};
/* In a transaction. */
enum gz_err demand_answer_add(struct db *db, const struct demand_answer *a);
/* Of all matters of this matter's loan, the oldest first. */
typedef enum gz_err (*demand_answer_visitor)(void *ctx, const struct demand_answer *a);
enum gz_err demand_answer_list(struct db *db, int64_t matter_id, demand_answer_visitor visit,
                               void *ctx);
