#include "app/litigation/deadline/entered_fee.h"

#include "base/refusal.h"

static enum gz_err check_fee_overpayment_entry(const struct deadline_action_request *x,
                                               const struct manual_entry            *old,
                                               const struct loan_event              *event,
                                               struct money                          overpayment)
{
    const struct loan_history    *history = x->deadlines->history;
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(history, loan_event_text_as_c_string(event->suit));
    if (!paid_court_fee_of_suit(history, suit).is_paid)
        return refuse(x->why, GZ_CONFLICT,
                      "本案尚无缴费记录：首次缴费的，请将“重复或多缴的金额”留空");
    POOL_EACH(e, x->deadlines->manual_entries)
        if (e != old && e->state == ENTERED_IN_FORCE &&
            bytes_equal_c_string(event->suit, e->suit) &&
            days_since_1970_or_zero(e->on) == loan_event_days_since_1970(event) &&
            e->sum.overpaid == money_fen(overpayment))
            return refuse(x->why, GZ_CONFLICT, "该记录已存在：同日多缴数笔的，请更正为合计金额");
    return GZ_OK;
}

static bool is_other_entry_like(const struct manual_entry *e, const struct manual_entry *old,
                                const struct loan_event *event)
{
    return e != old && e->state == ENTERED_IN_FORCE && e->kind == event->kind &&
           bytes_equal_c_string(event->suit, e->suit);
}

/* A second notice for an unpaid fee may repeat the first, replace it or add to it. Only staff can
 * tell, so they correct the first. */
static enum gz_err check_notice_is_new(const struct deadline_action_request *x,
                                       const struct manual_entry            *old,
                                       const struct loan_event *event, struct entered_fee_sum sum)
{
    const struct loan_history *h = x->deadlines->history;
    const char                *suit = loan_event_text_as_c_string(event->suit);
    POOL_EACH(e, x->deadlines->manual_entries)
        if (is_other_entry_like(e, old, event) &&
            days_since_1970_or_zero(e->on) == loan_event_days_since_1970(event) &&
            (e->sum.kind == FEE_KIND_UNSTATED || e->sum.kind == sum.kind))
            return refuse(x->why, GZ_CONFLICT,
                          "该日的缴费通知已登记：补填或修改种类、金额的，请更正原记录");
    if (old != NULL && old->sum.kind == sum.kind) return GZ_OK;
    POOL_EACH(fee, loan_history_suit_by_reference(h, suit)->fee_noticed.notices)
        if (fee->kind == sum.kind && noticed_fee_is_open(fee) &&
            !noticed_fee_lapses_by(h, suit, fee, event->on))
            return refuse_all(x->why, GZ_CONFLICT, "本案已有未缴清的", noticed_fee_label(sum.kind),
                              "通知：法院更改金额或要求补交的，请将原记录更正为应缴的总额");
    return GZ_OK;
}

/* A payment settles no notice that arrives later, so that notice would be paid a second time. */
static enum gz_err check_payment_follows_notice(const struct deadline_action_request *x,
                                                const struct suit_in_history *suit, struct date on,
                                                struct entered_fee_sum sum)
{
    POOL_EACH(fee, suit->fee_noticed.notices)
        if (fee->kind == sum.kind && noticed_fee_is_open(fee) && fee->rest == sum.fen &&
            days_since_1970_or_zero(on) < days_since_1970_or_zero(fee->on))
            return refuse_all(x->why, GZ_MALFORMED, "“缴费日”早于收到缴费通知之日 ",
                              iso_date_text_of(fee->on).text, "：确属提前的，按收到日登记");
    return GZ_OK;
}

/* The court's receipt for a payment that is on its way, or has settled its notice, is no second
 * payment. */
static enum gz_err check_money_is_new(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event *event, struct entered_fee_sum sum)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(
        x->deadlines->history, loan_event_text_as_c_string(event->suit));
    const bool is_settled = old == NULL && sum.kind == FEE_KIND_FIRST_INSTANCE &&
                            suit->fee_noticed.first_paid_on.year != 0 &&
                            !noticed_fees_have_open(&suit->fee_noticed, sum.kind);
    POOL_EACH(e, x->deadlines->manual_entries) {
        const int32_t day = days_since_1970_or_zero(e->on);
        if (!is_other_entry_like(e, old, event) || e->sum.fen != sum.fen ||
            e->sum.kind != sum.kind || e->sum.is_part != sum.is_part)
            continue;
        if (is_settled)
            return refuse(x->why, GZ_CONFLICT,
                          "该笔金额已登记，无需再登记收据：重复付款的，请填写“重复或多缴的金额”；"
                          "法院要求补交的，请先登记缴费通知");
        if (day == loan_event_days_since_1970(event) ||
            day == days_since_1970_or_zero(suit->fee_sent.on))
            return refuse(x->why, GZ_CONFLICT,
                          "该笔金额已登记：登记法院收据的，请将种类和金额留空；"
                          "同日确有数笔的，请更正为合计金额");
    }
    return check_payment_follows_notice(x, suit, event->on, sum);
}

bool entered_fee_has_sum(const json_t *entry, enum loan_event_kind kind)
{
    const struct entered_fee_sum sum = manual_entry_fee_sum(entry);
    /* A notice may name its kind, although staff do not know its sum. */
    return sum.fen != 0 || sum.overpaid != 0 || sum.is_part ||
           (sum.kind != FEE_KIND_UNSTATED && kind != EVENT_FEE_DUE);
}

enum gz_err entered_fee_check(const struct deadline_action_request *x,
                              const struct manual_entry *old, const struct loan_event *event)
{
    const struct entered_fee_sum  sum = manual_entry_fee_sum(x->entry);
    const struct suit_in_history *suit = loan_history_suit_by_reference(
        x->deadlines->history, loan_event_text_as_c_string(event->suit));
    if (sum.overpaid != 0)
        return sum.fen == 0 && sum.kind == FEE_KIND_UNSTATED
                   ? check_fee_overpayment_entry(x, old, event, money_of_fen(sum.overpaid))
                   : refuse(x->why, GZ_MALFORMED, "多缴的金额和其他费用请分两次登记");
    if (sum.fen == 0) return refuse(x->why, GZ_MALFORMED, "“金额（元）”未填写：请按凭证填写");
    if (event->kind != EVENT_REFUNDED && sum.kind == FEE_KIND_UNSTATED)
        return refuse(x->why, GZ_MALFORMED, "“费用种类”未选择：填写金额的，请一并选择");
    if (sum.kind == FEE_KIND_FIRST_INSTANCE && money_fen(suit->fee.sum) > 0)
        return refuse(x->why, GZ_CONFLICT, "一审受理费以法院通知的金额为准：请将种类和金额留空");
    return event->kind == EVENT_FEE_DUE ? check_notice_is_new(x, old, event, sum)
                                        : check_money_is_new(x, old, event, sum);
}
