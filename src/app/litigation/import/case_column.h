/* The columns of a sheet of cases (case_sheet.h). docs/user/case-import.md explains them. */
#pragma once
#include "app/litigation/import/sheet_kind.h"

/* X(constant, header, type, how the cell is divided, the template's example). The days from FILED
 * to ENDED stand in the order in which they happen. */
#define CASE_COLUMN_TABLE(X)                                                                       \
    X(CONTRACT, "合同编号", TEXT, NAMES, "（示例）HT-2021-001")                                    \
    X(BORROWERS, "借款人", TEXT, NAMES, "张三")                                                    \
    X(SUB_BRANCH, "经办支行", TEXT, WHOLE, "某某支行")                                             \
    X(OFFICER, "经办人", TEXT, WHOLE, "姓名或登录名")                                              \
    X(COURT, "法院", TEXT, WHOLE, "某某县人民法院")                                                \
    X(NUMBERS, "案号", TEXT, NAMES, "（2023）鲁9902民初101号")                                     \
    X(ENFORCEMENT_NUMBERS, "执行案号", TEXT, NAMES, "（2023）鲁9902执55号")                        \
    X(BORROWER_IDS, "借款人证件号码", TEXT, NAMES, "")                                             \
    X(BORROWER_HOMES, "借款人住所", TEXT, LINES, "")                                               \
    X(GUARANTORS, "保证人", TEXT, NAMES, "李四、王五")                                             \
    X(GUARANTOR_IDS, "保证人证件号码", TEXT, NAMES, "")                                            \
    X(GUARANTOR_HOMES, "保证人住所", TEXT, LINES, "")                                              \
    X(GUARANTEES, "保证方式", TEXT, NAMES, "连带")                                                 \
    X(FILED, "起诉日", DATE, WHOLE, "2023-03-01")                                                  \
    X(ACCEPTED, "立案日", DATE, WHOLE, "2023-03-06")                                               \
    X(DECIDED, "裁判日", DATE, WHOLE, "2023-05-06")                                                \
    X(APPEAL_DECIDED, "二审裁判日", DATE, WHOLE, "")                                               \
    X(EFFECTIVE, "生效日", DATE, WHOLE, "2023-05-26")                                              \
    X(APPLIED, "申请执行日", DATE, WHOLE, "2023-07-03")                                            \
    X(ENFORCED, "执行立案日", DATE, WHOLE, "2023-07-05")                                           \
    X(ENDED, "执行结束日", DATE, WHOLE, "2023-12-20")                                              \
    X(PAY_BY, "履行期限届满日", DATE, WHOLE, "2023-06-05")                                         \
    X(PAPER, "结案方式", TEXT, WHOLE, "判决")                                                      \
    X(APPEAL_RESULT, "二审结果", TEXT, WHOLE, "")                                                  \
    X(END, "执行结果", TEXT, WHOLE, "终本")                                                        \
    X(ASSETS, "查封财产", TEXT, LINES, "某路1号房产；尾号0001账户")                                \
    X(ASSET_KINDS, "财产种类", TEXT, NAMES, "不动产；存款")                                        \
    X(FROZEN, "查封日", DATE, NAMES, "2026-03-02")                                                 \
    X(FROZEN_UNTIL, "查封到期日", DATE, NAMES, "2029-03-01；2027-03-01")                           \
    X(BALANCE_DAY, "余额基准日", DATE, WHOLE, "2026-09-30")                                        \
    X(PRINCIPAL, "本金", MONEY, WHOLE, "100000.00")                                                \
    X(INTEREST, "利息", MONEY, WHOLE, "310.00")                                                    \
    X(PENALTY, "罚息复利", MONEY, WHOLE, "4423.67")                                                \
    X(DELAY_INTEREST, "加倍利息", MONEY, WHOLE, "")                                                \
    X(FEE, "诉讼费", MONEY, WHOLE, "1197.00")                                                      \
    X(COSTS, "其他费用", MONEY, WHOLE, "")                                                         \
    X(RATE, "年利率", RATE, WHOLE, "6.525%")                                                       \
    X(COMPOUND_RATE, "复利年利率", RATE, WHOLE, "6.525%")                                          \
    X(DELAY, "此后的加倍利息", TEXT, WHOLE, "照计")                                                \
    X(CLAIMED, "起诉金额", MONEY, WHOLE, "128000.00")                                              \
    X(RECOVERED, "此前已收回", MONEY, WHOLE, "30000.00")                                           \
    X(WRITTEN_OFF, "核销日", DATE, WHOLE, "")                                                      \
    X(MEMO, "备注", TEXT, WHOLE, "")

enum case_column {
#define CASE_COLUMN_ENUM(constant, ...) COL_##constant,
    CASE_COLUMN_TABLE(CASE_COLUMN_ENUM)
#undef CASE_COLUMN_ENUM
        CASE_COLUMNS
};
extern const struct sheet_kind case_sheet_kind;
