#include "litigation/reported_service.h"

#include "litigation/case_decisions.h"
#include "litigation/loan_event.h"

#define SERVICES (DOCKET_BIT(JURISDICTION_RULED) | DOCKET_BIT(DECISION_SERVED))
#define DECISIONS                                                                                  \
    (DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(WITHDRAWN) |                        \
     DOCKET_BIT(DEEMED_WITHDRAWN))

static bool is_earlier_day(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) < days_since_1970_or_zero(b);
}

static bool is_valid_entry_of_kind(const struct docket_entry *e, docket_code_set code_mask)
{
    return !e->is_struck && !e->is_void && docket_entry_has_code(e, code_mask);
}

static const struct docket_entry *find_newest_ruling_until(const struct docket_entry *stored,
                                                           size_t n, docket_code_set code_mask,
                                                           struct date day)
{
    const struct docket_entry *ruling = NULL;
    for (const struct docket_entry *e = stored; e < stored + n; e++)
        if (is_valid_entry_of_kind(e, code_mask) && !is_earlier_day(day, e->on) &&
            (ruling == NULL || docket_entry_precedes(ruling, e)))
            ruling = e;
    return ruling;
}

/* Returns whether the service is probably that of a judgment which is not reported yet. That is so
 * if the party already had the ruling, no hearing lies ahead, and either the case has been heard
 * since or his days to appeal are over. LAW 民事诉讼法#171 */
static bool may_precede_report_of_judgment(const struct docket_entry *stored, size_t n,
                                           const struct docket_entry *ruling,
                                           const struct docket_entry *service)
{
    enum { RULING_APPEAL_DAYS = 10 };
    struct date received_on = {0}, hearing_on = {0};
    for (const struct docket_entry *e = stored; e < stored + n; e++) {
        if (is_valid_entry_of_kind(e, DOCKET_BIT(HEARING)) && e->occurs_on.year != 0)
            hearing_on = e->occurs_on;
        if (is_valid_entry_of_kind(e, SERVICES) && e->party == service->party &&
            !is_earlier_day(e->on, ruling->on) && docket_entry_precedes(e, service) &&
            (received_on.year == 0 || is_earlier_day(e->on, received_on)))
            received_on = e->on;
    }
    if (received_on.year == 0 || is_earlier_day(service->on, hearing_on)) return false;
    return is_earlier_day(ruling->on, hearing_on) ||
           date_to_days(service->on) > date_to_days(received_on) + RULING_APPEAL_DAYS;
}

/* Returns whether the decision existed at the service. If the ruling on jurisdiction has the same
 * date as both, only the order of the reports tells them apart. */
static bool is_made_before_service(const struct docket_entry *decision,
                                   const struct docket_entry *ruling,
                                   const struct docket_entry *service)
{
    return docket_entry_precedes(decision, service) ||
           (!is_earlier_day(service->on, decision->on) && is_earlier_day(ruling->on, decision->on));
}

/* A party who had the decision before it was corrected can only have got the correcting ruling. */
static bool serves_correcting_ruling(const struct docket_entry *stored, size_t n,
                                     const struct docket_entry *service)
{
    const struct docket_entry *decision = NULL, *correction = NULL;
    for (const struct docket_entry *e = stored; e < stored + n; e++) {
        if (is_earlier_day(service->on, e->on)) continue;
        /* The service of a restart may still be reported after it was struck. */
        if (correction == NULL && e->result == RESULT_RESTARTS &&
            service->code == DOCKET_DECISION_SERVED)
            correction = e;
        if (e->is_struck) continue;
        if (e->code == DOCKET_CORRECTING_RULING) correction = e;
        if ((docket_entry_decides_claim(e) || e->code == DOCKET_DISMISSED) &&
            (decision == NULL || docket_entry_precedes(decision, e)))
            decision = e;
    }
    if (decision == NULL || correction == NULL ||
        (correction->result == RESULT_RESTARTS && !correction->is_struck) ||
        docket_entry_precedes(correction, decision))
        return false;
    for (const struct docket_entry *e = stored; e < stored + n; e++)
        if (!e->is_struck && e->code == service->code && e->party == service->party &&
            !is_earlier_day(e->on, decision->on) && docket_entry_precedes(e, service) &&
            (e->party > 0 || docket_entry_precedes(e, correction)))
            return true;
    return false;
}

