/* An original is an object named by 32 hex digits. Above 1 MiB, that object holds only the 46-byte
 * header, and NAME.segments holds the rest. Segments are normally uploaded before the transaction.
 */
#include "vault/object_store.h"

#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "host/worker.h"
#include "vault/object_owner.h"
#include "vault/vault.h"

enum {
    ID_BYTES = 16,
    PLACE_SIZE = 192,
    ADDRESS_SIZE = 1024,
    MARK_MODE = 0600,
    WATCH_MS = 10 * 1000,
    WATCH_FAILING_MS = 1000,
};
enum { FAILS_WRITING = 1, FAILS_READING = 2, FAILS_ALL = FAILS_WRITING | FAILS_READING };
#define OWNER_OBJECT "owner"
#define TRIAL_OBJECT "trial"

struct object_store {
    struct s3_client *s3;
    const char       *subject;
    char              folder[PATH_MAX], mark[PATH_MAX];
    char              place[PLACE_SIZE]; /* The prefix of all object keys of this store. */
    char              address[ADDRESS_SIZE];
    /* The name of this installation. The object "owner" in the store holds the same text if this
     * installation owns the stored objects. */
    struct buf        own_name;
    struct worker    *watch; /* The monitor thread. NULL if the store is read-only. */
    /* Which operations are failing (FAILS_… flags), until the store recovers. */
    _Atomic unsigned  failing;
    _Atomic int64_t   failed_ms;
    _Atomic bool      is_ending, are_lists_ending;
    pthread_mutex_t   lock;      /* Protects the list of objects to delete. */
    struct buf        discarded; /* The NUL-terminated names of objects to delete. */
};

/* --- sending single S3 requests --------------------------------------------------------------- */

static void init_s3_call(const struct object_store *s, enum s3_method method, const char *name,
                         struct s3_call *c)
{
    s3_call_fini(c);
    *c = (struct s3_call){.method = method};
    (void)snprintf(c->key, sizeof c->key, "%s%s", s->place, name);
}

static bool send_store_request(const struct object_store *s, enum s3_method method,
                               const char *name, struct s3_call *c)
{
    init_s3_call(s, method, name, c);
    return s3_run_calls(s->s3, c, 1) == NULL;
}

static bool upload_object_containing_installation_name(const struct object_store *s,
                                                       const char *object_name, struct s3_call *c)
{
    init_s3_call(s, S3_PUT, object_name, c);
    c->body_buffer_or_file = (struct s3_span){.p = s->own_name.p, .n = s->own_name.n};
    return s3_run_calls(s->s3, c, 1) == NULL;
}

static bool mark_s3_call_refused(struct s3_call *c, const char *cause)
{
    c->outcome = S3_REFUSED;
    (void)snprintf(c->error_message, sizeof c->error_message, "%s", cause);
    return false;
}

/* Fetches the S3 object `owner`, which names the installation that owns the stored files. A missing
 * object is accepted only if this installation has never used an object store; c->outcome is then
 * S3_NO_KEY. */
static bool fetch_ownership_marker_object(const struct object_store *s, struct s3_call *c)
{
    if (send_store_request(s, S3_GET, OWNER_OBJECT, c)) {
        if (bytes_starts(buf_bytes(&c->response_body), BYTES_LIT("guzheng "))) return true;
        return mark_s3_call_refused(c, "响应方不是对象存储：请核对 object_store_url 和途中的网关");
    }
    if (c->outcome != S3_NO_KEY) return false;
    if (!object_store_is_marked(s->folder)) return true;
    return mark_s3_call_refused(
        c, "对象存储的该位置没有本保险库的原件：请按保险库目录中的文件 " OBJECT_STORE_MARK
           " 改回 object_store_url 和 object_store_prefix，或恢复存储桶");
}

static bool test_store_is_writable(const struct object_store *s, struct s3_call *c)
{
    return upload_object_containing_installation_name(s, TRIAL_OBJECT, c) &&
           send_store_request(s, S3_DELETE, TRIAL_OBJECT, c);
}

/* --- monitoring the object store's health and raising alarms ---------------------------------- */

/* Until this time, users are told that the object store is failing. It keeps a single failed read
 * visible, since the operator's alarm for such a read clears at once. */
static _Atomic int64_t report_failure_until_ms;

/* Raises the object store's alarm when reading or writing starts to fail, but not again for each
 * failed request. */
