/* The approval of any kind of export: one person requests it, another decides, and the requester
 * downloads the file once. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/people/user_account.h"
#include "store/people/data_export_request.h"

enum { EXPORT_DECIDE_S = 7 * 86400, EXPORT_TAKE_S = 86400, EXPORT_NUMBER_SIZE = 24 };

const char *export_request_number(const struct export_request *x, char out[EXPORT_NUMBER_SIZE]);
/* Returns the time at which a waiting or approved request expires. */
struct time export_request_expiry_time(const struct export_request *x);
enum export_state export_request_state_at(const struct export_request *x, struct time now);

/* Checks whether the user described by the permit `p` may approve or reject the export request. The
 * action named in `p` is ignored. */
enum permission_verdict export_check_may_approve_or_reject(const struct export_request     *x,
                                                           const struct permission_request *p);

/* Checks whether the user described by the permit `p` may move the export request to the state
 * `new_state` now. GZ_MISSING: the request is not visible to this user. GZ_DENIED and GZ_CONFLICT
 * come with a sentence in *why. */
enum gz_err export_request_check_state_change(const struct export_request     *x,
                                              const struct permission_request *p,
                                              enum export_state new_state, struct time now,
                                              const char **why);
/* Checks and stores an export request's change of state, in its own transaction. */
enum gz_err export_request_change_state(struct db *db, int64_t id,
                                        const struct permission_request *p,
                                        enum export_state new_state, struct time now,
                                        const char **why);
/* Appends a reminder to `list` if export requests are waiting for this user's decision. */
enum gz_err export_add_approval_reminder(struct db *db, const struct permission_request *p,
                                         struct time now, json_t *list);
