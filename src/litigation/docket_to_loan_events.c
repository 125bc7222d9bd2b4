#include "litigation/docket_to_loan_events.h"

#include <stdio.h>

#include "base/beijing.h"
#include "litigation/appeal_withdrawal.h"
#include "litigation/json_value_parsers.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/working_day_calendar.h"

enum { KEY_MAX = 64, NAME_SIZE = 192, HOUR_AT = 11, HOUR_LENGTH = 5 };

#define DOCKET_ENDS                                                                                \
    (DOCKET_BIT(RETURNED) | DOCKET_BIT(REFUSED) | DOCKET_BIT(WITHDRAWN) |                          \
     DOCKET_BIT(DEEMED_WITHDRAWN) | DOCKET_BIT(DISMISSED))

/* The kinds of docket entry that record an appeal court's steps. They are ignored if the appeal
 * concerns only jurisdiction and not a judgment. */
#define SECOND_INSTANCE                                                                            \
    (DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED))

/* The working state while a docket's entries are converted to loan events. */
struct docket_conversion_state {
    const struct suit_as_recorded_by_court     *suit;
    enum side_that_deadlines_are_calculated_for viewpoint;
    struct memory_pool                         *pool;
    struct loan_event_list                     *events;
    struct docket_summary                       summary;
    struct case_decisions                       decisions;
    const struct docket_entry                  *entry; /* the entry being read */
    struct date                                 on;    /* the day of the entry being read */
    /* The earliest date that the next loan events may have: the day of filing at first, and the day
     * of acceptance once the suit is accepted. */
    struct date                                 earliest_day;
    /* The index of the suit's acceptance event in `events`. It is 0 if the suit has not been
     * accepted yet, or has ended since. */
    size_t                                      acceptance_index;
    /* True if the plaintiff has filed an amendment after the latest failed attempt to serve a
     * defendant. */
    bool                                        has_amended;
    /* The docket entry being read says that a document was served but not on whom, so the recipient
     * was inferred. */
    bool                                        is_party_inferred;
    bool is_supplement_due, was_supplement_due, has_ended, has_fee_paid;
};

static struct date date_if_in_accepted_years(struct date d)
{
    return d.year != 0 && input_date_is_in_accepted_years(d) ? d : (struct date){0};
}

static void add_loan_event_for_suit(struct docket_conversion_state *c, struct loan_event e)
{
    e.on = c->on;
    if (e.kind != EVENT_RELEASED) e.suit = bytes_str(c->suit->reference);
    loan_event_list_add(c->events, e);
}
#define ADD_EVENT(c, ...) add_loan_event_for_suit((c), (struct loan_event){.kind = __VA_ARGS__})

/* Removes the party from the list of defendants who could not be served. If the party is a
 * defendant, unnamed entries are removed too. */
static void forget_failed_service(struct docket_conversion_state *c, struct bytes party_id)
{
    size_t kept = 0;
    POOL_EACH(u, c->summary.unserved)
        if (u->party_id[0] == 0 ? bytes_equal_c_string(party_id, EVENT_BANK)
                                : !bytes_equal_c_string(party_id, u->party_id))
            c->summary.unserved.all[kept++] = *u;
    c->summary.unserved.n = kept;
}

/* Any event about a party shows that the court has reached or dropped the party. */
static void add_loan_event_for_party(struct docket_conversion_state *c, enum loan_event_kind kind,
                                     struct bytes party_id)
{
    ADD_EVENT(c, kind, .party = party_id, .is_assumed = c->is_party_inferred);
    forget_failed_service(c, party_id);
}

/* --- finding the party of a docket entry ------------------------------------------------------ */

/* Returns the participants that the court had when it made the entry. */
static struct identifier_list participants_at_time_of_entry(const struct docket_conversion_state *c,
                                                            const struct docket_entry            *e)
{
    const int64_t          at_ms = e->has_recorded_at ? time_to_ms(e->recorded_at) : INT64_MIN;
    struct identifier_list keys = {0};
    POOL_EACH(participant_ids, c->suit->participant_lists)
        if (participant_ids == c->suit->participant_lists.all ||
            participant_ids->valid_from_ms <= at_ms)
            keys = participant_ids->party_ids;
    return keys;
}

/* Returns the identifiers of the defendants in a list of participants, without duplicates, as a new
 * list that the caller may change. The list is allocated even if it is empty. */
static struct identifier_list defendants_among_participants(struct memory_pool    *pool,
                                                            struct identifier_list participant_ids)
{
    struct identifier_list keys = {pool_alloc(pool, (participant_ids.n + 1) * sizeof *keys.all), 0};
    POOL_EACH(key, participant_ids)
        if (keys.all != NULL && key->n > 0 && !bytes_equal_c_string(*key, EVENT_BANK) &&
            !identifier_list_contains(keys, *key))
            keys.all[keys.n++] = *key;
    return keys;
}

/* Returns the identifier that loan events use for the docket entry's party, or an empty text if the
 * entry names no party that has one. */
