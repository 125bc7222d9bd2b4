#include "app/litigation/history/course/court_fee_payments.h"

#include <stdio.h>

#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/chinese_date.h"
#include "litigation/case/suit_stage_wording.h"
#include "litigation/deadline/deadline_rule.h"

/* Returns true if the event `e` is later than `other`. Events of the same day are ordered by their
 * position in the history's list. */
static bool is_event_later_than(const struct loan_event *e, const struct loan_event *other)
{
    return loan_event_days_since_1970(e) == loan_event_days_since_1970(other)
               ? e > other
               : loan_event_days_since_1970(e) > loan_event_days_since_1970(other);
}

struct court_fee_notice find_fee_notice(const struct loan_history *h, const char *suit,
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

int32_t noticed_fee_last_day_to_pay(struct date received_on, struct date until)
{
    return until.year != 0
               ? days_since_1970_or_zero(until)
               : days_since_1970_or_zero(received_on) + deadline_rules[LAST_DAY_FEE].days;
}

struct date noticed_fee_last_day(const struct noticed_fee *fee)
{
    return date_of_days(noticed_fee_last_day_to_pay(fee->on, fee->until));
}

static bool ends_duty_to_pay(const struct loan_event *e)
{
    return loan_event_kind_is_in(e, ON_SUIT_ENDS | ON(EFFECTIVE)) ||
           (e->kind == EVENT_WAIVED &&
            bytes_equal_c_string(e->code, deadline_rules[LAST_DAY_FEE].words.api_name));
}

bool noticed_fee_lapses_by(const struct loan_history *h, const char *suit,
                           const struct noticed_fee *fee, struct date day)
{
    const int32_t from = days_since_1970_or_zero(fee->on), to = days_since_1970_or_zero(day);
    POOL_EACH(e, h->events) {
        const int32_t on = loan_event_days_since_1970(e);
        if (from < to && from <= on && on <= to && ends_duty_to_pay(e) &&
            bytes_equal_c_string(e->suit, suit))
            return true;
    }
    return false;
}

int64_t noticed_fees_claim_of_suit(const struct suit_in_history *suit)
{
    return suit->is_entered ? money_fen(suit->totals.claimed.sum) : suit->fee_noticed.claimed;
}

const struct noticed_fee *noticed_fees_most_urgent(const struct noticed_fees *fees)
{
    const struct noticed_fee *first = NULL;
    POOL_EACH(fee, fees->notices)
        if (noticed_fee_is_open(fee) &&
            (first == NULL || noticed_fee_last_day_to_pay(fee->on, fee->until) <
                                  noticed_fee_last_day_to_pay(first->on, first->until)))
            first = fee;
    return first;
}

int64_t noticed_fees_rest(const struct noticed_fees *fees)
{
    int64_t rest = 0;
    POOL_EACH(fee, fees->notices)
        if (noticed_fee_is_open(fee)) rest += fee->rest;
    return rest;
}

int64_t noticed_fees_of_first_instance(const struct noticed_fees *fees)
{
    int64_t asked = 0;
    POOL_EACH(fee, fees->notices)
        if (fee->kind == FEE_KIND_FIRST_INSTANCE)
            asked += fee->asked - (fee->has_lapsed ? fee->rest : 0);
    return asked;
}

bool noticed_fees_have_open(const struct noticed_fees *fees, enum fee_kind kind)
{
    POOL_EACH(fee, fees->notices)
        if (fee->kind == kind && noticed_fee_is_open(fee)) return true;
    return false;
}

/* --- building a history ----------------------------------------------------------------------- */

const struct loan_event *noticed_fees_last_event(const struct loan_history *h, const char *suit)
{
    return suit_last_event_of_kinds(h, suit, ON(FEE_DUE) | ON(FEE_PAID));
}

bool noticed_fees_have_other_open(const struct loan_history *h, const char *suit)
{
    const struct loan_event *last = noticed_fees_last_event(h, suit);
    if (!loan_event_kind_is_in(last, ON(FEE_DUE))) return false;
    const struct noticed_fees *fees = &loan_history_suit_by_reference(h, suit)->fee_noticed;
    return fees->notices.n == 0 ||
           !noticed_fee_lapses_by(h, suit, &(struct noticed_fee){.on = last->on},
                                  fees->notices.all[fees->notices.n - 1].on);
}