static void raise_alarm_when_object_store_starts_failing(struct object_store  *s,
                                                         const struct s3_call *c,
                                                         unsigned              failure_flags)
{
    if (c->outcome == S3_NO_RESPONSE) failure_flags = FAILS_ALL;
    if (s->is_ending ||
        (atomic_fetch_or(&s->failing, failure_flags) & failure_flags) == failure_flags)
        return;
    alarm_raise(ALARM_OBJECT_STORE_AWAY, s->subject, "vault", "%s", c->error_message);
}

/* Raises a momentary alarm for one failed read, without blocking further requests. */
static enum gz_err raise_alarm_for_failed_object_read(const struct s3_call *c)
{
    if (c->outcome == S3_LOCAL_ERROR) return GZ_IO;
    report_failure_until_ms = clock_monotonic_ms() + WATCH_MS;
    alarm_pulse(ALARM_OBJECT_STORE_AWAY, "reading", "vault", "%s", c->error_message);
    return GZ_BUSY;
}

/* Raises the operator's alarm for a failed S3 request, and returns the matching error code.
 * failure_flags says whether all reads or all writes are affected; 0 means that perhaps only one
 * object is. */
static enum gz_err report_failed_s3_call(struct object_store *s, const struct s3_call *c,
                                         unsigned failure_flags)
{
    if (c->outcome == S3_LOCAL_ERROR) return GZ_IO;
    if (s->watch == NULL || (failure_flags == 0 && c->outcome != S3_NO_RESPONSE))
        return raise_alarm_for_failed_object_read(c);
    s->failed_ms = clock_monotonic_ms();
    raise_alarm_when_object_store_starts_failing(s, c, failure_flags);
    worker_wake(s->watch);
    return GZ_BUSY;
}

const char *object_store_trouble(void)
{
    if (alarm_cause_of(ALARM_OBJECT_STORE_AWAY) == ALARM_NONE &&
        clock_monotonic_ms() >= report_failure_until_ms)
        return NULL;
    return "对象存储当前不可用，原件暂无法存取（原因见进程的日志）：请在其恢复后重试，不会重复";
}

static bool is_this_installation_the_owner(const struct object_store *s,
                                           const struct s3_call      *owner_response)
{
    return bytes_eq(buf_bytes(&owner_response->response_body), buf_bytes(&s->own_name));
}

static void delete_queued_objects(struct object_store *s)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    pthread_mutex_lock(&s->lock);
    DEFER(buf_fini) struct buf names = s->discarded;
    s->discarded = (struct buf){0};
    pthread_mutex_unlock(&s->lock);
    for (size_t at = 0; at < names.n; at += strlen((const char *)names.p + at) + 1)
        if (!send_store_request(s, S3_DELETE, (const char *)names.p + at, &c)) return;
}

static bool expects_claim;

void object_store_mute_alarm_about_other_owner(void)
{
    expects_claim = true;
}

/* Runs one health check of the object store in the monitor thread, and returns the milliseconds
 * until the next. The check is skipped for a second after a failed request, so that the alarm is
 * not cleared before that request's caller sees it. */
static int64_t monitor_object_store(void *ctx)
{
    struct object_store               *s = ctx;
    DEFER(s3_call_fini) struct s3_call c = {0};
    if (clock_monotonic_ms() - s->failed_ms < WATCH_FAILING_MS) return WATCH_FAILING_MS;
    if (!fetch_ownership_marker_object(s, &c)) {
        raise_alarm_when_object_store_starts_failing(s, &c, FAILS_ALL);
        return WATCH_FAILING_MS;
    }
    alarm_set_if(ALARM_OBJECT_STORE_UNCLAIMED, s->subject,
                 !expects_claim && !is_this_installation_the_owner(s, &c));
    if (atomic_fetch_and(&s->failing, FAILS_WRITING) != 0) {
        if (!test_store_is_writable(s, &c)) return WATCH_FAILING_MS;
        s->failing = 0;
        log_line(LOG_INFO, "vault", "the object store serves again vault=%s", s->subject);
    }
    alarm_set_if(ALARM_OBJECT_STORE_AWAY, s->subject, s->failing != 0);
    delete_queued_objects(s);
    return WATCH_MS;
}

/* --- opening and testing the object store ----------------------------------------------------- */

bool object_store_is_marked(const char *folder)
{
    char path[PATH_MAX];
    return path_join(folder, OBJECT_STORE_MARK, path, sizeof path) == GZ_OK &&
           access(path, F_OK) == 0;
}

/* Derives the key prefix and URL of the stored objects from a hash of the local file
 * VAULT_CHECK_FILE. That file may be missing before the first start, when the prefix is not needed
 * yet. */
