#include "app/litigation/deadline/loan_work_during_business_suspension.h"

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/build/loan_history.h"
#include "base/beijing.h"
#include "store/litigation/suit_table.h"

/* A freeze before the suit is lifted unless the bank sues within 30 days, so it is always near. */
static bool is_right_at_stake(const struct deadline *row)
{
    switch (row->code) {
    case LAST_DAY_SUE: return true;
    case LAST_DAY_LIMITATION:
    case LAST_DAY_GUARANTEE:
    case LAST_DAY_GUARANTOR_LIMITATION:
    case LAST_DAY_MORTGAGE: return row->level != DEADLINE_QUIET;
    default: return false;
    }
}

bool loan_may_lose_right_by_waiting(const struct litigation_context *l, int64_t loan_id,
                                    struct time now)
{
    DEFER(loan_history_free) struct loan_history  *history = NULL;
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const struct date                              today = date_in_beijing(now);
    /* If the deadlines cannot be calculated, one of them may be near. */
    if (loan_history_read(l, loan_id, today, &history) != GZ_OK ||
        deadline_rows_calculate(history, today, NULL, &rows) != GZ_OK)
        return true;
    POOL_EACH(row, rows)
        if (is_right_at_stake(row)) return true;
    return false;
}

enum gz_err new_business_suspension_blocks_loan(const struct litigation_context *l, int64_t loan_id,
                                                struct time now, bool *is_blocked)
{
    DEFER(suit_fini) struct suit suit = {0};
    int64_t                      since_s;
    *is_blocked = false;
    TRY(new_business_stopped_since(l->db, &since_s));
    if (since_s == 0) return GZ_OK;
    const enum gz_err e = suit_get_newest_of_loan(l->db, loan_id, &suit);
    if (e != GZ_MISSING) return e;
    *is_blocked = !loan_may_lose_right_by_waiting(l, loan_id, now);
    return GZ_OK;
}

static enum gz_err note_stop_of_incident(void *is_stopped, const struct procedure_row *incident)
{
    *(bool *)is_stopped |= incident->stopped_s != 0;
    return GZ_OK;
}

enum gz_err new_business_is_stopped_by_incident(struct db *db, bool *out)
{
    *out = false;
    return compliance_case_rows_visit(db, PROCEDURE_INCIDENT, PROCEDURE_NOT_ENDED,
                                      note_stop_of_incident, out);
}
