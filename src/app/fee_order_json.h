/* The member `court_fee` of the phone's and the defendant's pages. */
#pragma once
#include <jansson.h>

#include "litigation/judged/fee_order.h"

/* Returns a new reference, or NULL if the defendant bears no fee. */
json_t *fee_order_json(struct fee_order fee);
