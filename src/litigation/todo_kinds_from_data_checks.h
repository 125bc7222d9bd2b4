/* Defines the to-do tasks that ask staff to check their manual entries or a loan's incoming
 * payments. Each task starts with a message that says what looks wrong. Pure. */
#pragma once

#define MONEY_EXPECTED_ADVICE                                                                      \
    "请向法院领款，到账后登记回款，选择款项来源；不再有款项的，登记“解除执行措施”。"
#define TELL_COURT_ADVICE     "请提交履行情况说明，否则法院仍按原金额执行。"
#define COURT_MONEY_ADVICE    "请在“案件动态”中点击“确认执行款”，选择款项来源，核对法院划转的金额。"
#define REVERSAL_SHOWN_ADVICE "请向法院提交冲正凭证并说明原因，提交后由复核人确认。"
#define SALE_OPEN_ADVICE      "请向法院了解，并在“财产”中登记。"

#define DAY_TASKS_OF_CHECKS(X)                                                                     \
    X(LACKING, "lacking", DAY_OFFICER, "件案件的贷款没有新的余额", "已结清的贷款不能继续起诉。",   \
      "核实", "贷款或其中的借据没有新的余额，请核实是否已结清。", "核实", PLACE_SUIT, NULL,        \
      "是否结清")                                                                                  \
    X(TELL_COURT, "tell_court", DAY_OFFICER, "件执行案件的欠款变动待告知法院", TELL_COURT_ADVICE,  \
      "告知法院", "", "告知法院", PLACE_MOTION, "/suits?stage=untold", "告知执行法院")             \
    X(OLD_SUMS, "old_sums", DAY_OFFICER, "件执行案件的欠款因升级而更正", TELL_COURT_ADVICE,        \
      "查看清单", "", "查看清单", PLACE_PAGE, "/suits?stage=untold", "告知执行法院")               \
    X(PART_DIFFERS, "part_differs", DAY_OFFICER, "件案件的判项数据与文书不一致",                   \
      "欠款可能有误：请对照文书重新登记判项。", "核对", "", "核对判项", PLACE_PROGRESS, NULL,      \
      "判决")                                                                                      \
    X(TWO_SOURCES, "two_sources", DAY_OFFICER, "件案件的登记与法院不一致",                         \
      "现按法院的登记计算：请更正或撤销本行的登记，或请复核人确认。", "核对", "", "核对",          \
      PLACE_DAYS, NULL, "登记不一致")                                                              \
    X(AWAITING_MONEY, "awaiting_money", DAY_OFFICER, "件案件已执行完毕，款项待到账",               \
      "请向法院领款，到账后登记；确实不会到账的，由复核人确认差额。", "登记执行款", "", "办理",    \
      PLACE_DAYS, NULL, "款项待到账")                                                              \
    X(MONEY_EXPECTED, "money_expected", DAY_OFFICER, "件案件的执行措施应有款项到账",               \
      MONEY_EXPECTED_ADVICE, "登记执行款", "", "办理", PLACE_PROGRESS, NULL, "款项待到账")         \
    X(COURT_MONEY, "court_money", DAY_OFFICER, "件案件的执行款已入账，待确认", COURT_MONEY_ADVICE, \
      "确认", "", "办理", PLACE_PROGRESS, NULL, "执行款待确认")                                    \
    X(REVERSAL_SHOWN, "reversal_shown", DAY_OFFICER, "件案件有已冲正的还款待法官认定",             \
      REVERSAL_SHOWN_ADVICE, "办理", "", "办理", PLACE_DAYS, NULL, "冲正凭证")                     \
    X(SALE_OPEN, "sale_open", DAY_OFFICER, "件案件的拍卖结果或成交裁定待登记", SALE_OPEN_ADVICE,   \
      "登记", "", "办理", PLACE_DAYS, NULL, "拍卖待登记")                                          \
    X(OLD_PROPERTY, "old_property", DAY_OFFICER, "件案件有升级前的财产登记待核对",                 \
      "请对照文书更正；登记无误的，由复核人确认。", "核对", "", "核对", PLACE_DAYS, NULL,          \
      "核对财产")                                                                                  \
    X(AGREEMENT, "agreement", DAY_OFFICER, "件案件的执行和解待处理", "各期情况见案件页面。",       \
      "办理", "", "办理", PLACE_PROGRESS, NULL, "执行和解")                                        \
    X(SUM_STOPPED, "sum_stopped", DAY_OFFICER, "件案件的欠款待核定",                               \
      "请核定余额，否则欠款不再计算，客户也查不到金额。", "核定余额", "", "办理", PLACE_PROGRESS,  \
      "/suits?stage=stopped", "余额核定")                                                          \
    X(OLD_STOPS, "old_stops", DAY_OFFICER, "件案件的欠款因升级前的登记而待核定",                   \
      "请核定余额，否则欠款不再计算，客户也查不到金额。", "查看清单", "", "查看清单", PLACE_PAGE,  \
      "/suits?stage=stopped", "余额核定")                                                          \
    X(LACKS_DAYS, "lacks_days", DAY_OFFICER, "件案件的日期不详",                                   \
      "请查阅案卷补填日期，否则期限可能算不准。", "查看清单", "", "查看清单", PLACE_PAGE,          \
      "/suits?stage=undated", "日期不详")                                                          \
    X(BALANCE_REVIEW, "balance_review", DAY_REVIEWER, "件案件的余额核定待复核",                    \
      "请对照文书批准；登记有误的，请撤销。", "复核", "", "复核", PLACE_PROGRESS, NULL,            \
      "余额核定")                                                                                  \
    X(ENDED_REVIEW, "ended_review", DAY_REVIEWER, "件案件手工登记为执行完毕，待复核",              \
      "请对照文书确认；登记有误的，请撤销。", "复核", "", "复核", PLACE_DAYS, NULL, "复核登记")    \
    X(SETTLED_REVIEW, "settled_review", DAY_REVIEWER, "笔欠款因手工登记而结清，待复核",            \
      "请对照凭证确认；登记有误的，请更正或撤销。", "复核", "", "复核", PLACE_DAYS, NULL,          \
      "复核登记")                                                                                  \
    X(REMAINDER_CHECK, "remainder_check", DAY_OFFICER, "件已结清的案件可能留有未到期本金",         \
      "请对照判决填写未到期本金，否则不计入欠款，也不提醒期限。", "核对判项", "", "核对判项",      \
      PLACE_PROGRESS, NULL, "判决")                                                                \
    X(OTHER_BORROWER, "other_borrower", DAY_REVIEWER, "件导入案件的合同编号下有另一借款人",        \
      "欠款已暂停计算。请对照合同和判决划分记录。", "划分记录", "", "划分记录", PLACE_DAYS, NULL,  \
      "划分记录")                                                                                  \
    X(PART_REVIEW, "part_review", DAY_REVIEWER, "件案件登记的判项待复核",                          \
      "现按本行的登记计算。请对照文书确认；登记有误的，请更正。", "复核", "", "复核", PLACE_DAYS,  \
      NULL, "复核登记")                                                                            \
    X(EARLY_SERVICE, "early_service", DAY_OFFICER, "件案件的公告送达日期或生效日过早",             \
      "更正前，裁判可能尚未生效，不能申请执行。", "核对", "", "核对", PLACE_DAYS, NULL,            \
      "公告送达")
