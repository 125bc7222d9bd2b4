/* The trace of a robot task: its steps, screenshots, files and questions to staff. The caller
 * encrypts all loan data. */
#pragma once
#include "store/db/db.h"

enum robot_file_kind { ROBOT_SCREENSHOT = 1, ROBOT_DOWNLOAD = 2, ROBOT_UPLOAD = 3 };

typedef enum gz_err (*robot_step_visitor)(void *ctx, struct bytes sealed);
enum gz_err robot_trace_add_step(struct db *db, int64_t task_id, struct bytes encrypted_step);
enum gz_err robot_trace_visit_steps(struct db *db, int64_t task_id, robot_step_visitor visit,
                                    void *ctx);

struct robot_task_file {
    int64_t              id, task_id, at_ms;
    enum robot_file_kind kind;
    /* The file's name and content. Both are encrypted, and valid only during the visit. */
    struct bytes         encrypted_name, encrypted_content;
};
/* Stores a file of a robot task, and sets f->id. */
enum gz_err robot_file_add(struct db *db, struct robot_task_file *f);
/* robot_file_list_ids visits the IDs of a task's files of one kind, oldest first. */
typedef enum gz_err (*robot_file_id_visitor)(void *ctx, int64_t id);
enum gz_err robot_file_list_ids(struct db *db, int64_t task_id, enum robot_file_kind kind,
                                robot_file_id_visitor visit, void *ctx);
/* robot_file_visit_by_id visits the file with this ID. GZ_MISSING: there is none. */
typedef enum gz_err (*robot_file_visitor)(void *ctx, const struct robot_task_file *f);
enum gz_err robot_file_visit_by_id(struct db *db, int64_t id, robot_file_visitor visit, void *ctx);
/* Returns the ID of a task's newest screenshot, or 0 if there is none. */
enum gz_err robot_newest_screenshot_id(struct db *db, int64_t task_id, int64_t *id);
/* Deletes a finished task's files of one kind, once they are stored elsewhere. */
enum gz_err robot_files_remove_of_task(struct db *db, int64_t task_id, enum robot_file_kind kind);

/* robot_file_delete_old deletes the files of tasks that ended before before_ms, and
 * robot_task_delete_old deletes the tasks too. Both remove at most max rows, set *removed and
 * require a transaction. */
enum gz_err robot_file_delete_old(struct db *db, int64_t before_ms, size_t max, uint64_t *removed);
enum gz_err robot_task_delete_old(struct db *db, int64_t ended_before_ms, size_t max,
                                  uint64_t *removed);

enum { ROBOT_ANSWER_MAX = 200 };
struct robot_question_to_staff {
    int64_t      id, task_id, at_ms;
    /* The question and its picture, such as a captcha. They hold no personal data, so they are not
     * encrypted. */
    struct bytes text, picture;
    bool         is_answered;
    struct bytes answer;
};
/* Stores a robot's question to staff, and sets q->id. */
enum gz_err robot_question_add(struct db *db, struct robot_question_to_staff *q);
typedef enum gz_err (*robot_question_visitor)(void *ctx, const struct robot_question_to_staff *q);
enum gz_err robot_question_visit_by_id(struct db *db, int64_t id, robot_question_visitor visit,
                                       void *ctx);
/* Visits the pending questions, oldest first: those that are unanswered and are their running
 * task's latest. */
enum gz_err robot_question_list_pending(struct db *db, robot_question_visitor visit, void *ctx);
/* Stores a person's answer to a robot's question. GZ_MISSING: the question is no longer pending. */
enum gz_err robot_question_store_answer(struct db *db, int64_t id, struct bytes answer,
                                        int64_t account_id, int64_t now_ms);
