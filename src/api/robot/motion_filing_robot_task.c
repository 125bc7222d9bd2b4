#include "api/robot/motion_filing_robot_task.h"

#include "app/robot/robot_accounts_and_permissions.h"
#include "app/robot/robot_task_control.h"
#include "app/robot/robot_step_and_file_storage.h"
#include "document/pdf_join_and_split.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const char *const motion_flows[] = {"court-application", "court-application-status"};

/* Returns the label, as listed in flows/words.yaml, of the court website's menu entry for this kind
 * of motion, or NULL if there is none. */
static const char *website_menu_entry_for_motion(const char *kind)
{
    static const char *const entries[][2] = {
        {"amendment", "变更诉讼请求"}, {"evidence", "补充证据"}, {"withdrawal", "申请撤诉"},
        {"preservation", "申请保全"},  {"appeal", "提起上诉"},   {"enforcement", "申请执行"}};
    for (size_t i = 0; i < COUNT_OF(entries); i++)
        if (strcmp(entries[i][0], kind) == 0) return entries[i][1];
    return NULL;
}

enum gz_err motion_robot_check_can_file(void *task_context, struct db *db, const char *website,
                                        const char *motion_kind, struct buf *why)
{
    struct robot_task_context o = *(const struct robot_task_context *)task_context;
    o.db = db;
    if (o.scripts == NULL || website_menu_entry_for_motion(motion_kind) == NULL) return GZ_MISSING;
    for (size_t i = 0; i < COUNT_OF(motion_flows); i++) {
        const struct flow *flow = flow_library_find(o.scripts, motion_flows[i]);
        if (flow == NULL || !bytes_eq(flow->system, bytes_str(website))) return GZ_MISSING;
    }
    const enum gz_err e = robot_check_permit_for_court_website(&o, bytes_str(website), why);
    return e == GZ_MISSING ? GZ_CONFLICT : e;
}

/* Converts a picture to PDF, because the websites accept only PDF. Any other file is left unchanged
 * for the website to reject. */
static enum gz_err convert_picture_to_pdf(struct website_upload_file *file)
{
    DEFER(buf_fini) struct buf page = {0};
    char                      *ending = strrchr(file->name, '.');
    if (bytes_starts(buf_bytes(&file->pdf), BYTES_LIT("%PDF-"))) return GZ_OK;
    if (ending == NULL || strlen(ending) < strlen(".pdf")) return GZ_OK;
    const enum gz_err e = pdf_from_image(buf_bytes(&file->pdf), &page);
    if (e != GZ_OK) return e == GZ_MALFORMED || e == GZ_LIMIT ? GZ_OK : e;
    memcpy(ending, ".pdf", sizeof ".pdf");
    file->pdf.n = 0;
    return buf_add(&file->pdf, buf_bytes(&page));
}

/* Builds the parameters of the robot script that files a motion. They include the bank's reference
 * number, by which the robot later finds the motion on the website. A full stop follows the number,
 * so that 1 does not match 10. */
static json_t *motion_script_parameters(const struct robot_order_to_file_on_website *order)
{
    const struct website_filing_package *p = order->package;
    json_t                              *names = json_array();
    for (size_t i = 0; i < p->n; i++) json_array_append_new(names, json_string(p->files[i].name));
    return JSON_OBJECT_OF(
        PUT("收件编号", order->receipt_number),
        PUT("申请",
            JSON_OBJECT_OF(PUT("事项", website_menu_entry_for_motion(order->f->kind)),
                           PUT("标记", json_sprintf("本行编号%s。", order->f->reference)),
                           PUT("申请说明",
                               json_sprintf("本行编号%s。请求和理由见附件。", order->f->reference)),
                           PUT_IF_ANY("申请金额", json_member_as_const(p->form_values, "金额")),
                           PUT("材料", JSON_OBJECT_OF(PUT("申请材料", names))))));
}

enum gz_err motion_robot_task_create(void *task_context, struct db *db,
                                     const struct robot_order_to_file_on_website *order,
                                     int64_t                                     *task_id)
{
    struct robot_task_context                o = *(const struct robot_task_context *)task_context;
    struct website_filing_package           *p = order->package;
    const struct time                        now = clock_now();
    DEFER(robot_task_fini) struct robot_task t = {0};
    const char                              *flow = motion_flows[0];
    int64_t                                  number;
    o.db = db;
    for (size_t i = 0; i < p->n; i++) TRY(convert_picture_to_pdf(&p->files[i]));
    DEFER(json_unref) json_t *parameters = motion_script_parameters(order);
    if (parameters == NULL) return GZ_MEMORY;
    const struct robot_task_request asked = {.matter_id = order->f->matter_id,
                                             .requester_id = order->f->filed_by,
                                             .contract_no = buf_bytes(&p->contract_no),
                                             .flows_n = 1,
                                             .flows = &flow,
                                             .parameters = parameters,
                                             .login = order->login};
    TRY(robot_queue_requested_tasks(&o, &asked, now, task_id));
    TRY(robot_task_get(db, *task_id, &t));
    for (size_t i = 0; i < p->n; i++)
        TRY(robot_file_store(&o, &t, ROBOT_UPLOAD, bytes_str(p->files[i].name),
                             buf_bytes(&p->files[i].pdf), now, &number));
    return GZ_OK;
}
