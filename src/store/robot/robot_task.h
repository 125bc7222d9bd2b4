/* What robots are to do: one flow for one loan each. Parameters, results and reasons are sealed
 * under the loan's key by the caller. */
#pragma once
#include "store/db/db.h"

/* X(name, number, word, 中文). Numbers are stored: only add. */
#define ROBOT_STATES(X)                                                                            \
    X(ROBOT_WAITING, 1, "waiting", "排队")                                                         \
    X(ROBOT_RUNNING, 2, "running", "进行中")                                                       \
    X(ROBOT_DONE, 3, "done", "完成")                                                               \
    X(ROBOT_STOPPED, 4, "stopped", "要人处理")                                                     \
    X(ROBOT_CANCELLED, 5, "cancelled", "已取消")                                                   \
    X(ROBOT_STOPPING, 6, "stopping", "正在停下")                                                   \
    X(ROBOT_VOID, 7, "void", "作废") /* another task has taken its place: it never goes on */

enum robot_state {
#define ROBOT_STATE_ENUM(name, number, word, label) name = number,
    ROBOT_STATES(ROBOT_STATE_ENUM)
#undef ROBOT_STATE_ENUM
};
const char *robot_state_name(enum robot_state s);  /* "waiting" */
const char *robot_state_label(enum robot_state s); /* 排队 */

enum { ROBOT_FLOW_MAX = 64, ROBOT_NAME_MAX = 64 };

struct robot_task {
    int64_t          id, matter_id;
    int64_t          round; /* 0: its own id, the first of those that belong together */
    char             flow[ROBOT_FLOW_MAX + 1]; /* file name without .yaml */
    enum robot_state state;
    uint64_t         tries;
    int64_t          not_before_ms, created_ms, begun_ms, ended_ms, lease_ms;
    char             robot[ROBOT_NAME_MAX + 1]; /* that has or had it; "" none yet */
    char             login[ROBOT_NAME_MAX + 1]; /* the other system's account for it; "" any */
    int64_t          account_id;                /* 0: the bank itself */
    struct buf       sealed;
};
void robot_task_fini(struct robot_task *t); /* for DEFER */

/* In a transaction; id and round are filled. */
enum gz_err robot_task_add(struct db *db, struct robot_task *t);
/* In a transaction: all but id, matter, round, flow and who asked. */
enum gz_err robot_task_set(struct db *db, const struct robot_task *t);
enum gz_err robot_task_get(struct db *db, int64_t id, struct robot_task *out); /* GZ_MISSING */
/* In a transaction: of this loan those that have not begun and wait for a later time come up at
 * this one. *n: how many. */
enum gz_err robot_task_hasten(struct db *db, int64_t matter_id, int64_t not_before_ms, uint64_t *n);
/* The first of this flow that may begin now, in a browser that can have its account. GZ_MISSING. */
struct robot_task_wish {
    struct bytes flow, system, browser;
    bool         takes_any; /* account: else a task that has one waits for that */
};
enum gz_err robot_task_next(struct db *db, const struct robot_task_wish *wish, int64_t now_ms,
                            struct robot_task *out);
/* This robot works no more on what it did of this flow with this account: its lease is over. */
enum gz_err robot_task_leave(struct db *db, struct bytes flow, struct bytes robot,
                             struct bytes login);
/* One whose robot has not been heard of since its lease ended. GZ_MISSING. */
enum gz_err robot_task_lost(struct db *db, int64_t now_ms, struct robot_task *out);

typedef enum gz_err (*robot_task_visitor)(void *ctx, const struct robot_task *t);
/* Those that wait or run, and those that ended since; newest first, at most max. */
enum gz_err robot_task_list(struct db *db, int64_t since_ms, size_t max, robot_task_visitor visit,
                            void *ctx);
enum gz_err robot_task_list_round(struct db *db, int64_t round, robot_task_visitor visit,
                                  void *ctx);
enum gz_err robot_task_list_matter(struct db *db, int64_t matter_id, robot_task_visitor visit,
                                   void *ctx);
/* How many of this flow may begin now, and how many run. */
struct robot_demand {
    uint64_t waiting, running;
};
enum gz_err robot_task_demand(struct db *db, struct bytes flow, int64_t now_ms,
                              struct robot_demand *out);
/* How many have ended since then, done or stopped, and how many of these have stopped. */
struct robot_endings {
    uint64_t ended, stopped;
};
enum gz_err robot_task_count_ended(struct db *db, int64_t since_ms, struct robot_endings *out);
