#include "api/robot/robot_work_overview.h"

#include <string.h>

#include "api/robot/robot_task_json.h"
#include "api/robot/robot_task_details.h"
#include "app/litigation/lists/defaulted_borrower_name.h"
#include "app/robot/robot_accounts_and_permissions.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/robot/robot_access.h"

enum {
    DAY_MS = 24 * 3600 * 1000,
    /* A robot counts as online for this long after its last request. An idle robot polls every few
     * seconds. */
    THERE_MS = 30 * 1000,
    /* A robot waits this long for a person to answer its question, then does other work and asks
     * again later. */
    ASKED_MS_MAX = 15 * 60 * 1000,
};

/* The states of a task group (the tasks requested together for one loan). A group gets the first
 * listed state that any of its tasks has, so the states that need a person come first. */
#define ROUND_STATES(X)                                                                            \
    X(ROUND_ASKS, "asks")                                                                          \
    X(ROUND_STOPPED, "stopped")                                                                    \
    X(ROUND_RUNNING, "running")                                                                    \
    X(ROUND_WAITING, "waiting")                                                                    \
    X(ROUND_DONE, "done")                                                                          \
    X(ROUND_CANCELLED, "cancelled")
enum task_group_state {
#define ROUND_STATE_ENUM(constant, word) constant,
    ROUND_STATES(ROUND_STATE_ENUM)
#undef ROUND_STATE_ENUM
        ROUND_STATES_N
};
static const char *const round_names[] = {
#define ROUND_STATE_NAME(constant, word) word,
    ROUND_STATES(ROUND_STATE_NAME)
#undef ROUND_STATE_NAME
};

static enum task_group_state task_group_state_of(enum robot_task_state s)
{
    switch (s) {
    case ROBOT_WAITING: return ROUND_WAITING;
    case ROBOT_RUNNING:
    case ROBOT_STOPPING: return ROUND_RUNNING;
    case ROBOT_DONE: return ROUND_DONE;
    case ROBOT_STOPPED: return ROUND_STOPPED;
    case ROBOT_VOID:
    case ROBOT_CANCELLED: return ROUND_CANCELLED;
    }
    return ROUND_DONE;
}

/* The counts and lists for the robots' overview page, collected in one loop over the tasks. */
struct robot_overview_totals {
    struct robot_page_request *view;
    int64_t                    now_ms, today_start_ms;
    /* The robots' open questions, and the IDs of the running and the stopped tasks. */
    json_t                    *questions, *running, *stopped;
    /* The status of each robot, as a JSON object keyed by the robot's name. */
    json_t                    *robots;
    json_t               *waiting_by_flow; /* The number of waiting tasks for each robot script. */
    size_t                open_n, stopped_n, groups_by_state[ROUND_STATES_N];
    /* The ID of the task group being counted. A group is the tasks requested together for one
     * loan. */
    int64_t               task_group_id;
    enum task_group_state group_state;
    /* For the tasks finished today: their number, and the minutes that a person would have needed.
     */
    int64_t               done_today, manual_minutes_saved;
};
static void robot_overview_totals_fini(struct robot_overview_totals *x)
{
    json_decref(x->questions);
    json_decref(x->running);
    json_decref(x->stopped);
    json_decref(x->robots);
    json_decref(x->waiting_by_flow);
}

static const struct robot_task_context *robot_context_of(const struct robot_overview_totals *x)
{
    return &x->view->task_context;
}

/* Encodes a task and adds the borrower's name, by which people know a loan. */
static enum gz_err task_with_borrower_json(const struct robot_overview_totals *x,
                                           const struct robot_task *t, json_t **out)
{
    const struct robot_task_context *o = robot_context_of(x);
    TRY(robot_task_json(o, t, out));
    copy_borrower_name_from_list_summary(o->bank, o->db, t->matter_id, *out);
    return GZ_OK;
}

static void robot_overview_totals_init(struct robot_page_request    *v,
                                       struct robot_overview_totals *x)
{
    const int64_t now = time_to_ms(v->call->now);
    *x = (struct robot_overview_totals){.view = v,
                                        .now_ms = now,
                                        .today_start_ms = time_to_ms(beijing_midnight(
                                            date_in_beijing((struct time){now / 1000, 0}))),
                                        .questions = json_array(),
                                        .running = json_array(),
                                        .stopped = json_array(),
                                        .robots = json_object(),
                                        .waiting_by_flow = json_object()};
}

