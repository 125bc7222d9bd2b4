#include "app/litigation/filing/website_filing_status.h"

#include "app/decoded_filing_status.h"
#include "app/litigation/filing/update_filing_state.h"
#include "host/json_object_builder.h"

enum gz_err website_status_add_docket_entry(json_t *status, const char *author, const char *code,
                                            const char *text, struct time now)
{
    json_t *entry = json_pack("{s:o, s:s, s:s, s:s}", "at", json_of_time(now), "by", author, "code",
                              code, "text", text);
    return json_append(json_object_get(status, "docket"), entry);
}

json_t *website_filing_status_json(const struct filing *f, const struct website_filing_row *s,
                                   struct time now)
{
    if (f->status.n > 0) return json_parse(buf_bytes(&f->status));
    return JSON_OBJECT_OF(
        PUT("reference", f->reference), PUT("kind", f->kind), PUT("state", "received"),
        PUT("received_at", now), PUT("evidence", json_array()), PUT("docket", json_array()),
        PUT("site", JSON_OBJECT_OF(PUT("name", s->website), PUT("receipt", s->receipt_number))));
}

enum gz_err website_filing_status_store(struct db *db, struct filing *f, json_t *status)
{
    const uint64_t                               version = f->context.version + 1;
    DEFER(court_status_fini) struct court_status now = {0};
    TRY(court_status_decode(status, NULL, &now));
    json_object_set_new(status, "version", json_integer((json_int_t)version));
    const struct filing_event_data p = {.status = status};

    const struct filing_event e = {.kind = FILING_STATUS,
                                   .status_version = version,
                                   .court_state = bytes_str(now.state_name),
                                   .is_fee_unpaid = money_fen(court_status_unpaid_fee(&now)) > 0};
    enum filing_action_kind   act;
    return filing_apply_event(db, f, e, &p, &act, NULL);
}
