/* Encodes repayment settlements with borrowers as JSON for the bank's staff
 * (data/api/pages/bank/settlements.json). */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/settlement/refresh_settlement_status.h"

/* Returns the settlement panel of a loan's or case's page, as a new reference. */
json_t *settlement_panel_json(const struct settlement_being_updated *c, const struct account *who);
/* Lists the open settlements, and those that ended in the last 30 days (API schema Process). */
enum gz_err settlement_list_json(struct deadline_cache *deadlines, const struct account *who,
                                 const struct permission_request *permit, struct date today,
                                 json_t **out);