static enum gz_err add_robot_question_to_overview(void                                 *ctx,
                                                  const struct robot_question_to_staff *q)
{
    struct robot_overview_totals            *x = ctx;
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *task = NULL;
    const enum gz_err e = robot_task_get_in_scope(&x->view->task_context, q->task_id, &t);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(task_with_borrower_json(x, &t, &task));
    json_t *row = json_pack("{s:I, s:s%, s:b, s:o, s:o, s:O}", "id", (json_int_t)q->id, "text",
                            q->text.p, q->text.n, "has_picture", q->picture.n > 0, "asked",
                            json_of_epoch_ms_or_null(q->at_ms), "until",
                            json_of_epoch_ms_or_null(q->at_ms + ASKED_MS_MAX), "task", task);
    return json_append(x->questions, row);
}

static bool task_has_open_question(const struct robot_overview_totals *x, int64_t task)
{
    JSON_EACH(row, x->questions) {
        if (json_member_int(json_object_get(row, "task"), "id") == task) return true;
    }
    return false;
}

static void add_to_json_counter(json_t *to, const char *name, int64_t amount)
{
    json_object_set_new(to, name, json_integer(json_member_int(to, name) + amount));
}

static json_t *find_or_add_robot_json(struct robot_overview_totals *x, const char *name)
{
    json_t *robot = json_object_get(x->robots, name);
    if (robot != NULL) return robot;
    robot = JSON_OBJECT_OF(PUT("name", name), PUT("version", ""), PUT("seen", json_null()),
                           PUT("is_there", json_false()), PUT("done", json_integer(0)),
                           PUT("stopped", json_integer(0)), PUT("minutes", json_integer(0)),
                           PUT("elsewhere", json_integer(0)), PUT("tasks", json_array()));
    json_object_set_new(x->robots, name, robot);
    return robot;
}

/* Counts a task that ended today, with the minutes that a person would have needed for it. */
static void count_task_ended_today(struct robot_overview_totals     *x,
                                   const struct robot_task_metadata *h)
{
    const struct flow *f = flow_library_find(robot_context_of(x)->scripts, h->script_name);
    if (h->ended_ms < x->today_start_ms || h->robot[0] == 0) return;
    json_t *robot = find_or_add_robot_json(x, h->robot);
    if (h->state == ROBOT_STOPPED) add_to_json_counter(robot, "stopped", 1);
    if (h->state != ROBOT_DONE) return;
    const int64_t minutes = f == NULL ? 0 : f->manual_work_minutes;
    add_to_json_counter(robot, "done", 1);
    add_to_json_counter(robot, "minutes", minutes);
    x->done_today++;
    x->manual_minutes_saved += minutes;
}

static void add_task_group_to_state_counts(struct robot_overview_totals *x)
{
    if (x->task_group_id != 0) x->groups_by_state[x->group_state]++;
}

static enum gz_err count_task_in_totals(void *ctx, const struct robot_task_metadata *h)
{
    struct robot_overview_totals *x = ctx;
    /* Running tasks are collected even if the user may not see their loans, so that the page can
     * show their robots as busy. */
    if (h->state == ROBOT_RUNNING || h->state == ROBOT_STOPPING)
        json_array_append_new(x->running, json_integer(h->id));
    if (!loan_access_checker_may_see(&x->view->access_checker, h->matter_id)) return GZ_OK;
    const enum task_group_state s =
        task_has_open_question(x, h->id) ? ROUND_ASKS : task_group_state_of(h->state);
    if (h->task_group_id != x->task_group_id) add_task_group_to_state_counts(x);
    if (h->task_group_id != x->task_group_id || s < x->group_state) x->group_state = s;
    x->task_group_id = h->task_group_id;
    if (h->state == ROBOT_WAITING) add_to_json_counter(x->waiting_by_flow, h->script_name, 1);
    x->open_n += h->state == ROBOT_WAITING || h->state == ROBOT_RUNNING;
    if (h->state == ROBOT_STOPPED && x->stopped_n++ < STOPPED_SHOWN)
        json_array_append_new(x->stopped, json_integer(h->id));
    count_task_ended_today(x, h);
    return GZ_OK;
}

static enum gz_err add_robot_last_seen(void *ctx, const struct robot_heartbeat *r)
{
    struct robot_overview_totals *x = ctx;
    char                          name[ROBOT_NAME_MAX + 1] = "";
    memcpy(name, r->name.p, r->name.n < sizeof name ? r->name.n : sizeof name - 1);
    json_t *robot = find_or_add_robot_json(x, name);
    json_object_set_new(robot, "seen", json_of_epoch_ms_or_null(r->seen_ms));
    if (r->seen_ms >= x->now_ms - THERE_MS) json_object_set(robot, "is_there", json_true());
    if (r->browser.n > 0) json_object_set_new(robot, "version", json_of_bytes(r->browser));
    return GZ_OK;
}

