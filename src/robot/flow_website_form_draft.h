/* Implements the robot steps that remember, reopen and empty the draft that a website saves of a
 * multi-page form. The draft is remembered as JSON: "marks" is the website's number for the draft,
 * "labels" lists the labels on its first page, and "names" lists all fields ever filled in. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Remembers the draft number and the filled-in fields of a form that the website has saved as a
 * draft. This step must come after the step 找草稿 (find draft). *answer is true if the number or
 * fields changed; the caller must then save the robot's state. */
enum gz_err flow_draft_remember_form_contents(struct flow_runner *p, const struct flow_action *a,
                                              json_t **answer, struct buf *why);
/* Reopens the form draft that this run has left on the website. *answer is true if the draft is now
 * open at its first page, and false if the website has no such draft. */
enum gz_err flow_draft_reopen_on_website(struct flow_runner *p, const struct flow_action *a,
                                         json_t **answer, struct buf *why);
/* Deletes all rows from the page's lists, such as defendants and files. */
enum gz_err flow_empty_all_lists_in_web_form(struct flow_runner *p, const struct flow_action *a,
                                             json_t **answer, struct buf *why);
/* Clears outdated fields in a form draft that is saved on a website. Each field that an earlier
 * attempt filled in, but the current step does not, is appended to `fields` with an empty value. */
enum gz_err flow_draft_clear_obsolete_fields(const struct flow_runner *p,
                                             const struct flow_action *a, json_t *fields);
