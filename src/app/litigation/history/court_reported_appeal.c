#include "app/litigation/history/court_reported_appeal.h"

#include <stdio.h>
#include <string.h>

#include "base/chinese_date.h"
#include "litigation/case/appeal_status.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/suit_field_schema.h"

#define ON_DECISION (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED))
#define ON_APPEAL   (ON(APPEALED) | ON(APPEAL_SERVED) | ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED))

static struct date entry_date_unless_interlocutory(const struct docket_entry *e)
{
    return e == NULL || e->is_interlocutory ? (struct date){0} : e->on;
}

static struct date day_opposing_appeals_withdrawn(const struct suit_as_filed *on_file)
{
    const struct docket       *d = &on_file->status.progress.docket;
    const struct docket_entry *withdrawal =
        docket_find_last_entry(d, DOCKET_BIT(APPEAL_WITHDRAWN), 0);
    const struct remand_and_retrial_docket_entries remand = remand_find_newest_in_docket(d);
    if (withdrawal == NULL) return (struct date){0};
    DOCKET_EACH(e, d) {
        if (e->code != DOCKET_APPEAL || e->is_interlocutory != withdrawal->is_interlocutory ||
            remand_sets_aside_entry(remand, e))
            continue;
        const struct party_as_filed *p = suit_as_filed_party_of_docket_entry(on_file, e);
        const bool is_own = e->actor == BY_FILER || (p != NULL && p->role == ON_FILE_BANK);
        if (!is_own && appeal_find_withdrawal(d, e) == NULL) return (struct date){0};
    }
    return withdrawal->on;
}

struct reported_appeal reported_appeal_from_docket(const char                 *suit,
                                                   const struct suit_as_filed *on_file)
{
    const struct court_case_progress *c = &on_file->status.progress;

    struct reported_appeal a = {suit,
                                .remanded_on = entry_date_unless_interlocutory(
                                    remand_find_newest_in_docket(&c->docket).remand_entry),
                                .no_appeal_to_answer_on = day_opposing_appeals_withdrawn(on_file)};
    if (court_case_is_unappealable(c) || remand_is_pending(&c->docket)) return a;
    a.lodged_on = entry_date_unless_interlocutory(
        court_case_find_entry_since_decision(c, DOCKET_BIT(APPEAL), 0));
    a.withdrawn_on = entry_date_unless_interlocutory(appeal_status_of(c).withdrawal);
    a.decided_on = entry_date_unless_interlocutory(
        court_case_find_entry_since_decision(c, DOCKET_BIT(APPEAL_DECISION), 0));
    return a;
}

/* Returns whether the suit to which `until_event` belongs has an event of one of these kinds after
 * `after_day`, and no later than the day of `until_event`. */
static bool has_event_between(const struct loan_history *h, uint64_t kinds, struct date after_day,
                              const struct loan_event *until_event)
{
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, kinds) && bytes_eq(e->suit, until_event->suit) &&
            loan_event_days_since_1970(e) > days_since_1970_or_zero(after_day) &&
            loan_event_days_since_1970(e) <= loan_event_days_since_1970(until_event))
            return true;
    return false;
}

static bool is_event_before_retrial_decision(const struct loan_history    *h,
                                             const struct reported_appeal *a,
                                             const struct loan_event      *e)
{
    return a->remanded_on.year != 0 && !has_event_between(h, ON_DECISION, a->remanded_on, e);
}

/* Returns whether a manually entered event no longer applies, because the case was remanded or the
 * appeal was withdrawn afterwards. */
static bool is_event_voided_by_docket(const struct loan_history *h, const struct reported_appeal *a,
                                      const struct loan_event *e)
{
    if (e->kind == EVENT_APPEAL_SERVED && bytes_equal_c_string(e->party, EVENT_BANK) &&
        loan_event_days_since_1970(e) <= days_since_1970_or_zero(a->no_appeal_to_answer_on))
        return true;
    if (e->kind == EVENT_HEARING)
        return loan_event_days_since_1970(e) < days_since_1970_or_zero(a->remanded_on);
    return loan_event_kind_is_in(e, ON_DECISION | ON_APPEAL) &&
           is_event_before_retrial_decision(h, a, e);
}

