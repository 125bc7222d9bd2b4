/* The internals of the flow recorder, which turns a person's work in a browser into a robot flow.
 * Only the recorder's own source files may include this header. */
#pragma once
#include <string.h>

#include "host/json_type_conversions.h"
#include "robot/flow_recorder.h"

#define RECORDER_PAPERS "材料"

struct flow_recorder {
    const json_t     *parameter_values;
    enum flow_purpose purpose;
    /* Descriptions of the built-in robot scripts, which define the data that the bank needs. */
    json_t           *built_in_flows;
    /* The recorded login steps and main steps, as JSON. Keys that begin with @ are the recorder's
     * own notes and are not written to the robot's script. For example, @remark means that the site
     * answered a click with a dialog or red text, and a step with only @begin returns to the
     * starting page. */
    json_t           *login, *steps;
    json_t           *per_session_steps; /* Steps that run once per session, after the login. */
    /* The index of the login step at which the current login attempt begins. */
    size_t            login_attempt_start;
    bool              is_in_login_attempt, is_in_other_window;
    /* True if the person has typed or selected a row since the last click. The current page is then
     * taken for a search page, and no step that reads it is recorded. */
    bool              is_searching;
    bool              has_acted_since_login; /* The person has clicked or typed since the login. */
    /* The fields and tables that could be read from the page that the person is viewing. */
    json_t           *visible_data;
    char             *unmask_reason; /* The reason given for revealing masked values, or NULL. */
    json_t           *upload_files;
    json_t *dropped_actions; /* What the person did and no step says, each as a short text. */
    json_t *dropped_click;   /* The last action as a click step if it was dropped, else NULL. */
    json_t *sign_in_page_text,
        /* The login page's text, and the labels seen after a successful login. */
        *signed_in_labels;
    /* Page texts that may mean that the login has expired. A text is pending when first seen. It
     * becomes harmless if the person keeps working, or confirmed if the person logs in again. */
    json_t *pending_expiry_texts, *harmless_expiry_texts, *confirmed_expiry_texts;
};

static inline bool recorded_step_has_key(const json_t *step, const char *member)
{
    return json_object_get(step, member) != NULL;
}

static inline json_t *last_recorded_step(const json_t *steps)
{
    return json_array_get(steps, json_array_size(steps) - 1);
}

static inline bool is_click(const json_t *step)
{
    return recorded_step_has_key(step, "点击") || recorded_step_has_key(step, "读完");
}

static inline bool is_read_or_upload(const json_t *step)
{
    return recorded_step_has_key(step, "存为") || recorded_step_has_key(step, "上传");
}

static inline bool is_back_or_close_step(const json_t *step)
{
    return space_separated_list_contains("返回 关闭 收起", json_member_str(step, "点击")) ||
           recorded_step_has_key(step, "关闭窗口") || recorded_step_has_key(step, "后退");
}

static inline enum gz_err add_step(json_t *steps, json_t *step)
{
    if (step == NULL) return GZ_MEMORY;
    return json_append(steps, step);
}

static inline void truncate_recorded_steps(json_t *steps, size_t n)
{
    while (json_array_size(steps) > n) json_array_remove(steps, n);
}

/* --- Turning viewed data into read steps (recorder_read_steps.c) ------------------------------ */
/* Turns the data that the person has been viewing into read steps, without duplicates. */
enum gz_err   recorder_add_steps_for_viewed_data(struct flow_recorder *r);
/* Returns the first unused result name of base, base2, base3 and so on, as a new reference. */
json_t       *recorder_unique_output_name(const struct flow_recorder *r, const char *base);
/* Separates the recorded steps that are needed only once per login, such as reading the website's
 * list of codes and their meanings. */
void          recorder_extract_once_per_login_steps(struct flow_recorder *r);
/* Returns the step that reads the same data as `step` in the robot scripts shipped with the
 * product, or NULL. */
const json_t *recorder_find_matching_built_in_step(const struct flow_recorder *r,
                                                   const json_t               *step);

/* Turns the click that has brought a file into a download step (recorder_download_steps.c). */
enum gz_err recorder_add_download(struct flow_recorder *r, const json_t *act);

/* --- Recording the login and expired sessions (recorder_login_steps.c) ------------------------ */
enum gz_err recorder_store_login_success_texts(struct flow_recorder *r, const json_t *act);
enum gz_err recorder_store_session_timeout_message(struct flow_recorder *r, const json_t *act);
/* Decides whether recently seen phrases really meant an expired session, which they do only if a
 * login follows. Call this for each click and each typed field. */
void        recorder_classify_session_timeout_messages(struct flow_recorder *r, const json_t *act);
/* The text that shows a successful login, or NULL. */
const char *recorder_login_success_text(const struct flow_recorder *r);
/* recorder_session_expiry_phrases returns the phrases that show an expired session, and
 * recorder_build_login_steps returns the login steps. Both return new references. */
json_t     *recorder_session_expiry_phrases(const struct flow_recorder *r);
json_t     *recorder_build_login_steps(const struct flow_recorder *r);

/* --- Generating the flow's steps and outputs; all return new references ----------------------- */
/* Converts the recorded steps in the range [from, to) into steps of a robot script. `start_url` is
 * the page that the script opens first, or NULL. */
json_t *recorder_convert_to_flow_steps(const json_t *steps, size_t from, size_t to,
                                       const char *start_url);
/* Returns the steps of a flow that collects data. If the person opened one customer's details from
 * a list, the steps loop over all customers in that list. */
json_t *recorder_build_data_collection_steps(const struct flow_recorder *r, const char *start_url);
json_t *recorder_output_variable_names(const struct flow_recorder *r);
