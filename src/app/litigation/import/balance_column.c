#include "app/litigation/import/balance_column.h"

#define LIST      .separators = SHEET_NAMES
#define ASKED     COLUMN_REQUIRED_HEADING
#define INTEREST  (COLUMN_DEBT_PART | COLUMN_NONE_IS_ZERO)
#define COST      (COLUMN_DEBT_PART | COLUMN_LEGAL_COST)
#define RECOVERED (COLUMN_LENIENT | COLUMN_NONE_IS_ZERO)

/* A column leaves out the members that it does not need. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

/* clang-format off */
static const struct sheet_column columns[BALANCES_COLUMNS] = {
    CONTRACT_COLUMN(COLUMN_REQUIRED | COLUMN_OR_NEXT),
    NOTE_COLUMN,
    [BALANCES_BORROWER] = {"borrower", "借款人", FIELD_TEXT, 0, "张三",
        "借款人名称 借款人姓名 客户 客户名称 客户姓名 姓名 户名 债务人", LIST, .max = 96},
    [BALANCES_BORROWER_ID] = {"borrower_id", "借款人证件号码", FIELD_TEXT, COLUMN_IDENTITIES, NULL,
        "证件号码 证件号 身份证号 身份证号码 借款人证件号 借款人身份证号 客户证件号 客户证件号码 "
        "统一社会信用代码", LIST},
    [BALANCES_DAY] = {"balance_on", "余额基准日", FIELD_DATE, ASKED, "2026-09-30",
        "数据日期 统计日期 截止日期 截至日期 余额日期 报表日期 基准日 计息截止日"},
    [BALANCES_PRINCIPAL] = {"principal", "本金余额", FIELD_MONEY, ASKED | COLUMN_DEBT_PART,
        "100000.00", "本金 借据余额 贷款余额 剩余本金 尚欠本金 欠款本金 结欠本金 未还本金 余额"},
    [BALANCES_INTEREST] = {"interest", "欠息", FIELD_MONEY, ASKED | INTEREST, "200.00",
        "利息 利息余额 欠息余额 欠息金额 欠还利息 拖欠利息 尚欠利息 结欠利息 未还利息 应收利息 "
        "应收未收利息"},
    [BALANCES_PENALTY] = {"penalty", "欠罚息", FIELD_MONEY, INTEREST, "5250.00",
        "罚息 罚息余额 拖欠罚息 尚欠罚息 结欠罚息 应收罚息 罚息复利 罚息及复利 罚息和复利 罚复息 "
        "逾期利息"},
    [BALANCES_COMPOUND] = {"compound", "欠复利", FIELD_MONEY, INTEREST, "10.50",
        "复利 复息 复利余额 拖欠复利 尚欠复利 结欠复利 应收复利"},
    [BALANCES_DELAY_INTEREST] = {"delay_interest", "加倍利息", FIELD_MONEY, COST, NULL,
        "迟延履行利息 迟延利息 迟延履行金 加倍部分债务利息"},
    [BALANCES_FEE] = {"fee", "诉讼费", FIELD_MONEY, COST, NULL,
        "诉讼费用 受理费 案件受理费 垫付诉讼费"},
    [BALANCES_DAMAGES] = {"damages", "违约金", FIELD_MONEY, COST},
    [BALANCES_COSTS] = {"costs", "其他费用", FIELD_MONEY, COST, NULL,
        "实现债权费用 律师费 保全费 公告费 评估费"},
    [BALANCES_OVERDUE] = {"overdue_principal", "逾期本金", FIELD_MONEY, 0, NULL,
        "逾期本金余额 拖欠本金 逾期贷款余额 到期未还本金"},
    [BALANCES_OVERDUE_SINCE] = {"overdue_since", "首次逾期日", FIELD_DATE, 0, NULL,
        "首次逾期日期 逾期起日 逾期起始日 逾期起始日期 逾期开始日期 逾期日期 最早逾期日 最早逾期日期"},
    [BALANCES_OVERDUE_DAYS] = {"overdue_days", "逾期天数", FIELD_TEXT, 0, NULL,
        "当前逾期天数 连续逾期天数 拖欠天数 本息逾期天数 本金逾期天数"},
    [BALANCES_INTEREST_OVERDUE_DAYS] = {"interest_overdue_days", "欠息天数", FIELD_TEXT,
        COLUMN_LENIENT, NULL, "利息逾期天数 利息拖欠天数"},
    [BALANCES_INTEREST_COMPLETE] = {"interest_complete", "欠息是否完整", FIELD_TEXT,
        COLUMN_COMMON_TERM, "是",
        .advice = "是或否：欠息是否含表外欠息、罚息和复利，并计至余额基准日",
        .words = SHEET_WORDS({"是", "是 完整"}, {"否", "否 不完整"})},
    [BALANCES_RATE] = {"rate", "年利率", FIELD_RATE, 0, NULL,
        "借据利率 利率 执行利率 执行年利率 贷款利率 月利率 执行月利率"},
    [BALANCES_WRITTEN_OFF] = {"written_off_on", "核销日", FIELD_DATE, 0, NULL, "核销日期 核销时间"},
    [BALANCES_WRITE_OFF_MARK] = {"write_off_mark", "核销标志", FIELD_TEXT, 0, NULL,
        "是否核销 核销状态 核销本金 核销金额"},
    [BALANCES_RECOVERED] = {"recovered", "此前已收回", FIELD_MONEY, RECOVERED, NULL,
        "已收回 累计收回 累计回款 已回款 已收回合计"},
    [BALANCES_RECOVERED_IN_YEAR] = {"recovered_in_year", "本年收回", FIELD_MONEY, RECOVERED, NULL,
        "本年累计收回 本年已收回 本年回款 本年清收 本年现金清收 当年收回 今年收回"},
    [BALANCES_SCOPE] = {"balance_scope", "余额口径", FIELD_TEXT, COLUMN_COMMON_TERM, NULL,
        .words = SHEET_WORDS({"借据", "每笔借据各自的余额 借据 按借据"})},
};
/* clang-format on */

const struct sheet_kind balances_sheet_kind = {
    "balances", "余额表", columns, BALANCES_COLUMNS,
    .amount_groups = "欠款 欠 结欠 尚欠 拖欠 未还 未收回 余额 欠款余额 贷款余额 债权 债权余额 "
                     "本息 本息余额 欠款本息 费用 垫付费用"};
