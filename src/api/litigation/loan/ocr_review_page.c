#include "api/litigation/loan/ocr_review_page.h"

#include <stdio.h>
#include <string.h>

#include "api/table_export.h"
#include "api/socket_command_helpers.h"
#include "app/litigation/lists/defaulted_borrower_name.h"
#include "app/litigation/collected/confirm_ocr_result.h"
#include "app/litigation/collected/record_scan_as_evidence.h"
#include "app/litigation/collected/validate_ocr_values.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/recognition.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { DAY_MS = 24 * 3600 * 1000 };

/* The context of one request on the page of scanned documents. */
struct scan_request_context {
    const struct litigation_context *l;
    const struct page_call          *call;
    json_t                          *rows;
    /* Counts the scans that the user may see, even beyond the row limit. */
    size_t                           visible_count;
};

/* --- listing scanned documents and showing their OCR results ---------------------------------- */

static enum gz_err check_scan_loan_access(const struct scan_request_context *v,
                                          const struct scanned_document_row *p)
{
    return loan_check_user_access_and_audit(v->l->bank, v->l->db, &v->call->permit, p->matter_id);
}

/* Decrypts a scan's description and OCR result. This takes the lock that guards the data keys
 * (key_gate), so do not call it inside loan_check_user_access_and_audit, which takes the same lock.
 */
static enum gz_err decrypt_scan_description(const struct litigation_context   *l,
                                            const struct scanned_document_row *p,
                                            json_t                           **description)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    return scan_decrypt_metadata(l->bank, l->db, p, description);
}

static size_t count_doubtful_ocr_fields(const json_t *fields)
{
    size_t n = 0;
    JSON_EACH(f, fields) n += !recognition_field_is_confident(f);
    return n;
}

/* Encodes the details of a scanned document that both the list of scans and the scan's own page
 * show. */
static json_t *scanned_document_json(const struct scanned_document_row *p,
                                     const json_t                      *description)
{
    const json_t *result = json_object_get(description, "result");
    const char   *kind = result == NULL ? ocr_document_type_identifier(RECOGNITION_UNKNOWN)
                                        : json_member_str(result, "kind");
    const char   *label = result == NULL ? ocr_document_type_chinese_name(RECOGNITION_UNKNOWN)
                                         : json_member_str(result, "label");
    return JSON_OBJECT_OF(
        PUT("id", p->id), PUT("contract_no", json_member_str(description, "contract_no")),
        PUT("name", json_member_str(description, "name")), PUT("kind", kind), PUT("label", label),
        PUT("source", json_member_str(description, "source")),
        PUT("at", json_member_str(description, "at")),
        PUT("state", scan_processing_state_name(p->state)),
        PUT("confidence", json_integer((int)p->ocr_confidence)),
        PUT("doubts",
            json_integer((int)count_doubtful_ocr_fields(json_object_get(result, "fields")))),
        PUT("why", json_member_str(description, "why")),
        PUT("record", json_member_str(description, "record")),
        PUT("person", json_member_str(description, "person")));
}

static enum gz_err add_scan_list_row(void *ctx, const struct scanned_document_row *p)
{
    struct scan_request_context *v = ctx;
    DEFER(json_unref) json_t    *about = NULL;
    enum gz_err                  e = check_scan_loan_access(v, p);
    if (e == GZ_MISSING) return GZ_OK;
    if (e == GZ_OK && v->visible_count++ >= list_row_limit(v->call, SCAN_PAGE_ROWS)) return GZ_OK;
    if (e == GZ_OK) e = decrypt_scan_description(v->l, p, &about);
    if (e == GZ_ERASED) return GZ_OK; /* The loan's data were destroyed, and the scan with them. */
    TRY(e);
    json_t *row = scanned_document_json(p, about);
    copy_borrower_name_from_list_summary(v->l->bank, v->l->db, p->matter_id, row);
    return json_append(v->rows, row);
}

/* Returns why OCR is halted, as a new JSON string. The stored reason may be truncated inside a
 * multi-byte character, so only its valid UTF-8 prefix is used. */
static json_t *ocr_stall_reason_json(struct ocr_stall_reason *reason)
{
    DEFER(buf_fini) struct buf why = {0};
    if (ocr_stall_reason_get(reason, &why) != GZ_OK) return NULL;
    const size_t n = text_utf8_front(buf_bytes(&why));
    return json_stringn(n == 0 ? "" : (const char *)why.p, n);
}

