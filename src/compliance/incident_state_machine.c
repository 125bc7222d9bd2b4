#include "compliance/procedure.h"

enum {
    UNCLOSED = STEP_BIT(INCIDENT_ONGOING) | STEP_BIT(INCIDENT_OVER),
    LEADERS = STEP_BIT(ROLE_OPERATOR) | STEP_BIT(ROLE_CHIEF),
};
static const struct state_machine_event_rule incident_rows[] = {
    [INCIDENT_OPEN] = {"open", STEP_BIT(PROCEDURE_NEW), ROLES_OF_STAFF | STEP_BIT(ROLE_TIMER)},
    [INCIDENT_REPORT] = {"report", UNCLOSED, LEADERS},
    [INCIDENT_REACHED] = {"reached", UNCLOSED, ROLES_OF_STAFF},
    [INCIDENT_UPDATE] = {"update", UNCLOSED, LEADERS},
    [INCIDENT_WARN] = {"warn", UNCLOSED, LEADERS},
    [INCIDENT_STOP_NEW] = {"stop_new", STEP_BIT(INCIDENT_ONGOING), LEADERS},
    [INCIDENT_RESUME_NEW] = {"resume_new", UNCLOSED, LEADERS},
    [INCIDENT_RECOVER] = {"recover", STEP_BIT(INCIDENT_ONGOING), STEP_BIT(ROLE_OPERATOR)},
    [INCIDENT_RELAPSE] = {"relapse", STEP_BIT(INCIDENT_OVER), STEP_BIT(ROLE_OPERATOR)},
    [INCIDENT_CLOSE] = {"close", STEP_BIT(INCIDENT_OVER), STEP_BIT(ROLE_CHIEF)},
    {0}};

const struct incident_fact_definition incident_facts[INCIDENT_FACTS] = {
#define FACT(name, key, label, is_flag, is_data, ...) {key, label, is_flag, is_data, {__VA_ARGS__}},
#include "../../data/operation/incident-facts.tbl"
#undef FACT
};

