#include "app/litigation/import/stored_case.h"

#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/suit_transfer.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/import/ledger_parties.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/case_number.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/property/property_state.h"
#include "store/litigation/suit_handover.h"

/* These stand for a field's name. */
static const char day_field[] = "", paper_field[] = "event";

void stored_case_fini(struct stored_case *s)
{
    suit_fini(&s->row);
    manual_entries_fini(&s->entries);
    loan_history_free(&s->history);
    loan_facts_fini(&s->facts);
    pool_fini(&s->pool);
    *s = (struct stored_case){0};
}

enum gz_err stored_case_read_loan(struct stored_case *s, const struct litigation_context *l,
                                  int64_t loan_id, struct date today)
{
    s->loan_id = loan_id;
    s->in_force = imported_case_empty(&s->pool, today);
    TRY(loan_version_get(l->db, loan_id, &s->version));
    TRY(loan_history_read_records(l, loan_id, &s->facts));
    return loan_history_build_from_records(l, &s->facts, today, &s->history);
}

static void set_stored_value(struct stored_case *s, size_t value, struct import_value to)
{
    s->in_force.values[value] = to.text;
    s->setters[value] = to.setter;
}

static const char *copy_day(const struct stored_case *s, struct date day)
{
    return pool_copy_string(s->in_force.pool, bytes_str(iso_date_text_of(day).text));
}

static const char *recorded_text(const struct stored_case *s, const struct voucher_record *r,
                                 const char *field)
{
    return r == NULL ? ""
                     : pool_copy_string(s->in_force.pool, voucher_recorded(r, bytes_str(field)));
}

static const struct voucher_record *record_of(const struct stored_case *s, const char *id)
{
    return loan_record_by_evidence_number(&s->facts, bytes_str(id));
}

/* --- entries ---------------------------------------------------------------------------------- */

const char *stored_case_entry_field(const struct stored_case *s, const struct manual_entry *e,
                                    const char *field)
{
    if (field == day_field) return copy_day(s, e->on);
    if (field == paper_field && e->kind == EVENT_DECIDED)
        return bytes_ends(bytes_str(e->reason), BYTES_LIT(PAPER_UNSTATED_REASON)) ? "" : "judgment";
    if (field == paper_field)
        return e->kind == EVENT_SETTLEMENT_SERVED ? "settlement" : e->form->event;
    return recorded_text(s, record_of(s, e->record), field);
}

static bool was_revoked_by_staff(const struct manual_entry *e)
{
    return e->state == ENTERED_REVOKED &&
           !bytes_starts(bytes_str(e->answer_reason), BYTES_LIT(IMPORT_REASON_FRONT));
}

/* A correction repeats the other values, so a value's setter is whoever last made it differ. */
static struct import_value read_entry_value(const struct stored_case  *s,
                                            const struct manual_entry *e, const char *field)
{
    struct import_value value = {"", SET_BY_NOBODY};
    POOL_EACH(version, s->entries) {
        if (strcmp(version->first_record, e->first_record) != 0) continue;
        const char *text = stored_case_entry_field(s, version, field);
        if (strcmp(text, value.text) != 0)
            value = (struct import_value){text,
                                          import_comparison_setter(record_of(s, version->record))};
    }
    if (e->state == ENTERED_REVOKED && value.text[0] != 0) value.setter = SET_BY_STAFF;
    return value;
}

/* Where a day is unknown or the same, the order of entry decides. `other` may be NULL. */
static bool is_later_entry(const struct manual_entry *e, const struct manual_entry *other)
{
    if (other == NULL) return true;
    const int32_t days = days_since_1970_or_zero(e->on) - days_since_1970_or_zero(other->on);
    return e->on.year == 0 || other->on.year == 0 || days == 0 ? e > other : days > 0;
}

/* Returns the suit's latest such entry after `after`: one in force, or else one revoked by staff.
 */
