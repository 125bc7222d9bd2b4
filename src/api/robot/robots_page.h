/* What the bank's pages of robots ask: data/api/pages/bank/robots.json.
 *
 *   GET  robots                what waits for a person, who works on what, how many there are
 *   GET  robots/waiting        how many questions and stopped tasks there are, for the menu
 *   GET  robots/rounds         ?state=&before=: loans by state, some at a time
 *   GET  robots/tasks/ID       one task step by step
 *   GET  robots/pictures/ID    PNG of a screen, covered by the robot
 *   GET  robots/questions/ID   PNG of what it asks about
 *   GET  robots/flows[/ID]     what robots can do, with the last results; one with its text
 *   POST robots/collect        {"contracts"} → {"asked","refused"}
 *   POST robots/reply          {"question","answer"}
 *   POST robots/stop, again    {"tasks":[ID …]} → {"done"}; stop without tasks: all
 */
#pragma once
#include <pthread.h>

#include "api/robot_waiting.h"
#include "app/robot/robot_office.h"
#include "store/robot/robot_heads.h"

struct robots_page {
    struct robot_office  office;
    struct kept_answers *answers; /* borrowed */
    pthread_mutex_t      turn; /* to collect: a loan that is asked for twice at once counts once */
};
extern const struct page_route robots_page_routes[]; /* ctx = struct robots_page * */
extern const size_t            robots_page_routes_n;

struct robots_view {
    struct robot_office     office; /* the page's, with a session */
    const struct page_call *call;
    struct loan_view        loans;
};
/* GZ_MISSING: there is none, or not for him. */
enum gz_err robots_view_task(struct robots_view *v, int64_t id, struct robot_task *out);
/* The same for a task that he opens or acts on, whose loan the audit log names. */
enum gz_err robots_admit_task(struct robots_view *v, int64_t id, struct robot_task *out);
