/* A filing of any kind on its way to a court: what the filer does, whatever becomes of requests
 * and answers. Pure: the driver stores context and bytes before it carries out an act. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "litigation/filing_task.h"

enum {
    FILING_FENCE_S = 900, /* after the last sending: later the court takes no copy of it any more */
    FILING_WAIT_MAX_S = 3600,
    FILING_STUCK_TRIES = 5,
    FILING_ACTS_MAX = 5,
};

/* Stored by number: only add. Number, name, Chinese word. */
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
    FILING_DUE,    /* the time that was set has come */
    FILING_STATUS, /* the court has our bytes: an answer, query, list or call-back says so */
    FILING_OTHER,  /* the court has other bytes under our reference */
    FILING_DEFECTS,
    FILING_REFUSED, /* nothing was done, for certain */
    FILING_LOST,    /* no certain answer; also each restart while in SENT */
    FILING_ABSENT,  /* a query found nothing */
    FILING_MEND,    /* a person has approved other bytes */
    FILING_DROP,    /* a person gives it up */
    FILING_RESEND,  /* the court has lost it, and a person has the same bytes sent again */
};
struct filing_event {
    enum filing_event_kind kind;
    int64_t                at_s;        /* now, Unix seconds */
    int64_t                after_s;     /* of REFUSED: Retry-After */
    uint64_t               version;     /* of STATUS, with the next two */
    struct bytes           court_state; /* "accepted" */
    bool                   is_fee_open; /* less was paid than is due */
};

/* Stored. A new one is {.state = FILING_READY}. */
struct filing_context {
    enum filing_state state;
    uint64_t          version; /* of the newest status taken */
    int64_t           fence_s; /* before, an earlier sending may still take effect; 0: none can */
    int64_t           sent_s;  /* the last sending */
    uint32_t          tries;
};

enum filing_act_kind { FILING_SEND, FILING_QUERY, FILING_KEEP, FILING_WAIT, FILING_TELL };
struct filing_acts {
    size_t n;
    struct filing_act {
        enum filing_act_kind kind;
        int64_t              wait_s; /* of WAIT: then comes DUE */
        enum filing_task     task;   /* of TELL */
    } list[FILING_ACTS_MAX];
};

/* What to do now, in this order. MEND has brought its bytes in only if the state is READY after. */
void filing_step(struct filing_context *c, const struct filing_event *e, struct filing_acts *out);

const char      *filing_state_name(enum filing_state s);
const char      *filing_state_label(enum filing_state s);
const char      *filing_task_name(enum filing_task t);
const char      *filing_task_sentence(enum filing_task t);
bool             filing_task_is_passing(enum filing_task t);
enum filing_task filing_task_named(struct bytes name); /* FILING_TASK_NONE: no such name */