static struct bytes party_id_of_docket_entry(const struct docket_conversion_state *c,
                                             const struct docket_entry            *e)
{
    const struct identifier_list participant_ids = participants_at_time_of_entry(c, e);
    if (e->actor == BY_FILER) return BYTES_LIT(EVENT_BANK);
    return e->party < 1 || (size_t)e->party > participant_ids.n ? (struct bytes){0}
                                                                : participant_ids.all[e->party - 1];
}

/* Adds loan events when the docket says that a document was served, but not on whom, so the
 * recipient must be inferred. A decision is assumed to reach the bank first, so that the bank's
 * deadline is never too late. */
static void add_events_for_service_without_recipient(struct docket_conversion_state *c,
                                                     enum loan_event_kind            kind)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    struct identifier_list              rest =
        defendants_among_participants(&scratch, participants_at_time_of_entry(c, c->entry));
    const bool is_alone = rest.n == 1, is_for_bank = c->viewpoint == VIEWPOINT_OF_BANK;
    const struct docket_entry *first = NULL, *last = NULL;
    size_t                     nameless = 0;
    c->pool->has_failed |= scratch.has_failed;
    DOCKET_EACH(e, &c->suit->docket) {
        if (e->code != c->entry->code) continue;
        const struct bytes named = party_id_of_docket_entry(c, e);
        size_t             kept = 0;
        POOL_EACH(key, rest)
            if (!bytes_eq(*key, named)) rest.all[kept++] = *key;
        rest.n = kept;
        if (e->party != 0) continue;
        if (nameless++ == 0) first = e;
        last = e;
    }
    c->is_party_inferred = true;
    if (is_for_bank && c->entry == first && kind != EVENT_SERVED)
        add_loan_event_for_party(c, kind, BYTES_LIT(EVENT_BANK));
    c->is_party_inferred = !is_alone;
    if (nameless < rest.n) return;
    if (is_for_bank ? c->entry != last : !is_alone || c->entry != first) return;
    POOL_EACH(key, rest) add_loan_event_for_party(c, kind, *key);
}

/* --- converting single docket entries; each function returns false for an invalid one --------- */

static bool convert_entry_to_plain_event(struct docket_conversion_state *c,
                                         enum loan_event_kind            kind)
{
    ADD_EVENT(c, kind);
    return true;
}

static bool convert_entry_to_event_for_party(struct docket_conversion_state *c,
                                             enum loan_event_kind            kind)
{
    const struct bytes key = party_id_of_docket_entry(c, c->entry);
    if (key.n > 0) add_loan_event_for_party(c, kind, key);
    return key.n > 0;
}

static bool convert_entry_to_event_for_defendant(struct docket_conversion_state *c,
                                                 enum loan_event_kind            kind)
{
    return bytes_equal_c_string(party_id_of_docket_entry(c, c->entry), EVENT_BANK) ||
           convert_entry_to_event_for_party(c, kind);
}

static bool add_events_for_served_document(struct docket_conversion_state *c,
                                           enum loan_event_kind            kind)
{
    if (c->entry->party != 0)
        return kind == EVENT_SERVED ? convert_entry_to_event_for_defendant(c, kind)
                                    : convert_entry_to_event_for_party(c, kind);
    add_events_for_service_without_recipient(c, kind);
    c->is_party_inferred = false;
    return true;
}

/* Adds loan events when a court's decision is served. Serving a judgment starts its 15-day appeal
 * period. A court-approved settlement (调解书) gets a different event, and a procedural ruling gets
 * none. */
static bool add_events_for_served_decision(struct docket_conversion_state *c,
                                           enum loan_event_kind            kind)
{
    bool has_judgment = false, has_other = false;
    if (case_decisions_is_service_outdated(&c->suit->docket, c->entry)) return true;
    for (const struct docket_entry *e = c->suit->docket.entries; e < c->entry; e++) {
        if (e->trial != c->entry->trial) continue;
        has_judgment |= e->code == DOCKET_DECISION && e->result != RESULT_RULING &&
                        e->result != RESULT_MEDIATION;
        has_other |= docket_entry_has_code(e, DOCKET_BIT(DECISION) | DOCKET_ENDS);
    }
    if (!has_judgment && c->summary.mediated_on.year != 0 && c->entry->party > 0)
        (void)convert_entry_to_event_for_party(c, EVENT_SETTLEMENT_SERVED);
    return (has_other && !has_judgment) || add_events_for_served_document(c, kind);
}

/* Adds loan events when an appeal court's decision is served. If the case was sent back for
 * retrial, only its service on the bank adds an event, which ends the appeal and makes nothing
 * final. A later first-instance judgment shows that the case was sent back, even if the docket does
 * not say so. */
static bool add_events_for_served_appeal_decision(struct docket_conversion_state *c,
                                                  enum loan_event_kind            kind)
{
    const struct docket_entry *first = c->decisions.first.newest_entry;
    const bool                 is_remanded = first != NULL && first->trial > c->entry->trial;
    if (is_remanded && !bytes_equal_c_string(party_id_of_docket_entry(c, c->entry), EVENT_BANK))
        return true;
    return add_events_for_served_document(c, kind);
}

