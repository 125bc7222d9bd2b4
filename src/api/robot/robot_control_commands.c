#include "api/robot/robot_control_commands.h"

#include <stdio.h>
#include <string.h>

#include "api/command_socket_auth.h"
#include "api/customer_data_masking.h"
#include "api/socket_command_helpers.h"
#include "api/robot/robot_task_json.h"
#include "app/audit_note.h"
#include "app/loan/loan_access_checker.h"
#include "app/people/sign_in_lock_handling.h"
#include "app/robot/robot_accounts_and_permissions.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static enum gz_err decode_base64_field(const json_t *request, const char *name, struct buf *out,
                                       struct buf *why)
{
    const struct bytes text = command_request_string_field(request, name);
    TRY(buf_reserve(out, base64_decoded_max(text.n)));
    const enum gz_err e = base64_decode(BASE64_STD_PADDED, text, out->p, out->cap, &out->n);
    if (e != GZ_OK) (void)buf_addf(why, "%s: Base64", name);
    return e;
}

/* --- requests from robots --------------------------------------------------------------------- */

static struct robot_lease parse_lease_from_request(const json_t *request)
{
    return (struct robot_lease){command_request_string_field(request, "robot"),
                                json_member_int(request, "task"),
                                json_member_int(request, "lease")};
}

static enum gz_err handle_lease_task(struct robot_task_context *o, const json_t *r, json_t **answer,
                                     struct buf *)
{
    const struct time            now = clock_now();
    const struct robot_heartbeat seen = {.name = command_request_string_field(r, "robot"),
                                         .browser = command_request_string_field(r, "version"),
                                         .seen_ms = time_to_ms(now)};
    TRY(robot_mark_online(o, &seen));
    return robot_worker_lease_task(o, seen.name, command_request_string_field(r, "browser"), now,
                                   answer);
}

static enum gz_err handle_robot_heartbeat(struct robot_task_context *o, const json_t *r,
                                          json_t **answer, struct buf *)
{
    const struct robot_lease     l = parse_lease_from_request(r);
    const struct time            now = clock_now();
    const struct robot_heartbeat seen = {.name = l.robot, .seen_ms = time_to_ms(now)};
    bool                         goes_on = false;
    TRY(robot_mark_online(o, &seen));
    TRY(robot_worker_heartbeat(o, &l, json_object_get(r, "steps"), now, &goes_on));
    *answer = json_pack("{s:b}", "goes_on", goes_on);
    return GZ_OK;
}

static enum gz_err handle_fetch_task_document(struct robot_task_context *o, const json_t *r,
                                              json_t **answer, struct buf *)
{
    const struct robot_lease         l = parse_lease_from_request(r);
    DEFER(wiped_buf_fini) struct buf name = {0}, content = {0}, text = {0};
    TRY(robot_worker_fetch_document(o, &l, json_member_int(r, "number"), &name, &content));
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&content), &text));
    *answer = json_pack("{s:s%, s:s%}", "name", name.p, name.n, "content", text.p, text.n);
    return *answer == NULL ? GZ_MALFORMED : GZ_OK;
}

static enum gz_err handle_save_task_progress(struct robot_task_context *o, const json_t *r,
                                             json_t **, struct buf *)
{
    const struct robot_lease l = parse_lease_from_request(r);
    return robot_worker_save_resume_point(o, &l, json_object_get(r, "saved"), clock_now());
}

static enum gz_err handle_robot_file_upload(struct robot_task_context *o, const json_t *r,
                                            json_t **answer, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf content = {0};
    const struct robot_lease         l = parse_lease_from_request(r);
    const bool is_picture = bytes_eq(command_request_string_field(r, "kind"), BYTES_LIT("picture"));
    int64_t    number = 0;
    TRY(decode_base64_field(r, "content", &content, why));
    TRY(robot_worker_store_file(o, &l, is_picture ? ROBOT_SCREENSHOT : ROBOT_DOWNLOAD,
                                command_request_string_field(r, "name"), buf_bytes(&content),
                                clock_now(), &number));
    *answer = json_pack("{s:I}", "number", (json_int_t)number);
    return GZ_OK;
}

static enum gz_err handle_robot_question_to_staff(struct robot_task_context *o, const json_t *r,
                                                  json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf picture = {0};
    const struct robot_lease   l = parse_lease_from_request(r);
    int64_t                    number = 0;
    TRY(decode_base64_field(r, "picture", &picture, why));
    TRY(robot_worker_ask_person(o, &l, command_request_string_field(r, "text"), buf_bytes(&picture),
                                clock_now(), &number));
    *answer = json_pack("{s:I}", "question", (json_int_t)number);
    return GZ_OK;
}

static enum gz_err handle_poll_for_staff_answer(struct robot_task_context *o, const json_t *r,
                                                json_t **answer, struct buf *)
{
    DEFER(buf_fini) struct buf text = {0};
    const enum gz_err e = robot_worker_poll_human_answer(o, json_member_int(r, "question"), &text);
    if (e == GZ_BUSY) return GZ_OK;
    TRY(e);
    *answer = json_pack("{s:s%}", "answer", text.n == 0 ? "" : (const char *)text.p, text.n);
    return *answer == NULL ? GZ_MALFORMED : GZ_OK;
}

