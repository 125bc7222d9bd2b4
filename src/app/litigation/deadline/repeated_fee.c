#include "app/litigation/deadline/repeated_fee.h"

#include <string.h>

#include "app/litigation/deadline/entered_case_number.h"
#include "base/refusal.h"
#include "litigation/judged/delivered_paper.h"

/* --- a notice that may repeat another --------------------------------------------------------- */

struct fee_question {
    const struct deadline_action_request *request;
    const struct manual_entry            *old;
    struct entered_fee_sum                sum;
    int32_t                               day;
};

static bool is_entry_of(const struct manual_entry *e, enum loan_event_kind kind, const char *suit)
{
    return e->state == ENTERED_IN_FORCE && e->kind == kind && strcmp(e->suit, suit) == 0;
}

static bool was_paid_between(const struct fee_question *q, const struct manual_entries *entries,
                             const struct manual_entry *other)
{
    const int32_t day = days_since_1970_or_zero(other->on);
    POOL_EACH(e, *entries) {
        const int32_t paid = days_since_1970_or_zero(e->on);
        if (is_entry_of(e, EVENT_FEE_PAID, other->suit) &&
            (e->sum.kind == FEE_KIND_UNSTATED || e->sum.kind == q->sum.kind) &&
            (day < q->day ? day <= paid && paid < q->day : q->day <= paid && paid < day))
            return true;
    }
    return false;
}

/* Two notices are two fees if they name different kinds. Within one kind, the second must follow a
 * payment and have another code or, without both codes, another sum. A blank proves nothing. */
static bool is_another_fee(const struct fee_question *q, const struct manual_entries *entries,
                           const struct manual_entry *other)
{
    const struct entered_fee_sum a = q->sum, b = other->sum;
    if (a.kind == FEE_KIND_UNSTATED || b.kind == FEE_KIND_UNSTATED) return false;
    if (a.kind != b.kind) return true;
    if (!was_paid_between(q, entries, other)) return false;
    return a.payment_code[0] != 0 && b.payment_code[0] != 0
               ? strcmp(a.payment_code, b.payment_code) != 0
               : a.fen != 0 && b.fen != 0 && a.fen != b.fen;
}

static enum gz_err ask_about_notices(const void *ctx, const struct suit_in_history *suit,
                                     const struct manual_entries *entries)
{
    const struct fee_question *q = ctx;
    const bool                 is_own = entries == &q->request->deadlines->manual_entries;
    POOL_EACH(e, *entries) {
        if (e == q->old || !is_entry_of(e, EVENT_FEE_DUE, suit->reference) ||
            is_another_fee(q, entries, e))
            continue;
        return refuse_all(q->request->why, GZ_CONFLICT, is_own ? "本案" : "本案的另一笔贷款",
                          "已登记 ", iso_date_text_of(e->on).text, " 收到的",
                          e->sum.kind == FEE_KIND_UNSTATED ? "缴费" : fee_kind_label(e->sum.kind),
                          "通知，可能是同一笔费用：是同一笔的，请更正原记录；"
                          "是另一笔的，请填写“" FEE_REASON_LABEL "”");
    }
    return GZ_OK;
}

enum gz_err repeated_fee_ask(const struct deadline_action_request *x,
                             const struct manual_entry *old, const struct loan_event *event)
{
    const struct entered_fee_sum sum = manual_entry_fee_sum(x->entry);
    if (event->kind != EVENT_FEE_DUE || sum.has_reason) return GZ_OK;
    /* This correction adds no row to the list. */
    if (old != NULL && old->sum.kind == sum.kind && (old->sum.fen != 0) == (sum.fen != 0) &&
        bytes_equal_c_string(event->suit, old->suit))
        return GZ_OK;
    const struct fee_question     q = {x, old, sum, loan_event_days_since_1970(event)};
    const struct suit_in_history *suit = loan_history_suit_by_reference(
        x->deadlines->history, loan_event_text_as_c_string(event->suit));
    TRY(ask_about_notices(&q, suit, &x->deadlines->manual_entries));
    return entered_case_number_visit_joined(x, suit, ask_about_notices, &q);
}
