#include "app/litigation/history/gather/court_reported_appeal.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/chinese_date.h"
#include "host/json_type_conversions.h"
#include "litigation/case/appeal_status.h"
#include "litigation/case/service.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/suit_field_schema.h"

#define ON_DECISION (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED))
#define ON_APPEAL   (ON(APPEALED) | ON(APPEAL_SERVED) | ON(APPEAL_ACCEPTED) | ON(APPEAL_WITHDRAWN))
#define ON_RESULT   (ON(APPEAL_DECIDED) | ON(FINAL_SERVED))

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
static bool has_event_between(const struct loan_history *h, loan_event_set kinds,
                              struct date after_day, const struct loan_event *until_event)
{
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, kinds) && bytes_eq(e->suit, until_event->suit) &&
            loan_event_days_since_1970(e) > days_since_1970_or_zero(after_day) &&
            loan_event_days_since_1970(e) <= loan_event_days_since_1970(until_event))
            return true;
    return false;
}

/* Returns the first sign of a decision after a remand, or NULL. On the day of the remand it can
 * only be a judgment other than `remanded`, which is NULL if the history no longer has that. */
static const struct loan_event *find_retrial_decision(const struct loan_history *h,
                                                      struct bytes suit, struct date remanded_on,
                                                      const struct loan_event *remanded)
{
    const struct loan_event *found = NULL;
    POOL_EACH(e, h->events) {
        const int32_t day = loan_event_days_since_1970(e),
                      lead = day - days_since_1970_or_zero(remanded_on);
        if (loan_event_kind_is_in(e, ON_DECISION) && bytes_eq(e->suit, suit) &&
            (lead > 0 || (lead == 0 && e->kind == EVENT_DECIDED && e != remanded)) &&
            (found == NULL || day < loan_event_days_since_1970(found)))
            found = e;
    }
    return found;
}

/* An appeal court's paper is still the remand until the retrial's decision is appealed. */
static bool precedes_retrial(const struct loan_history *h, const struct loan_event *retrial,
                             const struct loan_event *e)
{
    const int32_t lead = loan_event_days_since_1970(retrial) - loan_event_days_since_1970(e);
    if (retrial == NULL || lead > 0 || (lead == 0 && e < retrial)) return true;
    return (e->kind == EVENT_FINAL_SERVED || (e->choice == APPEAL_REMANDED && lead == 0)) &&
           !has_event_between(h, ON_APPEAL, date_of_days(loan_event_days_since_1970(retrial) - 1),
                              e) &&
           !has_event_between(h, ON(APPEAL_DECIDED), retrial->on, e);
}

static bool is_event_before_retrial_decision(const struct loan_history    *h,
                                             const struct reported_appeal *a,
                                             const struct loan_event      *e)
{
    return a->remanded_on.year != 0 &&
           precedes_retrial(h, find_retrial_decision(h, e->suit, a->remanded_on, NULL), e);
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
    return loan_event_kind_is_in(e, ON_DECISION | ON_APPEAL | ON_RESULT) &&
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
    if (a->lodged_on.year == 0 || has_event_between(h, ON(FINAL_SERVED), a->lodged_on, entered) ||
        has_event_between(h, ON(APPEAL_DECIDED), date_of_days(date_to_days(a->lodged_on) - 1),
                          entered) ||
        suit_appeals_are_withdrawn(h, a->suit))
        return none;
    return (struct step_contradicting_effective_date){a->lodged_on, "有上诉"};
}

bool reported_appeal_overrules(struct loan_history *h, const struct reported_appeal *a,
                               const struct loan_event *entered, struct date on, const char *text)
{
    const struct iso_date_text day = iso_date_text_of(on);
    POOL_EACH(chosen, h->built->date_overrides)
        if (strcmp(chosen->entry_record, entered->record) == 0 &&
            spaced_list_contains_word(bytes_str(chosen->overruled_court_dates),
                                      bytes_str(day.text)))
            return false;
    const bool is_later = days_since_1970_or_zero(on) > loan_event_days_since_1970(entered);
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){
                                   CHECK_DATE_CONFLICT, a->suit, entered->record,
                                   .since = is_later ? on : entered->on,
                                   .court_dates = pool_copy_string(&h->pool, bytes_str(day.text))},
                               bytes_str(text));
    return true;
}

