/* The API of the bank's robot pages (data/api/pages/bank/robots.json).
 *
 *   GET robots: what needs a person, what each robot is doing, and the counts
 *   GET robots/waiting: the numbers of questions and stopped tasks, for the menu
 *   GET robots/rounds?state=&before=: one page of the loans in a state
 *   GET robots/tasks/ID: one task, step by step
 *   GET robots/pictures/ID: a screenshot as PNG, as masked by the robot
 *   GET robots/questions/ID: the PNG that a robot's question is about
 *   GET robots/flows[/ID]: the flows with their recent results, or one with its source text
 *   POST robots/collect {"contracts"} → {"asked","refused"}
 *   POST robots/reply {"question","answer"}
 *   POST robots/stop, again {"tasks":[ID …]} → {"done"}; stop without "tasks" stops all */
#pragma once
#include <pthread.h>

#include "api/robot_pending_work_counts.h"
#include "app/robot/robot_task_control.h"
#include "store/robot/robot_task_metadata.h"

struct robot_page_context {
    struct robot_task_context task_context;
    struct response_cache    *answers; /* The shared cache of responses; not owned. */
    /* Serialises the requests to collect a loan's data, so that a loan requested twice at the same
     * moment counts once. */
    pthread_mutex_t           lock;
};
/* The handlers of these routes take a struct robot_page_context * as ctx. */
extern const struct page_route robots_page_routes[];
extern const size_t            robots_page_routes_n;

struct robot_page_request {
    /* A copy of the context shared by all robot tasks, with this request's database session. */
    struct robot_task_context  task_context;
    const struct page_call    *call;
    struct loan_access_checker access_checker;
};
