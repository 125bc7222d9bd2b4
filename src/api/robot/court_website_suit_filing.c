#include "api/robot/court_website_suit_filing.h"

#include "api/command_socket_auth.h"
#include "api/socket_command_helpers.h"
#include "app/error_advice_texts.h"
#include "app/audit_note.h"
#include "app/litigation/filing/waiting_filing.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "app/litigation/suit/suit_access.h"
#include "app/robot/unfinished_court_filing_draft.h"
#include "app/robot/robot_accounts_and_permissions.h"
#include "app/robot/robot_step_and_file_storage.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/website_filing.h"

/* The names of the robot scripts (flows) that file a suit and a supplement on a court's website. */
static const char file_flow[] = "court-filing", supplement_flow[] = "court-supplement";

/* Builds the parameters of the robot's filing script: {"申请" (filing): {…, "材料" (documents):
 * {…}}}. All documents of a supplement go into one upload field. */
static json_t *filing_script_parameters(const struct robot_order_to_file_on_website *order)
{
    const struct website_filing_package *p = order->package;
    if (order->receipt_number[0] == 0) return json_pack("{s:O}", "申请", p->form_values);
    json_t *names = json_array();
    for (size_t i = 0; i < p->n; i++) json_array_append_new(names, json_string(p->files[i].name));
    return json_pack("{s:s, s:{s:{s:o}, s:s}}", "收件编号", order->receipt_number, "申请", "材料",
                     "补充的材料", names, "说明", "已按要求补正，补充材料见附件。");
}

static enum gz_err create_filing_robot_task(void                                        *ctx,
                                            const struct robot_order_to_file_on_website *order,
                                            int64_t                                     *task)
{
    const struct robot_task_context *o = ctx;
    const struct time                now = clock_now();
    DEFER(json_unref) json_t        *parameters = filing_script_parameters(order);
    const char               *flow = order->receipt_number[0] == 0 ? file_flow : supplement_flow;
    struct robot_task_request asked = {.flows_n = 1, .flows = &flow, .login = order->login};
    DEFER(robot_task_fini) struct robot_task t = {0};
    int64_t                                  number;
    if (parameters == NULL) return GZ_MEMORY;
    asked.matter_id = order->f->matter_id;
    asked.requester_id = order->f->filed_by;
    asked.contract_no = buf_bytes(&order->package->contract_no);
    asked.parameters = parameters;
    TRY(robot_queue_requested_tasks(o, &asked, now, task));
    TRY(robot_task_get(o->db, *task, &t));
    if (flow == file_flow)
        TRY(hand_over_court_draft_to_new_task(o, flow_library_find(o->scripts, flow)->system, &t));
    for (size_t i = 0; i < order->package->n; i++) {
        const struct website_upload_file *p = &order->package->files[i];
        TRY(robot_file_store(o, &t, ROBOT_UPLOAD, bytes_str(p->name), buf_bytes(&p->pdf), now,
                             &number));
    }
    return GZ_OK;
}

bool website_filing_is_set_up(void *task_context, struct db *db)
{
    DEFER(buf_fini) struct buf why = {0};
    struct robot_task_context  o = *(const struct robot_task_context *)task_context;
    const struct flow *flow = o.scripts == NULL ? NULL : flow_library_find(o.scripts, file_flow);
    o.db = db;
    return flow != NULL && robot_check_permit_for_court_website(&o, flow->system, &why) == GZ_OK;
}

static enum gz_err file_suit_by_api_or_robot(const struct website_filing_context *d,
                                             const struct litigation_context     *l,
                                             const struct account *who, struct bytes reference,
                                             struct bytes batch, bool *has_filing_api,
                                             struct buf *why)
{
    struct robot_task_context office = *d->task_context;
    const struct flow        *flow =
        office.scripts == NULL ? NULL : flow_library_find(office.scripts, file_flow);
    *has_filing_api = false;
    if (d->has_filing_api) TRY(suit_uses_court_api(l, reference, has_filing_api, why));
    if (*has_filing_api) {
        TRY(suit_submit_to_court(l, who, reference, batch, why));
        d->on_filed(d->ctx);
        return GZ_OK;
    }
    if (flow == NULL) return refuse(why, GZ_MISSING, advice_text_for_web(ADVICE_NO_WEBSITE_SCRIPT));
    office.db = l->db; /* The filing and the robot's task share one transaction. */
    TRY(robot_check_permit_for_court_website(&office, flow->system, why));
    const struct website_filing_channel channel = {flow->system, &office, create_filing_robot_task};
    return suit_submit_on_website(l, who, reference, batch, &channel, why);
}