/* Appends a running task with its current step and latest screenshot. */
static enum gz_err append_task_with_step_and_screenshot(const struct robot_overview_totals *x,
                                                        const struct robot_task *t, json_t *tasks)
{
    json_t *task = NULL, *doing = NULL;
    int64_t picture = 0;
    TRY(task_with_borrower_json(x, t, &task));
    TRY(json_append(tasks, task));
    TRY(robot_task_latest_step_json(robot_context_of(x), t, &doing));
    json_object_set_new(task, "doing", doing);
    TRY(robot_newest_screenshot_id(robot_context_of(x)->db, t->id, &picture));
    json_object_set_new(task, "picture", picture == 0 ? json_null() : json_integer(picture));
    return GZ_OK;
}

/* Adds a running task to its robot. For another sub-branch's loan, the user learns only that the
 * robot is online and busy. */
static enum gz_err add_running_task_to_robot(struct robot_overview_totals *x, int64_t task_id)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(robot_task_get(robot_context_of(x)->db, task_id, &t));
    const bool is_there = t.lease_until_ms >= x->now_ms;
    json_t    *robot = find_or_add_robot_json(x, t.robot);
    if (is_there) json_object_set(robot, "is_there", json_true());
    if (loan_access_checker_may_see(&x->view->access_checker, t.matter_id))
        return append_task_with_step_and_screenshot(x, &t, json_object_get(robot, "tasks"));
    if (is_there) add_to_json_counter(robot, "elsewhere", 1);
    return GZ_OK;
}

static enum gz_err add_stopped_task_to_list(struct robot_overview_totals *x, json_t *list,
                                            int64_t task_id)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    json_t                                  *task = NULL;
    TRY(robot_task_get(robot_context_of(x)->db, task_id, &t));
    TRY(task_with_borrower_json(x, &t, &task));
    return json_append(list, task);
}

/* Lists the robot scripts whose waiting tasks cannot start, each with the reason and the number of
 * tasks. */
static enum gz_err list_robot_scripts_with_blocked_tasks(const struct robot_overview_totals *x,
                                                         json_t                             *list)
{
    const char *id;
    json_t     *n;
    json_object_foreach(x->waiting_by_flow, id, n) {
        DEFER(buf_fini) struct buf why = {0};
        const struct flow         *f = flow_library_find(robot_context_of(x)->scripts, id);
        if (f == NULL) continue;
        TRY(robot_explain_task_wait(robot_context_of(x), f, BYTES_LIT(""), x->view->call->now,
                                    &why));
        if (why.n == 0) continue;
        json_array_append_new(list, json_pack("{s:s, s:s%, s:s%, s:O, s:s%}", "flow", id, "name",
                                              f->name.p, f->name.n, "system", f->system.p,
                                              f->system.n, "n", n, "why", why.p, why.n));
    }
    return GZ_OK;
}

static enum gz_err gather_overview_totals(struct robot_overview_totals *x)
{
    TRY(robot_question_list_pending(robot_context_of(x)->db, add_robot_question_to_overview, x));
    TRY(robot_task_metadata_list(robot_context_of(x)->db, x->today_start_ms, count_task_in_totals,
                                 x));
    add_task_group_to_state_counts(x);
    return GZ_OK;
}

static json_t *task_group_counts_by_state_json(const struct robot_overview_totals *x)
{
    json_t *counts = json_array();
    for (size_t i = 0; i < ROUND_STATES_N; i++)
        json_array_append_new(counts, json_pack("{s:s, s:I}", "state", round_names[i], "n",
                                                (json_int_t)x->groups_by_state[i]));
    return counts;
}

static json_t *robot_status_list_json(const struct robot_overview_totals *x)
{
    json_t     *list = json_array(), *robot;
    const char *name;
    json_object_foreach(x->robots, name, robot) json_array_append(list, robot);
    return list;
}

