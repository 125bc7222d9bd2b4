/* Defines the staff's to-do tasks for rulings that a court has made, or may make, against the bank.
 * Pure. */
#pragma once

#define DAY_TASKS_OF_RULINGS(X)                                                                    \
    X(STOPPED, "stopped", DAY_OFFICER | DAY_REVIEWER, "件案件被退回、驳回或撤诉",                  \
      "诉讼时效和各保证人的保证期间须重新核对。", "核对", "案件被退回、驳回或撤诉。", "核对",      \
      PLACE_CASE, NULL, "案件终止")                                                                \
    X(ABSENT, "absent", DAY_OFFICER | DAY_REVIEWER, "件案件法院登记本行未到庭",                    \
      "无正当理由的，可以按撤诉处理，保证人可能因此免责。", "查看",                                \
      "法院登记本行未到庭，请立即书面说明理由。", "查看", PLACE_CASE, NULL, "未到庭")              \
    X(TRANSFER, "transfer", DAY_OFFICER, "件案件被裁定移送其他法院",                               \
      "原定开庭不再进行。可以上诉的，上诉期自收到裁定起算。", "查看", "法院裁定移送管辖。",        \
      "查看", PLACE_CASE, NULL, "移送管辖")                                                        \
    X(REQUEST_REFUSED, "request_refused", DAY_OFFICER | DAY_REVIEWER, "件案件的申请未获准许",      \
      "请查看裁定或理由。审理中的案件照常开庭，不到庭将按撤诉处理。", "查看",                      \
      "法院未准许本行的申请。", "查看", PLACE_CASE, NULL, "申请未准")
