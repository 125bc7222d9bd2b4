/* The data that RPA robots have collected about each loan. Several robot tasks are requested
 * together. Their results are combined and stored here once all have ended, and again if one is
 * rerun. */
#pragma once
#include "store/db/db.h"

struct loan_data_collected_by_robots {
    int64_t    matter_id;
    /* Identifies the newest group of tasks that were requested together for the loan. */
    int64_t    task_group_id;
    /* The end time of the newest robot task whose results are stored here. 0 if there are no
     * results. */
    int64_t    results_until_ms;
    struct buf encrypted_results; /* The encrypted results (app/record/robot_collected_data.h). */
};
void loan_data_collected_by_robots_fini(
    struct loan_data_collected_by_robots *c); /* Use with DEFER. */

/* Stores the ID of the group of robot tasks that was just requested for the loan. Results from
 * earlier tasks are kept. Requires a transaction. */
enum gz_err mark_robot_tasks_requested_for_loan(struct db *db, int64_t matter_id,
                                                int64_t task_group_id);
/* Replaces the data collected about a loan, unless a newer group of tasks than c->task_group_id was
 * requested meanwhile. Requires a transaction. */
enum gz_err loan_data_collected_by_robots_set(struct db                                  *db,
                                              const struct loan_data_collected_by_robots *c);
/* Reads the data that robots have collected about a loan. GZ_MISSING: none was ever requested. */
enum gz_err loan_data_collected_by_robots_get(struct db *db, int64_t matter_id,
                                              struct loan_data_collected_by_robots *out);
/* Returns the collected data of a loan whose robot tasks have all finished, but whose newest
 * results are not included yet. *ended_ms is when the last task ended. GZ_MISSING: there is no such
 * loan. */
enum gz_err next_loan_with_new_robot_results(struct db                            *db,
                                             struct loan_data_collected_by_robots *out,
                                             int64_t                              *ended_ms);
/* Reports whether any of the tasks that were requested together as this group is still waiting or
 * running. */
enum gz_err robot_task_group_is_unfinished(struct db *db, int64_t task_group_id, bool *out);
