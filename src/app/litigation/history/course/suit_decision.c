#include "app/litigation/history/course/suit_decision.h"

#include <string.h>

#include "app/litigation/history/course/suit_progress.h"
#include "host/json_member.h"
#include "litigation/case_decisions.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/suit_draft_state.h"
#include "litigation/suit_field_schema.h"

/* --- determining when and how a suit was decided ---------------------------------------------- */

static void add_decision(struct docket *d, enum docket_entry_code code,
                         enum docket_entry_outcome result, struct date on)
{
    d->entries[d->n] =
        (struct docket_entry){code, result, .on = on, .file_hash = "", .index = d->n};
    d->n++;
}

/* Returns the day that the court has reported, or else that of the first signature. */
static struct date day_of_mediation(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    struct date first = suit->course.mediated_on;
    if (first.year != 0) return first;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLEMENT_SERVED && bytes_equal_c_string(e->suit, suit->reference) &&
            (first.year == 0 || loan_event_days_since_1970(e) < date_to_days(first)))
            first = e->on;
    return first;
}

/* Lists the decisions of the current trial, as the court and the bank's staff together know them. A
 * service shows that a decision exists. */
static void list_known_decisions(const struct loan_history *h, const char *suit, struct docket *d)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    const struct docket_summary  *course = &own->course;
    const struct date             mediated_on = day_of_mediation(h, own);
    const bool                    has_result =
        course->appeal_result != RESULT_ABSENT && course->appeal_result != RESULT_REMANDED;
    struct date first = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECIDED)));
    if (first.year == 0)
        first = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECISION_SERVED)));
    if (first.year != 0) {
        const struct date second =
            has_result ? course->appeal_decided_on
                       : loan_event_date(suit_last_event_of_kinds(h, suit, ON(FINAL_SERVED)));
        const int32_t day = days_since_1970_or_zero(second);
        add_decision(d, DOCKET_DECISION, RESULT_JUDGMENT, first);
        if (day >= days_since_1970_or_zero(first) &&
            (has_result || day > days_since_1970_or_zero(course->remanded_on)))
            add_decision(d, DOCKET_APPEAL_DECISION,
                         has_result ? course->appeal_result : RESULT_ABSENT, second);
    }
    if (mediated_on.year == 0 ||
        days_since_1970_or_zero(mediated_on) < days_since_1970_or_zero(first))
        return;
    if (d->n == 0) add_decision(d, DOCKET_DECISION, RESULT_MEDIATION, mediated_on);
    else add_decision(d, DOCKET_APPEAL_DECISION, RESULT_SETTLED, mediated_on);
}

static struct suit_decision_summary summarise_dated_steps(const struct loan_history *history,
                                                          const char                *suit)
{
    struct docket_entry entries[3];
    struct docket       known = {.entries = entries};
    list_known_decisions(history, suit, &known);
    const struct case_decisions list = case_decisions_read(&known);
    if (list.title.newest_entry == NULL) {
        const struct date on =
            loan_event_date(suit_last_event_of_kinds(history, suit, ON(EFFECTIVE)));
        return (struct suit_decision_summary){on, .first_on = on, .orders_on = on,
                                              .has_first_orders = true};
    }
    const bool is_agreed = list.title.result == RESULT_MEDIATION || list.result == RESULT_SETTLED;
    return (struct suit_decision_summary){list.title.newest_entry->on,
                                          is_agreed ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT,
                                          .is_decided_on_appeal = list.result != RESULT_ABSENT,
                                          .appeal_result = list.result,
                                          .first_on = list.first.newest_entry->on,
                                          .orders_on = list.orders.newest_entry->on,
                                          .has_first_orders =
                                              list.orders.newest_entry == list.first.newest_entry};
}

