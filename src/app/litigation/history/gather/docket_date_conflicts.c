#include "app/litigation/history/gather/docket_date_conflicts.h"

#include <stdio.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/suit_field_schema.h"
#include "litigation/working_day_calendar.h"

#define ON_NEW_TRIAL (ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED) | ON(RETRIAL_ASKED))

/* The procedural steps for which the date that staff entered is compared with the court's. A step
 * can happen again, for example after a remand. Two events of the same kind are separate
 * occurrences if an event in `restarting_events` lies between their dates. */
static const struct procedural_step_comparison_rule {
    enum loan_event_kind kind;
    const char          *date_label;
    loan_event_set       restarting_events;
} governed_steps[] = {
    {EVENT_DECIDED, "判决日", ON_NEW_TRIAL | ON(APPEALED)},
    {EVENT_SERVED, "起诉状送达日", ON_SUIT_ENDS | ON(DROPPED) | ON(FINAL_SERVED)},
    {EVENT_JURISDICTION_RULED, "管辖裁定送达日", ON(JURISDICTION_OBJECTION) | ON(APPEALED)},
    {EVENT_DECISION_SERVED, "判决书送达日", ON_NEW_TRIAL | ON(DECIDED)},
    {EVENT_SETTLEMENT_SERVED, "调解书签收日", 0},
    {EVENT_APPEAL_SERVED, "上诉状送达日", ON(APPEALED)},
    {EVENT_FINAL_SERVED, "二审判决书送达日", ON(DECIDED)},
    {EVENT_EFFECTIVE, "生效日", 0},
    {EVENT_ENFORCEMENT_ENDED, "执行完毕日", ON(ENFORCEMENT)},
};
static const struct procedural_step_comparison_rule *const step_of_decision = &governed_steps[0];

/* The working state for comparing the dates of one manual entry with the court's docket. */
struct manual_vs_court_date_comparison {
    struct loan_history    *history;
    struct suit_in_history *suit;
    const char             *entry_record_id;
    /* One sentence per date that staff and court disagree on */
    struct buf              differences;
};

static void manual_vs_court_date_comparison_fini(struct manual_vs_court_date_comparison *x)
{
    wiped_buf_fini(&x->differences);
}

/* Returns true if a reviewer has preferred the staff's entry to this value reported by the court.
 * The reviewer's choice lapses if the court changes the value. */
static bool reviewer_prefers_staff_entry(const struct manual_vs_court_date_comparison *x,
                                         struct iso_date_text                          court_value)
{
    POOL_EACH(chosen, x->history->built->date_overrides)
        if (strcmp(chosen->entry_record, x->entry_record_id) == 0 && court_value.text[0] != 0 &&
            spaced_list_contains_word(bytes_str(chosen->overruled_court_dates),
                                      bytes_str(court_value.text)))
            return true;
    return false;
}

/* Flags a staff entry for a reviewer if its dates differ from the court's. `reported` is the
 * court's date for the same procedural step; year 0 if there is none. */
static void flag_date_conflict_for_review(const struct manual_vs_court_date_comparison *x,
                                          struct date entered, struct date reported)
{
    char court_dates[2 * DATE_TEXT_SIZE];
    if (x->differences.n == 0) return;
    (void)snprintf(court_dates, sizeof court_dates, "%s %s",
                   reported.year == 0 ? "-" : iso_date_text_of(reported).text,
                   x->suit->court_payment_period.comparison_text.text[0] == 0
                       ? "-"
                       : x->suit->court_payment_period.comparison_text.text);
    const bool is_later = days_since_1970_or_zero(reported) > days_since_1970_or_zero(entered);
    discrepancy_add_to_history(
        x->history,
        (struct discrepancy_to_verify){
            CHECK_DATE_CONFLICT, x->suit->reference, x->entry_record_id,
            .since = is_later ? reported : entered,
            .court_dates = pool_copy_string(&x->history->pool, bytes_str(court_dates))},
        buf_bytes(&x->differences));
}

/* --- finding the court's event that corresponds to a manual entry ----------------------------- */

static bool is_day_between_events(struct date day, const struct loan_event *a,
                                  const struct loan_event *b)
{
    return (days_since_1970_or_zero(day) > loan_event_days_since_1970(a)) !=
           (days_since_1970_or_zero(day) > loan_event_days_since_1970(b));
}

/* Returns true if the event `e` makes a procedural step, such as service of documents, necessary
 * again. Two different dates for that step, one before and one after `e`, are then no conflict. */
