#include "app/court/evidence/verify_filed_evidence.h"

#include <stdlib.h>

#include "app/court/evidence/evidence_item_check.h"
#include "app/court/evidence/evidence_uploads.h"
#include "base/heap_cleanup.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct filed_evidence_reader {
    struct db               *db;
    int64_t                  filing_id;
    struct court_filer       filer;
    struct evidence_verifier verifier;
    enum gz_err              verifier_error; /* of evidence_verifier_init */
    json_t                  *results;
};
static void filed_evidence_reader_fini(struct filed_evidence_reader *x)
{
    evidence_verifier_fini(&x->verifier);
    court_filer_fini(&x->filer);
    json_decref(x->results);
}

static enum gz_err verify_filed_evidence_item(struct filed_evidence_reader     *x,
                                              const struct filed_evidence_item *filed)
{
    const bool   is_certified = filed->certificate[0] != 0;
    const size_t n = json_array_size(filed->records);
    DEFER(verified_item_fini) struct verified_evidence_item item = {0};
    DEFER(free_pointer_at) struct upload         *records = calloc(n + 1, sizeof *records);
    DEFER(free_pointer_at) struct submitted_scan *scans = calloc(filed->scans.n + 1, sizeof *scans);
    struct upload                                 file, certificate;
    if (records == NULL || scans == NULL) return GZ_MEMORY;
    TRY(evidence_uploads_find(x->db, x->filing_id, filed->sm3, &file));
    if (is_certified)
        TRY(evidence_uploads_find(x->db, x->filing_id, filed->certificate, &certificate));
    for (size_t i = 0; i < n; i++)
        TRY(evidence_uploads_find(x->db, x->filing_id,
                                  json_string_value(json_array_get(filed->records, i)),
                                  &records[i]));
    for (size_t i = 0; i < filed->scans.n; i++) {
        const struct filed_scan *scan = &filed->scans.all[i];
        TRY(evidence_uploads_find(x->db, x->filing_id, scan->sm3, &scans[i].file));
        TRY(evidence_uploads_find(x->db, x->filing_id, scan->certificate, &scans[i].certificate));
    }
    const struct submitted_evidence_item handed = {
        &file, is_certified ? &certificate : NULL, n, records, filed->scans.n, scans};
    TRY(evidence_item_verify(&x->verifier, &x->filer, &handed, &item));
    const uint64_t number = (uint64_t)filed->number;
    return json_append(x->results, verified_item_details_json(&item, number));
}

/* An item of evidence is reported as pending if its file is lost or the trusted keys cannot be
 * loaded, so that staff can still open the filing. */
static enum gz_err add_verified_or_pending_item(void *ctx, const struct filed_evidence_item *filed)
{
    struct filed_evidence_reader *x = ctx;
    const enum gz_err             e =
        x->verifier_error == GZ_OK ? verify_filed_evidence_item(x, filed) : x->verifier_error;
    if (e == GZ_OK || e == GZ_MEMORY) return e;
    return json_append(x->results, json_pack("{s:I, s:s}", "number", (json_int_t)filed->number,
                                             "result", evidence_result_name(GATE_PENDING)));
}

enum gz_err filed_evidence_verify(const struct court_staff_context *d, const struct filing_row *f,
                                  const struct filing_content *filing, json_t **out)
{
    DEFER(filed_evidence_reader_fini) struct filed_evidence_reader x = {
        .db = d->db, .filing_id = f->id, .results = json_array()};
    TRY(court_filer_load_by_id(d->court, d->db, f->filer_id, &x.filer));
    x.verifier_error = evidence_verifier_init(d->court, &x.verifier);
    x.verifier.wait_left_ms = 0;
    TRY(evidence_uploads_visit_items(d->db, f->id, filing, add_verified_or_pending_item, &x));
    *out = json_incref(x.results);
    return GZ_OK;
}
