#include "app/court/case_system/case_file_upload.h"

#include <strings.h>

#include "app/court/case_system/case_dispatch.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/court/case_lost_in_restore.h"
#include "store/db/db_server.h"
#include "vault/blob_stream.h"

/* An upload's timeout is a fixed time plus the transfer time at the slowest expected speed. A
 * shorter timeout could cause a retry while the case system is still storing the file. */
enum { UPLOAD_MS = 120 * 1000, SLOWEST_BYTES_PER_MS = 50 };

/* --- which files the case system accepts ------------------------------------------------------ */

static bool case_system_accepts_file_format(const struct case_system_config *s,
                                            const struct case_file_item_row *item)
{
    const char *type = item->file.media_type;
    if (strcmp(item->slot, FILE_SLOT_CERTIFICATES) == 0) type = "application/zip";
    if (type[0] == 0) type = "application/octet-stream";
    JSON_EACH(format, json_object_get(s->mapping, "formats"))
        if (bytes_eq(json_string_bytes(format), bytes_str(type))) return true;
    return false;
}

const char *case_file_unsendable_reason(const struct case_system_config *s,
                                        const struct case_file_item_row *item)
{
    if (json_object_get(s->mapping, "file_path") == NULL) return "办案系统没有接收文件的接口";
    if (item->is_restricted && json_object_get(s->mapping, "restricted") == NULL)
        return "该材料不得送达被告，办案系统的接口没有相应标记";
    if (case_system_translate_name(s, "slots", item->slot)[0] == 0)
        return "办案系统的接口不接收该种材料";
    if (!case_system_accepts_file_format(s, item)) return "办案系统的接口不接收该格式";
    if (item->file.size > (uint64_t)json_member_int(s->mapping, "file_bytes"))
        return "文件超过办案系统的大小限制";
    return NULL;
}

/* --- streaming the body of a file's upload request -------------------------------------------- */

/* Streams the JSON body of a file's upload: first the other fields, then the file in Base64,
 * segment by segment. */
struct upload_body_stream {
    /* The start of the request's JSON body, up to the opening quote of the file's content */
    struct bytes        json_prefix;
    struct blob_reader *reader;
    uint64_t            unread_bytes;
    struct buf          plain, base64_text;
};
static const struct bytes body_end = BYTES_LIT("\"}");

static void upload_body_stream_fini(struct upload_body_stream *b)
{
    blob_reader_close(&b->reader);
    wiped_buf_fini(&b->plain);
    wiped_buf_fini(&b->base64_text);
}

/* Encodes the file's next segment as Base64. Base64 takes three bytes at a time, so up to two bytes
 * wait for the following segment. */
static enum gz_err base64_encode_next_segment(struct upload_body_stream *b)
{
    struct bytes      segment;
    const enum gz_err e = blob_reader_next(b->reader, &segment);
    if (e == GZ_MISSING || (e == GZ_OK && segment.n > b->unread_bytes)) return GZ_CORRUPT;
    TRY(e);
    TRY(buf_add(&b->plain, segment));
    b->unread_bytes -= segment.n;
    const size_t kept = b->unread_bytes == 0 ? 0 : b->plain.n % 3, taken = b->plain.n - kept;
    TRY(base64_add(BASE64_STD_PADDED, (struct bytes){b->plain.p, taken}, &b->base64_text));
    memmove(b->plain.p, b->plain.p + taken, kept);
    b->plain.n = kept;
    return b->unread_bytes == 0 ? buf_add(&b->base64_text, body_end) : GZ_OK;
}

static enum gz_err read_upload_body_chunk(void *ctx, struct bytes *piece)
{
    struct upload_body_stream *b = ctx;
    b->base64_text.n = 0;
    TRY(buf_add(&b->base64_text, b->json_prefix));
    b->json_prefix.n = 0;
    do TRY(base64_encode_next_segment(b));
    while (b->base64_text.n == 0);
    *piece = buf_bytes(&b->base64_text);
    return GZ_OK;
}

