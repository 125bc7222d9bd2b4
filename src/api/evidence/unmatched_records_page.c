#include "api/evidence/unmatched_records_page.h"

#include "api/customer_data_masking.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/loan/find_unmatched_loan_records.h"
#include "app/loan/unmatched_record_details.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/evidence/delivery.h"

enum {
    UNMATCHED_PAGE_ROWS = 50,
    /* The most unmatched records that one request scans. The user may see fewer, because other
     * sub-branches' records are hidden. */
    UNMATCHED_EXAMINED_MAX = 5000,
};

static json_t *loan_number_or_null_json(const struct buf *number)
{
    return json_of_bytes_or_null(buf_bytes(number));
}

/* Appends a record that matches no loan to `rows`, unless the caller may not see the record. */
static enum gz_err add_unmatched_record_if_visible(const struct bank *bank, struct db *db,
                                                   const struct permission_request    *who,
                                                   const struct unmatched_loan_record *s,
                                                   int64_t report_cutoff_ms, json_t *rows)
{
    DEFER(unmatched_record_details_fini) struct unmatched_record_details n = {0};
    const struct unmatched_record_message *message = unmatched_record_message_of(s->reason);
    const struct kind                     *kind = catalog_kind(bank->catalog, bytes_str(s->kind));
    const struct bytes                     label = kind == NULL ? bytes_str(s->kind) : kind->label;
    const enum gz_err                      e = unmatched_record_details_read(bank, db, who, s, &n);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    json_t *row = JSON_OBJECT_OF(
        PUT("id", s->uuid), PUT("kind", label), PUT("source", s->origin.source),
        PUT("event_number", s->origin.number), PUT("file", s->origin.batch),
        PUT("received_at", (struct time){.s = s->received_ms / 1000}),
        PUT("is_due", (bool)(s->received_ms < report_cutoff_ms)), PUT("code", message->code),
        PUT("says", message->explanation), PUT("remedy", message->remedy),
        PUT("contract_no", loan_number_or_null_json(&n.contract_no)),
        PUT("note_no", loan_number_or_null_json(&n.note_no)),
        PUT("likely", loan_number_or_null_json(&n.suggested_number)));
    return json_append(rows, row);
}

/* Parses the query parameters `after` (for paging) and `batch`, which limits the list to the
 * records from one uploaded file. */
static enum gz_err parse_unmatched_record_filter(struct db *db, struct page_call *call,
                                                 struct unmatched_record_filter *out)
{
    const char     *after = http_query(call->request, "after");
    const char     *batch = http_query(call->request, "batch");
    uint64_t        after_id = 0, delivery_id = 0;
    struct delivery d = {0};
    if ((after != NULL && text_to_u64(bytes_str(after), INT64_MAX, &after_id) != GZ_OK) ||
        (batch != NULL && text_to_u64(bytes_str(batch), INT64_MAX, &delivery_id) != GZ_OK))
        return refuse(&call->why, GZ_MALFORMED, "after 和 batch 须为数字");
    const enum gz_err e =
        batch == NULL ? GZ_OK : batch_file_delivery_get(db, (int64_t)delivery_id, &d);
    const bool has_none = batch != NULL && d.batch.id == 0;
    *out = (struct unmatched_record_filter){.after_id = (int64_t)after_id,
                                            .until_ms = has_none ? 0 : INT64_MAX,
                                            .batch_id = d.batch.id};
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err get_unmatched_records(void *ctx, struct page_call *call, json_t **answer)
{
    const struct unmatched_records_page_context *p = ctx;
    DEFER(json_unref) json_t                    *rows = json_array();
    struct unmatched_record_filter               q;
    struct unmatched_loan_record                 s;
    int64_t                                      report_cutoff_ms = 0;
    enum gz_err                                  e;
    DB_SESSION(db, p->bank->pool);
    TRY(parse_unmatched_record_filter(db, call, &q));
    TRY(cutoff_ms_for_reporting_unmatched_records(db, p->files_in_minute, call->now,
                                                  &report_cutoff_ms));
    for (size_t n = 0; (e = unmatched_record_next(db, &q, &s)) == GZ_OK;
         n++, q.after_id = s.record_id) {
        if (n == UNMATCHED_EXAMINED_MAX || json_array_size(rows) == UNMATCHED_PAGE_ROWS) break;
        TRY(add_unmatched_record_if_visible(p->bank, db, &call->permit, &s, report_cutoff_ms,
                                            rows));
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *answer = json_pack("{s:O, s:o}", "strays", rows, "next",
                        e == GZ_OK ? json_integer(q.after_id) : json_null());
    return *answer == NULL ? GZ_MEMORY : mask_customer_data_in_json(&call->who, *answer);
}

/* Stores a correction or annotation that a user enters by hand. The user must be allowed to look up
 * the loan. */
static enum gz_err post_manual_correction_or_annotation(void *ctx, struct page_call *call,
                                                        json_t **answer)
{
    const struct unmatched_records_page_context *p = ctx;
    struct permission_request                    lookup_permit = call->permit;
    lookup_permit.act = ACT_EVIDENCE_FIND;
    DB_SESSION(db, p->bank->pool);
    const struct manual_record_context x = {p->bank, db, &call->who, &lookup_permit, call->now};
    TRY(enter_correction_or_annotation(&x, call->body, answer, &call->why));
    p->on_record_added(p->ctx);
    return GZ_OK;
}

const struct page_route unmatched_page_routes[] = {
    {"GET /api/intake/strays", get_unmatched_records},
    {"POST /api/intake/records", post_manual_correction_or_annotation},
};
const size_t unmatched_page_routes_n = COUNT_OF(unmatched_page_routes);