enum gz_err website_filing_run_command(const struct website_filing_context *d,
                                       const struct route *route, const json_t *request,
                                       json_t **answer, struct buf *why)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct account                                               who;
    bool                                                         has_interface;
    TRY(litigation_context_acquire(d->suits, &l, why));
    TRY(command_authorise_user(l->db, route, request, &who, why));
    const struct permission_request permit = command_auth_permit(&who, route->act);
    const struct bytes              reference = command_request_string_field(request, "reference");
    TRY(suit_access_check(l, &permit, reference, why));
    TRY(file_suit_by_api_or_robot(d, l, &who, reference,
                                  command_request_string_field(request, "batch"), &has_interface,
                                  why));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:s}", "way", has_interface ? "interface" : "site"));
}

enum gz_err website_filing_refuse_if_held(const struct website_filing_context *d, struct db *db,
                                          int64_t task_id, json_t *answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    struct website_filing_row                                    s;
    struct filing_clearance                                      clearance;
    enum gz_err e = website_filing_of_robot_task(db, task_id, &s);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(litigation_context_acquire(d->suits, &l, &why));
    TRY(waiting_filing_clear(l, s.filing_id, SUIT_WAY_ROBOT, &clearance, &why));
    e = clearance.hold == SUIT_HOLD_NONE ? motion_check_before_sending(l, s.filing_id, &why)
                                         : GZ_CONFLICT;
    if (e != GZ_CONFLICT) return e;
    return json_put(answer, "refusal", json_stringn((const char *)why.p, why.n));
}

/* Files one suit, and adds it to `filed` or `refused`. A refusal does not stop the other suits. */
static enum gz_err file_suit_and_record_outcome(const struct website_filing_context *d,
                                                const struct litigation_context     *l,
                                                const struct page_call *call, const char *reference,
                                                json_t *filed, json_t *refused)
{
    DEFER(buf_fini) struct buf why = {0};
    bool                       has_interface;
    enum gz_err                e = suit_access_check(l, &call->permit, bytes_str(reference), &why);
    if (e == GZ_OK)
        e = file_suit_by_api_or_robot(d, l, &call->who, bytes_str(reference),
                                      command_request_string_field(call->body, "batch"),
                                      &has_interface, &why);
    if (e == GZ_OK)
        return json_array_append_new(filed, json_string(reference)) == 0 ? e : GZ_MEMORY;
    audit_note_mark_last_object_refused(err_name(e));
    if (why.n == 0) TRY(buf_add_str(&why, error_text(e)));
    json_t *row = json_pack("{s:s, s:s%}", "reference", reference, "why", why.p, why.n);
    return json_append(refused, row);
}

static enum gz_err post_website_filing(void *ctx, struct page_call *call, json_t **answer)
{
    const struct website_filing_context *d = ctx;
    const json_t                        *wanted = json_object_get(call->body, "references");
    const size_t                         n = json_array_size(wanted);
    DEFER(json_unref) json_t            *filed = json_array();
    DEFER(json_unref) json_t            *refused = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    if (n == 0 || n > SITE_TOGETHER_MAX)
        return refusef(&call->why, GZ_MALFORMED, "请选择 1 至 %d 件案件后提交", SITE_TOGETHER_MAX);
    TRY(litigation_context_acquire(d->suits, &l, &call->why));
    for (size_t i = 0; i < n; i++) {
        const char *reference = json_string_value(json_array_get(wanted, i));
        TRY(file_suit_and_record_outcome(d, l, call, reference == NULL ? "" : reference, filed,
                                         refused));
    }
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:O, s:O}", "filed", filed, "refused", refused));
}

const struct page_route site_door_routes[] = {
    {"POST /api/filings/site", post_website_filing},
};
const size_t site_door_routes_n = COUNT_OF(site_door_routes);
