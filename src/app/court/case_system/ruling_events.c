#include "app/court/case_system/ruling_events.h"

#include "app/court/case_event_to_docket.h"
#include "app/court/case_system/case_system_protocol.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/reported_service.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/appeal_withdrawal.h"
#include "app/court/desk/service_entry.h"
#include "litigation/step_number.h"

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

static const char *event_detail_text(const struct case_system_config *s, const json_t *event,
                                     const char *name)
{
    const char *text = json_string_value(case_system_get_event_detail(s, event, name));
    return text == NULL ? "" : text;
}

static enum docket_entry_outcome kind_of_paper(const struct case_system_config *s,
                                               const json_t                    *event)
{
    return docket_outcome_from_name(
        case_system_translate_name(s, "results", event_detail_text(s, event, "kind")));
}

static void set_appeal_result(const struct case_system_config *s, const json_t *event,
                              const struct decoded_suit *c, json_t *fields)
{
    const struct bytes number = case_number_find(bytes_str(event_detail_text(s, event, "number")));
    enum docket_entry_outcome result =
        docket_outcome_from_name(event_result_in_platform_terms(s, event));
    if (kind_of_paper(s, event) == RESULT_MEDIATION) result = RESULT_SETTLED;
    (void)json_object_del(fields, "party");
    if (case_decisions_is_appeal_result(result))
        json_member_set(fields, "result", bytes_str(docket_outcome_name(result)));
    if (step_number_fits(EVENT_APPEAL_DECIDED, number))
        json_member_set(fields, "case_number", number);
    if (c->status.progress.decision != NULL)
        json_member_set(fields, "court", decoded_suit_appeal_court_name(c));
}

/* The retrial may be reported before the remand. Its number counts once that has arrived. */
static void set_retrial_number(const char *number, const struct court_status *status,
                               json_t *fields)
{
    const struct docket  *d = &status->progress.docket;
    const docket_code_set steps = DOCKET_BIT(APPEAL) | DOCKET_BIT(SENT_UP) |
                                  DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(APPEAL_DECISION);
    const struct bytes    found = case_number_find(bytes_str(number));
    if (docket_find_last_entry(d, steps, 0) == NULL || case_decisions_read(d).n == 0 ||
        !step_number_fits(EVENT_ACCEPTED, found) || remand_is_former_number(d, number) ||
        case_number_is_same(number, status->case_number))
        return;
    json_member_set(fields, "case_number", found);
    json_member_set(fields, "former_number", bytes_str(status->case_number));
}

static enum gz_err name_sole_appellant(const struct court_case_progress *c, json_t *fields)
{
    int party = 0;
    DOCKET_EACH(e, &c->docket) {
        if (e->code != DOCKET_APPEAL || appeal_find_withdrawal(&c->docket, e) != NULL ||
            (c->decision != NULL && (e->is_interlocutory || e->trial != c->decision->trial)))
            continue;
        if (e->party < 1 || (party != 0 && party != e->party)) return GZ_OK;
        party = e->party;
    }
    return party == 0 ? GZ_OK : json_put(fields, "party", json_integer(party));
}

/* Filers' own programs read the stored code, so it is the one that fits best today. */
static enum gz_err name_served_paper(enum docket_entry_outcome kind, const struct docket *d,
                                     struct docket_entry service, struct docket_entry_draft *entry,
                                     json_t *fields)
{
    const struct case_decision first = case_decisions_read(d).first;
    service.index = d->stored_entries_n;
    if (kind == RESULT_JUDGMENT || kind == RESULT_MEDIATION)
        return json_put(fields, "serves", json_string(docket_entry_file_hash(first.paper)));
    if (kind == RESULT_RULING && docket_entry_has_code(first.newest_entry, DOCKET_BIT(DECISION)) &&
        docket_entry_precedes(first.newest_entry, &service) &&
        (first.correction == NULL || first.correction->result != RESULT_RESTARTS)) {
        entry->code = docket_code_name(DOCKET_RULING_SERVED);
        return json_put(fields, "serves", json_string(""));
    }
    entry->code =
        docket_code_name(reported_service_code(d->stored_entries, d->stored_entries_n, &service));
    return GZ_OK;
}

enum gz_err ruling_events_complete(const struct case_system_config *s, const json_t *event,
                                   const struct decoded_suit *c, struct docket_entry_draft *entry,
                                   json_t *fields)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    const struct docket_entry e = docket_entry_decode(stored);
    if (e.code == DOCKET_JURISDICTION_DECIDED)
        return set_jurisdiction_ruling_outcome(s, event, fields);
    if (e.code == DOCKET_DECISION_SERVED)
        TRY(name_served_paper(kind_of_paper(s, event), &c->status.progress.docket, e, entry,
                              fields));
    if (docket_entry_has_code(&e, SERVICE_CODES))
        return service_entry_complete_reported(&c->status.progress.docket, entry, fields);
    if (e.code == DOCKET_APPEAL_WITHDRAWN && e.party == 0 && !e.has_unreadable_fields)
        return name_sole_appellant(&c->status.progress, fields);
    if (e.code == DOCKET_APPEAL_DECISION) set_appeal_result(s, event, c, fields);
    if (e.code == DOCKET_ACCEPTED)
        set_retrial_number(event_detail_text(s, event, "number"), &c->status, fields);
    if (e.code == DOCKET_CORRECTING_RULING ||
        (e.code == DOCKET_DECISION && e.result == RESULT_RULING &&
         c->status.progress.decision != NULL &&
         bytes_starts(bytes_str(e.text), BYTES_LIT("补正")))) {
        entry->code = docket_code_name(DOCKET_CORRECTING_RULING);
        (void)json_object_del(fields, "result");
    }
    return GZ_OK;
}