/* Returns whether the court's docket overrules the judgment's effective date that staff have
 * entered. If so, adds the conflict to the items that a person must verify. */
static bool docket_overrules_effective_date(struct loan_history *h, const struct reported_appeal *a,
                                            const struct loan_event *entered)
{
    const struct step_contradicting_effective_date step =
        find_step_contradicting_effective_date(h, a, entered);
    char text[256];
    if (step.label == NULL) return false;
    (void)snprintf(text, sizeof text, "生效日：法院登记%s%s，本行登记为%s。",
                   date_in_chinese(step.on).text, step.label, date_in_chinese(entered->on).text);
    return reported_appeal_overrules(h, a, entered, step.on, text);
}

/* --- publications that still run -------------------------------------------------------------- */

void reported_appeal_add_publications(const struct suit_as_filed *on_file, struct memory_pool *pool,
                                      struct reported_appeal *a)
{
    const struct court_case_progress *c = &on_file->status.progress;
    DOCKET_EACH(e, &c->docket) {
        if (e->published_on.year == 0 || !service_is_open_publication(&c->docket, e)) continue;
        const struct party_as_filed *p = suit_as_filed_party_of_docket_entry(on_file, e);
        if (p == NULL || p->role != ON_FILE_DEFENDANT) continue;
        const struct loan_event service = {
            .kind = e->published_service == DOCKET_SERVED           ? EVENT_SERVED
                    : e->published_service == DOCKET_FINAL_SERVED   ? EVENT_FINAL_SERVED
                    : e == court_case_find_publication(c, e->party) ? EVENT_DECISION_SERVED
                                                                    : EVENT_UNKNOWN,
            .on = service_end_of_publication(&c->docket, e),
            .party = bytes_str(pool_copy_string(pool, bytes_str(p->key)))};
        if (service.kind != EVENT_UNKNOWN) POOL_APPEND(pool, a->publications, &service);
    }
}

/* The court has reported no service yet with which date_conflicts_resolve could compare. */
static bool publication_overrules(struct loan_history *h, const struct reported_appeal *a,
                                  const struct loan_event *entered)
{
    char text[256];
    POOL_EACH(service, a->publications) {
        const bool depends_on_it =
            entered->kind == EVENT_EFFECTIVE
                ? service->kind != EVENT_SERVED
                : entered->kind == service->kind && bytes_eq(entered->party, service->party);
        if (!depends_on_it ||
            loan_event_days_since_1970(entered) >= loan_event_days_since_1970(service))
            continue;
        (void)snprintf(text, sizeof text, "%s：法院登记的公告于%s期满，本行登记为%s。",
                       entered->kind == EVENT_EFFECTIVE ? "生效日" : "送达日",
                       date_in_chinese(service->on).text, date_in_chinese(entered->on).text);
        return reported_appeal_overrules(h, a, entered, service->on, text);
    }
    return false;
}

static bool docket_overrules_entry(struct loan_history *h, const struct reported_appeal *a,
                                   const struct loan_event *e)
{
    const bool is_overruled_by_appeal = e->kind == EVENT_EFFECTIVE
                                            ? docket_overrules_effective_date(h, a, e)
                                            : is_event_voided_by_docket(h, a, e);
    return is_overruled_by_appeal || publication_overrules(h, a, e);
}

/* --- applying the results that staff have entered --------------------------------------------- */

/* Drops the steps of a judgment that was set aside. The ruling's services become remarks, because
 * they make nothing final, but let a defendant see the ruling. */
static void drop_steps_before(const struct loan_event *retrial, const struct suit_in_history *suit,
                              struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        const bool is_past_hearing =
            e->kind == EVENT_HEARING &&
            loan_event_days_since_1970(e) < days_since_1970_or_zero(suit->course.remanded_on);
        const bool is_step =
            loan_event_kind_is_in(e, ON_DECISION | ON_APPEAL | ON(FINAL_SERVED) | ON(EFFECTIVE));
        if (!bytes_equal_c_string(e->suit, suit->reference) ||
            !(is_past_hearing || (is_step && precedes_retrial(h, retrial, e))))
            continue;
        if (e->kind == EVENT_FINAL_SERVED) loan_event_list_add(&h->remarks, *e);
        e->kind = EVENT_UNKNOWN;
    }
}

