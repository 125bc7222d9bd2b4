#include "app/court/case_system/jurisdiction_ruling_events.h"

#include "app/court/case_event_to_docket.h"
#include "app/court/case_system/case_system_protocol.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/reported_service.h"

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
    struct docket_entry              service = docket_entry_decode(stored);
    TRY(docket_decode(status, &d));
    /* Filers' own programs read the stored code, so it is the one that fits best today. */
    service.index = d.stored_entries_n;
    entry->code =
        docket_code_name(reported_service_code(d.stored_entries, d.stored_entries_n, &service));
    return GZ_OK;
}