/* When a ruling on jurisdiction is served on a party who may appeal it, adds the loan event that
 * starts the appeal period. The ban on appeals in small claims cases is applied later, by the
 * deadline rules. */
static bool add_event_for_served_jurisdiction_ruling(struct docket_conversion_state *c,
                                                     enum loan_event_kind            kind)
{
    const struct docket_entry *ruling =
        jurisdiction_ruling_for_service_entry(&c->suit->docket, c->entry);
    const bool is_bank = bytes_equal_c_string(party_id_of_docket_entry(c, c->entry), EVENT_BANK);
    const bool may_appeal = is_bank ? jurisdiction_ruling_lets_plaintiff_appeal(ruling)
                                    : !jurisdiction_ruling_is_final(ruling);
    return !may_appeal || convert_entry_to_event_for_party(c, kind);
}

/* Adds a loan event for a party's challenge to jurisdiction when the docket shows only the ruling
 * on it. A judge may rule on a challenge that the clerk has not entered. */
static bool convert_jurisdiction_ruling_to_event(struct docket_conversion_state *c,
                                                 enum loan_event_kind            kind)
{
    const int party = c->entry->party;
    return party < 1 ||
           docket_find_last_entry(&c->suit->docket, DOCKET_BIT(JURISDICTION_OBJECTION), party) !=
               NULL ||
           convert_entry_to_event_for_defendant(c, kind);
}

/* Converts a docket entry on whether a party lives abroad to a loan event. The event is dated on
 * the day of filing, because the party's domicile applies to the whole suit. The entry does not
 * show that the court has reached the party, so it clears no failed service. */
static bool convert_domicile_entry_to_event(struct docket_conversion_state *c,
                                            enum loan_event_kind            kind)
{
    const struct docket_entry *e = c->entry;
    const struct bytes         key = party_id_of_docket_entry(c, e);
    if (e->result != RESULT_ABROAD && e->result != RESULT_MAINLAND) return false;
    if (key.n == 0) return false;
    if (e != docket_newest_entry_on_party_domicile(&c->suit->docket, e->party) ||
        bytes_equal_c_string(key, EVENT_BANK))
        return true;
    c->on = c->suit->received_on;
    ADD_EVENT(c, e->result == RESULT_ABROAD ? kind : EVENT_MAINLAND, .party = key);
    return true;
}

/* Adds the event even if the docket does not say who appealed, because any appeal keeps the
 * judgment from taking effect. */
static bool convert_appeal_entry_to_event(struct docket_conversion_state *c,
                                          enum loan_event_kind            kind)
{
    if (!convert_entry_to_event_for_party(c, kind))
        add_loan_event_for_party(c, kind, BYTES_LIT("unnamed"));
    return true;
}

/* Adds an event for each appeal that the entry withdraws, under the name that the appeal has. */
static bool convert_appeal_withdrawal(struct docket_conversion_state *c, enum loan_event_kind kind)
{
    DOCKET_EACH(e, &c->suit->docket) {
        if (e->code != DOCKET_APPEAL || e->is_interlocutory ||
            appeal_find_withdrawal(&c->suit->docket, e) != c->entry)
            continue;
        const struct bytes key = party_id_of_docket_entry(c, e);
        ADD_EVENT(c, kind, .party = key.n > 0 ? key : BYTES_LIT("unnamed"));
    }
    return true;
}

struct loan_event docket_event_of_ending_appeal(enum docket_entry_outcome result)
{
    return result == RESULT_SUIT_DISMISSED
               ? (struct loan_event){EVENT_DISMISSED, .choice = APPEAL_SUIT_DISMISSED}
               : (struct loan_event){EVENT_WITHDRAWN, .choice = APPEAL_SUIT_WITHDRAWN};
}

static bool convert_appeal_decision(struct docket_conversion_state *c, enum loan_event_kind)
{
    const struct docket_entry *e = c->entry, *first = c->decisions.first.newest_entry;
    c->summary.appeal_decided_on = c->on;
    if (docket_entry_is_remand(e) || (first != NULL && first->trial > e->trial)) {
        c->summary.remanded_on = c->on;
        c->summary.remanded_s = e->recorded_at.s;
        return true;
    }
    const struct appeal_citation cited = case_decisions_cite_appeal(&c->suit->docket, e);
    if (cited.court[0] != 0)
        c->summary.appeal_court = pool_copy_string(c->pool, bytes_str(cited.court));
    if (cited.number[0] != 0)
        c->summary.appeal_number = pool_copy_string(c->pool, bytes_str(cited.number));
    c->summary.is_result_asked = e->court[0] != 0 || e->paper_says != RESULT_ABSENT;
    c->summary.appeal_paper_says = e->paper_says;
    if (case_decisions_ends_suit(c->decisions.result))
        add_loan_event_for_suit(c, docket_event_of_ending_appeal(c->decisions.result));
    return true;
}