/* Returns false if the court has stated another result for the same judgment. */
static bool apply_entered_remand(const struct loan_event *remand, struct suit_in_history *suit,
                                 struct loan_history *h)
{
    struct docket_summary   *course = &suit->course;
    const struct loan_event *judgment = NULL;
    POOL_EACH(e, h->events)
        if (judgment == NULL && e->kind == EVENT_DECIDED && bytes_eq(e->suit, remand->suit))
            judgment = e;
    const struct loan_event *retrial = find_retrial_decision(h, remand->suit, remand->on, judgment);
    if (retrial == NULL || retrial->record != NULL) {
        if (course->appeal_result > RESULT_REMANDED) return false;
        if (suit->built->court_part != NULL) suit->built->court_part->state = COURT_PART_SUPERSEDED;
        if (suit->state[0] != 0) suit->state = court_filing_state_name(COURT_ACCEPTED);
        course->appeal_result = RESULT_REMANDED;
        course->appeal_decided_on = remand->on;
        course->corrections = (struct correcting_rulings){0};
    }
    course->remanded_on = remand->on;
    drop_steps_before(retrial, suit, h);
    return true;
}

static void forget_days_to_pay(struct bytes suit, struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_DECIDED || !bytes_eq(e->suit, suit)) continue;
        e->has_number = false;
        e->number = 0;
    }
}

static void apply_entered_results(struct suit_in_history *suit, struct loan_history *h)
{
    struct docket_summary *course = &suit->course;
    const bool             has_court_ended = case_decisions_ends_suit(course->appeal_result);
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_APPEAL_DECIDED || !bytes_equal_c_string(e->suit, suit->reference))
            continue;
        if (e->choice == APPEAL_REMANDED) {
            if (!apply_entered_remand(e, suit, h)) e->kind = EVENT_UNKNOWN;
        } else if (course->appeal_result > RESULT_REMANDED) {
            e->kind = EVENT_UNKNOWN;
        } else {
            if (course->appeal_result == RESULT_UNKNOWN) e->on = course->appeal_decided_on;
            course->appeal_decided_on = e->on;
            course->appeal_result = reported_appeal_result_of(e);
            if (e->choice != APPEAL_UPHELD && e->choice != CHOICE_NONE)
                forget_days_to_pay(e->suit, h);
        }
    }
    if (!case_decisions_ends_suit(course->appeal_result)) return;
    struct loan_event end = docket_event_of_ending_appeal(course->appeal_result);
    end.on = course->appeal_decided_on;
    end.suit = bytes_str(suit->reference);
    drop_steps_before(NULL, suit, h);
    if (!has_court_ended) loan_event_list_add(&h->events, end);
}

enum gz_err drop_staff_events_contradicted_by_appeals(struct reported_appeals appeals,
                                                      struct loan_history    *h)
{
    size_t kept = 0;
    POOL_EACH(a, appeals)
        POOL_EACH(e, h->events)
            if (e->record != NULL && bytes_equal_c_string(e->suit, a->suit) &&
                docket_overrules_entry(h, a, e))
                e->kind = EVENT_UNKNOWN;
    POOL_EACH(suit, h->suits) apply_entered_results(suit, h);
    POOL_EACH(e, h->events)
        if (e->kind != EVENT_UNKNOWN) h->events.all[kept++] = *e;
    h->events.n = kept;
    return loan_history_check_out_of_memory(h);
}

static bool is_settlement(const struct docket_entry *e)
{
    return e->result == RESULT_MEDIATION || e->result == RESULT_SETTLED;
}

/* Whether the struck entry only repeated another, or its judgment's PDF was entered again. A 调解书
 * that is issued again must be signed again. */
