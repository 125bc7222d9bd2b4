#include "app/record/event_recognition.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/event_digest.h"
#include "app/record/record_parts.h"
#include "base/folded_number.h"
#include "base/twin_character.h"
#include "base/wiped_buf.h"
#include "intake/kind_file.h"
#include "intake/masked_text.h"
#include "intake/typed_cell.h"

enum { ARENA_ROOM = 1024 };

static const struct bytes carried_at = BYTES_LIT("collected_at");

/* --- comparing values that differ only in formatting ------------------------------------------ */

/* A copy of an incoming item, for comparison with an existing record. Each value that differs from
 * the record's only in notation is replaced by the record's value. */
struct normalised_incoming_record {
    struct record_parts parts;
    struct buf          memory;
    /* Each field's JSON value in the existing record, or empty. */
    struct bytes        recorded[CATALOG_FIELDS_MAX];
    /* The existing record's values, normalised by the current version's rules. */
    struct bytes        renormalised[CATALOG_FIELDS_MAX];
    struct intake_value values[CATALOG_FIELDS_MAX];
    struct intake_item  item;
};
static void normalised_incoming_record_free(struct normalised_incoming_record **r)
{
    if (*r == NULL) return;
    record_parts_fini(&(*r)->parts);
    wiped_buf_fini(&(*r)->memory);
    free(*r);
    *r = NULL;
}

/* Reads the field values of the existing record into r->recorded. Older records may contain
 * obsolete or look-alike Unicode characters, so r->renormalised gets a copy with the usual ones. */
static enum gz_err read_field_values_of_stored_record(struct normalised_incoming_record *r,
                                                      const struct kind *kind, struct bytes lines,
                                                      struct arena *arena)
{
    struct bytes      line;
    struct disclosure d;
    const char       *why;
    while (bytes_take_line(&lines, &line)) {
        const enum gz_err e = disclosure_decode(line, arena, &d, &why);
        if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_CORRUPT : e;
        const size_t i = kind_find(kind, d.name);
        if (i == kind->fields_n) continue;
        r->recorded[i] = r->renormalised[i] = d.value;
        TRY(twin_character_replace(&r->renormalised[i], arena));
    }
    return GZ_OK;
}

static bool is_same_instant(struct bytes a, struct bytes b)
{
    struct time x, y;
    return a.n > 2 && b.n > 2 && time_decode(bytes_slice(a, 1, a.n - 1), &x) == GZ_OK &&
           time_decode(bytes_slice(b, 1, b.n - 1), &y) == GZ_OK && time_cmp(x, y) == 0;
}

/* Normalises a stored value in the same way as user input, because it may have been stored
 * verbatim. For example, the space in the name 周 梅 is removed. *out is empty for a placeholder
 * such as "-". */
static enum gz_err renormalise_recorded_value(const struct kind_field *f, struct bytes json,
                                              struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf plain = {0}, room = {0};
    struct conversion                c = {0};
    enum cell_defect                 defect;
    struct bytes                     text;
    TRY(plain_text_add(json, &plain));
    TRY(buf_reserve(&room, 4 * plain.n + CONVERSION_ROOM));
    struct arena arena = {.p = room.p, .cap = room.cap};
    typed_cell_enable_lenient_parsing(f, &c);
    TRY(conversion_apply(&c, buf_bytes(&plain), &arena, &text, &defect));
    return buf_add(out, defect == CELL_NONE ? text : buf_bytes(&plain));
}

/* Compares a recorded text with an incoming one after normalisation. Identifying numbers may also
 * differ in letter case, character width or punctuation. */
static enum gz_err are_texts_equivalent(const struct kind_field *f, struct bytes recorded,
                                        struct bytes incoming, bool *same)
{
    DEFER(wiped_buf_fini) struct buf before = {0}, today = {0}, a = {0}, b = {0};
    TRY(renormalise_recorded_value(f, recorded, &before));
    if (incoming.n > 0) TRY(plain_text_add(incoming, &today));
    *same = bytes_eq(buf_bytes(&before), buf_bytes(&today));
    if (*same || !typed_cell_field_holds_identifier(f)) return GZ_OK;
    TRY(folded_number_add(buf_bytes(&before), &a));
    TRY(folded_number_add(buf_bytes(&today), &b));
    *same = a.n > 0 && bytes_eq(buf_bytes(&a), buf_bytes(&b));
    return GZ_OK;
}

/* Returns in *same whether a field's recorded value equals the incoming one, which is empty if the
 * incoming item lacks the field. */
static enum gz_err is_same_value(const struct kind_field *f, struct bytes recorded,
                                 struct bytes incoming, bool *same)
{
    *same = bytes_eq(recorded, incoming) ||
            (f->type == FIELD_TIME && is_same_instant(recorded, incoming));
    return *same || f->type != FIELD_TEXT || recorded.n == 0
               ? GZ_OK
               : are_texts_equivalent(f, recorded, incoming, same);
}