static const struct incident_report_rule {
    unsigned authority, kind;
    int      period_length;
    enum { IN_HOURS, IN_DAYS, IN_WORKING_DAYS } unit;
    unsigned grade;
    bool     required_if_publicised, required_if_data_affected;
} report_rules[INCIDENT_REPORTS] = {
#define REPORT(rule, kind, n, unit, ...)                                                           \
    {REPORT_TO_##rule, REPORT_IS_##kind, n, IN_##unit, __VA_ARGS__},
#include "../../data/operation/incident-reports.tbl"
#undef REPORT
};

unsigned incident_severity_grade(const struct incident_facts_and_reports *x)
{
    for (unsigned grade = 1; grade < INCIDENT_LOWEST_GRADE; grade++) {
        if (x->facts[INCIDENT_FACT_ORDERED] == grade) return grade;
        for (size_t i = 0; i < INCIDENT_FACTS; i++) {
            const int64_t from = incident_facts[i].grade_thresholds[grade - 1];
            if (from > 0 && x->facts[i] >= from) return grade;
        }
    }
    return INCIDENT_LOWEST_GRADE;
}

bool incident_affects_data(const struct incident_facts_and_reports *x)
{
    for (size_t i = 0; i < INCIDENT_FACTS; i++)
        if (incident_facts[i].concerns_data && x->facts[i] > 0) return true;
    return false;
}

/* Returns the deadline of one mandatory incident report in Unix seconds, or 0 if that report is not
 * due. */
static int64_t incident_report_deadline(const struct procedure *p, size_t report_index)
{
    const struct incident_report_rule       *r = &report_rules[report_index];
    const struct incident_facts_and_reports *x = &p->incident;
    const int64_t                            from_s = x->reports[report_index].from_s;
    if (from_s == 0 || x->reports[report_index].is_sent) return 0;
    if (r->kind == REPORT_IS_PROGRESS && p->state != INCIDENT_ONGOING) return 0;
    if (r->unit == IN_HOURS)
        return from_s + (x->reports[report_index].is_urgent ? 0 : r->period_length * 3600);
    if (p->state != INCIDENT_OVER) return 0;
    int64_t day =
        procedure_day_of(from_s) > x->recovered_on ? procedure_day_of(from_s) : x->recovered_on;
    day = r->unit == IN_DAYS ? day + r->period_length
                             : day_number_after_working_days(day, r->period_length);
    return beijing_midnight(date_of_days(day + 1)).s - 1;
}

size_t incident_list_due_reports(const struct procedure *p, struct due_incident_report *out)
{
    size_t n = 0;
    for (size_t i = 0; i < INCIDENT_REPORTS; i++) {
        const struct incident_report_rule *r = &report_rules[i];
        const int64_t                      due_s = incident_report_deadline(p, i);
        if (due_s == 0) continue;
        size_t at = n++;
        for (; at > 0 && out[at - 1].due_s > due_s; at--) out[at] = out[at - 1];
        out[at] = (struct due_incident_report){r->authority, r->kind, due_s, r->unit == IN_HOURS};
    }
    return n;
}

static int64_t next_incident_report_due_day(const struct procedure *p)
{
    struct due_incident_report due[INCIDENT_REPORTS];
    return incident_list_due_reports(p, due) == 0 ? 0 : procedure_day_of(due[0].due_s);
}

static bool does_event_submit_incident_report(const struct procedure_event *e, size_t report_index)
{
    return e->kind == INCIDENT_REPORT && report_rules[report_index].authority == e->choice &&
           report_rules[report_index].kind == e->method;
}

static enum event_refusal check_incident_event(const struct procedure       *p,
                                               const struct procedure_event *e)
{
    switch (e->kind) {
    case INCIDENT_OPEN: return e->discovered_s > e->by.at.s ? STEP_DATE : STEP_ACCEPTED;
    case INCIDENT_WARN: return incident_affects_data(&p->incident) ? STEP_ACCEPTED : STEP_STATE;
    case INCIDENT_REPORT:
        for (size_t i = 0; i < INCIDENT_REPORTS; i++)
            if (does_event_submit_incident_report(e, i) && incident_report_deadline(p, i) != 0)
                return STEP_ACCEPTED;
        return STEP_NOT_DUE;
    case INCIDENT_STOP_NEW: return p->suspended_s != 0 ? STEP_ALREADY : STEP_ACCEPTED;
    case INCIDENT_RESUME_NEW:
        if (p->suspended_s == 0) return STEP_ALREADY;
        return bytes_eq(e->by.account, p->incident.suspended_by) ? STEP_SAME_PERSON : STEP_ACCEPTED;
    case INCIDENT_CLOSE:
        if (bytes_eq(e->by.account, p->incident.recovered_by)) return STEP_SAME_PERSON;
        if (next_incident_report_due_day(p) != 0) return STEP_REPORTS;
        return p->suspended_s != 0 ? STEP_STOPPED : STEP_ACCEPTED;
    default: return STEP_ACCEPTED;
    }
}

static void keep_worse_of_each_incident_fact(int64_t *known, const int64_t *reported)
{
    for (size_t i = 0; i < INCIDENT_FACTS; i++) {
        const bool is_worse =
            i == INCIDENT_FACT_ORDERED ? reported[i] < known[i] : reported[i] > known[i];
        if (reported[i] > 0 && (known[i] == 0 || is_worse)) known[i] = reported[i];
    }
}

static void update_incident_facts_and_severity(struct incident_facts_and_reports *x,
                                               const struct procedure_event *e, int64_t at_s,
                                               struct procedure_side_effects *effects)
{
    static const char *const grades[] = {"1", "2", "3", "4", "5"};
    const unsigned           before = incident_severity_grade(x);
    const bool               was_data = incident_affects_data(x);
    keep_worse_of_each_incident_fact(x->facts, e->facts);
    const unsigned grade = incident_severity_grade(x);
    const bool     is_data = incident_affects_data(x),
                   is_publicised = x->facts[INCIDENT_FACT_IN_NEWS] > 0;
    for (size_t i = 0; i < INCIDENT_REPORTS; i++) {
        const struct incident_report_rule *r = &report_rules[i];
        if (grade > r->grade && !(r->required_if_publicised && is_publicised) &&
            !(r->required_if_data_affected && is_data))
            continue;
        const bool is_urgent =
            i == INCIDENT_REPORT_PBC_PROGRESS && e->kind == INCIDENT_UPDATE && grade < before;
        if (x->reports[i].from_s == 0 || is_urgent) x->reports[i].from_s = at_s;
        x->reports[i].is_urgent |= is_urgent;
    }
    if (e->kind == INCIDENT_OPEN || grade < before)
        procedure_add_side_effect(effects, THEN_CALL, grades[grade - 1]);
    if (is_data && !was_data) procedure_add_side_effect(effects, THEN_TELL_AFFECTED, NULL);
}

static void update_sent_status_of_incident_reports(struct incident_facts_and_reports *x,
                                                   const struct procedure_event      *e)
{
    for (size_t i = 0; i < INCIDENT_REPORTS; i++) {
        const unsigned kind = report_rules[i].kind;
        if (x->reports[i].from_s == 0) continue;
        if (kind == REPORT_IS_AFTER && e->kind == INCIDENT_RECOVER) x->reports[i].is_sent = false;
        if (kind != REPORT_IS_PROGRESS) {
            x->reports[i].is_sent |= does_event_submit_incident_report(e, i);
        } else if (does_event_submit_incident_report(e, i) || e->kind == INCIDENT_RELAPSE) {
            x->reports[i].from_s = e->by.at.s;
            x->reports[i].is_urgent = false;
        }
    }
}

static void apply_incident_event(struct procedure *p, const struct procedure_event *e,
                                 struct procedure_side_effects *effects)
{
    struct incident_facts_and_reports *x = &p->incident;
    update_sent_status_of_incident_reports(x, e);
    switch (e->kind) {
    case INCIDENT_OPEN:
        p->state = INCIDENT_ONGOING;
        x->discovered_s = e->discovered_s != 0 ? e->discovered_s : e->by.at.s;
        update_incident_facts_and_severity(x, e, x->discovered_s, effects);
        break;
    case INCIDENT_UPDATE: update_incident_facts_and_severity(x, e, e->by.at.s, effects); break;
    case INCIDENT_STOP_NEW:
        x->suspended_by = e->by.account;
        procedure_add_side_effect(effects, THEN_STOP, NULL);
        break;
    case INCIDENT_RESUME_NEW: procedure_add_side_effect(effects, THEN_RESUME, NULL); break;
    case INCIDENT_RECOVER:
        p->state = INCIDENT_OVER;
        x->recovered_by = e->by.account;
        x->recovered_on = event_beijing_day_number(&e->by);
        break;
    case INCIDENT_RELAPSE: p->state = INCIDENT_ONGOING; break;
    case INCIDENT_CLOSE: p->state = INCIDENT_CLOSED; break;
    default: break;
    }
}

const struct procedure_state_machine incident_machine = {
    incident_rows, check_incident_event, apply_incident_event, next_incident_report_due_day};
