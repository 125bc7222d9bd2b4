#include "app/litigation/collected/confirm_ocr_result.h"

#include <string.h>

#include "app/form/input_form.h"
#include "app/litigation/collected/record_scan_as_evidence.h"
#include "app/litigation/collected/validate_ocr_values.h"
#include "app/litigation/collected/match_scan_to_party.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "document/recognition/recognition.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "store/litigation/loan_and_suit_list_cache.h"

/* Loads and decrypts a scan that awaits confirmation. The caller must hold the lock on the
 * encryption keys (key_gate.h). */
static enum gz_err open_unconfirmed_scan(const struct litigation_context *l, int64_t id,
                                         struct scanned_document_row *p, json_t **metadata,
                                         struct buf *why)
{
    enum gz_err e = scanned_document_get(l->db, id, p);
    if (e == GZ_OK && p->state != SCANNED_OPEN) e = GZ_MISSING;
    if (e == GZ_MISSING) (void)buf_add_str(why, "该材料已由他人处理，或仍在识别中：请刷新页面");
    return e == GZ_OK ? scan_decrypt_metadata(l->bank, l->db, p, metadata) : e;
}

static enum gz_err open_scan_to_confirm(const struct litigation_context *l,
                                        const struct scan_confirmation  *a,
                                        struct scanned_document_row *p, json_t **metadata,
                                        struct buf *why)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    if (a->record == NULL) return open_unconfirmed_scan(l, a->id, p, metadata, why);
    TRY(scanned_document_get(l->db, a->id, p));
    if (p->state != SCANNED_RECORDED)
        return refuse(why, GZ_CONFLICT, "该材料未存证，无需更正：请刷新页面");
    TRY(scan_decrypt_metadata(l->bank, l->db, p, metadata));
    if (strcmp(json_string_value(json_object_get(*metadata, "record")), a->record) == 0)
        return GZ_OK;
    return refuse(why, GZ_CONFLICT, "该材料在您打开后已被他人更正：请刷新页面后查看");
}

/* --- correcting OCR values --- */

/* Replaces the text of one field, and sets *changed if the text differs. */
static enum gz_err correct_ocr_field(json_t *fields, const char *name, const json_t *value,
                                     bool *changed, struct buf *why)
{
    const char *text = json_string_value(value);
    if (text == NULL || json_string_length(value) > SCAN_VALUE_MAX)
        return refusef(why, GZ_MALFORMED, "%s不是文本，或内容过长", name);
    if (field_has_hidden(bytes_str(text)))
        return refusef(why, GZ_MALFORMED, "%s含有换行或不可见字符：请删除", name);
    JSON_EACH(f, fields) {
        if (strcmp(json_string_value(json_object_get(f, "name")), name) != 0) continue;
        *changed |= strcmp(json_string_value(json_object_get(f, "text")), text) != 0;
        json_object_set_new(f, "text", json_string(text));
        return GZ_OK;
    }
    return refusef(why, GZ_MALFORMED, "该类材料无“%s”项", name);
}

static enum gz_err correct_ocr_fields(json_t *ocr_result, const json_t *corrections, bool *changed,
                                      struct buf *why)
{
    json_t       *fields = json_object_get(ocr_result, "fields");
    const char   *name;
    const json_t *value;
    if (strcmp(json_string_value(json_object_get(ocr_result, "kind")), "unknown") == 0)
        return refuse(why, GZ_MALFORMED, "材料类型未确定：请先选择材料类型，由系统重新识别");
    json_object_foreach((json_t *)(uintptr_t)corrections, name, value)
        TRY(correct_ocr_field(fields, name, value, changed, why));
    JSON_EACH(f, fields) recognition_field_mark_confirmed(f);
    return GZ_OK;
}

static bool is_invalid_value_confirmed_by_user(const struct scan_confirmation *a,
                                               const json_t                   *field_name)
{
    JSON_EACH(confirmed_name, a->accepted_invalid_fields)
        if (json_equal(confirmed_name, field_name)) return true;
    return false;
}

/* Rejects an OCR value that fails validation, unless the user has confirmed that the document
 * really shows that value. The confirmed fields are listed under "as_is" in the scan's metadata, so
 * that the scan's evidence record can name them. */
