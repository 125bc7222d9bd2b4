#include "app/litigation/deadline/entered_fee.h"

#include <string.h>

#include "app/litigation/deadline/entered_case_number.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/court_fee.h"
#include "litigation/judged/delivered_paper.h"

static const struct suit_in_history *suit_of_event(const struct deadline_action_request *x,
                                                   const struct loan_event              *event)
{
    return loan_history_suit_by_reference(x->deadlines->history,
                                          loan_event_text_as_c_string(event->suit));
}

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

/* --- notices ---------------------------------------------------------------------------------- */

struct new_notice {
    const struct deadline_action_request *request;
    const struct manual_entry            *old;
    const struct loan_event              *event;
    const struct suit_in_history         *suit;
    struct entered_fee_sum                sum;
    int32_t                               day;
};

/* Returns the suit's first payment of the notice's kind and sum since `day`, or NULL. */
static const struct manual_entry *find_payment_since(const struct new_notice *n, int32_t day)
{
    const struct manual_entry *first = NULL;
    POOL_EACH(e, n->request->deadlines->manual_entries)
        if (e->state == ENTERED_IN_FORCE && e->kind == EVENT_FEE_PAID &&
            bytes_equal_c_string(n->event->suit, e->suit) && e->sum.kind == n->sum.kind &&
            e->sum.fen == n->sum.fen && days_since_1970_or_zero(e->on) >= day &&
            (first == NULL || days_since_1970_or_zero(e->on) < days_since_1970_or_zero(first->on)))
            first = e;
    return first;
}

/* A court may ask for the same sum again, but only after the payment and with another code. */
static bool repeats_paid_notice(const struct new_notice *n, const struct manual_entry *other)
{
    const int32_t              day = days_since_1970_or_zero(other->on);
    const struct manual_entry *paid = find_payment_since(n, day < n->day ? day : n->day);
    if (paid == NULL || other->sum.kind != n->sum.kind || other->sum.fen != n->sum.fen)
        return false;
    return days_since_1970_or_zero(paid->on) >= (day > n->day ? day : n->day) ||
           (n->sum.payment_code[0] != 0 &&
            strcmp(n->sum.payment_code, other->sum.payment_code) == 0);
}

/* Such a notice would put a paid fee on the accountant's list again. */
static enum gz_err check_notice_is_unpaid(const struct new_notice *n)
{
    const struct deadline_action_request *x = n->request;
    const struct manual_entry            *paid = find_payment_since(n, 0);
    if (paid == NULL) return GZ_OK;
    const int32_t paid_on = days_since_1970_or_zero(paid->on);
    bool          has_notice = n->day <= paid_on;
    POOL_EACH(e, x->deadlines->manual_entries) {
        if (!is_other_entry_like(e, n->old, n->event)) continue;
        if (repeats_paid_notice(n, e))
            return refuse(x->why, GZ_CONFLICT,
                          "该通知已登记，且已缴费：确需补交的，请将原记录更正为应缴的总额");
        has_notice |= (e->sum.kind == FEE_KIND_UNSTATED || e->sum.kind == n->sum.kind) &&
                      days_since_1970_or_zero(e->on) <= paid_on;
    }
    if (has_notice) return GZ_OK;
    return refuse_all(x->why, GZ_CONFLICT, "本案已于 ", iso_date_text_of(paid->on).text,
                      " 缴纳该金额：是同一笔的，“收到日”不得晚于该日；"
                      "是另一笔的，请先补登前一份通知");
}

static bool has_open_notice_of_kind(const struct new_notice *n)
{
    const struct loan_deadlines *loan = n->request->deadlines;
    const char                  *suit = n->suit->reference;
    POOL_EACH(fee, n->suit->fee_noticed.notices)
        if (fee->kind == n->sum.kind && noticed_fee_is_open(fee) &&
            !noticed_fee_lapses_by(loan->history, suit, fee, n->event->on))
            return true;
    /* A notice without a sum is open until a payment follows it. */
    if (n->suit->fee_sent.is_whole) return false;
    const int32_t paid =
        loan_event_days_since_1970(suit_last_event_of_kinds(loan->history, suit, ON(FEE_PAID)));
    POOL_EACH(e, loan->manual_entries)
        if (is_other_entry_like(e, n->old, n->event) && e->sum.kind == n->sum.kind &&
            e->sum.fen == 0 && days_since_1970_or_zero(e->on) > paid &&
            !noticed_fee_lapses_by(loan->history, suit, &(struct noticed_fee){.on = e->on},
                                   n->event->on))
            return true;
    return false;
}

