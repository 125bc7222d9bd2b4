#include "app/litigation/deadline/fee_refund_deadlines.h"

#include <string.h>

#include "app/litigation/history/course/suit_progress.h"

static const struct deadline_wording overpaid_wording = {
    "refund", "多缴诉讼费的退费期限", .required_action = "申请退还多缴的诉讼费，提交收款账户",
    .consequence = "催促法院退费", .legal_source = "交纳办法16, 21, 53（参照）"};

static struct deadline make_refund_deadline(const char *suit, struct date from, struct date day)
{
    const struct working_day_date last = deadline_of_duty_started_on(LAST_DAY_REFUND, from);
    struct deadline               row = deadline_blank;
    row.code = LAST_DAY_REFUND;
    row.wording = deadline_wording(row.code);
    row.who = DEADLINE_OF_COURT;
    row.state = days_since_1970_or_zero(day) <= days_since_1970_or_zero(last.date)
                    ? DEADLINE_RUNNING
                    : DEADLINE_EXPIRED;
    row.suit = suit;
    row.from = from;
    row.last = row.latest = last.date;
    row.is_provisional = last.is_provisional;
    return row;
}

/* Inserts a fee refund's deadline in date order. Returns false and adds nothing if the refund has
 * arrived or was waived, or if its period has not begun. */
static bool add_pending_refund_deadline(const struct loan_history *h, struct deadline row,
                                        struct date day, struct deadline_rows *rows)
{
    const int32_t from = days_since_1970_or_zero(row.from);
    if (from > days_since_1970_or_zero(day) ||
        from <= loan_event_days_since_1970(suit_last_event_of_kinds(h, row.suit, ON(REFUNDED))))
        return false;
    return deadline_rows_insert(h, row, rows);
}

/* An overpayment or an appeal's fee is due whether or not the suit has ended. */
static void add_early_refund_deadline(const struct loan_history    *h,
                                      const struct suit_in_history *suit, struct date day,
                                      struct deadline_rows *rows)
{
    const struct fee_account *account = &suit->fees.account;
    if (account->due_early == 0 || account->due_early_since == 0) return;
    struct deadline row =
        make_refund_deadline(suit->reference, date_of_days(account->due_early_since), day);
    if (!account->is_appeal_fee_latest) row.wording = &overpaid_wording;
    row.is_early_refund = true;
    (void)add_pending_refund_deadline(h, row, day, rows);
}

static void update_suit_refund_deadline(const struct loan_history    *h,
                                        const struct suit_in_history *suit, struct date day,
                                        struct deadline_rows *rows)
{
    const struct suit_fees *fees = &suit->fees;
    const bool              has_ended =
        date_is_known(fees->ended_on) && date_to_days(fees->ended_on) <= date_to_days(day);
    const bool             is_awaited = has_ended && fee_account_awaits_refund(&fees->account);
    const struct deadline *counted = deadline_rows_find(rows, LAST_DAY_REFUND, suit->reference);
    if (counted != NULL && is_awaited) return;
    if (counted != NULL) {
        const size_t at = (size_t)(counted - rows->all);
        memmove(&rows->all[at], &rows->all[at + 1], (--rows->n - at) * sizeof *counted);
    }
    if (!is_awaited ||
        !add_pending_refund_deadline(h, make_refund_deadline(suit->reference, fees->ended_on, day),
                                     day, rows))
        add_early_refund_deadline(h, suit, day, rows);
}

void fee_refund_deadlines_add(const struct loan_history *history, struct date day,
                              struct deadline_rows *rows)
{
    POOL_EACH(suit, history->suits) update_suit_refund_deadline(history, suit, day, rows);
}
