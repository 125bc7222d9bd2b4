#include "api/robot/robot_task_json.h"

#include "app/robot/robot_accounts_and_permissions.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { TASKS_MAX = 2000, DAY_MS = 24 * 3600 * 1000 };

/* Returns why a robot's task has not started, as a new string: its start time is still ahead, or
 * something blocks it. Returns NULL if there is nothing to add to the reason already stored with
 * the task. */
static json_t *waiting_reason_json(const struct robot_task_context *o, const struct flow *f,
                                   const struct robot_task *t, const json_t *text)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct time          now = clock_now();
    char                       begins[ROBOT_BEGINS_SIZE];
    if (f == NULL || t->state != ROBOT_WAITING) return NULL;
    if (t->not_before_ms > time_to_ms(now))
        return t->begun_ms > 0 || json_string_length(json_object_get(text, "why")) > 0
                   ? NULL
                   : json_string(robot_format_start_time(t->not_before_ms, now, begins));
    const char *login = f->purpose == FLOW_COLLECT ? "" : t->external_login;
    if (robot_explain_task_wait(o, f, bytes_str(login), now, &why) != GZ_OK || why.n == 0)
        return NULL;
    return json_stringn((const char *)why.p, why.n);
}

enum gz_err robot_task_json(const struct robot_task_context *o, const struct robot_task *t,
                            json_t **out)
{
    DEFER(json_unref) json_t *text = NULL;
    const struct flow        *f = flow_library_find(o->scripts, t->script_name);
    const enum gz_err         e = robot_task_decrypt(o, t, &text);
    if (e != GZ_OK && e != GZ_ERASED) return e;
    DEFER(json_unref) json_t *waits = waiting_reason_json(o, f, t, text);
    *out = JSON_OBJECT_OF(
        PUT("id", t->id), PUT("round", t->task_group_id), PUT("flow", t->script_name),
        PUT("name", f == NULL ? json_string(t->script_name) : json_of_bytes(f->name)),
        PUT("system", f == NULL ? json_string("") : json_of_bytes(f->system)),
        PUT_OR_NULL("contract_no", json_member_as_const(text, "contract_no")),
        PUT("state", robot_task_state_name(t->state)),
        PUT("label", robot_task_state_label(t->state)), PUT("robot", t->robot),
        PUT("tries", t->tries), PUT("created", json_of_epoch_ms_or_null(t->created_ms)),
        PUT("begun", json_of_epoch_ms_or_null(t->begun_ms)),
        PUT("ended", json_of_epoch_ms_or_null(t->ended_ms)),
        PUT_OR_NULL("why", json_incref(waits != NULL ? waits : json_object_get(text, "why"))),
        PUT_OR_NULL("line", json_member_as_const(text, "line")));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

struct robot_task_list_builder {
    const struct robot_task_context *o;
    json_t                          *list;
};

static enum gz_err append_robot_task_json(void *ctx, const struct robot_task *t)
{
    const struct robot_task_list_builder *x = ctx;
    json_t                               *one = NULL;
    if (!robot_loan_is_in_scope(x->o, t->matter_id)) return GZ_OK;
    TRY(robot_task_json(x->o, t, &one));
    return json_append(x->list, one);
}

static enum gz_err append_robot_question_json(void *ctx, const struct robot_question_to_staff *q)
{
    const struct robot_task_list_builder    *x = ctx;
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(buf_fini) struct buf               picture = {0};
    const enum gz_err                        e = robot_task_get_in_scope(x->o, q->task_id, &t);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(base64_add(BASE64_STD_PADDED, q->picture, &picture));
    json_t *one =
        json_pack("{s:I, s:I, s:o, s:o, s:o}", "question", (json_int_t)q->id, "task",
                  (json_int_t)q->task_id, "at", json_of_epoch_ms_or_null(q->at_ms), "text",
                  json_of_bytes(q->text), "picture", json_of_bytes(buf_bytes(&picture)));
    return json_append(x->list, one);
}

enum gz_err robot_tasks_json(const struct robot_task_context *o, struct time now, json_t **answer)
{
    DEFER(json_unref) json_t      *list = json_array();
    struct robot_task_list_builder x = {o, list};
    TRY(robot_task_list_active_or_recent(o->db, time_to_ms(now) - DAY_MS, TASKS_MAX,
                                         append_robot_task_json, &x));
    DEFER(json_unref) json_t *questions = json_array();
    TRY(robot_question_list_pending(o->db, append_robot_question_json,
                                    &(struct robot_task_list_builder){o, questions}));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:O, s:O}", "tasks", list, "questions", questions));
}