/* A pasted line or a delivered paper finds every loan of its case, but the fee is due only once. */
static enum gz_err check_other_loan_lacks_notice(const void                   *ctx,
                                                 const struct suit_in_history *other,
                                                 const struct manual_entries *)
{
    const struct new_notice *n = ctx;
    POOL_EACH(fee, other->fee_noticed.notices)
        if (fee->kind == n->sum.kind &&
            (noticed_fee_is_open(fee) || days_since_1970_or_zero(fee->on) == n->day))
            return refuse_all(n->request->why, GZ_CONFLICT, "本案的另一笔贷款已登记",
                              fee_kind_label(fee->kind), "：一案的费用只在其中一笔登记全额");
    return GZ_OK;
}

/* A second notice for an unpaid fee may repeat the first, replace it or add to it. Only staff can
 * tell, so they correct the first. */
static enum gz_err check_notice_is_new(const struct new_notice *n)
{
    const struct deadline_action_request *x = n->request;
    POOL_EACH(e, x->deadlines->manual_entries)
        if (is_other_entry_like(e, n->old, n->event) && days_since_1970_or_zero(e->on) == n->day &&
            (e->sum.kind == FEE_KIND_UNSTATED || e->sum.kind == n->sum.kind))
            return refuse(x->why, GZ_CONFLICT,
                          "该日的缴费通知已登记：补填或修改种类、金额的，请更正原记录");
    if (n->old != NULL && n->old->sum.kind == n->sum.kind) return GZ_OK;
    if (has_open_notice_of_kind(n))
        return refuse_all(x->why, GZ_CONFLICT, "本案已有未缴清的", fee_kind_label(n->sum.kind),
                          "通知：补填金额、法院更改金额或要求补交的，请将原记录更正为应缴的总额");
    return entered_case_number_visit_joined(x, n->suit, check_other_loan_lacks_notice, n);
}

/* A court's list has the claim beside the fee, and the wrong column is soon taken. */
static bool is_claim_in_place_of_fee(const struct new_notice *n)
{
    const int64_t claimed = noticed_fees_claim_of_suit(n->suit);
    return n->sum.fen == claimed && claimed > 0 &&
           claimed > (int64_t)court_fee_for_claim_amount(claimed).full_fee;
}

enum gz_err entered_fee_check_notice(const struct deadline_action_request *x,
                                     const struct manual_entry *old, const struct loan_event *event)
{
    const struct new_notice n = {
        x,
        old,
        event,
        loan_history_suit_by_reference(x->deadlines->history,
                                       loan_event_text_as_c_string(event->suit)),
        manual_entry_fee_sum(x->entry),
        loan_event_days_since_1970(event)};
    if (strstr(n.sum.payment_code, "E+") != NULL)
        return refuse(x->why, GZ_MALFORMED, "“缴款码”已被 Excel 改为科学计数法：请按通知填写");
    if (is_claim_in_place_of_fee(&n))
        return refuse(x->why, GZ_MALFORMED, "“金额（元）”与起诉金额相同：请填写应缴的费用");
    if (n.sum.kind == FEE_KIND_UNSTATED) return GZ_OK;
    TRY(check_notice_is_new(&n));
    return n.sum.fen == 0 ? GZ_OK : check_notice_is_unpaid(&n);
}

/* --- payments and refunds --------------------------------------------------------------------- */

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

static bool has_paid_all_notices(const struct noticed_fees *fees, enum fee_kind kind)
{
    POOL_EACH(fee, fees->notices)
        if (fee->kind == kind && fee->rest < fee->asked) return !noticed_fees_have_open(fees, kind);
    return false;
}

/* The court's receipt for a payment that is on its way, or has settled its notice, is no second
 * payment. */
