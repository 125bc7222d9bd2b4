#include "app/court_ruling_json.h"

#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/jurisdiction_ruling.h"

const char *court_ruling_outcome_name(const struct docket_entry *ruling)
{
    const bool is_known = ruling->result == RESULT_REJECTED || ruling->result == RESULT_TRANSFERRED;
    return is_known ? ruling->result_name : NULL;
}

json_t *court_ruling_to_json(const struct court_case_progress *c,
                             const struct party_ruling_status *r)
{
    const struct docket_entry *e = r->entry;
    const bool                 is_moved =
        docket_entry_orders_transfer(e) && case_was_transferred_after_ruling(&c->docket, e);
    return JSON_OBJECT_OF(PUT("kind", ruling_kind_name(r->kind)),
                          PUT_IF_ANY("result", court_ruling_outcome_name(e)),
                          PUT_IF(e->court[0] != 0, "court", e->court),
                          PUT_IF_ANY("served_on", json_of_date_unless_unset(r->served_on)),
                          PUT_IF(r->kind != RULING_OTHER, "is_appealable", r->is_appealable),
                          PUT_IF_ANY("appeal_by", json_of_date_unless_unset(r->appeal_by)),
                          PUT_IF_ANY("appealed_on", json_of_date_unless_unset(r->appealed_on)),
                          PUT("is_appealed", r->is_appealed), PUT("is_moved", is_moved));
}

json_t *court_ruling_further_papers(const struct docket *d, const struct docket_entry *seen)
{
    const struct case_decisions decisions = case_decisions_read(d);
    DEFER(json_unref) json_t   *list = json_array();
    DOCKET_EACH(e, d) {
        const bool is_correction = e->code == DOCKET_CORRECTING_RULING;
        if (!case_decisions_is_further_paper(&decisions, seen, e)) continue;
        json_array_append_new(
            list, JSON_OBJECT_OF(PUT("name", is_correction ? "补正裁定书" : "一审的文书"),
                                 PUT("on", docket_entry_event_date(e)),
                                 PUT("is_correction", is_correction),
                                 PUT_IF(e->file_hash[0] != 0, "sm3", e->file_hash)));
    }
    return json_array_size(list) == 0 ? NULL : json_incref(list);
}

const char *court_ruling_appeal_result(const struct court_case_progress *c,
                                       const struct docket_entry        *seen)
{
    return docket_entry_has_code(seen, DOCKET_BIT(APPEAL_DECISION)) &&
                   case_decisions_is_appeal_result(c->appeal_result)
               ? docket_outcome_name(c->appeal_result)
               : NULL;
}
