#include "app/court/evidence/recheck_pending_evidence.h"

#include "app/court/evidence/validate_submitted_filing.h"
#include "app/court/evidence/verification_report_store.h"
#include "app/court/filing_status.h"
#include "app/outage.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/status_webhook_queue.h"
#include "vault/object_store.h"

/* A filing with evidence that could not be verified yet. */
struct filing_with_pending_evidence {
    const struct court                   *court;
    struct db                            *db;
    struct filing_row                     filed;
    struct court_filer                    filer;
    struct buf                            filing_json;
    struct filing_with_validation_results rechecked; /* the result of checking the filing again */
    bool                                  is_changed;
};
static void filing_with_pending_evidence_fini(struct filing_with_pending_evidence *w)
{
    filing_validation_results_fini(&w->rechecked);
    wiped_buf_fini(&w->filing_json);
    court_filer_fini(&w->filer);
    filing_row_fini(&w->filed);
}

static enum gz_err recheck_filing_evidence(struct filing_with_pending_evidence *w)
{
    DEFER(buf_fini) struct buf                             sealed = {0};
    DEFER(evidence_verifier_fini) struct evidence_verifier gate = {0};
    TRY(court_filer_load_by_id(w->court, w->db, w->filed.filer_id, &w->filer));
    TRY(filing_row_get_submitted_json(w->db, w->filed.id, &sealed));
    TRY(vault_unseal(&w->filer.encryption_key, bytes_str(w->filed.receipt_id), buf_bytes(&sealed),
                     &w->filing_json));
    TRY(filing_parse_submitted_json(buf_bytes(&w->filing_json), &w->rechecked));
    TRY(evidence_verifier_init(w->court, &gate));
    /* Do not wait for the chain copy to catch up; the next recheck tries again */
    gate.wait_left_ms = 0;
    const struct filing_check_context b = {
        .court = w->court, .db = w->db, .verifier = &gate, .filer = &w->filer, .now = clock_now()};
    return filing_validate_submission(&b, &w->rechecked);
}

/* --- replacing pending verification results with final ones ----------------------------------- */

static bool is_evidence_result_pending(const json_t *item)
{
    const char *result = json_string_value(json_object_get(item, "result"));
    return result != NULL && strcmp(result, evidence_result_name(GATE_PENDING)) == 0;
}

/* Whether two results concern the same item of evidence. Compares the record ID as well as the
 * number, because a supplement may have replaced the item with that number. */
static bool is_same_evidence_item(const json_t *a, const json_t *b)
{
    return json_equal(json_object_get(a, "number"), json_object_get(b, "number")) != 0 &&
           json_equal(json_object_get(a, "id"), json_object_get(b, "id")) != 0;
}

static json_t *find_final_evidence_result(const json_t *pending, const json_t *found)
{
    JSON_EACH(item, found)
        if (!is_evidence_result_pending(item) && is_same_evidence_item(pending, item)) return item;
    return NULL;
}

/* Replaces the pending verification results with the final ones from `found`. Returns how many were
 * replaced. */
static size_t replace_pending_results(json_t *results, const json_t *found)
{
    size_t  i, n = 0;
    json_t *old;
    json_array_foreach(results, i, old) {
        json_t *item =
            is_evidence_result_pending(old) ? find_final_evidence_result(old, found) : NULL;
        if (item != NULL && json_array_set(results, i, item) == 0) n++;
    }
    return n;
}

static enum gz_err update_filing_evidence_results(struct filing_with_pending_evidence *w)
{
    DEFER(json_unref) json_t                 *status = filing_status_load(&w->filed);
    const struct evidence_results_with_report e = {w->rechecked.evidence,
                                                   buf_bytes(&w->rechecked.report)};
    if (status == NULL) return GZ_CORRUPT;
    if (replace_pending_results(json_object_get(status, "evidence"), w->rechecked.evidence) == 0)
        return GZ_OK;
    w->is_changed = true;
    TRY(verification_report_store(w->court, w->db, &w->filer, &e, &w->filed, status));
    return status_webhook_enqueue_for_filing(w->db, &w->filed, clock_now());
}

/* A follow-up filing's evidence is also listed in its suit's status, so update the results there
 * too. */
static enum gz_err update_parent_suit_evidence(struct filing_with_pending_evidence *w)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    if (!w->is_changed || w->filed.parent_filing_id == 0) return GZ_OK;
    TRY(filing_row_get_by_id(w->db, w->filed.parent_filing_id, &suit));
    DEFER(json_unref) json_t *status = filing_status_load(&suit);
    if (status == NULL) return GZ_CORRUPT;
    if (replace_pending_results(json_object_get(status, "evidence"), w->rechecked.evidence) == 0)
        return GZ_OK;
    const struct docket_entry_draft e = {
        .by = BY_PLATFORM, .code = "verified", .at = clock_now(), .text = w->filed.reference};
    TRY(filing_status_apply_change(&suit, status, &e));
    TRY(filing_row_update(w->db, &suit));
    return status_webhook_enqueue_for_filing(w->db, &suit, clock_now());
}

/* Stores the new results. The row is reloaded first, because it may have changed while the files
 * were read. */
static enum gz_err store_rechecked_results(struct filing_with_pending_evidence *w)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_early(w->db));
    open = w->db;
    TRY(filing_row_get_by_id(w->db, w->filed.id, &w->filed));
    TRY(update_filing_evidence_results(w));
    TRY(update_parent_suit_evidence(w));
    open = NULL;
    return db_commit(w->db);
}

/* --- rechecking all filings with pending evidence --------------------------------------------- */

static enum gz_err recheck_and_store_evidence(struct filing_with_pending_evidence *w)
{
    TRY(recheck_filing_evidence(w));
    TRY(store_rechecked_results(w));
    if (!w->is_changed) return GZ_OK;
    TRY(db_sync(w->db));
    w->court->recorded(w->court->ctx);
    w->court->changed(w->court->ctx);
    return GZ_OK;
}

enum gz_err pending_evidence_recheck_all(const struct court *c, struct db *db)
{
    for (int64_t after = 0;;) {
        DEFER(filing_with_pending_evidence_fini) struct filing_with_pending_evidence w = {
            .court = c, .db = db};
        enum gz_err e = filing_row_next_with_evidence_to_verify(db, after, &w.filed);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        after = w.filed.id;
        e = recheck_and_store_evidence(&w);
        if (outage_explains(e) || outage_is_on() || object_store_trouble() != NULL) return GZ_BUSY;
        if (e != GZ_OK)
            log_line(LOG_ERROR, "court", "waiting evidence was not checked filing=%lld: %s",
                     (long long)after, err_name(e));
    }
}
