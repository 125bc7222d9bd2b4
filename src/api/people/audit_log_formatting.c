#include "api/people/audit_log_formatting.h"

#include "app/evidence/result_file.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"

struct audit_label {
    const char *code, *label;
};
static const struct audit_label listener_labels[] = {{"pages", "网页"},
                                                     {"phone", "手机"},
                                                     {"party", "当事人网页"},
                                                     {"command", "命令"},
                                                     {"robot", "机器人"},
                                                     {"api", "接口"},
                                                     {AUDIT_ENDPOINT_DELIVERY, "自动提交法院"},
                                                     {0}};
static const struct audit_label result_labels[] = {{AUDIT_DONE, "成功"},
                                                   {"role", "拒绝：角色无权"},
                                                   {"reach", "拒绝：超出权限范围"},
                                                   {"same_person", "拒绝：须由他人办理"},
                                                   {"training", "拒绝：培训无效"},
                                                   {"reason", "未办理：须填写理由"},
                                                   {"code", "未办理：须验证动态口令"},
                                                   {"limit", "拒绝：超过次数"},
                                                   {"signed_out", "拒绝：未登录"},
                                                   {AUDIT_REPEATED, "拒绝：多次请求合并计数"},
                                                   {"GZ_DENIED", "拒绝：身份或权限不符"},
                                                   {"GZ_MISSING", "拒绝：对象不存在或无权查看"},
                                                   {"GZ_MALFORMED", "未办理：填写有误"},
                                                   {"GZ_CONFLICT", "未办理：当前状态不允许"},
                                                   {"GZ_BUSY", "未办理：须稍后重试"},
                                                   {0}};

static const char *find_label_of_code(const struct audit_label *labels, const char *code,
                                      const char *fallback)
{
    while (labels->code != NULL && strcmp(labels->code, code) != 0) labels++;
    return labels->code == NULL ? fallback : labels->label;
}

/* Returns the Chinese label of an audit log line's action. A request that was refused before its
 * body was read may name no action, and gets a generic label. */
static const char *label_of_action(const json_t *line, const struct audit_action_display_name *name)
{
    const enum act act = permission_find_action_by_name(json_member_bytes(line, "act"));
    if (name != NULL) return name->label;
    if (line == NULL) return "无法读取的日志";
    if (!json_member_is(line, "result", AUDIT_DONE)) return "未受理的请求";
    return act == ACT_NONE ? "其他操作" : permission_of(act)->what;
}

static const char *label_of_actor(const json_t *line, const char *person, char out[AUDIT_NAME_SIZE])
{
    if (person[0] != 0) return person;
    if (!json_member_is(line, "by", "")) return audit_actor_label(json_member_str(line, "by"), out);
    if (json_member_is(line, "door", AUDIT_ENDPOINT_DELIVERY)) return "系统";
    return json_member_is(line, "door", "command") ? "未具名" : "未登录";
}

static const char *label_of_role(const char *name)
{
    for (enum role r = ROLE_NOBODY + 1; r < ROLES; r++)
        if (strcmp(role_name(r), name) == 0) return role_label(r);
    return name;
}

enum gz_err audit_line_display_json(struct audit_log_case_number_lookup *objects,
                                    const struct audit_line *line, json_t **out)
{
    static const char *const       copied[] = {"at",     "by",     "role",    "unit",  "act",
                                               "event",  "door",   "from",    "thing", "loan",
                                               "result", "reason", "request", "item"};
    const json_t                  *json = line->json;
    const struct logged_action_key act = audit_line_get_action(json);
    const struct audit_action_display_name *name = audit_action_find_display_name(act);
    char                                    actor[AUDIT_NAME_SIZE];
    struct account                          account;
    const bool                              is_staff =
        !json_member_is(json, "door", "api") &&
        account_get(objects->db, json_member_bytes(json, "by"), &account) == GZ_OK;
    const char *person = is_staff ? account.person : "", *reason = json_member_str(json, "reason");
    *out = JSON_OBJECT_OF(
        PUT("n", line->line_number), PUT("is_intact", line->is_intact), PUT("person", person),
        PUT("role_label", label_of_role(json_member_str(json, "role"))),
        PUT("act_label", label_of_action(json, name)),
        PUT("door_label", find_label_of_code(listener_labels, json_member_str(json, "door"), "")),
        PUT("result_label",
            find_label_of_code(result_labels, json_member_str(json, "result"), "拒绝")),
        PUT("by_label", label_of_actor(json, person, actor)),
        PUT("group_label", name == NULL ? "" : audit_action_category_label(name->group)),
        /* A logged reason that only repeats the name of the action is hidden, because the action's
         * label already shows it. */
        PUT("reason_label", strcmp(reason, act.event) == 0 ? "" : reason));
    if (*out == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < COUNT_OF(copied); i++)
        TRY(json_put(*out, copied[i], json_string(json_member_str(json, copied[i]))));
    (void)json_object_set(*out, "count", json_object_get(json, "count"));
    return audit_line_add_contract_and_case(objects, json, *out);
}

static const struct audit_label csv_columns[] = {
    {"at", "时间"},    {"by", "登录名"},      {"person", "姓名"},      {"role_label", "角色"},
    {"unit", "机构"},  {"act_label", "操作"}, {"door_label", "渠道"},  {"from", "来源地址"},
    {"thing", "对象"}, {"reason", "理由"},    {"result_label", "结果"}};
/* These CSV columns come last, after the hashes and the stored text, because programs read the
 * earlier columns by position. */
static const struct audit_label csv_last_columns[] = {{"group_label", "操作类别"},
                                                      {"item", "事项"},
                                                      {"contract_no", "合同编号"},
                                                      {"reference", "案件编号"},
                                                      {"case_number", "案号"}};

enum gz_err audit_csv_add_header(struct buf *out)
{
    TRY(buf_add_str(out, "序号,"));
    for (size_t i = 0; i < COUNT_OF(csv_columns); i++)
        TRY(buf_add_all(out, csv_columns[i].label, ","));
    TRY(buf_add_str(out, "前一条哈希值,哈希值,原文"));
    for (size_t i = 0; i < COUNT_OF(csv_last_columns); i++)
        TRY(buf_add_all(out, ",", csv_last_columns[i].label));
    return buf_add_str(out, "\r\n");
}

enum gz_err audit_csv_add_line(struct audit_log_case_number_lookup *objects,
                               const struct audit_line *line, struct buf *out)
{
    DEFER(json_unref) json_t *view = NULL;
    char                      previous[2 * HASH_SIZE + 1], hash[2 * HASH_SIZE + 1];
    TRY(audit_line_display_json(objects, line, &view));
    TRY(buf_addf(out, "%lld,", (long long)line->line_number));
    for (size_t i = 0; i < COUNT_OF(csv_columns); i++)
        TRY(result_file_add_cell(out, json_member_bytes(view, csv_columns[i].code), ","));
    text_to_hex(line->previous_hash, previous);
    text_to_hex(line->hash, hash);
    TRY(buf_add_all(out, previous, ",", hash, ","));
    TRY(result_file_add_cell(out, bytes_slice(line->text, 0, text_utf8_front(line->text)), ","));
    for (size_t i = 0; i < COUNT_OF(csv_last_columns); i++)
        TRY(result_file_add_cell(out, json_member_bytes(view, csv_last_columns[i].code),
                                 i + 1 < COUNT_OF(csv_last_columns) ? "," : "\r\n"));
    return GZ_OK;
}
