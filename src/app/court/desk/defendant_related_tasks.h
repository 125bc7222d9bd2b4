/* Lists the court staff's tasks that concern defendants, such as serving the complaint. Each suit's
 * rows are cached, so a list decrypts only the suits that have changed. */
#pragma once
#include "app/court/court_staff_context.h"
#include "store/court/filing_list_index.h"

/* The three lists of staff tasks that concern defendants. The schemas of their rows are in
 * data/api/pages/court/. */
enum defendant_task_category {
    TASK_LIST_SERVICES,  /* Complaints that a clerk must serve on a defendant. */
    TASK_LIST_DOCUMENTS, /* Defendants' documents to forward, and their agents to approve. */
    /* Defendants' requests that a judge must decide. */
    TASK_LIST_RULINGS,
};
/* Sets *out to a new {"total", "rows"} for the user's court, with at most `max` rows, the earliest
 * deadline first. */
enum gz_err defendant_tasks_list(const struct court_staff_context *d,
                                 enum defendant_task_category list, size_t max, json_t **out);
/* Builds and caches in advance the task rows that concern an accepted suit's defendants. If that
 * needs the case, it stays loaded in *c for the caller. */
struct case_with_defendants;
enum gz_err defendant_tasks_precache(const struct court_staff_context *d,
                                     const struct filing_list_row     *r,
                                     struct case_with_defendants      *c);

typedef enum gz_err (*overdue_work_visitor)(void *ctx, int64_t suit_id,
                                            enum defendant_task_category list, int64_t due_day);
/* Visits each suit of a court in which work is overdue, with its earliest deadline. */
enum gz_err defendant_tasks_visit_overdue(const struct court_staff_context *d, struct bytes court,
                                          overdue_work_visitor visit, void *ctx);
