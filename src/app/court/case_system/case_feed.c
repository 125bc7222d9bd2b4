#include "app/court/case_system/case_feed.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/case_system/queued_event_encryption.h"
#include "app/outage.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/case_event_queue.h"
#include "store/court/case_lost_in_restore.h"
#include "store/court/case_system_suit_queue.h"

enum { PAGE_EVENTS = 50, NAME_HASH_SIZE = 5 };

/* --- reading a page --------------------------------------------------------------------------- */

struct feed_event {
    uint64_t      seq; /* 0 if it has no number */
    size_t        place;
    const json_t *json;
};
struct feed_page {
    struct case_system_rows rows;
    struct feed_event      *events; /* those behind the position asked for, by number */
    size_t                  n;
    bool                    has_more;
};
static void feed_page_fini(struct feed_page *p)
{
    case_system_rows_fini(&p->rows);
    free(p->events);
}

static int compare_feed_events(const void *left, const void *right)
{
    const struct feed_event *a = left, *b = right;
    if (a->seq != b->seq) return a->seq < b->seq ? -1 : 1;
    return a->place < b->place ? -1 : 1;
}

/* Sorts the rows. Returns false if the page is cut in a way that may hide the next events: it has
 * no new event, or it is out of order and a number is missing at its start or within it. */
static bool sort_feed_page(const struct case_system_config *s, uint64_t after, struct feed_page *p)
{
    uint64_t previous = 0, highest = after, numbered = 0;
    bool     is_ascending = true;
    p->n = 0;
    JSON_EACH(row, p->rows.all) {
        const uint64_t seq =
            case_system_answer_number(case_system_get_field_by_platform_name(s, row, "seq"));
        if (seq != 0 && seq <= after) continue;
        p->events[p->n] = (struct feed_event){seq, p->n, row};
        p->n++;
        if (seq == 0) continue;
        is_ascending &= seq >= previous;
        previous = seq;
        numbered++;
        if (seq > highest) highest = seq;
    }
    qsort(p->events, p->n, sizeof *p->events, compare_feed_events);
    p->has_more =
        p->rows.is_partial || (p->rows.total == 0 && json_array_size(p->rows.all) == PAGE_EVENTS);
    return !p->has_more || (numbered > 0 && (is_ascending || highest - after <= p->n));
}

static enum gz_err read_feed_page(const struct case_system_config *s,
                                  struct case_system_call_options call, uint64_t after,
                                  struct feed_page *p)
{
    char target[CASE_TARGET_MAX];
    (void)snprintf(target, sizeof target, "%s?after=%llu&limit=%d",
                   case_system_path(s, "events_path"), (unsigned long long)after, PAGE_EVENTS);
    for (;;) {
        const enum gz_err e = case_system_get_next_page(s, call, target, "seq", &p->rows);
        if (e == GZ_MISSING)
            return refuse(call.why, GZ_MALFORMED, "办案系统未按 after 参数和序号从小到大返回节点");
        TRY(e);
        free(p->events);
        p->events = calloc(json_array_size(p->rows.all) + 1, sizeof *p->events);
        if (p->events == NULL) return GZ_MEMORY;
        if (sort_feed_page(s, after, p)) return GZ_OK;
    }
}

enum gz_err case_feed_check(const struct case_system_config *s,
                            struct case_system_call_options  call)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    TRY(read_feed_page(s, call, 0, &p));
    for (size_t i = 0; i < p.n; i++)
        if (p.events[i].seq != 0 &&
            json_is_string(case_system_get_field_by_platform_name(s, p.events[i].json, "sort")))
            return GZ_OK;
    return p.n == 0 ? GZ_OK : refuse(call.why, GZ_MALFORMED, "办案系统的节点没有约定的序号或代码");
}

/* --- entering or skipping an event ------------------------------------------------------------ */

static enum gz_err name_feed_event(const struct case_system_config *s, const struct feed_event *e,
                                   struct skipped_event *out)
{
    if (e->seq != 0) {
        out->after = e->seq - 1;
        (void)snprintf(out->name, sizeof out->name, "%llu", (unsigned long long)e->seq);
        return GZ_OK;
    }
    DEFER(json_unref) json_t *copy = json_deep_copy(e->json);
    (void)json_object_del(copy, case_system_translate_name(s, "fields", "seq"));
    DEFER(free_secret_text) char *text = json_dumps(copy, JSON_SORT_KEYS | JSON_ENCODE_ANY);
    if (text == NULL) return GZ_MEMORY;
    DEFER(hmac_fini) struct hmac m;
    hmac_init_suite(&m, SUITE_INTL, buf_bytes(&s->signing_secret));
    const struct hash content = hmac_of(&m, bytes_str(text));
    out->name[0] = 'x';
    text_to_hex((struct bytes){content.b, NAME_HASH_SIZE}, out->name + 1);
    return GZ_OK;
}

