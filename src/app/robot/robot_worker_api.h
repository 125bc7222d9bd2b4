/* The calls that a robot makes to the bank while it works. Each call that writes is one
 * transaction. */
#pragma once
#include "app/robot/robot_task_control.h"

/* A robot's claim on a task. Once the task is leased again, the former holder can change nothing,
 * even if both robots have the same name. */
struct robot_lease {
    struct bytes robot;
    /* The task's ID and the lease's number, as robot_worker_lease_task returned them. */
    int64_t      task, lease;
};

/* Leases the next task that this robot can do now. *answer is {"task": {"id", "lease", "flow",
 * "parameters", "saved"}, "account": {…}, "papers": [file number]}, or {} if there is none.
 * `robot` is the robot's name, and `browser` names one of its browsers, such as "r1/2". A browser
 * keeps its login account as long as it works in the same system. */
enum gz_err robot_worker_lease_task(const struct robot_task_context *o, struct bytes robot,
                                    struct bytes browser, struct time now, json_t **answer);
/* Renews a robot's lease on its task. `steps` lists the steps since the last call, or is NULL.
 * *should_continue is false if the robot must stop or the task was given to another robot. */
enum gz_err robot_worker_heartbeat(const struct robot_task_context *o, const struct robot_lease *l,
                                   const json_t *steps, struct time now, bool *should_continue);
/* Fetches one of the documents that the task submits. They are fetched singly, because a filing may
 * total 200 MB. */
enum gz_err robot_worker_fetch_document(const struct robot_task_context *o,
                                        const struct robot_lease *l, int64_t number,
                                        struct buf *name, struct buf *content);
/* Durably stores the state from which another robot would resume the task. */
enum gz_err robot_worker_save_resume_point(const struct robot_task_context *o,
                                           const struct robot_lease *l, const json_t *resume_state,
                                           struct time now);
/* Stores a screenshot or a downloaded file. */
enum gz_err robot_worker_store_file(const struct robot_task_context *o, const struct robot_lease *l,
                                    enum robot_file_kind kind, struct bytes name,
                                    struct bytes content, struct time now, int64_t *number);
enum gz_err robot_worker_ask_person(const struct robot_task_context *o, const struct robot_lease *l,
                                    struct bytes text, struct bytes picture, struct time now,
                                    int64_t *number);
/* Returns a person's answer to a question that a robot asked. GZ_BUSY: nobody has answered yet. */
enum gz_err robot_worker_poll_human_answer(const struct robot_task_context *o, int64_t question_id,
                                           struct buf *answer);

/* Stores how a robot's run of a task ended. outcome["outcome"] is "done", "stopped", "later"
 * (postponed), "missing" (a web page lacked an expected element) or "broken" (the browser is gone,
 * and another robot resumes the task). Its other keys are "why", "line", "minutes", "result" and
 * "saved". */
enum gz_err robot_worker_finish_task_run(const struct robot_task_context *o,
                                         const struct robot_lease *l, const json_t *outcome,
                                         struct time now);

/* Decrypts a stored screenshot or file. GZ_MISSING: it does not exist. */
enum gz_err robot_file_decrypt(const struct robot_task_context *o, int64_t id, struct buf *name,
                               struct buf *content);
/* Returns a task's steps in order: [{"at", "line", "verb", "what", "end", "why", "ms"}]. */
enum gz_err robot_load_executed_steps(const struct robot_task_context *o,
                                      const struct robot_task *t, json_t **steps);
