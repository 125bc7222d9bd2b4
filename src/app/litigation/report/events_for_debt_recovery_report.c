#include "app/litigation/report/events_for_debt_recovery_report.h"

#include <stdio.h>

const struct recovery_report_column_definition recovery_figure_definitions[RECOVERY_FIGURES_N] = {
#define RECOVERY_SHAPE(constant, name, unit, span) {name, FIGURE_IN_##unit, SPAN_##span},
    RECOVERY_FIGURES(RECOVERY_SHAPE)
#undef RECOVERY_SHAPE
};

static int64_t zero_if_absent(int64_t value)
{
    return value == FIGURE_ABSENT ? 0 : value;
}

static struct debt_recovery_report_figures report_figures_of_recovered_payment(
    const struct suit_recovered_payment *receipt, const struct suit_figures *suit)
{
    const struct payment_breakdown p = receipt->parts;
    const bool                     is_in_rate =
        suit_figures_count_in_rate(suit) &&
        days_since_1970_or_zero(receipt->on) > days_since_1970_or_zero(suit->rated_from);
    return (struct debt_recovery_report_figures){
        {[RECOVERY_RECEIPTS] = payment_breakdown_total(p) > 0,
         [RECOVERY_CASH] = payment_breakdown_total(p),
         [RECOVERY_PRINCIPAL] = p.principal,
         [RECOVERY_INTEREST] = p.interest,
         [RECOVERY_COSTS] = p.costs,
         [RECOVERY_EXCESS] = p.excess,
         [RECOVERY_UNSPLIT] = p.unsplit,
         [RECOVERY_RATE_CASH] = is_in_rate ? payment_breakdown_total(p) : 0}};
}

static struct debt_recovery_report_figures report_figures_of_receipt(
    const struct debt_recovery_event *e)
{
    const bool                          is_sued = e->suit->reference[0] != 0;
    struct debt_recovery_report_figures f = {0};
    if (is_sued) f = report_figures_of_recovered_payment(e->receipt, &e->suit->figures);
    f.values[RECOVERY_ALL_CASH] = payment_breakdown_total(e->receipt->parts);
    f.values[RECOVERY_ALL_PRINCIPAL] = e->receipt->parts.principal;
    f.values[RECOVERY_IN_DOUBT] = e->receipt->in_doubt;
    f.values[e->receipt->is_written_off ? RECOVERY_WRITTEN_OFF_CASH
             : is_sued                  ? RECOVERY_SUED_CASH
                                        : RECOVERY_UNSUED_CASH] = f.values[RECOVERY_ALL_CASH];
    return f;
}

static int64_t claim_in_base_of_rate(const struct suit_figures *suit)
{
    if (suit->is_covered_by_earlier_suit || !suit_figures_count_in_rate(suit)) return 0;
    return suit->values[SUIT_FIGURE_CLAIMED];
}

static void count_open_suit(const struct suit_report_entry      *entry,
                            struct debt_recovery_report_figures *f)
{
    const struct suit_figures *suit = &entry->figures;
    f->values[RECOVERY_STOPPED] = entry->counts.is_stopped;
    f->values[RECOVERY_PROVISIONAL] = zero_if_absent(suit->values[SUIT_FIGURE_PROVISIONAL]);
    f->values[RECOVERY_OPEN] = entry->counts.is_open;
    f->values[RECOVERY_UNCOUNTED] = entry->counts.is_uncounted;
    f->values[RECOVERY_OWED] = zero_if_absent(suit->open_debt);
    f->values[RECOVERY_OWED_PRINCIPAL] = zero_if_absent(suit->open_principal);
}

static void count_ledger_cash(const struct debt_recovery_event    *e,
                              struct debt_recovery_report_figures *f)
{
    const struct date written_off = e->suit->written_off_on;
    const bool        is_written_off =
        written_off.year != 0 && date_to_days(written_off) <= date_to_days(e->on);
    f->values[RECOVERY_ALL_CASH] = f->values[RECOVERY_LEDGER_CASH] = e->amount;
    f->values[is_written_off ? RECOVERY_WRITTEN_OFF_CASH : RECOVERY_SUED_CASH] = e->amount;
    if (e->kind == RECOVERY_OF_YEAR_REST) f->values[RECOVERY_YEAR_CASH] = e->amount;
}

static int32_t first_day_of_year(struct date day)
{
    return days_since_1970_or_zero((struct date){day.year, 1, 1});
}

static bool covers_year_until(struct report_period period, struct date day)
{
    return days_since_1970_or_zero(period.from) <= first_day_of_year(day) &&
           days_since_1970_or_zero(period.to) >= days_since_1970_or_zero(day);
}

/* 本年收回 makes the whole year known, and also its months if it has nothing beyond them. */
static bool has_cash_from_before_import(const struct suit_report_entry *s,
                                        struct report_period            period)
{
    const struct date until = s->ledger.unknown_until;
    int32_t           last = days_since_1970_or_zero(until);
    POOL_EACH(rest, s->ledger.year_rests) {
        const struct date day = date_of_days(rest->day);
        if (day.year == until.year && (rest->amount == 0 || covers_year_until(period, day)))
            last = first_day_of_year(day) - 1;
    }
    if (last > days_since_1970_or_zero(period.to)) last = days_since_1970_or_zero(period.to);
    return until.year != 0 && days_since_1970_or_zero(period.from) <= last &&
           days_since_1970_or_zero(s->figures.filed_on) <= last;
}

