#include "app/litigation/collected/scan_ocr_queue.h"

#include <string.h>

#include "app/litigation/collected/record_scan_as_evidence.h"
#include "app/litigation/collected/match_scan_to_party.h"
#include "app/loan/confirm_ocr_from_records.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/loan_and_suit_list_cache.h"

enum gz_err any_scan_awaits_ocr(struct db *db, bool *out)
{
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    const enum gz_err e = scanned_document_get_least_confident(db, SCANNED_WAITING, 0, &p);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Returns the lowest OCR confidence among the fields. It is 0 if a field is missing or the kind of
 * document is unknown. */
static unsigned lowest_ocr_confidence(const json_t *result)
{
    const json_t *fields = json_object_get(result, "fields");
    unsigned      worst = 100;
    JSON_EACH(f, fields)
        if (recognition_field_confidence(f) < worst) worst = recognition_field_confidence(f);
    return json_array_size(fields) == 0 ? 0 : worst;
}

static enum gz_err store_scan_state(const struct litigation_context *l,
                                    struct scanned_document_row *p, const json_t *metadata,
                                    struct time now)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DB_BEGIN(l->db);
    p->changed_ms = time_to_ms(now);
    if (metadata != NULL) TRY(scan_encrypt_metadata(l->bank, l->db, metadata, p));
    TRY(scanned_document_update(l->db, p));
    TRY(list_cache_invalidate_loan(l->db, p->matter_id));
    return db_commit(l->db);
}

static enum gz_err open_waiting_scan(const struct litigation_context   *l,
                                     const struct scanned_document_row *p, json_t **metadata,
                                     struct buf *file)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    TRY(scan_decrypt_metadata(l->bank, l->db, p, metadata));
    return scan_decrypt_file(l->bank, l->db, p, file);
}

static bool is_transient_error(enum gz_err e)
{
    return e == GZ_BUSY || e == GZ_MEMORY || e == GZ_IO;
}

/* Checks an OCR result against the loan's records, and accepts uncertain values that the records
 * confirm. Returns GZ_DENIED, explained in *why, if the scan may belong to another loan or contains
 * further documents. */
static enum gz_err check_ocr_result_against_loan(const struct litigation_context *l,
                                                 const json_t *metadata, json_t *result,
                                                 struct buf *why)
{
    DEFER(key_gate_leave) struct key_gate   *gate = key_gate_enter(l->bank->gate);
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *detail = NULL;

    const enum gz_err e = loan_facts_read(l->bank, l->db, true,
                                          json_member_bytes(metadata, "contract_no"), &f, &detail);
    if (detail != NULL) (void)buf_add_str(why, detail);
    TRY(e);
    scan_confirm_unclear_fields_from_records(&f, result);
    TRY(scan_describe_extra_documents(&f, result, why));
    const struct scan_subject subject = scan_match_to_party(&f, result);
    if (subject.confirmation_reason != NULL) TRY(buf_add_str(why, subject.confirmation_reason));
    else if (json_member_bool(metadata, "by_borrower") && !scan_subject_is_proven(&subject))
        TRY(buf_add_str(why, "该材料按借款人查到，可能属于同名的他人：确属该笔贷款的方可存证"));
    return why->n == 0 ? GZ_OK : GZ_DENIED;
}

/* Records the OCR result if nothing is in doubt, and otherwise queues it for a person to
 * confirm. */
static enum gz_err store_ocr_result(const struct litigation_context *l,
                                    struct scanned_document_row *p, json_t *metadata,
                                    json_t *result, struct time now)
{
    DEFER(buf_fini) struct buf why = {0};
    enum gz_err                e = check_ocr_result_against_loan(l, metadata, result, &why);
    recognition_drop_doubtful_scope(result);
    p->ocr_confidence = lowest_ocr_confidence(result);
    json_object_set_new(metadata, "percent", json_integer(p->ocr_confidence));
    json_object_set(metadata, "result", result);
    const bool is_sure = p->ocr_confidence >= RECOGNITION_SURE_PERCENT &&
                         strcmp(json_member_str(result, "kind"), "unknown") != 0;
    if (e == GZ_OK)
        e = is_sure ? scan_record_as_evidence(l, p, metadata, NULL, false, now, &why) : GZ_DENIED;
    if (e == GZ_OK || is_transient_error(e)) return e;
    json_object_set_new(metadata, "why", json_of_bytes(buf_bytes(&why)));
    p->state = SCANNED_OPEN;
    return store_scan_state(l, p, metadata, now);
}

static enum gz_err run_ocr_on_waiting_scan(const struct litigation_context *l,
                                           struct recognition_engine       *r,
                                           struct scanned_document_row *p, struct time now,
                                           struct buf *stall_reason)
{
    DEFER(json_unref) json_t        *metadata = NULL;
    DEFER(json_unref) json_t        *result = NULL;
    DEFER(wiped_buf_fini) struct buf file = {0};
    DEFER(buf_fini) struct buf       why = {0};
    TRY(open_waiting_scan(l, p, &metadata, &file));
    result = json_incref(json_object_get(metadata, "brought"));
    (void)json_object_del(metadata, "brought");
    if (result != NULL) return store_ocr_result(l, p, metadata, result, now);
    log_line(LOG_INFO, "recognition", "reading a scanned paper id=%lld", (long long)p->id);
    const char                  *as = json_string_value(json_object_get(metadata, "as"));
    const enum ocr_document_type kind =
        *as == 0 ? RECOGNITION_UNKNOWN : ocr_document_type_from_name(bytes_str(as));
    const enum gz_err e = recognition_extract_file_fields(r, buf_bytes(&file), kind, &result, &why);
    if (e == GZ_OK) return store_ocr_result(l, p, metadata, result, now);
    if (is_transient_error(e)) {
        TRY(buf_add(stall_reason, buf_bytes(&why)));
        return e;
    }
    json_object_set_new(metadata, "why", json_of_bytes(buf_bytes(&why)));
    p->state = SCANNED_UNREADABLE;
    return store_scan_state(l, p, metadata, now);
}

enum gz_err scan_run_ocr_on_next_waiting(const struct litigation_context *l,
                                         struct recognition_engine *r, struct time now,
                                         bool *found_scan, struct buf *why)
{
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    enum gz_err e = scanned_document_get_least_confident(l->db, SCANNED_WAITING, 0, &p);
    *found_scan = e == GZ_OK;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = run_ocr_on_waiting_scan(l, r, &p, now, why);
    if (e == GZ_OK || is_transient_error(e)) return e;
    /* The loan's data was erased, or the stored scan is damaged. Mark the scan as unreadable, so
     * that it does not block the queue. */
    log_line(LOG_ERROR, "recognition", "a scanned paper cannot be read id=%lld error=%s",
             (long long)p.id, err_name(e));
    p.state = SCANNED_UNREADABLE;
    return store_scan_state(l, &p, NULL, now);
}
