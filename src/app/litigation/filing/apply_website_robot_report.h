/* Applies what RPA robots report from a court's website to the filings that they handle. What the
 * website shows is converted to the status format of the courts' API. All functions use the
 * caller's transaction. */
#pragma once
#include <jansson.h>

#include "base/date.h"
#include "base/time.h"
#include "store/litigation/filing.h"
#include "store/litigation/website_filing.h"
#include "store/robot/robot_task.h"

/* A change in the state of an RPA robot's task on a court's website. `report` is what the robot has
 * reported about the task (robot_task_control.h), and poll_interval_ms is the interval for polling
 * the website. */
struct website_robot_task_report {
    const struct robot_task *task;
    const json_t            *report;
    struct time              now;
    int64_t                  poll_interval_ms;
};
enum gz_err website_robot_report_apply(struct db                              *db,
                                       const struct website_robot_task_report *update,
                                       struct website_filing_row              *s);

/* Cancels the robot's task for a website filing if no robot has begun it, so that the filing can be
 * changed or dropped. */
enum gz_err website_robot_task_cancel_if_waiting(struct db *db, struct filing *f, struct time now);
/* Permanently cancels the robot's task for a website filing, because the filing was dropped or its
 * documents were replaced. A finished task is left unchanged. */
enum gz_err website_robot_task_discard(struct db *db, int64_t filing_id, struct time now);
/* Records that the court fee is paid, which websites do not report. GZ_MISSING: the filing was not
 * made through a website, or has no fee. */
enum gz_err website_filing_mark_fee_paid(struct db *db, int64_t filing_id, struct time now);
/* Marks a suit filed through a court's website as withdrawn or deemed withdrawn, as `state` says.
 * Websites do not report this ruling themselves. GZ_MISSING: the suit was not filed through a
 * website, or already has that state. */
enum gz_err website_filing_mark_withdrawn(struct db *db, int64_t filing_id, const char *state,
                                          struct time now);

/* Finds the first date with a year in a court clerk's remark, as in "请于2026年12月27日前补正"
 * (supplement by 27 December 2026). */
bool find_date_in_clerk_remark(const char *text, char out[DATE_TEXT_SIZE]);