static enum gz_err replace_values_differing_only_in_notation(struct normalised_incoming_record *r,
                                                             const struct intake_item *item)
{
    const struct kind *kind = item->kind;
    size_t             n = 0;
    for (size_t i = 0, at = 0; i < kind->fields_n; i++) {
        const bool has_value = at < item->values_n && item->values[at].field == &kind->fields[i];
        const bool is_carried = bytes_eq(kind->fields[i].name, carried_at);
        const struct intake_value *v = has_value ? &item->values[at++] : NULL;
        const struct bytes         now = v == NULL ? (struct bytes){0} : v->json;
        bool                       same = is_carried;
        if (kind->fields[i].derived && v == NULL) continue;
        if (!same) TRY(is_same_value(&kind->fields[i], r->renormalised[i], now, &same));
        if (same ? r->recorded[i].n == 0 : v == NULL) continue;
        r->values[n] = v != NULL ? *v : (struct intake_value){.field = &kind->fields[i]};
        if (same) r->values[n].json = r->recorded[i];
        n++;
    }
    r->item = *item;
    r->item.values = r->values;
    r->item.values_n = n;
    return GZ_OK;
}

static enum gz_err rewrite_input_in_notation_of_stored_record(
    const struct event_search *s, const struct record *old, struct normalised_incoming_record **out)
{
    DEFER(normalised_incoming_record_free) struct normalised_incoming_record *r =
        calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    TRY(record_parts_unseal(s->db, old, &s->matter->keys, &r->parts));
    const size_t room =
        4 * (r->parts.plain[SIDE_BUSINESS].n + r->parts.plain[SIDE_IDENTITY].n) + ARENA_ROOM;
    TRY(buf_reserve(&r->memory, room));
    struct arena arena = {.p = r->memory.p, .cap = room};
    for (size_t i = 0; i < SIDES; i++)
        TRY(read_field_values_of_stored_record(r, s->item->kind, buf_bytes(&r->parts.plain[i]),
                                               &arena));
    TRY(replace_values_differing_only_in_notation(r, s->item));
    *out = r;
    r = NULL;
    return GZ_OK;
}

/* --- comparing an incoming item with an existing record --------------------------------------- */

/* Checks whether the incoming record `item` has the same content as the stored record `old`. */
static enum gz_err compare_content_with_stored_record(const struct event_search *s,
                                                      const struct intake_item  *item,
                                                      const struct record *old, struct event *event,
                                                      enum event_answer *match)
{
    const struct matter_keys *keys = &s->matter->keys;
    int64_t                   same;
    *match = EVENT_IS_OTHER;
    if (keys->has_identity) {
        TRY(event_digest(item, s->made, &keys->key[SIDE_IDENTITY], event->content));
        TRY(event_find(s->db, event, match, &same));
    }
    if (*match != EVENT_IS_OTHER || old->has_identity) return GZ_OK;
    TRY(event_digest_of_old(s->bank, item, s->made, event->content));
    return event_find(s->db, event, match, &same);
}

/* Compares an incoming record with the stored record that has the same event number. Records of
 * different loans always count as different, as do records that one loan stores under different
 * encryption keys. */
static enum gz_err compare_incoming_item_with_stored_record(const struct event_search *s,
                                                            int64_t record_id, struct event *event,
                                                            enum event_answer *match)
{
    DEFER(record_fini) struct record                                          old = {0};
    DEFER(normalised_incoming_record_free) struct normalised_incoming_record *again = NULL;
    *match = EVENT_IS_OTHER;
    if (!s->matter->choice.is_stored) return GZ_OK;
    TRY(record_get_id(s->db, record_id, &old));
    if (old.matter_id != s->matter->matter.id) return GZ_OK;
    TRY(compare_content_with_stored_record(s, s->item, &old, event, match));
    if (*match != EVENT_IS_OTHER || !bytes_eq(s->item->kind->name, bytes_str(old.kind)))
        return GZ_OK;
    TRY(rewrite_input_in_notation_of_stored_record(s, &old, &again));
    return compare_content_with_stored_record(s, &again->item, &old, event, match);
}

enum gz_err event_recognise(const struct event_search *s, enum event_answer *known,
                            int64_t *record_id)
{
    struct event event = {.source = s->item->source, .number = s->item->event_number};
    TRY(event_find(s->db, &event, known, record_id));
    return *known == EVENT_IS_NEW
               ? GZ_OK
               : compare_incoming_item_with_stored_record(s, *record_id, &event, known);
}

enum gz_err event_recognise_zeros(const struct event_search *s, int64_t *record_id)
{
    const struct event mine = {.source = s->item->source, .number = s->item->event_number};
    char               number[EVENT_NUMBER_MAX + 1];
    enum event_answer  known;
    for (uint64_t skip = 0;; skip++) {
        TRY(event_find_zeros(s->db, &mine, skip, number));
        struct event other = {.source = s->item->source, .number = bytes_str(number)};
        TRY(event_find(s->db, &other, &known, record_id));
        if (known != EVENT_IS_NEW)
            TRY(compare_incoming_item_with_stored_record(s, *record_id, &other, &known));
        if (known == EVENT_IS_REPEATED) return GZ_OK;
    }
}

enum gz_err event_recognition_rehearse(struct db *db, const struct intake_item *item)
{
    const struct event event = {.source = item->source, .number = item->event_number};
    char               number[EVENT_NUMBER_MAX + 1];
    enum event_answer  known;
    int64_t            id;
    (void)!event_find(db, &event, &known, &id);
    (void)!event_find_zeros(db, &event, 0, number);
    return GZ_OK;
}
