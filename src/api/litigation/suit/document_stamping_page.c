#include "api/litigation/suit/document_stamping_page.h"

#include "api/table_export.h"
#include "api/litigation/document_seal_status_json.h"
#include "api/page_form_upload.h"
#include "api/socket_command_helpers.h"
#include "app/audit_note.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/loan/loan_access_scope.h"
#include "base/refusal.h"
#include "base/text.h"
#include "document/court_document_pdf.h"
#include "document/pdf_join_and_split.h"
#include "document/pdf_page_count.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"

enum { FILES_MAX = 255 };

void stamping_page_init(struct stamping_page_context *p, struct litigation_pages_context *suits)
{
    *p = (struct stamping_page_context){.suits = suits, .page_counts = json_object()};
    (void)pthread_mutex_init(&p->lock, NULL);
}

void stamping_page_fini(struct stamping_page_context *p)
{
    scan_batch_queue_free(&p->scan_batches);
    json_decref(p->page_counts);
}

/* The context of one request on the page for stamping documents, with the suits that the request
 * concerns. */
struct stamping_page_request {
    struct stamping_page_context *page;
    struct page_call             *call;
    struct litigation_context    *l;
    int64_t                       page_count_deadline_ms;
    size_t                        suit_count,
        unlisted_count; /* `unlisted_count` counts the waiting suits beyond the page's row limit. */
    int64_t suits[SCAN_BATCH_SUITS_MAX];
};
static void stamping_request_fini(struct stamping_page_request *c)
{
    litigation_context_release(&c->l);
}

static enum gz_err stamping_request_begin(void *ctx, struct page_call *call,
                                          struct stamping_page_request *c)
{
    *c = (struct stamping_page_request){.page = ctx,
                                        .call = call,
                                        .page_count_deadline_ms =
                                            clock_monotonic_ms() + SEALS_COUNTING_MS};
    TRY(litigation_pages_require_feature_available(c->page->suits, call));
    return litigation_context_acquire(c->page->suits->site->pool, &c->l, &call->why);
}

static enum gz_err select_suit_for_stamping_if_allowed(struct stamping_page_request *c,
                                                       struct bytes                  reference)
{
    DEFER(suit_fini) struct suit s = {0};
    if (c->suit_count == SCAN_BATCH_SUITS_MAX)
        return refuse(&c->call->why, GZ_LIMIT, "每次最多办理 200 件：请分次办理");
    enum gz_err e = reference.n == 0 ? GZ_MISSING : suit_get(c->l->db, reference, &s);
    audit_note_set_suit_for_next_loan(reference);
    if (e == GZ_OK)
        e = loan_check_user_access_and_audit(c->l->bank, c->l->db, &c->call->permit, s.matter_id);
    if (e == GZ_MISSING) return refuse(&c->call->why, e, "该编号的案件不存在：请刷新页面");
    if (e == GZ_OK) c->suits[c->suit_count++] = s.id;
    return e;
}

static unsigned store_or_get_cached_page_count(struct stamping_page_context *p, const char *key,
                                               unsigned page_count)
{
    TURN_TAKE(p->lock);
    if (json_object_size(p->page_counts) >= SEALS_COUNTED_MAX) json_object_clear(p->page_counts);
    if (page_count > 0) json_object_set_new(p->page_counts, key, json_integer(page_count));
    return (unsigned)json_member_int(p->page_counts, key);
}

/* Returns a document's page count from the cache, or by rendering it, which is the only way to
 * know. Returns 0 on failure or once the request's time is used up. */
static unsigned count_document_pages(void *ctx, const struct litigation_context *l,
                                     const struct document_seal_status *p)
{
    struct stamping_page_request *c = ctx;
    DEFER(buf_fini) struct buf    pdf = {0};
    char                          key[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(p->text_hash.b), key);
    size_t pages = store_or_get_cached_page_count(c->page, key, 0);
    if (pages > 0 || clock_monotonic_ms() > c->page_count_deadline_ms) return (unsigned)pages;
    if (court_document_render_pdf(l->fonts, &p->unrendered_document, &pdf) != GZ_OK) return 0;
    if (pdf_count_pages(buf_bytes(&pdf), &pages) != GZ_OK) return 0;
    return store_or_get_cached_page_count(c->page, key, (unsigned)pages);
}

static enum gz_err read_stamping_status_of_suit(struct stamping_page_request *c, int64_t id,
                                                struct suit_seal_summary *out)
{
    DEFER(suit_fini) struct suit                 s = {0};
    const struct stamping_status_request_context v = {c->l, &c->call->who, c, count_document_pages};
    TRY(suit_get_by_id(c->l->db, id, &s));
    return suit_seal_summary_build(&v, &s, out);
}

