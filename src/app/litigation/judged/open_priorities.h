/* A claimed security about which an operative part says nothing. Older entries, settlements and
 * confirmed balances leave such items. Their priority (优先受偿权) is unknown, and not refused.
 * LAW 民法典#410 */
#pragma once
#include "app/litigation/history/debt/filed_claim.h"

/* `item` counts from 1, in the order of the complaint. */
bool open_priorities_include(const struct filed_claim *claim, const struct operative_part *p,
                             int item);
bool open_priorities_exist(const struct filed_claim *claim, const struct operative_part *p);
/* Whether the part refuses a priority, which an open one is not. */
bool open_priorities_leave_refusal(const struct filed_claim *claim, const struct operative_part *p);