static bool does_event_restart_procedural_step(const struct loan_event_list *original_events,
                                               const struct loan_event *e, struct bytes party)
{
    if (e->kind == EVENT_DROPPED) return bytes_eq(e->party, party);
    if (e->kind != EVENT_DECIDED) return true;
    POOL_EACH(appeal, *original_events)
        if (appeal->kind == EVENT_APPEALED && bytes_eq(appeal->suit, e->suit) &&
            loan_event_days_since_1970(appeal) < loan_event_days_since_1970(e))
            return true;
    return false;
}

static bool is_same_procedural_step(const struct loan_event_list                 *original_events,
                                    const struct suit_in_history                 *suit,
                                    const struct procedural_step_comparison_rule *step,
                                    const struct loan_event *a, const struct loan_event *b)
{
    if (a->kind != b->kind || !bytes_eq(a->suit, b->suit) || !bytes_eq(a->party, b->party) ||
        a->choice != b->choice)
        return false;
    POOL_EACH(e, *original_events)
        if (loan_event_kind_is_in(e, step->restarting_events) && bytes_eq(e->suit, a->suit) &&
            is_day_between_events(e->on, a, b) &&
            does_event_restart_procedural_step(original_events, e, a->party))
            return false;
    POOL_EACH(failed, suit->course.unserved)
        if (a->party.n > 0 && bytes_equal_c_string(a->party, failed->party_id) &&
            is_day_between_events(failed->since, a, b))
            return false;
    return step->restarting_events == 0 ||
           !is_day_between_events(suit->course.appeal_decided_on, a, b);
}

static bool is_reported_by_court(const struct loan_event *e)
{
    return e->record == NULL && !e->is_assumed;
}

/* Returns the event that the court has reported for the same procedural step as `staff_event`, or
 * NULL. If there are several, one on the same day is preferred. Otherwise the earliest is chosen
 * for EVENT_EFFECTIVE, and the latest for other kinds. */
static const struct loan_event *find_court_event_for_step(
    const struct loan_event_list *original_events, const struct suit_in_history *suit,
    const struct procedural_step_comparison_rule *step, const struct loan_event *staff_event)
{
    const struct loan_event *found = NULL;
    POOL_EACH(e, *original_events) {
        if (!is_reported_by_court(e) ||
            !is_same_procedural_step(original_events, suit, step, e, staff_event))
            continue;
        if (loan_event_days_since_1970(e) == loan_event_days_since_1970(staff_event)) return e;
        const bool is_earlier = loan_event_days_since_1970(e) < loan_event_days_since_1970(found);
        if (found == NULL || is_earlier == (e->kind == EVENT_EFFECTIVE)) found = e;
    }
    return found;
}

/* --- comparing the time allowed for payment --------------------------------------------------- */

static struct date payment_deadline(struct date effective_on, int days_to_pay)
{
    return days_to_pay == 0 ? effective_on
                            : first_working_day_on_or_after(
                                  date_of_days(days_since_1970_or_zero(effective_on) + days_to_pay))
                                  .date;
}

/* Returns the time allowed for payment, as the court has reported it. The docket states a number of
 * days only for a judgment of the first instance. */
static struct court_payment_period find_court_payment_period(const struct loan_history    *h,
                                                             const struct suit_in_history *suit)
{
    const struct loan_event *decided = suit_last_event_of_kinds(h, suit->reference, ON(DECIDED));
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    struct court_payment_period        t = {0};
    if (decided != NULL)
        decided = find_court_event_for_step(&h->events, suit, step_of_decision, decided);
    if (decided != NULL && j.document_kind == DECIDED_BY_JUDGMENT &&
        (!j.is_decided_on_appeal || j.appeal_result == RESULT_UPHELD))
        t = (struct court_payment_period){decided->has_number, .days = decided->number};
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_EFFECTIVE || !is_reported_by_court(e) ||
            !bytes_equal_c_string(e->suit, suit->reference) ||
            (t.effective_on.year != 0 &&
             loan_event_days_since_1970(e) >= days_since_1970_or_zero(t.effective_on)))
            continue;
        t.effective_on = e->on;
        t.pay_by = e->until;
    }
    t.comparison_text = iso_date_text_of(t.pay_by);
    if (t.has_days && (t.pay_by.year == 0 ||
                       days_since_1970_or_zero(t.pay_by) ==
                           days_since_1970_or_zero(payment_deadline(t.effective_on, t.days))))
        (void)snprintf(t.comparison_text.text, sizeof t.comparison_text.text, "%hd", (short)t.days);
    return t;
}