static enum gz_err find_loan_by_contract_no(const struct litigation_context *l,
                                            const char *contract_no, int64_t *matter_id)
{
    DEFER(key_gate_leave) struct key_gate   *gate = key_gate_enter(l->bank->gate);
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *reason = "";
    TRY(loan_facts_read(l->bank, l->db, true, bytes_str(contract_no), &f, &reason));
    *matter_id = f.matter_id;
    return GZ_OK;
}

/* Lists all scans of one loan, however long ago staff confirmed or discarded them. */
static enum gz_err list_scans_of_loan(struct scan_request_context *v, const char *contract_no)
{
    int64_t           matter_id = 0;
    const enum gz_err e = find_loan_by_contract_no(v->l, contract_no, &matter_id);
    if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_MALFORMED) return GZ_OK;
    TRY(e);
    return scanned_document_list_of_loan(v->l->db, matter_id, add_scan_list_row, v);
}

static enum gz_err get_scanned_documents(void *ctx, struct page_call *call, json_t **answer)
{
    enum { MANY = 10000 };
    struct litigation_pages_context                             *page = ctx;
    DEFER(json_unref) json_t                                    *list = json_array();
    DEFER(json_unref) json_t                                    *waiting = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(page->site->pool, &l, &call->why));
    struct scan_request_context open = {l, call, list, 0};
    struct scan_request_context unread = {l, call, waiting, 0};
    TRY(scanned_document_list_in_state(l->db, SCANNED_OPEN, list_row_limit(call, MANY),
                                       add_scan_list_row, &open));
    TRY(scanned_document_list_in_state(l->db, SCANNED_WAITING, MANY, add_scan_list_row, &unread));
    const char   *contract_no = http_query(call->request, "contract_no");
    const int64_t since_ms = time_to_ms(call->now) - (int64_t)SCAN_PAGE_DAYS * DAY_MS;
    if (contract_no != NULL) (void)json_array_clear(list);
    struct scan_request_context done = {l, call, list, json_array_size(list)};
    TRY(contract_no != NULL
            ? list_scans_of_loan(&done, contract_no)
            : scanned_document_list_finished_since(
                  l->db, since_ms, list_row_limit(call, SCAN_PAGE_ROWS), add_scan_list_row, &done));
    *answer = json_pack("{s:I, s:I, s:o, s:O}", "open", (json_int_t)open.visible_count, "reading",
                        (json_int_t)unread.visible_count, "halt",
                        ocr_stall_reason_json(&page->ocr_stall), "recognitions", list);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* The search for the next scan that awaits confirmation and that the user may see. `skipped_id` is
 * the scan to skip, and `found_id` is 0 if there is none. */
struct next_scan_search {
    struct scan_request_context request;
    int64_t                     skipped_id, found_id;
};

