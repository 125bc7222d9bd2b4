#include "app/court/evidence/evidence_item_check.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/loan/loan_paper.h"
#include "app/verify/known_kinds.h"
#include "app/verify/report_fixing.h"
#include "base/heap_cleanup.h"
#include "base/text.h"
#include "host/json_object_builder.h"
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

/* What the exhibit's delay needs to know of a cited record. */
struct cited_source {
    char          id[ENTRY_ID_SIZE + 1], corrects[ENTRY_ID_SIZE + 1];
    uint64_t      seq;
    bool          is_scan, is_correction, has_file;
    struct fixing dates;
};

static struct cited_source cited_source_of(const struct verified_certificate *c)
{
    const struct entry *e = &c->report.entry;
    struct cited_source s = {0};
    if (!evidence_result_proves_unaltered(c->result)) return s;
    (void)snprintf(s.id, sizeof s.id, "%.*s", (int)e->id.n, (const char *)e->id.p);
    if (e->supersedes.n > 0)
        (void)snprintf(s.corrects, sizeof s.corrects, "%.*s", (int)e->supersedes.n,
                       (const char *)e->supersedes.p);
    s.seq = e->seq;
    s.is_scan = bytes_eq(e->kind, BYTES_LIT(LOAN_PAPER_KIND));
    s.is_correction = bytes_eq(e->kind, BYTES_LIT("evidence.correction"));
    s.dates = report_fixing(&c->report);
    return s;
}

/* Returns the index of the verified record with this evidence number, or n. */
static size_t find_source(const struct cited_source *sources, size_t n, struct bytes id)
{
    size_t i = 0;
    while (i < n && (id.n == 0 || !bytes_eq(bytes_str(sources[i].id), id))) i++;
    return i;
}

static bool repeats_earlier_source(const struct cited_source *sources, size_t at)
{
    for (size_t i = 0; i < at; i++)
        if (sources[i].seq == sources[at].seq) return true;
    return false;
}

static json_t *cited_record_json(const struct verified_certificate *c, const struct fixing *f)
{
    json_t *record =
        JSON_OBJECT_OF(PUT("result", evidence_result_name(c->result)),
                       PUT_IF_ANY("id", certified_record_id_json(c)),
                       PUT_IF_ANY("happened", json_of_date_unless_unset(f->happened)),
                       PUT_IF_ANY("fixed", json_of_date_unless_unset(f->fixed)),
                       PUT_IF(f->is_closing_balance, "is_closing_balance", json_true()),
                       PUT_IF(f->is_imported, "is_imported", json_true()));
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

/* A correction's delay is counted from the event that it corrects. */
static struct fixing dates_of_source(const struct cited_source *sources, size_t n, size_t at)
{
    struct fixing f = sources[at].dates;
    if (!sources[at].is_correction) return f;
    const size_t event = find_source(sources, n, bytes_str(sources[at].corrects));
    f.happened = event < n ? sources[event].dates.happened : (struct date){0};
    f.is_closing_balance = event < n && sources[event].dates.is_closing_balance;
    return f;
}

/* A scan that differs from its record fails the exhibit, as a record does. */
static enum gz_err verify_scans(struct evidence_verifier *g, const struct court_filer *filer,
                                const struct submitted_evidence_item *submitted,
                                struct cited_source *sources, struct verified_evidence_item *item)
{
    for (size_t i = 0; i < submitted->scans_n; i++) {
        DEFER(verified_certificate_fini) struct verified_certificate c = {0};
        const struct submitted_scan                                 *scan = &submitted->scans[i];
        TRY(evidence_verifier_check_file(g, filer, &scan->file, &scan->certificate, &c));
        if (c.result > item->result) item->result = c.result;
        if (!evidence_result_proves_unaltered(c.result)) continue;
        const size_t at = find_source(sources, submitted->records_n, c.report.entry.id);
        if (at == submitted->records_n) continue;
        sources[at].has_file = true;
        TRY(json_put(json_array_get(item->records, at), "scan", json_of_hash(scan->file.sm3)));
    }
    return GZ_OK;
}

/* Only its sources can show that a binding is more than a paper made for the suit. */
static enum exhibit_form form_of_binding(const struct cited_source *sources, size_t n)
{
    enum exhibit_form form = EXHIBIT_BOUND;
    for (size_t i = 0; i < n; i++) {
        if (sources[i].is_correction) continue;
        if (!sources[i].is_scan) return EXHIBIT_PRINTED;
        if (!sources[i].has_file) form = EXHIBIT_BOUND_WITHOUT_SCANS;
    }
    return form;
}

/* Verifies the records that an exhibit cites. They count as fully checked only if the submitted
 * records are exactly those that the exhibit's certificate cites, each once. Otherwise a filer
 * could submit the promptly recorded ones and withhold the late ones. */
static enum gz_err verify_cited_records(struct evidence_verifier             *g,
                                        const struct court_filer             *filer,
                                        const struct submitted_evidence_item *submitted,
                                        struct verified_evidence_item        *item)
{
    const struct verify_report                 *paper = &item->certificate.report;
    const size_t                                n = submitted->records_n;
    DEFER(json_unref) json_t                   *fields = disclosed_fields_json(paper);
    DEFER(free_pointer_at) struct cited_source *sources = calloc(n + 1, sizeof *sources);
    DEFER(free_pointer_at) struct fixing       *dates = calloc(n + 1, sizeof *dates);
    uint64_t                                    cited_n = 0;
    if (sources == NULL || dates == NULL) return GZ_MEMORY;
    (void)!text_to_u64(json_string_member_bytes(fields, "records_n"), UINT64_MAX, &cited_n);
    const struct bytes citation = json_string_member_bytes(fields, "records");
    bool               is_whole = cited_n == n;
    for (size_t i = 0; i < n; i++) {
        DEFER(verified_certificate_fini) struct verified_certificate c = {0};
        TRY(evidence_verifier_check_file(g, filer, NULL, &submitted->records[i], &c));
        sources[i] = cited_source_of(&c);
        is_whole = is_whole && exhibit_cites_record(&paper->entry, citation, &c) &&
                   !repeats_earlier_source(sources, i);
        if (c.result > item->result) item->result = c.result;
        TRY(json_append(item->records, cited_record_json(&c, &sources[i].dates)));
    }
    TRY(verify_scans(g, filer, submitted, sources, item));
    for (size_t i = 0; i < n; i++) {
        dates[i] = dates_of_source(sources, n, i);
        if (sources[i].is_correction && fixing_days(&dates[i]) > 0 && item->result < GATE_LATE)
            item->result = GATE_LATE;
    }
    const bool is_binding =
        item->recording_delay.fixed.year != 0 && is_record_kind_suit_exhibit(paper->entry.kind) &&
        bytes_eq(json_string_member_bytes(fields, "title"), BYTES_LIT(LOAN_PAPER_BINDING));
    const struct exhibit_basis basis = {is_binding ? form_of_binding(sources, n) : EXHIBIT_PRINTED,
                                        is_whole, dates, n};
    if (is_binding || item->recording_delay.is_made)
        item->recording_delay = fixing_of_exhibit(&item->recording_delay, &basis);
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
