#include "app/robot/robot_task_control.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/audit_note.h"
#include "app/loan/searchable_loan.h"
#include "app/loan/loan_access_checker.h"
#include "app/record/loan_number.h"
#include "app/record/loan_text_encryption.h"
#include "app/robot/borrower_search.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/loan_and_suit_list_cache.h"
#include "store/robot/robot_access.h"
#include "store/robot/robot_collected_loan_data.h"

enum {
    ABOUT_SIZE = 128,
    COLLECTED_MAX = 2000,
    DAY_MINUTES = 24 * 60,
};

/* --- what the asking person reaches ----------------------------------------------------------- */

static const char out_of_scope[] = "合同不存在，或不是本支行的逾期贷款";

bool robot_loan_is_in_scope(const struct robot_task_context *o, int64_t matter_id)
{
    return o->access == NULL || loan_access_checker_may_see(o->access, matter_id);
}

enum gz_err robot_task_get_in_scope(const struct robot_task_context *o, int64_t id,
                                    struct robot_task *out)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(robot_task_get(o->db, id, &t));
    if (!robot_loan_is_in_scope(o, t.matter_id)) return GZ_MISSING;
    *out = t;
    t = (struct robot_task){0};
    return GZ_OK;
}

enum gz_err robot_task_open(const struct robot_task_context *o, int64_t id, struct robot_task *out)
{
    TRY(robot_task_get_in_scope(o, id, out));
    audit_note_loan(out->matter_id);
    return GZ_OK;
}

/* Call it before the transaction, which writes the request's audit log lines. */
static enum gz_err check_access_to_task(const struct robot_task_context *o, int64_t id)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    return robot_task_open(o, id, &t);
}

/* --- encrypting and decrypting a robot task's JSON -------------------------------------------- */

static const char *task_encryption_context(const struct robot_task *t, char out[ABOUT_SIZE])
{
    (void)snprintf(out, ABOUT_SIZE, "robot.task/%s/%lld", t->script_name, (long long)t->created_ms);
    return out;
}

