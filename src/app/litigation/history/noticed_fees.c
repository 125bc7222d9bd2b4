#include "app/litigation/history/noticed_fees.h"

#include "app/litigation/history/suit_progress.h"
#include "litigation/deadline/deadline_rule.h"

#define NO_EVENT ((struct loan_event){.kind = EVENT_UNKNOWN})

const char *noticed_fee_label(enum fee_kind kind)
{
    static const char *const labels[] = {"", FEE_KIND_LABELS};
    return (size_t)kind < COUNT_OF(labels) ? labels[kind] : "";
}

static int32_t last_day_to_pay(struct date received_on, struct date until)
{
    return until.year != 0
               ? days_since_1970_or_zero(until)
               : days_since_1970_or_zero(received_on) + deadline_rules[LAST_DAY_FEE].days;
}

struct date noticed_fee_last_day(const struct noticed_fee *fee)
{
    return date_of_days(last_day_to_pay(fee->on, fee->until));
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
            (first == NULL ||
             last_day_to_pay(fee->on, fee->until) < last_day_to_pay(first->on, first->until)))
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

static const struct loan_event *last_fee_event(const struct loan_history *h, const char *suit)
{
    return suit_last_event_of_kinds(h, suit, ON(FEE_DUE) | ON(FEE_PAID));
}

bool noticed_fees_have_other_open(const struct loan_history *h, const char *suit)
{
    const struct loan_event *last = last_fee_event(h, suit);
    if (!loan_event_kind_is_in(last, ON(FEE_DUE))) return false;
    const struct noticed_fees *fees = &loan_history_suit_by_reference(h, suit)->fee_noticed;
    return fees->notices.n == 0 ||
           !noticed_fee_lapses_by(h, suit, &(struct noticed_fee){.on = last->on},
                                  fees->notices.all[fees->notices.n - 1].on);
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
    const struct loan_event *last = last_fee_event(h, suit->reference);
    mark_lapsed_notices(h, suit, loan_event_date(last));
    const struct noticed_fee *urgent = noticed_fees_most_urgent(fees);
    if (urgent == NULL) return NO_EVENT;
    if (noticed_fees_have_other_open(h, suit->reference))
        fees->other = suit->fee_sent.is_whole ? OTHER_NOTICE_PAID : OTHER_NOTICE_DUE;
    fee_notice_apply_to_suit(suit);
    if (fees->other == OTHER_NOTICE_DUE &&
        last_day_to_pay(last->on, last->until) <= last_day_to_pay(urgent->on, urgent->until))
        return NO_EVENT;
    struct loan_event event = notice_event(suit->reference, urgent);
    if (loan_event_days_since_1970(last) <= loan_event_days_since_1970(&event)) return event;
    event.on = last->on;
    event.until = noticed_fee_last_day(urgent);
    return event;
}
