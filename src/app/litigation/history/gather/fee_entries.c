#include "app/litigation/history/gather/fee_entries.h"

#include "app/litigation/history/course/suit_progress.h"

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
        const struct fee_payment other = {paid.kind, payment.day, paid.fen,
                                          fee_account_is_outlay(paid.kind) ? 0 : excess};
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

void fee_notice_apply_to_suit(struct suit_in_history *suit)
{
    suit->fee_sent.is_whole = false;
}

#define NO_EVENT ((struct loan_event){.kind = EVENT_UNKNOWN})

static void mark_lapsed_notices(const struct loan_history *h, struct suit_in_history *suit,
                                struct date day)
{
    POOL_EACH(fee, suit->fee_noticed.notices)
        fee->has_lapsed |= noticed_fee_lapses_by(h, suit->reference, fee, day);
}

void noticed_fees_add(struct loan_history *h, struct suit_in_history *suit, struct noticed_fee fee)
{
    mark_lapsed_notices(h, suit, fee.on);
    POOL_APPEND(&h->pool, suit->fee_noticed.notices, &fee);
}

int64_t noticed_fees_pay(struct noticed_fees *fees, enum fee_kind kind, int64_t paid)
{
    POOL_EACH(fee, fees->notices) {
        if (fee->kind != kind || !noticed_fee_is_open(fee)) continue;
        const int64_t part = paid < fee->rest ? paid : fee->rest;
        fee->rest -= part;
        paid -= part;
    }
    return paid;
}

static struct loan_event notice_event(const char *suit, const struct noticed_fee *fee)
{
    return (struct loan_event){EVENT_FEE_DUE, fee->on, fee->until, .suit = bytes_str(suit),
                               .record = fee->record};
}

struct loan_event noticed_fees_release(const struct loan_history *h, struct suit_in_history *suit)
{
    struct noticed_fees *fees = &suit->fee_noticed;
    if (fees->notices.n != 1 || money_fen(suit->fee.sum) > 0) return NO_EVENT;
    const struct noticed_fee *only = fees->notices.all;
    if (only->rest != only->asked || noticed_fees_have_other_open(h, suit->reference))
        return NO_EVENT;
    fees->notices.n = 0;
    fees->other_code = only->payment_code;
    return notice_event(suit->reference, only);
}

/* The deadline follows the suit's last notice or payment, so the event must come after both. */
struct loan_event noticed_fees_finish(const struct loan_history *h, struct suit_in_history *suit)
{
    struct noticed_fees     *fees = &suit->fee_noticed;
    const struct loan_event *last = noticed_fees_last_event(h, suit->reference);
    mark_lapsed_notices(h, suit, loan_event_date(last));
    const struct noticed_fee *urgent = noticed_fees_most_urgent(fees);
    if (urgent == NULL) return NO_EVENT;
    if (noticed_fees_have_other_open(h, suit->reference))
        fees->other = suit->fee_sent.is_whole ? OTHER_NOTICE_PAID : OTHER_NOTICE_DUE;
    fee_notice_apply_to_suit(suit);
    if (fees->other == OTHER_NOTICE_DUE &&
        noticed_fee_last_day_to_pay(last->on, last->until) <=
            noticed_fee_last_day_to_pay(urgent->on, urgent->until))
        return NO_EVENT;
    struct loan_event event = notice_event(suit->reference, urgent);
    if (loan_event_days_since_1970(last) <= loan_event_days_since_1970(&event)) return event;
    event.on = last->on;
    event.until = noticed_fee_last_day(urgent);
    return event;
}