static enum gz_err write_upload_json_prefix(const struct case_system_config *s,
                                            const char                      *receipt_id,
                                            const struct case_file_item *item, struct buf *out)
{
    const struct case_file_item_row *r = &item->row;
    DEFER(json_unref) json_t        *request =
        json_pack("{s:s, s:i, s:s, s:s, s:I, s:o}", case_system_translate_name(s, "fields", "ref"),
                  receipt_id, case_system_translate_name(s, "fields", "file_number"), r->number,
                  case_system_translate_name(s, "fields", "file_slot"),
                  case_system_translate_name(s, "slots", r->slot),
                  case_system_translate_name(s, "fields", "file_name"), item->name,
                  case_system_translate_name(s, "fields", "file_size"), (json_int_t)r->file.size,
                  case_system_translate_name(s, "fields", "file_sm3"), json_of_hash(r->file.sm3));
    if (r->is_restricted &&
        json_object_update(request, json_object_get(s->mapping, "restricted")) != 0)
        return GZ_MEMORY;
    TRY(json_put(request, case_system_translate_name(s, "fields", "file_content"),
                 json_string("")));
    TRY(json_add_text(request, out));
    out->n -= body_end.n;
    return GZ_OK;
}

/* --- one attempt to upload a file ------------------------------------------------------------- */

struct file_upload_attempt {
    struct file_exchange_job *job;
    struct case_file_item     item;
    struct filing_row         suit;
    enum case_file_item_state state;    /* the file's new state after the attempt; 0 if undecided */
    struct case_dispatch      dispatch; /* its `why` becomes the note that the clerk sees */
};
static void file_upload_attempt_fini(struct file_upload_attempt *a)
{
    filing_row_fini(&a->suit);
    case_dispatch_fini(&a->dispatch);
}

static enum gz_err post_file_to_case_system(void *ctx)
{
    struct file_upload_attempt                              *a = ctx;
    const struct file_exchange_job                          *c = a->job;
    const struct upload                                     *file = &a->item.row.file;
    DEFER(court_filer_fini) struct court_filer               filer = {0};
    DEFER(wiped_buf_fini) struct buf                         head = {0};
    DEFER(upload_body_stream_fini) struct upload_body_stream to_sign = {0}, to_send = {0};
    struct upload_body_stream *const                         bodies[] = {&to_sign, &to_send};
    struct http_body_source                                  sources[COUNT_OF(bodies)];
    struct case_system_call_options                          call = c->call;
    TRY(write_upload_json_prefix(c->system, a->suit.receipt_id, &a->item, &head));
    TRY(court_filer_load_by_id(c->court, c->db, file->filer_id, &filer));
    const uint64_t size = head.n + base64_encoded_size(BASE64_STD_PADDED, file->size) + body_end.n;
    for (size_t i = 0; i < COUNT_OF(bodies); i++) {
        *bodies[i] = (struct upload_body_stream){.json_prefix = buf_bytes(&head),
                                                 .unread_bytes = file->size};
        TRY(blob_reader_open(c->court->records->identity, &filer.encryption_key,
                             file->vault_file_name, &bodies[i]->reader));
        sources[i] = (struct http_body_source){size, read_upload_body_chunk, bodies[i]};
    }
    call.timeout_ms = (unsigned)(UPLOAD_MS + size / SLOWEST_BYTES_PER_MS);
    call.why = &a->dispatch.why;
    TRY(db_exit_if_standby_has_taken_over(c->db));
    return case_system_http_post_stream(c->system, call, "file_path", sources);
}

/* A file that the case system reports as already stored. */
struct remote_file {
    uint64_t    number; /* the file's number within its case; 0 if not reported */
    const char *sm3;    /* the file's SM3 hash in hex; "" if not reported */
    const char
        *document_type; /* the case system's code for the type of document; "" if not reported */
};

static struct remote_file remote_file_decode(const struct case_system_config *s, const json_t *row)
{
    return (struct remote_file){
        case_system_answer_number(case_system_get_field_by_platform_name(s, row, "file_number")),
        json_member_str(row, case_system_translate_name(s, "fields", "file_sm3")),
        json_member_str(row, case_system_translate_name(s, "fields", "file_slot"))};
}

static bool has_same_content_hash(struct remote_file remote, const struct case_file_item_row *item)
{
    char local_hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(item->file.sm3.b), local_hex);
    return strcasecmp(remote.sm3, local_hex) == 0;
}

/* Checks whether one row of the case system's file listing is the file about to be uploaded. A row
 * with the same number and no hash counts as a match. A row with neither number nor hash is an
 * error, because the file can then be neither sent nor skipped safely. */