/* Discards the payment period and deadline that the court reported for a judgment, after a reviewer
 * has found them wrong. */
static void discard_days_to_pay_reported_by_court(const struct manual_vs_court_date_comparison *x)
{
    x->suit->court_payment_period = (struct court_payment_period){0};
    POOL_EACH(e, x->history->events)
        if (e->kind == EVENT_EFFECTIVE && is_reported_by_court(e) &&
            bytes_equal_c_string(e->suit, x->suit->reference))
            e->until = (struct date){0};
}

/* Compares the days allowed for payment that staff have entered with the court's. Sets
 * *entered_days_apply to whether the entered days apply, and describes the difference if they do
 * not. */
static enum gz_err compare_days_to_pay(struct manual_vs_court_date_comparison *x, int entered_days,
                                       bool *entered_days_apply)
{
    const struct court_payment_period t = x->suit->court_payment_period;
    const bool                        has_last_day = t.pay_by.year != 0;
    *entered_days_apply =
        (!t.has_days && !has_last_day) || (t.has_days && t.days == entered_days) ||
        (has_last_day && days_since_1970_or_zero(payment_deadline(t.effective_on, entered_days)) ==
                             days_since_1970_or_zero(t.pay_by));
    if (*entered_days_apply) return GZ_OK;
    *entered_days_apply = reviewer_prefers_staff_entry(x, t.comparison_text);
    if (*entered_days_apply) {
        discard_days_to_pay_reported_by_court(x);
        return GZ_OK;
    }
    if (!has_last_day)
        return buf_addf(&x->differences, "履行天数：法院登记为 %d 日，本行登记为 %d 日。", t.days,
                        entered_days);
    return buf_addf(&x->differences, "付款期限：法院登记为%s，本行登记的履行天数为 %d 日，即至%s。",
                    date_in_chinese(t.pay_by).text, entered_days,
                    date_in_chinese(payment_deadline(t.effective_on, entered_days)).text);
}

static enum gz_err describe_date_conflict(struct manual_vs_court_date_comparison *x,
                                          const char *date_label, struct date reported,
                                          struct date entered)
{
    return buf_addf(&x->differences, "%s：法院登记为%s，本行登记为%s。", date_label,
                    date_in_chinese(reported).text, date_in_chinese(entered).text);
}

/* Compares the payment deadline that staff have entered with the court's. If the entered deadline
 * prevails, it is copied into `court_event`, the court's event in the loan's history. */
static enum gz_err compare_payment_deadline(struct manual_vs_court_date_comparison *x,
                                            struct date entered, struct loan_event *court_event)
{
    const struct court_payment_period t = x->suit->court_payment_period;
    const struct date                 reported =
        t.pay_by.year == 0 && t.has_days ? payment_deadline(t.effective_on, t.days) : t.pay_by;
    if (reviewer_prefers_staff_entry(x, t.comparison_text)) {
        x->suit->court_payment_period = (struct court_payment_period){0};
        court_event->until = entered;
    } else if (reported.year == 0) {
        if (court_event->until.year == 0 &&
            days_since_1970_or_zero(entered) >= loan_event_days_since_1970(court_event))
            court_event->until = entered;
    } else if (days_since_1970_or_zero(reported) != days_since_1970_or_zero(entered)) {
        return describe_date_conflict(x, "付款期限", reported, entered);
    }
    return GZ_OK;
}

/* --- resolving date conflicts between one manual entry and the court's docket ----------------- */

static enum gz_err reconcile_entered_and_court_date(
    struct manual_vs_court_date_comparison *x, const struct loan_event_list *original_events,
    const struct procedural_step_comparison_rule *step, const struct loan_event *entered,
    const struct loan_event *reported)
{
    const char *party = loan_event_text_as_c_string(entered->party);
    if (loan_event_days_since_1970(entered) == loan_event_days_since_1970(reported)) return GZ_OK;
    if (reviewer_prefers_staff_entry(x, iso_date_text_of(reported->on))) {
        POOL_EACH(e, *original_events)
            if (is_reported_by_court(e) &&
                is_same_procedural_step(original_events, x->suit, step, e, entered))
                x->history->events.all[e - original_events->all].on = entered->on;
        if (step->kind == EVENT_EFFECTIVE && x->suit->court_payment_period.effective_on.year != 0)
            x->suit->court_payment_period.effective_on = entered->on;
        return GZ_OK;
    }
    if (party[0] != 0)
        TRY(buf_add_all(&x->differences,
                        strcmp(party, EVENT_BANK) == 0
                            ? "本行"
                            : loan_history_party_by_key(x->history, party)->label,
                        "的"));
    return describe_date_conflict(x, step->date_label, reported->on, entered->on);
}

