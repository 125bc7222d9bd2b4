/* Provides the callbacks that a running flow needs in a robot process, such as saving its state and
 * asking staff. Each callback sends a request to the bank process. */
#pragma once
#include <stdatomic.h>

#include "process/robot_bank_connection.h"
#include "robot/flow_runner.h"

struct robot_flow_callback_context {
    struct robot_bank_connection *link;
    int64_t                       task;      /* The current task; 0 if none. */
    const _Atomic bool           *is_ending; /* Set when the process is stopping. */
    /* When the last heartbeat was sent to the bank, in monotonic milliseconds. */
    int64_t                       last_heartbeat_ms;
    bool                          should_continue;
    /* Staff did not answer the robot's question in time. */
    bool                          has_no_answer;
    json_t                       *steps; /* The steps run since the last heartbeat. */
    /* The callbacks given to a running flow. Their context pointer is this
     * robot_flow_callback_context. */
    struct flow_callbacks         flow;
};
/* Initialises the callbacks that a running flow calls. `folder` receives downloaded files. All
 * arguments are borrowed. */
void robot_flow_callbacks_init(struct robot_flow_callback_context *h,
                               struct robot_bank_connection *link, const _Atomic bool *is_ending,
                               const char *folder);
void robot_flow_callbacks_begin_task(struct robot_flow_callback_context *h, int64_t task);
void robot_flow_callbacks_fini(struct robot_flow_callback_context *h);
/* Returns false if the robot must abort its task. The browser polls this callback while waiting.
 * Also sends the heartbeat to the bank when one is due. */
bool robot_flow_should_continue(void *ctx);
