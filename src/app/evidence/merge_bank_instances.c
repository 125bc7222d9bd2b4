#include "app/evidence/merge_bank_instances.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/make_record.h"
#include "app/record/publish_outbox.h"
#include "store/evidence/audit.h"
#include "store/evidence/erasure.h"

enum { RECORDS_AT_ONCE = 500 }; /* How many records are merged per transaction. */
static_assert((int)RECORDS_AT_ONCE <= (int)SUBMISSION_ITEMS_MAX);

#define OWN_SOURCE "guzheng"

struct bank_merge_context {
    const struct bank_merge_request *request;
    /* The sorted hashes of records that were sent to the evidence log but are not in the database
     * being merged into. */
    struct buf                       submitted;
    struct submission_item           queued[RECORDS_AT_ONCE];
    uint32_t                         queued_n;
    struct bank_merge_result         result;
};
static void bank_merge_context_fini(struct bank_merge_context *w)
{
    buf_fini(&w->submitted);
}

/* --- sending the merged records' original hashes to the evidence log -------------------------- */

static int fingerprint_cmp(const void *a, const void *b)
{
    return memcmp(a, b, HASH_SIZE);
}

static enum gz_err load_fingerprints_of_submission(struct bank_merge_context *w, uint64_t seq)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    DEFER(buf_fini) struct buf                             memory = {0};
    struct submission                                      read;
    bool                                                   is_imported, is_carried;
    TRY(outbox_is_imported(w->request->surviving.db, seq, &is_imported));
    TRY(outbox_is_carried(w->request->surviving.db, seq, &is_carried));
    if (!is_imported && !is_carried) return GZ_OK;
    TRY(outbox_get(w->request->surviving.db, seq, &s));
    TRY(buf_reserve(&memory, SUBMISSION_MEMORY));
    struct arena arena = {.p = memory.p, .cap = SUBMISSION_MEMORY};
    TRY(submission_decode(buf_bytes(&s.wire), &arena, &read));
    for (uint32_t i = 0; i < read.items_n; i++)
        TRY(buf_add(&w->submitted, BYTES_OF(read.items[i].fingerprint.b)));
    return GZ_OK;
}

/* Loads the hashes of the records that are already in the evidence log or queued for it, so that
 * the merge does not send them again. */
static enum gz_err load_submitted_fingerprints(struct bank_merge_context *w)
{
    uint64_t last = 0;
    TRY(buf_reserve(&w->submitted, HASH_SIZE));
    TRY(outbox_last_seq(w->request->surviving.db, &last));
    for (uint64_t seq = 1; seq <= last; seq++) TRY(load_fingerprints_of_submission(w, seq));
    qsort(w->submitted.p, w->submitted.n / HASH_SIZE, HASH_SIZE, fingerprint_cmp);
    return GZ_OK;
}

static void queue_fingerprint_if_unsent(struct bank_merge_context *w, struct hash fingerprint)
{
    if (bsearch(fingerprint.b, w->submitted.p, w->submitted.n / HASH_SIZE, HASH_SIZE,
                fingerprint_cmp) == NULL)
        w->queued[w->queued_n++] = (struct submission_item){.fingerprint = fingerprint};
}

static enum gz_err submit_queued_fingerprints_to_outbox(struct bank_merge_context *w)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {.count = w->queued_n};
    if (w->queued_n == 0) return GZ_OK;
    TRY(outbox_last_seq(w->request->surviving.db, &s.seq));
    s.seq++;
    TRY(publish_sign(w->request->surviving.bank, &s, w->queued));
    w->result.queued_fingerprints += w->queued_n;
    w->queued_n = 0;
    return outbox_carry(w->request->surviving.db, &s);
}

/* --- merging the other bank instance's records ------------------------------------------------ */

/* Returns a message that explains why a record could not be read, or NULL if the error is not
 * specific to that record. */
static const char *explain_unreadable_record(enum gz_err e)
{
    if (e == GZ_ERASED) return "在另一副本中已依法销毁：请核对本行是否也须销毁";
    if (e == GZ_CORRUPT) return "在另一副本中无法读取：请由来源系统重新提交";
    return e == GZ_MALFORMED ? "本行缺少其类别或字段，或无法确定所属贷款：请由来源系统重新提交"
                             : NULL;
}