static bool has_unknown_cash(const struct suit_report_entry *s, struct report_period period)
{
    POOL_EACH(span, s->untold) {
        const bool has_ended = span->to.year != 0 && days_since_1970_or_zero(span->to) <
                                                         days_since_1970_or_zero(period.from);
        if (!has_ended && days_since_1970_or_zero(span->from) <= days_since_1970_or_zero(period.to))
            return true;
    }
    return has_cash_from_before_import(s, period);
}

bool recovery_event_is_in_period(const struct debt_recovery_event *e, struct report_period period)
{
    const int32_t day = days_since_1970_or_zero(e->on);
    if (e->kind == RECOVERY_OF_UNKNOWN_CASH) return has_unknown_cash(e->suit, period);
    if (e->kind == RECOVERY_OF_YEAR_REST) return covers_year_until(period, e->on);
    return day >= days_since_1970_or_zero(period.from) && day <= days_since_1970_or_zero(period.to);
}

struct debt_recovery_report_figures report_figures_of_recovery_event(
    const struct debt_recovery_event *e)
{
    const struct suit_figures          *suit = &e->suit->figures;
    const int64_t                       claimed = zero_if_absent(suit->values[SUIT_FIGURE_CLAIMED]);
    const int64_t                       base = claim_in_base_of_rate(suit);
    struct debt_recovery_report_figures f = {0};
    /* A case with several loans is filed and decided once. */
    const bool is_counted = suit->values[SUIT_FIGURE_SUITS] != FIGURE_ABSENT;
    switch (e->kind) {
    case RECOVERY_OF_RECEIPT: f = report_figures_of_receipt(e); break;
    case RECOVERY_OF_LEDGER_RISE:
    case RECOVERY_OF_YEAR_REST: count_ledger_cash(e, &f); break;
    case RECOVERY_OF_UNKNOWN_CASH: f.values[RECOVERY_UNKNOWN_CASH] = 1; break;
    case RECOVERY_OF_BOOK_FALL: f.values[RECOVERY_BOOK_FALL] = e->amount; break;
    case RECOVERY_OF_PROPERTY:
        f.values[RECOVERY_IN_KIND] = payment_breakdown_total(e->receipt->parts);
        f.values[RECOVERY_IN_KIND_PRINCIPAL] = e->receipt->parts.principal;
        break;
    case RECOVERY_OF_FILING:
        f.values[RECOVERY_FILED] = is_counted;
        f.values[RECOVERY_CLAIMED] = claimed;
        if (suit->rated_from.year == 0) f.values[RECOVERY_RATE_BASE] = base;
        break;
    case RECOVERY_OF_TOTALS:
        f.values[RECOVERY_RATE_BASE] = base;
        f.values[RECOVERY_RATE_CASH] = suit->cash_when_rated;
        break;
    case RECOVERY_OF_NEW_SUIT:
        f.values[RECOVERY_RATE_BASE] = zero_if_absent(suit->values[SUIT_FIGURE_RATE_BASE]) - base;
        break;
    case RECOVERY_OF_DECISION:
        f.values[RECOVERY_DECIDED] = is_counted;
        f.values[RECOVERY_UNENTERED] =
            is_counted && suit->values[SUIT_FIGURE_AWARDED] == FIGURE_ABSENT;
        f.values[RECOVERY_AWARDED] = zero_if_absent(suit->values[SUIT_FIGURE_AWARDED]);
        break;
    case RECOVERY_OF_FEE:
        f.values[e->on.year == 0 ? RECOVERY_UNDATED_FEES : RECOVERY_FEES] = e->amount;
        break;
    case RECOVERY_OF_OTHER_FEE: f.values[RECOVERY_OTHER_FEES] = e->amount; break;
    case RECOVERY_OF_REFUND:
        f.values[RECOVERY_REFUNDED] = e->amount;
        f.values[RECOVERY_UNPRICED_REFUNDS] = e->amount == 0;
        break;
    case RECOVERY_OF_ADJUSTMENT:
        if (e->adjustment > 0) f.values[RECOVERY_RAISED] = e->adjustment;
        else f.values[RECOVERY_LOWERED] = -e->adjustment;
        break;
    case RECOVERY_OF_OPEN_SUIT: count_open_suit(e->suit, &f); break;
    }
    f.values[RECOVERY_NET_FEES] =
        f.values[RECOVERY_FEES] + f.values[RECOVERY_OTHER_FEES] - f.values[RECOVERY_REFUNDED];
    return f;
}

struct recovery_event_visit_context {
    struct recovery_report_input    from;
    recovery_visitor                visit;
    void                           *ctx;
    const struct suit_report_entry *suit;
};