static bool still_stands(const struct docket *d, const struct docket_entry *e,
                         const struct docket_entry *strike)
{
    const struct case_decisions list = case_decisions_read(d);
    const struct case_decision *newest = e->code == DOCKET_DECISION ? &list.first : &list.appeal;
    DOCKET_EACH(other, d) {
        if (other->code != e->code || !docket_entry_decides_claim(other)) continue;
        const bool stood = other->index < strike->index;
        if (e->file_hash[0] == 0
                ? stood && newest->newest_entry != NULL &&
                      other->index >= newest->first_entry_index &&
                      is_settlement(other) == is_settlement(e)
                : strcmp(other->file_hash, e->file_hash) == 0 && (stood || !is_settlement(e)))
            return true;
    }
    return false;
}

/* Returns the entry that strikes the decision `e`, or NULL if the decision still stands. */
static const struct docket_entry *find_strike(const struct docket *d, const struct docket_entry *e)
{
    if (!e->is_struck || !docket_entry_decides_claim(e)) return NULL;
    for (const struct docket_entry *s = e; s < d->stored_entries + d->stored_entries_n; s++)
        if (s->code == DOCKET_STRUCK && strcmp(s->result_name, e->code_name) == 0 &&
            (!s->has_occurs_at ||
             time_cmp(s->occurs_at, e->has_occurs_at ? e->occurs_at : e->recorded_at) == 0))
            return still_stands(d, e, s) ? NULL : s;
    return NULL;
}

static bool is_confirmed_again(const struct docket *d, const struct docket_entry *part)
{
    for (const struct docket_entry *e = part + 1; e < d->stored_entries + d->stored_entries_n; e++)
        if (e->code == part->code && strcmp(e->file_hash, part->file_hash) == 0) return true;
    return false;
}

struct void_papers void_entries_read_docket(const struct docket *d, struct memory_pool *pool)
{
    const struct case_decisions list = case_decisions_read(d);
    const char                 *standing = docket_entry_file_hash(list.orders.operative_part_entry);
    struct void_papers          papers = {0};
    size_t                      struck_until = 0, stated_at = 0;
    DOCKET_EACH(e, d)
        if (stated_at == 0 && e->index >= list.appeal.first_entry_index &&
            e->result == list.result &&
            (e->result == RESULT_CHANGED || e->result == RESULT_SETTLED))
            stated_at = e->index;
    for (size_t i = 0; i < d->stored_entries_n; i++) {
        const struct docket_entry *e = &d->stored_entries[i], *strike = find_strike(d, e);
        if (e->result == RESULT_RESTARTS && !e->is_struck)
            papers.restarted_ms = time_to_ms(e->recorded_at);
        if (strike != NULL) {
            const struct struck_judgment one = {e->code == DOCKET_APPEAL_DECISION, is_settlement(e),
                                                e->on, strike->recorded_on,
                                                time_to_ms(strike->recorded_at)};
            POOL_APPEND(pool, papers, &one);
            struck_until = strike->index;
        }
        const bool is_void = (e->is_struck && i < struck_until) ||
                             (i > list.appeal.first_entry_index && i < stated_at);
        if (e->code != DOCKET_OPERATIVE || !is_void || strcmp(e->file_hash, standing) == 0 ||
            is_confirmed_again(d, e))
            continue;
        const struct bytes digest = bytes_str(pool_copy_string(pool, bytes_str(e->file_hash)));
        if (digest.n > 0) POOL_APPEND(pool, papers.part_digests, &digest);
    }
    return papers;
}

void void_entries_spare_marked_suits(struct reported_appeals *appeals, const struct loan_history *h)
{
    POOL_EACH(a, *appeals)
        if (a->void_papers.n > 0 &&
            upgrade_mark_is_paid(&loan_history_suit_by_reference(h, a->suit)->upgrade))
            a->void_papers = (struct void_papers){0};
}

/* Returns when staff entered the event, in milliseconds. */
static int64_t time_of_entry_ms(const struct loan_facts *f, const struct loan_event *e)
{
    const struct voucher_record *r = loan_record_by_evidence_number(f, bytes_str(e->record));
    return r == NULL ? INT64_MAX : r->received_ms;
}