static enum gz_err check_if_case_system_has_same_file(struct file_upload_attempt *a,
                                                      const json_t               *row)
{
    const struct remote_file held = remote_file_decode(a->job->system, row);
    if (held.number == 0 && held.sm3[0] == 0)
        return refuse(&a->dispatch.why, GZ_DENIED, "办案系统对查询的答复无法识别，请联系运维人员");
    if (held.number != 0 && held.number != (uint64_t)a->item.row.number) return GZ_OK;
    a->state =
        held.sm3[0] == 0 || has_same_content_hash(held, &a->item.row) ? FILE_SENT : FILE_MANUAL;
    return a->state == FILE_SENT
               ? GZ_OK
               : buf_add_str(&a->dispatch.why, "办案系统中该序号下已有另一份文件");
}

/* Asks for the suit's file with this number, or with 0 for all its files. */
static enum gz_err look_up_remote_files(const struct file_upload_attempt *a, int number,
                                        struct case_system_rows *out, struct buf *why)
{
    struct case_system_call_options call = a->job->call;
    call.why = why;
    return case_system_look_up(
        a->job->system, call, (struct case_system_lookup){LOOKUP_FILES, a->suit.receipt_id, number},
        out);
}

/* The files that the case system has for a suit, together with the platform's own list of the
 * suit's files. */
struct remote_and_local_file_lists {
    const struct case_system_config *system;
    struct case_system_rows          remote;
    struct case_file_items           local_files;
};
static void remote_and_local_file_lists_fini(struct remote_and_local_file_lists *h)
{
    case_system_rows_fini(&h->remote);
    case_file_items_fini(&h->local_files);
}

/* Returns whether a file in the case system (`remote`) has the same number in the platform's list
 * of the suit's files. */
static bool has_same_file_number_in_both_systems(const struct remote_and_local_file_lists *h,
                                                 struct remote_file                        remote)
{
    return remote.number > 0 && remote.number <= h->local_files.n &&
           has_same_content_hash(remote, &h->local_files.all[remote.number - 1].row);
}

static struct remote_file remote_file_by_number(const struct remote_and_local_file_lists *h,
                                                uint64_t                                  number)
{
    JSON_EACH(row, h->remote.all) {
        const struct remote_file held = remote_file_decode(h->system, row);
        if (held.number == number) return held;
    }
    return remote_file_decode(h->system, NULL);
}

/* Checks whether the case system already has this file under a different number, and returns that
 * number or 0. If a suit has several identical files, the case system needs a copy of each. */
static uint64_t find_other_file_number_in_case_system(const struct remote_and_local_file_lists *h,
                                                      const struct case_file_item_row *item)
{
    size_t claimed = 0;
    if (has_same_file_number_in_both_systems(h, remote_file_by_number(h, (uint64_t)item->number)))
        return 0;
    POOL_EACH(other, h->local_files)
        claimed += other->row.number < item->number && other->row.state == FILE_SENT &&
                   hash_eq(other->row.file.sm3, item->file.sm3) &&
                   !has_same_file_number_in_both_systems(
                       h, remote_file_by_number(h, (uint64_t)other->row.number));
    JSON_EACH(row, h->remote.all) {
        const struct remote_file held = remote_file_decode(h->system, row);
        if (has_same_file_number_in_both_systems(h, held) || !has_same_content_hash(held, item))
            continue;
        if (claimed == 0) return held.number;
        claimed--;
    }
    return 0;
}

/* Returns the number under which the case system already has this filing receipt, or 0. The receipt
 * is found by its position, directly after the filing's last document, because its hash changes
 * each time it is generated. */
static uint64_t find_receipt_number_in_case_system(const struct remote_and_local_file_lists *h,
                                                   const struct case_file_item_row          *item)
{
    if (strcmp(item->slot, FILE_SLOT_RECEIPT) != 0 || item->number < 2) return 0;
    const uint64_t paper =
        find_other_file_number_in_case_system(h, &h->local_files.all[item->number - 2].row);
    const struct remote_file next = remote_file_by_number(h, paper + 1);
    return paper != 0 && strcmp(next.document_type,
                                case_system_translate_name(h->system, "slots", item->slot)) == 0
               ? next.number
               : 0;
}

