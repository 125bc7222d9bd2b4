/* The rule by which suits, follow-up filings and files reach the case system once. Each is looked
 * up first. It is posted a second time only if the first post got no answer and a complete list
 * lacks it, if the first was refused, or if a clerk orders it. Every other doubt goes to a clerk.
 * Errors are those of case_system_answer.h. */
#pragma once
#include "app/court/case_system/case_system_answer.h"
#include "app/court/court_staff_context.h"
#include "store/court/case_dispatch_row.h"

/* One attempt. */
struct case_dispatch {
    const struct court      *court;
    struct db               *db;
    struct case_dispatch_key key;
    bool                     was_taken; /* the case system has acknowledged or listed it before */
    struct case_system_rows  found;     /* the result of the lookup */
    struct buf               why;
    int64_t posted_ms; /* on the monotonic clock; 0 if this attempt has posted nothing */
    /* If set, it is asked in the transaction that records the post, and can call the post off. */
    enum gz_err (*is_still_wanted)(void *ctx, bool *out);
};
void case_dispatch_fini(struct case_dispatch *d);

/* Calls `post` if the rule allows it. `lookup` is the result of a lookup that found nothing. */
enum gz_err case_dispatch_post(struct case_dispatch *d, enum gz_err  lookup,
                               enum gz_err (*post)(void *ctx), void *ctx);
/* Returns how long to wait after an attempt that has failed with `result`. */
int64_t     case_dispatch_wait_ms(const struct case_dispatch *d, enum gz_err result);
/* Begins or ends the clerk's task after an attempt for a filing. Call inside a transaction. */
enum gz_err case_dispatch_store_result(struct case_dispatch *d, enum gz_err result);

/* Appends a row for each of the suit's filings that has such a task. */
enum gz_err case_dispatch_list(const struct court_staff_context *desk, int64_t suit_id,
                               json_t *out);
enum case_dispatch_decision { DISPATCH_SEND_AGAIN, DISPATCH_DONE_BY_HAND };
/* Ends such a task. GZ_CONFLICT with *why: there is none, or a suit is said to be done by hand. */
enum gz_err case_dispatch_decide(const struct court_staff_context *desk,
                                 struct case_dispatch_key key, enum case_dispatch_decision decision,
                                 struct buf *why);
