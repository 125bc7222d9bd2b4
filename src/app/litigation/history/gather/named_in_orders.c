#include "app/litigation/history/gather/named_in_orders.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/operative_part_json.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/property/property_entry.h"
#include "litigation/suit_draft_state.h"

/* A description may hold a person's address, which this field of the record must not. */
static struct property_id name_thing(const char *suit, const char *description)
{
    return property_id_of(suit, description);
}

enum gz_err named_in_orders_store(const char *suit, struct collateral_names claimed,
                                  struct collateral_priorities priorities, json_t *entry)
{
    if (priorities.n == 0) return GZ_OK;
    DEFER(json_unref) json_t *rows = collateral_priorities_encode(priorities);
    for (size_t i = 0; i < priorities.n; i++) {
        const char *description = claimed.all[priorities.all[i].item - 1];
        size_t      alike_n = 0;
        POOL_EACH(other, claimed) alike_n += strcmp(*other, description) == 0;
        if (alike_n == 1)
            TRY(json_put(json_array_get(rows, i), "thing",
                         json_string(name_thing(suit, description).text)));
    }
    return json_put(entry, "priorities", json_incref(rows));
}

/* --- finding a thing today -------------------------------------------------------------------- */

struct sought_thing {
    const char        *suit;
    struct property_id name;
    size_t             twins_before; /* things of the same description that precede it */
    bool               has_twin;
};

static bool is_description_of(const void *thing, struct bytes description)
{
    const struct sought_thing       *t = thing;
    DEFER(wiped_buf_fini) struct buf text = {0};
    return buf_add(&text, description) == GZ_OK && buf_add_byte(&text, 0) == GZ_OK &&
           strcmp(name_thing(t->suit, (const char *)text.p).text, t->name.text) == 0;
}

/* Returns today's description of a security that is still claimed, or NULL. */
static const struct loan_security *follow_corrections(const struct loan_obligations *o,
                                                      const struct loan_security    *s)
{
    while (s->state == SECURITY_REPLACED) {
        const json_int_t next = json_member_int(s->details, DROPPED_SUCCESSOR);
        if (next <= s - o->securities.all || (size_t)next >= o->securities.n) return NULL;
        s = &o->securities.all[next];
    }
    return s->state == SECURITY_CLAIMED ? s : NULL;
}

/* The provider's record may have been corrected since. */
static bool was_described_as(const struct loan_facts *f, const struct loan_security *s,
                             const struct sought_thing *t)
{
    if (s->details == NULL) return false;
    LOAN_RECORD_EACH(r, f)
        if (bytes_equal_c_string(loan_field_value(f, r, "security.object"), s->object) &&
            loan_corrected_field_ever_passed_test(f, r, "security.object", is_description_of, t))
            return true;
    return is_description_of(t, bytes_str(s->object));
}

static const struct loan_security *find_thing(const struct loan_sources *sources,
                                              const struct sought_thing *t)
{
    const struct loan_obligations *o = &sources->obligations;
    const struct loan_security    *found = NULL;
    size_t                         seen_n = 0;
    POOL_EACH(s, o->securities) {
        if (!was_described_as(sources->facts, s, t)) continue;
        if (t->has_twin && seen_n++ != t->twins_before) continue;
        if (s->state == SECURITY_CLAIMED) return s;
        if (found == NULL) found = follow_corrections(o, s);
    }
    return found;
}

static int item_of(const struct loan_obligations *o, const struct loan_security *s)
{
    int item = 0;
    for (const struct loan_security *other = o->securities.all; s != NULL && other <= s; other++)
        item += other->state == SECURITY_CLAIMED;
    return item;
}

/* Leaves the name empty if there was no such item. */
static void name_earlier_item(const struct loan_obligations *then, int item, struct sought_thing *t)
{
    POOL_EACH(s, then->securities) {
        if (s->state != SECURITY_CLAIMED || item_of(then, s) != item) continue;
        t->name = name_thing(t->suit, s->object);
        POOL_EACH(other, then->securities) {
            if (other == s || strcmp(other->object, s->object) != 0) continue;
            t->twins_before += other < s;
            t->has_twin |= other->state == SECURITY_CLAIMED;
        }
    }
}

/* --- an entry --------------------------------------------------------------------------------- */

static enum gz_err renumber_priorities(const struct loan_sources *s, const char *suit,
                                       const struct judgment_entry *e, json_t *stored,
                                       struct memory_pool *pool)
{
    DEFER(loan_obligations_fini) struct loan_obligations then = {0};
    const json_t                *rows = json_object_get(stored, "priorities");
    struct collateral_priorities today = {0};
    if (e->part->priorities.n == 0) return GZ_OK;
    for (size_t i = 0; i < e->part->priorities.n; i++) {
        struct collateral_priority one = e->part->priorities.all[i];
        struct sought_thing        t = {.suit = suit};
        (void)snprintf(t.name.text, sizeof t.name.text, "%s",
                       json_member_str(json_array_get(rows, i), "thing"));
        if (t.name.text[0] == 0 && then.merged == NULL)
            TRY(s->read_obligations(
                s, loan_record_by_evidence_number(s->facts, bytes_str(e->record))->seq, &then));
        if (t.name.text[0] == 0) name_earlier_item(&then, one.item, &t);
        one.item = item_of(&s->obligations, find_thing(s, &t));
        POOL_EACH(other, today)
            if (other->item == one.item) one.item = 0;
        if (one.item != 0) POOL_APPEND(pool, today, &one);
    }
    e->part->priorities = today;
    return json_put(stored, "priorities", collateral_priorities_encode(today));
}

/* A ledger's party is known by his name until somebody supplies his number. */
static void update_party_keys(const struct loan_history *h, const struct judgment_entry *e,
                              json_t *stored)
{
    for (size_t i = 0; i < e->part->liable.n; i++) {
        struct liable_party *one = &e->part->liable.all[i];
        const char *key = party_key_by_number_or_name(h, bytes_str(one->key), (struct bytes){0});
        if (key == NULL || strcmp(key, one->key) == 0) continue;
        one->key = key;
        json_member_set(json_array_get(json_object_get(stored, "liable"), i), "key",
                        bytes_str(key));
    }
}

enum gz_err named_in_orders_follow(const struct loan_sources *s, struct loan_history *h)
{
    POOL_EACH(suit, h->suits)
        for (size_t i = 0; suit_reference_is_entered(suit->reference) && i < suit->entries.n; i++) {
            const struct judgment_entry *e = &suit->entries.all[i];
            json_t                      *stored = json_array_get(suit->stored_entries, i);
            if (e->kind != ENTRY_IS_OPERATIVE_PART) continue;
            update_party_keys(h, e, stored);
            TRY(renumber_priorities(s, suit->reference, e, stored, &h->pool));
        }
    return loan_history_check_out_of_memory(h);
}
