#include "compliance/request_rate_limits.h"

enum { MINUTE_S = 60, HOUR_S = 3600 };
#define MB(n) ((int64_t)(n) << 20)

/* The rate and size limits for each kind of request. A defendant never reaches the daily quota
 * BUDGET_PAPER, because the limits on the total number of documents and files are lower. One
 * consent uses BUDGET_CHOICE twice: once to show its text or effects, and once to give or withdraw
 * it. */
static const struct budget budgets[BUDGET_KINDS] = {
    [BUDGET_NONE] = {.name = "none"},
    [BUDGET_STRANGER_READ] = {"stranger_read", "查询", MINUTE_S, 600, .requests_of_all = 6000},
    [BUDGET_STRANGER_FILE] = {"stranger_file", "下载文件", MINUTE_S, 30, .requests_of_all = 300,
                              .at_once = 4},
    [BUDGET_INVITATION] = {"invitation", "激活账号", MINUTE_S, 120, .requests_of_all = 1200},
    [BUDGET_SIGN_IN] = {"sign_in", "登录", HOUR_S, .requests = 60},
    [BUDGET_READ] = {"read", "查看页面", HOUR_S, .requests = 3000},
    [BUDGET_FILE] = {"file", "打开文件", HOUR_S, 1000, .at_once = 4, .held_bytes = MB(200)},
    [BUDGET_ARCHIVE] = {"archive", "打包下载", HOUR_S, 40, .at_once = 2, .held_bytes = MB(200)},
    [BUDGET_PICTURE] = {"picture", "查看文件", HOUR_S, .at_once = 2, .held_bytes = MB(2048)},
    [BUDGET_DRAFT] = {"draft", "保存草稿", HOUR_S, 3000, .at_once = 4},
    [BUDGET_CHOICE] = {"choice", "办理授权或变更", HOUR_S, 200, .at_once = 4, .day.steps = 100,
                       .year.steps = 400},
    [BUDGET_OFFER] = {"offer", "提出或答复还款方案", HOUR_S, 200, .at_once = 4, .day.steps = 10,
                      .year.steps = 100},
    [BUDGET_GRIEVANCE] = {"grievance", "提交投诉或申请", HOUR_S, 200, .at_once = 4,
                          .day = {40, MB(100)}, .year = {400, MB(300)}},
    [BUDGET_PAPER] = {"paper", "提交材料", HOUR_S, 1200, .at_once = 4, .day = {1000, MB(250)},
                      .year = {2000, MB(500)}},
    [BUDGET_UPLOAD] = {"upload", "上传文件", HOUR_S, 1200, .at_once = 2, .held_bytes = MB(100)},
    [BUDGET_STAFF_UPLOAD] = {"staff_upload", "上传文件", HOUR_S, .at_once = 4,
                             .held_bytes = MB(800)},
};

const struct budget *budget_of(enum budget_kind kind)
{
    return &budgets[kind];
}

bool request_budget_covers_file_downloads(enum budget_kind kind)
{
    return kind == BUDGET_FILE || kind == BUDGET_ARCHIVE || kind == BUDGET_STRANGER_FILE;
}