static enum gz_err select_scan_if_first_accessible(void *ctx, const struct scanned_document_row *p)
{
    struct next_scan_search *s = ctx;
    if (s->found_id != 0 || p->id == s->skipped_id) return GZ_OK;
    const enum gz_err e = check_scan_loan_access(&s->request, p);
    if (e == GZ_OK) s->found_id = p->id;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err set_next_unconfirmed_scan_id(const struct scan_request_context *v,
                                                int64_t skipped_scan_id, json_t *answer)
{
    struct next_scan_search s = {*v, skipped_scan_id, 0};
    TRY(scanned_document_list_in_state(v->l->db, SCANNED_OPEN, SCAN_PAGE_ROWS,
                                       select_scan_if_first_accessible, &s));
    json_object_set_new(answer, "next", s.found_id == 0 ? json_null() : json_integer(s.found_id));
    return GZ_OK;
}

/* Loads a scan and checks that its loan is in the user's access scope. */
static enum gz_err load_scan_with_access_check(const struct scan_request_context *v, int64_t id,
                                               struct scanned_document_row *p, struct buf *why)
{
    enum gz_err e = scanned_document_get(v->l->db, id, p);
    if (e == GZ_OK) e = check_scan_loan_access(v, p);
    if (e == GZ_MISSING) (void)buf_add_str(why, "材料不存在，或属于其他支行的贷款");
    return e;
}

static json_t *scan_page_images_json(int64_t scan_id, const json_t *ocr_result)
{
    json_t       *pages = json_array();
    const json_t *page;
    size_t        i;
    json_array_foreach(json_object_get(ocr_result, "pages"), i, page) {
        char path[64];
        (void)snprintf(path, sizeof path, "/api/recognitions/%lld/pages/%zu", (long long)scan_id,
                       i + 1);
        json_array_append_new(pages, json_pack("{s:O, s:O, s:s}", "width",
                                               json_object_get(page, "width"), "height",
                                               json_object_get(page, "height"), "picture", path));
    }
    return pages;
}

static json_t *array_member_or_empty(const json_t *object, const char *name)
{
    json_t *list = json_object_get(object, name);
    return list == NULL ? json_array() : json_incref(list);
}

/* Splits an OCR field's name into the JSON members "label" and "place". If a file holds several
 * documents, a field name ends in its document's position, as in 地址（第1页第2份） (address, page
 * 1, document 2). */
static void split_field_label_and_position(json_t *field)
{
    const char  *name = json_member_str(field, "name"), *mark = strstr(name, "（第");
    const size_t n = mark == NULL ? strlen(name) : (size_t)(mark - name);
    const char  *place = mark == NULL ? "" : mark + strlen("（");
    json_object_set_new(field, "label", json_stringn(name, n));
    json_object_set_new(field, "place",
                        json_stringn(place, mark == NULL ? 0 : strlen(place) - strlen("）")));
}

/* Returns the fields that OCR has read, for display. Their confidence is recomputed, because older
 * releases sometimes stored too low a value. */
static json_t *ocr_fields_json(const json_t *result)
{
    json_t *fields = array_member_or_empty(result, "fields");
    JSON_EACH(f, fields) {
        json_object_set_new(f, "confidence", json_integer(recognition_field_confidence(f)));
        split_field_label_and_position(f);
    }
    return fields;
}

static enum gz_err add_ocr_details_to_json(const struct scan_request_context *v,
                                           const struct scanned_document_row *p,
                                           const json_t *description, json_t *answer)
{
    const json_t *result = json_object_get(description, "result");
    json_t       *faults = NULL;
    TRY(scan_validate_ocr_result(result, date_in_beijing(v->call->now), &faults));
    json_t *details = json_pack(
        "{s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "fields", ocr_fields_json(result), "remarks",
        array_member_or_empty(result, "remarks"), "pages",
        scan_page_images_json(p->id, p->state == SCANNED_OPEN ? result : NULL), "recorded_pages",
        scan_page_images_json(p->id, p->state == SCANNED_RECORDED ? result : NULL), "faults",
        faults, "as_is", array_member_or_empty(description, "as_is"), "corrections",
        array_member_or_empty(description, "corrections"));
    if (json_object_update_new(answer, details) != 0) return GZ_MEMORY;
    return set_next_unconfirmed_scan_id(v, p->id, answer);
}

static enum gz_err build_scan_detail_json(const struct scan_request_context *v,
                                          const struct scanned_document_row *p, json_t **answer)
{
    DEFER(json_unref) json_t *about = NULL;
    TRY(decrypt_scan_description(v->l, p, &about));
    *answer = scanned_document_json(p, about);
    return *answer == NULL ? GZ_MEMORY : add_ocr_details_to_json(v, p, about, *answer);
}

static enum gz_err send_scan_page_image(const struct scan_request_context *v,
                                        const struct scanned_document_row *p, uint64_t page,
                                        struct http_reply *reply)
{
    DEFER(json_unref) json_t        *about = NULL;
    DEFER(wiped_buf_fini) struct buf file = {0};
    TRY(decrypt_scan_description(v->l, p, &about));
    TRY(scan_read_original_file(v->l, p, about, &file));
    const json_t *pages = json_object_get(json_object_get(about, "result"), "pages");
    const json_t *shown = page == 0 ? NULL : json_array_get(pages, page - 1);
    if (shown == NULL) return GZ_MISSING;
    TRY(recognition_render_page_jpeg(buf_bytes(&file), (unsigned)page,
                                     (unsigned)json_member_int(shown, "turn"), &reply->body));
    reply->content_type = "image/jpeg";
    reply->status = 200;
    return GZ_OK;
}

/* Parses the scan's ID and the optional page number from the path. Without a page, *page is 0. */
static enum gz_err parse_scan_id_and_page(const struct bytes *path_values, uint64_t *id,
                                          uint64_t *page)
{
    *page = 0;
    if (text_to_u64(path_values[0], INT64_MAX, id) != GZ_OK) return GZ_MISSING;
    if (path_values[1].n == 0) return GZ_OK;
    return text_to_u64(path_values[1], UINT32_MAX, page) == GZ_OK && *page > 0 ? GZ_OK : GZ_MISSING;
}

static enum gz_err get_scanned_document(void *ctx, struct page_call *call, json_t **answer)
{
    struct litigation_pages_context                             *page = ctx;
    uint64_t                                                     id, number;
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(parse_scan_id_and_page(call->path_values, &id, &number));
    TRY(litigation_context_acquire(page->site->pool, &l, &call->why));
    const struct scan_request_context v = {l, call, NULL, 0};
    TRY(load_scan_with_access_check(&v, (int64_t)id, &p, &call->why));
    if (number == 0) return build_scan_detail_json(&v, &p, answer);
    const enum gz_err e = send_scan_page_image(&v, &p, number, call->reply);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "该页图片不存在");
    return e;
}