static enum gz_err check_money_is_new(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event *event, struct entered_fee_sum sum)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(
        x->deadlines->history, loan_event_text_as_c_string(event->suit));
    const bool is_settled = old == NULL && has_paid_all_notices(&suit->fee_noticed, sum.kind);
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
    return sum.fen != 0 || sum.overpaid != 0 || sum.is_part || sum.subject == REFUNDS_OUTLAY ||
           (sum.kind != FEE_KIND_UNSTATED && kind != EVENT_FEE_DUE);
}

enum gz_err entered_fee_check(const struct deadline_action_request *x,
                              const struct manual_entry *old, const struct loan_event *event)
{
    const struct entered_fee_sum  sum = manual_entry_fee_sum(x->entry);
    const struct suit_in_history *suit = suit_of_event(x, event);
    if (sum.overpaid != 0)
        return sum.fen == 0 && sum.kind == FEE_KIND_UNSTATED
                   ? check_fee_overpayment_entry(x, old, event, money_of_fen(sum.overpaid))
                   : refuse(x->why, GZ_MALFORMED, "多缴的金额和其他费用请分两次登记");
    if (sum.fen == 0) return refuse(x->why, GZ_MALFORMED, "“金额（元）”未填写：请按凭证填写");
    if (event->kind != EVENT_REFUNDED && sum.kind == FEE_KIND_UNSTATED)
        return refuse(x->why, GZ_MALFORMED, "“费用种类”未选择：填写金额的，请一并选择");
    if (sum.kind == FEE_KIND_FIRST_INSTANCE && money_fen(suit->fee.sum) > 0)
        return refuse(x->why, GZ_CONFLICT, "一审受理费以法院通知的金额为准：请将种类和金额留空");
    return event->kind == EVENT_FEE_DUE ? GZ_OK : check_money_is_new(x, old, event, sum);
}

/* The account already has the entry that is being corrected, so its open sums say nothing then. */
static enum refund_subject find_subject(const struct fee_account *a, const struct manual_entry *old,
                                        int64_t refunded)
{
    const int64_t outlays = a->advanced - (old == NULL ? a->returned : 0);
    if (outlays == 0) return REFUNDS_COURT_FEE;
    if (old != NULL) return old->sum.subject;
    if (refunded == outlays) return refunded == a->due ? REFUNDS_UNSTATED : REFUNDS_OUTLAY;
    const bool is_expected = a->due > 0 && (refunded == 0 || refunded == a->due);
    return is_expected ? REFUNDS_COURT_FEE : REFUNDS_UNSTATED;
}

enum gz_err entered_fee_complete_refund(const struct deadline_action_request *x,
                                        const struct manual_entry            *old,
                                        const struct loan_event              *event)
{
    if (event->kind != EVENT_REFUNDED) return GZ_OK;
    const struct suit_in_history *suit = suit_of_event(x, event);
    const struct fee_account     *a = &suit->fees.account;
    struct entered_fee_sum        sum = manual_entry_fee_sum(x->entry);
    if (sum.subject == REFUNDS_UNSTATED) sum.subject = find_subject(a, old, sum.fen);
    if (sum.subject == REFUNDS_UNSTATED)
        return refuse(x->why, GZ_CONFLICT,
                      "“" REFUND_SUBJECT_LABEL "”未选择：本案有" REFUND_OF_OUTLAY
                      "，请按凭证选择退还的是哪一种");
    const bool is_outlay = sum.subject == REFUNDS_OUTLAY;
    if (is_outlay && a->advanced == 0)
        return refuse(x->why, GZ_CONFLICT,
                      "本案没有" REFUND_OF_OUTLAY "：请先以“已缴纳诉讼费”登记该笔费用");
    TRY(json_put(x->entry, REFUND_SUBJECT_KEY,
                 json_string(is_outlay ? REFUND_OF_OUTLAY : REFUND_OF_COURT_FEE)));
    const struct deadline *row =
        deadline_rows_find(&x->deadlines->rows, LAST_DAY_REFUND, suit->reference);
    const int64_t due = row != NULL && row->is_early_refund ? a->due_early : a->due;
    if (is_outlay || sum.says_if_part || sum.fen == 0 ||
        sum.fen >= due + (old == NULL ? 0 : old->sum.fen))
        return GZ_OK;
    return json_put(x->entry, "rest", json_string(FEE_REFUND_IN_PART));
}

