/* Defines the staff's to-do tasks for suits that are drafted but not yet filed. Pure. */
#pragma once

#define DAY_TASKS_OF_DRAFTS(X)                                                                     \
    X(APPROVE, "approve", DAY_REVIEWER, "件起诉材料待复核", "复核通过后方可提交法院。", "复核",    \
      "起诉材料待复核。", "复核", PLACE_REVIEW, "/review", "复核")                                 \
    X(HAND_IN, "hand_in", DAY_OFFICER, "件已复核的起诉材料待提交", "法院收件后，诉讼时效才中断。", \
      "提交", "起诉材料已复核，尚未提交法院。", "提交", PLACE_CASE, "/filings?stage=ready",        \
      "提交")                                                                                      \
    X(REDRAFT, "redraft", DAY_OFFICER, "件起诉材料起草后记录有变更",                               \
      "重新起草前，不能复核或提交。", "查看", "起草后记录有变更。", "处理变更", PLACE_SUIT, NULL,  \
      "记录有变更")                                                                                \
    X(REVISE, "revise", DAY_OFFICER, "件起诉材料被退回修改", "修改并复核通过后方可提交。", "修改", \
      "复核人已退回起诉材料。", "修改", PLACE_SUIT, NULL, "复核退回")                              \
    X(COMPLETE, "complete", DAY_OFFICER, "件起诉材料缺少内容", "补齐前不能复核。", "补齐",         \
      "起诉材料内容不全。", "补填", PLACE_SUIT, NULL, "内容不全")                                  \
    X(HELD, "held", DAY_OFFICER | DAY_REVIEWER, "件起诉材料暂缓提交",                              \
      "法院收件前，诉讼时效不中断。", "查看原因", "起诉材料尚未发出，原因消除后自动提交。",        \
      "查看原因", PLACE_SUIT, NULL, "暂缓提交")
