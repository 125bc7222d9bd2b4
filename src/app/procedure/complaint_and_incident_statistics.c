#include "app/procedure/complaint_and_incident_statistics.h"

#include <stdlib.h>

#include "app/procedure/compliance_case.h"
#include "host/host.h"
#include "host/json_ref.h"

struct business_suspension_change {
    /* stop_count_delta is 1 if an incident suspends the bank's new business at time at_s, and -1 if
     * that suspension ends then. */
    int64_t at_s, stop_count_delta;
};
struct compliance_statistics_scan {
    const struct bank                    *bank;
    struct db                            *db;
    int64_t                               from_s, to_s;
    json_t                               *complainants, *persons_answered, *persons_paid;
    struct buf                           *stops_and_resumptions;
    struct complaint_and_incident_totals *out;
};

static bool is_in_reporting_period(const struct compliance_statistics_scan *c, int64_t at_s)
{
    return at_s >= c->from_s && at_s < c->to_s;
}

static enum gz_err collect_business_suspensions(const struct compliance_case *f, struct buf *out)
{
    struct procedure p = {.kind = f->row.kind};
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        const bool                   was_stopped = p.suspended_s != 0;
        (void)procedure_apply_event(&p, &e);
        const struct business_suspension_change change = {e.by.at.s,
                                                          (p.suspended_s != 0) - was_stopped};
        if (change.stop_count_delta != 0)
            TRY(buf_add(out, (struct bytes){(const uint8_t *)&change, sizeof change}));
    }
    return GZ_OK;
}

/* The answer to a complaint counts in the period in which it is given. If it counted in the period
 * of the complaint, a late answer would come after that month's report and appear in none. */
static void add_complaint_to_statistics(const struct compliance_statistics_scan *c,
                                        const struct compliance_case            *f)
{
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        if (!is_in_reporting_period(c, e.by.at.s)) continue;
        if (e.kind == GRIEVANCE_RECEIVE) {
            c->out->grievances++;
            json_object_set_new(c->complainants, f->row.person, json_true());
        } else if (e.kind == GRIEVANCE_ANSWER) {
            c->out->answered++;
            c->out->answered_in_time += !f->state_machine.grievance.is_late;
            json_object_set_new(c->persons_answered, f->row.person, json_true());
        }
    }
}

static enum gz_err add_case_to_statistics(void *ctx, const struct procedure_row *row)
{
    struct compliance_statistics_scan                 *c = ctx;
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    const struct procedure                            *p = &f.state_machine;
    TRY(compliance_case_load(c->bank, c->db, &f));
    if (p->kind == PROCEDURE_GRIEVANCE) add_complaint_to_statistics(c, &f);
    if (p->kind == PROCEDURE_COMPENSATION && p->state == COMPENSATION_PAID &&
        is_in_reporting_period(c, p->last_event_at.s)) {
        c->out->paid_fen += p->compensation.amount_fen;
        json_object_set_new(c->persons_paid, row->person, json_true());
    }
    if (p->kind == PROCEDURE_INCIDENT && is_in_reporting_period(c, p->incident.discovered_s))
        c->out->incidents += incident_severity_grade(&p->incident) < INCIDENT_LOWEST_GRADE;
    return collect_business_suspensions(&f, c->stops_and_resumptions);
}

static int compare_suspension_changes_by_time(const void *a, const void *b)
{
    const struct business_suspension_change *x = a, *y = b;
    return (x->at_s > y->at_s) - (x->at_s < y->at_s);
}

/* Sums the time for which incidents suspended the bank's new business. Overlapping suspensions
 * count once. */
static int64_t sum_business_suspension_seconds(const struct compliance_statistics_scan *c)
{
    struct business_suspension_change *changes = (void *)c->stops_and_resumptions->p;
    const size_t                       n = c->stops_and_resumptions->n / sizeof *changes;
    int64_t                            sum = 0, stops = 0;
    if (n > 0) qsort(changes, n, sizeof *changes, compare_suspension_changes_by_time);
    for (size_t i = 0; i < n; i++) {
        const int64_t next = i + 1 < n ? changes[i + 1].at_s : clock_now().s;
        const int64_t from = changes[i].at_s > c->from_s ? changes[i].at_s : c->from_s;
        const int64_t to = next < c->to_s ? next : c->to_s;
        stops += changes[i].stop_count_delta;
        if (stops > 0 && to > from) sum += to - from;
    }
    return sum;
}

enum gz_err compliance_statistics_compute(const struct bank *bank, struct db *db, struct time from,
                                          struct time to, struct complaint_and_incident_totals *out)
{
    DEFER(json_unref) json_t         *complainants = json_object(), *paid = json_object();
    DEFER(json_unref) json_t         *answered = json_object();
    DEFER(buf_fini) struct buf        changes = {0};
    struct compliance_statistics_scan c = {bank,     db,   from.s,   to.s, complainants,
                                           answered, paid, &changes, out};
    *out = (struct complaint_and_incident_totals){0};
    for (enum procedure_kind kind = 0; kind < PROCEDURE_KINDS; kind++)
        TRY(compliance_case_rows_visit(db, kind, from.s, add_case_to_statistics, &c));
    out->complainants = (int64_t)json_object_size(complainants);
    out->persons_answered = (int64_t)json_object_size(answered);
    out->persons_paid = (int64_t)json_object_size(paid);
    out->business_stopped_s = sum_business_suspension_seconds(&c);
    return GZ_OK;
}
