#include "app/court/evidence/bank_records_proved_by_evidence.h"

#include <stdlib.h>

#include "app/loan/imported_twin.h"
#include "app/verify/known_kinds.h"
#include "app/verify/report_fixing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

void proved_records_fini(struct bank_records_proved_by_evidence *p)
{
    free(p->origins);
    free(p->records);
    free(p->fields);
    *p = (struct bank_records_proved_by_evidence){0};
}

/* --- collecting the verified records ---------------------------------------------------------- */

/* `dated` is the object that has the record's proven day. */
static void set_record(const json_t *record, const json_t *dated,
                       struct evidence_source_of_record *o)
{
    o->record = record;
    o->seq = json_member_int(record, "seq");
    o->fields = json_object_get(record, "fields");
    o->proven_on = json_member_date(dated, "fixed");
}

/* Adds a verified bank record to the list. If it is listed already, only updates which item of
 * evidence it came from. A record without "fields" has failed verification and is skipped. */
static void add_record_with_its_evidence_number(const json_t *item, const json_t *record,
                                                struct bank_records_proved_by_evidence *p)
{
    const json_t    *recording_delay = json_object_get(item, "fixing");
    const json_t    *basis = json_object_get(recording_delay, "basis");
    json_t          *fields = json_object_get(record, "fields");
    const json_int_t number = json_member_int(item, "number");
    size_t           i = 0;
    if (fields == NULL) return;
    while (i < p->rows.records_n &&
           !json_member_is(p->origins[i].record, "id", json_member_str(record, "id")))
        i++;
    struct evidence_source_of_record *o = &p->origins[i];
    if (i == p->rows.records_n || (record == item && !o->is_evidence_item)) {
        o->is_evidence_item = record == item;
        o->item_number = number;
        /* A cited record has its own days, even if its exhibit's delay is unknown. */
        const struct fixing of_item = recording_delay_from_json(recording_delay),
                            own = recording_delay_from_json(record);
        o->is_late = recording_delay_is_late(&of_item) || recording_delay_is_late(&own);
        set_record(record, record == item ? recording_delay : record, o);
    }
    if (record == item && json_member_is(item, "file", "file/2"))
        o->second_file_item_number = number;
    if (record != item && json_member_bool(basis, "checked")) o->has_all_cited_records = true;
    if (i == p->rows.records_n) p->rows.records_n++;
}

static int compare_sources_by_seq(const void *a, const void *b)
{
    const struct evidence_source_of_record *x = a, *y = b;
    return (x->seq > y->seq) - (x->seq < y->seq);
}

static enum gz_err collect_bank_records_from_evidence(const json_t *evidence,
                                                      struct bank_records_proved_by_evidence *p)
{
    size_t room = 1;
    JSON_EACH(item, evidence) room += 1 + json_array_size(json_object_get(item, "records"));
    p->origins = calloc(room, sizeof *p->origins);
    if (p->origins == NULL) return GZ_MEMORY;
    JSON_EACH(item, evidence) {
        add_record_with_its_evidence_number(item, item, p);
        JSON_EACH(record, json_object_get(item, "records"))
            add_record_with_its_evidence_number(item, record, p);
    }
    qsort(p->origins, p->rows.records_n, sizeof *p->origins, compare_sources_by_seq);
    return GZ_OK;
}

/* --- converting the bank records from JSON to structs ----------------------------------------- */

static void convert_json_record_to_struct(const struct evidence_source_of_record *o,
                                          struct voucher_field *fields, struct voucher_record *out)
{
    const json_t *record = o->record;
    const char   *name;
    json_t       *value;
    *out = (struct voucher_record){.id = bytes_str(json_member_str(record, "id")),
                                   .kind = bytes_str(json_member_str(record, "kind")),
                                   .kind_label = bytes_str(json_member_str(record, "kind_label")),
                                   .corrects = bytes_str(json_member_str(record, "corrects")),
                                   .seq = (uint64_t)o->seq,
                                   .fields = fields};
    json_object_foreach(o->fields, name, value)
        if (json_is_string(value))
            fields[out->fields_n++] = (struct voucher_field){
                .name = bytes_str(name), .text = bytes_str(json_string_value(value))};
}

static struct voucher_record *find_earlier_record_by_id(
    const struct bank_records_proved_by_evidence *p, size_t end_index, struct bytes id)
{
    for (size_t i = 0; i < end_index && id.n > 0; i++)
        if (bytes_eq(p->records[i].id, id)) return &p->records[i];
    return NULL;
}

