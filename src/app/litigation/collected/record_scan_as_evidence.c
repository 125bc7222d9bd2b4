#include "app/litigation/collected/record_scan_as_evidence.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/collected/match_scan_to_party.h"
#include "app/loan/verify_evidence.h"
#include "app/record/make_record.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/read_fields.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/json_item.h"
#include "intake/masked_text.h"
#include "witness/witness_clock.h"

/* --- reading the scan's OCR values ------------------------------------------------------------ */

static const char *ocr_value_from_metadata(const json_t *metadata, const char *name)
{
    return scan_ocr_field_text(json_object_get(metadata, "result"), name);
}

/* Returns the first non-empty OCR value among the fields in `names`, or "". */
static const char *first_nonempty_ocr_value(const json_t *metadata, const char *const *names,
                                            size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *text = ocr_value_from_metadata(metadata, names[i]);
        if (*text != 0) return text;
    }
    return "";
}

/* Appends a sentence that lists the fields which a person confirmed although they fail validation,
 * so that readers of the record know. */
static enum gz_err describe_confirmed_invalid_fields(const json_t *metadata, struct buf *out)
{
    const json_t *name;
    size_t        i;
    json_array_foreach(json_object_get(metadata, "as_is"), i, name)
        TRY(buf_add_all(out, i == 0 ? "没有通过校验，经办人对照原件后照原样确认：" : "、",
                        json_string_value(name)));
    return GZ_OK;
}

/* --- building the scan's evidence record --- */

struct scan_record_input {
    const json_t              *metadata;
    const struct scan_subject *subject;
    const char  *confirmed_by; /* who confirmed the scan; NULL: recorded automatically */
    bool         is_corrected;
    int64_t      id;
    struct bytes source, file;
};

static bool pass_scan_file_to_record_parser(void *ctx, struct bytes, struct json_item_part *out)
{
    const struct scan_record_input *x = ctx;
    *out = (struct json_item_part){.content = x->file, .size = x->file.n};
    return true;
}

/* File types, recognised by their first bytes. */
static const struct scan_file_type {
    const char *magic_bytes, *media_type, *extension;
} scan_types[] = {{"\xff\xd8", "image/jpeg", "jpg"}, {"\x89PNG", "image/png", "png"},
                  {"BM", "image/bmp", "bmp"},        {"II", "image/tiff", "tif"},
                  {"MM", "image/tiff", "tif"},       {"", "application/pdf", "pdf"}};

static const struct scan_file_type *detect_scan_file_type(struct bytes file)
{
    const struct scan_file_type *t = scan_types;
    while (!bytes_starts(file, bytes_str(t->magic_bytes))) t++;
    return t;
}

/* The buffer size for the event ID of a scan's record: "scan-ID", or "scan-ID-N" for the Nth
 * correction. */
enum { SCAN_EVENT_SIZE = 64 };
static const char *format_event_id_for_scan(int64_t id, size_t corrections,
                                            char out[SCAN_EVENT_SIZE])
{
    (void)snprintf(out, SCAN_EVENT_SIZE, corrections == 0 ? "scan-%lld" : "scan-%lld-%zu",
                   (long long)id, corrections);
    return out;
}

static size_t scan_correction_count(const json_t *metadata)
{
    return json_array_size(json_object_get(metadata, "corrections"));
}

