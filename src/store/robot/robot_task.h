/* Robot tasks, each of which runs one browser script for one loan. The caller encrypts parameters,
 * results and failure reasons with the loan's key. */
#pragma once
#include "store/db/db.h"

/* The states of a robot task: X(constant, number, name, Chinese label). The numbers are stored, so
 * never change them. */
#define ROBOT_STATES(X)                                                                            \
    X(ROBOT_WAITING, 1, "waiting", "排队")                                                         \
    X(ROBOT_RUNNING, 2, "running", "进行中")                                                       \
    X(ROBOT_DONE, 3, "done", "完成")                                                               \
    X(ROBOT_STOPPED, 4, "stopped", "要人处理")                                                     \
    X(ROBOT_CANCELLED, 5, "cancelled", "已取消")                                                   \
    X(ROBOT_STOPPING, 6, "stopping", "正在停下")                                                   \
    X(ROBOT_VOID, 7, "void", "作废") /* Replaced by another task, and never resumed. */

enum robot_task_state {
#define ROBOT_STATE_ENUM(name, number, word, label) name = number,
    ROBOT_STATES(ROBOT_STATE_ENUM)
#undef ROBOT_STATE_ENUM
};
/* Returns the state's English name, such as "waiting". */
const char *robot_task_state_name(enum robot_task_state s);
/* Returns the state's Chinese label, such as 排队. */
const char *robot_task_state_label(enum robot_task_state s);

enum { ROBOT_FLOW_MAX = 64, ROBOT_NAME_MAX = 64 };

struct robot_task {
    int64_t               id, matter_id;
    /* The ID of the first of the tasks that were requested together. 0 starts a new group. */
    int64_t               task_group_id;
    /* The file name of the robot's script, without .yaml. */
    char                  script_name[ROBOT_FLOW_MAX + 1];
    enum robot_task_state state;
    uint64_t              tries;
    int64_t               not_before_ms, created_ms, begun_ms, ended_ms, lease_until_ms;
    /* The robot that runs or last ran the task, or "". */
    char                  robot[ROBOT_NAME_MAX + 1];
    /* The account that the robot uses in the external system. "" means any. */
    char                  external_login[ROBOT_NAME_MAX + 1];
    int64_t    requested_by; /* The account that requested the task. 0 if the program did. */
    struct buf encrypted_data;
};
void robot_task_fini(struct robot_task *t); /* Use with DEFER. */

/* Adds the task and sets t->id, and t->task_group_id if that is 0. Requires a transaction. */
enum gz_err robot_task_add(struct db *db, struct robot_task *t);
/* Updates a robot task's state, tries, times, robot, login and encrypted data. Requires a
 * transaction. */
enum gz_err robot_task_update(struct db *db, const struct robot_task *t);
/* Reads the robot task with this ID. GZ_MISSING: there is none. */
enum gz_err robot_task_get(struct db *db, int64_t id, struct robot_task *out);
/* Reschedules a loan's unstarted robot tasks to start at not_before_ms, if they were due later, and
 * returns how many. Requires a transaction. */
enum gz_err robot_task_bring_forward_tasks_of_loan(struct db *db, int64_t matter_id,
                                                   int64_t   not_before_ms,
                                                   uint64_t *rescheduled_count);
/* A filter for choosing the next due robot task that runs the given script. A task is skipped if
 * its website account was rejected or is reserved by another browser. The search gives GZ_MISSING
 * if no task can start. */
struct startable_robot_task_filter {
    struct bytes script_name, target_system, browser;
    /* If true, a task is selected even if another robot is using its website account, or the
     * website has rejected that account's login. */
    bool         ignores_login_availability;
};
enum gz_err robot_task_next_startable(struct db                                *db,
                                      const struct startable_robot_task_filter *filter,
                                      int64_t now_ms, struct robot_task *out);
/* Expires the leases of all tasks that this robot is running with this script and website
 * account. */
enum gz_err robot_task_expire_leases(struct db *db, struct bytes script_name, struct bytes robot,
                                     struct bytes login);
/* Returns a running task whose lease has expired. GZ_MISSING: there is none. */
enum gz_err robot_task_find_with_expired_lease(struct db *db, int64_t now_ms,
                                               struct robot_task *out);

typedef enum gz_err (*robot_task_visitor)(void *ctx, const struct robot_task *t);
/* Visits up to max tasks that are waiting or running or have ended since since_ms, newest first. */
enum gz_err robot_task_list_active_or_recent(struct db *db, int64_t since_ms, size_t max,
                                             robot_task_visitor visit, void *ctx);
enum gz_err robot_task_list_of_group(struct db *db, int64_t task_group_id, robot_task_visitor visit,
                                     void *ctx);
enum gz_err robot_task_list_of_loan(struct db *db, int64_t matter_id, robot_task_visitor visit,
                                    void *ctx);
/* How many robot tasks of one script are ready to start, and how many are running. */
struct robot_task_backlog {
    uint64_t waiting, running;
};
enum gz_err robot_task_count_backlog(struct db *db, struct bytes script_name, int64_t now_ms,
                                     struct robot_task_backlog *out);
/* Counts of the robot tasks that ended in a period: all of them, and those that stopped unfinished
 * and need a person's help. */
struct ended_and_stopped_robot_task_counts {
    uint64_t ended, stopped;
};
enum gz_err robot_task_count_ended(struct db *db, int64_t since_ms,
                                   struct ended_and_stopped_robot_task_counts *out);