enum gz_err robot_work_overview_json(struct robot_page_request *v, json_t **out)
{
    DEFER(robot_overview_totals_fini) struct robot_overview_totals x;
    DEFER(json_unref) json_t                                      *stopped = json_array();
    DEFER(json_unref) json_t                                      *held = json_array();
    robot_overview_totals_init(v, &x);
    TRY(gather_overview_totals(&x));
    TRY(robot_heartbeat_list(robot_context_of(&x)->db, x.now_ms - DAY_MS, add_robot_last_seen, &x));
    JSON_EACH(id, x.running) TRY(add_running_task_to_robot(&x, json_integer_value(id)));
    JSON_EACH(id, x.stopped) TRY(add_stopped_task_to_list(&x, stopped, json_integer_value(id)));
    TRY(list_robot_scripts_with_blocked_tasks(&x, held));
    *out = JSON_OBJECT_OF(
        PUT("now", json_of_epoch_ms_or_null(x.now_ms)), PUT("questions", json_incref(x.questions)),
        PUT("stopped", json_incref(stopped)), PUT("stopped_n", x.stopped_n), PUT("open", x.open_n),
        PUT("held", json_incref(held)), PUT("robots", robot_status_list_json(&x)),
        PUT("counts", task_group_counts_by_state_json(&x)),
        PUT("today",
            JSON_OBJECT_OF(PUT("done", x.done_today), PUT("minutes", x.manual_minutes_saved))));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

struct task_group_search {
    struct robot_overview_totals totals;
    struct bytes                 state;
    int64_t                      before_group_id;
    json_t                      *found; /* The IDs of the matching task groups. */
};
static void task_group_search_fini(struct task_group_search *s)
{
    robot_overview_totals_fini(&s->totals);
    json_decref(s->found);
}

static void collect_task_group_if_in_requested_state(struct task_group_search *s)
{
    const struct robot_overview_totals *x = &s->totals;
    const bool                          is_wanted =
        x->task_group_id != 0 &&
        (s->before_group_id == 0 || x->task_group_id < s->before_group_id) &&
        (s->state.n == 0 || bytes_eq(s->state, bytes_str(round_names[x->group_state])));
    if (is_wanted && json_array_size(s->found) < ROUNDS_SHOWN)
        json_array_append_new(s->found, json_integer(x->task_group_id));
}

static enum gz_err count_task_and_collect_matching_groups(void                             *ctx,
                                                          const struct robot_task_metadata *h)
{
    struct task_group_search *s = ctx;
    if (h->task_group_id != s->totals.task_group_id &&
        loan_access_checker_may_see(&s->totals.view->access_checker, h->matter_id))
        collect_task_group_if_in_requested_state(s);
    return count_task_in_totals(&s->totals, h);
}

static enum gz_err append_task_id(void *ctx, const struct robot_task *t)
{
    json_t *parts = ctx;
    return json_append(parts, json_integer(t->id));
}

/* Encodes one task group: the tasks requested together for one loan, which therefore have the same
 * contract number. */
static enum gz_err task_group_json(const struct robot_overview_totals *x, int64_t task_group_id,
                                   json_t **out)
{
    DEFER(json_unref) json_t *ids = json_array();
    DEFER(json_unref) json_t *tasks = json_array();
    TRY(robot_task_list_of_group(robot_context_of(x)->db, task_group_id, append_task_id, ids));
    JSON_EACH(id, ids) {
        DEFER(robot_task_fini) struct robot_task t = {0};
        json_t                                  *task = NULL;
        TRY(robot_task_get(robot_context_of(x)->db, json_integer_value(id), &t));
        TRY(task_with_borrower_json(x, &t, &task));
        if (task_has_open_question(x, t.id)) json_object_set(task, "asks", json_true());
        json_array_append_new(tasks, task);
    }
    *out = json_pack("{s:I, s:O?, s:O}", "round", (json_int_t)task_group_id, "contract_no",
                     json_object_get(json_array_get(tasks, 0), "contract_no"), "tasks", tasks);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err robot_task_groups_json(struct robot_page_request *v, struct bytes state,
                                   int64_t before_group_id, json_t **out)
{
    DEFER(json_unref) json_t                              *rounds = json_array();
    DEFER(task_group_search_fini) struct task_group_search s = {
        .state = state, .before_group_id = before_group_id, .found = json_array()};
    robot_overview_totals_init(v, &s.totals);
    TRY(robot_question_list_pending(robot_context_of(&s.totals)->db, add_robot_question_to_overview,
                                    &s.totals));
    TRY(robot_task_metadata_list(robot_context_of(&s.totals)->db, s.totals.today_start_ms,
                                 count_task_and_collect_matching_groups, &s));
    collect_task_group_if_in_requested_state(&s);
    JSON_EACH(id, s.found) {
        json_t *one = NULL;
        TRY(task_group_json(&s.totals, json_integer_value(id), &one));
        json_array_append_new(rounds, one);
    }
    *out = json_pack("{s:O, s:b}", "rounds", rounds, "has_more",
                     json_array_size(rounds) == ROUNDS_SHOWN);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
