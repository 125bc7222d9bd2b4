/* Calculates the deadlines of the procedural duties in data/legal/deadlines.tbl, such as answering
 * or paying the fee. One event starts such a duty, and another ends it. */
#include "litigation/deadline/procedural_deadlines.h"

#include "litigation/deadline/loan_timeline.h"
#include "litigation/deadline/deadline_rule.h"

/* The renewal of an asset freeze must be requested this many days before the freeze ends.
 * LAW 保全规定#18 */
enum { RENEW_DAYS_AHEAD = 7 };

static bool event_starts_procedural_duty(const struct loan_timeline *c,
                                         const struct deadline_rule *rule,
                                         const struct past_event    *e)
{
    if (!event_has_kind_in(e, rule->begins)) return false;
    const struct timeline_suit *suit = timeline_suit_by_id(c, e->suit);
    switch (rule->condition) {
    /* A small claim cannot be appealed, but a refusal to accept the suit can, because the refusal
     * precedes the choice of procedure. */
    case DUTY_IF_APPEALABLE:
        if (e->choice == APPEAL_SUIT_DISMISSED) return false;
        return suit->procedure != PROCEDURE_TYPE_SMALL_CLAIM || e->kind == EVENT_REFUSED;
    case DUTY_IF_FEE_PAID: return suit->fee_paid_on <= e->on;
    case DUTY_IF_NO_SUIT: return e->suit == 0;
    default: return true;
    }
}

static bool events_concern_same_duty(enum procedural_duty_scope scope, const struct past_event *a,
                                     const struct past_event *b)
{
    return (!(scope & DUTY_BY_SUIT) || a->suit == b->suit) &&
           (!(scope & DUTY_BY_PARTY) || a->party == b->party) &&
           (!(scope & DUTY_BY_THING) || a->asset == b->asset);
}

static bool ids_match_or_are_absent(uint32_t a, uint32_t b)
{
    return a == 0 || b == 0 || a == b;
}

/* A duty that begins in the enforcement does not end with the judgment's effect, which is placed
 * late while its day is unknown. */
static bool duty_ends_with_suit(const struct deadline_rule *rule)
{
    return (rule->key & DUTY_BY_SUIT) != 0 && rule->begins != ON(DISTRIBUTION_SERVED);
}

/* Whether a procedural duty, such as paying the court fee, is still pending: no event after
 * `starting_event` has ended or restarted it. */
static bool is_procedural_duty_still_pending(const struct loan_timeline *c,
                                             const struct deadline_rule *rule,
                                             const struct past_event    *starting_event)
{
    const loan_event_set ends = rule->ends | (duty_ends_with_suit(rule) ? ON_END_OF_SUIT : 0) |
                                (rule->key == DUTY_BY_SUIT_PARTY ? ON(DROPPED) : 0);
    for (const struct past_event *e = starting_event + 1; e < c->events + c->events_n; e++) {
        if (event_has_kind_in(e, ends) && ids_match_or_are_absent(e->suit, starting_event->suit) &&
            ids_match_or_are_absent(e->party, starting_event->party) &&
            ids_match_or_are_absent(e->asset, starting_event->asset))
            return false;
        if (events_concern_same_duty(rule->key, e, starting_event) &&
            event_starts_procedural_duty(c, rule, e))
            return false;
    }
    return true;
}

int32_t asset_freeze_statutory_end_day(int32_t                               frozen_on,
                                       enum loan_event_multiple_choice_value asset_type)
{
    const int *months = deadline_rules[LAST_DAY_RENEW].months;
    const bool is_known = asset_type >= FROZEN_DEPOSIT && asset_type <= FROZEN_OTHER;
    return period_add_months(frozen_on, months[is_known ? asset_type - FROZEN_DEPOSIT : 0]);
}

static void compute_procedural_deadline_dates(const struct loan_timeline  *c,
                                              const struct deadline_rule  *rule,
                                              const struct past_event     *e,
                                              struct unevaluated_deadline *row)
{
    const struct period_calendar *calendar = &c->calendar;
    row->safe_end = row->latest_end = e->until;
    if (rule->period == DUTY_ON_THE_DAY) return;
    if (rule->period == DUTY_AT_LEAST) {
        row->safe_end = period_end_after_months(
            calendar, e->on,
            rule->months[timeline_suit_by_id(c, e->suit)->procedure - PROCEDURE_TYPE_ORDINARY]);
        row->latest_end = NO_DAY;
    } else if (rule->period == DUTY_FROZEN) {
        if (e->until == NO_DAY) row->latest_end = asset_freeze_statutory_end_day(e->on, e->choice);
        row->safe_end = working_day_on_or_before(calendar, row->latest_end - RENEW_DAYS_AHEAD);
    } else if (rule->period == DUTY_GIVEN && e->until != NO_DAY) {
        row->latest_end = working_day_on_or_after(calendar, e->until);
    } else if (rule->months[0] == 0) {
        const enum domicile domicile =
            domicile_of_party_in_suit(timeline_suit_by_id(c, e->suit), e->party);
        row->safe_end = row->latest_end =
            working_day_on_or_after(calendar, e->on + deadline_length_in_days(row->code, domicile));
    } else {
        row->latest_end = period_end_after_months(calendar, e->on, rule->months[0]);
        row->safe_end = rule->days > 0 ? e->on + rule->days : row->latest_end;
    }
}

static enum deadline_owner party_responsible_for_deadline(const struct loan_timeline *c,
                                                          enum procedural_duty_holder holder,
                                                          uint32_t                    party)
{
    if (holder == DUTY_OF_COURT) return DEADLINE_OF_COURT;
    if (holder == DUTY_OF_SERVED && party == c->bank) return DEADLINE_OF_BANK;
    return holder == DUTY_OF_BANK ? DEADLINE_OF_BANK : DEADLINE_OF_PARTY;
}

void procedural_deadlines_add(struct loan_timeline *c)
{
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        for (enum deadline_code code = 0; code < LAST_DAY_CODES; code++) {
            const struct deadline_rule *rule = &deadline_rules[code];
            if (!event_starts_procedural_duty(c, rule, e) ||
                !is_procedural_duty_still_pending(c, rule, e))
                continue;
            struct unevaluated_deadline row = {
                .code = code,
                .owner = party_responsible_for_deadline(c, rule->holder, e->party),
                .party = rule->key & DUTY_BY_PARTY ? e->party : 0,
                .suit = rule->key & DUTY_BY_SUIT ? e->suit : 0,
                .asset = rule->key & DUTY_BY_THING ? e->asset : 0,
                .from = e->on,
                .hearing_time = e->text};
            compute_procedural_deadline_dates(c, rule, e, &row);
            if (rule->once_over == DUTY_STAYS || c->day <= row.latest_end)
                timeline_add_deadline(c, row);
        }
    }
}
