/* The filer's state machine for delivering a filing of any kind to a court, even if requests or
 * responses get lost. Pure: the caller must store the delivery state and the filing's bytes before
 * it carries out an action. */
#pragma once
#include <stdint.h>

#include "base/bytes.h"
#include "litigation/filing_staff_tasks.h"

enum {
    FILING_FENCE_S = 900, /* the court rejects a request that arrives this long after it was sent */
    FILING_WAIT_MAX_S = 3600,
    FILING_STUCK_TRIES = 5,
    FILING_ACTS_MAX = 5,
};

/* The states of a filing's delivery to the court. Columns: number, constant, name, Chinese label.
 * The numbers are stored, so only append rows. */
#define FILING_STATES(X)                                                                           \
    X(1, READY, "ready", "待提交")                                                                 \
    X(2, SENT, "sent", "已发出，待答复")                                                           \
    X(3, UNKNOWN, "unknown", "结果不明，查询中")                                                   \
    X(4, HELD, "held", "待人工处理")                                                               \
    X(5, FILED, "filed", "法院已收件")                                                             \
    X(6, DROPPED, "dropped", "已放弃")

enum filing_state {
#define FILING_STATE_ENUM(number, constant, name, label) FILING_##constant = number,
    FILING_STATES(FILING_STATE_ENUM)
#undef FILING_STATE_ENUM
};

enum filing_event_kind {
    FILING_WAIT_OVER, /* the delay that a FILING_WAIT action requested is over */
    FILING_STATUS,    /* the court has reported the filing's status, and so has received it */
    FILING_CONTENT_CONFLICT, /* the court holds a different filing under the same reference number
                              */
    FILING_DEFECTS,
    FILING_REFUSED, /* the request failed, and certainly had no effect */
    FILING_LOST,    /* the court gave no definite response, or we restarted while waiting for one */
    FILING_ABSENT,  /* a query found no such filing at the court */
    FILING_AMEND,   /* a person has approved changed content */
    FILING_DROP,    /* a person abandons the filing */
    FILING_RESEND,  /* the court has lost the filing, and a person resends it unchanged */
};
struct filing_event {
    enum filing_event_kind kind;
    int64_t                at_s; /* the time of the event, in Unix seconds */
    /* For a failed request, the seconds in the court's Retry-After header. */
    int64_t                retry_after_s;
    /* For a FILING_STATUS event, the version number of the court's status report on the filing. */
    uint64_t               status_version;
    struct bytes           court_state;   /* the filing's state at the court, such as "accepted" */
    bool                   is_fee_unpaid; /* the court fee is not paid in full */
};

/* The stored state of one filing. A new filing starts as {.state = FILING_READY}. */
struct filing_delivery_state {
    enum filing_state state;
    uint64_t          version; /* the version of the newest status received from the court */
    /* Until this time an earlier request may still take effect at the court; 0: none can. */
    int64_t           in_flight_until_s;
    int64_t           sent_s; /* when the filing was last sent */
    uint32_t          retry_count;
};

enum filing_action_kind {
    FILING_SEND,
    FILING_QUERY,
    FILING_STORE_STATUS,
    FILING_WAIT,
    FILING_RAISE_TASK
};
struct filing_actions {
    size_t n;
    struct filing_action {
        enum filing_action_kind kind;
        int64_t wait_s; /* for FILING_WAIT: the delay until the event FILING_WAIT_OVER */
        enum filing_staff_task task; /* for FILING_RAISE_TASK: the task to give to staff */
    } list[FILING_ACTS_MAX];
};

/* Applies an event to a filing's state, and lists the actions to carry out in order. After the
 * event FILING_AMEND, the caller may replace the filing's content only if the new state is
 * FILING_READY. */
void filing_state_apply_event(struct filing_delivery_state *delivery, const struct filing_event *e,
                              struct filing_actions *out);

const char            *filing_state_name(enum filing_state s);
const char            *filing_state_label(enum filing_state s);
const char            *filing_staff_task_name(enum filing_staff_task t);
const char            *filing_staff_task_message(enum filing_staff_task t);
bool                   filing_staff_task_closes_automatically(enum filing_staff_task t);
enum filing_staff_task filing_staff_task_from_name(
    struct bytes name); /* FILING_TASK_NONE if unknown */
