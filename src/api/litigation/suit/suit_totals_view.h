/* The totals and the write-off of a suit that is at court (settle/suit_totals.h), as the case's
 * page shows and takes them. */
#pragma once
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/state/history.h"

struct suit_totals_view {
    struct manual_record_context  by;
    const struct loan_facts      *facts;
    const struct loan_history    *history;
    const struct suit_in_history *suit;
};
/* Returns a new SuitTotals (data/api/pages/bank/memos.json), without the actions. */
json_t     *suit_totals_view_json(const struct loan_history *h, const struct suit_in_history *suit);
/* Adds that object with this user's actions as `totals`, unless the view's suit is empty. */
enum gz_err suit_totals_view_add_to_page(const struct suit_totals_view *v, json_t *page);
/* Records the totals in `form`, in place of all earlier ones. Refuses as enter_record_by_hand.h. */
enum gz_err suit_totals_view_enter(const struct suit_totals_view *v, const json_t *form,
                                   struct buf *why);
