#include "app/litigation/deadline/fee_refund_deadlines.h"

#include <string.h>

#include "app/litigation/history/suit_progress.h"
#include "base/wiped_buf.h"

static const struct deadline_wording overpaid_wording = {
    "refund", "多缴诉讼费的退费期限", .required_action = "申请退还多缴的诉讼费，提交收款账户",
    .consequence = "催促法院退费", .legal_source = "交纳办法16, 21, 53（参照）"};

static struct date later_date(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) > days_since_1970_or_zero(b) ? a : b;
}

/* Finds the day on which the suit ended or its judgment became final. *out has the year 0 while the
 * suit is pending. */
static enum gz_err find_suit_end_date(const struct loan_history *h, const char *suit,
                                      struct date day, struct date *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct judgment_effective_dates  force;
    *out = loan_event_date(suit_event_ending_without_judgment(h, suit));
    if (out->year != 0 ||
        suit_last_event_of_kinds(h, suit, ON(DECISION_SERVED) | ON(FINAL_SERVED) | ON(EFFECTIVE)) ==
            NULL)
        return GZ_OK;
    TRY(judgment_effective_dates_of(&(struct deadline_query){day, &h->events, NULL, suit}, &memory,
                                    &force));
    if (days_since_1970_or_zero(force.effective_on) <= days_since_1970_or_zero(day))
        *out = force.effective_on;
    return GZ_OK;
}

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

/* Adds the deadline for refunding an overpaid court fee. The court does not report when the
 * overpayment arose, so the period counts from the payment, or else from the suit's acceptance. */
static void add_overpayment_refund_deadline(const struct loan_history    *h,
                                            const struct suit_in_history *suit, struct date paid_on,
                                            struct date day, struct deadline_rows *rows)
{
    const struct date accepted_on =
        loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(FILED) | ON(ACCEPTED)));
    const struct date from = later_date(paid_on, suit->fee_entered.extra_on);
    if (from.year == 0 && accepted_on.year == 0) return;
    struct deadline row =
        make_refund_deadline(suit->reference, from.year != 0 ? from : accepted_on, day);
    row.wording = &overpaid_wording;
    row.is_overpaid = true;
    (void)add_pending_refund_deadline(h, row, day, rows);
}

static enum gz_err update_suit_refund_deadline(const struct loan_history    *h,
                                               const struct suit_in_history *suit, struct date day,
                                               struct deadline_rows *rows)
{
    const struct paid_court_fee paid = paid_court_fee_of_suit(h, suit);
    struct date                 closed_on;
    if (!paid.is_paid) return GZ_OK;
    TRY(find_suit_end_date(h, suit->reference, day, &closed_on));
    const struct deadline *counted = deadline_rows_find(rows, LAST_DAY_REFUND, suit->reference);
    if (counted != NULL && closed_on.year != 0) return GZ_OK;
    if (counted != NULL) {
        const size_t at = (size_t)(counted - rows->all);
        memmove(&rows->all[at], &rows->all[at + 1], (--rows->n - at) * sizeof *counted);
    }
    const struct date from = later_date(closed_on, paid.first_paid_on);
    if (closed_on.year != 0 &&
        add_pending_refund_deadline(h, make_refund_deadline(suit->reference, from, day), day, rows))
        return GZ_OK;
    if (paid.unrefunded > 0)
        add_overpayment_refund_deadline(h, suit, paid.first_paid_on, day, rows);
    return GZ_OK;
}

enum gz_err fee_refund_deadlines_add(const struct loan_history *history, struct date day,
                                     struct deadline_rows *rows)
{
    POOL_EACH(suit, history->suits) TRY(update_suit_refund_deadline(history, suit, day, rows));
    return GZ_OK;
}
