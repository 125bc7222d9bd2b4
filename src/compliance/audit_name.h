/* Looks up the Chinese display name of an action in the audit log. A log line stores only facts
 * about the request, such as its route. The name is found when the line is read, so old lines get
 * names too. No I/O. */
#pragma once
#include "base/bytes.h"

#define AUDIT_GROUPS(X)                                                                            \
    X(SIGN_IN, "登录")                                                                             \
    X(FILES, "下载与导出")                                                                         \
    X(EVIDENCE, "存证与贷款记录")                                                                  \
    X(SUIT, "起诉与立案")                                                                          \
    X(CASE, "案件办理")                                                                            \
    X(NOTICE, "通知与和解")                                                                        \
    X(REPORT, "费用与报表")                                                                        \
    X(ROBOT, "扫描件与机器人")                                                                     \
    X(PRIVACY, "授权与个人信息")                                                                   \
    X(PROCEDURE, "投诉、补偿、应急与退出")                                                         \
    X(INTAKE, "立案审查")                                                                          \
    X(TRIAL, "审理与执行")                                                                         \
    X(PARTY, "被告的诉讼活动")                                                                     \
    X(FILER, "原告的接口调用")                                                                     \
    X(ACCOUNT, "账号")                                                                             \
    X(OPERATION, "运维与审计")
#define AUDIT_GROUP_ENUM(name, label) AUDIT_GROUP_##name,
enum audit_action_category { AUDIT_GROUPS(AUDIT_GROUP_ENUM) AUDIT_GROUPS_N };
const char *audit_action_category_label(enum audit_action_category group);

/* The display name of an action in the audit log. Each key is a pattern for the requests that get
 * this name, and the most specific key wins:
 * - "POST /api/x" matches a route, as in api/route_table.c;
 * - "POST /api/x:drop" also needs the body's `act` to be "drop";
 * - "POST /api/x:add#what=waiver" also needs the body's `what` to be "waiver";
 * - "GET /api/x/{name}#{name}=a*" needs the path's {name} to begin with "a";
 * - "POST /api/x#?act=grant" needs the query's `act` to be "grant";
 * - "hold.add" matches a log line that has no route, by its permission.
 * The condition after '#' is called a detail. In it, true counts as "true", and false or an absent
 * member as the empty text. Log lines store the detail, so never change a released one. A key with
 * a detail also needs a key without it, to name the log lines of earlier releases. */
struct audit_action_display_name {
    enum audit_action_category group;
    const char                *label;
    const char *const *keys; /* The patterns of the requests with this name; ends with NULL. */
};
extern const struct audit_action_display_name audit_names[];
extern const size_t                           audit_names_n;

/* The fields of an audit log line that identify the logged action. No field is NULL. */
struct logged_action_key {
    const char *route, *event, *detail;
};
/* Returns the display name of a logged action, or NULL if no pattern in the table matches. */
const struct audit_action_display_name *audit_action_find_display_name(
    struct logged_action_key act);

/* The audit log names some actions by a request parameter, with a condition such as "what=waiver".
 * Returns the first condition that this request meets, or "". The result is a static string, so no
 * user input reaches the log. value_of looks up a request parameter, and returns a NULL pointer if
 * it is absent. */
const char *audit_find_condition_met_by_request(const char *route, const char *event,
                                                struct bytes (*value_of)(void        *ctx,
                                                                         struct bytes source),
                                                void *ctx);