static enum gz_err handle_end_task(struct robot_task_context *o, const json_t *r, json_t **,
                                   struct buf *)
{
    const struct robot_lease l = parse_lease_from_request(r);
    return robot_worker_finish_task_run(o, &l, r, clock_now());
}

/* --- requests from operators ------------------------------------------------------------------ */

static enum gz_err handle_set_robot_account(struct robot_task_context *o, const json_t *r,
                                            json_t **, struct buf                      *why)
{
    const struct bytes system = command_request_string_field(r, "system"),
                       name = command_request_string_field(r, "name"),
                       by = command_request_string_field(r, "by");
    const json_t      *values = json_object_get(r, "values");
    const enum gz_err  e = values == NULL
                               ? robot_account_delete(o, system, name, by, clock_now())
                               : robot_account_store(o, system, name, values, by, clock_now());
    if (e == GZ_MISSING) (void)buf_add_str(why, "该账号未登记");
    return e;
}

static enum gz_err handle_set_website_permission(struct robot_task_context *o, const json_t *r,
                                                 json_t **, struct buf                      *why)
{
    struct robot_website_permission p = {.from_minute = (int)json_member_int(r, "opens"),
                                         .until_minute = (int)json_member_int(r, "closes"),
                                         .is_every_day = json_member_bool(r, "every_day"),
                                         .visits_per_hour =
                                             (uint64_t)json_member_int(r, "per_hour"),
                                         .at_ms = time_to_ms(clock_now())};
    const struct bytes              system = command_request_string_field(r, "system"),
                                    by = command_request_string_field(r, "by");
    const struct bytes              document = command_request_string_field(r, "document");
    if (system.n > ROBOT_SYSTEM_MAX || by.n > ROBOT_TEXT_MAX || document.n > ROBOT_TEXT_MAX)
        return GZ_LIMIT;
    (void)snprintf(p.system, sizeof p.system, "%.*s", (int)system.n, (const char *)system.p);
    (void)snprintf(p.entered_by, sizeof p.entered_by, "%.*s", (int)by.n, (const char *)by.p);
    (void)snprintf(p.permit_reference, sizeof p.permit_reference, "%.*s", (int)document.n,
                   (const char *)document.p);
    const enum gz_err e = document.n == 0 ? robot_revoke_permit_for_court_website(o, &p)
                                          : robot_store_permit_for_court_website(o, &p);
    if (e == GZ_MALFORMED)
        (void)buf_add_str(why, document.n > 0 && !text_says_something(document)
                                   ? "请填写法院许可的文件名称或文号"
                                   : "时段或每小时件数有误：如 08:30 至 17:30，20 件");
    if (e == GZ_MISSING) (void)buf_add_str(why, "该网站的许可未登记");
    return e;
}

/* --- requests from staff ---------------------------------------------------------------------- */

static enum gz_err handle_collect_loan_data(struct robot_task_context *o, const struct account *who,
                                            const json_t *r, json_t **answer, struct buf *why)
{
    const struct data_collection_request wish = {json_object_get(r, "contracts"),
                                                 command_request_string_field(r, "from")};
    const enum gz_err e = robot_queue_data_collection(o, who, &wish, clock_now(), answer);
    if (e == GZ_MALFORMED)
        (void)buf_add_str(why, "contracts: 合同编号的列表；from: 开始时间，如 20:00");
    if (e == GZ_LIMIT) (void)buf_add_str(why, "每次最多 2000 份合同");
    return e;
}

static enum gz_err handle_list_robot_tasks(struct robot_task_context *o, const struct account *who,
                                           const json_t *, json_t **answer, struct buf *)
{
    TRY(robot_tasks_json(o, clock_now(), answer));
    return mask_customer_data_in_json(who, *answer);
}

static enum gz_err handle_stop_task(struct robot_task_context *o, const struct account *who,
                                    const json_t *r, json_t **, struct buf *why)
{
    const enum gz_err e = robot_cancel_task(o, who, json_member_int(r, "task"), clock_now());
    if (e == GZ_MISSING) (void)buf_add_str(why, "该任务已结束，或属于其他支行");
    return e;
}

static enum gz_err handle_restart_task(struct robot_task_context *o, const struct account *who,
                                       const json_t *r, json_t **, struct buf *why)
{
    const enum gz_err e = robot_restart_task(o, who, json_member_int(r, "task"), clock_now());
    if (e == GZ_MISSING) (void)buf_add_str(why, "仅已停止的任务可以重新开始，且须属于本支行");
    return e;
}

static enum gz_err handle_answer_robot_question(struct robot_task_context *o,
                                                const struct account *who, const json_t *r,
                                                json_t **, struct buf                   *why)
{
    const enum gz_err e =
        robot_store_human_answer(o, who, json_member_int(r, "question"),
                                 command_request_string_field(r, "answer"), clock_now());
    if (e == GZ_MISSING) (void)buf_add_str(why, "已有人应答，或机器人已停止等待");
    return e;
}

