#include "app/loan/split_scan_into_documents.h"

#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static bool add_ocr_field_to_its_document(json_t *documents, const char *name, json_t *value)
{
    static const struct bytes opening = BYTES_LIT("（"), closing = BYTES_LIT("）");
    const struct bytes        whole = bytes_str(name);
    const char               *bracket = bytes_ends(whole, closing) ? strstr(name, "（第") : NULL;
    const size_t              own_n = bracket == NULL ? whole.n : (size_t)(bracket - name);
    const char               *place = bracket == NULL ? "" : bracket + opening.n;
    const size_t              place_n = bracket == NULL ? 0 : strlen(place) - closing.n;
    if (json_object_getn(documents, place, place_n) == NULL)
        (void)json_object_setn_new(documents, place, place_n, json_object());
    return json_object_setn(json_object_getn(documents, place, place_n), name, own_n, value) == 0;
}

json_t *scan_group_ocr_texts_by_document(json_t *texts)
{
    DEFER(json_unref) json_t *sheet = json_object();
    const char               *name;
    json_t                   *text;
    json_object_foreach(texts, name, text)
        if (!add_ocr_field_to_its_document(sheet, name, text)) return NULL;
    return json_incref(sheet);
}

json_t *scan_group_ocr_fields_by_document(const json_t *fields)
{
    DEFER(json_unref) json_t *sheet = json_object();
    JSON_EACH(field, fields)
        if (!add_ocr_field_to_its_document(sheet, json_member_str(field, "name"), field))
            return NULL;
    return json_incref(sheet);
}

const struct identity_document_type *scan_identity_document_type(enum ocr_document_type file_kind,
                                                                 const char            *position,
                                                                 const json_t          *fields)
{
    for (const struct identity_document_type *c = identity_document_types;
         c < identity_document_types + CARD_PAPERS; c++) {
        const bool has_fields = json_object_get(fields, c->number_field) != NULL &&
                                json_object_get(fields, c->name_field) != NULL;
        if (*position == 0 ? c->kind == file_kind : has_fields) return c;
    }
    return NULL;
}
