#include "api/robot/robot_monitoring_page.h"

#include <string.h>

#include "api/customer_data_masking.h"
#include "api/socket_command_helpers.h"
#include "api/robot/robot_scripts_json.h"
#include "api/robot/robot_work_overview.h"
#include "api/robot/robot_task_details.h"
#include "app/audit_note.h"
#include "app/robot/robot_worker_api.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "store/people/api_caller.h"
#include "store/robot/robot_access.h"

enum { CONTRACTS_MAX = 2000 };

static enum gz_err check_robots_are_set_up(const struct robot_page_context *p,
                                           struct page_call                *call)
{
    if (p->task_context.scripts != NULL) return GZ_OK;
    return refuse(&call->why, GZ_MISSING, "无可用流程：请查看银行进程的日志");
}

static enum gz_err parse_id_from_path(const struct page_call *call, int64_t *out)
{
    uint64_t n = 0;
    if (text_to_u64(call->path_values[0], INT64_MAX, &n) != GZ_OK) return GZ_MISSING;
    *out = (int64_t)n;
    return GZ_OK;
}

static enum gz_err robot_page_request_open(struct robot_page_context *p, struct page_call *call,
                                           struct robot_page_request *v)
{
    TRY(check_robots_are_set_up(p, call));
    *v = (struct robot_page_request){
        p->task_context, call, {.bank = p->task_context.bank, .permit = &call->permit}};
    TRY(db_session_open(p->task_context.bank->pool, &v->task_context.db));
    v->access_checker.db = v->task_context.db;
    v->task_context.access = &v->access_checker;
    return GZ_OK;
}

static void robot_page_request_close(
    struct robot_page_request *v) /* Closes the request's database session; for use with DEFER. */
{
    db_close(&v->task_context.db);
}

static enum gz_err get_robots_overview(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context                                *p = ctx;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    TRY(robot_work_overview_json(&v, answer));
    return mask_customer_data_in_json(&call->who, *answer);
}

static enum gz_err note_that_robot_exists(void *has_robot, const struct robot_heartbeat *)
{
    *(bool *)has_robot = true;
    return GZ_OK;
}

static enum gz_err note_that_caller_exists(void *has_source, const struct caller *)
{
    *(bool *)has_source = true;
    return GZ_OK;
}

/* Batch files need a mapping of their columns, and a system that pushes records is a caller. */
static enum gz_err find_source(const struct robot_task_context *o, bool *has_source)
{
    *has_source = catalog_count_mappings(o->bank->catalog) > 0;
    return *has_source ? GZ_OK : api_caller_list(o->db, note_that_caller_exists, has_source);
}

static enum gz_err get_counts_of_robot_work_awaiting_staff(void *ctx, struct page_call *call,
                                                           json_t **answer)
{
    struct robot_page_context                                *p = ctx;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    struct robot_pending_work_counts w;
    bool                             has_robot = false, has_source = false;
    TRY(robot_pending_work_counts_get(p->answers, &v.access_checker, &w));
    TRY(robot_heartbeat_list(v.task_context.db, 0, note_that_robot_exists, &has_robot));
    TRY(find_source(&v.task_context, &has_source));
    *answer = json_pack("{s:I, s:I, s:I, s:b, s:b}", "questions", (json_int_t)w.questions,
                        "stopped", (json_int_t)w.stopped_tasks, "scans", (json_int_t)w.scans,
                        "has_robot", has_robot, "has_source", has_source);
    return GZ_OK;
}

static enum gz_err get_task_groups(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context *p = ctx;
    const char                *state = http_query(call->request, "state");
    const char                *before = http_query(call->request, "before");
    uint64_t                   n = 0;
    if (before != NULL) TRY(text_to_u64(bytes_str(before), INT64_MAX, &n));
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    TRY(robot_task_groups_json(&v, state == NULL ? (struct bytes){0} : bytes_str(state), (int64_t)n,
                               answer));
    return mask_customer_data_in_json(&call->who, *answer);
}

static enum gz_err get_task_details(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context                                *p = ctx;
    int64_t                                                   task = 0;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    enum gz_err e = parse_id_from_path(call, &task);
    if (e == GZ_OK) e = robot_task_details_json(&v, task, answer);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "任务不存在，或属于其他支行");
    if (e == GZ_ERASED) (void)buf_add_str(&call->why, "该笔贷款的数据已依法销毁");
    return e == GZ_OK ? mask_customer_data_in_json(&call->who, *answer) : e;
}

