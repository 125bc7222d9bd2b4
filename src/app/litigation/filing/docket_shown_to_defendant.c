#include "app/litigation/filing/docket_shown_to_defendant.h"

#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/beijing.h"
#include "litigation/case/service.h"
#include "litigation/remand_for_retrial.h"

static const enum docket_entry_code code_of_event[EVENT_UNKNOWN + 1] = {
    [EVENT_SERVED] = DOCKET_SERVED,
    [EVENT_JURISDICTION_RULED] = DOCKET_JURISDICTION_RULED,
    [EVENT_DECIDED] = DOCKET_DECISION,
    [EVENT_DECISION_SERVED] = DOCKET_DECISION_SERVED,
    [EVENT_SETTLEMENT_SERVED] = DOCKET_DECISION_SERVED,
    [EVENT_APPEALED] = DOCKET_APPEAL,
    [EVENT_APPEAL_SERVED] = DOCKET_APPEAL_SERVED,
    [EVENT_APPEAL_WITHDRAWN] = DOCKET_APPEAL_WITHDRAWN,
    [EVENT_APPEAL_DECIDED] = DOCKET_APPEAL_DECISION,
    [EVENT_FINAL_SERVED] = DOCKET_FINAL_SERVED,
    [EVENT_EFFECTIVE] = DOCKET_EFFECTIVE,
    [EVENT_ENFORCEMENT_ENDED] = DOCKET_ENFORCEMENT_ENDED};

/* Returns the party's position among the suit's participants, from 1. Returns 0 if no party is
 * given, and -1 if the party is not in the suit. */
static int participant_position(const struct suit_as_filed *suit, const struct loan_history *h,
                                struct bytes party_key)
{
    const struct participant_list_as_filed *participant_list =
        suit_as_filed_participants_at(suit, NULL);
    for (size_t i = 0; party_key.n > 0 && i < participant_list->n; i++) {
        const struct party_as_filed *p = &participant_list->all[i];

        const char *own = p->role == ON_FILE_BANK
                              ? EVENT_BANK
                              : loan_history_find_party_key(h, bytes_str(p->id_number));
        if (own != NULL && bytes_equal_c_string(party_key, own)) return (int)i + 1;
    }
    return party_key.n == 0 ? 0 : -1;
}

/* Makes a docket entry for a procedural step that bank staff entered manually. The entry does not
 * come from the court, so it has no JSON and no attached documents. */
static struct docket_entry new_staff_docket_entry(enum docket_entry_code code, struct date on,
                                                  const struct loan_history *h)
{
    struct docket_entry e = docket_entry_decode(NULL);
    e.code = code;
    e.code_name = docket_code_name(code);
    e.recorded_at = beijing_midnight(date_of_days(days_since_1970_or_zero(h->day) + 1));
    e.has_recorded_at = true;
    e.on = e.recorded_on = on;
    e.is_from_bank = true;
    e.index = SIZE_MAX;
    return e;
}

static struct docket_entry docket_entry_from_event(const struct loan_event *event,
                                                   int party_position, const struct loan_history *h)
{
    struct docket_entry e = new_staff_docket_entry(code_of_event[event->kind], event->on, h);
    e.result_name = event_choices[event->choice].json_value;
    e.result = docket_outcome_from_name(e.result_name);
    e.party = party_position;
    e.until = event->until;
    return e;
}

/* Finds the court's docket entry for the same procedural step as the event: the entry on the
 * event's date, or else the newest of that kind. Returns NULL if there is none. */
static struct docket_entry *find_court_entry_for_event(const struct docket     *d,
                                                       const struct loan_event *event,
                                                       int                      party_position)
{
    struct docket_entry *found = NULL;
    for (struct docket_entry *e = d->entries; e < d->entries + d->n; e++) {
        if (e->code != code_of_event[event->kind] || e->party != party_position || e->is_from_bank)
            continue;
        if (days_since_1970_or_zero(e->on) == loan_event_days_since_1970(event)) return e;
        found = e;
    }
    return found;
}

/* Replaces the dates in the court's docket entry with the dates that staff entered and a reviewer
 * confirmed. The entry for service on a sole defendant may name no party. */
static void override_docket_dates_with_staff_dates(const struct docket     *d,
                                                   const struct loan_event *event,
                                                   int                      party_position)
{
    struct docket_entry *reported = find_court_entry_for_event(d, event, party_position);
    if (reported == NULL && !event->is_assumed) reported = find_court_entry_for_event(d, event, 0);
    if (reported == NULL) return;
    reported->on = reported->occurs_on = event->on;
    reported->until = event->until;
}

/* Returns true if the court contradicts a service of documents that staff have entered: the court
 * has struck out the same service, or has failed to serve the complaint on the party on that day or
 * later. */