struct step_contradicting_effective_date {
    struct date on;
    /* The docket step's display text, or NULL if there is no contradicting step. */
    const char *label;
};

/* Finds a step in the court's docket, such as an appeal or remand, that contradicts the judgment's
 * effective date as staff have entered it. A pending appeal does not contradict that date if staff
 * have also entered that the appeal decision was served. */
static struct step_contradicting_effective_date find_step_contradicting_effective_date(
    const struct loan_history *h, const struct reported_appeal *a, const struct loan_event *entered)
{
    const struct step_contradicting_effective_date none = {0};
    const struct step_contradicting_effective_date end =
        a->decided_on.year != 0
            ? (struct step_contradicting_effective_date){a->decided_on, "作出二审裁判"}
            : (struct step_contradicting_effective_date){a->withdrawn_on, "撤回上诉"};
    /* If the court has itself reported when the judgment took effect, report no contradiction here:
     * date_conflicts_resolve compares that date with the one that staff entered. */
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_EFFECTIVE && e->record == NULL && bytes_eq(e->suit, entered->suit))
            return none;
    if (is_event_before_retrial_decision(h, a, entered))
        return (struct step_contradicting_effective_date){a->remanded_on,
                                                          docket_outcome_label(RESULT_REMANDED)};
    if (end.on.year != 0)
        return loan_event_days_since_1970(entered) < days_since_1970_or_zero(end.on) ? end : none;
    if (a->lodged_on.year == 0 || has_event_between(h, ON(FINAL_SERVED), a->lodged_on, entered))
        return none;
    return (struct step_contradicting_effective_date){a->lodged_on, "有上诉"};
}

/* Returns whether the court's docket overrules the judgment's effective date that staff have
 * entered. If so, adds the conflict to the items that a person must verify. */
static bool docket_overrules_effective_date(struct loan_history *h, const struct reported_appeal *a,
                                            const struct loan_event *entered)
{
    const struct step_contradicting_effective_date step =
        find_step_contradicting_effective_date(h, a, entered);
    const struct iso_date_text day = iso_date_text_of(step.on);
    char                       text[256];
    if (step.label == NULL) return false;
    POOL_EACH(chosen, h->checks.date_overrides)
        if (strcmp(chosen->entry_record, entered->record) == 0 &&
            spaced_list_contains_word(bytes_str(chosen->overruled_court_dates),
                                      bytes_str(day.text)))
            return false;
    (void)snprintf(text, sizeof text, "生效日：法院登记%s%s，本行登记为%s。",
                   date_in_chinese(step.on).text, step.label, date_in_chinese(entered->on).text);
    const bool is_later = days_since_1970_or_zero(step.on) > loan_event_days_since_1970(entered);
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){
                                   CHECK_DATE_CONFLICT, a->suit, entered->record,
                                   .since = is_later ? step.on : entered->on,
                                   .court_dates = pool_copy_string(&h->pool, bytes_str(day.text))},
                               bytes_str(text));
    return true;
}

enum gz_err drop_staff_events_contradicted_by_appeals(struct reported_appeals appeals,
                                                      struct loan_history    *h)
{
    size_t kept = 0;
    POOL_EACH(a, appeals)
        POOL_EACH(e, h->events)
            if (e->record != NULL && bytes_equal_c_string(e->suit, a->suit) &&
                (e->kind == EVENT_EFFECTIVE ? docket_overrules_effective_date(h, a, e)
                                            : is_event_voided_by_docket(h, a, e)))
                e->kind = EVENT_UNKNOWN;
    POOL_EACH(e, h->events)
        if (e->kind != EVENT_UNKNOWN) h->events.all[kept++] = *e;
    h->events.n = kept;
    return loan_history_check_out_of_memory(h);
}