/* Checks whether the case system already has the file under another number. This happens when the
 * suit's file list was rebuilt after a database restore. It is no error if the case system refuses
 * to list the suit's files. */
static enum gz_err check_if_file_sent_under_other_number(struct file_upload_attempt *a)
{
    struct file_exchange_job                                                  *c = a->job;
    DEFER(remote_and_local_file_lists_fini) struct remote_and_local_file_lists h = {.system =
                                                                                        c->system};
    DEFER(court_filer_fini) struct court_filer                                 filer = {0};
    DEFER(wiped_buf_fini) struct buf                                           why = {0};
    bool                                                                       is_aligned = true;
    const enum gz_err e = look_up_remote_files(a, 0, &h.remote, &why);
    if (e == GZ_MALFORMED) TRY(buf_add(&a->dispatch.why, buf_bytes(&why)));
    if (e != GZ_DENIED) TRY(e);
    TRY(court_filer_load_by_id(c->court, c->db, a->item.row.file.filer_id, &filer));
    TRY(case_file_items_read(c->db, &filer, a->suit.id, &h.local_files));
    JSON_EACH(row, h.remote.all)
        is_aligned &= has_same_file_number_in_both_systems(&h, remote_file_decode(c->system, row));
    if (is_aligned) c->same_numbering_suit_id = a->suit.id;
    uint64_t number = find_other_file_number_in_case_system(&h, &a->item.row);
    if (number == 0) number = find_receipt_number_in_case_system(&h, &a->item.row);
    if (number == 0) return GZ_OK;
    a->state = FILE_SENT;
    a->dispatch.why.n = 0;
    return buf_addf(&a->dispatch.why, "办案系统已有该材料，其序号为 %llu",
                    (unsigned long long)number);
}

/* Sets *out to whether the file is still the next one to send. While the case system was being
 * queried, a clerk may have imported the file by hand, struck it out or restricted access to it. */