/* Links a correction to the bank record that it corrects. A correction of an earlier correction is
 * linked to the original record, unless it only changes the earlier correction's own timestamp. */
static void link_correction_to_record(const struct bank_records_proved_by_evidence *p, size_t index)
{
    const struct bytes     correction = BYTES_LIT("evidence.correction");
    struct voucher_record *r = &p->records[index],
                          *old = find_earlier_record_by_id(p, index, r->corrects);
    if (old == NULL) return;
    old->corrected_by = r->id;
    if (!bytes_eq(r->kind, correction)) return;
    const struct bytes called = voucher_recorded(r, BYTES_LIT("field"));
    const bool         is_second = bytes_eq(old->kind, correction);
    const bool is_value = is_second && bytes_eq(field_name(old->kind, called), BYTES_LIT("value"));
    const bool is_own_time = is_second &&
                             bytes_eq(field_name(old->kind, called), BYTES_LIT("occurred_at")) &&
                             !bytes_eq(called, voucher_recorded(old, BYTES_LIT("field")));
    const struct voucher_record *first =
        is_second && !is_own_time ? find_earlier_record_by_id(p, index, old->corrects) : old;
    if (first == NULL) return;
    r->corrected_name = is_value ? old->corrected_name : field_name(first->kind, called);
    r->corrects = first->id;
}

/* Groups the bank records by loan note (借据): each record's `note` is set to the 1-based position
 * of the first record with the same note number. */
static enum gz_err group_records_by_loan_note(const struct bank_records_proved_by_evidence *p)
{
    DEFER(json_unref) json_t *firsts = json_object();
    for (size_t i = 0; i < p->rows.records_n; i++) {
        const struct bytes no = proved_record_field(p, &p->records[i], "note_no");
        if (no.n == 0) continue;
        const json_t *first = json_object_getn(firsts, (const char *)no.p, no.n);
        p->records[i].note = first == NULL ? i + 1 : (uint64_t)json_integer_value(first);
        if (first == NULL && json_object_setn_new(firsts, (const char *)no.p, no.n,
                                                  json_integer((json_int_t)i + 1)) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Converts the bank records in `p` from JSON to structs, links each correction to the record that
 * it corrects, and moves the result to *out. */
static enum gz_err convert_json_records_to_structs(struct bank_records_proved_by_evidence *p,
                                                   struct bank_records_proved_by_evidence *out)
{
    const size_t n = p->rows.records_n;
    size_t       fields_n = 0, used = 0;
    for (size_t i = 0; i < n; i++) fields_n += json_object_size(p->origins[i].fields);
    p->rows.records = p->records = calloc(n + 1, sizeof *p->records);
    p->fields = calloc(fields_n + 1, sizeof *p->fields);
    if (p->records == NULL || p->fields == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        convert_json_record_to_struct(&p->origins[i], p->fields + used, &p->records[i]);
        used += p->records[i].fields_n;
        link_correction_to_record(p, i);
    }
    TRY(group_records_by_loan_note(p));
    TRY(imported_twin_mark_all(p->records, n));
    *out = *p;
    *p = (struct bank_records_proved_by_evidence){0};
    return GZ_OK;
}

enum gz_err proved_records_from_evidence(const json_t                           *evidence,
                                         struct bank_records_proved_by_evidence *out)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence p = {0};
    TRY(collect_bank_records_from_evidence(evidence, &p));
    return convert_json_records_to_structs(&p, out);
}

enum gz_err proved_records_from_json_array(const json_t                           *records,
                                           struct bank_records_proved_by_evidence *out)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence p = {0};
    p.origins = calloc(json_array_size(records) + 1, sizeof *p.origins);
    if (p.origins == NULL) return GZ_MEMORY;
    JSON_EACH(record, records) {
        set_record(record, record, &p.origins[p.rows.records_n]);
        p.origins[p.rows.records_n++].has_all_cited_records = true;
    }
    return convert_json_records_to_structs(&p, out);
}

struct bytes proved_record_field(const struct bank_records_proved_by_evidence *p,
                                 const struct voucher_record *r, const char *field)
{
    return voucher_value(&p->rows, r, field).text;
}

const struct evidence_source_of_record *proved_record_find_evidence_source(
    const struct bank_records_proved_by_evidence *p, const struct voucher_record *r)
{
    return &p->origins[r - p->records];
}

bool proved_record_is_current_and_of_kind(const struct bank_records_proved_by_evidence *p,
                                          const struct voucher_record *r, const char *kind)
{
    return bytes_eq(r->kind, bytes_str(kind)) && !voucher_is_replaced(&p->rows, r);
}