static const struct manual_entry *find_latest_entry(const struct stored_case *s, const char *event,
                                                    const struct manual_entry *after)
{
    const struct manual_entry *in_force = NULL, *revoked = NULL;
    POOL_EACH(e, s->entries) {
        if (strcmp(e->suit, s->row.reference) != 0 || strcmp(e->form->event, event) != 0 ||
            !is_later_entry(e, after))
            continue;
        if (e->state == ENTERED_IN_FORCE && is_later_entry(e, in_force)) in_force = e;
        if (was_revoked_by_staff(e)) revoked = e;
    }
    return in_force != NULL ? in_force : revoked;
}

static bool is_in_force(const struct manual_entry *e)
{
    return e != NULL && e->state == ENTERED_IN_FORCE;
}

static void read_value_of_step(struct stored_case *s, const struct manual_entry *e, size_t value,
                               const char *field)
{
    if (value == CASE_VALUES) return;
    set_stored_value(s, value, read_entry_value(s, e, field));
    if (!is_in_force(e)) s->in_force.values[value] = "";
}

/* Returns the settlement, withdrawal or dismissal, or else `revoked_decision`. A court may have
 * reopened a dismissed suit. */
static const struct manual_entry *find_other_end_of_trial(
    const struct stored_case *s, const struct manual_entry *revoked_decision)
{
    static const char *const events[] = {SETTLEMENT_EVENT, "withdrawn", "deemed_withdrawn",
                                         "dismissed"};
    const bool has_ended = suit_event_ending_without_judgment(s->history, s->row.reference) != NULL;
    const struct manual_entry *found = revoked_decision;
    for (size_t i = 0; i < COUNT_OF(events) && !is_in_force(found); i++) {
        const struct manual_entry *e = find_latest_entry(s, events[i], NULL);
        if (e != NULL && (i == 0 || has_ended || !is_in_force(e))) found = e;
    }
    return found;
}

static void read_step(struct stored_case *s, enum imported_step step,
                      const struct manual_entry *after)
{
    const struct imported_step_shape *shape = &imported_steps[step];
    const struct manual_entry        *e = find_latest_entry(s, shape->event, after);
    if (step == IMPORTED_DECISION && !is_in_force(e)) e = find_other_end_of_trial(s, e);
    if (e == NULL) return;
    if (is_in_force(e)) s->steps[step] = e;
    read_value_of_step(s, e, shape->day, day_field);
    for (const struct imported_field *f = shape->fields; f->name != NULL; f++)
        read_value_of_step(s, e, f->value, f->name);
    if (step == IMPORTED_DECISION) read_value_of_step(s, e, COL_PAPER, paper_field);
    if (step == IMPORTED_APPLICATION && !is_in_force(e)) s->setters[COL_END] = SET_BY_STAFF;
}

/* The forms have no field for a pending appeal's number, or for the day of an enforcement without a
 * number. An import writes them into an entry's reason. */
static void read_values_from_reasons(struct stored_case *s)
{
    struct import_value appeal = {"", SET_BY_IMPORT}, enforced = appeal;
    POOL_EACH(e, s->entries) {
        if (strcmp(e->suit, s->row.reference) != 0 ||
            !bytes_starts(bytes_str(e->reason), BYTES_LIT(IMPORT_REASON_FRONT)))
            continue;
        const struct manual_entry *applied = s->steps[IMPORTED_APPLICATION];
        const char                *day = strstr(e->reason, ENFORCED_ON_FRONT);
        if (day != NULL && applied != NULL && strcmp(e->first_record, applied->first_record) == 0)
            enforced.text = day + strlen(ENFORCED_ON_FRONT);
        for (const char *at = strstr(e->reason, "；"), *next; at != NULL; at = next) {
            at += strlen("；");
            next = strstr(at, "；");
            const char *number = pool_copy_string(
                &s->pool,
                bytes_slice(bytes_str(at), 0, next == NULL ? strlen(at) : (size_t)(next - at)));
            if (case_number_type(number) == CASE_TYPE_APPEAL) appeal.text = number;
        }
    }
    if (s->setters[CASE_APPEAL_NUMBER] == SET_BY_NOBODY)
        set_stored_value(s, CASE_APPEAL_NUMBER, appeal);
    if (s->setters[COL_ENFORCED] == SET_BY_NOBODY) set_stored_value(s, COL_ENFORCED, enforced);
}

