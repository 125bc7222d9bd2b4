/* The court staff's tasks that concern the defendants of an open case. */
#pragma once
#include "app/court/party/case_with_defendants.h"

enum party_staff_task_kind {
    WORK_SERVE,          /* clerk: the complaint has not been served on the defendant */
    WORK_FORWARD,        /* clerk: a defendant's document must be forwarded to the plaintiff */
    WORK_ALLOW_AGENT,    /* clerk: a defendant's agent awaits approval */
    WORK_DECIDE,         /* judge: a defendant's request awaits a decision */
    WORK_DECIDE_OFFLINE, /* judge: the defendant has withdrawn consent to doing a step online */
    WORK_CHALLENGE,      /* judge: a challenge of jurisdiction awaits a ruling */
    WORK_MEDIATE,        /* judge: the defendant has asked for mediation, and none was held since */
};
/* One task of a clerk or judge, as passed to a callback. All pointers are valid only during the
 * callback. */
struct party_staff_task {
    enum party_staff_task_kind         kind;
    const struct case_with_defendants *party_case;
    const struct case_defendant       *defendant;
    const struct submitted_document   *paper;
    const struct party_agent          *agent;
    enum online_litigation_step        step;
};
typedef enum gz_err (*party_staff_task_visitor)(void *ctx, const struct party_staff_task *w);

enum gz_err staff_tasks_for_defendants_each(const struct case_with_defendants *c,
                                            party_staff_task_visitor visit, void *ctx);
