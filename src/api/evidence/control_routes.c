#include "api/evidence/control_routes.h"

#include <libgen.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "api/evidence/command_disclosure.h"
#include "api/evidence/evidence_routes.h"
#include "api/evidence/find_route.h"
#include "api/import_route.h"
#include "api/evidence/log_status_json.h"
#include "api/evidence/reconcile_route.h"
#include "api/evidence/voucher_route.h"
#include "api/route.h"
#include "api/permit_route.h"
#include "app/operation/pair_report.h"
#include "app/outage.h"
#include "app/people/assurance.h"
#include "app/people/second_factor.h"
#include "app/verify/bank_directory.h"
#include "app/verify/policy_history.h"
#include "app/evidence/issue_receipt.h"
#include "app/evidence/look_batch.h"
#include "app/evidence/result_file.h"
#include "app/operation/journal_stake.h"
#include "app/record/issue_certificate.h"
#include "app/record/notice_lost_time.h"
#include "app/record/publish_stop.h"
#include "base/text.h"
#include "document/recognition/recognition.h"
#include "core/self_signed.h"
#include "host/alarm_json.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/path_text.h"
#include "host/turn.h"
#include "host/version.h"
#include "host/json_type_conversions.h"
#include "log/comeback.h"
#include "store/evidence/matter.h"
#include "store/evidence/outbox.h"
#include "store/litigation/found_filing.h"

struct control_site {
    struct control_options o;
    struct file_turns      intake; /* an import takes a turn too */
    /* One at a time: a comparison, which reads everything; a destruction. */
    pthread_mutex_t        comparing_turn, destroying_turn;
};

enum gz_err control_site_new(const struct control_options *o, struct control_site **out)
{
    struct control_site *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    s->o = *o;
    file_turns_init(&s->intake);
    pthread_mutex_init(&s->comparing_turn, NULL);
    pthread_mutex_init(&s->destroying_turn, NULL);
    *out = s;
    return GZ_OK;
}

void control_site_free(struct control_site **s)
{
    if (*s == NULL) return;
    file_turns_fini(&(*s)->intake);
    pthread_mutex_destroy(&(*s)->comparing_turn);
    pthread_mutex_destroy(&(*s)->destroying_turn);
    free(*s);
    *s = NULL;
}

/* A request, with what stands in its path for the braces of its template. */
struct control_call {
    const struct http_request *r;
    const struct bytes        *names;
};

/* --- replies ---------------------------------------------------------------------------------- */

