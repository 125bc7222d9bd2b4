/* Shared by the recorder's files alone. */
#pragma once
#include <string.h>

#include "host/json_value.h"
#include "robot/recorder.h"

#define RECORDER_PAPERS "材料"

struct recorder {
    const json_t     *values;
    enum flow_purpose purpose;
    json_t           *models; /* flow_model.h */
    /* As flow_writer.h has them, with what is known of them besides in members that begin with @:
     * what the acts say (recorder.h), of fields by their names; @remark, that the site answered a
     * click with a dialogue or in red. A step of @begin alone goes back to where the flow begins.
     */
    json_t           *login, *steps;
    json_t           *once;    /* steps that are needed once for a session, behind the log-in */
    size_t            attempt; /* where in login the present attempt begins */
    bool              is_attempting, is_elsewhere;
    bool    is_searching; /* typed since the last click: what stands there is not looked at */
    bool    has_worked;   /* clicked or typed since the log-in: its first page is gone */
    json_t *view;         /* what can be read now */
    char   *reason;       /* for which masked values were shown; NULL: none were */
    json_t *papers;
    json_t *outside, *signs; /* the text of the sign-in page, and words of the page behind it */
    /* Sets of words about a session's end: just heard, on pages on which work went on, and after
     * which somebody had to sign in. */
    json_t *heard, *ordinary, *lost;
};

static inline bool step_has(const json_t *step, const char *member)
{
    return json_object_get(step, member) != NULL;
}

static inline json_t *last_of(const json_t *steps)
{
    return json_array_get(steps, json_array_size(steps) - 1);
}

static inline bool is_click(const json_t *step)
{
    return step_has(step, "点击") || step_has(step, "读完");
}

static inline bool is_gain(const json_t *step)
{
    return step_has(step, "存为") || step_has(step, "上传");
}

static inline bool is_return(const json_t *step)
{
    return flow_word_is_in("返回 关闭 收起", json_member_str(step, "点击")) ||
           step_has(step, "关闭窗口") || step_has(step, "后退");
}

static inline enum gz_err add_step(json_t *steps, json_t *step)
{
    if (step == NULL) return GZ_MEMORY;
    return json_append(steps, step);
}

static inline void cut_steps(json_t *steps, size_t n)
{
    while (json_array_size(steps) > n) json_array_remove(steps, n);
}

/* --- recorder_reading.c --- */
/* What was looked at until now becomes steps that read it, once each. */
enum gz_err   recorder_keep_view(struct recorder *r);
/* base, else base2, …: the first that no result has. A new reference. */
json_t       *recorder_name_result(const struct recorder *r, const char *base);
/* What the bank's flows read once for a session, the list of codes, goes to r->once. */
void          recorder_set_apart_once(struct recorder *r);
/* The bank's reading that a step stands for; NULL: none. */
const json_t *recorder_model_of(const struct recorder *r, const json_t *step);

/* --- recorder_session.c --- */
enum gz_err recorder_take_signs(struct recorder *r, const json_t *act);
enum gz_err recorder_take_lost(struct recorder *r, const json_t *act);
/* Of each click and each field: what they show about being signed in. */
void        recorder_note_session(struct recorder *r, const json_t *act);
const char *recorder_sign(const struct recorder *r); /* of being signed in; NULL: none was seen */
/* New references, as the flow has them. */
json_t     *recorder_lost_words(const struct recorder *r);
json_t     *recorder_log_in_steps(const struct recorder *r);

/* --- recorder_flow.c, recorder_customers.c; new references --- */
/* Steps from..to as the flow has them. begin: as that of struct recorder_head. */
json_t *recorder_written_steps(const json_t *steps, size_t from, size_t to, const char *begin);
/* The steps of a flow that reads. Where a customer's file was read, it is read of each in the list.
 */
json_t *recorder_reading_steps(const struct recorder *r, const char *begin);
json_t *recorder_results(const struct recorder *r);