/* --- enforcements ----------------------------------------------------------------------------- */

static bool is_step_of_enforcement(const struct stored_case *s, const struct manual_entry *e)
{
    return is_in_force(e) && strcmp(e->suit, s->row.reference) == 0 &&
           (e->kind == EVENT_ENFORCEMENT || e->kind == EVENT_ENFORCEMENT_NUMBERED ||
            e->kind == EVENT_ENFORCEMENT_ENDED);
}

/* Returns the last end after which the bank has applied again, or NULL. */
static const struct manual_entry *find_end_of_earlier_enforcement(const struct stored_case *s)
{
    const struct manual_entry *applied = find_latest_entry(s, "enforcement", NULL), *end = NULL;
    POOL_EACH(e, s->entries)
        if (is_step_of_enforcement(s, e) && e->kind == EVENT_ENFORCEMENT_ENDED &&
            is_in_force(applied) && is_later_entry(applied, e) && is_later_entry(e, end))
            end = e;
    return end;
}

static void note_earlier_enforcements(struct stored_case *s, const struct manual_entry *end)
{
    s->earlier.ended_on = copy_day(s, end->on);
    s->earlier.end = stored_case_entry_field(s, end, "how");
    POOL_EACH(e, s->entries) {
        if (!is_step_of_enforcement(s, e) || is_later_entry(e, end)) continue;
        const char *day = copy_day(s, e->on);
        if (day[0] != 0) POOL_APPEND(&s->pool, s->earlier, &day);
        if (e->case_no[0] != 0) POOL_APPEND(&s->pool, s->earlier, &e->case_no);
    }
}

void stored_case_end_enforcement(struct stored_case *s)
{
    note_earlier_enforcements(s, s->steps[IMPORTED_ENFORCEMENT_END]);
    for (enum imported_step step = IMPORTED_APPLICATION; step < IMPORTED_STEPS; step++) {
        const case_value_set own = imported_steps_values(&s->in_force, step);
        for (size_t value = 0; value < CASE_VALUES; value++)
            if (own & CASE_VALUE(value))
                set_stored_value(s, value, (struct import_value){"", SET_BY_NOBODY});
        s->steps[step] = NULL;
    }
}

void stored_case_end_hearing(struct stored_case *s)
{
    CASE_VALUE_EACH(value, CASE_HEARING_VALUES)
        set_stored_value(s, value, (struct import_value){"", SET_BY_NOBODY});
    s->steps[IMPORTED_HEARING] = NULL;
}

static void read_steps(struct stored_case *s)
{
    const struct manual_entry *end = find_end_of_earlier_enforcement(s);
    s->earlier.ended_on = s->earlier.end = "";
    if (end != NULL) note_earlier_enforcements(s, end);
    for (enum imported_step step = 0; step < IMPORTED_STEPS; step++)
        read_step(s, step, step >= IMPORTED_APPLICATION ? end : NULL);
    if (s->steps[IMPORTED_APPLICATION] != NULL && s->steps[IMPORTED_ENFORCEMENT_END] == NULL)
        s->in_force.values[COL_END] = END_RUNNING;
    read_values_from_reasons(s);
    /* A ledger has the present court, and not the one that received the filing. */
    const struct manual_entry *transfer = suit_transfer_find(&s->entries, s->row.reference);
    if (transfer != NULL) read_value_of_step(s, transfer, COL_COURT, "court");
}

static void fill_from_history(struct stored_case *s, size_t value, const char *text)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(s->history, s->row.reference);
    if (imported_case_has(&s->in_force, value) || text[0] == 0) return;
    set_stored_value(s, value,
                     (struct import_value){text, suit->state[0] != 0 ? SET_BY_FEED : SET_BY_STAFF});
}