static enum gz_err derive_key_prefix_and_url(struct object_store *s, const struct s3_settings *o)
{
    DEFER(buf_fini) struct buf check = {0};
    char                       path[PATH_MAX], id[2 * ID_BYTES + 1];
    TRY(path_join(s->folder, VAULT_CHECK_FILE, path, sizeof path));
    if (access(path, F_OK) == 0) TRY(file_read(path, ADDRESS_SIZE, &check));
    const struct hash h = hash_of(SUITE_GM, buf_bytes(&check));
    text_to_hex((struct bytes){h.b, ID_BYTES}, id);
    (void)snprintf(s->place, sizeof s->place, "%s/%s/", o->prefix, id);
    (void)snprintf(s->address, sizeof s->address, "%s%s%s", o->url,
                   bytes_ends(bytes_str(o->url), BYTES_LIT("/")) ? "" : "/", s->place);
    return GZ_OK;
}

enum gz_err object_store_open(const struct object_store_options *o, const char *folder,
                              struct object_store **out, struct buf *why)
{
    if (o->s3.url == NULL || o->s3.url[0] == 0) {
        if (!object_store_is_marked(folder)) return GZ_OK;
        return refuse_all(why, GZ_CONFLICT, "object_store_url 未填写，而原件在对象存储中：请按 ",
                          folder, "/" OBJECT_STORE_MARK " 写回；要改用文件的，写回后执行 ",
                          "guzheng originals to-files\n");
    }
    DEFER(object_store_close) struct object_store *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&s->lock, NULL);
    s->subject = o->subject;
    TRY(path_join(folder, OBJECT_STORE_MARK, s->mark, sizeof s->mark));
    (void)snprintf(s->folder, sizeof s->folder, "%s", folder);
    TRY(s3_open(&o->s3, &s->s3, why));
    TRY(derive_key_prefix_and_url(s, &o->s3));
    *out = s;
    s = NULL;
    return GZ_OK;
}

void object_store_close(struct object_store **s)
{
    if (*s == NULL) return;
    (*s)->is_ending = true;
    if ((*s)->s3 != NULL) s3_abort_all_requests((*s)->s3);
    worker_stop(&(*s)->watch);
    s3_close(&(*s)->s3);
    buf_fini(&(*s)->own_name);
    buf_fini(&(*s)->discarded);
    (void)pthread_mutex_destroy(&(*s)->lock);
    free(*s);
    *s = NULL;
}

static enum gz_err ignore_listed_object(void *, const char *, struct time)
{
    return GZ_OK;
}

/* Fetches and validates one page of a listing, so that no visitor acts on part of a bad page. *next
 * receives the cursor of the following page. */
static bool fetch_listing_page(const struct object_store *s, const char *key_prefix,
                               struct s3_listing_page_request page, struct s3_call *c,
                               struct s3_cursor *next)
{
    init_s3_call(s, S3_LIST, key_prefix, c);
    c->page = page;
    if (s3_run_calls(s->s3, c, 1) != NULL) return false;
    if (s3_xml_parse_listing_page(buf_bytes(&c->response_body), page.cursor, ignore_listed_object,
                                  NULL, next) == GZ_OK)
        return true;
    if (page.cursor->text.n > 0)
        return mark_s3_call_refused(c, "对象存储未能列出下一页对象 (ListObjects 的分页)："
                                       "请检查途中的网关，或向厂商确认");
    return mark_s3_call_refused(
        c, "对象存储未列出桶中的对象 (ListObjectsV2)：请核对 object_store_url 是否包含桶名");
}

/* Tests that the object store can be read, in three steps:
 * 1. A GET, whose short timeout quickly detects a store that does not respond.
 * 2. A listing, which detects a URL that lacks the bucket name. Step 3 would mistake the key prefix
 * for the bucket.
 * 3. A check of the object that names the owning installation. */
static bool test_store_is_readable(const struct object_store *s, struct s3_call *c)
{
    DEFER(s3_cursor_fini) struct s3_cursor first = {0}, next = {0};
    if (!send_store_request(s, S3_GET, OWNER_OBJECT, c) && c->outcome == S3_NO_RESPONSE)
        return false;
    return fetch_listing_page(s, OWNER_OBJECT, (struct s3_listing_page_request){&first, 0}, c,
                              &next) &&
           fetch_ownership_marker_object(s, c);
}

/* Lists with one key per page, which immediately exposes a store that cannot paginate. */
static bool test_listing_pagination(const struct object_store *s, struct s3_call *c)
{
    DEFER(s3_cursor_fini) struct s3_cursor first = {0}, second = {0}, third = {0};
    return fetch_listing_page(s, "", (struct s3_listing_page_request){&first, 1}, c, &second) &&
           (second.text.n == 0 ||
            fetch_listing_page(s, "", (struct s3_listing_page_request){&second, 1}, c, &third));
}