struct suit_decision_summary suit_summarise_decision(const struct loan_history *history,
                                                     const char                *suit)
{
    if (suit_event_ending_without_judgment(history, suit) != NULL)
        return (struct suit_decision_summary){0};
    struct suit_decision_summary j = summarise_dated_steps(history, suit);
    j.latest_on = j.on;
    j.is_decided = j.on.year != 0;
    if (j.is_decided)
        decision_date_keep_own(history, loan_history_suit_by_reference(history, suit), &j);
    if (!unknown_days_hide_decision(history, suit)) return j;
    j.is_decided = true;
    j.first_on = (struct date){0};
    if (!j.is_decided_on_appeal) j.on = (struct date){0};
    if (unknown_days_hide_settlement(history, suit)) j.document_kind = DECIDED_BY_SETTLEMENT;
    return j;
}

bool suit_appeal_is_pending(const struct loan_history *history, const char *suit)
{
    return suit_judgment_is_appealed(history, suit) && !suit_appeals_are_withdrawn(history, suit) &&
           !suit_summarise_decision(history, suit).is_decided_on_appeal;
}

/* Whether the entered orders are those of a trial before the case went back to the first instance.
 * If both trials ended on one day, only the time of the entry tells. */
static bool belongs_to_earlier_trial(const struct loan_history    *h,
                                     const struct suit_in_history *suit,
                                     const struct judgment_entry *entry, struct date first_on)
{
    const int32_t day = days_since_1970_or_zero(entry->on),
                  first = days_since_1970_or_zero(first_on);
    if (day <= days_since_1970_or_zero(suit->course.remanded_on))
        return day < first || entry->entered.at.s < suit->course.remanded_s;
    if (day >= first) return false;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_FINAL_SERVED && bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) >= day && loan_event_days_since_1970(e) < first)
            return true;
    return suit->course.appeal_result != RESULT_ABSENT &&
           days_since_1970_or_zero(suit->course.appeal_decided_on) < first;
}

/* Returns true if the orders that staff entered belong to a decision that has been replaced: a
 * mediated settlement (调解书) by a first-instance judgment, or such a judgment by a settlement. */
static bool belongs_to_replaced_decision(const struct judgment_entry *entry,
                                         struct suit_decision_summary decision)
{
    if (decision.document_kind == DECIDED_BY_UNKNOWN ||
        decision.document_kind == entry->part->document_kind ||
        entry->instance == DECIDED_IN_SECOND_INSTANCE ||
        (decision.is_decided_on_appeal && decision.document_kind != DECIDED_BY_JUDGMENT))
        return false;
    return days_since_1970_or_zero(entry->on) < days_since_1970_or_zero(decision.latest_on) ||
           entry->court_file_digest[0] != 0;
}

const struct judgment_entry *judgment_last_entered_operative_part(
    const struct loan_history *history, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(history, suit);
    const struct judgment_entry  *last = NULL;
    if (own->entries.n == 0) return NULL;
    const struct suit_decision_summary j = suit_summarise_decision(history, suit);
    POOL_EACH(entry, own->entries)
        if (judgment_entry_is_in_force(entry, ENTRY_IS_OPERATIVE_PART) &&
            (j.is_decided_on_appeal || entry->instance != DECIDED_IN_SECOND_INSTANCE))
            last = entry;
    if (last == NULL || belongs_to_replaced_decision(last, j)) return NULL;
    const bool is_first_undated =
        j.first_on.year == 0 && !unknown_days_hide_decision(history, suit);
    const struct date first_on =
        is_first_undated ? summarise_dated_steps(history, suit).first_on : j.first_on;
    return belongs_to_earlier_trial(history, own, last, first_on) ? NULL : last;
}

const struct judgment_entry *judgment_current_operative_part(const struct loan_history *history,
                                                             const char                *suit)
{
    const struct judgment_entry *last = judgment_last_entered_operative_part(history, suit);
    if (last == NULL) return NULL;
    const struct suit_decision_summary j = suit_summarise_decision(history, suit);
    if (j.has_first_orders) return last;
    const bool is_overruled = j.appeal_result != RESULT_DATA && last->ground == GROUND_UPHELD;
    return last->instance == DECIDED_IN_FIRST_INSTANCE || is_overruled ? NULL : last;
}

bool suit_lacks_appeal_result(const struct loan_history *history, const char *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit);
    return entry != NULL && entry->instance == DECIDED_IN_FIRST_INSTANCE &&
           suit_summarise_decision(history, suit).appeal_result == RESULT_UNKNOWN;
}