static bool court_contradicts_service(const struct docket       *court_docket,
                                      const struct docket_entry *staff_entry)
{
    if (!docket_entry_has_code(staff_entry, DOCKET_BIT(SERVED) | DOCKET_BIT(DECISION_SERVED) |
                                                DOCKET_BIT(FINAL_SERVED)))
        return false;
    for (const struct docket_entry *e = court_docket->stored_entries;
         e < court_docket->stored_entries + court_docket->stored_entries_n; e++)
        if (e->is_struck && e->code == staff_entry->code && e->party == staff_entry->party &&
            days_since_1970_or_zero(e->on) == days_since_1970_or_zero(staff_entry->on))
            return true;
    DOCKET_EACH(e, court_docket) {
        if (staff_entry->code != DOCKET_SERVED || docket_entry_decides_claim(e)) break;
        if (e->code == DOCKET_SERVICE_FAILED && e->party == staff_entry->party &&
            days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(staff_entry->on))
            return true;
    }
    return false;
}

/* Adds the court's decision to the docket if it is missing. Staff may have entered that the
 * decision was served or took effect, without entering the decision itself. Such a step then gives
 * the entry its place, and only `occurs_on` is its own date. */
static void add_missing_decision_to_docket(struct docket *d, const struct loan_history *h,
                                           const char *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit);
    const struct loan_event *served = suit_last_event_of_kinds(h, suit, ON(DECISION_SERVED));
    const struct date        later = served != NULL ? served->on : j.orders_on;
    struct docket_entry      e =
        new_staff_docket_entry(DOCKET_DECISION, j.first_on.year != 0 ? j.first_on : later, h);
    e.occurs_on = j.first_on;
    e.result = j.document_kind == DECIDED_BY_SETTLEMENT && !j.is_decided_on_appeal
                   ? RESULT_MEDIATION
                   : RESULT_JUDGMENT;
    if (j.is_decided && !unknown_days_hide_decision(h, suit) &&
        case_decisions_read(d).first.newest_entry == NULL)
        docket_insert_entry(d, &e);
}

/* Adds the remands that staff have entered, or the services of a ruling that set a judgment aside.
 */
static void add_steps_that_set_aside(struct suit_as_filed *suit, const struct loan_history *h,
                                     const struct loan_event_list *list)
{
    POOL_EACH(e, *list) {
        if (e->record == NULL || !bytes_equal_c_string(e->suit, suit->reference) ||
            (list == &h->remarks ? e->kind != EVENT_FINAL_SERVED : e->choice != APPEAL_REMANDED))
            continue;
        const struct docket_entry own =
            docket_entry_from_event(e, participant_position(suit, h, e->party), h);
        docket_insert_entry(&suit->status.progress.docket, &own);
    }
}

/* Adds the judgment's publications that staff have entered, while their period runs. */
static void add_publications(struct suit_as_filed *suit, const struct loan_history *h)
{
    struct docket *d = &suit->status.progress.docket;
    POOL_EACH(e, h->remarks) {
        if (e->kind != EVENT_DECISION_SERVED || !bytes_equal_c_string(e->suit, suit->reference))
            continue;
        struct docket_entry own = new_staff_docket_entry(DOCKET_PUBLISHED, e->on, h);
        own.party = participant_position(suit, h, e->party);
        own.published_service = DOCKET_DECISION_SERVED;
        own.published_on = e->on;
        if (own.party > 0 && service_find_publication(d, DOCKET_DECISION_SERVED, own.party) == NULL)
            docket_insert_entry(d, &own);
    }
}

enum gz_err defendant_docket_add_staff_entries(struct suit_as_filed      *suit,
                                               const struct docket       *court_docket,
                                               const struct loan_history *history)
{
    struct docket *d = &suit->status.progress.docket;
    size_t         entered = 0;
    POOL_EACH(e, history->remarks)
        entered += loan_event_kind_is_in(e, ON(FINAL_SERVED) | ON(DECISION_SERVED));
    POOL_EACH(e, history->events)
        entered += e->record != NULL && code_of_event[e->kind] != DOCKET_OTHER &&
                   bytes_equal_c_string(e->suit, suit->reference);
    const bool has_overruled = history->built->date_overrides.n > 0;
    if (entered == 0 && !has_overruled) return GZ_OK;
    struct docket_entry *room = pool_alloc(&suit->pool, (d->n + entered + 1) * sizeof *room);
    if (room == NULL) return GZ_MEMORY;
    d->entries = memcpy(room, d->entries, d->n * sizeof *room);
    add_steps_that_set_aside(suit, history, &history->events);
    add_steps_that_set_aside(suit, history, &history->remarks);
    add_missing_decision_to_docket(d, history, suit->reference);
    POOL_EACH(e, history->events) {
        const int place = participant_position(suit, history, e->party);
        if (code_of_event[e->kind] == DOCKET_OTHER || e->kind == EVENT_DECIDED || place < 0 ||
            e->choice == APPEAL_REMANDED || !bytes_equal_c_string(e->suit, suit->reference))
            continue;
        const struct docket_entry own = docket_entry_from_event(e, place, history);
        if (e->record == NULL && has_overruled) override_docket_dates_with_staff_dates(d, e, place);
        if (e->record != NULL && !court_contradicts_service(court_docket, &own))
            docket_insert_entry(d, &own);
    }
    add_publications(suit, history);
    case_decisions_number_trials(d);
    remand_drop_void_entries(d);
    court_case_read_decisions(&suit->status.progress);
    return GZ_OK;
}