/* A court's docket and the other loans of a case add steps that no entry of this loan has. */
static void read_steps_of_others(struct stored_case *s)
{
    const struct loan_history    *h = s->history;
    const char                   *reference = s->row.reference;
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, reference);
    fill_from_history(s, COL_COURT, suit->court);
    fill_from_history(s, COL_NUMBERS, suit->case_number);
    if (s->earlier.end[0] == 0)
        fill_from_history(s, COL_ENFORCEMENT_NUMBERS, enforcement_case_number(h, reference));
    for (enum imported_step step = 0; step < IMPORTED_STEPS; step++) {
        const struct imported_step_shape *shape = &imported_steps[step];
        if (shape->day == CASE_VALUES || suit_reference_is_imported(reference)) continue;
        const loan_event_set kind = (loan_event_set)1
                                    << loan_event_kind_from_name(bytes_str(shape->event));
        fill_from_history(
            s, shape->day,
            copy_day(s, loan_event_date(suit_last_event_of_kinds(h, reference, kind))));
    }
}

/* --- freezes ---------------------------------------------------------------------------------- */

const struct manual_entry *stored_case_find_entry(const struct stored_case *s, const char *record)
{
    POOL_EACH(e, s->entries)
        if (strcmp(e->record, record) == 0) return e;
    return NULL;
}

struct stored_freeze stored_case_read_freeze(struct stored_case          *s,
                                             const struct property_entry *term)
{
    static const char *const      fields[FREEZE_FIELDS] = {"thing", "thing_kind",  day_field,
                                                           "until", "thing_owner", "freeze_rank"};
    const struct manual_entry    *e = stored_case_find_entry(s, term->record);
    const struct property_freeze *whole =
        property_freeze_by_id(case_property_list(s->history), term->freeze);
    const bool           is_waiting = whole != NULL && whole->is_waiting;
    struct stored_freeze f = {
        .freeze = {{term->name, "", copy_day(s, term->on), copy_day(s, term->until), term->owner,
                    is_waiting ? RANK_WAITING : RANK_FIRST},
                   e == NULL ? "" : e->record,
                   term->thing,
                   .freeze_id = term->freeze}};
    if (term->kind != CHOICE_NONE)
        f.freeze.of[FREEZE_KIND] =
            manual_entry_field_by_key("kind")->choice_labels[term->kind - FROZEN_DEPOSIT];
    for (size_t i = 0; e != NULL && i < FREEZE_FIELDS; i++)
        f.setters[i] = read_entry_value(s, e, fields[i]).setter;
    /* An entry without a rank counts as a first freeze, and only staff promote a waiting one. */
    if (f.setters[FREEZE_RANK] == SET_BY_NOBODY) f.setters[FREEZE_RANK] = f.setters[FREEZE_ASSET];
    if (is_waiting != term->is_waiting) f.setters[FREEZE_RANK] = SET_BY_STAFF;
    return f;
}

/* --- the balance, the totals and the write-off ------------------------------------------------ */

/* Returns the figure of 年利率6.525%, or NULL if the rate is worded otherwise. */
static const char *figure_of_rate(struct stored_case *s, const char *rate)
{
    if (!bytes_starts(bytes_str(rate), BYTES_LIT("年利率"))) return NULL;
    rate += strlen("年利率");
    const size_t n = strspn(rate, "0123456789.");
    if (n == 0 || strcmp(rate + n, "%") != 0) return NULL;
    return pool_copy_string(&s->pool, bytes_slice(bytes_str(rate), 0, n));
}

