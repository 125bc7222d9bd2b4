/* Handles the draft that a website saves of a multi-page form, for the robot steps 记住草稿
 * (remember draft), 找草稿 (find draft) and 清空 (empty lists). The robot remembers the draft as
 * JSON: "marks" is the site's number for it, "labels" lists the labels on its first page, and
 * "names" lists all fields ever filled in. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Remembers the number and the fields of the draft that the website has saved of the form being
 * filled in. *answer is true if that information changed, so that the run's state must be saved. */
enum gz_err flow_draft_remember_form_contents(struct flow_runner *p, const struct flow_action *a,
                                              json_t **answer, struct buf *why);
/* Reopens the form draft that this run has left on the website. *answer is true if the draft is now
 * open at its first page, and false if the website has no such draft. */
enum gz_err flow_draft_reopen_on_website(struct flow_runner *p, const struct flow_action *a,
                                         json_t **answer, struct buf *why);
/* Deletes all rows from the page's lists, such as defendants and files. */
enum gz_err flow_empty_all_lists_in_web_form(struct flow_runner *p, const struct flow_action *a,
                                             json_t **answer, struct buf *why);
/* Appends an empty value to `fields` for each field that an earlier attempt filled in the website's
 * draft, but that this 填表 (fill form) step no longer has. */
enum gz_err flow_draft_clear_obsolete_fields(const struct flow_runner *p,
                                             const struct flow_action *a, json_t *fields);
