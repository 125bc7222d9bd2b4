#include "app/litigation/deadline/loan_work_during_business_suspension.h"

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "base/beijing.h"
#include "store/litigation/suit_table.h"

enum gz_err new_business_suspension_blocks_loan(const struct litigation_context *l, int64_t loan_id,
                                                struct time now, bool *is_blocked)
{
    DEFER(suit_fini) struct suit                   suit = {0};
    DEFER(loan_history_free) struct loan_history  *history = NULL;
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const struct date                              today = date_in_beijing(now);
    int64_t                                        since_s;
    *is_blocked = false;
    TRY(new_business_stopped_since(l->db, &since_s));
    if (since_s == 0) return GZ_OK;
    const enum gz_err e = suit_get_newest_of_loan(l->db, loan_id, &suit);
    if (e != GZ_MISSING) return e;
    /* If the deadlines cannot be calculated, one of them may be near, so work may go on. */
    if (loan_history_read(l, loan_id, today, &history) != GZ_OK ||
        deadline_rows_calculate(history, today, NULL, &rows) != GZ_OK)
        return GZ_OK;
    POOL_EACH(row, rows)
        if (row->level != DEADLINE_QUIET &&
            (row->code == LAST_DAY_LIMITATION || row->code == LAST_DAY_GUARANTEE))
            return GZ_OK;
    *is_blocked = true;
    return GZ_OK;
}