static enum gz_err reply_with_stamping_status_of_suits(const struct stamping_page_request *c,
                                                       json_t *rows, bool is_required,
                                                       json_t **answer)
{
    const int64_t only = c->suit_count == 0 ? 0 : c->suits[0];
    *answer = json_pack(
        "{s:b, s:b, s:O, s:i, s:o}", "has_service", seal_service_is_configured(c->l), "is_required",
        is_required, "suits", rows, "more", (int)c->unlisted_count, "piles",
        scan_batch_queue_progress_json(c->page->scan_batches, c->call->who.id, only));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* Appends the suit's ID to the buffer `ctx` if its documents may still need the bank's official
 * seal. */
static enum gz_err collect_suit_awaiting_stamping(void *ctx, const struct cached_suit *s)
{
    const bool is_wanted = filed_suit_needs_documents(s->derived.progress);
    if (s->derived.task_facts.suit != SUIT_APPROVED || !s->derived.is_included_in_lists ||
        s->is_changed)
        return GZ_OK;
    if (s->derived.task_facts.is_filed && !is_wanted) return GZ_OK;
    return buf_add(ctx, (struct bytes){(const uint8_t *)&s->metadata.id, sizeof s->metadata.id});
}

/* Lists the suits whose documents await the bank's official seal, oldest first. The cache of suits
 * yields the newest first, so the loop runs backwards. */
static enum gz_err get_suits_awaiting_stamping(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(stamping_request_fini) struct stamping_page_request c = {0};
    DEFER(json_unref) json_t                                 *rows = json_array();
    DEFER(buf_fini) struct buf                                waiting = {0};
    struct list_cache_cursor                                  cursor = {0};
    TRY(stamping_request_begin(ctx, call, &c));
    TRY(suit_list_cache_for_each_suit(c.page->suits->board, &call->permit, &cursor,
                                      collect_suit_awaiting_stamping, &waiting));
    const int64_t *ids = (const void *)waiting.p;
    const size_t n = waiting.n / sizeof *ids, rows_max = list_row_limit(call, SCAN_BATCH_SUITS_MAX);
    c.unlisted_count = n > rows_max ? n - rows_max : 0;
    for (size_t i = n; i-- > c.unlisted_count;) {
        struct suit_seal_summary suit;
        TRY(read_stamping_status_of_suit(&c, ids[i], &suit));
        if (suit.awaits_sealing) TRY(json_append(rows, suit.suit_json));
        else json_decref(suit.suit_json);
    }
    return reply_with_stamping_status_of_suits(&c, rows, official_seals_are_required(c.l), answer);
}

static enum gz_err get_stamping_status_of_suit(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(stamping_request_fini) struct stamping_page_request c = {0};
    DEFER(json_unref) json_t                                 *rows = json_array();
    TRY(stamping_request_begin(ctx, call, &c));
    TRY(select_suit_for_stamping_if_allowed(&c, call->path_values[0]));
    struct suit_seal_summary suit;
    TRY(read_stamping_status_of_suit(&c, c.suits[0], &suit));
    TRY(json_append(rows, suit.suit_json));
    return reply_with_stamping_status_of_suits(&c, rows, suit.are_seals_required, answer);
}

static enum gz_err mark_reply_as_pdf(struct http_reply *reply)
{
    reply->content_type = "application/pdf";
    reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_stamped_document(void *ctx, struct page_call *call, json_t **)
{
    DEFER(stamping_request_fini) struct stamping_page_request  c = {0};
    DEFER(suit_fini) struct suit                               s = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(stamping_request_begin(ctx, call, &c));
    TRY(select_suit_for_stamping_if_allowed(&c, call->path_values[0]));
    TRY(suit_get_by_id(c.l->db, c.suits[0], &s));
    TRY(suit_seal_checklist_read(c.l, &s, &seals));
    const struct document_seal_status *p =
        suit_seal_checklist_find_document(&seals, call->path_values[1]);
    if (p == NULL || (!p->has_scanned_pages && p->sealed_version.state == SEAL_NONE))
        return refuse(&c.call->why, GZ_MISSING, "该文书暂无盖章件");
    struct stamped_document_or_page whole = p->sealed_version;
    const bool wants_scan = p->has_scanned_pages &&
                            (whole.state == SEAL_NONE || http_query(call->request, "scan") != NULL);
    TRY(wants_scan ? document_scan_to_pdf(c.l, &s, p->text_hash, &call->reply->body)
                   : stamped_pages_decrypt(c.l, &s, &whole, &call->reply->body));
    TRY(suit_gate_pass_download(c.l, &s, &call->why));
    return mark_reply_as_pdf(call->reply);
}

/* Adds an approved suit's unstamped documents to the print job. If only one suit is printed and it
 * is fully stamped, its documents are printed anyway, for restamping. A held suit is left out, and
 * leaves its reason in the call. */
static enum gz_err add_suit_documents_to_print_job(const struct stamping_page_request *c,
                                                   int64_t suit_id, struct pdf_join_list *print_job)
{
    DEFER(suit_fini) struct suit                               s = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(suit_get_by_id(c->l->db, suit_id, &s));
    if (s.state != SUIT_APPROVED) return GZ_OK;
    c->call->why.n = 0;
    const enum gz_err e = suit_gate_pass_download(c->l, &s, &c->call->why);
    if (e != GZ_OK) return e == GZ_CONFLICT || e == GZ_BUSY ? GZ_OK : e;
    TRY(suit_seal_checklist_read(c->l, &s, &seals));
    for (const struct document_seal_status *p = seals.documents; p < seals.documents + seals.n;
         p++) {
        struct buf *pdf;
        if (!(seals.unsealed_n == 0 && c->suit_count == 1 ? p->needs_seal
                                                          : document_lacks_required_seal(p)))
            continue;
        TRY(pdf_join_list_add_empty_buffer(print_job, &pdf));
        TRY(court_document_render_pdf(c->l->fonts, &p->unrendered_document, pdf));
    }
    return GZ_OK;
}

static enum gz_err get_documents_to_print(void *ctx, struct page_call *call, json_t **)
{
    DEFER(stamping_request_fini) struct stamping_page_request c = {0};
    DEFER(pdf_join_list_fini) struct pdf_join_list            stack = {0};
    const char *asked = http_query(call->request, "references");
    TRY(stamping_request_begin(ctx, call, &c));
    for (struct bytes rest = bytes_str(asked == NULL ? "" : asked); rest.n > 0;) {
        const size_t n = bytes_find(rest, ',');
        TRY(select_suit_for_stamping_if_allowed(&c, bytes_slice(rest, 0, n)));
        rest = bytes_slice(rest, n < rest.n ? n + 1 : n, rest.n);
    }
    for (size_t i = 0; i < c.suit_count; i++)
        TRY(add_suit_documents_to_print_job(&c, c.suits[i], &stack));
    if (stack.n == 0 && call->why.n > 0) return GZ_CONFLICT;
    call->why.n = 0;
    if (stack.n == 0) return refuse(&c.call->why, GZ_CONFLICT, "暂无待盖章的文书：请刷新页面");
    TRY(pdf_join_list_merge(&stack, &call->reply->body));
    return mark_reply_as_pdf(call->reply);
}

/* Puts the bank's official seal on one suit's documents, or adds the suit to `refused`. A refusal
 * does not stop the other suits. */
static enum gz_err stamp_suit_documents_or_list_refusal(const struct stamping_page_request *c,
                                                        int64_t suit_id, json_t *refused)
{
    DEFER(suit_fini) struct suit s = {0};
    DEFER(buf_fini) struct buf   why = {0};
    TRY(suit_get_by_id(c->l->db, suit_id, &s));
    audit_note_set_suit_for_next_loan(bytes_str(s.reference));
    audit_note_loan(s.matter_id);
    enum gz_err e = suit_check_sealing_allowed(c->l, &s, &why);
    if (e == GZ_OK)
        e = suit_check_and_seal_documents(c->l, &c->call->who, &s,
                                          parse_documents_to_seal(c->call->body), &why);
    if (e == GZ_OK) return GZ_OK;
    audit_note_mark_last_object_refused(err_name(e));
    if (why.n == 0) TRY(buf_add_str(&why, error_text(e)));
    json_t *row = json_pack("{s:s, s:s%}", "reference", s.reference, "why", why.p, why.n);
    return json_append(refused, row);
}

/* Drops the suits whose documents can no longer get the bank's official seal. A page that was open
 * for long may name suits that have been filed since. */
static enum gz_err keep_only_suits_that_can_be_stamped(struct stamping_page_request *c)
{
    size_t n = 0;
    audit_note_clear_accessed_objects();
    for (size_t i = 0; i < c->suit_count; i++) {
        DEFER(suit_fini) struct suit s = {0};
        TRY(suit_get_by_id(c->l->db, c->suits[i], &s));
        c->call->why.n = 0;
        const enum gz_err e = suit_check_sealing_allowed(c->l, &s, &c->call->why);
        audit_note_set_suit_for_next_loan(bytes_str(s.reference));
        audit_note_loan(s.matter_id);
        if (e != GZ_CONFLICT) TRY(e);
        if (e == GZ_OK) c->suits[n++] = s.id;
        else audit_note_mark_last_object_refused(err_name(e));
    }
    if (n == 0) return GZ_CONFLICT;
    c->call->why.n = 0;
    c->suit_count = n;
    return GZ_OK;
}

static enum gz_err accept_stamped_scan_upload(struct stamping_page_request *c)
{
    TRY(keep_only_suits_that_can_be_stamped(c));
    DEFER(suit_fini) struct suit s = {0};
    struct bytes                 files[FILES_MAX];
    struct scan_batch_upload     o = {
        .by = &c->call->who,
        .suits_n = c->suit_count,
        .suits = c->suits,
        .files = files,
        .document_name = parse_documents_to_seal(c->call->body).document_name,
        .replaces_seals = parse_documents_to_seal(c->call->body).replaces_seals};
    while (o.files_n < FILES_MAX &&
           page_call_get_uploaded_file(c->call, "file", o.files_n + 1, &files[o.files_n]))
        o.files_n++;
    if (o.files_n == 0) return refuse(&c->call->why, GZ_MALFORMED, "请选择盖章后的扫描件");
    TRY(suit_get_by_id(c->l->db, c->suits[0], &s));
    /* An upload for a single suit is refused at once if its documents may not be stamped. A bulk
     * upload skips this check, so that one suit cannot block the others. */
    if (c->suit_count == 1)
        TRY(suit_check_documents_may_be_sealed(c->l, &c->call->who, &s, &c->call->why));
    return scan_batch_queue_add_upload(c->page->scan_batches, &o, &c->call->why);
}

static enum gz_err confirm_scan_is_stamped(const struct stamping_page_request *c)
{
    DEFER(suit_fini) struct suit                    s = {0};
    const struct staff_confirmation_of_stamped_scan word = {
        .document = command_request_string_field(c->call->body, "paper"),
        .viewed_scan_ms = json_member_int(c->call->body, "seen")};
    TRY(suit_get_by_id(c->l->db, c->suits[0], &s));
    TRY(suit_check_sealing_allowed(c->l, &s, &c->call->why));
    return accept_scan_that_staff_confirm_is_stamped(c->l, &c->call->who, &s, &word, &c->call->why);
}

static enum gz_err post_stamping_action(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(stamping_request_fini) struct stamping_page_request c = {0};
    const json_t      *references = json_object_get(call->body, "references");
    const struct bytes act = command_request_string_field(call->body, "act");
    json_t            *refused = json_array();
    *answer = json_pack("{s:o}", "refused", refused);
    if (*answer == NULL) return GZ_MEMORY;
    TRY(stamping_request_begin(ctx, call, &c));
    JSON_EACH(item, references) {
        const char *reference = json_string_value(item);
        TRY(select_suit_for_stamping_if_allowed(&c, bytes_str(reference == NULL ? "" : reference)));
    }
    if (c.suit_count > 0 && bytes_eq(act, BYTES_LIT("scan"))) return accept_stamped_scan_upload(&c);
    if (c.suit_count == 1 && bytes_eq(act, BYTES_LIT("vouch"))) return confirm_scan_is_stamped(&c);
    if (c.suit_count == 0 || !bytes_eq(act, BYTES_LIT("seal")))
        return refuse(&c.call->why, GZ_MALFORMED, "请写明 act（seal、scan、vouch）和 references");
    /* Clear the suits noted for the audit log so far, so that each suit is logged only when it is
     * actually stamped. */
    audit_note_clear_accessed_objects();
    for (size_t i = 0; i < c.suit_count; i++)
        TRY(stamp_suit_documents_or_list_refusal(&c, c.suits[i], refused));
    return GZ_OK;
}

const struct page_route seal_routes[] = {
    {"GET /api/seals", get_suits_awaiting_stamping},
    {"GET /api/seals/{reference}", get_stamping_status_of_suit},
    {"GET /api/seals/{reference}/{name}", get_stamped_document},
    {"GET /api/seal-prints", get_documents_to_print},
    {"POST /api/seals", post_stamping_action},
};
const size_t seal_routes_n = COUNT_OF(seal_routes);
