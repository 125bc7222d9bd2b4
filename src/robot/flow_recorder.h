/* Turns a person's actions in a browser, as captured by web/robot/record.js, into the text of a
 * robot script (a "flow"). This module does no I/O, so it can be tested without a browser. */
#pragma once
#include <jansson.h>

#include "robot/flow_definition.h"

struct flow_recorder;
/* Creates a recorder, which turns a person's work in a browser into a robot script.
 * `parameter_values` maps the script's parameters to the sample values used in this recording; the
 * recorder keeps a reference. `purpose` says whether the script files a suit or collects data. A
 * recorded filing script stops before the final submission. */
enum gz_err flow_recorder_new(const json_t *parameter_values, enum flow_purpose purpose,
                              struct flow_recorder **out);
void        flow_recorder_free(
    struct flow_recorder **r); /* Destructor, for scope-exit cleanup with DEFER. */

/* Takes one action {"act","first",…}; "first" means that it happened in the first window.
 * - click {"name","near","over","login","text","agrees","isNotice","isReason","known","heads",
 *   "list"}. "over": the menus hovered over on the way. "text": the sign-in page's text.
 *   "known": the dictionary names that match the label. "heads": the headers of the table
 *   clicked in. "list": {"as","isOnName"} if that table lists customers. "submits" and
 *   "changes" are set if the label suggests submitting or changing data.
 * - fill {"name","value","login"}. "from": other parameters that have the same value.
 * - tick {"near","isOnly","heads"}, captcha {"name"}, upload {"slot","files"}.
 * - view {"reads":[{"verb","names","must","same","isMasked","heads","model"}]}: see view.js.
 * - signs {"signs":[{"name","words"}]}: texts that could show a successful login.
 * - lost {"words","login"}: the page mentions an expired session.
 * - reveal: a masked value was shown.
 * - download: the previous click downloaded a file.
 * - remark: the site answered the previous click with a dialog or red text.
 * - undone: the previous click only opened a menu, was cancelled, or was rejected by the site
 *   ("isRed": in red text).
 * - picked {"clicks"}: that many previous clicks only chose a field's value.
 * - dropped {"why"}: no step can say what the person did. fault {"why"}: the page script failed.
 * - back: the browser's back button. end: the recording is over.
 * Clicks and fields also carry what distinguishes them from others of the same name: "page" (its
 * path), "kind" (equal in all rows of a table), and "says" and "beside" (the labels of a tab and of
 * its neighbours). */
enum gz_err flow_recorder_add_user_action(struct flow_recorder *r, const json_t *action);

/* Describes the first button or field that the recorded flow uses after login, as a new JSON object
 * {"name","isField","page"}, or returns NULL. */
json_t       *recorder_describe_first_step(const struct flow_recorder *r);
size_t        recorder_step_count(const struct flow_recorder *r); /* The number of steps so far. */
/* Returns how many of the person's actions the flow lacks. */
size_t        recorder_dropped_count(const struct flow_recorder *r);
/* Returns the names of the form fields into which the recorded script types a fixed text rather
 * than a variable. */
json_t       *recorder_fields_with_constant_values(const struct flow_recorder *r);
/* Returns true if the flow uses the parameter with this name. */
bool          recorder_uses_parameter(const struct flow_recorder *r, const char *name);
/* Returns the files that the recorded flow uploads, as {document type: [file name, …]}, or NULL. */
const json_t *recorder_files_to_upload(const struct flow_recorder *r);

struct recorded_flow_header {
    const char *name, *system;
    unsigned    manual_work_minutes;
    const char *start_url; /* The page to open before the first step; NULL if none is needed. */
};
enum gz_err recorder_write_flow_yaml(const struct flow_recorder        *r,
                                     const struct recorded_flow_header *h, struct buf *out);
/* Appends a report for the user, in whole lines: what the flow `f` contains and what still needs
 * review. */
enum gz_err recorder_write_review_report(const struct flow_recorder *r, const struct flow *f,
                                         struct buf *out);
/* Returns true if the recorder had to guess that an unknown page label stands for a field that the
 * bank needs. */
bool        recorder_has_guessed_labels(const struct flow_recorder *r);
/* Returns a new array of the account fields that the login uses, such as 用户 (user) and 密码
 * (password). */
json_t     *recorder_list_login_credential_fields(const struct flow_recorder *r);
