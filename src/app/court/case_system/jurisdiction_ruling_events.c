#include "app/court/case_system/jurisdiction_ruling_events.h"

#include "app/court/case_event_to_docket.h"
#include "app/court/case_system/case_system_protocol.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/loan_event.h"

static const char *event_result_in_platform_terms(const struct case_system_config *s,
                                                  const json_t                    *event)
{
    return case_system_translate_name(
        s, "results",
        json_member_str(case_system_get_field_by_platform_name(s, event, "says"), "result"));
}

static enum gz_err set_jurisdiction_ruling_outcome(const struct case_system_config *s,
                                                   const json_t *event, json_t *fields)
{
    const char                     *name = event_result_in_platform_terms(s, event);
    const enum docket_entry_outcome result = docket_outcome_from_name(name);
    const struct bytes court = json_string_bytes(case_system_get_event_detail(s, event, "court"));
    (void)json_object_del(fields, "result");
    if (result != RESULT_REJECTED && result != RESULT_TRANSFERRED) return GZ_OK;
    if (result == RESULT_TRANSFERRED && court.n <= CASE_COURT_MAX)
        json_member_set(fields, "court", court);
    return json_put(fields, "result", json_string(name));
}

/* Returns whether the party had already received the ruling on jurisdiction, and his days to appeal
 * against it were over before this service. LAW 民事诉讼法#171 */
static bool is_service_after_appeal_period(const struct docket       *d,
                                           const struct docket_entry *service)
{
    enum { RULING_APPEAL_DAYS = 10 };
    const struct docket_entry *earlier =
        jurisdiction_find_ruling_service(d, jurisdiction_find_newest_ruling(d), service->party);
    return earlier != NULL && days_since_1970_or_zero(service->on) >
                                  days_since_1970_or_zero(earlier->on) + RULING_APPEAL_DAYS;
}

/* Returns whether the document that the case system reports as served is the ruling on
 * jurisdiction. It is taken for a judgment that is not reported yet if a hearing has been held
 * since that ruling, or if the party has long had the ruling. */
static bool is_service_of_jurisdiction_ruling(const struct docket       *d,
                                              const struct docket_entry *service)
{
    const uint64_t papers = DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(DECISION) |
                            DOCKET_BIT(DISMISSED) | DOCKET_BIT(WITHDRAWN) |
                            DOCKET_BIT(DEEMED_WITHDRAWN);
    const struct docket_entry *last = docket_find_last_entry(d, papers, 0),
                              *hearing = docket_find_last_dated_hearing(d);
    if (!docket_entry_has_code(last, DOCKET_BIT(JURISDICTION_DECIDED)) ||
        court_case_find_first_instance_end(d) != NULL || is_service_after_appeal_period(d, service))
        return false;
    return hearing == NULL ||
           days_since_1970_or_zero(hearing->occurs_on) <= days_since_1970_or_zero(last->on) ||
           days_since_1970_or_zero(hearing->occurs_on) > days_since_1970_or_zero(service->on);
}

enum gz_err adapt_jurisdiction_or_remand_event(const struct case_system_config *s,
                                               const json_t *event, const json_t *status,
                                               struct docket_entry_draft *entry, json_t *fields)
{
    const enum docket_entry_code code = docket_code_from_name(entry->code);
    if (code == DOCKET_JURISDICTION_DECIDED)
        return set_jurisdiction_ruling_outcome(s, event, fields);
    if (code == DOCKET_APPEAL_DECISION &&
        docket_outcome_from_name(event_result_in_platform_terms(s, event)) == RESULT_REMANDED)
        return json_put(fields, "result", json_string(event_result_in_platform_terms(s, event)));
    if (code != DOCKET_DECISION_SERVED) return GZ_OK;
    DEFER(docket_fini) struct docket d = {0};
    DEFER(json_unref) json_t        *stored = docket_entry_json(entry);
    const struct docket_entry        service = docket_entry_decode(stored);
    TRY(docket_decode(status, &d));
    if (is_service_of_jurisdiction_ruling(&d, &service))
        entry->code = docket_code_name(DOCKET_JURISDICTION_RULED);
    return GZ_OK;
}