/* Converts a party's answer to an appeal to a loan event. A defendant's answer to an appeal on
 * jurisdiction is skipped, because the event would wrongly also close that defendant's deadline for
 * answering the complaint. */
static bool convert_appeal_answer_to_event(struct docket_conversion_state *c,
                                           enum loan_event_kind            kind)
{
    const bool is_bank = bytes_equal_c_string(party_id_of_docket_entry(c, c->entry), EVENT_BANK);
    return (c->entry->is_interlocutory && !is_bank) || convert_entry_to_event_for_party(c, kind);
}

/* When an appeal is served on a party, adds the loan event that starts the party's period for
 * answering. Withdrawn appeals add no event. If the docket already has the answer, the period is
 * closed at once. */
static bool add_event_for_served_appeal(struct docket_conversion_state *c,
                                        enum loan_event_kind            kind)
{
    const struct docket                           *d = &c->suit->docket;
    const struct remand_and_retrial_docket_entries remand = remand_find_newest_in_docket(d);
    const struct bytes                             key = party_id_of_docket_entry(c, c->entry);
    bool has_appeal = false, is_appeal_pending = false, is_answered = false;
    for (const struct docket_entry *e = d->entries; e < c->entry; e++) {
        if (e->is_interlocutory != c->entry->is_interlocutory || remand_sets_aside_entry(remand, e))
            continue;
        const bool is_own = bytes_eq(party_id_of_docket_entry(c, e), key);
        is_answered |= e->code == DOCKET_APPEAL_ANSWERED && is_own;
        if (e->code != DOCKET_APPEAL || is_own) continue;
        has_appeal = true;
        is_appeal_pending |= appeal_find_withdrawal(d, e) == NULL;
        is_answered = false;
    }
    if (has_appeal && !is_appeal_pending) return true;
    return convert_entry_to_event_for_party(c, kind) &&
           (!is_answered || convert_appeal_answer_to_event(c, EVENT_ANSWERED));
}

static bool convert_end_of_suit_to_event(struct docket_conversion_state *c,
                                         enum loan_event_kind            kind)
{
    c->has_ended = true;
    c->is_supplement_due = false;
    c->acceptance_index = c->summary.unserved.n = 0;
    return convert_entry_to_plain_event(c, kind);
}

/* Handles a ruling that refuses or dismisses the suit. The bank's time to appeal runs from the day
 * on which the bank was served with the ruling. Until the court reports that day, the ruling's own
 * date is used, which never gives too late a deadline. */
static bool convert_refusal_or_dismissal_to_event(struct docket_conversion_state *c,
                                                  enum loan_event_kind            kind)
{
    const struct docket *d = &c->suit->docket;
    for (const struct docket_entry *e = c->entry + 1; e < d->entries + d->n; e++) {
        const bool is_banks = bytes_equal_c_string(party_id_of_docket_entry(c, e), EVENT_BANK);
        if (docket_entry_has_code(e, DOCKET_BIT(DECISION) | DOCKET_BIT(ACCEPTED) |
                                         DOCKET_BIT(EFFECTIVE)) ||
            (is_banks && e->code == DOCKET_APPEAL))
            break;
        if (is_banks && e->code == DOCKET_DECISION_SERVED &&
            days_since_1970_or_zero(date_if_in_accepted_years(e->on)) >
                days_since_1970_or_zero(c->on))
            c->on = e->on;
    }
    return convert_end_of_suit_to_event(c, kind);
}

/* Converts the court's request for missing material to a loan event. Older docket entries lack the
 * deadline, so it is then taken from the suit's current status at the court. */
static bool add_event_for_missing_material_request(struct docket_conversion_state *c,
                                                   enum loan_event_kind            kind)
{
    struct date until = date_if_in_accepted_years(c->entry->until);
    if (until.year == 0) until = date_if_in_accepted_years(c->suit->supplement_due_by);
    c->summary.assumed_until = (struct date){0};
    if (until.year == 0)
        until = c->summary.assumed_until =
            period_end_moved_to_working_day(c->on, DOCKET_SUPPLEMENT_DAYS).date;
    c->is_supplement_due = c->was_supplement_due = true;
    ADD_EVENT(c, kind, .until = until);
    return true;
}

static bool add_event_for_missing_material_supplied(struct docket_conversion_state *c,
                                                    enum loan_event_kind            kind)
{
    if (c->is_supplement_due) ADD_EVENT(c, kind);
    c->is_supplement_due = false;
    return true;
}

static bool suit_is_accepted_or_concluded(const struct suit_as_recorded_by_court *suit)
{
    return suit->state == DOCKET_ACCEPTED || suit->state == DOCKET_CONCLUDED;
}

/* Converts the court's acceptance of the suit to a loan event. A repeated acceptance, which courts
 * use to change the type of procedure, updates the existing event. A new event would make the
 * complaint count as not yet served. */