enum gz_err robot_task_decrypt(const struct robot_task_context *o, const struct robot_task *t,
                               json_t **task_json)
{
    DEFER(wiped_buf_fini) struct buf plaintext = {0};
    char                             about[ABOUT_SIZE];
    TRY(loan_text_decrypt(o->bank, o->db, t->matter_id,
                          bytes_str(task_encryption_context(t, about)),
                          buf_bytes(&t->encrypted_data), &plaintext));
    *task_json = json_parse(buf_bytes(&plaintext));
    return *task_json == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err robot_task_encrypt(const struct robot_task_context *o, const json_t *task_json,
                               struct robot_task *t)
{
    DEFER(wiped_buf_fini) struct buf plaintext = {0};
    char                             about[ABOUT_SIZE];
    DEFER(free_secret_text) char    *whole = json_dumps(task_json, JSON_COMPACT);
    if (whole == NULL) return GZ_MEMORY;
    TRY(buf_add_str(&plaintext, whole));
    t->encrypted_data.n = 0;
    return loan_text_encrypt(o->bank, o->db, t->matter_id,
                             bytes_str(task_encryption_context(t, about)), buf_bytes(&plaintext),
                             &t->encrypted_data);
}

/* --- queueing new robot tasks ----------------------------------------------------------------- */

/* The loan is read only for a flow that searches by its borrower. */
static enum gz_err add_borrower_to_task(const struct robot_task_context *o, const char *flow_name,
                                        struct bytes contract_no, json_t *task_json)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const struct flow                       *flow = flow_library_find(o->scripts, flow_name);
    const char                              *refusal = NULL;
    if (flow == NULL || flow->purpose != FLOW_COLLECT || !borrower_search_is_used_by(flow))
        return GZ_OK;
    const enum gz_err e =
        loan_facts_read_with_unpublished_records(o->bank, o->db, true, contract_no, &f, &refusal);
    /* The task of a loan that is too large to read stops for want of its parameter, and the other
     * loans of the request go on. */
    if (e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    return borrower_search_prepare_task(&f, flow, task_json);
}

enum gz_err robot_queue_requested_tasks(const struct robot_task_context *o,
                                        const struct robot_task_request *request, struct time now,
                                        int64_t *task_group_id)
{
    *task_group_id = 0;
    for (size_t i = 0; i < request->flows_n; i++) {
        DEFER(robot_task_fini) struct robot_task t = {
            .matter_id = request->matter_id,
            .task_group_id = *task_group_id,
            .state = ROBOT_WAITING,
            .created_ms = time_to_ms(now),
            .not_before_ms =
                request->earliest_start_ms == 0 ? time_to_ms(now) : request->earliest_start_ms,
            .requested_by = request->requester_id};
        DEFER(json_unref) json_t *text =
            json_pack("{s:s%, s:o}", "contract_no", request->contract_no.p, request->contract_no.n,
                      "parameters", json_deep_copy(request->parameters));
        TRY(add_borrower_to_task(o, request->flows[i], request->contract_no, text));
        (void)snprintf(t.script_name, sizeof t.script_name, "%s", request->flows[i]);
        if (request->login != NULL)
            (void)snprintf(t.external_login, sizeof t.external_login, "%s", request->login);
        TRY(robot_task_encrypt(o, text, &t));
        TRY(robot_task_add(o->db, &t));
        *task_group_id = t.task_group_id;
    }
    return GZ_OK;
}

enum gz_err robot_find_loan_by_contract_no(const struct robot_task_context *o,
                                           struct bytes contract_no, int64_t *matter_id)
{
    return loan_number_search(o->bank, o->db, (struct bytes){0}, contract_no, matter_id);
}

struct open_collection_search {
    const struct flow_library *scripts;
    bool                       is_found;
};

/* A waiting filing does not count, because only a new collection may end its hold. */
static enum gz_err find_open_collection(void *ctx, const struct robot_task *t)
{
    struct open_collection_search *x = ctx;
    const struct flow             *f = flow_library_find(x->scripts, t->script_name);
    if (f != NULL && f->purpose == FLOW_FILE) return GZ_OK;
    x->is_found |= t->state == ROBOT_WAITING || t->state == ROBOT_RUNNING;
    return GZ_OK;
}

/* Converts a time such as "20:00" to its next occurrence in Beijing. Empty text yields 0. */
static enum gz_err next_occurrence_of_time(struct bytes time_text, struct time now, int64_t *out_ms)
{
    uint64_t parts[2] = {0};
    *out_ms = 0;
    if (time_text.n == 0) return GZ_OK;
    if (time_text.n != 5 || time_text.p[2] != ':') return GZ_MALFORMED;
    for (size_t i = 0; i < 5; i++) {
        if (i == 2) continue;
        if (time_text.p[i] < '0' || time_text.p[i] > '9') return GZ_MALFORMED;
        parts[i / 3] = 10 * parts[i / 3] + time_text.p[i] - '0';
    }
    if (parts[0] > 23 || parts[1] > 59) return GZ_MALFORMED;
    const int64_t minute = now.s / 60, wanted = (int64_t)(60 * parts[0] + parts[1]);
    const int64_t wait =
        (wanted - (minute + BEIJING_MINUTES) % DAY_MINUTES + DAY_MINUTES) % DAY_MINUTES;
    *out_ms = time_to_ms((struct time){60 * (minute + wait), 0});
    return GZ_OK;
}

const char *robot_format_start_time(int64_t from_ms, struct time now, char out[ROBOT_BEGINS_SIZE])
{
    const int64_t minute = from_ms / 60000 + BEIJING_MINUTES;
    const int64_t today = (now.s / 60 + BEIJING_MINUTES) / DAY_MINUTES;
    (void)snprintf(out, ROBOT_BEGINS_SIZE, "%s%02d:%02d 起执行",
                   minute / DAY_MINUTES == today ? "" : "明天 ", (int)(minute / 60 % 24),
                   (int)(minute % 60));
    return out;
}

/* Moves the start of the loan's robot tasks forward to from_ms, if they are scheduled for later.
 * Sets *refusal_reason if there are no such tasks. */
static enum gz_err start_loan_tasks_earlier(const struct robot_task_context *o, int64_t matter_id,
                                            int64_t from_ms, const char **refusal_reason)
{
    uint64_t n = 0;
    DB_BEGIN(o->db);
    TRY(robot_task_bring_forward_tasks_of_loan(o->db, matter_id, from_ms, &n));
    if (n > 0) return db_commit(o->db);
    *refusal_reason = "该合同已在机器人处理中";
    return GZ_OK;
}

/* Queues the robot tasks that collect one loan's data, in their own transaction. *refusal_reason
 * receives the reason if none are queued. */
static enum gz_err queue_data_collection_for_loan(const struct robot_task_context *o,
                                                  const struct robot_task_request *common,
                                                  struct bytes typed_no, struct time now,
                                                  const char **refusal_reason)
{
    const char                      *flows[FLOW_LIBRARY_MAX], *id;
    DEFER(wiped_buf_fini) struct buf number = {0};
    struct robot_task_request        order = *common;
    order.flows = flows;
    struct open_collection_search open = {o->scripts, false};
    int64_t                       round;
    for (size_t i = 0; i < flow_library_count(o->scripts); i++)
        if (flow_library_at(o->scripts, i, &id)->purpose == FLOW_COLLECT)
            flows[order.flows_n++] = id;
    const enum gz_err e = robot_find_loan_by_contract_no(o, typed_no, &order.matter_id);
    if (e == GZ_MISSING) *refusal_reason = "该合同无存证记录：请先导入其批量文件";
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    audit_note_loan(order.matter_id);
    if (!robot_loan_is_in_scope(o, order.matter_id)) *refusal_reason = out_of_scope;
    else if (o->check_may_collect != NULL)
        TRY(o->check_may_collect(o, order.matter_id, refusal_reason));
    if (*refusal_reason != NULL) return GZ_OK;
    TRY(robot_task_list_of_loan(o->db, order.matter_id, find_open_collection, &open));
    if (open.is_found)
        return start_loan_tasks_earlier(o, order.matter_id,
                                        order.earliest_start_ms == 0 ? time_to_ms(now)
                                                                     : order.earliest_start_ms,
                                        refusal_reason);
    /* An old system finds a loan only by its exact number. */
    TRY(searchable_loan_recorded_number(o->bank, o->db, order.matter_id, typed_no, &number));
    order.contract_no = buf_bytes(&number);
    DEFER(json_unref) json_t *parameters = json_pack("{s:s%}", "合同编号", number.p, number.n);
    order.parameters = parameters;
    DB_BEGIN(o->db);
    enum gz_err added = robot_queue_requested_tasks(o, &order, now, &round);
    if (added == GZ_OK) added = mark_robot_tasks_requested_for_loan(o->db, order.matter_id, round);
    if (added == GZ_ERASED) *refusal_reason = "该笔贷款的数据已依法销毁";
    if (added != GZ_OK) return added == GZ_ERASED ? GZ_OK : added;
    /* Drop the loan's cached overview, because it shows the robots' status. */
    TRY(list_cache_invalidate_loan(o->db, order.matter_id));
    return db_commit(o->db);
}

enum gz_err robot_queue_data_collection(const struct robot_task_context      *o,
                                        const struct account                 *by,
                                        const struct data_collection_request *request,
                                        struct time now, json_t **answer)
{
    const json_t             *contracts = request->contracts;
    struct robot_task_request common = {.requester_id = by->id};
    DEFER(json_unref) json_t *refused = json_array();
    json_int_t                asked = 0;
    char                      begins[ROBOT_BEGINS_SIZE] = "";
    if (json_array_size(contracts) > COLLECTED_MAX) return GZ_LIMIT;
    TRY(next_occurrence_of_time(request->start_time, now, &common.earliest_start_ms));
    if (common.earliest_start_ms != 0)
        (void)robot_format_start_time(common.earliest_start_ms, now, begins);
    JSON_EACH(number, contracts) {
        const char *text = json_string_value(number), *why = NULL;
        if (text == NULL || text[0] == 0) return GZ_MALFORMED;
        TRY(queue_data_collection_for_loan(o, &common, bytes_str(text), now, &why));
        asked += why == NULL;
        if (why == NULL) continue;
        audit_note_mark_last_object_refused(why == out_of_scope ? "reach" : err_name(GZ_CONFLICT));
        json_array_append_new(refused, json_pack("{s:s, s:s}", "contract_no", text, "why", why));
    }
    *answer = json_pack("{s:I, s:s, s:O}", "asked", asked, "begins", begins, "refused", refused);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- cancelling and restarting robot tasks ---------------------------------------------------- */

static enum gz_err audit_task_action(const struct robot_task_context *o, const struct account *by,
                                     const struct robot_task *t, const char *action,
                                     struct time now)
{
    struct matter m;
    TRY(matter_get_id(o->db, t->matter_id, &m));
    const struct audit a = {.at_ms = time_to_ms(now),
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(t->script_name)};
    return audit_add(o->db, &a);
}

enum gz_err robot_cancel_task(const struct robot_task_context *o, const struct account *by,
                              int64_t task, struct time now)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(check_access_to_task(o, task));
    DB_BEGIN(o->db);
    TRY(robot_task_get(o->db, task, &t));
    if (t.state == ROBOT_RUNNING) t.state = ROBOT_STOPPING;
    else if (t.state == ROBOT_WAITING || t.state == ROBOT_STOPPED) {
        t.state = ROBOT_CANCELLED;
        t.ended_ms = time_to_ms(now);
    } else return GZ_MISSING;
    TRY(robot_task_update(o->db, &t));
    TRY(audit_task_action(o, by, &t, "robot_stopped", now));
    return db_commit(o->db);
}

enum gz_err robot_restart_task(const struct robot_task_context *o, const struct account *by,
                               int64_t task, struct time now)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(check_access_to_task(o, task));
    DB_BEGIN(o->db);
    TRY(robot_task_get(o->db, task, &t));
    if (t.state != ROBOT_STOPPED && t.state != ROBOT_CANCELLED) return GZ_MISSING;
    t.state = ROBOT_WAITING;
    t.tries = 0;
    t.ended_ms = 0;
    t.not_before_ms = time_to_ms(now);
    const struct flow *f = flow_library_find(o->scripts, t.script_name);
    if (f != NULL)
        TRY(robot_account_mark_login_refused(o->db, f->system, bytes_str(t.external_login), 0));
    TRY(robot_task_update(o->db, &t));
    TRY(audit_task_action(o, by, &t, "robot_again", now));
    return db_commit(o->db);
}

static enum gz_err note_task_of_question(void *task_id, const struct robot_question_to_staff *q)
{
    *(int64_t *)task_id = q->task_id;
    return GZ_OK;
}

enum gz_err robot_store_human_answer(const struct robot_task_context *o, const struct account *by,
                                     int64_t question_id, struct bytes answer, struct time now)
{
    int64_t task_id = 0;
    TRY(robot_question_visit_by_id(o->db, question_id, note_task_of_question, &task_id));
    TRY(check_access_to_task(o, task_id));
    if (answer.n == 0 || answer.n > ROBOT_ANSWER_MAX) return GZ_MALFORMED;
    DB_BEGIN(o->db);
    TRY(robot_question_store_answer(o->db, question_id, answer, by->id, time_to_ms(now)));
    return db_commit(o->db);
}
