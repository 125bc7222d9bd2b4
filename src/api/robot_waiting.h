/* What robots wait for, as the page of today and the menu count it: each person's own loans. */
#pragma once
#include "api/page_site.h"
#include "app/litigation/board/suit_board.h"

/* Whose loans somebody may see: of his own sub-branch, or all where he belongs to the bank itself.
 */
struct loan_view {
    struct suit_board    *board; /* NULL: suits are not set up here, so only the bank itself sees */
    const struct account *who;
    struct bytes          house;     /* of page_call */
    int64_t               matter_id; /* that was asked for last */
    bool                  may_see;
};
bool loan_view_has(struct loan_view *v, int64_t matter_id);

struct robot_waiting {
    /* Questions nobody has answered; tasks that need a person; scans that nobody has confirmed. */
    size_t  asks, stopped, scans;
    int64_t asks_ms, stopped_ms, scans_ms; /* since when the first of them waits */
};
enum gz_err robot_waiting_count(struct db *db, struct loan_view *v, struct robot_waiting *out);