static enum gz_err reply_json(const json_t *answer, struct http_reply *reply)
{
    char *text = answer == NULL ? NULL : json_dumps(answer, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(&reply->body, text);
    free(text);
    TRY(e);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

/* A refusal that says in our own words what to do. */
static enum gz_err reply_problem(enum gz_err e, const char *detail, struct http_reply *reply)
{
    DEFER(json_unref)
    json_t *problem = json_pack("{s:i, s:s, s:s, s:s}", "status", err_status(e), "code",
                                err_name(e), "title", err_sentence(e), "detail", detail);
    TRY(reply_json(problem, reply));
    reply->status = err_status(e);
    reply->content_type = "application/problem+json";
    return GZ_OK;
}

static json_t *text_of(struct bytes b)
{
    return json_stringn(b.n == 0 ? "" : (const char *)b.p, b.n);
}

/* --- status ----------------------------------------------------------------------------------- */

/* Each record is counted under the furthest state that it has reached. */
static enum gz_err records_json(struct control_site *s, const struct log_status *log, json_t **out)
{
    DB_SESSION(db, s->o.bank->pool);
    struct record_counts c;
    uint64_t             waiting;
    int64_t              oldest_ms;
    TRY(record_count(db, log->published_size, &c));
    TRY(outbox_count(db, &waiting, &oldest_ms));
    *out = json_pack("{s:I, s:I, s:I, s:I, s:I, s:I}", "total", (json_int_t)c.total, "received",
                     (json_int_t)c.received, "integrated", (json_int_t)(c.sequenced - c.published),
                     "published", (json_int_t)c.published, "outbox", (json_int_t)waiting,
                     "oldest_waiting_since_ms", (json_int_t)oldest_ms);
    return GZ_OK;
}

/* What was not known here after the store was set back. */
static enum gz_err lost_json(struct control_site *s, json_t **lost, json_t **filings)
{
    DB_SESSION(db, s->o.bank->pool);
    uint64_t items, open, foreign, taken;
    int64_t  since_ms;
    TRY(lost_time_sum(db, &items, &since_ms));
    TRY(found_filing_count(db, &open, &foreign, &taken));
    *lost = json_pack("{s:I, s:I}", "items", (json_int_t)items, "since_ms", (json_int_t)since_ms);
    *filings = json_pack("{s:I, s:I, s:I}", "taken_over", (json_int_t)taken, "open",
                         (json_int_t)open, "foreign", (json_int_t)foreign);
    return GZ_OK;
}

static json_t *inbox_json(const struct control_site *s)
{
    struct inbox_counts c;
    if (!s->o.inbox_counts(s->o.ctx, &c)) return json_null();
    json_t *waits = json_array();
    for (size_t i = 0; i < c.waiting && i < INBOX_WAITS_MAX; i++)
        json_array_append_new(waits, json_pack("{s:s, s:s, s:s}", "name", c.waits[i].name, "code",
                                               inbox_wait_code(c.waits[i].kind), "hint",
                                               inbox_wait_hint(c.waits[i].kind)));
    return json_pack("{s:I, s:I, s:s, s:I, s:I, s:o}", "taken", (json_int_t)c.taken, "unread",
                     (json_int_t)c.unread, "last_unread", c.unread_name, "last_unread_at",
                     (json_int_t)c.unread_s, "waiting", (json_int_t)c.waiting, "waits", waits);
}

static const char *clock_name(enum witness_clock_state s)
{
    static const char *const names[] = {"trusted", "far", "unanswered", "unsynchronised"};
    return names[s];
}

/* Where the courts do not suffice, what is sent is not published either. */
static const char *publishing_name(const struct control_site *s, const struct log_seen *seen)
{
    const char *name = s->o.publish_state(s->o.ctx);
    const bool  is_stuck = members_are_stuck(&seen->courts) || outage_is_on() ||
                          signer_is_down(s->o.bank->submission_signer);
    return strcmp(name, "running") == 0 && is_stuck ? "waiting" : name;
}

/* What waits for a person to say that no other copy of this bank runs. */
static enum gz_err comeback_json(const struct bank *bank, json_t **out)
{
    struct comeback c = {0};
    if (bank->folder != NULL) TRY(comeback_read(bank->folder, &c));
    *out = comeback_waits(&c) ? json_pack("{s:I, s:s}", "noticed_at", (json_int_t)c.noticed_s,
                                          "folder", bank->folder)
                              : json_null();
    return GZ_OK;
}

/* What only the database knows. */
static enum gz_err add_stored_status(struct control_site *s, const struct log_status *log,
                                     json_t *status)
{
    DEFER(json_unref) json_t *records = NULL, *lost = NULL, *filings = NULL, *stake = NULL;
    TRY(lost_json(s, &lost, &filings));
    TRY(records_json(s, log, &records));
    TRY(journal_stake_encode(s->o.bank, &stake));
    json_t *stored = json_pack("{s:O, s:O, s:O, s:O}", "lost", lost, "filings", filings, "records",
                               records, "journal", stake);
    return json_object_update_new(status, stored) == 0 ? GZ_OK : GZ_MEMORY;
}

/* "recognition": {"lacks": a sentence} while scans cannot be read; else the member is left out. */
static enum gz_err add_recognition_status(const struct control_site *s, json_t *status)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = recognition_check_installed(s->o.recognition, &why);
    if (e != GZ_MISSING) return e;
    json_t *lacks = json_pack("{s:s%}", "lacks", why.p, text_utf8_front(buf_bytes(&why)));
    return json_object_set_new(status, "recognition", lacks) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err get_status(struct control_site *s, const struct control_call *call,
                              struct http_reply *reply)
{
    (void)call;
    struct log_seen         seen;
    struct reconcile_memory compared;
    json_t                 *comeback = NULL;
    people_refresh();
    log_seen_take(s->o.bank, &seen);
    TRY(comeback_json(s->o.bank, &comeback));
    s->o.reconciliations(s->o.ctx, &compared);
    const enum witness_clock_state clock = witness_clock_state(s->o.bank->clock);
    DEFER(json_unref)
    json_t *answer = json_pack(
        "{s:n, s:n, s:o, s:n, s:o, s:s, s:b, s:s?, s:b, s:s, s:o, s:o, s:o}", "lost", "filings",
        "comeback", comeback, "records", "log", log_seen_json(s->o.bank, &seen), "publishing",
        publishing_name(s, &seen), "wants_import", (int)s->o.wants_import(s->o.ctx), "timestamps",
        s->o.stamp_state(s->o.ctx), "clock_is_trusted", (int)(clock == WITNESS_CLOCK_TRUSTED),
        "clock", clock_name(clock), "inbox", inbox_json(s), "reconciliation",
        compared.has_last ? reconcile_result_json(&compared.last) : json_null(), "differing",
        compared.has_differing ? reconcile_result_json(&compared.differing) : json_null());
    if (json_object_set_new(answer, "alarms", alarm_encode_standing()) != 0 ||
        json_object_set_new(answer, "people", json_string(people_are_named() ? "named" : "open")) ||
        json_object_set_new(answer, "version", json_string(version_own()->number)) != 0)
        return GZ_MEMORY;
    TRY(add_recognition_status(s, answer));
    json_t *pair = pair_report_encode_published();
    if (pair != NULL && json_object_set_new(answer, "pair", pair) != 0) return GZ_MEMORY;
    if (evidence_is_forwarded() && json_object_set_new(answer, "push_is_forwarded", json_true()))
        return GZ_MEMORY;
    if (s->o.lacks_customer_port) TRY(json_put(answer, "lacks_customer_port", json_true()));
    const enum gz_err e = outage_stops_reading() ? GZ_OK : add_stored_status(s, &seen.log, answer);
    if (e != GZ_OK && !outage_explains(e)) return e;
    if (outage_is_followed() && json_object_set_new(answer, "database", outage_encode()) != 0)
        return GZ_MEMORY;
    return reply_json(answer, reply);
}

static enum gz_err get_progress(struct control_site *s, const struct control_call *call,
                                struct http_reply *reply)
{
    (void)s, (void)call;
    DEFER(json_unref) json_t *answer = json_pack("{s:I}", "steps", (json_int_t)progress_count());
    return reply_json(answer, reply);
}

/* --- batches ---------------------------------------------------------------------------------- */

struct batch_answer {
    json_t *files, *defects, *notices; /* defects, notices: of the file that is being read */
    json_t *passed_over;
    json_t *reading; /* of the file that was read; NULL: none was */
    size_t  defects_n;
};

static json_t *defect_json(const struct intake_defect *d)
{
    return json_pack("{s:i, s:o, s:o, s:s, s:s, s:o}", "line", (int)d->line, "column",
                     text_of(d->column), "field", text_of(d->field), "code", d->code, "hint",
                     d->hint, "event_number", text_of(d->event_number));
}

static void take_defect(void *ctx, const struct intake_defect *d)
{
    struct batch_answer *a = ctx;
    if (a->defects_n++ >= CONTROL_DEFECTS_MAX) return;
    json_array_append_new(a->defects, defect_json(d));
}

static void take_notice(void *ctx, const struct intake_defect *n)
{
    struct batch_answer *a = ctx;
    if (json_array_size(a->notices) < CONTROL_DEFECTS_MAX)
        json_array_append_new(a->notices, defect_json(n));
}

static void take_reading(void *ctx, json_t *reading)
{
    ((struct batch_answer *)ctx)->reading = json_incref(reading);
}

static void take_file(void *ctx, const struct batch *b, enum submit_outcome outcome)
{
    static const char *const names[] = {"read", "read_again", "unreadable"};
    struct batch_answer     *a = ctx;
    char                     name[PATH_TEXT_NAME_SIZE];
    json_array_append_new(
        a->files, json_pack("{s:s, s:s, s:I, s:I, s:I, s:I, s:I, s:o, s:o, s:o?}", "name",
                            path_text(b->name, name, sizeof name), "outcome", names[outcome],
                            "rows", (json_int_t)b->rows, "accepted", (json_int_t)b->accepted,
                            "repeated", (json_int_t)b->repeated, "conflicts",
                            (json_int_t)b->conflicts, "refused", (json_int_t)b->refused, "defects",
                            a->defects, "notices", a->notices, "read_as", a->reading));
    a->reading = NULL;
    a->defects = json_array();
    a->notices = json_array();
}

static void take_passed_over(void *ctx, const char *name, enum batch_name why)
{
    struct batch_answer *a = ctx;
    char                 text[PATH_TEXT_NAME_SIZE];
    json_array_append_new(a->passed_over,
                          json_pack("{s:s, s:s, s:s}", "name", path_text(name, text, sizeof text),
                                    "code", batch_name_code(why), "hint", batch_name_hint(why)));
}

/* Nothing is recorded whose time nobody could confirm. */
static const char *why_busy(const struct bank *bank)
{
    if (!disk_has_room())
        return "磁盘空间不足，暂停受理；此前已受理的数据不受影响。"
               "请扩容或移走旧备份后重新提交，不会重复";
    const char *trouble = object_store_trouble();
    if (trouble != NULL) return trouble;
    switch (witness_clock_state(bank->clock)) {
    case WITNESS_CLOCK_FAR:
        return "本机时钟与多数法院相差超过一分钟，未予受理：请校准本机时钟后重新提交";
    case WITNESS_CLOCK_UNSYNCHRONISED:
        return "本机时钟未与时间服务器同步，未予受理：请检查校时服务后重新提交";
    case WITNESS_CLOCK_UNANSWERED:
        return "各法院均无响应，无法核对时钟，未予受理：请检查本行至法院的网络，恢复后重新提交";
    default: return "数据库繁忙，未予受理：请稍后重新提交";
    }
}

static const char *why_not_read(const struct bank *bank, enum gz_err e)
{
    if (outage_explains(e))
        return "数据库当前无法写入 (guzheng status)：恢复后请重新提交同一批文件，不会重复";
    switch (e) {
    case GZ_MISSING: return "文件或目录不存在，或银行进程无权读取";
    case GZ_LIMIT: return "目录中的文件超过 10000 个：请分为多个目录提交";
    case GZ_BUSY: return why_busy(bank);
    case GZ_CORRUPT: return "一条记录写入后核对不符，其余未读取：请停止银行进程，检查磁盘与内存";
    default:
        return "磁盘或数据库出错，其余未读取；此前已受理的数据不受影响。"
               "排除故障后请重新提交同一批文件，不会重复";
    }
}

/* Nothing is recorded, and nobody has to wait for others' files. */
static enum gz_err look_at_path(const struct control_site *s, const char *path,
                                struct http_reply *reply)
{
    DEFER(json_unref) json_t *reading = NULL;
    char                      folder[PATH_MAX], name[PATH_MAX];
    if (snprintf(folder, sizeof folder, "%s", path) >= PATH_MAX) return GZ_LIMIT;
    snprintf(name, sizeof name, "%s", path);
    const struct mapping *m = catalog_mapping(s->o.bank->catalog, basename(name));
    if (m == NULL) return reply_problem(GZ_MISSING, "没有与该文件名匹配的映射", reply);
    const enum gz_err e = look_at_batch(m, path, dirname(folder), &reading);
    if (e != GZ_OK) return reply_problem(e, "银行进程无法读取该文件：请核对路径和权限", reply);
    DEFER(json_unref) json_t *answer = json_pack("{s:O}", "look", reading);
    return reply_json(answer, reply);
}

static enum gz_err post_batches(struct control_site *s, const struct control_call *call,
                                struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    DEFER(json_unref)
    json_t     *request = json_loadb((const char *)call->r->body.p, call->r->body.n, 0, NULL);
    const char *path = json_string_value(json_object_get(request, "path"));
    const char *results = json_string_value(json_object_get(request, "results"));
    if (path == NULL) return reply_problem(GZ_MALFORMED, "wanted: {\"path\": …}", reply);
    if (json_is_true(json_object_get(request, "look"))) return look_at_path(s, path, reply);
    if (outage_is_on()) return reply_problem(GZ_BUSY, why_not_read(s->o.bank, GZ_BUSY), reply);
    struct batch_answer a = {json_array(), json_array(), json_array(), json_array(), NULL, 0};
    const struct submit_listener answer_listener = {&a,          take_defect,      take_file,
                                                    take_notice, take_passed_over, take_reading};
    DEFER(result_file_fini)
    struct result_file           result = {.folder = results, .next = &answer_listener};
    const struct submit_listener result_listener = result_file_listener(&result);
    const struct submit_door     door = {.kind = DOOR_COMMAND, .turns = &s->intake};
    const enum gz_err            e = submit_batch(s->o.bank, db, path, &door,
                                       results == NULL ? &answer_listener : &result_listener);
    s->o.recorded(s->o.ctx);
    json_decref(a.defects);
    json_decref(a.notices);
    DEFER(json_unref)
    json_t *answer = json_pack("{s:o, s:I, s:o}", "files", a.files, "defects",
                               (json_int_t)a.defects_n, "passed_over", a.passed_over);
    if (e == GZ_OK && result.error != GZ_OK)
        return reply_problem(result.error, "无法写入结果文件；各行已受理，重新提交即可取得结果",
                             reply);
    return e == GZ_OK ? reply_json(answer, reply)
                      : reply_problem(e, why_not_read(s->o.bank, e), reply);
}

/* --- records and certificates ----------------------------------------------------------------- */

struct page {
    struct db    *db;
    struct matter matter; /* of the record before */
    json_t       *records;
    uint64_t      next; /* index behind the last */
};

static enum gz_err add_to_page(void *ctx, const struct record *r)
{
    struct page *p = ctx;
    p->next = r->index + 1;
    if (p->matter.id != r->matter_id) TRY(matter_get_id(p->db, r->matter_id, &p->matter));
    return json_array_append_new(p->records,
                                 json_pack("{s:s, s:s, s:I, s:b}", "id", r->uuid, "kind", r->kind,
                                           "index", (json_int_t)r->index, "erased",
                                           matter_is_erased(&p->matter))) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

static enum gz_err get_records(struct control_site *s, const struct control_call *call,
                               struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    const char       *after = http_query(call->r, "after");
    uint64_t          from = 0;
    struct log_status log;
    if (after != NULL && text_to_u64(bytes_str(after), INT64_MAX, &from) != GZ_OK)
        return reply_problem(GZ_MALFORMED, "after is an index", reply);
    log_service_status(s->o.bank->log, &log);
    struct page       p = {.db = db, .records = json_array(), .next = from};
    const enum gz_err e = record_list_published(db, log.published_size, from, add_to_page, &p);
    const bool        is_full = json_array_size(p.records) == RECORD_LIST_MAX;
    DEFER(json_unref) json_t *answer = json_pack("{s:o}", "records", p.records);
    TRY(e);
    json_object_set_new(answer, "next", is_full ? json_integer((json_int_t)p.next) : json_null());
    return reply_json(answer, reply);
}

static json_t *certificate_json(const struct issued_certificate *c)
{
    json_t *files = json_array();
    for (size_t i = 0; i < c->files_n; i++)
        json_array_append_new(
            files, json_pack("{s:i, s:s}", "n", (int)c->files[i].n, "name", c->files[i].name));
    json_t *masked = json_array();
    for (size_t i = 0; i < c->masked_n; i++)
        json_array_append_new(masked, json_pack("{s:o, s:o}", "name", text_of(c->masked[i].name),
                                                "text", text_of(c->masked[i].text)));
    return json_pack("{s:o, s:o, s:o, s:s*}", "certificate", text_of(buf_bytes(&c->gzcert)),
                     "files", files, "masked", masked, "corrected_by",
                     c->corrected_by[0] == 0 ? NULL : c->corrected_by);
}

static void issued_fini(struct issued_certificate *c)
{
    issued_certificate_fini(c);
}

static const char *describe_wait_for_certificate(const struct bank *bank)
{
    return policy_is_self_signed(bank->policy) ? "该记录尚未完成存证，请稍后重试"
                                               : "该记录尚未达到法院共签门限，请稍后重试";
}

static enum gz_err post_certificates(struct control_site *s, const struct control_call *call,
                                     struct http_reply *reply)
{
    DEFER(json_unref)
    json_t *request = json_loadb((const char *)call->r->body.p, call->r->body.n, 0, NULL);
    DEFER(issued_fini) struct issued_certificate c = {0};
    const char *id = json_string_value(json_object_get(request, "id"));
    const char *names = json_string_value(json_object_get(request, "disclose"));
    const char *why = "";
    if (id == NULL) return reply_problem(GZ_MALFORMED, "wanted: {\"id\": …}", reply);
    const struct certificate_choice choice = {
        .all = json_is_true(json_object_get(request, "all")),
        .masked = json_is_true(json_object_get(request, "masked")),
        .names = names == NULL ? (struct bytes){NULL, 0} : bytes_str(names)};
    DB_SESSION(db, s->o.bank->pool);
    enum gz_err e = issue_certificate(s->o.bank, db, bytes_str(id), &choice, &c, &why);
    const char *stop = e == GZ_BUSY ? publish_stop_why(s->o.bank, db) : NULL;
    if (outage_explains(e)) return e;
    if (e == GZ_MISSING) return reply_problem(e, why, reply);
    if (stop != NULL) return reply_problem(e, stop, reply);
    if (e == GZ_BUSY) return reply_problem(e, describe_wait_for_certificate(s->o.bank), reply);
    TRY(e);
    if (choice.all || names != NULL) e = command_disclose_record(db, bytes_str(id), &why);
    if (e == GZ_CONFLICT) return reply_problem(e, why, reply);
    TRY(e);
    DEFER(json_unref) json_t *answer = certificate_json(&c);
    return reply_json(answer, reply);
}

/* An original on its way out. */
struct sent_original {
    struct blob_reader *reader;
    struct key_gate    *gate; /* to which it is returned */
};

static enum gz_err next_piece(void *ctx, struct bytes *piece)
{
    return blob_reader_next(((struct sent_original *)ctx)->reader, piece);
}

static void close_reader(void *ctx)
{
    struct sent_original *o = ctx;
    blob_reader_close(&o->reader);
    key_gate_return(o->gate);
    free(o);
}

static enum gz_err get_original(struct control_site *s, const struct control_call *call,
                                struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    const struct bytes id = call->names[0];
    uint64_t           n;
    if (text_to_u64(call->names[1], 9999, &n) != GZ_OK) return GZ_MISSING;
    const char *why = "";
    enum gz_err e = command_disclose_record(db, id, &why);
    if (e == GZ_CONFLICT) return reply_problem(e, why, reply);
    TRY(e);
    struct sent_original *o = calloc(1, sizeof *o);
    uint64_t              size = 0;
    if (o == NULL) return GZ_MEMORY;
    o->gate = s->o.bank->gate;
    e = issue_original(s->o.bank, db, id, (unsigned)n, &o->reader, &size);
    if (e != GZ_OK) free(o);
    TRY(e);
    reply->source = (struct http_source){o, size, next_piece, close_reader};
    reply->status = 200;
    reply->content_type = "application/octet-stream";
    return GZ_OK;
}

static enum gz_err get_receipt(struct control_site *s, const struct control_call *call,
                               struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    const enum gz_err e = issue_receipt(s->o.bank, db, call->names[0], &reply->body);
    if (e == GZ_MISSING) return reply_problem(e, "该证据编号的记录不存在，请核对编号", reply);
    TRY(e);
    reply->status = 200;
    reply->content_type = "text/plain; charset=utf-8";
    return GZ_OK;
}

static enum gz_err find(struct control_site *s, const struct control_call *call,
                        struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    const enum gz_err e = find_route(s->o.bank, db, call->r->body, reply);
    return e == GZ_MALFORMED
               ? reply_problem(e, "所给的值不符合该条件的格式，请核对 (not of its form)", reply)
               : e;
}

/* What is lost is noted, and the court asked at once for what was filed in that time. */
static enum gz_err end_import(struct control_site *s, bool is_done, struct http_reply *reply)
{
    DEFER(json_unref)
    json_t *answer = json_loadb((const char *)reply->body.p, reply->body.n, 0, NULL);
    json_t *lost = NULL, *filings = NULL;
    if (is_done) {
        DB_SESSION(db, s->o.bank->pool);
        DEFER(file_turns_give) struct file_turns *turn = file_turns_take(&s->intake);
        TRY(lost_time_end(db, (uint64_t)json_integer_value(json_object_get(answer, "submissions")),
                          (uint64_t)json_integer_value(json_object_get(answer, "lost"))));
    }
    if (is_done) {
        s->o.imported(s->o.ctx);
        json_object_set_new(answer, "court", json_string(s->o.read_court(s->o.ctx)));
    }
    TRY(lost_json(s, &lost, &filings));
    json_decref(lost);
    json_object_set_new(answer, "filings", filings);
    reply->body.n = 0;
    return reply_json(answer, reply);
}

/* Only while nothing is sent: what is on its way is no news of the log's. */
enum gz_err control_import(struct control_site *s, struct bytes body, struct http_reply *reply)
{
    bool is_done = false;
    if (strcmp(s->o.publish_state(s->o.ctx), "stopped") != 0)
        return reply_problem(GZ_CONFLICT, "银行进程未暂停存证，无需导入", reply);
    DB_SESSION(db, s->o.bank->pool);
    struct file_turns *turn = file_turns_take(&s->intake);
    enum gz_err        e = lost_time_notice(s->o.bank, db);
    if (e == GZ_OK || e == GZ_BUSY) e = import_route(s->o.bank, db, body, reply, &is_done);
    file_turns_give(&turn);
    return e == GZ_OK ? end_import(s, is_done, reply) : e;
}

static enum gz_err post_vouchers(struct control_site *s, const struct control_call *call,
                                 struct http_reply *reply)
{
    const char *why = "";
    DB_SESSION(db, s->o.bank->pool);
    const enum gz_err e = voucher_route(s->o.bank, db, call->r->body, reply, &why);
    return e == GZ_OK || why[0] == 0 ? e : reply_problem(e, why, reply);
}

static enum gz_err compare(struct control_site *s, const struct control_call *call,
                           struct http_reply *reply)
{
    struct reconcile_result result;
    DB_SESSION(db, s->o.bank->pool);
    pthread_mutex_lock(&s->comparing_turn);
    const enum gz_err e = reconcile_route(s->o.bank, db, call->r->body, &result, reply);
    pthread_mutex_unlock(&s->comparing_turn);
    if (e == GZ_OK) s->o.reconciled(s->o.ctx, &result);
    s->o.recorded(s->o.ctx);
    if (e == GZ_MALFORMED) return reply_problem(e, "wanted: {\"extent\": full or sample}", reply);
    return e;
}

static enum gz_err destroy(struct control_site *s, const struct control_call *call,
                           struct http_reply *reply)
{
    TURN_TAKE(s->destroying_turn);
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = destroy_route(&s->o.destroying, call->r->body, reply, &why);
    if (e == GZ_OK || why.n == 0) return e;
    why.p[why.n - 1] = 0; /* the end of its last line */
    return reply_problem(e, (const char *)why.p, reply);
}

static enum gz_err get_policy(struct control_site *s, const struct control_call *call,
                              struct http_reply *reply)
{
    (void)call;
    const struct bank *bank = s->o.bank;
    TRY(policy_of_log_write(bank->log, bank->origin, bank->policy_text, &reply->body));
    reply->status = 200;
    reply->content_type = "text/plain; charset=utf-8";
    return GZ_OK;
}

static enum gz_err get_directory(struct control_site *s, const struct control_call *call,
                                 struct http_reply *reply)
{
    DEFER(json_unref) json_t *directory = NULL;
    (void)call;
    DB_SESSION(db, s->o.bank->pool);
    TRY(bank_directory_read(db, &directory));
    return reply_json(directory, reply);
}

static enum gz_err post_permit(struct control_site *s, const struct control_call *call,
                               struct http_reply *reply)
{
    DB_SESSION(db, s->o.bank->pool);
    return permit_route_answer(db, call->r, reply);
}

static enum gz_err post_import(struct control_site *s, const struct control_call *call,
                               struct http_reply *reply)
{
    return control_import(s, call->r->body, reply);
}

static const struct {
    const char *route;
    enum gz_err (*run)(struct control_site *s, const struct control_call *call,
                       struct http_reply *reply);
} handlers[] = {
    {"GET /control/status", get_status},
    {"GET /control/progress", get_progress},
    {"GET /control/policy", get_policy},
    {"GET /control/directory", get_directory},
    {"GET /control/records", get_records},
    {"GET /control/originals/{id}/{number}", get_original},
    {"GET /control/receipts/{id*}", get_receipt},
    {"POST /control/batches", post_batches},
    {"POST /control/import", post_import},
    {"POST /control/reconcile", compare},
    {"POST /control/vouchers", post_vouchers},
    {"POST /control/permit", post_permit},
    {"POST /control/destroy", destroy},
    {"POST /control/find", find},
    {"POST /control/certificates", post_certificates},
};

static enum gz_err explain_refusal(enum gz_err e, struct http_reply *reply)
{
    const char *trouble = e == GZ_BUSY ? object_store_trouble() : NULL;
    if (outage_explains(e) || (e == GZ_BUSY && trouble == NULL)) trouble = outage_sentence();
    if (trouble == NULL) return e;
    reply->body.n = 0;
    return reply_problem(e, trouble, reply);
}

enum gz_err control_handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    DEFER(json_unref) json_t *body = json_loadb((const char *)r->body.p, r->body.n, 0, NULL);
    struct routed             found;
    TRY(route_find(AT_BANK_SOCKET, r, body, &found));
    if (!route_admits(found.route, ROLE_NOBODY)) return GZ_DENIED;
    for (size_t i = 0; i < COUNT_OF(handlers); i++)
        if (route_is(found.route, handlers[i].route))
            return explain_refusal(
                handlers[i].run(ctx, &(struct control_call){r, found.names}, reply), reply);
    return GZ_MISSING;
}