static enum gz_err import_record_of_other_instance(struct bank_merge_context *w,
                                                   const struct record       *r)
{
    DEFER(other_instance_record_free) struct other_instance_record *read = NULL;
    const struct bank_merge_request                                *o = w->request;
    struct record_origin                                            origin;
    struct intake_answer                                            answer;
    TRY(search_origin(o->other.db, r, &origin));
    if (strcmp(origin.source, OWN_SOURCE) == 0) {
        w->result.skipped_internal_records++;
        return GZ_OK;
    }
    const enum gz_err      e = other_instance_record_read(o->other, r, o->surviving.bank, &read);
    struct unmerged_record left = {r->uuid, r->kind, origin.source, origin.number,
                                   explain_unreadable_record(e)};
    if (e != GZ_OK) return left.why == NULL ? e : o->report_unmerged(o->ctx, &left);
    TRY(record_make(o->surviving.bank, o->surviving.db, &read->item, 0, o->now, &answer));
    w->result.merged += answer.result == INTAKE_ACCEPTED;
    w->result.duplicates += answer.result == INTAKE_REPEATED;
    if (answer.result == INTAKE_ACCEPTED || answer.result == INTAKE_REPEATED) return GZ_OK;
    left.why = answer.hint;
    return o->report_unmerged(o->ctx, &left);
}

static enum gz_err has_erasure_order(struct db *db, int64_t matter_id, bool *is_ordered)
{
    DEFER(erasure_fini) struct erasure order = {0};
    const enum gz_err                  e = erasure_get(db, matter_id, &order);
    *is_ordered = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Reports a record that was ordered destroyed in the installation being merged, but is still kept
 * in the installation that stays in use. */
static enum gz_err report_if_erased_only_in_other_instance(const struct bank_merge_request *o,
                                                           const struct record *other_record,
                                                           const struct record *existing_record)
{
    struct record_origin origin;
    bool                 is_there = false, is_here = false;
    TRY(has_erasure_order(o->other.db, other_record->matter_id, &is_there));
    if (is_there) TRY(has_erasure_order(o->surviving.db, existing_record->matter_id, &is_here));
    if (!is_there || is_here) return GZ_OK;
    TRY(search_origin(o->surviving.db, existing_record, &origin));
    return o->report_unmerged(
        o->ctx,
        &(struct unmerged_record){existing_record->uuid, existing_record->kind, origin.source,
                                  origin.number, explain_unreadable_record(GZ_ERASED)});
}

/* Copies one record from the installation being merged, unless it is already here. The record's
 * original hash is queued for the evidence log if that hash is neither stored here nor already
 * sent. This applies even if an earlier merge copied the record, because that merge's submission
 * may have been rolled back. */
static enum gz_err merge_record_of_other_instance(struct bank_merge_context *w, int64_t id)
{
    DEFER(record_fini) struct record other_record = {0}, existing_record = {0};
    enum gz_err                      e = record_get_id(w->request->other.db, id, &other_record);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = record_get(w->request->surviving.db, bytes_str(other_record.uuid), &existing_record);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK)
        TRY(report_if_erased_only_in_other_instance(w->request, &other_record, &existing_record));
    if (e == GZ_OK && hash_eq(existing_record.fingerprint, other_record.fingerprint)) return GZ_OK;
    queue_fingerprint_if_unsent(w, other_record.fingerprint);
    if (e == GZ_MISSING) return import_record_of_other_instance(w, &other_record);
    w->result.duplicates++;
    return GZ_OK;
}

static enum gz_err merge_next_record_batch(struct bank_merge_context *w, int64_t first_id)
{
    DB_BEGIN(w->request->surviving.db);
    for (int64_t id = first_id; id < first_id + RECORDS_AT_ONCE; id++)
        TRY(merge_record_of_other_instance(w, id));
    TRY(submit_queued_fingerprints_to_outbox(w));
    return db_commit(w->request->surviving.db);
}

static enum gz_err audit_bank_instance_merge(const struct bank_merge_context *w)
{
    DEFER(buf_fini) struct buf detail = {0};
    TRY(buf_addf(&detail, "taken=%llu known=%llu carried=%llu",
                 (unsigned long long)w->result.merged, (unsigned long long)w->result.duplicates,
                 (unsigned long long)w->result.queued_fingerprints));
    const struct audit a = {.at_ms = w->request->now.s * 1000 + w->request->now.ns / 1000000,
                            .action = BYTES_LIT("copy_merged"),
                            .matter = BYTES_LIT(""),
                            .who = w->request->operator_name,
                            .detail = buf_bytes(&detail)};
    DB_BEGIN(w->request->surviving.db);
    TRY(audit_add(w->request->surviving.db, &a));
    return db_commit(w->request->surviving.db);
}

enum gz_err merge_bank_instances(const struct bank_merge_request *o, struct bank_merge_result *out)
{
    DEFER(bank_merge_context_fini) struct bank_merge_context w = {.request = o};
    int64_t                                                  last = 0;
    TRY(load_submitted_fingerprints(&w));
    TRY(record_last_id(o->other.db, &last));
    for (int64_t first = 1; first <= last; first += RECORDS_AT_ONCE)
        TRY(merge_next_record_batch(&w, first));
    TRY(audit_bank_instance_merge(&w));
    *out = w.result;
    return GZ_OK;
}