int32_t judgment_day_of_orders(const struct loan_history *history, const char *suit,
                               const struct judgment_entry *entry)
{
    const struct date first_on = suit_summarise_decision(history, suit).first_on;
    const bool        is_upheld = entry->ground == GROUND_UPHELD;
    return days_since_1970_or_zero(is_upheld && first_on.year != 0 ? first_on : entry->on);
}

struct date decision_date_find_stated(const struct suit_in_history *suit,
                                      struct suit_decision_summary  decision)
{
    struct date on = {0};
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_PAPER) && !e->has_scan &&
            (e->instance == DECIDED_IN_SECOND_INSTANCE) == decision.is_decided_on_appeal &&
            (e->paper_kind == decision.document_kind ||
             decision.document_kind == DECIDED_BY_UNKNOWN) &&
            date_to_days(e->on) <= days_since_1970_or_zero(decision.latest_on) &&
            date_to_days(e->on) >= days_since_1970_or_zero(suit->course.remanded_on))
            on = e->on;
    return on;
}

/* Whether the decision's day is its own, and not that of a service or of its effect. A ledger's
 * 裁判日 of a settlement is stored as the bank's signature. */
static bool is_dated_by_event(const struct loan_history *h, const struct suit_in_history *suit,
                              struct suit_decision_summary j)
{
    const int32_t day = days_since_1970_or_zero(j.on);
    if (j.is_decided_on_appeal && days_since_1970_or_zero(suit->course.appeal_decided_on) == day)
        return true;
    if (j.document_kind == DECIDED_BY_SETTLEMENT)
        return suit->course.mediated_on.year != 0 || suit_reference_is_imported(suit->reference);
    return !j.is_decided_on_appeal &&
           suit_last_event_of_kinds(h, suit->reference, ON(DECIDED)) != NULL;
}

void decision_date_keep_own(const struct loan_history *h, const struct suit_in_history *suit,
                            struct suit_decision_summary *j)
{
    const struct date stated = decision_date_find_stated(suit, *j);
    if (stated.year != 0 && (!j->is_decided_on_appeal || !j->has_first_orders))
        j->orders_on = stated;
    if (stated.year != 0) j->on = j->latest_on = stated;
    else if (!is_dated_by_event(h, suit, *j)) j->on = (struct date){0};
    if (!j->is_decided_on_appeal) j->first_on = j->on;
    else if (suit_last_event_of_kinds(h, suit->reference, ON(DECIDED)) == NULL)
        j->first_on = (struct date){0};
}

const char *decision_paper_name(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history      *own = loan_history_suit_by_reference(h, suit);
    const struct suit_decision_summary j = suit_summarise_decision(h, suit);
    if (own->part != NULL && !own->part->is_stand_in)
        return decided_by_labels[own->part->document_kind];
    /* Only a judgment can be appealed. */
    const bool is_presumed =
        j.document_kind == DECIDED_BY_JUDGMENT && !j.is_decided_on_appeal && own->is_paper_unstated;
    return is_presumed || j.document_kind == DECIDED_BY_UNKNOWN
               ? "裁判文书"
               : decided_by_labels[j.document_kind];
}

enum docket_entry_outcome reported_appeal_result_of(const struct loan_event *e)
{
    if (e->choice == CHOICE_NONE) return RESULT_UNKNOWN;
    return docket_outcome_from_name(event_choices[e->choice].json_value);
}

enum docket_entry_outcome reported_appeal_paper_says(const struct suit_in_history *suit,
                                                     const struct loan_event      *e,
                                                     enum docket_entry_outcome     proof_says)
{
    const bool is_of_earlier_trial =
        e->choice == APPEAL_REMANDED &&
        loan_event_days_since_1970(e) < days_since_1970_or_zero(suit->course.appeal_decided_on);
    return is_of_earlier_trial ? proof_says
                               : appeal_paper_prefer(proof_says, suit->course.appeal_paper_says);
}

int staff_entered_days_to_pay(const struct suit_in_history *suit)
{
    return suit->part == NULL || suit->are_days_overruled ? -1 : suit->part->days_to_pay;
}