static struct report_group_key_and_name report_group_of_suit_officer_on_day(
    const struct recovery_event_visit_context *x, struct date day)
{
    const struct report_group_key_and_name now = x->suit->groups[REPORT_OFFICER];
    if (day.year == 0) return now;
    const struct suit_officer then =
        suit_officer_on_day(x->from.former_officers, x->suit->id,
                            (struct suit_officer){x->suit->officer_id, now.name}, day);
    if (then.account_id == x->suit->officer_id) return now;
    char key[24];
    (void)snprintf(key, sizeof key, "%lld", (long long)then.account_id);
    return (struct report_group_key_and_name){
        pool_copy_string(&x->from.suits->pool, bytes_str(key)), then.name};
}

static enum gz_err visit_recovery_event(const struct recovery_event_visit_context *x,
                                        struct debt_recovery_event                 e)
{
    e.suit = x->suit;
    e.officer = report_group_of_suit_officer_on_day(x, e.on);
    return x->visit(x->ctx, &e);
}

static enum gz_err visit_sums(const struct recovery_event_visit_context *x,
                              enum debt_recovery_event_kind kind, struct dated_sums sums)
{
    POOL_EACH(one, sums)
        TRY(visit_recovery_event(x, (struct debt_recovery_event){kind, .on = date_of_days(one->day),
                                                                 .amount = one->amount}));
    return GZ_OK;
}

static enum gz_err visit_court_fee_events(const struct recovery_event_visit_context *x)
{
    int64_t rest = x->suit->figures.fee.paid;
    POOL_EACH(paid, x->suit->fee_payments) rest -= paid->amount;
    TRY(visit_sums(x, RECOVERY_OF_FEE, x->suit->fee_payments));
    TRY(visit_sums(x, RECOVERY_OF_OTHER_FEE, x->suit->other_fees));
    TRY(visit_sums(x, RECOVERY_OF_REFUND, x->suit->refunds));
    /* Nobody knows when a fee was paid that only a decision or a refund shows. */
    const struct debt_recovery_event shown = {RECOVERY_OF_FEE,
                                              .amount = x->suit->figures.fee.account.unentered};
    if (shown.amount > 0) TRY(visit_recovery_event(x, shown));
    if (rest <= 0) return GZ_OK;
    return visit_recovery_event(x, (struct debt_recovery_event){RECOVERY_OF_FEE,
                                                                .on = x->suit->figures.fee_paid_on,
                                                                .amount = rest});
}

/* A new suit takes the unpaid rest out of the rate's base, which must have been put in first. */
static struct date day_when_new_suit_changes_rate(const struct suit_figures *f)
{
    if (f->sued_again_on.year == 0) return f->sued_again_on;
    return days_since_1970_or_zero(f->rated_from) > days_since_1970_or_zero(f->sued_again_on)
               ? f->rated_from
               : f->sued_again_on;
}

static enum gz_err visit_suit_recovery_events(const struct recovery_event_visit_context *x)
{
    const struct suit_figures       *f = &x->suit->figures;
    const struct debt_recovery_event steps[] = {
        {RECOVERY_OF_FILING, .on = f->filed_on},
        {RECOVERY_OF_TOTALS, .on = f->rated_from},
        {RECOVERY_OF_NEW_SUIT, .on = day_when_new_suit_changes_rate(f)},
        {RECOVERY_OF_DECISION, .on = f->decided_on},
        {RECOVERY_OF_UNKNOWN_CASH,
         .on = x->suit->untold.n > 0 ? x->suit->untold.all->from : x->suit->ledger.unknown_until}};
    for (size_t i = 0; i < COUNT_OF(steps); i++)
        if (steps[i].on.year != 0) TRY(visit_recovery_event(x, steps[i]));
    POOL_EACH(r, x->suit->receipts)
        TRY(visit_recovery_event(x, (struct debt_recovery_event){
                                        r->is_in_kind ? RECOVERY_OF_PROPERTY : RECOVERY_OF_RECEIPT,
                                        .on = r->on, .receipt = r}));
    POOL_EACH(a, x->suit->adjustments)
        TRY(visit_recovery_event(x, (struct debt_recovery_event){RECOVERY_OF_ADJUSTMENT,
                                                                 .on = date_of_days(a->day),
                                                                 .adjustment = a->amount}));
    TRY(visit_sums(x, RECOVERY_OF_LEDGER_RISE, x->suit->ledger.rises));
    TRY(visit_sums(x, RECOVERY_OF_YEAR_REST, x->suit->ledger.year_rests));
    TRY(visit_sums(x, RECOVERY_OF_BOOK_FALL, x->suit->book_falls));
    if (f->is_open)
        TRY(visit_recovery_event(x, (struct debt_recovery_event){.kind = RECOVERY_OF_OPEN_SUIT}));
    return visit_court_fee_events(x);
}

enum gz_err visit_all_debt_recovery_events(struct recovery_report_input from,
                                           recovery_visitor visit, void *ctx)
{
    for (size_t i = 0; i < from.suits->n; i++)
        TRY(visit_suit_recovery_events(
            &(struct recovery_event_visit_context){from, visit, ctx, from.suits->all[i]}));
    return pool_check_for_failed_allocation(&from.suits->pool);
}