static void read_balance_values(struct stored_case *s)
{
    static const char *const special[] = {"late_sum", "base", "credited"};
    const enum import_setter setter = import_comparison_setter(s->balance);
    const char             **values = s->in_force.values;
    for (const struct imported_field *f = imported_steps_balance; f->name != NULL; f++) {
        values[f->value] = recorded_text(s, s->balance, f->name);
        /* In the form for staff a blank sum is zero, except for delay interest. */
        if (setter != SET_BY_IMPORT && values[f->value][0] == 0 && f->value != COL_DELAY_INTEREST)
            values[f->value] = "0.00";
    }
    const char *runs = recorded_text(s, s->balance, "runs"),
               *compound = recorded_text(s, s->balance, "compound_rate");
    values[COL_RATE] =
        strcmp(runs, confirmed_balance_interest_labels[RESTART_WITHOUT_INTEREST]) == 0
            ? "0"
            : figure_of_rate(s, recorded_text(s, s->balance, "rate_text"));
    values[COL_COMPOUND_RATE] = compound[0] == 0 || strcmp(compound, BALANCE_NO_COMPOUND) == 0
                                    ? "0"
                                    : figure_of_rate(s, compound);
    /* What an import left blank is unknown. */
    if (setter == SET_BY_IMPORT && compound[0] == 0) values[COL_COMPOUND_RATE] = "";
    if (setter == SET_BY_IMPORT &&
        strcmp(runs, confirmed_balance_interest_labels[RESTART_AS_JUDGED]) == 0)
        values[COL_RATE] = "";
    values[COL_DELAY] = recorded_text(s, s->balance, "delay");
    if (values[COL_RATE] == NULL || values[COL_COMPOUND_RATE] == NULL) {
        values[COL_RATE] = values[COL_COMPOUND_RATE] = "";
        s->is_balance_special = true;
    }
    /* A ledger seldom keeps the 违约金 that staff have confirmed. */
    s->is_balance_special |=
        setter != SET_BY_IMPORT && imported_case_is_above_zero(&s->in_force, COL_DAMAGES);
    for (size_t i = 0; i < COUNT_OF(special); i++)
        s->is_balance_special |=
            strpbrk(recorded_text(s, s->balance, special[i]), "123456789") != NULL;
    for (size_t value = COL_BALANCE_DAY; value <= COL_DELAY; value++) s->setters[value] = setter;
}

void stored_case_turn_to_ledger(struct stored_case *s)
{
    CASE_VALUE_EACH(value, CASE_BALANCE_VALUES)
        set_stored_value(s, value, (struct import_value){"", SET_BY_NOBODY});
    s->balance = s->imported_balance;
    s->is_balance_special = false;
    s->only_compares_ledger = true;
    if (s->balance != NULL) read_balance_values(s);
}

/* A ledger that stands beside a balance of staff's stays there until they confirm another. */
static bool only_compares_ledger(const struct stored_case *s, bool has_orders)
{
    const struct confirmed_balance *start =
        loan_history_suit_by_reference(s->history, s->row.reference)->judged.balance;
    if (start == NULL) return has_orders;
    return !confirmed_balance_is_from_sheet(start->entry) &&
           recorded_text(s, s->balance, BALANCE_BESIDE_ORDERS)[0] != 0;
}

/* The history drops a balance from before the decision, which a sheet may still repeat. */
static void read_judgment_entries(struct stored_case *s)
{
    DEFER(json_unref) json_t *list = judgment_entries_of_suit(&s->facts, s->row.reference);
    const char               *entered = "";
    bool                      has_orders = false, is_agreed = false;
    s->revoked_balance_day = "";
    JSON_EACH(stored, list) {
        const struct judgment_entry e = judgment_entry_decode(stored, &s->pool);
        const char                 *day = copy_day(s, e.on);
        has_orders |= judgment_entry_is_in_force(&e, ENTRY_IS_OPERATIVE_PART);
        is_agreed |= e.kind == ENTRY_IS_STOP && e.ground == GROUND_AGREEMENT_IN_SHEET;
        if (e.kind == ENTRY_IS_BALANCE && e.is_revoked && strcmp(day, s->revoked_balance_day) > 0)
            s->revoked_balance_day = day;
        if (judgment_entry_is_in_force(&e, ENTRY_IS_BALANCE)) entered = e.record;
        if (!judgment_entry_is_in_force(&e, ENTRY_IS_BALANCE_APPROVAL) || entered[0] == 0 ||
            strcmp(e.related_record, entered) != 0)
            continue;
        s->balance = record_of(s, entered);
        entered = "";
        if (import_comparison_setter(s->balance) == SET_BY_IMPORT) s->imported_balance = s->balance;
    }
    s->imported_balance_day = recorded_text(s, s->imported_balance, "day");
    s->only_compares_ledger = only_compares_ledger(s, has_orders);
    s->has_pending_balance = entered[0] != 0;
    if (s->balance != NULL) read_balance_values(s);
    const struct enforcement_agreement agreement = enforcement_agreement_of(
        s->history, loan_history_suit_by_reference(s->history, s->row.reference));
    if (agreement.measure != NULL) is_agreed = !agreement.is_lifted;
    if (is_agreed && strcmp(s->in_force.values[COL_END], END_RUNNING) == 0)
        s->in_force.values[COL_END] = END_AGREED;
}

