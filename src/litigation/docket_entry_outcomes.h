/* The outcomes that a docket entry can state, with their Chinese labels. Pure. */
#pragma once

/* The outcomes that a docket entry can state, such as the procedure of an accepted suit, the type
 * of a decision, or how an enforcement ended. Columns: constant, stored name, Chinese label. */
#define DOCKET_RESULTS(X)                                                                          \
    X(ORDINARY, "ordinary", "普通程序")                                                            \
    X(SIMPLE, "simple", "简易程序")                                                                \
    X(SMALL, "small", "小额诉讼程序")                                                              \
    X(JUDGMENT, "judgment", "判决")                                                                \
    X(RULING, "ruling", "裁定")                                                                    \
    X(MEDIATION, "mediation", "调解")                                                              \
    X(PAID, "paid", "执行完毕")                                                                    \
    X(NO_ASSETS, "none", "终结本次执行程序")                                                       \
    X(WITHDRAWN, "withdrawn", "撤回申请")                                                          \
    X(DEPOSIT, "deposit", "存款")                                                                  \
    X(MOVABLE, "movable", "动产")                                                                  \
    X(OTHER_PROPERTY, "other", "不动产或者其他财产")                                               \
    X(PROVED, "proved", "予以认定")                                                                \
    X(PARTLY, "partly", "部分认定")                                                                \
    X(NOT_PROVED, "not_proved", "不予认定")                                                        \
    X(ABROAD, "abroad", "在内地没有住所")                                                          \
    X(MAINLAND, "mainland", "在内地有住所")                                                        \
    X(CONFIRMED, "confirmed", "同意调解方案")                                                      \
    X(DECLINED, "declined", "不同意调解方案")                                                      \
    X(REJECTED, "rejected", "驳回异议")                                                            \
    X(TRANSFERRED, "transferred", "移送")                                                          \
    X(REMANDED, "remanded", "发回重审")                                                            \
    X(UPHELD, "upheld", "维持原判")                                                                \
    X(CHANGED, "changed", "改判")                                                                  \
    X(SETTLED, "settled", "二审调解")                                                              \
    X(SUIT_DISMISSED, "suit_dismissed", "撤销原判，驳回起诉")                                      \
    X(SUIT_WITHDRAWN, "suit_withdrawn", "撤销原判，准许撤回起诉")                                  \
    X(RESTARTS, "restarts", "上诉期自本裁定送达后重新起算")                                        \
    X(PRESENT, "present", "到庭")                                                                  \
    X(NOT_PRESENT, "absent", "未到庭")                                                             \
    X(DATA, "data", "")                                                                            \
    X(TRANSFER, "transfer", "")                                                                    \
    X(REFERRED, "referred", "")

enum docket_entry_outcome {
    RESULT_ABSENT,
    RESULT_UNKNOWN,
#define DOCKET_RESULT_ENUM(constant, name, words) RESULT_##constant,
    DOCKET_RESULTS(DOCKET_RESULT_ENUM)
#undef DOCKET_RESULT_ENUM
        DOCKET_RESULTS_N
};

enum docket_entry_outcome docket_outcome_from_name(const char *name);
const char               *docket_outcome_label(enum docket_entry_outcome result);
const char               *docket_outcome_name(enum docket_entry_outcome result);