/* Returns why the event cannot be entered, or NULL. */
static const char *find_event_defect(const struct case_system_config *s, const struct feed_event *e,
                                     enum skipped_event_state *state)
{
    const struct bytes ref =
        json_string_bytes(case_system_get_field_by_platform_name(s, e->json, "ref"));
    const json_t *says = case_system_get_field_by_platform_name(s, e->json, "says");
    const bool    has_sort =
        json_string_length(case_system_get_field_by_platform_name(s, e->json, "sort")) > 0;
    DEFER(free_secret_text) char *text = json_dumps(e->json, JSON_ENCODE_ANY);
    *state = SKIPPED_OPEN;
    if (text == NULL || strstr(text, CASE_SYSTEM_GARBLED) != NULL) return "含有乱码";
    if (!entry_id_has_form(ref)) {
        if (ref.n > 0 || s->has_other_cases) *state = SKIPPED_PASSED;
        return ref.n > 0 ? "收件编号不属于本平台" : "没有收件编号";
    }
    if (!has_sort) return "没有节点代码";
    if (case_system_event_rule(s, e->json) == NULL) {
        *state = SKIPPED_PASSED;
        return "对照文件未列出该节点代码";
    }
    if (e->seq == 0) return "没有序号";
    return json_string_length(says) + json_array_size(says) > 0 ? "节点内容的格式无法识别" : NULL;
}

static enum gz_err store_skipped_event(struct db *db, const struct skipped_event *e)
{
    TRY(skipped_event_put(db, e, time_to_ms(clock_now())));
    return e->suit_id == 0 ? GZ_OK : filing_row_touch(db, e->suit_id);
}

static enum gz_err skip_feed_event(const struct case_feed *feed, const struct feed_event *event,
                                   struct skipped_event *skipped)
{
    struct skipped_event known;
    TRY(name_feed_event(feed->system, event, skipped));
    const enum gz_err e = skipped_event_get(feed->db, skipped->name, &known);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && event->seq == 0) return GZ_OK; /* It comes again with every page. */
    if (skipped->suit_id == 0 && skipped->state == SKIPPED_OPEN)
        TRY(lost_case_find_suit(feed->db,
                                json_string_bytes(case_system_get_field_by_platform_name(
                                    feed->system, event->json, "ref")),
                                &skipped->suit_id));
    TRY(db_begin_early(feed->db));
    DEFER(db_rollback) struct db *open = feed->db;
    TRY(store_skipped_event(feed->db, skipped));
    TRY(case_event_dequeue(feed->db, event->seq));
    TRY(case_event_feed_advance(feed->db, event->seq));
    log_line(LOG_WARNING, "court", "an event is skipped event=%s: %s", skipped->name,
             skipped->cause);
    return db_commit(feed->db);
}

/* Enters the event, or skips it. *skipped brings the page's position, and the suit of an event
 * from the queue. Its cause stays empty if the event is entered. */
static enum gz_err take_feed_event(struct case_feed *feed, const struct feed_event *event,
                                   struct skipped_event *skipped)
{
    const char *defect = find_event_defect(feed->system, event, &skipped->state);
    feed->has_worked |= event->seq != 0;
    if (defect != NULL) (void)snprintf(skipped->cause, sizeof skipped->cause, "%s", defect);
    else {
        const enum gz_err e =
            case_system_enter_event(feed, event->json, event->seq, skipped->suit_id);
        /* These errors are not the event's fault, so the next round tries it again. */
        if (e == GZ_OK || e == GZ_BUSY || e == GZ_MEMORY || outage_explains(e)) return e;
        (void)snprintf(skipped->cause, sizeof skipped->cause, "平台无法按对照文件登记（%s）",
                       err_name(e));
    }
    return skip_feed_event(feed, event, skipped);
}

/* --- one round -------------------------------------------------------------------------------- */

static enum gz_err take_new_events(struct case_feed *feed, struct case_system_call_options call)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    uint64_t                               after = 0;
    TRY(case_event_feed_get_position(feed->db, &after));
    TRY(read_feed_page(feed->system, call, after, &p));
    feed->has_more = p.has_more;
    for (size_t i = 0; i < p.n; i++) {
        TRY(take_feed_event(feed, &p.events[i], &(struct skipped_event){.after = after}));
        call.meanwhile(call.ctx);
    }
    return GZ_OK;
}

