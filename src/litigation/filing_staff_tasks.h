/* The tasks that staff get when a court filing needs their attention, with the messages shown.
 * Pure. */
#pragma once
#include <assert.h>
#include <stdint.h>

/* The tasks that a court filing can create for staff, each at most once per filing. Columns:
 * number, constant, name, lifetime, message. A task closes automatically as the filing progresses
 * (PASSES) or only by hand (STAYS). The numbers are stored, so only append rows. */
#define FILING_TASKS(X)                                                                            \
    X(1, CONFLICT, "conflict", STAYS, "法院在该编号下收有另一份内容：请与法院核对")                \
    X(2, DEFECTS, "defects", PASSES, "法院未收件：请按所列缺陷改正、复核后重新提交")               \
    X(3, IN_FLIGHT, "in_flight", PASSES, "上次发送可能仍会生效：请在查明后再修改或放弃")           \
    X(4, FREE, "free", PASSES, "已查明上次发送未生效：现可修改或放弃")                             \
    X(5, STUCK, "stuck", PASSES, "多次提交失败：请检查网络与法院平台，系统将继续尝试")             \
    X(6, USE_SUPPLEMENT, "use_supplement", PASSES, "法院已收件：如需修改，须待法院要求补正")       \
    X(7, USE_WITHDRAWAL, "use_withdrawal", PASSES, "法院已收件：如需放弃，请提交撤诉申请")         \
    X(8, FILED_THOUGH_DROPPED, "filed_though_dropped", STAYS,                                      \
      "已放弃的申请法院仍已收件：请决定是否撤诉")                                                  \
    X(9, SUPPLEMENT_DUE, "supplement_due", PASSES, "法院要求补正：请在期限内一次补齐")             \
    X(10, RETURNED, "returned", STAYS, "法院已退回：请核对时效与保证期间，决定是否重新起诉")       \
    X(11, REFUSED, "refused", STAYS, "裁定不予受理：请核对上诉期限")                               \
    X(12, WITHDRAWN, "withdrawn", STAYS, "已撤回：请按重新计算的期限，决定是否重新起诉")           \
    X(13, DEEMED_WITHDRAWN, "deemed_withdrawn", STAYS,                                             \
      "裁定按撤诉处理：请按重新计算的期限，决定是否重新起诉")                                      \
    X(14, UNKNOWN_STATE, "unknown_state", PASSES, "法院返回了系统无法识别的状态：请向法院查明")    \
    X(15, FEE, "fee", PASSES, "诉讼费未缴清：逾期可能按撤诉处理，危及保证期间")                    \
    X(16, RECEIPT, "receipt", STAYS, "法院回执核验不符：不视为已收件，请与法院核对")               \
    X(17, VANISHED, "vanished", STAYS,                                                             \
      "法院丢失了已收的申请或其部分流程记录：请凭回执联系法院，再按原内容重新提交")                \
    X(18, ROBOT, "robot", PASSES,                                                                  \
      "机器人在法院网站上停止，可能已提交：请查看原因后点击“重新开始”；将先查询，不会重复提交")    \
    X(19, REQUEST_REFUSED, "request_refused", STAYS,                                               \
      "法院裁定不准许该申请：案件照常审理，请按时缴费、到庭")                                      \
    X(20, DOUBLE, "double", STAYS, "法院网站上有两件相同的申请：请登录网站撤回其中一件")           \
    X(21, UNCHECKED, "unchecked", STAYS, "未能查明法院网站上是否有两件相同的申请：请登录网站核对") \
    X(22, CHANGED, "changed", STAYS, "记录有变更，法院所收仍为原内容：请补正、变更请求或撤诉")     \
    X(23, DISMISSED, "dismissed", STAYS, "裁定驳回起诉：请决定上诉，或修改后重新起诉")             \
    X(24, GATEWAY, "gateway", PASSES, "请求超过网关上限 (413)，无需改材料：请运维人员调高上限")    \
    X(25, PARTY_PAPER, "party_paper", STAYS, "法院转来被告的材料：请在“案件动态”中查阅")           \
    X(26, RESPONSE_DUE, "response_due", STAYS,                                                     \
      "被告的证据或管辖权异议待回应：请在“案件动态”中起草意见")                                    \
    X(27, SETTLEMENT_DECLINED, "settlement_declined", STAYS,                                       \
      "被告不同意调解方案：请重新协商后再次申请，或继续诉讼")                                      \
    X(28, ABSENT, "absent", STAYS, "法院登记本行未到庭，可能按撤诉处理：请立即书面说明理由")       \
    X(29, TRANSFER, "transfer", STAYS,                                                             \
      "法院裁定移送管辖，原定开庭不再进行：请在“案件动态”中查阅裁定，并核对上诉期")                \
    X(30, HELD_EXPIRED, "held_expired", PASSES,                                                    \
      "诉讼时效或保证期间已届满，暂缓提交：请重新起草，或请复核人准许提交")                        \
    X(31, HELD_CONFLICT, "held_conflict", PASSES,                                                  \
      "各系统数据不一致，暂缓提交：请在案件页核对，一致后自动提交")                                \
    X(32, HELD_LACKING, "held_lacking", PASSES,                                                    \
      "贷款没有新的余额，暂缓提交：请核实是否已结清，确认仍有欠款后自动提交")                      \
    X(33, HELD_STOPPED, "held_stopped", PASSES, "新业务已暂停，暂缓提交：恢复后自动提交")          \
    X(34, COURT_OUTDATED, "court_outdated", PASSES,                                                \
      "法院受理平台须先升级，升级后自动提交：期限临近的，请改在窗口提交")
enum filing_staff_task {
    FILING_TASK_NONE,
#define FILING_TASK_ENUM(number, constant, name, life, sentence) FILING_TASK_##constant = number,
    FILING_TASKS(FILING_TASK_ENUM)
#undef FILING_TASK_ENUM
        FILING_TASKS_END
};
enum { FILING_TASK_LAST = FILING_TASKS_END - 1 };

/* A set of tasks, written FILING_TASK_BIT(FEE) | FILING_TASK_BIT(ABSENT). Sets are never stored or
 * sent. */
typedef uint64_t filing_task_set;
static_assert(FILING_TASK_LAST < 8 * sizeof(filing_task_set), "a set has a bit for each task");
#define FILING_TASK_BIT_OF(task)  ((filing_task_set)1 << (task))
#define FILING_TASK_BIT(constant) FILING_TASK_BIT_OF(FILING_TASK_##constant)
/* A queued filing that may not leave the bank yet has one of these tasks. */
#define FILING_TASKS_OF_HOLDS                                                                      \
    (FILING_TASK_BIT(HELD_EXPIRED) | FILING_TASK_BIT(HELD_CONFLICT) |                              \
     FILING_TASK_BIT(HELD_LACKING) | FILING_TASK_BIT(HELD_STOPPED))