static enum gz_err get_robot_scripts(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context                                *p = ctx;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    return robot_script_list_json(&v, answer);
}

static enum gz_err get_robot_script(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context                                *p = ctx;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    const enum gz_err e = robot_script_with_source_json(&v, call->path_values[0], answer);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "流程不存在：其文件可能已改名");
    return e;
}

static enum gz_err reply_with_image(struct page_call *call)
{
    call->reply->content_type = "image/png";
    call->reply->status = 200;
    return buf_add_str(&call->reply->fields, "X-Content-Type-Options: nosniff\r\n");
}

static enum gz_err find_task_of_screenshot(void *ctx, const struct robot_task_file *f)
{
    int64_t *task = ctx;
    *task = f->kind == ROBOT_SCREENSHOT ? f->task_id : 0;
    return GZ_OK;
}

static enum gz_err get_task_screenshot(void *ctx, struct page_call *call, json_t **)
{
    struct robot_page_context                                *p = ctx;
    DEFER(robot_task_fini) struct robot_task                  t = {0};
    DEFER(buf_fini) struct buf                                name = {0};
    int64_t                                                   id = 0, task = 0;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    TRY(parse_id_from_path(call, &id));
    TRY(robot_file_visit_by_id(v.task_context.db, id, find_task_of_screenshot, &task));
    TRY(robot_task_open(&v.task_context, task, &t));
    TRY(robot_file_decrypt(&v.task_context, id, &name, &call->reply->body));
    return reply_with_image(call);
}

struct robot_question_image_lookup {
    struct robot_page_request *view;
    struct buf                *out;
};

static enum gz_err copy_robot_question_image(void *ctx, const struct robot_question_to_staff *q)
{
    const struct robot_question_image_lookup *x = ctx;
    DEFER(robot_task_fini) struct robot_task  t = {0};
    TRY(robot_task_get_in_scope(&x->view->task_context, q->task_id, &t));
    return q->picture.n == 0 ? GZ_MISSING : buf_add(x->out, q->picture);
}

static enum gz_err get_robot_question_image(void *ctx, struct page_call *call, json_t **)
{
    struct robot_page_context                                *p = ctx;
    int64_t                                                   id = 0;
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    struct robot_question_image_lookup x = {&v, &call->reply->body};
    TRY(parse_id_from_path(call, &id));
    TRY(robot_question_visit_by_id(v.task_context.db, id, copy_robot_question_image, &x));
    return reply_with_image(call);
}

/* --- requesting that robots collect a loan's data --------------------------------------------- */

static enum gz_err check_contract_number_list(const json_t *contracts, struct buf *why)
{
    const size_t n = json_array_size(contracts);
    bool         is_fine = n > 0 && n <= CONTRACTS_MAX;
    JSON_EACH(number, contracts) is_fine = is_fine && json_string_length(number) > 0;
    if (!is_fine) (void)buf_addf(why, "每次请提供 1 至 %d 个合同编号", CONTRACTS_MAX);
    return is_fine ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err post_collect_loan_data(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context *p = ctx;
    const json_t              *contracts = json_object_get(call->body, "contracts");
    TRY(check_contract_number_list(contracts, &call->why));
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    const struct data_collection_request wish = {contracts,
                                                 command_request_string_field(call->body, "from")};
    TURN_TAKE(p->lock);
    const enum gz_err e =
        robot_queue_data_collection(&v.task_context, &call->who, &wish, call->now, answer);
    if (e == GZ_MALFORMED) (void)buf_add_str(&call->why, "开始时间格式应为 20:00");
    return e;
}

static enum gz_err post_answer_to_robot(void *ctx, struct page_call *call, json_t **)
{
    struct robot_page_context *p = ctx;
    const int64_t              id = json_member_int(call->body, "question");
    const struct bytes         answer_text = command_request_string_field(call->body, "answer");
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    const enum gz_err e =
        robot_store_human_answer(&v.task_context, &call->who, id, answer_text, call->now);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "已有人应答，或机器人已停止等待");
    if (e == GZ_MALFORMED) (void)buf_addf(&call->why, "请写 1 至 %d 个字节", ROBOT_ANSWER_MAX);
    return e;
}

