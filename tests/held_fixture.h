/* Builds a held suit from JSON with the members reference, received_at, status, rolls, notes and
 * things. A participant may have a `key`. The suit borrows from the JSON. */
#pragma once
#include "app/litigation/history/state/member_json.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "host/json_type_conversions.h"
#include "litigation/loan/loan_record_fields.h"

static inline enum gz_err held_of_json(const json_t *json, struct suit_as_filed *out)
{
    const struct loan_event claimed = loan_event_decode(json, &out->pool);
    out->reference = json_member_str(json, "reference");
    out->loan_note_numbers = claimed.notes;
    out->collateral = claimed.assets;
    (void)(loan_parse_beijing_date(json_member_bytes(json, "received_at"), &out->received_on) ==
           GZ_OK);
    JSON_EACH(roll, json_object_get(json, "rolls")) {
        json_t *participants = json_object_get(roll, "participants");
        size_t  i = 0;
        TRY(suit_as_filed_add_participants(out, json_member_str(roll, "at"),
                                           json_incref(participants)));
        POOL_EACH(p, *suit_as_filed_participants_at(out, NULL))
            p->key = json_member_str(json_array_get(participants, i++), "key");
    }
    return court_status_decode(json_object_get(json, "status"), NULL, &out->status);
}
