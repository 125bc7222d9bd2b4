#include "app/litigation/history/court_fee_payments.h"

#include <stdio.h>

#include "app/litigation/history/suit_progress.h"
#include "base/chinese_date.h"
#include "litigation/case/case_status.h"

struct court_fee_notice {
    /* The court's last fee notice on or before the day of payment, or NULL. */
    const struct loan_event *event;
    bool                     is_first; /* the suit has no earlier fee notice */
    bool                     is_confirmed;
};

/* Returns true if the event `e` is later than `other`. Events of the same day are ordered by their
 * position in the history's list. */
static bool is_event_later_than(const struct loan_event *e, const struct loan_event *other)
{
    return loan_event_days_since_1970(e) == loan_event_days_since_1970(other)
               ? e > other
               : loan_event_days_since_1970(e) > loan_event_days_since_1970(other);
}

static struct court_fee_notice find_fee_notice(const struct loan_history *h, const char *suit,
                                               struct date on)
{
    struct court_fee_notice notice = {0};
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_FEE_DUE || !bytes_equal_c_string(e->suit, suit) ||
            loan_event_days_since_1970(e) > days_since_1970_or_zero(on))
            continue;
        notice.is_first = notice.event == NULL;
        if (notice.is_first || is_event_later_than(e, notice.event)) notice.event = e;
    }
    const struct loan_event *paid = suit_last_event_of_kinds(h, suit, ON(FEE_PAID));
    notice.is_confirmed =
        notice.event != NULL && paid != NULL && is_event_later_than(paid, notice.event);
    return notice;
}

/* A judgment may reach the bank without an entry of its own day. One that is older than the notice
 * shows nothing about that notice's fee, however late it is served on somebody. */
static bool was_decided_since_payment(const struct loan_history *h, const char *suit,
                                      int32_t noticed, int32_t paid)
{
    const int32_t decided =
        loan_event_days_since_1970(suit_last_event_of_kinds(h, suit, ON(DECIDED)));
    if (decided != 0) return decided >= paid && decided > noticed;
    int32_t served = 0;
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED)) &&
            bytes_equal_c_string(e->suit, suit) &&
            (served == 0 || loan_event_days_since_1970(e) < served))
            served = loan_event_days_since_1970(e);
    return served >= paid && served > noticed;
}

/* Returns true if the court has decided the case or accepted the appeal since the fee was paid.
 * That shows that the court has received the fee, which not every court reports. */
static bool has_case_advanced_since_fee_was_paid(const struct loan_history *h, const char *suit,
                                                 const struct loan_event *notice,
                                                 struct date              paid_on)
{
    const int32_t paid = days_since_1970_or_zero(paid_on);
    const int32_t later = loan_event_days_since_1970(
        suit_last_event_of_kinds(h, suit, ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED) | ON(EFFECTIVE)));
    const struct date reviewed = loan_history_suit_by_reference(h, suit)->course.appeal_decided_on;
    return later >= paid || days_since_1970_or_zero(reviewed) >= paid ||
           was_decided_since_payment(h, suit, loan_event_days_since_1970(notice), paid);
}

/* A summons that comes together with the fee notice shows nothing about the fee. */
static bool was_summoned_since_payment(const struct loan_history *h, const char *suit,
                                       const struct loan_event *notice, struct date paid_on)
{
    const int32_t summoned =
        days_since_1970_or_zero(loan_event_date(suit_last_event_of_kinds(h, suit, ON(HEARING))));
    return summoned >= days_since_1970_or_zero(paid_on) &&
           summoned > loan_event_days_since_1970(notice);
}

static void add_overpayment(struct loan_history *h, struct suit_in_history *suit, struct date on,
                            int64_t amount)
{
    const struct dated_sum overpaid = {days_since_1970_or_zero(on), amount};
    POOL_APPEND(&h->pool, suit->fee_entered.overpayments, &overpaid);
}

/* The court's API confirms only the fee for the first instance. Other fees, such as for an appeal,
 * are demanded on paper, and count as confirmed once an officer enters the court's receipt. */
