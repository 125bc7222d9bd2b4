#include "app/litigation/history/gather/property_sources.h"

#include <stdio.h>
#include <string.h>

#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/namesake_party_labels.h"

void requested_assets_add(const struct suit_sources *suit, struct loan_history *h)
{
    POOL_EACH(thing, suit->requests) {
        char key[HISTORY_KEY_SIZE] = "";
        if (thing->number > 0)
            (void)snprintf(key, sizeof key, "%s/%lld", suit->reference, (long long)thing->number);
        case_property_add_request(h, thing->name, key);
    }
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