static enum gz_err take_queued_events(struct case_feed *feed)
{
    for (;;) {
        DEFER(queued_case_system_event_fini) struct queued_case_system_event kept = {0};
        DEFER(json_unref) json_t                                            *event = NULL;
        const enum gz_err e = case_event_get_next_ready_to_apply(feed->db, &kept);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        /* An event that cannot be decrypted stays NULL, and is skipped as garbled. */
        if (queued_event_decrypt(feed->court, kept.seq, buf_bytes(&kept.encrypted_event), &event) ==
            GZ_MEMORY)
            return GZ_MEMORY;
        TRY(take_feed_event(feed, &(struct feed_event){kept.seq, .json = event},
                            &(struct skipped_event){.suit_id = kept.filed_id}));
    }
}

static enum gz_err retry_skipped_event(struct case_feed *feed, struct case_system_call_options call)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    struct skipped_event wanted, again = {.state = SKIPPED_OPEN, .cause = "办案系统未再提供该节点"};
    enum gz_err e = skipped_event_next_retry(feed->db, &wanted);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    uint64_t position = 0;
    TRY(case_event_feed_get_position(feed->db, &position));
    e = read_feed_page(feed->system, call, wanted.after, &p);
    for (size_t i = 0; e == GZ_OK && i < p.n; i++) {
        struct skipped_event one = {0};
        TRY(name_feed_event(feed->system,
                            &(struct feed_event){wanted.name[0] == 'x' ? 0 : p.events[i].seq,
                                                 .json = p.events[i].json},
                            &one));
        if (strcmp(one.name, wanted.name) != 0) continue;
        if (p.events[i].seq > position) return GZ_OK; /* It must not overtake unread events. */
        TRY(take_feed_event(feed, &p.events[i], &one));
        again = one;
        if (one.cause[0] != 0) break;
    }
    wanted.state = again.state;
    if (again.suit_id != 0) wanted.suit_id = again.suit_id;
    memcpy(wanted.cause, again.cause, sizeof wanted.cause);
    feed->has_worked = true;
    DB_BEGIN(feed->db);
    TRY(again.cause[0] == 0 ? skipped_event_remove(feed->db, wanted.name)
                            : store_skipped_event(feed->db, &wanted));
    return db_commit(feed->db);
}

static enum gz_err store_feed_health(struct case_feed *feed, enum gz_err result, struct bytes why)
{
    int64_t since_ms = 0;
    if (result == GZ_DENIED || why.n == 0) why = bytes_str(err_name(result));
    if (result != GZ_OK && result != feed->result)
        log_line(LOG_WARNING, "court", "the feed of events fails: %.*s", (int)why.n,
                 (const char *)why.p);
    feed->result = result;
    TRY(case_event_feed_get_failing_since(feed->db, &since_ms));
    if ((since_ms == 0) == (result == GZ_OK)) return GZ_OK;
    DB_BEGIN(feed->db);
    TRY(case_event_feed_set_failing_since(feed->db, result == GZ_OK ? 0 : time_to_ms(clock_now())));
    return db_commit(feed->db);
}

enum gz_err case_feed_run_round(struct case_feed *feed)
{
    DEFER(wiped_buf_fini) struct buf why = {0};
    struct case_system_call_options  call = feed->call;
    call.why = &why;
    feed->has_worked = feed->has_more = feed->has_slow_papers = false;
    enum gz_err e = take_new_events(feed, call);
    if (e == GZ_OK && !feed->has_more) e = retry_skipped_event(feed, call);
    const enum gz_err queued = take_queued_events(feed);
    TRY(db_sync(feed->db));
    if (feed->has_worked) {
        feed->court->recorded(feed->court->ctx);
        feed->court->changed(feed->court->ctx);
    }
    return *call.is_stopping ? GZ_OK
                             : store_feed_health(feed, e != GZ_OK ? e : queued, buf_bytes(&why));
}

/* --- what people do about skipped events ------------------------------------------------------ */

static enum gz_err append_skipped_event(void *out, const struct skipped_event *e)
{
    return json_append(out, JSON_OBJECT_OF(PUT("event", e->name), PUT("cause", e->cause)));
}

enum gz_err case_feed_list_skipped(struct db *db, enum skipped_event_state state, int64_t suit_id,
                                   json_t *out)
{
    return skipped_event_visit(db, state, suit_id, append_skipped_event, out);
}

enum gz_err case_feed_decide_skipped(struct db *db, const char *name, int64_t suit_id,
                                     enum skipped_event_state to, struct buf *why)
{
    struct skipped_event skipped;
    const enum gz_err    e = skipped_event_get(db, name, &skipped);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING ||
        (suit_id != 0 && (skipped.suit_id != suit_id || skipped.state != SKIPPED_OPEN)))
        return refusef(why, GZ_CONFLICT, "节点 %s 不存在或已处理：请查看最新情况", name);
    skipped.state = to;
    return store_skipped_event(db, &skipped);
}
