#include "app/litigation/history/gather/property_sources.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/namesake_party_labels.h"
#include "store/litigation/motion_row.h"

/* A court's notice of a freeze names the thing by its number in the suit, if that is above 0. */
static void add_request(const struct suit *suit, struct bytes name, json_int_t number,
                        struct loan_history *h)
{
    char key[HISTORY_KEY_SIZE] = "";
    if (number > 0) (void)snprintf(key, sizeof key, "%s/%lld", suit->reference, (long long)number);
    case_property_add_request(h, name, key);
}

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
        add_request(suit->row, json_string_bytes(lead), filed.is_unknown ? 0 : ++number, h);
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
        add_request(suit->row, json_member_bytes(thing, "name"),
                    row.state >= MOTION_SENDING ? json_member_int(thing, "number") : 0, h);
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

struct property *case_property_find_or_add_row(struct loan_history *h, const char *key,
                                               struct bytes name)
{
    struct case_property *list = key[0] == 0 ? NULL : case_property_open(h);
    if (list == NULL) return NULL;
    struct property *known = case_property_find_row(list->rows, key);
    if (known != NULL) return known;
    struct property    row = {pool_copy_string(&h->pool, bytes_str(key)),
                              pool_copy_string(&h->pool, name), "",
                              .freeze = {.key = "", .suit = "", .word = ""}};
    const struct bytes own = bytes_str(row.key);
    POOL_APPEND(&h->pool, row.keys, &own);
    POOL_APPEND(&h->pool, list->rows, &row);
    return h->pool.has_failed ? NULL : &list->rows.all[list->rows.n - 1];
}

static struct property *row_of_text(struct loan_history *h, struct bytes name)
{
    return case_property_find_or_add_row(h, note_asset_or_party_key_from_name(name).text, name);
}

static void add_link(struct loan_history *h, const char *key, const char *other_key,
                     const char *record)
{
    struct case_property      *list = case_property_open(h);
    const struct property_link link = {pool_copy_string(&h->pool, bytes_str(key)),
                                       pool_copy_string(&h->pool, bytes_str(other_key)), "",
                                       pool_copy_string(&h->pool, bytes_str(record))};
    if (list != NULL) POOL_APPEND(&h->pool, list->links, &link);
}

/* An undescribed mortgage has the name by which its deadline knows it. */
static enum gz_err name_security(const struct loan_security *s, const char *label, struct buf *out)
{
    if (s->details != NULL) return buf_add_str(out, s->object);
    TRY(buf_add(out, party_label_strip_namesake_suffix(bytes_str(s->owners))));
    return buf_add_all(out, s->owners[0] != 0 ? "提供的" : "待查明的", label);
}

void case_property_add_security(struct loan_history *h, const struct loan_security *s)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    const struct property given = {.security = s->kind == SECURED_BY_MORTGAGE ? PROPERTY_MORTGAGED
                                               : s->kind == SECURED_BY_PLEDGE ? PROPERTY_PLEDGED
                                                                              : PROPERTY_GIVEN};
    if (loan_security_may_be_guarantee(s) || s->state == SECURITY_REPLACED ||
        s->state == SECURITY_MISTAKEN)
        return;
    h->pool.has_failed |= name_security(s, property_security_label(&given), &name) != GZ_OK;
    struct property *row = row_of_text(h, buf_bytes(&name));
    if (row == NULL || row->security != PROPERTY_UNSECURED) return;
    row->security = given.security;
    row->is_undescribed = s->details == NULL;
    row->owners = pool_copy_string(&h->pool, bytes_str(s->owners));
}

void case_property_add_request(struct loan_history *h, struct bytes name, const char *court_key)
{
    struct property *row = row_of_text(h, name);
    if (row == NULL) return;
    row->is_lead = true;
    if (court_key[0] != 0) add_link(h, row->key, court_key, "");
}

void case_property_add_entry(struct loan_history *h, const struct manual_entry *entry)
{
    const json_t         *values = entry->field_values;
    const char           *key = json_member_str(values, "thing");
    struct case_property *list = case_property_open(h);
    if (entry->form == &property_forms[PROPERTY_FORM_SAME])
        return add_link(h, key, json_member_str(values, "same_as"), entry->record);
    struct property_fact fact = {pool_copy_string(&h->pool, bytes_str(key)),
                                 pool_copy_string(&h->pool, bytes_str(entry->record)), entry->on,
                                 .value_fen = money_fen(json_member_money(values, "value"))};
    if (entry->form == &property_forms[PROPERTY_FORM_OUTCOME])
        fact.outcome =
            json_member_is(values, "outcome", AUCTION_SOLD_WORD) ? AUCTION_SOLD : AUCTION_UNSOLD;
    if (list != NULL) POOL_APPEND(&h->pool, list->facts, &fact);
}
