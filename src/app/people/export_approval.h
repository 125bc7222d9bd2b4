/* The approval of an export, whatever its kind: one person asks, another decides, and the first
 * takes the file once. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/people/account.h"
#include "store/people/export_request.h"

enum { EXPORT_DECIDE_S = 7 * 86400, EXPORT_TAKE_S = 86400, EXPORT_NUMBER_SIZE = 24 };

const char       *export_number(const struct export_request *x, char out[EXPORT_NUMBER_SIZE]);
/* When a request that is waiting or approved lapses. */
struct time       export_deadline(const struct export_request *x);
enum export_state export_state_at(const struct export_request *x, struct time now);

/* Whether this person may decide on the request; the permit's own action does not matter. */
enum verdict export_ask_decider(const struct export_request *x, const struct permit *p);
/* Whether this person may move the request to that state now. GZ_MISSING: he does not see it.
 * GZ_DENIED and GZ_CONFLICT come with *why. */
enum gz_err  export_check_move(const struct export_request *x, const struct permit *p,
                               enum export_state to, struct time now, const char **why);
/* Checks and stores the move in a transaction of its own. */
enum gz_err  export_move(struct db *db, int64_t id, const struct permit *p, enum export_state to,
                         struct time now, const char **why);
/* Appends a sentence if requests wait for this person's decision. */
enum gz_err export_notice_add(struct db *db, const struct permit *p, struct time now, json_t *list);