/* --- sums that need a second look ------------------------------------------------------------- */

/* A sum above `fen` is doubted, unless that is negative. `name` says what it is. */
struct sum_limit {
    int64_t     fen;
    const char *name;
};
static constexpr int64_t NO_LIMIT = -1;

static struct sum_limit limit_of_refund(const struct fee_account *a, const struct manual_entry *old,
                                        enum refund_subject subject)
{
    const bool    is_outlay = subject == REFUNDS_OUTLAY;
    const int64_t known = is_outlay ? a->advanced : a->court_fees;
    int64_t       refunded = is_outlay ? a->returned : a->refunded - a->returned;
    if (old != NULL && (old->sum.subject == subject || old->sum.subject == REFUNDS_UNSTATED))
        refunded -= old->sum.fen < refunded ? old->sum.fen : refunded;
    return (struct sum_limit){known == 0         ? NO_LIMIT
                              : known > refunded ? known - refunded
                                                 : 0,
                              is_outlay ? "本案已垫付而未退还的" : "本案已缴而未退还的诉讼费"};
}

/* The list of refunds takes a small excess over a notice, but a large one is likely a slip. One
 * loan's claim says nothing of the fee for a case with several. */
static struct sum_limit limit_of_fee(const struct suit_in_history *suit, enum loan_event_kind event,
                                     struct entered_fee_sum sum)
{
    int64_t asked = 0;
    POOL_EACH(fee, suit->fee_noticed.notices)
        if (event == EVENT_FEE_PAID && fee->kind == sum.kind && noticed_fee_is_open(fee))
            asked += fee->rest;
    if (asked > 0)
        return (struct sum_limit){sum.fen > 2 * asked ? asked : NO_LIMIT, "通知的待缴金额"};
    const int64_t claimed = case_identity_is_shared(suit) ? 0 : noticed_fees_claim_of_suit(suit);
    const int64_t maximum = fee_account_lawful_maximum(sum.kind, claimed);
    return (struct sum_limit){maximum == 0 ? NO_LIMIT : maximum, "的法定上限"};
}

enum gz_err entered_fee_ask_about_sum(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event              *event)
{
    const struct entered_fee_sum  sum = manual_entry_fee_sum(x->entry);
    const struct suit_in_history *suit = suit_of_event(x, event);
    const bool was_asked = old != NULL && old->sum.kind == sum.kind && old->sum.fen == sum.fen;
    if (sum.fen == 0 || was_asked || sum.has_reason) return GZ_OK;
    const struct sum_limit limit = event->kind == EVENT_REFUNDED
                                       ? limit_of_refund(&suit->fees.account, old, sum.subject)
                                       : limit_of_fee(suit, event->kind, sum);
    if (limit.fen == NO_LIMIT || sum.fen <= limit.fen + FEE_ROUNDING_FEN) return GZ_OK;
    TRY(buf_add_all(x->why, "“金额（元）”超过", fee_kind_label(sum.kind), limit.name, " "));
    TRY(money_add_grouped(money_of_fen(limit.fen), x->why));
    return refuse_all(x->why, GZ_CONFLICT,
                      " 元：请核对种类和金额；确属无误的，请经办人在本案登记，并填写“",
                      event->kind == EVENT_FEE_DUE ? FEE_REASON_LABEL : SUM_REASON_LABEL, "”");
}

enum gz_err entered_fee_check_move(const struct deadline_action_request *x,
                                   const struct deadline                *row)
{
    const int64_t movable =
        loan_history_suit_by_reference(x->deadlines->history, row->suit)->fees.account.movable;
    if (row->code != LAST_DAY_REFUND || row->is_early_refund || movable == 0)
        return refuse(x->why, GZ_CONFLICT,
                      "本案没有可以" FEE_MOVE_TITLE "的诉讼费：须为生效文书判令被告负担、"
                      "法院尚未退还的，请核对判项");
    if (manual_entry_fee_sum(x->entry).fen <= movable) return GZ_OK;
    TRY(buf_add_str(x->why, "“金额（元）”多于被告负担而法院未退的 "));
    TRY(money_add_grouped(money_of_fen(movable), x->why));
    return refuse(x->why, GZ_MALFORMED, " 元：请对照文书核对");
}