static json_t *scan_record_fields_json(const struct scan_record_input *x, const struct kind *kind,
                                       struct time now)
{
    static const char *const         names[] = {"姓名", "名称", "借款人", "付款人", "受送达人"};
    const struct scan_subject       *s = x->subject;
    const json_t                    *result = json_object_get(x->metadata, "result");
    DEFER(wiped_buf_fini) struct buf all = {0}, as_is = {0};
    char                             sure[16];
    const struct kind_field         *room = kind_field_named(kind, BYTES_LIT(READ_FIELDS));
    if (ocr_fields_encode(json_object_get(result, "fields"), room == NULL ? 0 : room->max,
                          CATALOG_TEXT_MAX, &all) != GZ_OK ||
        describe_confirmed_invalid_fields(x->metadata, &as_is) != GZ_OK)
        return NULL;
    (void)snprintf(sure, sizeof sure, "%lld%%", (long long)json_member_int(x->metadata, "percent"));
    json_t *fields = JSON_OBJECT_OF(
        PUT("contract_no", json_string_value(json_object_get(x->metadata, "contract_no"))),
        PUT("image_kind", json_string_value(json_object_get(result, "label"))),
        PUT("subject.name", s->name), PUT("subject.id_number", s->id_number),
        PUT("read.name", first_nonempty_ocr_value(x->metadata, names, COUNT_OF(names))),
        PUT("read.id_number", ocr_value_from_metadata(x->metadata, "证件号码")),
        PUT("read.credit_code", ocr_value_from_metadata(x->metadata, "信用代码")),
        PUT("read.address", ocr_value_from_metadata(x->metadata, "地址")),
        PUT("read.valid_until", ocr_value_from_metadata(x->metadata, "有效期止")),
        PUT("confidence", sure), PUT("result", s->match_result), PUT("algorithm", SCAN_ALGORITHM),
        PUT("algorithm_version", "v6"), PUT("gen_mechanism", "图像识别"),
        PUT("source_system", json_string_value(json_object_get(x->metadata, "source"))),
        PUT("occurred_at", now));
    if (fields == NULL) return NULL;
    if (all.n > 0) json_object_set_new(fields, READ_FIELDS, json_of_bytes(buf_bytes(&all)));
    if (as_is.n > 0) json_object_set_new(fields, "corroboration", json_of_bytes(buf_bytes(&as_is)));
    const json_t *last = json_array_get(json_object_get(x->metadata, "corrections"),
                                        scan_correction_count(x->metadata) - 1);
    if (last != NULL) json_object_set(fields, "reason", json_object_get(last, "reason"));
    if (x->confirmed_by != NULL)
        json_object_set_new(fields, "collected_by", json_string(x->confirmed_by));
    if (x->is_corrected) json_object_set_new(fields, "corrected_by", json_string(x->confirmed_by));
    if (s->credit_code.n > 0)
        json_object_set_new(fields, "subject.credit_code", json_of_bytes(s->credit_code));
    return fields;
}

static char *build_record_json_for_scan(const struct scan_record_input *x, const struct kind *kind,
                                        struct time now)
{
    const struct scan_file_type *type = detect_scan_file_type(x->file);
    const char   *number = json_string_value(json_object_get(x->metadata, "contract_no"));
    const json_t *result = json_object_get(x->metadata, "result");
    char          event[SCAN_EVENT_SIZE], name[128];
    (void)format_event_id_for_scan(x->id, scan_correction_count(x->metadata), event);
    /* Name the file after the kind of document. An archive's own names may contain folders or wrong
     * extensions, and staff could not correct them. */
    (void)snprintf(name, sizeof name, "%s.%s", json_string_value(json_object_get(result, "label")),
                   type->extension);
    DEFER(json_unref) json_t *item = JSON_OBJECT_OF(
        PUT("event_number", event), PUT("source", x->source), PUT("kind", kind->name),
        PUT("matter", number), PUT("fields", scan_record_fields_json(x, kind, now)),
        PUT("files", json_pack("[o]", JSON_OBJECT_OF(PUT("field", "file/1"), PUT("name", name),
                                                     PUT("media_type", type->media_type),
                                                     PUT("part", "file")))));
    return item == NULL ? NULL : json_dumps(item, JSON_COMPACT);
}

/* Records the scan as evidence of the record kind `record_kind`. answer->result is INTAKE_REFUSED
 * if the record is not valid for that kind. */
