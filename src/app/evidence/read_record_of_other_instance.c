#include "app/evidence/read_record_of_other_instance.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/event_digest.h"
#include "app/record/lookup_hash.h"
#include "app/record/seal_originals.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "intake/item_value.h"
#include "intake/kind_file.h"
#include "intake/mapping.h"
#include "intake/masked_text.h"
#include "store/evidence/correction.h"

enum { MEMORY_PER_BYTE = 4, MEMORY_LEAST = 4096 };

struct other_instance_record_reader {
    struct bank_instance          other;
    const struct record          *record;
    const struct bank            *target_bank;
    struct matter                 matter;
    struct matter_keys            keys;
    struct arena                  arena;
    struct other_instance_record *result;
};

static void other_instance_record_reader_fini(struct other_instance_record_reader *w)
{
    matter_keys_fini(&w->keys);
    other_instance_record_free(&w->result);
}

void other_instance_record_free(struct other_instance_record **r)
{
    if (*r == NULL) return;
    for (size_t i = 0; i < COUNT_OF((*r)->values); i++) blob_draft_close(&(*r)->values[i].sealed);
    record_parts_fini(&(*r)->parts);
    wiped_buf_fini(&(*r)->memory);
    wiped_buf_fini(&(*r)->matter);
    free(*r);
    *r = NULL;
}

/* --- copying the record's original files ------------------------------------------------------ */

/* Unescapes a JSON string into the arena and terminates it with a NUL. */
static enum gz_err unescape_json_string(struct bytes body, struct arena *arena, struct bytes *out)
{
    uint8_t *text = arena_alloc(arena, body.n + 1);
    if (text == NULL) return GZ_MEMORY;
    *out = (struct bytes){text, json_unescape(body, text)};
    text[out->n] = 0;
    return GZ_OK;
}

static enum gz_err copy_attached_file_to_target_instance(
    const struct other_instance_record_reader *w, unsigned file_number, struct intake_value *v)
{
    DEFER(blob_reader_close) struct blob_reader *reader = NULL;
    struct record_file                           file;
    struct bytes                                 piece;
    enum gz_err e = record_get_file(w->other.db, w->record->id, file_number, &file);
    if (e == GZ_OK)
        e = blob_reader_open(bank_vault(w->other.bank, file.side), &w->keys.key[file.side],
                             file.blob, &reader);
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_MISMATCH ? GZ_CORRUPT : e;
    TRY(blob_draft_open(bank_vault(w->target_bank, kind_field_side(v->field)), &v->sealed));
    while ((e = blob_reader_next(reader, &piece)) == GZ_OK) TRY(blob_draft_add(v->sealed, piece));
    if (e != GZ_MISSING) return e == GZ_MISMATCH ? GZ_CORRUPT : e;
    return blob_draft_end(v->sealed);
}

static enum gz_err read_original_file_value(struct other_instance_record_reader *w,
                                            const struct disclosure *d, struct intake_value *v)
{
    struct disclosed_file about;
    struct bytes          type;
    uint64_t              n = 0;
    TRY(disclosed_file_decode(d, &about));
    TRY(text_to_u64(bytes_slice(d->name, bytes_find(d->name, '/') + 1, d->name.n), UINT16_MAX, &n));
    TRY(unescape_json_string(about.name, &w->arena, &v->file_name));
    TRY(unescape_json_string(about.media_type, &w->arena, &type));
    v->media_type = (const char *)type.p;
    TRY(copy_attached_file_to_target_instance(w, (unsigned)n, v));
    return hash_eq(blob_draft_sums(v->sealed)->sm3, about.sm3) ? GZ_OK : GZ_CORRUPT;
}

/* --- reading the record's field values -------------------------------------------------------- */

static enum gz_err parse_field_values_from_lines(struct other_instance_record_reader *w,
                                                 struct bytes                         lines)
{
    const struct kind *kind = w->result->item.kind;
    for (struct bytes line; bytes_take_line(&lines, &line);) {
        struct disclosure d;
        const char       *why = NULL;
        if (disclosure_decode(line, &w->arena, &d, &why) != GZ_OK) return GZ_CORRUPT;
        const size_t at = kind_find(kind, d.name);
        if (at == kind->fields_n) return GZ_MALFORMED;
        struct intake_value *v = &w->result->values[at];
        v->field = &kind->fields[at];
        if (v->field->type == FIELD_FILE) TRY(read_original_file_value(w, &d, v));
        else v->json = d.value;
    }
    return GZ_OK;
}

/* Decrypts and parses the record's field values, and puts them in the order in which the record's
 * kind defines its fields. */
static enum gz_err decrypt_record_field_values(struct other_instance_record_reader *w)
{
    struct other_instance_record *r = w->result;
    size_t                        room = MEMORY_LEAST;
    TRY(record_parts_unseal(w->other.db, w->record, &w->keys, &r->parts));
    for (size_t i = 0; i < SIDES; i++) {
        if (r->parts.state[i] != GZ_OK)
            return r->parts.state[i] == GZ_ERASED ? GZ_ERASED : GZ_CORRUPT;
        room += MEMORY_PER_BYTE * r->parts.plain[i].n;
    }
    TRY(buf_reserve(&r->memory, room));
    w->arena = (struct arena){.p = r->memory.p, .cap = room};
    for (size_t i = 0; i < SIDES; i++)
        TRY(parse_field_values_from_lines(w, buf_bytes(&r->parts.plain[i])));
    for (size_t i = 0; i < r->item.kind->fields_n; i++) {
        const struct intake_value v = r->values[i];
        r->values[i] = (struct intake_value){0};
        if (v.field != NULL) r->values[r->item.values_n++] = v;
    }
    return GZ_OK;
}

