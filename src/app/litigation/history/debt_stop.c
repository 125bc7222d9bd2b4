#include "app/litigation/history/debt_stop.h"

#include "app/litigation/history/loan_history.h"

void debt_stop_add(struct loan_history *h, struct suit_in_history *suit, struct debt_stop stop)
{
    stop.source = pool_copy_string(&h->pool, bytes_str(stop.source == NULL ? "" : stop.source));
    stop.detail = pool_copy_string(&h->pool, bytes_str(stop.detail == NULL ? "" : stop.detail));
    POOL_APPEND(&h->pool, suit->judged.stops, &stop);
}
