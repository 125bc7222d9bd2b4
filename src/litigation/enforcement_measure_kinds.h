/* The kinds of measure that a court takes in an enforcement. Pure. */
#pragma once

/* The court's enforcement measures, except for an asset freeze (EVENT_PRESERVED). Columns:
 * constant, code, and stored Chinese label. The rows from SPENDING to DETENTION target a person,
 * not property. */
#define ENFORCEMENT_MEASURES(X)                                                                    \
    X(SEARCH, "search", "财产查询")                                                                \
    X(TRANSFER, "transfer", "扣划")                                                                \
    X(APPRAISAL, "appraisal", "评估")                                                              \
    X(AUCTION, "auction", "拍卖")                                                                  \
    X(SALE, "sale", "变卖")                                                                        \
    X(IN_KIND, "in_kind", "以物抵债")                                                              \
    X(SPENDING, "spending", "限制消费")                                                            \
    X(DEFAULTER, "defaulter", "列入失信名单")                                                      \
    X(EXIT_BAN, "exit_ban", "限制出境")                                                            \
    X(DETENTION, "detention", "拘留或罚款")                                                        \
    X(AGREEMENT, "agreement", "执行和解")                                                          \
    X(STAY, "stay", "中止执行")
