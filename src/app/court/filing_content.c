#include "app/court/filing_content.h"

#include "app/case_participant_roster.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

void filing_content_fini(struct filing_content *l)
{
    json_decref(l->stored);
    pool_fini(&l->pool);
    *l = (struct filing_content){0};
}

struct filed_document filed_document_decode(const json_t *stored)
{
    return (struct filed_document){json_member_str(stored, "slot"), json_member_str(stored, "name"),
                                   json_member_str(stored, "sm3")};
}

static void decode_and_add_party(struct filing_content *l, const json_t *stored)
{
    DEFER(json_unref) json_t *label = case_participant_display_name(l->participants_json, stored);

    const struct filed_party party = {.position = (int)l->parties.n + 1,
                                      .role = case_role_decode(stored),
                                      .is_person = json_member_is(stored, "type", "person"),
                                      .is_dropped = json_member_bool(stored, "is_dropped"),
                                      .role_name = json_member_str(stored, "role"),
                                      .name = json_member_str(stored, "name"),
                                      .id_number = json_member_str(stored, "id_number"),
                                      .address = json_member_str(stored, "address"),
                                      .label = pool_copy_string(&l->pool, json_string_bytes(label)),
                                      .elements = json_object_get(stored, "elements")};
    POOL_APPEND(&l->pool, l->parties, &party);
}

static void decode_and_add_evidence_item(struct filing_content *l, const json_t *stored)
{
    struct filed_evidence_item item = {.number = json_member_int(stored, "number"),
                                       .name = json_member_str(stored, "name"),
                                       .source = json_member_str(stored, "source"),
                                       .proves = json_member_str(stored, "proves"),
                                       .sm3 = json_member_str(stored, "sm3"),
                                       .certificate = json_member_str(stored, "certificate"),
                                       .records = json_object_get(stored, "records")};
    JSON_EACH(one, json_object_get(stored, "scans")) {
        const struct filed_scan scan = {json_member_str(one, "sm3"),
                                        json_member_str(one, "certificate")};
        POOL_APPEND(&l->pool, item.scans, &scan);
    }
    POOL_APPEND(&l->pool, l->evidence, &item);
}

static void decode_and_add_asset(struct filing_content *l, json_t *stored)
{
    const struct asset_to_freeze asset = {.number = json_member_int(stored, "number"),
                                          .name = json_member_str(stored, "name"),
                                          .kind = json_member_str(stored, "kind"),
                                          .is_renewal = json_member_bool(stored, "is_renewal"),
                                          .stored = stored};
    POOL_APPEND(&l->pool, l->assets, &asset);
}

enum gz_err filing_content_decode(json_t *stored, struct filing_content *out)
{
    out->stored = json_incref(stored);
    out->participants_json = json_object_get(stored, "participants");
    out->elements = json_object_get(stored, "elements");
    out->kind = json_member_str(stored, "kind");
    out->cause = json_member_str(stored, "cause");
    out->amount = json_member_str(stored, "amount");
    out->earlier_suit = json_member_str(stored, "earlier_suit");
    JSON_EACH(one, out->participants_json) decode_and_add_party(out, one);
    JSON_EACH(one, json_object_get(stored, "evidence")) decode_and_add_evidence_item(out, one);
    JSON_EACH(one, json_object_get(stored, "things")) decode_and_add_asset(out, one);
    JSON_EACH(one, json_object_get(stored, "documents")) {
        const struct filed_document document = filed_document_decode(one);
        POOL_APPEND(&out->pool, out->documents, &document);
    }
    return pool_check_for_failed_allocation(&out->pool);
}

enum gz_err filing_content_read(const struct court_staff_context *d, const struct filing_row *f,
                                struct filing_content *out)
{
    DEFER(json_unref) json_t *stored = NULL;
    TRY(staff_decrypt_filing_json(d, f, &stored));
    return filing_content_decode(stored, out);
}

const struct filed_evidence_item *filing_content_evidence_item(const struct filing_content *l,
                                                               int64_t                      number)
{
    POOL_EACH(item, l->evidence)
        if (item->number == number) return item;
    return NULL;
}

const struct filed_party *filing_content_first_party(const struct filing_content *l,
                                                     enum case_party_role         role)
{
    POOL_EACH(party, l->parties)
        if (party->role == role) return party;
    return NULL;
}

json_t *filing_content_party_names(const struct filing_content *l, enum case_party_role role)
{
    json_t *names = json_array();
    POOL_EACH(party, l->parties)
        if (party->role == role && !party->is_dropped)
            (void)json_array_append_new(names, json_string(party->name));
    return names;
}
