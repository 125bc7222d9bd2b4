/* Builds the Today page for one person: to-do items, a two-week calendar, running background work
 * and recent events (data/api/pages/bank/today.json). */
#pragma once
#include "api/litigation/lists/dashboard_todo_rows.h"
#include "api/litigation/suit_list_page.h"
#include "api/robot_pending_work_counts.h"

/* The inputs for building the Today dashboard, apart from the to-do list. */
struct dashboard_inputs {
    const struct litigation_pages_context *page;
    const struct permission_request       *permit;
    struct todo_display_options            view;
    struct robot_pending_work_counts       robots;
};
/* Builds the Today dashboard, except for the progress of background jobs. The to-do list `l` is
 * modified, so pass a freshly read one. */
enum gz_err dashboard_build_json(const struct dashboard_inputs *from, struct todo_list *l,
                                 json_t **out);

/* The Today page's progress figures, which change many times a second while batch files are read.
 * They are added to the cached page afterwards, so that they never cause a rebuild. */
struct dashboard_job_progress {
    struct recent_record_counts records;
    /* The number of loans not yet checked for whether the bank can sue. */
    size_t                      loans_to_screen;
};
void dashboard_add_background_job_progress(const struct dashboard_job_progress *p, json_t *answer);
/* Moves the fast-changing progress fields (see dashboard_add_background_job_progress) out of
 * `answer` into a new object. Returns NULL if out of memory. */
json_t *dashboard_extract_job_progress_fields(json_t *answer);
/* Returns yesterday's 0:00 in Beijing as Unix seconds. The page counts recent events from then. */
int64_t dashboard_recent_events_start_s(struct date today);
