#include "api/robot/robot_task_details.h"

#include <string.h>

#include "api/robot/robot_task_json.h"
#include "app/robot/robot_worker_api.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static struct bytes text_line_at_number(struct bytes text, int64_t line)
{
    size_t from = 0, to;
    for (int64_t at = 1;; at++) {
        for (to = from; to < text.n && text.p[to] != '\n';) to++;
        if (at == line || to == text.n) break;
        from = to + 1;
    }
    return bytes_slice(text, from, to);
}

/* Returns the argument of a robot's step: the text after the verb in the script's source file. It
 * is empty if the file no longer has that step on that line. */
static struct bytes step_argument_text(const struct flow *f, const json_t *step)
{
    const struct bytes verb = bytes_str(json_member_str(step, "verb"));
    const int64_t      number = json_member_int(step, "line");
    if (f == NULL || verb.n == 0 || number <= 0) return (struct bytes){0};
    const struct bytes line = text_line_at_number(buf_bytes(&f->source), number);
    const uint8_t     *at = memmem(line.p, line.n, verb.p, verb.n);
    if (at == NULL) return (struct bytes){0};
    const uint8_t *note = memmem(line.p, line.n, " #", 2);
    size_t         from = (size_t)(at - line.p) + verb.n;
    size_t         to = note == NULL || note < at ? line.n : (size_t)(note - line.p);
    while (from < to && strchr(": [{", line.p[from]) != NULL) from++;
    while (to > from && strchr(" ]},", line.p[to - 1]) != NULL) to--;
    return bytes_slice(line, from, to);
}

/* Appends the argument of a robot script's step without the script's syntax: variable markers are
 * dropped, and "|" becomes 或 (or). Example: '${合同编号}|没有符合条件' → 合同编号 或
 * 没有符合条件. */
static enum gz_err append_readable_argument(struct bytes text, struct buf *out)
{
    static const struct {
        const char *from, *to;
    } signs[] = {{"${", ""}, {"}", ""}, {"'", ""}, {"|", " 或 "}};
    for (size_t at = 0; at < text.n;) {
        const struct bytes rest = bytes_slice(text, at, text.n);
        size_t             i = 0;
        while (i < COUNT_OF(signs) && !bytes_starts(rest, bytes_str(signs[i].from))) i++;
        if (i < COUNT_OF(signs)) TRY(buf_add_str(out, signs[i].to));
        else TRY(buf_add_byte(out, *rest.p));
        at += i < COUNT_OF(signs) ? strlen(signs[i].from) : 1;
    }
    return GZ_OK;
}

/* Describes a robot's step in plain words, such as 点击 查询 (click Search). A condition, or a step
 * without a reported target, is quoted from the script. If that would show a CSS selector, the text
 * is 检查页面 (check the page). */
static json_t *step_message_json(const struct flow *f, const json_t *step)
{
    const char *description = json_member_str(step, "what"), *verb = json_member_str(step, "verb");
    const struct bytes         own = step_argument_text(f, step);
    DEFER(buf_fini) struct buf plain = {0};
    const bool                 is_bare = description[0] == 0 || strcmp(verb, "如果") == 0;
    const bool                 is_technical = own.n > 0 && memmem(own.p, own.n, "css=", 4) != NULL;
    if (is_bare && (is_technical || (own.n == 0 && description[0] != 0)))
        return json_string("检查页面");
    if (!is_bare || own.n == 0) return json_sprintf("%s %s", verb, description);
    if (append_readable_argument(own, &plain) != GZ_OK) return NULL;
    return json_sprintf("%s %.*s", verb, (int)plain.n, (const char *)plain.p);
}

static json_t *robot_task_step_json(const struct flow *f, const json_t *step)
{
    return json_pack("{s:o, s:O, s:o, s:s, s:s, s:O, s:[]}", "at",
                     json_of_epoch_ms_or_null(json_member_int(step, "at")), "line",
                     json_object_get(step, "line"), "says", step_message_json(f, step), "end",
                     json_member_str(step, "end"), "why", json_member_str(step, "why"), "ms",
                     json_object_get(step, "ms"), "pictures");
}

