#include "app/litigation/report/enter_court_fee_payment.h"

#include "app/form/input_form.h"
#include "app/litigation/lists/court_fee_status.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/loan_turn.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

/* Returns the entered notice whose row the user has paid, or NULL. Only such a row has a kind. */
static const struct noticed_fee *find_paid_notice(const struct loan_deadlines              *loan,
                                                  const struct court_fee_payment_or_refund *entry)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(loan->history, entry->suit);
    const enum fee_kind           kind = manual_entry_fee_sum(entry->stated).kind;
    if (entry->is_refund || kind == FEE_KIND_UNSTATED) return NULL;
    POOL_EACH(fee, suit->fee_noticed.notices)
        if (noticed_fee_is_open(fee) && fee->rest == entry->displayed_due_fen && fee->kind == kind)
            return fee;
    return NULL;
}

static enum gz_err check_period_has_begun(struct date on, struct date from, struct buf *why)
{
    if (days_since_1970_or_zero(on) >= days_since_1970_or_zero(from)) return GZ_OK;
    return refuse_all(why, GZ_CONFLICT, "日期早于期限起算日 ", iso_date_text_of(from).text,
                      "：请核对；确属提前的，按起算日登记");
}

/* Validates a court fee payment or refund that staff enter. Its date must not precede the period
 * for paying or refunding, or that deadline would not count as met. A payment is accepted even
 * after the suit has ended, since accounting staff may not know of the end. */
static enum gz_err validate_court_fee_payment_or_refund(
    const struct loan_deadlines *loan, const struct court_fee_payment_or_refund *entry,
    struct buf *why)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(loan->history, entry->suit);
    const struct court_fee_status fee = court_fee_status_of_suit(loan->history, suit, &loan->rows);
    struct date                   from = entry->is_refund ? fee.refund_from : fee.notice_on;
    if (!entry->is_refund && fee.pay_by.year == 0 && fee.unpaid > 0)
        from = loan_event_date(suit_last_event_of_kinds(loan->history, entry->suit, ON(FEE_DUE)));
    if (from.year == 0 && !entry->is_refund && noticed_fees_rest(&suit->fee_noticed) > 0)
        TRY(buf_add_str(why, "本笔已登记，或应缴金额已变化：请按最新金额核对"));
    else if (from.year == 0 && !entry->is_refund && fee.paid > 0)
        TRY(buf_add_all(why,
                        fee.unconfirmed_payment.on.year == 0 && suit->fee_noticed.notices.n == 0
                            ? "法院已收到本笔诉讼费，或案件已结束，已无需办理"
                            : "本笔已登记，或已无需办理",
                        "：请刷新页面；确属重复付款的，请经办人在本案登记多缴的金额"));
    else if (from.year == 0) TRY(buf_add_str(why, "本笔已登记，或已无需办理：请刷新页面"));
    else if (!entry->is_refund && entry->displayed_due_fen != fee.unpaid)
        TRY(buf_add_str(why, "应缴金额已变化：请按最新金额核对"));
    else return check_period_has_begun(entry->on, from, why);
    return GZ_CONFLICT;
}

enum gz_err record_court_fee_payment_or_refund(const struct litigation_context          *l,
                                               const struct manual_record_context       *by,
                                               const struct court_fee_payment_or_refund *entry,
                                               struct buf                               *why)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    int64_t                                          loan_id = 0;
    DEFER(loan_turn_end) struct loan_turn            turn = {0};
    TRY(loan_turn_take(l->db, entry->loan, &turn));
    enum gz_err e = entry->loan.n == 0 ? GZ_MISSING : search_matter(l->db, entry->loan, &loan_id);
    if (e == GZ_OK)
        e = loan_deadlines_read(l, by->permit, loan_id, date_in_beijing(by->now), &loan);
    if (e == GZ_MISSING) TRY(buf_add_str(why, "贷款不存在，或属于其他支行"));
    TRY(e);
    const struct noticed_fee *notice = find_paid_notice(&loan, entry);
    TRY(notice != NULL ? check_period_has_begun(entry->on, notice->on, why)
                       : validate_court_fee_payment_or_refund(&loan, entry, why));
    DEFER(json_unref) json_t *event = json_pack(
        "{s:s, s:s, s:o, s:s+}", "event",
        event_shapes[entry->is_refund ? EVENT_REFUNDED : EVENT_FEE_PAID].name, "suit", entry->suit,
        "on", json_of_date(entry->on), "reason", FEE_VOUCHER_FRONT, entry->voucher_no);
    if (event == NULL) return GZ_MEMORY;
    /* The list of refunds has no outlays. */
    if (entry->is_refund)
        TRY(json_put(event, REFUND_SUBJECT_KEY, json_string(REFUND_OF_COURT_FEE)));
    static const char *const stated[] = {"fee_kind", "sum", "rest"};
    for (size_t i = 0; i < COUNT_OF(stated); i++) {
        json_t *value = json_object_get(entry->stated, stated[i]);
        if (!json_is_string(value) || json_string_length(value) > 0)
            json_object_set(event, stated[i], value);
    }
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = *by, .deadlines = &loan, .input = event, .why = why};
    return enter_manual_loan_event(&x);
}