typedef enum gz_err (*robot_action_fn)(struct robot_task_context *o, const json_t *r,
                                       json_t **answer, struct buf *why);
typedef enum gz_err (*staff_action_fn)(struct robot_task_context *o, const struct account *who,
                                       const json_t *r, json_t **answer, struct buf *why);
static const struct {
    const char     *route;
    robot_action_fn own;
    /* The handler if the command comes from signed-in staff; otherwise NULL. */
    staff_action_fn staff;
} acts[] = {
    {"POST /control/robots:lease", handle_lease_task, NULL},
    {"POST /control/robots:beat", handle_robot_heartbeat, NULL},
    {"POST /control/robots:paper", handle_fetch_task_document, NULL},
    {"POST /control/robots:save", handle_save_task_progress, NULL},
    {"POST /control/robots:file(task)", handle_robot_file_upload, NULL},
    {"POST /control/robots:ask", handle_robot_question_to_staff, NULL},
    {"POST /control/robots:answer", handle_poll_for_staff_answer, NULL},
    {"POST /control/robots:end", handle_end_task, NULL},
    {"POST /control/robots:account", handle_set_robot_account, NULL},
    {"POST /control/robots:permission", handle_set_website_permission, NULL},
    {"POST /control/robots:collect", NULL, handle_collect_loan_data},
    {"POST /control/robots:list", NULL, handle_list_robot_tasks},
    {"POST /control/robots:stop", NULL, handle_stop_task},
    {"POST /control/robots:again", NULL, handle_restart_task},
    {"POST /control/robots:reply", NULL, handle_answer_robot_question},
};

static enum gz_err run_robot_action(struct robot_route_context *site, const struct route *route,
                                    const json_t *r, json_t **answer, struct buf *why)
{
    struct robot_task_context office = site->office;
    struct account            who;
    /* Filing a suit does not take the lock that serialises robot commands. Building its documents
     * takes a second, and robots must not wait that long. */
    if (route->act == ACT_SUIT_FILE)
        return website_filing_run_command(&site->door, route, r, answer, why);
    DB_SESSION(db, office.bank->pool);
    office.db = db;
    SIGN_IN_LOCK_TAKE(site->lock);
    TRY(command_authorise_user(db, route, r, &who, why));
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        if (!route_is(route, acts[i].route)) continue;
        if (acts[i].staff != NULL) {
            const struct permission_request permit = command_auth_permit(&who, route->act);
            office.access = &(struct loan_access_checker){office.bank, db, .permit = &permit};
            return acts[i].staff(&office, &who, r, answer, why);
        }
        TRY(acts[i].own(&office, r, answer, why));
        const bool submits =
            acts[i].own == handle_robot_heartbeat && json_member_bool(r, "submits");
        return submits ? website_filing_refuse_if_held(&site->door, db, json_member_int(r, "task"),
                                                       *answer)
                       : GZ_OK;
    }
    return GZ_MISSING;
}

static enum gz_err find_robot_action_route(enum route_listener        listener,
                                           const struct http_request *r, const json_t *request,
                                           struct routed *out, struct buf *why)
{
    if (route_find(listener, r, request, out) != GZ_OK)
        return refuse(why, GZ_MALFORMED,
                      "act: lease, beat, paper, save, file, ask, answer, end, account, "
                      "permission, collect, list, stop, again, reply or file");
    if (listener == AT_ROBOT_SOCKET) audit_note_program("robot", ROLE_ROBOT);
    if (listener != AT_ROBOT_SOCKET || permission_names(out->route->act, ROLE_ROBOT)) return GZ_OK;
    return refuse(why, GZ_DENIED, "该套接字仅供机器人领取任务和返回结果");
}

static enum gz_err require_robot_scripts_loaded(const struct robot_route_context *site,
                                                struct buf                       *why)
{
    if (site->office.scripts != NULL) return GZ_OK;
    return refuse(why, GZ_MISSING, "无可用流程：请查看银行进程的日志");
}

static enum gz_err handle_robot_request(struct robot_route_context *site,
                                        enum route_listener listener, const struct http_request *r,
                                        struct http_reply *reply)
{
    DEFER(json_unref) json_t  *request = json_parse(r->body);
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    struct routed              found;
    enum gz_err                e = require_robot_scripts_loaded(site, &why);
    if (e == GZ_OK) e = find_robot_action_route(listener, r, request, &found, &why);
    if (e == GZ_OK) e = run_robot_action(site, found.route, request, &answer, &why);
    if (e == GZ_OK && answer == NULL) answer = json_object();
    return command_write_reply(e, answer, &why, reply);
}

enum gz_err robot_handle_robot_socket_request(void *ctx, const struct http_request *r,
                                              struct http_reply *reply)
{
    return handle_robot_request(ctx, AT_ROBOT_SOCKET, r, reply);
}

enum gz_err robot_handle_bank_socket_request(void *ctx, const struct http_request *r,
                                             struct http_reply *reply)
{
    return handle_robot_request(ctx, AT_BANK_SOCKET, r, reply);
}