static bool is_entered_decision_the_newest(const struct manual_vs_court_date_comparison *x,
                                           const struct loan_event_list *original_events,
                                           const struct loan_event      *entered)
{
    POOL_EACH(e, *original_events)
        if (e->kind == EVENT_DECIDED && bytes_eq(e->suit, entered->suit) &&
            loan_event_days_since_1970(e) > loan_event_days_since_1970(entered) &&
            !is_same_procedural_step(original_events, x->suit, step_of_decision, e, entered))
            return false;
    return !suit_summarise_decision(x->history, x->suit->reference).is_decided_on_appeal;
}

/* Resolves conflicting dates between an event that staff entered and the same event in the court's
 * docket. Only the court's event is kept, updated with any entered values that take precedence.
 * `original_events` holds the events before any such change. */
static enum gz_err resolve_entry_date_conflicts(struct loan_history          *h,
                                                const struct loan_event_list *original_events,
                                                const struct procedural_step_comparison_rule *step,
                                                const struct loan_event *entered)
{
    DEFER(manual_vs_court_date_comparison_fini) struct manual_vs_court_date_comparison x = {
        h, loan_history_get_or_add_suit(h, loan_event_text_as_c_string(entered->suit)),
        .entry_record_id = entered->record};
    if (x.suit == NULL) return GZ_MEMORY;
    const struct loan_event *reported =
        find_court_event_for_step(original_events, x.suit, step, entered);
    bool do_days_count = false;
    if (entered->has_number && is_entered_decision_the_newest(&x, original_events, entered))
        TRY(compare_days_to_pay(&x, entered->number, &do_days_count));
    if (reported != NULL) {
        struct loan_event *kept = &h->events.all[reported - original_events->all];
        TRY(reconcile_entered_and_court_date(&x, original_events, step, entered, reported));
        if (entered->until.year != 0) TRY(compare_payment_deadline(&x, entered->until, kept));
        if (do_days_count || (entered->has_number && !kept->has_number)) {
            kept->has_number = true;
            kept->number = entered->number;
        }
        h->events.all[entered - original_events->all].kind = EVENT_UNKNOWN;
    }
    flag_date_conflict_for_review(&x, entered->on, loan_event_date(reported));
    return GZ_OK;
}

/* --- resolving date conflicts between all manual entries and the court's docket --------------- */

static enum gz_err resolve_all_date_conflicts(struct loan_history *h)
{
    DEFER(loan_event_list_fini) struct loan_event_list original_events = {0};
    POOL_EACH(e, h->events) POOL_APPEND(&original_events.pool, original_events, e);
    TRY(pool_check_for_failed_allocation(&original_events.pool));
    for (size_t i = 0; i < COUNT_OF(governed_steps); i++)
        POOL_EACH(e, original_events)
            if (e->kind == governed_steps[i].kind && e->record != NULL &&
                (e->choice == CHOICE_NONE || e->choice == ENFORCEMENT_END_PAID))
                TRY(resolve_entry_date_conflicts(h, &original_events, &governed_steps[i], e));
    size_t kept = 0;
    POOL_EACH(e, h->events)
        if (e->kind != EVENT_UNKNOWN) h->events.all[kept++] = *e;
    h->events.n = kept;
    return GZ_OK;
}

enum gz_err date_conflicts_resolve(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) suit->court_payment_period = find_court_payment_period(h, suit);
    POOL_EACH(e, h->events)
        if (e->record != NULL) return resolve_all_date_conflicts(h);
    return GZ_OK;
}

enum gz_err date_conflicts_resolve_days_to_pay(struct loan_history *h, struct suit_in_history *suit,
                                               const struct judgment_entry *entry)
{
    DEFER(manual_vs_court_date_comparison_fini) struct manual_vs_court_date_comparison x = {
        h, suit, .entry_record_id = entry->record};
    bool counts = true;
    if (entry->part->days_to_pay >= 0)
        TRY(compare_days_to_pay(&x, entry->part->days_to_pay, &counts));
    suit->are_days_overruled = !counts;
    flag_date_conflict_for_review(&x, entry->on, (struct date){0});
    return GZ_OK;
}