static bool convert_case_acceptance_to_events(struct docket_conversion_state *c,
                                              enum loan_event_kind            kind)
{
    const enum docket_entry_outcome procedure = c->entry->result;
    if (c->has_ended && !suit_is_accepted_or_concluded(c->suit)) return true;
    if (c->acceptance_index == 0) {
        c->acceptance_index = c->events->n;
        ADD_EVENT(c, kind);
        c->earliest_day = c->on;
        if (!c->has_fee_paid && money_fen(c->suit->fee.sum) > 0)
            ADD_EVENT(c, EVENT_FEE_DUE, .until = date_if_in_accepted_years(c->suit->fee_due_by));
    }
    const enum loan_event_multiple_choice_value choice =
        procedure == RESULT_ORDINARY ? PROCEDURE_TYPE_ORDINARY
        : procedure == RESULT_SIMPLE ? PROCEDURE_TYPE_SUMMARY
        : procedure == RESULT_SMALL  ? PROCEDURE_TYPE_SMALL_CLAIM
                                     : CHOICE_NONE;
    if (choice != CHOICE_NONE && c->acceptance_index < c->events->n)
        c->events->all[c->acceptance_index].choice = choice;
    c->is_supplement_due = c->has_ended = false;
    return true;
}

/* Handles a payment of the court fee. A partial payment gives no event, because it does not keep
 * the suit from being deemed withdrawn. */
static bool convert_court_fee_payment_to_event(struct docket_conversion_state *c,
                                               enum loan_event_kind            kind)
{
    const struct suit_as_recorded_by_court *held = c->suit;
    if (held->fee_paid.is_known && money_cmp(held->fee_paid.sum, held->fee.sum) < 0) return true;
    c->has_fee_paid = true;
    return convert_entry_to_plain_event(c, kind);
}

static bool convert_evidence_deadline_to_event(struct docket_conversion_state *c,
                                               enum loan_event_kind            kind)
{
    const struct date until = date_if_in_accepted_years(c->entry->until);
    if (until.year != 0) ADD_EVENT(c, kind, .until = until);
    return until.year != 0;
}

static void copy_judge_name_to_docket_summary(struct docket_conversion_state *c)
{
    if (c->entry->judge[0] != 0)
        c->summary.judge = pool_copy_string(c->pool, bytes_str(c->entry->judge));
}

/* Handles a scheduled hearing. The court may give its time in any time zone, so the time is
 * converted to Beijing time. */
static bool convert_hearing_entry_to_event(struct docket_conversion_state *c,
                                           enum loan_event_kind            kind)
{
    const struct date until = date_if_in_accepted_years(c->entry->occurs_on);
    struct bytes      hour = {0};
    char              text[TIME_TEXT_SIZE];
    if (until.year == 0) return false;
    if (c->entry->has_occurs_at)
        hour = bytes_slice(bytes_str(time_encode(c->entry->occurs_at, BEIJING_MINUTES, text)),
                           HOUR_AT, HOUR_AT + HOUR_LENGTH);
    ADD_EVENT(c, kind, .until = until, .time = hour);
    c->summary.room = pool_copy_string(c->pool, bytes_str(c->entry->room));
    copy_judge_name_to_docket_summary(c);
    return true;
}

static bool convert_decision_entry_to_event(struct docket_conversion_state *c,
                                            enum loan_event_kind            kind)
{
    const struct docket_entry *e = c->entry;
    const int                  days = c->decisions.title.newest_entry == NULL
                                          ? e->days
                                          : case_decisions_days_to_pay(&c->suit->docket);
    const bool                 has_days = days >= 0 && days <= EVENT_NUMBER_LIMIT;
    if (e->result == RESULT_MEDIATION && !c->suit->is_mediation_void)
        c->summary.mediated_on = c->on;
    if (e->result != RESULT_ABSENT && e->result != RESULT_JUDGMENT)
        return e->result == RESULT_RULING || e->result == RESULT_MEDIATION;
    ADD_EVENT(c, kind, .has_number = has_days, .number = has_days ? days : 0);
    c->summary.unserved.n = 0;
    return true;
}

static bool convert_judgment_in_force_to_event(struct docket_conversion_state *c,
                                               enum loan_event_kind            kind)
{
    ADD_EVENT(c, kind,
              .until = date_if_in_accepted_years(
                  case_decisions_stated_deadline(&c->suit->docket, c->entry)));
    c->summary.unserved.n = 0;
    return true;
}

/* Converts the end of enforcement proceedings to a loan event. If the docket entry gives no
 * outcome, even in its free text, the bank's application is treated as withdrawn. That starts the
 * deadline for applying again. */
