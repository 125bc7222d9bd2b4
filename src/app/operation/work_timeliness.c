#include "app/operation/work_timeliness.h"

#include "app/procedure/incident_warnings.h"
#include "store/people/data_request_row.h"

enum { YEAR_S = 366 * 24 * 3600 };

struct work_tally {
    struct time             now;
    struct work_timeliness *out;
};
struct work_item {
    bool    is_open, is_late;
    int64_t ended_s, done_s;
};

static bool still_counts(const struct work_tally *t, struct work_item item)
{
    return item.is_open || item.ended_s >= t->now.s - YEAR_S;
}

static void count_item(const struct work_tally *t, struct work_item item)
{
    if (item.done_s > t->out->last_done_at.s) t->out->last_done_at.s = item.done_s;
    if (!item.is_late || !still_counts(t, item)) return;
    if (item.is_open) t->out->late_open++;
    else t->out->late_ended++;
}

/* A report that is due "at once" would always be late, so it gets the ordinary period here. */
static bool has_overdue_report(struct procedure p, int64_t at_s)
{
    struct due_incident_report due[INCIDENT_REPORTS];
    for (size_t i = 0; i < INCIDENT_REPORTS; i++) p.incident.reports[i].is_urgent = false;
    return incident_list_due_reports(&p, due) > 0 && due[0].due_s < at_s;
}

/* An extension does not move the day that the bank has promised for its answer to a complaint. */
static bool is_overdue(const struct procedure *p, int64_t at_s)
{
    const int64_t day = procedure_day_of(at_s);
    if (p->state == PROCEDURE_NEW) return false;
    if (p->kind == PROCEDURE_INCIDENT) return has_overdue_report(*p, at_s);
    if (p->kind == PROCEDURE_GRIEVANCE && p->state != GRIEVANCE_REVIEW)
        return grievance_is_late(p, day);
    const int64_t due = procedure_next_deadline_day(p);
    return due != 0 && due < day;
}

/* A customer who could not be reached has had no answer. */
static int64_t when_done(const struct procedure *p, const struct procedure_event *e, int64_t before)
{
    if (p->kind == PROCEDURE_GRIEVANCE)
        return e->kind == GRIEVANCE_ANSWER && e->method != REPLIED_IN_VAIN ? e->by.at.s : before;
    if (p->kind == PROCEDURE_INCIDENT) return e->kind == INCIDENT_CLOSE ? e->by.at.s : before;
    if (e->kind == COMPENSATION_BOUNCE) return 0;
    return e->kind == COMPENSATION_PAY || e->kind == FUND_FILL ? e->by.at.s : before;
}

static void count_untold_customers(const struct compliance_case *f, struct work_timeliness *out)
{
    if (f->row.kind != PROCEDURE_INCIDENT || f->state_machine.state != INCIDENT_CLOSED) return;
    const struct incident_warnings w = incident_warnings_of(f);
    if (!w.leaves_customers_untold || w.persons_told > 0) return;
    if (w.untold_reason[0] == 0) out->closed_untold++;
    else out->untold_with_reason++;
}

/* New material restarts a complaint's legal period, and a bounce that of a payment. The customer
 * has waited all the same, so he is also held against the state in which he began to wait. */
static bool customer_waits(const struct procedure *p)
{
    if (p->kind == PROCEDURE_GRIEVANCE) return p->state < GRIEVANCE_ANSWERED;
    return p->kind == PROCEDURE_COMPENSATION && p->state == COMPENSATION_APPROVED;
}

static bool is_late_at(const struct procedure *p, const struct procedure *first_wait, int64_t at_s)
{
    return is_overdue(p, at_s) || (customer_waits(p) && is_overdue(first_wait, at_s));
}

/* A step replaces the deadline that it meets or misses, so each is judged before it is applied. */
static enum gz_err count_case(void *tally, const struct compliance_case *f)
{
    const struct work_tally *t = tally;
    struct procedure         p = {.kind = f->row.kind}, first_wait = p;
    struct work_item item = {f->row.ended_s == PROCEDURE_NOT_ENDED, .ended_s = f->row.ended_s};
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        item.is_late |= is_late_at(&p, &first_wait, e.by.at.s);
        item.done_s = when_done(&p, &e, item.done_s);
        (void)procedure_apply_event(&p, &e);
        if (first_wait.state == PROCEDURE_NEW && customer_waits(&p)) first_wait = p;
    }
    item.is_late |= is_late_at(&p, &first_wait, t->now.s);
    count_item(t, item);
    if (still_counts(t, item)) count_untold_customers(f, t->out);
    return GZ_OK;
}

static enum gz_err count_data_requests(struct db *db, const struct work_tally *t)
{
    DEFER(personal_data_request_rows_fini) struct personal_data_request_rows rows = {0};
    TRY(personal_data_requests_read(db, REQUESTS_ANSWERED_SINCE, 0, &rows));
    POOL_EACH(r, rows) {
        const bool                                is_open = r->answered_s == DATA_REQUEST_OPEN;
        const struct personal_data_request_status asked = {
            .request_type = r->type,
            .asked_on = date_in_beijing((struct time){.s = r->requested_s})};
        const bool is_late = date_to_days(personal_data_request_deadline(&asked)) <
                             procedure_day_of(is_open ? t->now.s : r->answered_s);
        /* An answer shows nothing about consents, so it proves nothing here. */
        count_item(t, (struct work_item){is_open, is_late, .ended_s = r->answered_s});
    }
    return GZ_OK;
}

enum gz_err work_timeliness_read(const struct bank *bank, struct db *db, enum work_list list,
                                 struct time now, struct work_timeliness *out)
{
    static const enum procedure_kind kinds[] = {[WORK_COMPLAINTS] = PROCEDURE_GRIEVANCE,
                                                [WORK_CLAIMS] = PROCEDURE_COMPENSATION,
                                                [WORK_INCIDENTS] = PROCEDURE_INCIDENT};
    struct work_tally                t = {now, out};
    assert(list != WORK_NONE);
    *out = (struct work_timeliness){0};
    if (list == WORK_DATA_REQUESTS) return count_data_requests(db, &t);
    return compliance_cases_visit(
        &(struct compliance_case_search){bank, db, kinds[list], NULL, count_case, &t});
}
