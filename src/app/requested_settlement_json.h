/* Converts to and from JSON the settlement plan that a filing asks the court to confirm. The bank
 * encodes it and the court decodes it (SettlementPlan in data/api/court.openapi.json). */
#pragma once
#include <jansson.h>

#include "litigation/case/requested_settlement_plan.h"
#include "litigation/memory_pool.h"

#define REQUESTED_PLAN_MEMBER "settlement"

/* Encodes the requested settlement plan as a new JSON reference. */
json_t *requested_settlement_plan_encode(const struct requested_settlement_plan *p);
/* Decodes a requested settlement plan that settlement_plan_check has validated. Its texts are
 * borrowed from `stored`, and its lists are allocated in the pool. */
struct requested_settlement_plan requested_settlement_plan_decode(const json_t       *stored,
                                                                  struct memory_pool *pool);