static bool convert_enforcement_end_to_event(struct docket_conversion_state *c,
                                             enum loan_event_kind            kind)
{
    enum docket_entry_outcome how = c->entry->result;
    if (how != RESULT_PAID && how != RESULT_NO_ASSETS && how != RESULT_WITHDRAWN)
        how = strcmp(c->entry->text, docket_outcome_label(RESULT_PAID)) == 0 ? RESULT_PAID
              : strcmp(c->entry->text, docket_outcome_label(RESULT_NO_ASSETS)) == 0
                  ? RESULT_NO_ASSETS
                  : RESULT_WITHDRAWN;
    ADD_EVENT(c, kind,
              .choice = how == RESULT_PAID        ? ENFORCEMENT_END_PAID
                        : how == RESULT_NO_ASSETS ? ENFORCEMENT_END_NO_ASSETS
                                                  : ENFORCEMENT_END_WITHDRAWN);
    return true;
}

/* Writes the ID of the frozen asset that the docket entry names, as "suit reference/asset number",
 * or only the number if that is too long. The reference is included because each suit numbers its
 * assets from 1. Returns false if even the number does not fit. */
static bool format_frozen_asset_id(const struct docket_conversion_state *c, char key[KEY_MAX + 1])
{
    return snprintf(key, KEY_MAX + 1, "%s/%s", c->suit->reference, c->entry->asset_number) <=
               KEY_MAX ||
           snprintf(key, KEY_MAX + 1, "%s", c->entry->asset_number) <= KEY_MAX;
}

/* Handles an asset freeze. An asset of unknown kind is treated as a bank deposit, whose freeze ends
 * soonest. */
static bool convert_asset_freeze_to_event(struct docket_conversion_state *c,
                                          enum loan_event_kind            kind)
{
    const enum docket_entry_outcome asset_kind = c->entry->result;
    const bool has_kind = asset_kind == RESULT_DEPOSIT || asset_kind == RESULT_MOVABLE ||
                          asset_kind == RESULT_OTHER_PROPERTY;
    const bool has_number = c->entry->asset_number[0] != 0;
    char       key[KEY_MAX + 1], name[NAME_SIZE];
    if (!format_frozen_asset_id(c, key)) return false;
    (void)snprintf(name, sizeof name, "保全的%s%s%s%s",
                   has_kind ? docket_outcome_label(asset_kind) : "财产", has_number ? "（第" : "",
                   c->entry->asset_number, has_number ? "项）" : "");
    ADD_EVENT(c, kind, .asset = bytes_str(key), .until = date_if_in_accepted_years(c->entry->until),
              .code = bytes_str(has_kind ? "" : UNKNOWN_KIND_CODE),
              .choice = asset_kind == RESULT_MOVABLE          ? FROZEN_MOVABLE
                        : asset_kind == RESULT_OTHER_PROPERTY ? FROZEN_OTHER
                                                              : FROZEN_DEPOSIT);
    const struct frozen_asset_label asset = {pool_copy_string(c->pool, bytes_str(key)),
                                             pool_copy_string(c->pool, bytes_str(name))};
    POOL_EACH(known, c->summary.frozen_assets) {
        if (strcmp(known->key, key) != 0) continue;
        *known = asset;
        return true;
    }
    POOL_APPEND(c->pool, c->summary.frozen_assets, &asset);
    return true;
}

static bool convert_asset_release_to_event(struct docket_conversion_state *c,
                                           enum loan_event_kind            kind)
{
    char key[KEY_MAX + 1];
    if (!format_frozen_asset_id(c, key)) return false;
    ADD_EVENT(c, kind, .asset = bytes_str(key));
    return true;
}

/* Notes in the docket's summary that a document could not be served on a defendant. A failed
 * service on the bank is ignored, because the court's deadline for that service already shows the
 * failure. */
static void record_failure_to_serve_defendant(struct docket_conversion_state *c)
{
    const struct bytes key = party_id_of_docket_entry(c, c->entry);
    if (bytes_equal_c_string(key, EVENT_BANK)) return;
    c->has_amended = false;
    POOL_EACH(known, c->summary.unserved) {
        if (!bytes_equal_c_string(key, known->party_id)) continue;
        known->since = c->on;
        return;
    }
    const struct unserved_party party = {pool_copy_string(c->pool, key), c->on};
    POOL_APPEND(c->pool, c->summary.unserved, &party);
}

/* Copies details such as the judge's name or the closing date from a docket entry to the docket's
 * summary. Adds no loan event. The docket does not say what an amendment is about, so an amendment
 * only ends the reminder about a failed service. */
static bool update_docket_summary_from_entry(struct docket_conversion_state *c,
                                             enum loan_event_kind)
{
    const enum docket_entry_code code = c->entry->code;
    if (code == DOCKET_CONCLUDED) c->summary.concluded_on = c->on;
    if (code == DOCKET_ASSIGNED) copy_judge_name_to_docket_summary(c);
    if (code == DOCKET_SERVICE_FAILED) record_failure_to_serve_defendant(c);
    if (code == DOCKET_PUBLISHED) forget_failed_service(c, party_id_of_docket_entry(c, c->entry));
    c->has_amended |= code == DOCKET_AMENDMENT;
    return true;
}