static enum gz_err reject_unconfirmed_invalid_values(const struct scan_confirmation *a,
                                                     json_t *metadata, struct time now,
                                                     struct buf *why)
{
    DEFER(json_unref) json_t *faults = NULL, *names = json_array();
    TRY(scan_validate_ocr_result(json_object_get(metadata, "result"), date_in_beijing(now),
                                 &faults));
    JSON_EACH(fault, faults) {
        json_t *name = json_object_get(fault, "name");
        if (json_array_append(names, name) != 0) return GZ_MEMORY;
        if (is_invalid_value_confirmed_by_user(a, name)) continue;
        return refusef(why, GZ_MALFORMED,
                       "%s：%s，逐位核对。与原件一致的，请点击“与原件一致，按原样存证”",
                       json_string_value(name), json_string_value(json_object_get(fault, "why")));
    }
    return json_object_set(metadata, "as_is", names) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Validates the reason for correcting a recorded scan, and appends it to "corrections" in the
 * scan's metadata. The old record is kept, and the new one refers to it. */
static enum gz_err add_correction_reason(const struct scan_confirmation *a,
                                         const struct account *by, json_t *metadata,
                                         struct buf *why)
{
    const struct bytes reason = bytes_str(a->reason);
    size_t             characters = 0;
    for (size_t at = 0; at < reason.n; characters++) (void)text_next_rune(reason, &at);
    if (!text_says_something(reason) || characters > SCAN_REASON_MAX)
        return refusef(why, GZ_MALFORMED, "请填写更正原因，%d 字以内", SCAN_REASON_MAX);
    if (json_object_get(metadata, "corrections") == NULL)
        (void)json_object_set_new(metadata, "corrections", json_array());
    json_t *one = json_pack("{s:s, s:s, s:s}", "record", a->record, "person", by->person, "reason",
                            a->reason);
    return json_append(json_object_get(metadata, "corrections"), one);
}

enum gz_err scan_confirm_and_record(const struct litigation_context *l, const struct account *by,
                                    const struct scan_confirmation *a, struct time now,
                                    char record[ENTRY_ID_SIZE + 1], struct buf *why)
{
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    DEFER(json_unref) json_t                                    *metadata = NULL;
    bool                                                         is_corrected = false;
    TRY(open_scan_to_confirm(l, a, &p, &metadata, why));
    TRY(correct_ocr_fields(json_object_get(metadata, "result"), a->fields, &is_corrected, why));
    if (a->record != NULL && !is_corrected)
        return refuse(why, GZ_MALFORMED, "尚未修改：请先更正识别有误的项目");
    if (a->record != NULL) TRY(add_correction_reason(a, by, metadata, why));
    TRY(reject_unconfirmed_invalid_values(a, metadata, now, why));
    json_object_set_new(metadata, "person", json_string(by->person));
    p.decided_by = by->id;
    TRY(scan_record_as_evidence(l, &p, metadata, by->name, is_corrected, now, why));
    const char *number = json_string_value(json_object_get(metadata, "record"));
    memcpy(record, number, strlen(number) + 1);
    return GZ_OK;
}

enum gz_err scan_check_corrections(const struct litigation_context *l,
                                   const struct scan_confirmation *a, struct time now, json_t **out,
                                   struct buf *why)
{
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    DEFER(json_unref) json_t                                    *metadata = NULL, *faults = NULL;
    DEFER(loan_facts_fini) struct loan_facts                     f = {0};
    bool                                                         is_corrected = false;
    const char                                                  *detail = "";
    TRY(open_scan_to_confirm(l, a, &p, &metadata, why));
    json_t     *ocr_result = json_object_get(metadata, "result");
    const char *number = json_string_value(json_object_get(metadata, "contract_no"));
    TRY(correct_ocr_fields(ocr_result, a->fields, &is_corrected, why));
    TRY(scan_validate_ocr_result(ocr_result, date_in_beijing(now), &faults));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    const enum gz_err e = loan_facts_read(l->bank, l->db, true, bytes_str(number), &f, &detail);
    if (e != GZ_OK) return refuse(why, e, detail);
    const char *doubt = scan_match_to_party(&f, ocr_result).confirmation_reason;
    *out = json_pack("{s:O, s:s}", "faults", faults, "doubt", doubt == NULL ? "" : doubt);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- discarding a scan or reading it again --- */

static enum gz_err discard_or_requeue_unconfirmed_scan(const struct litigation_context *l,
                                                       const struct account *by, int64_t id,
                                                       enum scan_processing_state state,
                                                       const char                *metadata_key,
                                                       const char *metadata_value, struct time now,
                                                       struct buf *why)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    DEFER(json_unref) json_t                                    *metadata = NULL;
    DB_BEGIN(l->db);
    TRY(open_unconfirmed_scan(l, id, &p, &metadata, why));
    json_object_set_new(metadata, metadata_key, json_string(metadata_value));
    json_object_set_new(metadata, "person", json_string(by->person));
    p.state = state;
    p.decided_by = by->id;
    p.changed_ms = time_to_ms(now);
    TRY(scan_encrypt_metadata(l->bank, l->db, metadata, &p));
    TRY(scanned_document_update(l->db, &p));
    TRY(list_cache_invalidate_loan(l->db, p.matter_id));
    return db_commit(l->db);
}

enum gz_err scan_requeue_as_document_kind(const struct litigation_context *l,
                                          const struct account *by, int64_t id, const char *kind,
                                          struct time now, struct buf *why)
{
    const enum ocr_document_type k = ocr_document_type_from_name(bytes_str(kind));
    if (k == RECOGNITION_KINDS_N || k == RECOGNITION_UNKNOWN)
        return refuse(why, GZ_MALFORMED, "请从列表中选择材料类型");
    return discard_or_requeue_unconfirmed_scan(l, by, id, SCANNED_WAITING, "as",
                                               ocr_document_type_identifier(k), now, why);
}

enum gz_err scan_discard(const struct litigation_context *l, const struct account *by, int64_t id,
                         const char *reason, struct time now, struct buf *why)
{
    if (form_trim_whitespace(bytes_str(reason)).n == 0 ||
        strlen(reason) > (size_t)4 * SCAN_REASON_MAX)
        return refusef(why, GZ_MALFORMED, "请填写不予采用的原因，%d 字以内", SCAN_REASON_MAX);
    return discard_or_requeue_unconfirmed_scan(l, by, id, SCANNED_DROPPED, "why", reason, now, why);
}