static enum gz_err append_s3_failure_message(const struct s3_call *c, struct buf *why)
{
    if (c->outcome == S3_LOCAL_ERROR) return GZ_MEMORY;
    TRY(buf_add_all(why, c->error_message, "\n"));
    return c->outcome == S3_REFUSED ? GZ_DENIED : GZ_BUSY;
}

enum gz_err object_store_check(const struct object_store_options *o, const char *folder,
                               struct buf *why)
{
    DEFER(object_store_close) struct object_store *s = NULL;
    DEFER(s3_call_fini) struct s3_call             c = {0};
    TRY(object_store_open(o, folder, &s, why));
    return s == NULL || (test_store_is_readable(s, &c) && test_listing_pagination(s, &c))
               ? GZ_OK
               : append_s3_failure_message(&c, why);
}

static char pair_folder[PATH_MAX];

void object_store_share_ownership(const char *shared_folder)
{
    (void)snprintf(pair_folder, sizeof pair_folder, "%s", shared_folder);
}

/* Builds the name that identifies this installation as the owner of the stored objects. It consists
 * of the host name and the path and inode of the encrypted files' folder, so that a copied
 * installation gets a different name. */
static enum gz_err build_name_identifying_this_installation(struct object_store *s)
{
    char        host[HOST_NAME_MAX + 1] = "(pair)", path[PATH_MAX];
    const bool  is_pair = pair_folder[0] != 0;
    struct stat st;
    if ((!is_pair && gethostname(host, sizeof host) != 0) ||
        realpath(is_pair ? pair_folder : s->folder, path) == NULL || stat(path, &st) != 0)
        return GZ_IO;
    return buf_addf(&s->own_name, "guzheng %s:%s inode %llu\n", host, path,
                    (unsigned long long)st.st_ino);
}

/* Tests every operation at an object store address that was not used before. Two objects are
 * written first, so that a listing with one key per page has a second page. */
static bool test_all_store_operations(const struct object_store *s, struct s3_call *c)
{
    return test_store_is_readable(s, c) &&
           (c->outcome == S3_DONE ||
            upload_object_containing_installation_name(s, OWNER_OBJECT, c)) &&
           upload_object_containing_installation_name(s, TRIAL_OBJECT, c) &&
           test_listing_pagination(s, c) && send_store_request(s, S3_DELETE, TRIAL_OBJECT, c);
}

enum gz_err object_store_start(struct object_store *s, struct db_follower *f, struct buf *why)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    DEFER(buf_fini) struct buf         marked = {0}, mark = {0};
    TRY(build_name_identifying_this_installation(s));
    TRY(buf_add_all(&mark, s->address, "\n"));
    if (object_store_is_marked(s->folder)) TRY(file_read(s->mark, ADDRESS_SIZE, &marked));
    const bool is_known = bytes_eq(buf_bytes(&marked), buf_bytes(&mark));
    /* An object store address that has worked before is not tested with a listing, which can take
     * minutes. */
    const bool works = is_known
                           ? fetch_ownership_marker_object(s, &c) && test_store_is_writable(s, &c)
                           : test_all_store_operations(s, &c);
    if (!works && (!is_known || c.outcome == S3_REFUSED)) return append_s3_failure_message(&c, why);
    if (!works) raise_alarm_when_object_store_starts_failing(s, &c, FAILS_ALL);
    if (!is_known) TRY(file_replace(s->mark, buf_bytes(&mark), MARK_MODE));
    TRY(db_follower_note(f, s->mark));
    return worker_start(monitor_object_store, s, &s->watch);
}

enum gz_err object_store_delete_local_marker_file(struct object_store *s)
{
    return unlink(s->mark) == 0 || errno == ENOENT ? folder_sync(s->folder) : GZ_IO;
}

const char *object_store_address(const struct object_store *s)
{
    return s->address;
}

/* --- ownership of the stored objects ---------------------------------------------------------- */

enum gz_err object_store_check_owner(struct object_store *s)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    TRY(object_store_admit(s));
    if (!fetch_ownership_marker_object(s, &c)) return report_failed_s3_call(s, &c, FAILS_ALL);
    return is_this_installation_the_owner(s, &c) ? GZ_OK : GZ_DENIED;
}

enum gz_err object_store_take_ownership(struct object_store *s)
{
    const struct stored_object owner = {OWNER_OBJECT, {.p = s->own_name.p, .n = s->own_name.n}};
    return object_store_put(s, &owner, 1);
}

/* --- uploading, downloading, deleting and listing objects ------------------------------------- */