#define SAME(constant, read) [DOCKET_##constant] = {read, EVENT_##constant}
static const struct docket_entry_converter {
    /* Converts a docket entry to loan events; NULL if entries with this code are ignored. */
    bool (*convert)(struct docket_conversion_state *c, enum loan_event_kind kind);
    enum loan_event_kind kind;
} readings[DOCKET_CODES_N] = {
    [DOCKET_RECEIVED] = {add_event_for_missing_material_supplied, EVENT_SUPPLEMENTED},
    SAME(SUPPLEMENT_DUE, add_event_for_missing_material_request),
    SAME(ACCEPTED, convert_case_acceptance_to_events),
    SAME(RETURNED, convert_end_of_suit_to_event),
    SAME(REFUSED, convert_refusal_or_dismissal_to_event),
    SAME(WITHDRAWN, convert_end_of_suit_to_event),
    SAME(DEEMED_WITHDRAWN, convert_end_of_suit_to_event),
    SAME(DISMISSED, convert_refusal_or_dismissal_to_event),
    SAME(FEE_PAID, convert_court_fee_payment_to_event),
    SAME(JOINED, convert_entry_to_event_for_defendant),
    SAME(DROPPED, convert_entry_to_event_for_defendant),
    [DOCKET_DOMICILE] = {convert_domicile_entry_to_event, EVENT_ABROAD},
    SAME(SERVED, add_events_for_served_document),
    [DOCKET_DEFENCE] = {convert_entry_to_event_for_party, EVENT_ANSWERED},
    SAME(JURISDICTION_OBJECTION, convert_entry_to_event_for_defendant),
    [DOCKET_JURISDICTION_DECIDED] = {convert_jurisdiction_ruling_to_event,
                                     EVENT_JURISDICTION_OBJECTION},
    SAME(JURISDICTION_RULED, add_event_for_served_jurisdiction_ruling),
    SAME(PROOF_DUE, convert_evidence_deadline_to_event),
    SAME(HEARING, convert_hearing_entry_to_event),
    [DOCKET_DECISION] = {convert_decision_entry_to_event, EVENT_DECIDED},
    SAME(DECISION_SERVED, add_events_for_served_decision),
    [DOCKET_APPEAL] = {convert_appeal_entry_to_event, EVENT_APPEALED},
    SAME(APPEAL_SERVED, add_event_for_served_appeal),
    [DOCKET_APPEAL_ANSWERED] = {convert_appeal_answer_to_event, EVENT_ANSWERED},
    SAME(APPEAL_ACCEPTED, convert_entry_to_plain_event),
    SAME(FINAL_SERVED, add_events_for_served_appeal_decision),
    SAME(EFFECTIVE, convert_judgment_in_force_to_event),
    SAME(ENFORCEMENT, convert_entry_to_plain_event),
    SAME(ENFORCEMENT_ENDED, convert_enforcement_end_to_event),
    SAME(PRESERVED, convert_asset_freeze_to_event),
    SAME(RELEASED, convert_asset_release_to_event),
    [DOCKET_CONCLUDED] = {.convert = update_docket_summary_from_entry},
    [DOCKET_APPEAL_DECISION] = {convert_appeal_decision, EVENT_APPEAL_DECIDED},
    SAME(APPEAL_WITHDRAWN, convert_appeal_withdrawal),
    [DOCKET_ASSIGNED] = {.convert = update_docket_summary_from_entry},
    [DOCKET_SERVICE_FAILED] = {.convert = update_docket_summary_from_entry},
    [DOCKET_PUBLISHED] = {.convert = update_docket_summary_from_entry},
    [DOCKET_AMENDMENT] = {.convert = update_docket_summary_from_entry},
};

/* --- converting a whole docket to loan events ------------------------------------------------- */

/* Sets the date of the next loan events to `d`, or returns false if `d` is invalid. A date before
 * the suit was filed or accepted is replaced by that day, except for the freezing or release of an
 * asset. Otherwise the event would not end the duties that began on that day. */
static bool set_date_for_next_loan_events(struct docket_conversion_state *c, struct date d,
                                          enum docket_entry_code code)
{
    const bool may_be_earlier = code == DOCKET_PRESERVED || code == DOCKET_RELEASED;
    if (d.year == 0) return false;
    if (days_since_1970_or_zero(d) < days_since_1970_or_zero(c->earliest_day) &&
        !(may_be_earlier && input_date_is_in_accepted_years(d)))
        d = c->earliest_day;
    if (input_date_is_in_accepted_years(d)) c->on = d;
    return input_date_is_in_accepted_years(d);
}

/* Adds the loan event "suit filed", and one event for each defendant who was later added to or
 * dropped from the suit. */
