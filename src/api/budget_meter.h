/* Counts requests, running requests and the memory that they hold against compliance/budget.h.
 * The counts are in this process's memory, and any thread may call these functions. */
#pragma once
#include "base/bytes.h"
#include "compliance/budget.h"

struct budget_request {
    enum budget_kind kind;
    struct bytes     spender; /* an account's name, or a stranger's network; may be empty */
    int64_t          bytes;   /* that it will hold, if that is known before it runs */
    int64_t          now_s;
};
enum budget_verdict {
    BUDGET_GRANTED,
    BUDGET_TOO_OFTEN, /* until the period ends */
    BUDGET_AT_ONCE,   /* until one of the spender's requests ends */
    BUDGET_NO_MEMORY, /* until somebody's upload or download ends */
};
/* One admitted request. {0} holds nothing. */
struct budget_pass {
    struct budget_count *count;
    enum budget_kind     kind;
    int64_t              bytes;
    int                  others; /* the spender's requests of this kind that ran at its admission */
};

/* Fills *pass if the request is granted, and otherwise *wait_s. */
enum budget_verdict budget_meter_enter(const struct budget_request *r, struct budget_pass *pass,
                                       int64_t *wait_s);
/* Counts an answer that is already made, so it may exceed the limit for later requests. */
void                budget_meter_hold(struct budget_pass *pass, int64_t bytes);
void                budget_meter_leave(struct budget_pass *pass); /* for DEFER; empties it */