/* The bank gave up only the period that it knew, even if the new one starts on the same day. */
static void mark_waiver(const struct loan_facts *f, const struct void_papers *papers,
                        struct loan_event *e)
{
    if (papers->restarted_ms == 0 ||
        !(bytes_equal_c_string(e->code, "appeal") || bytes_equal_c_string(e->code, "refusal")))
        return;
    if (time_of_entry_ms(f, e) < papers->restarted_ms) e->kind = EVENT_UNKNOWN;
}

static bool rests_on(const struct struck_judgment *struck, struct date on, int64_t entered_ms)
{
    return days_since_1970_or_zero(on) >= days_since_1970_or_zero(struck->on) &&
           entered_ms < struck->struck_ms;
}

static void mark_event(const struct loan_facts *f, const struct reported_appeal *a,
                       struct loan_event *e, struct loan_history *h)
{
    if (e->kind == EVENT_WAIVED) return mark_waiver(f, &a->void_papers, e);
    POOL_EACH(struck, a->void_papers) {
        const loan_event_set steps =
            (struck->is_of_appeal ? ON(FINAL_SERVED) : ON(DECIDED) | ON(DECISION_SERVED)) |
            (struck->is_settlement ? ON(SETTLEMENT_SERVED) : 0);
        char text[256];
        if (!loan_event_kind_is_in(e, steps | ON(EFFECTIVE))) continue;
        (void)snprintf(text, sizeof text, "法院于%s撤销该裁判的登记，本行此前登记的%s不再计算。",
                       date_in_chinese(struck->struck_on).text,
                       e->kind == EVENT_DECIDED     ? "判决日"
                       : e->kind == EVENT_EFFECTIVE ? "生效日"
                                                    : "送达日");
        if (!rests_on(struck, e->on, time_of_entry_ms(f, e))) continue;
        if (reported_appeal_overrules(h, a, e, struck->struck_on, text)) e->kind = EVENT_UNKNOWN;
        break;
    }
}

void void_entries_mark_events(const struct loan_facts *f, const struct reported_appeals *appeals,
                              struct loan_history *h)
{
    POOL_EACH(a, *appeals)
        POOL_EACH(e, h->events)
            if (e->record != NULL && bytes_equal_c_string(e->suit, a->suit)) mark_event(f, a, e, h);
}

/* The digest also finds a part that was accepted before the bank heard of the strike. */
static bool is_void_part(const struct void_papers *papers, const struct judgment_entry *e)
{
    POOL_EACH(struck, *papers)
        if ((struck->is_settlement
                 ? e->part->document_kind == DECIDED_BY_SETTLEMENT
                 : struck->is_of_appeal == (e->instance == DECIDED_IN_SECOND_INSTANCE)) &&
            rests_on(struck, e->on, time_to_ms(e->entered.at)))
            return true;
    return papers->part_digests.n > 0 &&
           identifier_list_contains(papers->part_digests, bytes_str(e->court_file_digest));
}

/* Older releases had an upheld judgment's orders typed again, so a result that is only read from
 * their text contradicts nothing. */
static bool changes_upheld_orders(const struct loan_history *h, const struct suit_in_history *suit,
                                  const struct judgment_entry *e)
{
    return suit->course.appeal_result == RESULT_UPHELD &&
           e->instance == DECIDED_IN_SECOND_INSTANCE && e->court_file_digest[0] == 0 &&
           e->ground != GROUND_UPHELD &&
           (suit->course.is_result_asked ||
            suit_last_event_of_kinds(h, suit->reference, ON(APPEAL_DECIDED)) != NULL);
}

void void_entries_mark_parts(const struct reported_appeals *appeals, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        struct void_papers papers = {0};
        POOL_EACH(a, *appeals)
            if (strcmp(a->suit, suit->reference) == 0) papers = a->void_papers;
        if (papers.n == 0 && suit->course.appeal_result == RESULT_ABSENT) continue;
        POOL_EACH(e, suit->entries) {
            e->is_void = judgment_entry_is_in_force(e, ENTRY_IS_OPERATIVE_PART) &&
                         (is_void_part(&papers, e) || changes_upheld_orders(h, suit, e));
            e->is_in_force &= !e->is_void;
        }
    }
}