typedef enum gz_err (*task_action_fn)(const struct robot_task_context *o, const struct account *by,
                                      int64_t task, struct time now);

/* Applies the action to each task separately, so other requests may run in between. Tasks that have
 * ended meanwhile are skipped. */
static enum gz_err run_action_on_each_task(struct robot_page_context *p, struct page_call *call,
                                           const json_t *tasks, task_action_fn action,
                                           json_t **answer)
{
    json_int_t done = 0;
    JSON_EACH(task, tasks) {
        DEFER(robot_page_request_close) struct robot_page_request v = {0};
        TRY(robot_page_request_open(p, call, &v));
        const enum gz_err e =
            action(&v.task_context, &call->who, json_integer_value(task), call->now);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (e == GZ_MISSING) audit_note_mark_last_object_refused(err_name(e));
        done += e == GZ_OK;
    }
    if (done == 0 && json_array_size(tasks) > 0)
        return refuse(&call->why, GZ_MISSING, "任务状态已变化：请刷新页面后查看");
    *answer = json_pack("{s:I}", "done", done);
    return GZ_OK;
}

/* The unfinished robot tasks that the user may see. "Stop all" stops the waiting tasks before the
 * running ones, because a freed robot would otherwise start a waiting task. */
struct open_robot_task_lists {
    struct robot_page_request *view;
    json_t                    *waiting, *running;
};

static enum gz_err collect_open_task(void *ctx, const struct robot_task_metadata *h)
{
    const struct open_robot_task_lists *x = ctx;
    json_t                             *list = h->state == ROBOT_WAITING   ? x->waiting
                                               : h->state == ROBOT_RUNNING ? x->running
                                                                           : NULL;
    if (list == NULL || !loan_access_checker_may_see(&x->view->access_checker, h->matter_id))
        return GZ_OK;
    return json_append(list, json_integer(h->id));
}

static enum gz_err list_open_tasks(struct robot_page_context *p, struct page_call *call,
                                   json_t *waiting, json_t *running)
{
    DEFER(robot_page_request_close) struct robot_page_request v = {0};
    TRY(robot_page_request_open(p, call, &v));
    struct open_robot_task_lists x = {&v, waiting, running};
    return robot_task_metadata_list(v.task_context.db, time_to_ms(call->now), collect_open_task,
                                    &x);
}

static enum gz_err post_stop_tasks(void *ctx, struct page_call *call, json_t **answer)
{
    struct robot_page_context *p = ctx;
    const json_t              *tasks = json_object_get(call->body, "tasks");
    DEFER(json_unref) json_t  *all = json_array();
    DEFER(json_unref) json_t  *running = json_array();
    if (tasks != NULL) return run_action_on_each_task(p, call, tasks, robot_cancel_task, answer);
    TRY(list_open_tasks(p, call, all, running));
    json_array_extend(all, running);
    return run_action_on_each_task(p, call, all, robot_cancel_task, answer);
}

static enum gz_err post_restart_tasks(void *ctx, struct page_call *call, json_t **answer)
{
    return run_action_on_each_task(ctx, call, json_object_get(call->body, "tasks"),
                                   robot_restart_task, answer);
}

const struct page_route robots_page_routes[] = {
    {"GET /api/robots", get_robots_overview},
    {"GET /api/robots/waiting", get_counts_of_robot_work_awaiting_staff},
    {"GET /api/robots/rounds", get_task_groups},
    {"GET /api/robots/tasks/{id}", get_task_details},
    {"GET /api/robots/pictures/{id}", get_task_screenshot},
    {"GET /api/robots/questions/{id}", get_robot_question_image},
    {"GET /api/robots/flows", get_robot_scripts},
    {"GET /api/robots/flows/{id}", get_robot_script},
    {"POST /api/robots/collect", post_collect_loan_data},
    {"POST /api/robots/reply", post_answer_to_robot},
    {"POST /api/robots/stop", post_stop_tasks},
    {"POST /api/robots/again", post_restart_tasks},
};
const size_t robots_page_routes_n = COUNT_OF(robots_page_routes);
