#include "app/court/evidence/evidence_item_check.h"

#include "app/loan/loan_paper.h"
#include "app/verify/known_kinds.h"
#include "app/verify/report_fixing.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/exhibit_source_citation.h"

void verified_item_fini(struct verified_evidence_item *item)
{
    verified_certificate_fini(&item->certificate);
    json_decref(item->records);
    *item = (struct verified_evidence_item){0};
}

/* --- converting the values that a certificate discloses to JSON ------------------------------- */

static struct bytes json_string_member_bytes(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return bytes_str(text == NULL ? "" : text);
}

/* Returns the string values that a certificate discloses, by field name. Files and values of other
 * JSON types are skipped. */
static json_t *disclosed_fields_json(const struct verify_report *r)
{
    json_t *fields = json_object();
    for (size_t i = 0; i < r->disclosures_n; i++) {
        const struct disclosure  *d = &r->disclosures[i];
        DEFER(json_unref) json_t *value =
            json_loadb((const char *)d->value.p, d->value.n, JSON_DECODE_ANY, NULL);
        if (json_is_string(value))
            (void)json_object_setn(fields, (const char *)d->name.p, d->name.n, value);
    }
    return fields;
}

/* Returns the name of the one file that the certificate discloses, such as "file/2". NULL if it
 * discloses none or several. */
static json_t *disclosed_file_name_json(const struct verify_report *r)
{
    struct bytes name = {0};
    for (size_t i = 0; i < r->disclosures_n; i++) {
        if (!bytes_starts(r->disclosures[i].name, BYTES_LIT("file/"))) continue;
        if (name.n > 0) return NULL;
        name = r->disclosures[i].name;
    }
    return json_of_bytes_unless_empty(name);
}

static json_t *record_shown_in_certificate_json(const struct verified_certificate *c)
{
    const struct entry *e = &c->report.entry;
    if (!evidence_result_proves_unaltered(c->result)) return json_object();
    return json_pack(
        "{s:o, s:o*, s:I, s:o*, s:o*, s:o}", "kind", json_of_bytes_unless_empty(e->kind),
        "kind_label", json_of_bytes_unless_empty(kind_label(e->kind)), "seq", (json_int_t)e->seq,
        "corrects", json_of_bytes_unless_empty(e->supersedes), "is_corrected",
        c->is_corrected ? json_true() : NULL, "fields", disclosed_fields_json(&c->report));
}

static json_t *certified_record_id_json(const struct verified_certificate *c)
{
    return c->report.has_entry ? json_of_bytes_unless_empty(c->report.entry.id) : NULL;
}

/* --- verifying the bank records that an exhibit cites as its sources -------------------------- */

static json_t *cited_record_json(const struct verified_certificate *c)
{
    const struct fixing       f = report_fixing(&c->report);
    DEFER(json_unref) json_t *days =
        evidence_result_proves_unaltered(c->result) ? recording_delay_to_json(&f) : NULL;
    json_t *record = json_pack(
        "{s:s, s:o*, s:O*, s:O*, s:o*}", "result", evidence_result_name(c->result), "id",
        certified_record_id_json(c), "happened", json_object_get(days, "happened"), "fixed",
        json_object_get(days, "fixed"), "is_imported", f.is_imported ? json_true() : NULL);
    (void)json_object_update_new(record, record_shown_in_certificate_json(c));
    return record;
}

/* Whether `citation` in an exhibit refers to this verified bank record. Sequence numbers are unique
 * only within one loan or suit, so a citation by sequence number must come from the same one. */
static bool exhibit_cites_record(const struct entry *exhibit, struct bytes citation,
                                 const struct verified_certificate *record)
{
    const struct entry *e = &record->report.entry;
    const uint64_t      seq = bytes_eq(e->matter, exhibit->matter) ? e->seq : 0;
    return evidence_result_proves_unaltered(record->result) && bytes_eq(e->org, exhibit->org) &&
           exhibit_citation_includes_record(citation, (struct cited_record){e->id, seq});
}

static const json_t *find_record_by_field(const json_t *records, const char *field,
                                          const json_t *value)
{
    for (size_t i = 0; value != NULL && i < json_array_size(records); i++)
        if (json_equal(json_object_get(json_array_get(records, i), field), value))
            return json_array_get(records, i);
    return NULL;
}

/* Adds a cited bank record's recording delay (the time from its event until it was put on the
 * chain) to the exhibit's statistics. A correction's delay is counted from the original event. */
static void add_cited_record_to_delay_statistics(const json_t                  *record,
                                                 struct verified_evidence_item *item)
{
    const bool is_correction =
        bytes_eq(json_string_member_bytes(record, "kind"), BYTES_LIT("evidence.correction"));
    const json_t *event = is_correction ? find_record_by_field(item->records, "id",
                                                               json_object_get(record, "corrects"))
                                        : record;
    struct fixing f = recording_delay_from_json(record);
    f.happened = recording_delay_from_json(event).happened;
    add_source_record_to_delay_statistics(&item->recording_delay, &f);
    if (is_correction && fixing_days(&f) > 0 && item->result < GATE_LATE) item->result = GATE_LATE;
}

/* A contract is older than the suit, although its scans were bound for it. It has the day that
 * they state, but is proved unaltered only since the binding. */