/* Whether a ruling of that day has restarted the time to appeal, and the party still lacks it. */
static bool awaits_restart_of_day(const struct docket_entry *stored, size_t n, struct date day,
                                  const struct docket_entry *service)
{
    bool awaits = false;
    for (const struct docket_entry *e = stored; e < stored + n; e++) {
        if (e->is_struck || is_earlier_day(e->on, day)) continue;
        if (e->result == RESULT_RESTARTS && !is_earlier_day(day, e->on)) awaits = true;
        if (e->code == DOCKET_DECISION_SERVED && e->party == service->party) awaits = false;
    }
    return awaits;
}

/* The report says only that it was a ruling, so it is the newest one that existed on that day.
 * One that was entered later on that day does not displace an earlier ruling. */
static enum docket_entry_code code_of_served_ruling(const struct docket_entry *stored, size_t n,
                                                    const struct docket_entry *service)
{
    const struct docket_entry *ruling = find_newest_ruling_until(
        stored, n, DECISIONS | DOCKET_BIT(CORRECTING_RULING) | DOCKET_BIT(APPEAL_DECISION),
        service->on);
    if (ruling == NULL) return service->code;
    if (ruling->result == RESULT_RESTARTS ||
        (ruling->code == DOCKET_CORRECTING_RULING &&
         awaits_restart_of_day(stored, n, ruling->on, service)))
        return DOCKET_DECISION_SERVED;
    for (const struct docket_entry *e = stored; e < stored + n; e++)
        if (!e->is_struck && (e->code == DOCKET_CORRECTING_RULING || e->result == RESULT_RULING) &&
            docket_entry_precedes(e, service) && docket_entry_precedes(service, ruling))
            return service->code;
    if (ruling->code == DOCKET_DISMISSED) return DOCKET_DECISION_SERVED;
    return ruling->result == RESULT_REMANDED || case_decisions_ends_suit(ruling->result)
               ? DOCKET_FINAL_SERVED
               : service->code;
}

enum docket_entry_code reported_service_code(const struct docket_entry *stored, size_t n,
                                             const struct docket_entry *service)
{
    if (service->code == DOCKET_RULING_SERVED && !service->is_entered &&
        service->served_paper[0] == 0)
        return code_of_served_ruling(stored, n, service);
    if (service->is_entered || service->names_paper) return service->code;
    if (docket_entry_has_code(service, DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(FINAL_SERVED)) &&
        serves_correcting_ruling(stored, n, service))
        return DOCKET_RULING_SERVED;
    if (!docket_entry_has_code(service, SERVICES)) return service->code;
    const struct docket_entry *ruling =
        find_newest_ruling_until(stored, n, DOCKET_BIT(JURISDICTION_DECIDED), service->on);
    bool is_decided_later = false, has_other_ruling = false;
    if (ruling == NULL) return service->code;
    for (const struct docket_entry *e = stored; e < stored + n; e++) {
        if (!is_valid_entry_of_kind(e, DECISIONS)) continue;
        const bool existed = is_made_before_service(e, ruling, service);
        if (e->result == RESULT_RULING)
            has_other_ruling |= existed && docket_entry_precedes(ruling, e);
        else if (existed) return DOCKET_DECISION_SERVED;
        else is_decided_later = true;
    }
    const bool is_unclear =
        has_other_ruling ||
        (!is_decided_later && may_precede_report_of_judgment(stored, n, ruling, service));
    return is_unclear ? service->code : DOCKET_JURISDICTION_RULED;
}
