/* Handles /v1/check, /v1/filings and the paths below /v1/filings/. */

#include "api/court/filing_api_handlers.h"
#include "api/media_type.h"
#include "app/court/filing/filing_receipt_pdf.h"
#include "app/court/filing/receive_filings.h"
#include "app/court/party/verification_report_pdf.h"
#include "app/outage.h"
#include "app/record/issue_certificate.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/host.h"

enum { LIST_MAX = 1000, LIST_PRESET = 100, AFTER_MAX = 64 };

enum { PREFIX_SIZE = sizeof "/v1/filings/" - 1 };
static const char certificate[] = "/certificate";

/* --- receiving a batch of filings ------------------------------------------------------------- */

static size_t count_lines(struct bytes b)
{
    size_t n = 0;
    for (size_t i = 0; i < b.n; i++) n += b.p[i] == '\n';
    return n + (b.n > 0 && b.p[b.n - 1] != '\n');
}

static void filing_check_context_fini(struct filing_check_context *b)
{
    buf_fini(&b->valid_references);
}

static enum gz_err process_filing_batch(struct filing_api_call *c, enum filing_mode mode,
                                        struct buf *out)
{
    const struct court                                    *court = c->api_state->options.court;
    DEFER(evidence_verifier_fini) struct evidence_verifier gate = {0};
    DEFER(filing_check_context_fini) struct filing_check_context b = {
        .court = court,
        .db = c->db,
        .verifier = &gate,
        .organisation = bytes_str(filing_api_caller_name(c)),
        .filer = &c->filer,
        .now = clock_now()};
    /* The limitation period depends on the time of receipt, so the clock must be trusted. */
    if (!witness_clock_is_trusted(court->records->clock)) return GZ_BUSY;
    if (mode == FILING_SUBMIT && signer_is_down(court->records->receipt_signer)) return GZ_BUSY;
    TRY(evidence_verifier_init(court, &gate));
    TRY(filings_receive_batch(&b, buf_bytes(&c->body), mode, clock_monotonic_ms() + COURT_ANSWER_MS,
                              out));
    if (mode == FILING_SUBMIT) court->recorded(court->ctx);
    if (mode == FILING_SUBMIT) court->changed(court->ctx);
    return GZ_OK;
}

