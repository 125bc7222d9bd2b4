/* Creates and controls the tasks of RPA robots. Robots are separate processes (`guzheng robot`)
 * that may end at any moment, and their unfinished tasks go to another robot. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "base/time.h"
#include "robot/flow_library.h"
#include "store/evidence/event.h"
#include "store/people/user_account.h"
#include "store/robot/robot_task_trace.h"
#include "store/robot/robot_task.h"

struct loan_access_checker;
/* The context of the robot functions. Only one thread may use it at a time. */
struct robot_task_context {
    const struct bank         *bank;
    /* The current request's database connection. It is NULL in the shared template that each
     * request copies. */
    struct db                 *db;
    const struct flow_library *scripts;
    void                      *ctx;
    void (*on_task_ended)(void *ctx); /* Called when a task has ended and its results are ready. */
    /* An optional callback that sets *refused to the reason if robots may not collect this loan's
     * data now. */
    enum gz_err (*check_may_collect)(const struct robot_task_context *o, int64_t matter_id,
                                     const char **refused);
    /* An optional callback, called outside a transaction before a filing task starts. If the filing
     * may not leave the bank yet, it sets *again_ms to the time of the next try, and fills *why. */
    enum gz_err (*check_may_file)(const struct robot_task_context *o, int64_t task_id,
                                  int64_t *again_ms, struct buf *why);
    /* The loans that the asking person reaches; NULL for robots and jobs. To that person, the tasks
     * and questions of other loans do not exist. */
    struct loan_access_checker *access;
};
bool        robot_loan_is_in_scope(const struct robot_task_context *o, int64_t matter_id);
/* Loads a task. GZ_MISSING: it does not exist, or is out of scope. */
enum gz_err robot_task_get_in_scope(const struct robot_task_context *o, int64_t id,
                                    struct robot_task *out);
/* Also notes its loan in the audit log. Use this for a task that a person opens or acts on. */
enum gz_err robot_task_open(const struct robot_task_context *o, int64_t id, struct robot_task *out);

enum { ROBOT_LEASE_MS = 90 * 1000, ROBOT_TRIES_MAX = 6 };

/* Decrypts a task's JSON: {"contract_no", "parameters", "saved", "result", "why", "line"}, and
 * "party_numbers" if its flow searches by the borrower (borrower_search.h). */
enum gz_err robot_task_decrypt(const struct robot_task_context *o, const struct robot_task *t,
                               json_t **task_json);
/* Encrypts the task's JSON into t->encrypted_data, replacing its previous content. */
enum gz_err robot_task_encrypt(const struct robot_task_context *o, const json_t *task_json,
                               struct robot_task *t);

/* A request to run several robot scripts (`flows`) for one loan, as one task per script. Every
 * script gets `parameters`, which the caller owns. requester_id is the user who asked, or 0 for the
 * system. Queue the request inside a database transaction. */
struct robot_task_request {
    int64_t       matter_id, requester_id;
    struct bytes  contract_no;
    size_t        flows_n;
    const char  **flows;
    const json_t *parameters;
    /* The login name that the robot must use in the target system. NULL: any. */
    const char   *login;
    /* The earliest time at which the tasks may start, in Unix milliseconds. 0: at once. */
    int64_t       earliest_start_ms;
};
enum gz_err robot_queue_requested_tasks(const struct robot_task_context *o,
                                        const struct robot_task_request *request, struct time now,
                                        int64_t *task_group_id);

/* Finds the loan with this contract number from any source system. GZ_MISSING: there is none. */
enum gz_err robot_find_loan_by_contract_no(const struct robot_task_context *o,
                                           struct bytes contract_no, int64_t *matter_id);
/* The input of robot_queue_data_collection: the contract numbers of the loans whose data robots are
 * to collect, and when to start. start_time is a Beijing time such as "20:00", or empty for now.
 * Tasks already queued for a later time start then too. Invalid input gives GZ_MALFORMED. The
 * answer is {"asked": count, "begins": start time or "", "refused": [{"contract_no", "why"}]}. */
struct data_collection_request {
    const json_t *contracts;
    struct bytes  start_time;
};
enum gz_err robot_queue_data_collection(const struct robot_task_context      *o,
                                        const struct account                 *by,
                                        const struct data_collection_request *request,
                                        struct time now, json_t **answer);
/* robot_format_start_time formats a start time for users, such as "明天 18:00 起执行" (runs from
 * 18:00 tomorrow). from_ms must be within the next 24 hours. */
enum { ROBOT_BEGINS_SIZE = 40 };
const char *robot_format_start_time(int64_t from_ms, struct time now, char out[ROBOT_BEGINS_SIZE]);
/* Cancels a task, at once or at its next step. GZ_MISSING: the task has ended or does not exist. */
enum gz_err robot_cancel_task(const struct robot_task_context *o, const struct account *by,
                              int64_t task, struct time now);
/* Restarts a task from its last safe point (saved resume point), after a person has fixed the cause
 * of its stop. */
enum gz_err robot_restart_task(const struct robot_task_context *o, const struct account *by,
                               int64_t task, struct time now);
/* Stores a person's answer to a robot's question. GZ_MISSING: someone else answered first. */
enum gz_err robot_store_human_answer(const struct robot_task_context *o, const struct account *by,
                                     int64_t question_id, struct bytes answer, struct time now);
