#include "app/litigation/history/debt/plan_status.h"

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/instalment_recoveries.h"
#include "litigation/judged/debt_restart.h"

/* A plan that is signed at court may have been agreed so many days earlier. */
enum { SIGNING_DAYS = 30 };

/* The suit's balances say which outlays are open. What one credits to the decision's instalments
 * pays none of an agreement, so the list ends before such a balance. */
static struct debt_restarts restarts_without_credit(struct debt_restarts restarts)
{
    size_t n = 0;
    while (n < restarts.n && restarts.all[n].credited == 0) n++;
    return (struct debt_restarts){restarts.all, n};
}

struct enforcement_agreement enforcement_agreement_of(const struct loan_history    *h,
                                                      const struct suit_in_history *suit)
{
    struct enforcement_agreement a = {
        .schedule = {.recoveries = suit->judged.recoveries, .targets = suit->judged.targets}};
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_MEASURE && e->choice == MEASURE_AGREEMENT && suit->part != NULL &&
            enforcement_measure_concerns_borrower(h, e) &&
            bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(a.measure))
            a.measure = e;
    if (a.measure == NULL) return a;
    const int32_t day = loan_event_days_since_1970(a.measure);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_AGREEMENT) && date_to_days(e->on) == day)
            a.entry = e;
    if (a.entry != NULL)
        a.schedule.terms = (struct judgment_debt_terms){
            .deducted_until = day - 1,
            .instalments = a.entry->instalments.all,
            .instalments_n = a.entry->instalments.n,
            .restarts = restarts_without_credit(suit->judged.terms.restarts),
            .outlay_changes = suit->judged.terms.outlay_changes};
    struct dated_sums *paid = &a.schedule.recoveries;
    while (paid->n > 0 && paid->all[paid->n - 1].day > date_to_days(h->day)) paid->n--;
    a.standing = judgment_instalment_status(h, &a.schedule, NULL);
    const struct loan_event *end = enforcement_measure_lifting(h, a.measure);
    a.is_lifted = end != NULL && (a.entry == NULL || a.standing.paid_on > date_to_days(end->on));
    return a;
}

bool enforcement_agreement_governs(const struct loan_history          *h,
                                   const struct enforcement_agreement *a)
{
    return a->entry != NULL && bytes_equal_c_string(h->plan.paper_record, a->entry->record);
}

/* A filing that lists no notes claims them all. */
static bool plan_covers_suit(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    if (filed == NULL || filed->notes.n == 0) return h->plan.notes.n > 0;
    POOL_EACH(note, filed->notes)
        if (identifier_list_contains(h->plan.notes, *note)) return true;
    return false;
}

bool enforcement_agreement_is_offer(const struct loan_history    *h,
                                    const struct suit_in_history *suit,
                                    const struct loan_event      *measure)
{
    const struct agreed_repayment_plan *p = &h->plan;
    if (p->paper_record.n > 0 || p->standing.state == INSTALMENT_PLAN_NONE ||
        !plan_covers_suit(h, suit))
        return false;
    if (measure != NULL)
        return p->agreed_day >= date_to_days(measure->on) - SIGNING_DAYS &&
               (p->standing.state != INSTALMENT_PLAN_BREACHED ||
                p->standing.since > date_to_days(measure->on));
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_ENFORCEMENT && bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) <= p->agreed_day)
            return true;
    return false;
}

const struct agreed_repayment_plan *agreed_plan_from_offers(const struct agreed_repayment_plan *p)
{
    static const struct agreed_repayment_plan none;
    return p->paper_record.n == 0 ? p : p->offered != NULL ? p->offered : &none;
}

struct instalment_plan_status judgment_instalment_status(const struct loan_history       *h,
                                                         const struct judged_debt_inputs *judged,
                                                         struct instalment_status *per_instalment)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct dated_sums             paid = instalment_recoveries_list(judged, &pool);
    return instalment_plan_status_on_day(&judged->terms, paid.all, paid.n, h->open_day,
                                         per_instalment);
}

/* Returns the day, counted from 1970, on which the next unpaid instalment that is not yet overdue
 * falls due, or OWED_NEVER if there is none. */
static int32_t next_instalment_due_day(struct instalment_plan_status s, int32_t overdue_cutoff_day)
{
    if (s.state == INSTALMENT_PLAN_RUNNING) return s.first_missed_day;
    return s.next_number != 0 && s.next_instalment.day >= overdue_cutoff_day ? s.next_instalment.day
                                                                             : OWED_NEVER;
}

struct date agreed_plan_next_breach_day(const struct loan_history *h)
{
    int32_t first = next_instalment_due_day(h->plan.standing, h->open_day);
    POOL_EACH(suit, h->suits) {
        if (suit->part == NULL) continue;
        const int32_t day = next_instalment_due_day(
            judgment_instalment_status(h, &suit->judged, NULL), h->open_day);
        if (day < first) first = day;
    }
    return first == OWED_NEVER ? (struct date){0} : date_of_days(first + 1);
}

bool agreed_plan_has_settled_note(const struct agreed_repayment_plan *p, const char *note,
                                  struct date day)
{
    return p->standing.state == INSTALMENT_PLAN_FULFILLED &&
           p->standing.since <= days_since_1970_or_zero(day) &&
           identifier_list_contains(p->notes, bytes_str(note));
}

int64_t agreed_plan_version_number(const struct agreed_repayment_plan *p)
{
    return p->standing.state == INSTALMENT_PLAN_NONE
               ? 0
               : p->offer_number * (INSTALMENT_PLAN_BREACHED + 1) + p->standing.state;
}