static enum gz_err post_ndjson_filings(const struct http_request *r, enum filing_mode mode,
                                       struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    const struct court_limits *limits =
        &court_rules_in_force_on(c->api_state->options.court->rules, date_in_beijing(clock_now()))
             ->limits;
    if (!media_type_is(http_header(r, "Content-Type"), "application/x-ndjson"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/x-ndjson", reply);
    if (c->body.n > limits->batch_bytes || count_lines(buf_bytes(&c->body)) > limits->batch_lines)
        return filing_api_refuse(r, COURT_TOO_LARGE, "请分批提交", reply);
    const enum gz_err e = process_filing_batch(c, mode, &reply->body);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

enum gz_err court_post_validate_filings(void *, const struct http_request *r,
                                        struct http_reply *reply)
{
    return post_ndjson_filings(r, FILING_DRY_RUN, reply);
}

enum gz_err court_post_filings(void *, const struct http_request *r, struct http_reply *reply)
{
    return post_ndjson_filings(r, FILING_SUBMIT, reply);
}

/* --- listing filings and downloading their receipts ------------------------------------------- */

struct filing_list_writer {
    struct buf *out;
    uint64_t    next_cursor;
    bool        needs_comma;
};

static enum gz_err append_filing_status_to_list(void *ctx, const struct filing_row *f)
{
    struct filing_list_writer *l = ctx;
    if (l->needs_comma) TRY(buf_add_byte(l->out, ','));
    l->needs_comma = true;
    l->next_cursor = f->change_number;
    return buf_add(l->out, buf_bytes(&f->status));
}

/* Parses the paging cursor `after`, a change number. An unusable cursor restarts the list from the
 * beginning. A plausible cursor beyond the database's latest change also raises an alarm, because
 * it suggests that the database was restored from an old backup and has lost data. If only the
 * court's decisions were lost, this is the only sign of it. */
static enum gz_err parse_cursor(struct db *db, const char *after, uint64_t *out)
{
    uint64_t last = 0;
    *out = 0;
    if (after == NULL || text_to_u64(bytes_str(after), INT64_MAX, out) != GZ_OK) return GZ_OK;
    TRY(filing_row_max_change_number(db, &last));
    if (*out <= last) return GZ_OK;
    if (*out <= (uint64_t)time_to_ms(clock_now()))
        alarm_pulse(ALARM_STORE_OLD, "filings", "court",
                    "a filer was told more than the database has: is it an old copy?");
    *out = 0;
    return GZ_OK;
}

static enum gz_err write_changed_filings(struct filing_api_call *c, const char *after,
                                         uint64_t limit, struct buf *out)
{
    struct filing_list_writer l = {.out = out};
    TRY(parse_cursor(c->db, after, &l.next_cursor));
    TRY(buf_add_str(out, "{\"filings\":["));
    TRY(filing_row_list_changed_after(c->db, c->filer.id, l.next_cursor, limit,
                                      append_filing_status_to_list, &l));
    TRY(court_sync_filings_to_disk(c->api_state->options.court, c->db));
    const struct court_filing_rules *p =
        court_rules_in_force_on(c->api_state->options.court->rules, date_in_beijing(clock_now()));
    return buf_addf(out, "],\"next\":\"%llu\",\"policy_version\":%llu}",
                    (unsigned long long)l.next_cursor, (unsigned long long)p->version);
}

/* Returns whether the text is a well-formed cursor: 1 to 64 characters of A-Z a-z 0-9 _ - */
static bool is_valid_cursor(const char *text)
{
    static const char allowed[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";
    const size_t n = strlen(text);
    return n > 0 && n <= AFTER_MAX && strspn(text, allowed) == n;
}

enum gz_err court_list_filings(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_fini) struct filing_api_call c = {0};
    const char                                        *after = http_query(r, "after");
    const char                                        *limit_text = http_query(r, "limit");
    uint64_t                                           limit = LIST_PRESET;
    TRY(filing_api_call_authenticate(ctx, r, reply, &c));
    if (reply->status != 0) return GZ_OK;
    if ((after != NULL && !is_valid_cursor(after)) ||
        (limit_text != NULL &&
         (text_to_u64(bytes_str(limit_text), LIST_MAX, &limit) != GZ_OK || limit == 0)))
        return filing_api_refuse(r, COURT_PARAMETER,
                                 "after 取上次返回的 next；limit 须为 1 至 1000", reply);
    const enum gz_err e = write_changed_filings(&c, after, limit, &reply->body);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

/* Loads the filing whose reference is in the request's path, followed there by `path_suffix`. If
 * there is no such filing, writes an error response into the reply. */
static enum gz_err find_filing_named_in_path(struct filing_api_call    *c,
                                             const struct http_request *r, struct bytes path_suffix,
                                             struct http_reply *reply, struct filing_row *out)
{
    struct bytes reference = bytes_slice(r->path, PREFIX_SIZE, r->path.n);
    reference.n -= path_suffix.n;
    if (!filing_reference_is_valid(reference))
        return filing_api_refuse(r, COURT_PARAMETER, "编号格式错误", reply);
    enum gz_err e = filing_row_get_by_reference(c->db, c->filer.id, reference, out);
    if (e == GZ_OK) e = court_sync_filings_to_disk(c->api_state->options.court, c->db);
    return e == GZ_OK ? GZ_OK : filing_api_refuse_for_error(r, e, reply);
}

enum gz_err court_get_filing(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_fini) struct filing_api_call c = {0};
    DEFER(filing_row_fini) struct filing_row           f = {0};
    TRY(filing_api_call_authenticate(ctx, r, reply, &c));
    if (reply->status == 0)
        TRY(find_filing_named_in_path(&c, r, (struct bytes){NULL, 0}, reply, &f));
    if (reply->status != 0) return GZ_OK;
    reply->status = 200;
    reply->content_type = "application/json";
    return buf_add(&reply->body, buf_bytes(&f.status));
}

static enum gz_err write_receipt_certificate(struct filing_api_call *c, const struct filing_row *f,
                                             struct buf *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    const char                                              *why;
    const struct certificate_choice choice = {.names = BYTES_LIT("file/1")};
    TRY(issue_certificate(c->api_state->options.court->records, c->db, bytes_str(f->receipt_id),
                          &choice, &issued, &why));
    return buf_add(out, buf_bytes(&issued.gzcert));
}

enum gz_err court_get_receipt_certificate(void *ctx, const struct http_request *r,
                                          struct http_reply *reply)
{
    DEFER(filing_api_call_fini) struct filing_api_call c = {0};
    DEFER(filing_row_fini) struct filing_row           f = {0};
    TRY(filing_api_call_authenticate(ctx, r, reply, &c));
    if (reply->status == 0)
        TRY(find_filing_named_in_path(&c, r, bytes_str(certificate), reply, &f));
    if (reply->status != 0) return GZ_OK;
    const enum gz_err e = write_receipt_certificate(&c, &f, &reply->body);
    if (e == GZ_BUSY && !outage_explains(e))
        return filing_api_refuse(r, COURT_NOT_PUBLISHED, NULL, reply);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

static enum gz_err send_filing_pdf(void *ctx, const struct http_request *r, const char *suffix,
                                   enum gz_err (*print)(const struct court_staff_context *,
                                                        const struct filing_row *, struct buf *),
                                   struct http_reply *reply)
{
    DEFER(filing_api_call_fini) struct filing_api_call c = {0};
    DEFER(filing_row_fini) struct filing_row           f = {0};
    TRY(filing_api_call_authenticate(ctx, r, reply, &c));
    if (reply->status == 0) TRY(find_filing_named_in_path(&c, r, bytes_str(suffix), reply, &f));
    if (reply->status != 0) return GZ_OK;
    const struct court_staff_context d = {c.api_state->options.court, c.db, .now = clock_now(),
                                          .filer = &c.filer};
    const enum gz_err                e = print(&d, &f, &reply->body);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/pdf";
    return GZ_OK;
}

enum gz_err court_get_receipt_pdf(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    return send_filing_pdf(ctx, r, "/receipt.pdf", filing_receipt_pdf, reply);
}

static enum gz_err render_plaintiff_report_pdf(const struct court_staff_context *d,
                                               const struct filing_row *f, struct buf *out)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    TRY(case_with_defendants_load(&c, d, f->id));
    return verification_report_pdf(&c, (struct document_requester){READER_PLAINTIFF, 0}, out);
}

enum gz_err court_get_verification_report_pdf(void *ctx, const struct http_request *r,
                                              struct http_reply *reply)
{
    return send_filing_pdf(ctx, r, "/report.pdf", render_plaintiff_report_pdf, reply);
}