static void read_totals(struct stored_case *s)
{
    static const struct imported_field sums[] = {{"claimed", COL_CLAIMED},
                                                 {"recovered", COL_RECOVERED}};
    const struct loan_facts           *f = &s->facts;
    s->in_year_until = "";
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!record_is_current_and_of_kind(f, r, TOTALS_KIND) ||
            !bytes_equal_c_string(loan_field_value(f, r, "suit"), s->row.reference))
            continue;
        s->totals = r;
        const struct import_value in_year = import_comparison_field(f, r, "in_year", &s->pool);
        if (in_year.text[0] != 0) {
            set_stored_value(s, COL_RECOVERED_IN_YEAR, in_year);
            s->in_year_until = import_comparison_field(f, r, "in_year_until", &s->pool).text;
        }
        for (size_t i = 0; i < COUNT_OF(sums); i++) {
            struct import_value now = import_comparison_field(f, r, sums[i].name, &s->pool);
            if (now.setter == SET_BY_NOBODY) now.setter = import_comparison_setter(r);
            if (strcmp(now.text, s->in_force.values[sums[i].value]) != 0)
                set_stored_value(s, sums[i].value, now);
        }
    }
    const struct suit_totals *t =
        &loan_history_suit_by_reference(s->history, s->row.reference)->totals;
    if (t->written_off_on.year == 0) return;
    s->write_off = record_of(s, t->write_off_record);
    set_stored_value(s, COL_WRITTEN_OFF,
                     (struct import_value){
                         copy_day(s, t->written_off_on),
                         import_comparison_field(f, s->write_off, "occurred_on", &s->pool).setter});
}

/* --- the suit --------------------------------------------------------------------------------- */

static enum gz_err note_setter_of_officer(void *setter, const struct suit_handover *h)
{
    *(enum import_setter *)setter =
        bytes_starts(h->reason, BYTES_LIT(IMPORT_REASON_FRONT)) ? SET_BY_IMPORT : SET_BY_STAFF;
    return GZ_OK;
}

static enum gz_err read_officer(struct stored_case *s, struct db *db)
{
    int64_t account;
    TRY(suit_officer_get(db, s->row.id, &account));
    TRY(account_get_by_id(db, account, &s->officer));
    set_stored_value(s, COL_OFFICER, (struct import_value){s->officer.person, SET_BY_IMPORT});
    return suit_handovers_list_of_suit(db, s->row.id, note_setter_of_officer,
                                       &s->setters[COL_OFFICER]);
}

enum gz_err stored_case_read_suit(struct stored_case *s, const struct litigation_context *l,
                                  const char *reference)
{
    const enum gz_err e = suit_get(l->db, bytes_str(reference), &s->row);
    /* After an upgrade or a restore, an entered suit has no row until its loan is screened. */
    if (e == GZ_MISSING) (void)snprintf(s->row.reference, sizeof s->row.reference, "%s", reference);
    else TRY(e);
    if (e == GZ_OK) TRY(read_officer(s, l->db));
    TRY(manual_entries_read(l->db, &s->facts, &s->entries));
    read_steps(s);
    read_steps_of_others(s);
    read_judgment_entries(s);
    read_totals(s);
    TRY(ledger_parties_read(s, l));
    return pool_check_for_failed_allocation(&s->pool);
}