static enum gz_err check_file_still_next_to_send(const struct file_upload_attempt *a, bool *out)
{
    const struct case_file_item_row *r = &a->item.row;
    struct case_file_item            now;
    const enum gz_err e = case_file_item_next_to_send(a->job->court, a->job->db, clock_now(), &now);
    *out = e == GZ_OK && now.row.filed_id == r->filed_id && now.row.number == r->number &&
           now.row.is_restricted == r->is_restricted;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Uploads one file, unless the case system already has it or cannot accept it. a->state receives
 * the file's new transfer state, or stays 0 if staff changed the file meanwhile and it must be
 * retried. */
static enum gz_err try_uploading_file(struct file_upload_attempt *a)
{
    struct file_exchange_job        *c = a->job;
    const struct case_file_item_row *r = &a->item.row;
    const char                      *obstacle = case_file_unsendable_reason(c->system, r);
    bool                             is_due = false;
    if (obstacle != NULL) {
        a->state = FILE_MANUAL;
        return buf_add_str(&a->dispatch.why, obstacle);
    }
    TRY(look_up_remote_files(a, r->number, &a->dispatch.found, &a->dispatch.why));
    JSON_EACH(row, a->dispatch.found.all)
        if (a->state == 0) TRY(check_if_case_system_has_same_file(a, row));
    if (a->state != FILE_SENT && c->same_numbering_suit_id != r->filed_id)
        TRY(check_if_file_sent_under_other_number(a));
    if (a->state == 0) TRY(check_file_still_next_to_send(a, &is_due));
    if (!is_due) return GZ_OK;
    /* Sync the suit's file list to disk before sending. Otherwise, after a crash, another file
     * could get this file's number, which the case system already knows. */
    if (c->synced_suit_id != r->filed_id || c->synced_ms != r->added_ms) TRY(db_sync(c->db));
    c->synced_suit_id = r->filed_id;
    c->synced_ms = r->added_ms;
    TRY(case_dispatch_post(&a->dispatch, GZ_OK, post_file_to_case_system, a));
    a->state = FILE_SENT;
    return GZ_OK;
}

/* Stores the outcome of an attempt to send a file. It is not synced to disk, because after a crash
 * the case system is asked again whether it has the file. */
static enum gz_err store_upload_outcome(const struct file_upload_attempt *a)
{
    const struct file_exchange_job *c = a->job;
    const int64_t                   now_ms = time_to_ms(clock_now());
    const int64_t                   wait_ms =
        a->state == FILE_REFUSED ? CASE_REFUSED_MS : case_dispatch_wait_ms(&a->dispatch, GZ_BUSY);
    TRY(db_begin_early(c->db));
    DEFER(db_rollback) struct db *open = c->db;
    if (a->state == FILE_SENT) TRY(case_dispatch_row_remove(c->db, a->dispatch.key));
    TRY(case_file_item_set_state(
        c->court, c->db, &a->item,
        (struct case_file_item_state_change){a->state, now_ms, now_ms + wait_ms,
                                             buf_bytes(&a->dispatch.why)}));
    return db_commit(c->db);
}

/* Sends the next file that is due. An unreadable file is marked as refused, so that it does not
 * hold up the others. */
enum gz_err case_files_send_next_to_case_system(struct file_exchange_job *c)
{
    DEFER(file_upload_attempt_fini) struct file_upload_attempt a = {.job = c};
    TRY(case_file_item_next_to_send(c->court, c->db, clock_now(), &a.item));
    TRY(filing_row_get_by_id(c->db, a.item.row.filed_id, &a.suit));
    TRY(lost_case_get_original_receipt_id(c->db, a.suit.id, a.suit.receipt_id));
    a.dispatch =
        (struct case_dispatch){c->court, c->db, .key = {a.suit.id, a.suit.id, a.item.row.number}};
    const enum gz_err e = try_uploading_file(&a);
    const bool        is_damaged = e == GZ_MISSING || e == GZ_MISMATCH || e == GZ_CORRUPT;
    if (is_damaged) {
        log_line(LOG_ERROR, "court", "a file cannot be read reference=%s number=%d",
                 a.suit.reference, a.item.row.number);
        TRY(buf_add_str(&a.dispatch.why, "平台无法读取该文件，请联系运维人员"));
    }
    /* After a post with an unknown answer, the next lookup decides. */
    const bool is_unknown = e == GZ_MALFORMED && a.dispatch.posted_ms == 0;
    if (e != GZ_OK)
        a.state = e == GZ_DENIED || is_damaged || is_unknown ? FILE_REFUSED : FILE_WAITING;
    if (a.state == FILE_WAITING) a.dispatch.why.n = 0;
    if (a.state != 0) TRY(store_upload_outcome(&a));
    return a.state == FILE_WAITING ? e : GZ_OK;
}

/* --- requeuing files at start-up -------------------------------------------------------------- */

struct files_to_resend_collector {
    const struct case_system_config *system;
    /* the files that can now be sent, as an array of struct suit_file_key */
    struct buf                       sendable_keys;
};
struct suit_file_key {
    int64_t suit_id;
    int     file_number;
};

static void resendable_file_collector_fini(struct files_to_resend_collector *x)
{
    buf_fini(&x->sendable_keys);
}

static enum gz_err collect_file_if_sendable(void *ctx, const struct case_file_item_row *r,
                                            struct bytes, struct bytes)
{
    struct files_to_resend_collector *x = ctx;
    const struct suit_file_key        key = {r->filed_id, r->number};
    if (case_file_unsendable_reason(x->system, r) != NULL) return GZ_OK;
    return buf_add(&x->sendable_keys, (struct bytes){(const uint8_t *)&key, sizeof key});
}

enum gz_err case_files_requeue_at_startup(const struct file_exchange_job *c)
{
    DEFER(resendable_file_collector_fini) struct files_to_resend_collector x = {.system =
                                                                                    c->system};
    const struct case_file_item_state_change change = {FILE_WAITING, time_to_ms(clock_now()),
                                                       .next_ms = time_to_ms(clock_now())};
    if (c->court->sends_files)
        TRY(case_file_visit_items_to_import_by_hand(c->db, collect_file_if_sendable, &x));
    const struct suit_file_key *keys = (const void *)x.sendable_keys.p;
    DB_BEGIN(c->db);
    TRY(case_file_item_postpone_all_unsent(c->db, change.now_ms + CASE_UNANSWERED_MS));
    for (size_t i = 0; i < x.sendable_keys.n / sizeof *keys; i++)
        TRY(case_file_item_row_set_state(c->db, keys[i].suit_id, keys[i].file_number, &change));
    return db_commit(c->db);
}