/* --- checking, confirming or discarding a scan's OCR result ----------------------------------- */

/* An action on a scan. run_ocr_review_action calls it after checking that the user may see the
 * loan. */
typedef enum gz_err (*scan_action_handler)(const struct scan_request_context *v, int64_t id,
                                           json_t *answer, struct buf *why);

static enum gz_err run_ocr_review_action(void *ctx, struct page_call *call,
                                         scan_action_handler handler, json_t **answer)
{
    struct litigation_pages_context                             *page = ctx;
    DEFER(json_unref) json_t                                    *a = json_object();
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {0};
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    const int64_t id = json_member_int(call->body, "id");
    TRY(litigation_context_acquire(page->site->pool, &l, &call->why));
    const struct scan_request_context v = {l, call, NULL, 0};
    TRY(load_scan_with_access_check(&v, id, &p, &call->why));
    TRY(handler(&v, id, a, &call->why));
    TRY(set_next_unconfirmed_scan_id(&v, id, a));
    *answer = json_incref(a);
    return GZ_OK;
}

static struct scan_confirmation scan_confirmation_from_body(const json_t *body, int64_t scan_id)
{
    return (struct scan_confirmation){.id = scan_id,
                                      .fields = json_object_get(body, "fields"),
                                      .accepted_invalid_fields = json_object_get(body, "as_is"),
                                      .record = json_string_value(json_object_get(body, "record")),
                                      .reason = json_member_str(body, "reason")};
}

static enum gz_err confirm_ocr_result(const struct scan_request_context *v, int64_t id,
                                      json_t *answer, struct buf *why)
{
    char                           record[ENTRY_ID_SIZE + 1] = "";
    const char                    *kind = json_member_str(v->call->body, "kind");
    const struct scan_confirmation a = scan_confirmation_from_body(v->call->body, id);
    TRY(*kind != 0 ? scan_requeue_as_document_kind(v->l, &v->call->who, id, kind, v->call->now, why)
                   : scan_confirm_and_record(v->l, &v->call->who, &a, v->call->now, record, why));
    json_object_set_new(answer, "evidence", json_string(record));
    return GZ_OK;
}

static enum gz_err post_confirm_ocr_result(void *ctx, struct page_call *call, json_t **answer)
{
    return run_ocr_review_action(ctx, call, confirm_ocr_result, answer);
}

static enum gz_err validate_ocr_corrections(const struct scan_request_context *v, int64_t id,
                                            json_t *answer, struct buf *why)
{
    const struct scan_confirmation a = scan_confirmation_from_body(v->call->body, id);
    json_t                        *found = NULL;
    TRY(scan_check_corrections(v->l, &a, v->call->now, &found, why));
    return json_object_update_new(answer, found) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err post_validate_ocr_corrections(void *ctx, struct page_call *call, json_t **answer)
{
    return run_ocr_review_action(ctx, call, validate_ocr_corrections, answer);
}

static enum gz_err discard_ocr_result(const struct scan_request_context *v, int64_t id, json_t *,
                                      struct buf *why)
{
    return scan_discard(v->l, &v->call->who, id, json_member_str(v->call->body, "reason"),
                        v->call->now, why);
}

static enum gz_err post_discard_ocr_result(void *ctx, struct page_call *call, json_t **answer)
{
    return run_ocr_review_action(ctx, call, discard_ocr_result, answer);
}

const struct page_route scan_routes[] = {
    {"GET /api/recognitions", get_scanned_documents},
    {"GET /api/recognitions/{id}", get_scanned_document},
    {"GET /api/recognitions/{id}/pages/{page}", get_scanned_document},
    {"POST /api/recognitions/check", post_validate_ocr_corrections},
    {"POST /api/recognitions/confirm", post_confirm_ocr_result},
    {"POST /api/recognitions/drop", post_discard_ocr_result},
};
const size_t scan_routes_n = COUNT_OF(scan_routes);
