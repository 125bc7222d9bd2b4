/* The data that RPA robots have collected about each loan. Several robot tasks are requested
 * together. Their results are combined and stored here once all have ended, and again if one is
 * rerun. */
#pragma once
#include "store/db/db.h"

struct robot_loan_data {
    int64_t    matter_id;
    /* Identifies the newest group of tasks that were requested together for the loan. */
    int64_t    task_group_id;
    /* The end time of the newest robot task whose results are stored here. 0 if there are no
     * results. */
    int64_t    results_until_ms;
    struct buf encrypted_results; /* The encrypted results (app/record/robot_collected_data.h). */
};
void robot_loan_data_fini(struct robot_loan_data *c); /* Use with DEFER. */

/* Records that a new group of robot tasks was requested for the loan, and keeps the previous
 * results. Requires a transaction. */
enum gz_err robot_loan_data_mark_tasks_requested(struct db *db, int64_t matter_id,
                                                 int64_t task_group_id);
/* Replaces the data collected about a loan, unless a newer group of tasks than c->task_group_id was
 * requested meanwhile. Requires a transaction. */
enum gz_err robot_loan_data_set(struct db *db, const struct robot_loan_data *c);
/* Reads the data that robots have collected about a loan. GZ_MISSING: none was ever requested. */
enum gz_err robot_loan_data_get(struct db *db, int64_t matter_id, struct robot_loan_data *out);
/* Returns the collected data of a loan whose robot tasks have all finished, but whose newest
 * results are not included yet. *ended_ms is when the last task ended. GZ_MISSING: there is no such
 * loan. */
enum gz_err robot_loan_data_next_with_new_results(struct db *db, struct robot_loan_data *out,
                                                  int64_t *ended_ms);
/* Reports whether any of the tasks that were requested together as this group is still waiting or
 * running. */
enum gz_err robot_task_group_is_unfinished(struct db *db, int64_t task_group_id, bool *out);
