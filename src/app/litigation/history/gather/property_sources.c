#include "app/litigation/history/gather/property_sources.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/motion_row.h"

static enum gz_err read_leads_of_complaint(struct loaded_suit *suit, const json_t **out)
{
    json_t *text;
    TRY(loaded_suit_get_json(suit, &text));
    *out = json_path_get(text, "preserve/property");
    return GZ_OK;
}

static enum gz_err add_leads_of_complaint(struct loaded_suit *suit, struct loan_history *h)
{
    DEFER(key_gate_leave) struct key_gate         *gate = key_gate_enter(suit->bank->gate);
    DEFER(filed_version_fini) struct filed_version filed = {0};
    const json_t                                  *leads;
    json_int_t                                     number = 0;
    TRY(read_leads_of_complaint(suit, &leads));
    if (json_array_size(leads) == 0) return GZ_OK;
    TRY(suit_versions_open_filed(suit, &filed));
    TRY(read_leads_of_complaint(filed.suit, &leads));
    JSON_EACH(lead, leads)
        property_entries_add_request(h, suit->row->reference, json_string_bytes(lead),
                                     filed.is_unknown ? 0 : ++number);
    return GZ_OK;
}

/* Another motion may still take the numbers of one that has not left the bank. */
static enum gz_err add_things_of_motion(struct loaded_suit *suit, const struct motion_head *head,
                                        struct loan_history *h)
{
    DEFER(motion_row_fini) struct motion_row row = {0};
    DEFER(wiped_buf_fini) struct buf         text = {0};
    char about[FILING_REFERENCE_MAX + sizeof MOTION_PART_ABOUT + 8];
    (void)snprintf(about, sizeof about, MOTION_PART_ABOUT, "text", head->reference);
    TRY(motion_row_get(suit->db, bytes_str(head->reference), &row));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(suit->bank->gate);
    TRY(loan_text_decrypt(suit->bank, suit->db, suit->row->matter_id, bytes_str(about),
                          buf_bytes(&row.sealed), &text));
    DEFER(json_unref) json_t *drafted = json_parse(buf_bytes(&text));
    JSON_EACH(thing, json_path_get(drafted, "text/line/things"))
        property_entries_add_request(h, suit->row->reference, json_member_bytes(thing, "name"),
                                     row.state >= MOTION_SENDING ? json_member_int(thing, "number")
                                                                 : 0);
    return GZ_OK;
}

static enum gz_err overlook_damage(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
}

enum gz_err requested_assets_add(struct loaded_suit *suit, struct loan_history *h)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    if (suit->row->state != SUIT_ENTERED && suit->row->state != SUIT_DROPPED)
        TRY(overlook_damage(add_leads_of_complaint(suit, h)));
    TRY(overlook_damage(motion_heads_of_suit(suit->db, suit->row->id, &list)));
    for (size_t i = 0, n = motion_summaries_as_array(&list, &heads); i < n; i++)
        if (heads[i].state != MOTION_DROPPED && strcmp(heads[i].kind, "preservation") == 0)
            TRY(overlook_damage(add_things_of_motion(suit, &heads[i], h)));
    return GZ_OK;
}