bool fee_payment_apply_to_suit(struct loan_history *h, const struct entered_court_fee_payment *p,
                               struct suit_in_history *suit)
{
    const struct court_fee_notice notice = find_fee_notice(h, suit->reference, p->on);
    const int64_t asked = money_fen(suit->fee.sum), credited = money_fen(suit->fee_credited.sum);
    const int64_t then = p->fee_charged.is_known ? money_fen(p->fee_charged.sum) : asked;
    struct unconfirmed_fee_payment *sent = &suit->fee_sent;
    if (money_fen(p->overpayment) != 0) {
        add_overpayment(h, suit, p->on, money_fen(p->overpayment));
        return false;
    }
    if (then > suit->fee_entered.amount) suit->fee_entered.amount = then;
    if (notice.event == NULL) return true;
    if (notice.is_confirmed) return p->voucher_no[0] == 0;
    const bool    is_in_status = asked > credited && (notice.is_first || sent->covered < asked) &&
                                 suit_last_event_of_kinds(h, suit->reference, ON(FEE_PAID)) == NULL;
    const int64_t covered = then < asked ? then : asked;
    const bool    is_whole = !is_in_status || covered == asked;
    if (is_in_status && covered > sent->covered) sent->covered = covered;
    const bool               is_receipt = !is_in_status && p->voucher_no[0] == 0;
    /* A suit that has ended has no deadline for the court fee, so the payment needs no
     * confirmation. If the court reopens the suit, the payment again awaits the court's
     * confirmation. */
    const struct loan_event *end = suit_event_ending_without_judgment(h, suit->reference);
    const bool               has_ended =
        end != NULL && loan_event_days_since_1970(end) >= loan_event_days_since_1970(notice.event);
    if (is_receipt || has_ended ||
        (!is_in_status && was_summoned_since_payment(h, suit->reference, notice.event, p->on)) ||
        (is_whole &&
         has_case_advanced_since_fee_was_paid(h, suit->reference, notice.event, p->on))) {
        *sent = (struct unconfirmed_fee_payment){.covered = sent->covered, .voucher = ""};
        return is_whole;
    }
    if (!sent->is_whole && (is_whole || covered > credited))
        *sent = (struct unconfirmed_fee_payment){sent->covered, p->on, p->voucher_no,
                                                 is_in_status ? covered - credited : 0, is_whole};
    return false;
}

bool fee_payment_apply_to_notices(struct loan_history *h, struct entered_fee_sum paid,
                                  struct date on, struct suit_in_history *suit)
{
    struct noticed_fees   *noticed = &suit->fee_noticed;
    const struct dated_sum payment = {days_since_1970_or_zero(on), paid.fen};
    const int64_t          excess = noticed_fees_pay(noticed, paid.kind, paid.fen);
    if (paid.kind != FEE_KIND_FIRST_INSTANCE) {
        const struct fee_payment other = {paid.kind, payment.day, paid.fen};
        POOL_APPEND(&h->pool, suit->fee_entered.other_fees, &other);
        return false;
    }
    POOL_APPEND(&h->pool, suit->fee_entered.payments, &payment);
    suit->fee_entered.amount += paid.fen - excess;
    if (noticed->first_paid_on.year == 0) noticed->first_paid_on = on;
    if (excess > 0) add_overpayment(h, suit, on, excess);
    /* The event would end the deadline of any other notice too. */
    return !noticed_fees_have_open(noticed, paid.kind) &&
           !noticed_fees_have_other_open(h, suit->reference);
}

bool fee_notice_is_for_other_fee(const struct loan_history *h, const struct suit_in_history *suit,
                                 struct date on)
{
    const struct court_fee_notice notice = find_fee_notice(h, suit->reference, on);
    return notice.event != NULL && !notice.is_confirmed &&
           (suit->fee_sent.covered > 0
                ? !notice.is_first && suit->fee_sent.covered >= money_fen(suit->fee.sum)
                : suit_last_event_of_kinds(h, suit->reference,
                                           ON(FEE_PAID) | ON(DECIDED) | ON(APPEALED)) != NULL);
}

void fee_notice_apply_to_suit(struct suit_in_history *suit)
{
    suit->fee_sent.is_whole = false;
}

int64_t fee_payment_sum_entered(const struct staff_entered_fee_payments *entered)
{
    int64_t sum = entered->amount;
    POOL_EACH(one, entered->overpayments) sum += one->amount;
    return sum;
}

struct paid_court_fee paid_court_fee_of_suit(const struct loan_history    *h,
                                             const struct suit_in_history *suit)
{
    const struct loan_event *first = NULL;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_FEE_PAID && bytes_equal_c_string(e->suit, suit->reference) &&
            (first == NULL || is_event_later_than(first, e)))
            first = e;
    const struct staff_entered_fee_payments *entered = &suit->fee_entered;
    const int64_t asked = money_fen(suit->fee.sum), credited = money_fen(suit->fee_credited.sum);
    const int64_t confirmed = first != NULL || credited > asked ? asked : credited;
    const int64_t once = entered->amount > confirmed ? entered->amount : confirmed;
    const int64_t sent = once + fee_payment_sum_entered(entered) - entered->amount;
    const int64_t total = credited > sent ? credited : sent;
    const int64_t due = suit->fee.is_known && once > asked ? asked : once;
    const struct date noticed = suit->fee_noticed.first_paid_on;
    const struct date on = first != NULL       ? first->on
                           : noticed.year != 0 ? noticed
                                               : suit->fee_sent.on;
    return (struct paid_court_fee){.is_paid = on.year != 0 || total > 0,
                                   .first_paid_on = on,
                                   .toward_fee = due,
                                   .overpaid = total - due};
}

struct unconfirmed_fee_description unconfirmed_fee_describe(
    const struct unconfirmed_fee_payment *payment)
{
    struct unconfirmed_fee_description description = {""};
    if (payment->on.year != 0)
        (void)snprintf(description.text, sizeof description.text,
                       "%s" DETAIL_FEE_SENT_WORDS "：%s付款%s%.512s",
                       payment->is_whole ? "" : "部分", date_in_chinese(payment->on).text,
                       payment->voucher[0] == 0 ? "" : "，" FEE_VOUCHER_FRONT, payment->voucher);
    return description;
}