enum gz_err robot_task_latest_step_json(const struct robot_task_context *o,
                                        const struct robot_task *t, json_t **out)
{
    DEFER(json_unref) json_t *steps = NULL;
    TRY(robot_load_executed_steps(o, t, &steps));
    const size_t       n = json_array_size(steps);
    const json_t      *last = json_array_get(steps, n - 1);
    const struct flow *f = flow_library_find(o->scripts, t->script_name);
    *out = n == 0 ? json_null()
                  : json_pack("{s:o, s:o}", "says", step_message_json(f, last), "at",
                              json_of_epoch_ms_or_null(json_member_int(last, "at")));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* The context for attaching screenshots to a task's steps. It holds the steps both as the robot
 * reported them and as the page displays them. */
struct step_screenshot_context {
    const json_t *reported_steps;
    json_t       *displayed_steps;
};

/* Attaches a screenshot to the first step that ended after it was taken. A screenshot taken after
 * all steps goes to the last step, where the task stopped. */
static enum gz_err attach_screenshot_to_step(void *ctx, int64_t id, int64_t at_ms)
{
    const struct step_screenshot_context *x = ctx;
    const size_t                          n = json_array_size(x->displayed_steps);
    size_t                                i = 0;
    while (i + 1 < n && json_member_int(json_array_get(x->reported_steps, i), "at") < at_ms) i++;
    if (n == 0) return GZ_OK;
    json_t *pictures = json_object_get(json_array_get(x->displayed_steps, i), "pictures");
    return json_append(pictures, json_integer(id));
}

static enum gz_err robot_task_steps_json(const struct robot_task_context *o,
                                         const struct robot_task *t, json_t **out)
{
    DEFER(json_unref) json_t      *reported_steps = NULL;
    DEFER(json_unref) json_t      *steps = json_array();
    struct step_screenshot_context x = {.displayed_steps = steps};
    const struct flow             *f = flow_library_find(o->scripts, t->script_name);
    TRY(robot_load_executed_steps(o, t, &reported_steps));
    JSON_EACH(step, reported_steps) TRY(json_append(steps, robot_task_step_json(f, step)));
    x.reported_steps = reported_steps;
    TRY(robot_screenshot_list(o->db, t->id, attach_screenshot_to_step, &x));
    *out = json_incref(steps);
    return GZ_OK;
}

/* Returns {"file","line","text"} for the line of the robot's script at which a task ended, or JSON
 * null. */
static json_t *script_source_line_json(const struct flow *f, const json_t *line)
{
    const int64_t n = json_integer_value(line);
    if (f == NULL || n <= 0) return json_null();
    const char        *slash = strrchr(f->path, '/');
    const struct bytes text = text_line_at_number(buf_bytes(&f->source), n);
    return json_pack("{s:s, s:I, s:s%}", "file", slash == NULL ? f->path : slash + 1, "line",
                     (json_int_t)n, "text", text.p, text.n);
}

/* --- encoding the web pages that the robot read ----------------------------------------------- */

static json_t *scraped_page_json(const json_t *r)
{
    json_t *own = json_copy((json_t *)(uintptr_t)r);
    json_object_del(own, "address"); /* The URL may contain a session ID. */
    json_object_set_new(own, "at", json_of_epoch_ms_or_null(json_member_int(r, "at")));
    return own;
}

static json_t *scraped_pages_json(const json_t *result)
{
    json_t *list = json_array();
    JSON_EACH(r, json_object_get(result, "readings"))
        json_array_append_new(list, scraped_page_json(r));
    return list;
}

static json_t *task_result_array_or_empty(const json_t *result, const char *name)
{
    json_t *remarks = json_object_get(result, name);
    return remarks == NULL ? json_array() : json_incref(remarks);
}

static enum gz_err append_sibling_task_json(void *ctx, const struct robot_task *t)
{
    json_t *part = json_pack("{s:I, s:s, s:s}", "id", (json_int_t)t->id, "name", t->script_name,
                             "state", robot_task_state_name(t->state));
    return json_append(ctx, part);
}

/* Lists the robot tasks that were requested together for the same loan. */
static enum gz_err sibling_tasks_json(const struct robot_task_context *o, int64_t task_group_id,
                                      json_t **out)
{
    DEFER(json_unref) json_t *parts = json_array();
    TRY(robot_task_list_of_group(o->db, task_group_id, append_sibling_task_json, parts));
    JSON_EACH(part, parts) {
        const struct flow *f = flow_library_find(o->scripts, json_member_str(part, "name"));
        if (f != NULL)
            json_object_set_new(part, "name", json_stringn((const char *)f->name.p, f->name.n));
    }
    *out = json_incref(parts);
    return GZ_OK;
}

enum gz_err robot_task_details_json(struct robot_page_request *v, int64_t task, json_t **out)
{
    const struct robot_task_context         *o = &v->task_context;
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *text = NULL;
    DEFER(json_unref) json_t                *head = NULL;
    DEFER(json_unref) json_t                *steps = NULL;
    DEFER(json_unref) json_t                *parts = NULL;
    TRY(robot_task_open(&v->task_context, task, &t));
    TRY(robot_task_decrypt(o, &t, &text));
    TRY(robot_task_json(o, &t, &head));
    TRY(robot_task_steps_json(o, &t, &steps));
    TRY(sibling_tasks_json(o, t.task_group_id, &parts));
    const struct flow *f = flow_library_find(o->scripts, t.script_name);
    const json_t      *result = json_object_get(text, "result");
    *out = JSON_OBJECT_OF(
        PUT("task", json_incref(head)), PUT("steps", json_incref(steps)),
        PUT("place", script_source_line_json(f, json_object_get(text, "line"))),
        PUT("parts", json_incref(parts)), PUT("readings", scraped_pages_json(result)),
        PUT("unknown", task_result_array_or_empty(result, "unknown")),
        PUT("lacking", task_result_array_or_empty(result, "lacking")),
        PUT("minutes", json_integer(f == NULL ? 0 : (int)f->manual_work_minutes)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