static void add_events_for_filing_and_party_changes(struct docket_conversion_state *c)
{
    const struct suit_as_recorded_by_court *held = c->suit;

    struct identifier_list named = defendants_among_participants(
        c->pool, held->participant_lists.n == 0 ? (struct identifier_list){0}
                                                : held->participant_lists.all[0].party_ids);
    c->on = c->earliest_day;
    ADD_EVENT(c, EVENT_FILED, .parties = named, .notes = held->loan_notes,
              .assets = held->collateral);
    for (size_t i = 1; i < held->participant_lists.n; i++) {
        if (!set_date_for_next_loan_events(c, held->participant_lists.all[i].valid_from_day,
                                           DOCKET_OTHER))
            continue;
        const struct identifier_list now =
            defendants_among_participants(c->pool, held->participant_lists.all[i].party_ids);
        POOL_EACH(key, now)
            if (!identifier_list_contains(named, *key))
                add_loan_event_for_party(c, EVENT_JOINED, *key);
        POOL_EACH(key, named)
            if (!identifier_list_contains(now, *key))
                add_loan_event_for_party(c, EVENT_DROPPED, *key);
        named = now;
    }
}

/* Court websites and some stored dockets give some steps and fee payments only as the suit's
 * status, without a docket entry. Adds loan events for these, dated on the day of the docket's last
 * entry. */
static void add_events_implied_by_suit_status(struct docket_conversion_state *c)
{
    const struct docket_entry state = {.code = c->suit->state};
    c->entry = &state;
    if (docket_entry_has_code(&state, DOCKET_ENDS) && !c->has_ended)
        (void)convert_end_of_suit_to_event(c, readings[state.code].kind);
    if (!c->has_ended && c->acceptance_index == 0 && suit_is_accepted_or_concluded(c->suit))
        (void)convert_case_acceptance_to_events(c, EVENT_ACCEPTED);
    if (!c->was_supplement_due && state.code == DOCKET_SUPPLEMENT_DUE)
        (void)add_event_for_missing_material_request(c, EVENT_SUPPLEMENT_DUE);
    if (c->acceptance_index != 0 && !c->has_fee_paid && money_fen(c->suit->fee_paid.sum) > 0)
        (void)convert_court_fee_payment_to_event(c, EVENT_FEE_PAID);
    if (state.code == DOCKET_CONCLUDED && c->summary.concluded_on.year == 0)
        c->summary.concluded_on = c->on;
    c->entry = NULL;
}

static void copy_jurisdiction_ruling_to_docket_summary(struct docket_conversion_state *c)
{
    const struct docket_entry *ruling = jurisdiction_find_newest_ruling(&c->suit->docket);
    if (ruling == NULL) return;
    c->summary.jurisdiction_outcome = ruling->result;
    c->summary.is_jurisdiction_final = jurisdiction_ruling_is_final(ruling);
}

struct docket_summary docket_to_loan_events(const struct suit_as_recorded_by_court     *suit,
                                            enum side_that_deadlines_are_calculated_for viewpoint,
                                            struct memory_pool                         *pool,
                                            struct loan_event_list                     *events)
{
    struct docket_conversion_state c = {suit,
                                        viewpoint,
                                        pool,
                                        events,
                                        .summary = {.room = "", .judge = ""},
                                        .decisions = case_decisions_read(&suit->docket),
                                        .earliest_day =
                                            date_if_in_accepted_years(suit->received_on)};

    struct date                              latest = c.earliest_day;
    const size_t                             first = events->n;
    struct remand_and_retrial_docket_entries remand = remand_find_newest_in_docket(&suit->docket);
    /* A ruling that ends the suit on appeal sets aside the same steps as a remand. */
    if (case_decisions_ends_suit(c.decisions.result))
        remand.remand_entry = c.decisions.appeal.newest_entry;
    c.summary.corrections = correcting_ruling_list(&suit->docket, pool);
    c.summary.appeal_result = c.decisions.result;
    c.summary.unread = c.earliest_day.year == 0;
    if (c.earliest_day.year == 0) return c.summary;
    add_events_for_filing_and_party_changes(&c);
    DOCKET_EACH(e, &suit->docket) {
        const struct docket_entry_converter *r = &readings[e->code];

        const bool has_day = set_date_for_next_loan_events(
            &c, e->code == DOCKET_HEARING ? e->recorded_on : e->on, e->code);
        if (has_day && days_since_1970_or_zero(c.on) > days_since_1970_or_zero(latest))
            latest = c.on;
        if (r->convert == NULL ||
            (e->is_interlocutory && docket_entry_has_code(e, SECOND_INSTANCE)))
            continue;
        if (remand_sets_aside_entry(remand, e) && e != remand.remand_entry) continue;
        c.entry = e;
        const bool is_read =
            has_day && events->n - first < DOCKET_EVENTS_MAX && r->convert(&c, r->kind);
        c.summary.unread += !is_read || e->has_unreadable_fields;
    }
    c.on = latest;
    add_events_implied_by_suit_status(&c);
    copy_jurisdiction_ruling_to_docket_summary(&c);
    if (c.summary.unserved.n > 0 && !c.has_amended)
        c.summary.unserved_on = c.summary.unserved.all[0].since;
    if (!c.is_supplement_due) c.summary.assumed_until = (struct date){0};
    return c.summary;
}
