#include "process/robot_flow_callbacks.h"

#include <time.h>

#include "base/refusal.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { BEAT_MS = 3000, ASK_S = 1, ASK_MS_MAX = 15 * 60 * 1000 };

bool robot_flow_should_continue(void *ctx)
{
    struct robot_flow_callback_context *h = ctx;
    const int64_t                       now = clock_monotonic_ms();
    if (*h->is_ending) return false;
    if (h->task == 0 || now - h->last_heartbeat_ms < BEAT_MS) return h->should_continue;
    DEFER(json_unref) json_t *answer = NULL;
    json_t *request = json_pack("{s:I, s:O}", "task", (json_int_t)h->task, "steps", h->steps);
    h->last_heartbeat_ms = now;
    json_decref(h->steps);
    h->steps = json_array();
    const enum gz_err e = robot_bank_call(h->link, "beat", request, &answer);
    h->should_continue = e == GZ_OK && json_member_bool(answer, "goes_on");
    return h->should_continue;
}

static enum gz_err ask_permission_to_submit(void *ctx, struct buf *why)
{
    struct robot_flow_callback_context *h = ctx;
    DEFER(json_unref) json_t           *answer = NULL;
    json_t                             *request =
        json_pack("{s:I, s:[], s:b}", "task", (json_int_t)h->task, "steps", "submits", 1);
    TRY(robot_bank_call(h->link, "beat", request, &answer));
    const char *refusal = json_string_value(json_object_get(answer, "refusal"));
    if (refusal == NULL) return GZ_OK;
    return refuse(why, GZ_CONFLICT, refusal);
}

static enum gz_err save_flow_state_at_bank(void *ctx, const json_t *saved)
{
    struct robot_flow_callback_context *h = ctx;
    return robot_bank_call(h->link, "save",
                           json_pack("{s:I, s:O}", "task", (json_int_t)h->task, "saved", saved),
                           NULL);
}

static json_t *base64_json_string(struct bytes content)
{
    DEFER(buf_fini) struct buf text = {0};
    if (base64_add(BASE64_STD_PADDED, content, &text) != GZ_OK) return NULL;
    return json_of_bytes(buf_bytes(&text));
}

static enum gz_err send_screenshot_to_bank(void *ctx, const char *name, struct bytes png,
                                           int64_t *number)
{
    struct robot_flow_callback_context *h = ctx;
    DEFER(json_unref) json_t           *answer = NULL;
    TRY(robot_bank_call(h->link, "file",
                        json_pack("{s:I, s:s, s:s, s:o}", "task", (json_int_t)h->task, "kind",
                                  "picture", "name", name, "content", base64_json_string(png)),
                        &answer));
    *number = json_member_int(answer, "number");
    return GZ_OK;
}

static enum gz_err ask_staff_and_await_answer(void *ctx, const char *question, struct bytes png,
                                              struct buf *reply)
{
    struct robot_flow_callback_context *h = ctx;
    DEFER(json_unref) json_t           *asked = NULL;
    const int64_t                       until = clock_monotonic_ms() + ASK_MS_MAX;
    TRY(robot_bank_call(h->link, "ask",
                        json_pack("{s:I, s:s, s:o}", "task", (json_int_t)h->task, "text", question,
                                  "picture", base64_json_string(png)),
                        &asked));
    while (clock_monotonic_ms() < until && robot_flow_should_continue(h)) {
        const struct timespec     pause = {ASK_S, 0};
        DEFER(json_unref) json_t *answer = NULL;
        TRY(robot_bank_call(h->link, "answer", json_copy(asked), &answer));
        const char *text = json_string_value(json_object_get(answer, "answer"));
        if (text != NULL) return buf_add_str(reply, text);
        (void)nanosleep(&pause, NULL);
    }
    h->has_no_answer = clock_monotonic_ms() >= until;
    return GZ_BUSY;
}

static void record_flow_step(void *ctx, const struct flow_step_report *n)
{
    struct robot_flow_callback_context *h = ctx;
    const json_int_t                    now = time_to_ms(clock_now());
    json_t *step = json_pack("{s:I, s:i, s:s, s:o}", "at", now, "line", (int)n->line, "verb",
                             n->verb, "what", json_of_bytes(n->argument));
    if (step == NULL) return;
    json_object_set_new(step, "end", json_string(err_name(n->result)));
    json_object_set_new(step, "why", json_of_bytes(n->why));
    json_object_set_new(step, "ms", json_integer(n->duration_ms));
    json_array_append_new(h->steps, step);
}

void robot_flow_callbacks_init(struct robot_flow_callback_context *h,
                               struct robot_bank_connection *link, const _Atomic bool *is_ending,
                               const char *folder)
{
    *h = (struct robot_flow_callback_context){
        .link = link,
        .is_ending = is_ending,
        .should_continue = true,
        .steps = json_array(),
        .flow = {.ctx = h,
                 .should_continue = robot_flow_should_continue,
                 .save_state = save_flow_state_at_bank,
                 .permit_once_only_step = ask_permission_to_submit,
                 .ask_person = ask_staff_and_await_answer,
                 .report_step = record_flow_step,
                 .store_screenshot = send_screenshot_to_bank,
                 .download_folder = folder}};
}

void robot_flow_callbacks_begin_task(struct robot_flow_callback_context *h, int64_t task)
{
    h->task = task;
    h->should_continue = true;
    h->has_no_answer = false;
    h->last_heartbeat_ms = clock_monotonic_ms();
    json_array_clear(h->steps);
}

void robot_flow_callbacks_fini(struct robot_flow_callback_context *h)
{
    json_decref(h->steps);
    h->steps = NULL;
}