/* Recovers the ID by which the source system identified the loan. The database stores only a keyed
 * hash of that ID, so each of the record's values is hashed and compared. The contract number is
 * the fallback. */
static enum gz_err recover_loan_id_used_by_source_system(struct other_instance_record_reader *w)
{
    struct other_instance_record *r = w->result;
    bool                          is_found = false;
    for (size_t i = 0; i < r->item.values_n && !is_found; i++) {
        uint8_t       reference[HASH_SIZE];
        struct matter named;
        r->matter.n = 0;
        if (r->values[i].json.n == 0) continue;
        TRY(plain_text_add(r->values[i].json, &r->matter));
        is_found = lookup_hash_matter(w->other.bank, r->item.source, buf_bytes(&r->matter),
                                      reference) == GZ_OK &&
                   matter_get(w->other.db, reference, &named) == GZ_OK && named.id == w->matter.id;
    }
    if (!is_found) {
        const struct intake_value *contract = item_value(&r->item, "contract_no");
        if (contract == NULL) return GZ_MALFORMED;
        r->matter.n = 0;
        TRY(plain_text_add(contract->json, &r->matter));
    }
    r->item.matter = buf_bytes(&r->matter);
    return GZ_OK;
}

/* Marks the record's values that the column mapping `mapping` supplies as fixed defaults, instead
 * of reading them from the batch file. A NULL mapping clears all marks. */
static void flag_values_hardcoded_in_column_mapping(const struct mapping *mapping,
                                                    struct intake_item   *item)
{
    for (size_t i = 0; i < item->values_n; i++) {
        struct intake_value *v = &item->values[i];
        v->constant = false;
        for (size_t k = 0; mapping != NULL && k < mapping->constants_n; k++)
            v->constant |= v->field == &item->kind->fields[mapping->constants[k].field];
    }
}

/* Works out which of the record's values came from constants in a batch import's column mapping,
 * and not from the file. Duplicate detection needs this if the same row is imported again. Each
 * mapping is tried until one reproduces the stored hash. */
static enum gz_err detect_values_hardcoded_by_batch_import(struct other_instance_record_reader *w)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    struct intake_item                                  *item = &w->result->item;
    TRY(item_disclosures_hash(item, &made));
    for (size_t i = 0; i < catalog_count_mappings(w->target_bank->catalog) && w->keys.has_identity;
         i++) {
        const struct mapping *mapping = catalog_mapping_at(w->target_bank->catalog, i);
        struct event          event = {.source = item->source, .number = item->event_number};
        enum event_answer     known;
        int64_t               id;
        if (mapping->kind != item->kind || mapping->constants_n == 0) continue;
        flag_values_hardcoded_in_column_mapping(mapping, item);
        TRY(event_digest(item, &made, &w->keys.key[SIDE_IDENTITY], event.content));
        TRY(event_find(w->other.db, &event, &known, &id));
        if (known == EVENT_IS_REPEATED) return GZ_OK;
    }
    flag_values_hardcoded_in_column_mapping(NULL, item);
    return GZ_OK;
}

static enum gz_err read_source_system_and_event_number(struct other_instance_record_reader *w)
{
    struct other_instance_record *r = w->result;
    struct record                 corrected = {0};
    int64_t                       id = 0;
    TRY(search_origin(w->other.db, w->record, &r->origin));
    r->item.source = bytes_str(r->origin.source);
    r->item.event_number = bytes_str(r->origin.number);
    const enum gz_err e = correction_get(w->other.db, w->record->id, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(record_get_head(w->other.db, id, &corrected));
    TRY(search_origin(w->other.db, &corrected, &r->corrected_origin));
    r->item.corrects = bytes_str(r->corrected_origin.number);
    return GZ_OK;
}

enum gz_err other_instance_record_read(struct bank_instance other, const struct record *record,
                                       const struct bank             *target_bank,
                                       struct other_instance_record **out)
{
    DEFER(other_instance_record_reader_fini) struct other_instance_record_reader w = {
        .other = other, .record = record, .target_bank = target_bank};
    const struct kind *kind = catalog_kind(target_bank->catalog, bytes_str(record->kind));
    if (kind == NULL) return GZ_MALFORMED;
    w.result = calloc(1, sizeof *w.result);
    if (w.result == NULL) return GZ_MEMORY;
    w.result->item = (struct intake_item){
        .kind = kind, .id = bytes_str(record->uuid), .values = w.result->values};
    TRY(matter_get_id(other.db, record->matter_id, &w.matter));
    TRY(matter_keys_get(other.bank, other.db, &w.matter, &w.keys));
    TRY(read_source_system_and_event_number(&w));
    TRY(decrypt_record_field_values(&w));
    TRY(recover_loan_id_used_by_source_system(&w));
    TRY(detect_values_hardcoded_by_batch_import(&w));
    *out = w.result;
    w.result = NULL;
    return GZ_OK;
}
