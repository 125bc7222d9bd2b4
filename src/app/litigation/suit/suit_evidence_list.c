#include "app/litigation/suit/suit_evidence_list.h"

#include <stdio.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/exhibit_kind.h"
#include "litigation/suit_field_schema.h"

json_t *suit_evidence_list_items(const json_t *suit)
{
    json_t *all = json_array();
    (void)json_array_extend(all, json_object_get(suit, "evidence"));
    (void)json_array_extend(all, json_object_get(suit, "annexes"));
    return all;
}

enum gz_err suit_evidence_store_items(json_t *suit, const json_t *items)
{
    DEFER(json_unref) json_t *main_items = json_array(), *annexes = json_array();
    JSON_EACH(item, items)
        if (json_array_append(json_object_get(item, "annex") != NULL ? annexes : main_items, item))
            return GZ_MEMORY;
    return json_object_set(suit, "evidence", main_items) == 0 &&
                   json_object_set(suit, "annexes", annexes) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

struct evidence_file suit_evidence_item_file(const json_t *item)
{
    const json_int_t n = json_member_int(item, "file");
    return (struct evidence_file){json_member_bytes(item, "id"), n > 1 ? (unsigned)n : 1};
}

bool suit_evidence_is_adverse_to_bank(const json_t *item)
{
    return spaced_list_contains_word(BYTES_LIT(SUIT_ADVERSE_ANNEXES),
                                     json_member_bytes(item, "annex"));
}

const char *evidence_file_unique_id(struct evidence_file file, char out[EVIDENCE_KEY_SIZE])
{
    const char *id = file.record_id.n == 0 ? "" : (const char *)file.record_id.p;
    if (file.file_number > 1)
        (void)snprintf(out, EVIDENCE_KEY_SIZE, "%.*s/%u", (int)file.record_id.n, id,
                       file.file_number);
    else (void)snprintf(out, EVIDENCE_KEY_SIZE, "%.*s", (int)file.record_id.n, id);
    return out;
}