enum gz_err object_store_admit(const struct object_store *s)
{
    assert(s->watch != NULL);
    return s->failing == 0 ? GZ_OK : GZ_BUSY;
}

enum gz_err object_store_put(struct object_store *s, const struct stored_object *list, size_t n)
{
    TRY(object_store_admit(s));
    struct s3_call *calls = calloc(n, sizeof *calls);
    if (calls == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        init_s3_call(s, S3_PUT, list[i].name, &calls[i]);
        calls[i].body_buffer_or_file = list[i].content;
    }
    const struct s3_call *failed = s3_run_calls(s->s3, calls, n);
    const enum gz_err e = failed == NULL ? GZ_OK : report_failed_s3_call(s, failed, FAILS_WRITING);
    for (size_t i = 0; i < n; i++) s3_call_fini(&calls[i]);
    free(calls);
    return e;
}

enum gz_err object_store_verify_server_identity(struct object_store *s)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    return fetch_ownership_marker_object(s, &c) ? GZ_OK : report_failed_s3_call(s, &c, FAILS_ALL);
}

enum gz_err object_store_get(struct object_store *s, const char *name, struct s3_span *into)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    if ((s->failing & FAILS_READING) != 0) return GZ_BUSY;
    init_s3_call(s, S3_GET, name, &c);
    c.body_buffer_or_file = *into;
    if (s3_run_calls(s->s3, &c, 1) == NULL) {
        into->n = c.transferred_bytes;
        return GZ_OK;
    }
    if (c.outcome != S3_NO_KEY && c.outcome != S3_TOO_LARGE) return report_failed_s3_call(s, &c, 0);
    TRY(object_store_verify_server_identity(s));
    return c.outcome == S3_NO_KEY ? GZ_MISSING : GZ_LIMIT;
}

enum gz_err object_store_remove(struct object_store *s, const char *name)
{
    DEFER(s3_call_fini) struct s3_call c = {0};
    TRY(object_store_admit(s));
    return send_store_request(s, S3_DELETE, name, &c) ? GZ_OK
                                                      : report_failed_s3_call(s, &c, FAILS_WRITING);
}

void object_store_delete_later(struct object_store *s, const char *name)
{
    pthread_mutex_lock(&s->lock);
    (void)!buf_add(&s->discarded, (struct bytes){(const uint8_t *)name, strlen(name) + 1});
    pthread_mutex_unlock(&s->lock);
    worker_wake(s->watch);
}

struct object_listing_context {
    const char    *key_prefix;
    int64_t        store_time_s;
    object_visitor visit;
    void          *ctx;
};

static enum gz_err visit_listed_object(void *ctx, const char *key, struct time written)
{
    const struct object_listing_context *l = ctx;
    if (!bytes_starts(bytes_str(key), bytes_str(l->key_prefix))) return GZ_OK;
    return l->visit(l->ctx, key + strlen(l->key_prefix), written,
                    l->store_time_s > 0 ? l->store_time_s - written.s : 0);
}

/* Visits the objects of the listing page at *cursor, and advances *cursor. A failed listing does
 * not block other requests: the store may only be slow at listing, and the monitor thread detects a
 * real outage. */
static enum gz_err visit_listing_page(struct object_store *s, struct s3_cursor *cursor,
                                      struct object_listing_context *listing)
{
    DEFER(s3_call_fini) struct s3_call     c = {0};
    DEFER(s3_cursor_fini) struct s3_cursor next = {0}, again = {0};
    if (!fetch_listing_page(s, "", (struct s3_listing_page_request){cursor, 0}, &c, &next))
        return s->are_lists_ending ? GZ_BUSY : raise_alarm_for_failed_object_read(&c);
    listing->store_time_s = c.date_s;
    TRY(s3_xml_parse_listing_page(buf_bytes(&c.response_body), cursor, visit_listed_object, listing,
                                  &again));
    cursor->is_object_key = next.is_object_key;
    cursor->text.n = 0;
    return buf_add(&cursor->text, buf_bytes(&next.text));
}

enum gz_err object_store_list(struct object_store *s, object_visitor visit, void *ctx)
{
    DEFER(s3_cursor_fini) struct s3_cursor at = {0};
    struct object_listing_context          l = {.key_prefix = s->place, .visit = visit, .ctx = ctx};
    do TRY(visit_listing_page(s, &at, &l));
    while (at.text.n > 0);
    return object_store_verify_server_identity(
        s); /* A wiped store also lists as empty, so check the store's identity. */
}

void object_store_abort_listings(struct object_store *s)
{
    s->are_lists_ending = true;
    s3_abort_listings(s->s3);
}