static void date_binding_by_its_scans(struct verified_evidence_item *item)
{
    const json_t *scan = json_array_get(item->records, 0);
    if (!bytes_eq(json_string_member_bytes(scan, "kind"), BYTES_LIT(LOAN_PAPER_KIND))) return;
    item->recording_delay = (struct fixing){.happened = recording_delay_from_json(scan).happened,
                                            .fixed = item->recording_delay.fixed,
                                            .is_imported = item->recording_delay.is_imported};
}

/* Verifies the records that an exhibit cites. They count as fully checked only if the submitted
 * records are exactly those that the exhibit's certificate cites, each once. Otherwise a filer
 * could submit the promptly recorded ones and withhold the late ones. */
static enum gz_err verify_cited_records(struct evidence_verifier             *g,
                                        const struct court_filer             *filer,
                                        const struct submitted_evidence_item *submitted,
                                        struct verified_evidence_item        *item)
{
    const struct verify_report *paper = &item->certificate.report;
    DEFER(json_unref) json_t   *fields = disclosed_fields_json(paper);
    uint64_t                    cited_n = 0;
    (void)!text_to_u64(json_string_member_bytes(fields, "records_n"), UINT64_MAX, &cited_n);
    const bool is_binding =
        is_record_kind_suit_exhibit(paper->entry.kind) &&
        bytes_eq(json_string_member_bytes(fields, "title"), BYTES_LIT(LOAN_PAPER_BINDING));
    /* Only its scans can show that a binding is more than a paper made for the suit. */
    item->recording_delay.is_made |= is_binding && item->recording_delay.fixed.year != 0;
    bool is_whole = item->recording_delay.is_made && cited_n == submitted->records_n;
    for (size_t i = 0; i < submitted->records_n; i++) {
        DEFER(verified_certificate_fini) struct verified_certificate c = {0};
        TRY(evidence_verifier_check_file(g, filer, NULL, &submitted->records[i], &c));
        DEFER(json_unref) json_t *record = cited_record_json(&c);
        is_whole =
            is_whole &&
            exhibit_cites_record(&paper->entry, json_string_member_bytes(fields, "records"), &c) &&
            find_record_by_field(item->records, "seq", json_object_get(record, "seq")) == NULL;
        if (c.result > item->result) item->result = c.result;
        if (json_array_append(item->records, record) != 0) return GZ_MEMORY;
    }
    item->recording_delay.basis.is_checked = is_whole;
    for (size_t i = 0; i < submitted->records_n; i++)
        add_cited_record_to_delay_statistics(json_array_get(item->records, i), item);
    if (is_binding && is_whole) date_binding_by_its_scans(item);
    return GZ_OK;
}

/* --- verifying one item of evidence ----------------------------------------------------------- */

/* For a file that differs from its certificate: if the certificate alone is valid, finds the
 * recording date of the genuine file, so that the judge can ask for it. */
static enum gz_err find_date_when_original_was_recorded(struct evidence_verifier *g,
                                                        const struct court_filer *filer,
                                                        const struct upload      *certificate,
                                                        struct date              *out)
{
    DEFER(verified_certificate_fini) struct verified_certificate c = {0};
    TRY(evidence_verifier_check_file(g, filer, NULL, certificate, &c));
    if (evidence_result_proves_unaltered(c.result)) *out = report_fixing(&c.report).fixed;
    return GZ_OK;
}

enum gz_err evidence_item_verify(struct evidence_verifier *g, const struct court_filer *filer,
                                 const struct submitted_evidence_item *submitted,
                                 struct verified_evidence_item        *out)
{
    out->records = json_array();
    if (out->records == NULL) return GZ_MEMORY;
    TRY(evidence_verifier_check_file(g, filer, submitted->file, submitted->certificate,
                                     &out->certificate));
    out->result = out->certificate.result;
    if (evidence_result_proves_unaltered(out->result))
        out->recording_delay = report_fixing(&out->certificate.report);
    if (out->result == GATE_DIFFERS)
        TRY(find_date_when_original_was_recorded(g, filer, submitted->certificate,
                                                 &out->genuine_recorded_on));
    return verify_cited_records(g, filer, submitted, out);
}

bool verified_item_has_recording_delay(const struct verified_evidence_item *item)
{
    return evidence_result_proves_unaltered(item->result) || item->result == GATE_UNCERTIFIED;
}

json_t *verified_item_status_json(const struct verified_evidence_item *item, uint64_t number)
{
    return json_pack("{s:I, s:s, s:o*, s:o*}", "number", (json_int_t)number, "result",
                     evidence_result_name(item->result), "id",
                     certified_record_id_json(&item->certificate), "fixing",
                     verified_item_has_recording_delay(item)
                         ? recording_delay_to_json(&item->recording_delay)
                         : NULL);
}

json_t *verified_item_details_json(const struct verified_evidence_item *item, uint64_t number)
{
    json_t *out = verified_item_status_json(item, number);
    if (evidence_result_proves_unaltered(item->result)) {
        (void)json_object_update_new(out, record_shown_in_certificate_json(&item->certificate));
        (void)json_object_set_new(out, "file", disclosed_file_name_json(&item->certificate.report));
    }
    if (json_array_size(item->records) > 0) (void)json_object_set(out, "records", item->records);
    if (item->genuine_recorded_on.year != 0)
        (void)json_object_set_new(out, "original_fixed", json_of_date(item->genuine_recorded_on));
    return out;
}