static enum gz_err try_recording_scan_as_evidence(const struct litigation_context *l,
                                                  struct scan_record_input        *x,
                                                  const char *record_kind, struct time now,
                                                  struct intake_answer *answer)
{
    DEFER(json_item_close) struct json_item_reader *reader = NULL;
    const struct json_item_parts parts = {x, pass_scan_file_to_record_parser, NULL};
    const struct kind           *k = catalog_kind(l->bank->catalog, bytes_str(record_kind));
    const size_t                 corrections = scan_correction_count(x->metadata);
    struct intake_item           item;
    char                         before[SCAN_EVENT_SIZE];
    char                        *text = build_record_json_for_scan(x, k, now);
    if (text == NULL) return GZ_MEMORY;
    enum gz_err e = json_item_open(l->bank->catalog, &reader);
    if (e == GZ_OK) e = json_item_read(reader, bytes_str(text), 0, now, &parts, &item);
    if (corrections > 0)
        item.corrects = bytes_str(format_event_id_for_scan(x->id, corrections - 1, before));
    if (e == GZ_OK && item.defects_n > 0) {
        *answer = (struct intake_answer){.result = INTAKE_REFUSED};
        (void)snprintf(answer->hint, sizeof answer->hint, "%s", item.defects[0].hint);
    } else if (e == GZ_OK) e = record_make(l->bank, l->db, &item, 0, now, answer);
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}

/* Records the scan as an OCR result (image.recognition). That kind of record needs the customer's
 * consent, so if it is refused, the scan is recorded as a litigation document (case.scan), which
 * needs no consent. The legal ground for processing the data is then the loan contract. */
static enum gz_err record_scan_as_ocr_result_or_plain_scan(const struct litigation_context *l,
                                                           struct scan_record_input        *x,
                                                           struct time                      now,
                                                           char        record[ENTRY_ID_SIZE + 1],
                                                           struct buf *why)
{
    struct intake_answer answer;
    TRY(try_recording_scan_as_evidence(l, x, "image.recognition", now, &answer));
    if (answer.result == INTAKE_REFUSED)
        TRY(try_recording_scan_as_evidence(l, x, "case.scan", now, &answer));
    if (answer.result != INTAKE_ACCEPTED) return refuse(why, GZ_CONFLICT, answer.hint);
    (void)snprintf(record, ENTRY_ID_SIZE + 1, "%s", answer.record.uuid);
    return GZ_OK;
}

enum gz_err scan_read_original_file(const struct litigation_context   *l,
                                    const struct scanned_document_row *p, const json_t *metadata,
                                    struct buf *file)
{
    const char *record = json_string_value(json_object_get(metadata, "record"));
    if (p->state == SCANNED_RECORDED)
        return evidence_read_first_file(l->bank, l->db, bytes_str(record), file);
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    return scan_decrypt_file(l->bank, l->db, p, file);
}

enum gz_err scan_record_as_evidence(const struct litigation_context *l,
                                    struct scanned_document_row *p, json_t *metadata,
                                    const char *confirmed_by, bool is_corrected, struct time now,
                                    struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf file = {0};
    TRY(scan_read_original_file(l, p, metadata, &file));
    DEFER(key_gate_leave) struct key_gate   *gate = key_gate_enter(l->bank->gate);
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *detail = NULL;
    char                                     record[ENTRY_ID_SIZE + 1];
    const char *number = json_string_value(json_object_get(metadata, "contract_no"));
    if (!witness_clock_is_trusted(l->bank->clock)) return GZ_BUSY;
    const enum gz_err e = loan_facts_read(l->bank, l->db, true, bytes_str(number), &f, &detail);
    if (detail != NULL) (void)buf_add_str(why, detail);
    TRY(e);
    const struct scan_subject s = scan_match_to_party(&f, json_object_get(metadata, "result"));
    if (confirmed_by == NULL && s.confirmation_reason != NULL)
        return refuse(why, GZ_DENIED, s.confirmation_reason);
    struct scan_record_input x = {.metadata = metadata,
                                  .subject = &s,
                                  .confirmed_by = confirmed_by,
                                  .is_corrected = is_corrected,
                                  .id = p->id,
                                  .source = f.source,
                                  .file = buf_bytes(&file)};
    DB_BEGIN(l->db);
    TRY(record_scan_as_ocr_result_or_plain_scan(l, &x, now, record, why));
    json_object_set_new(metadata, "record", json_string(record));
    json_object_set_new(metadata, "why", json_string(""));
    p->state = SCANNED_RECORDED;
    p->changed_ms = time_to_ms(now);
    TRY(scan_encrypt_metadata(l->bank, l->db, metadata, p));
    TRY(scanned_document_update(l->db, p));
    TRY(db_commit(l->db));
    l->on_new_records(l->ctx);
    return GZ_OK;
}
