#include "app/court/case_system/case_feed.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/case_system/feed_event.h"
#include "app/court/case_system/queued_event_encryption.h"
#include "app/outage.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/case_event_queue.h"
#include "store/court/case_lost_in_restore.h"

enum { PAGE_EVENTS = 50, RECENT_MS = 3600 * 1000, RECENT_PAUSE_MS = 1500, WHOLE_PAUSE_MS = 5000 };

/* --- reading a page --------------------------------------------------------------------------- */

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
        p->events[p->n] = (struct feed_event){seq, p->n, .json = row};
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

/* An event from the queue may have been read under an earlier numbering. */
static enum gz_err name_skipped_event(const struct case_feed *feed, const struct feed_event *event,
                                      struct skipped_event *out)
{
    struct case_feed_number number;
    TRY(feed_event_name(feed->system, event, out));
    if (event->queue_key == 0) return GZ_OK;
    TRY(case_feed_number_get(feed->db, event->seq, &number));
    if (number.use != FEED_NUMBER_UNUSED &&
        !bytes_eq(BYTES_OF(number.mark.b), BYTES_OF(event->mark.b)))
        feed_event_name_as_former(out, &event->mark);
    return GZ_OK;
}

static enum gz_err skip_feed_event(const struct case_feed *feed, const struct feed_event *event,
                                   struct skipped_event *skipped)
{
    struct skipped_event known;
    TRY(name_skipped_event(feed, event, skipped));
    const enum gz_err e = skipped_event_get(feed->db, skipped->name, &known);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && event->seq == 0) return GZ_OK; /* It comes again with every page. */
    skipped->suit_id = event->queued_for;
    if (skipped->suit_id == 0 && skipped->state == SKIPPED_OPEN)
        TRY(lost_case_find_suit(feed->db,
                                json_string_bytes(case_system_get_field_by_platform_name(
                                    feed->system, event->json, "ref")),
                                &skipped->suit_id));
    TRY(db_begin_early(feed->db));
    DEFER(db_rollback) struct db *open = feed->db;
    TRY(feed_event_record(feed->db, event,
                          skipped->state == SKIPPED_PASSED ? FEED_EVENT_PASSED : FEED_EVENT_TAKEN));
    TRY(store_skipped_event(feed->db, skipped));
    log_line(LOG_WARNING, "court", "an event is skipped event=%s: %s", skipped->name,
             skipped->cause);
    return db_commit(feed->db);
}

/* Enters the event, or skips it. *skipped brings the page's position. Its cause stays empty if the
 * event is entered. */
static enum gz_err take_feed_event(struct case_feed *feed, const struct feed_event *event,
                                   enum feed_event_standing standing, struct skipped_event *skipped)
{
    DEFER(buf_fini) struct buf conflict = {0};
    const char                *defect = find_event_defect(feed->system, event, &skipped->state);
    if (defect == NULL && standing == FEED_EVENT_CHANGED)
        defect = "该序号下已读取过内容不同的节点，可能是其更正";
    feed->has_worked |= event->seq != 0;
    if (defect != NULL) {
        (void)snprintf(skipped->cause, sizeof skipped->cause, "%s", defect);
        return skip_feed_event(feed, event, skipped);
    }
    const enum gz_err e = case_system_enter_event(feed, event, &conflict);
    /* These errors are not the event's fault, so the next round tries it again. */
    if (e == GZ_OK || e == GZ_BUSY || e == GZ_MEMORY || outage_explains(e)) return e;
    if (conflict.n > 0)
        (void)snprintf(skipped->cause, sizeof skipped->cause, "%.*s", (int)conflict.n,
                       (const char *)conflict.p);
    else
        (void)snprintf(skipped->cause, sizeof skipped->cause, "平台无法按对照文件登记（%s）",
                       err_name(e));
    return skip_feed_event(feed, event, skipped);
}

static enum gz_err take_event_unless_seen(struct case_feed *feed, const json_t *row, uint64_t after)
{
    struct feed_event        event;
    enum feed_event_standing standing;
    TRY(feed_event_init(&event, feed->court, feed->system, row));
    TRY(feed_event_find_standing(feed->db, feed->system, &event, &standing));
    if (standing == FEED_EVENT_READ) return GZ_OK;
    if (standing != FEED_EVENT_KNOWN)
        return take_feed_event(feed, &event, standing, &(struct skipped_event){.after = after});
    feed->has_worked = true;
    TRY(db_begin_early(feed->db));
    DEFER(db_rollback) struct db *open = feed->db;
    TRY(feed_event_record(feed->db, &event, FEED_EVENT_PASSED));
    return db_commit(feed->db);
}

/* --- checking the position -------------------------------------------------------------------- */

/* Whether `row`, which has the position's number, is the event that was read there. */
static enum gz_err is_event_of_position(const struct case_feed          *feed,
                                        const struct case_feed_position *position,
                                        const json_t *row, bool *out)
{
    struct feed_event       event;
    struct case_feed_number number;
    struct skipped_event    named = {0}, skipped;
    TRY(feed_event_init(&event, feed->court, feed->system, row));
    TRY(case_feed_number_get(feed->db, event.seq, &number));
    const bool has_mark = number.use == FEED_NUMBER_CURRENT;
    *out = has_mark && bytes_eq(BYTES_OF(number.mark.b), BYTES_OF(event.mark.b));
    if (*out || position->is_lost) return GZ_OK;
    if (has_mark) { /* The case system is asked to mend an event that was skipped. */
        TRY(feed_event_name(feed->system, &event, &named));
        const enum gz_err e = skipped_event_get(feed->db, named.name, &skipped);
        *out = e == GZ_OK && skipped.state != SKIPPED_PASSED;
        return e == GZ_MISSING ? GZ_OK : e;
    }
    /* An operator or an older release has set the position, so its event is taken on trust. */
    *out = true;
    DB_BEGIN(feed->db);
    TRY(case_feed_number_put(feed->db, event.seq, &event.mark, time_to_ms(clock_now())));
    return db_commit(feed->db);
}

/* Numbers that have begun anew say nothing about what was read, so reading stops until the event is
 * back or an operator sets the position. */
static enum gz_err check_position(const struct case_feed          *feed,
                                  const struct case_feed_position *position,
                                  const struct feed_page *p, struct buf *why)
{
    bool is_shown = position->after == 0;
    for (size_t i = 0; i < p->n && !is_shown; i++)
        if (p->events[i].seq == position->after)
            TRY(is_event_of_position(feed, position, p->events[i].json, &is_shown));
    if (is_shown == position->is_lost) {
        DB_BEGIN(feed->db);
        TRY(case_feed_position_set_lost(feed->db, !is_shown));
        TRY(db_commit(feed->db));
    }
    if (is_shown) return GZ_OK;
    return refusef(why, GZ_MISMATCH, "办案系统不再提供读取位置 %llu 上的节点，序号可能已重排",
                   (unsigned long long)position->after);
}

/* The reading thread moves the position itself, so that no page in hand can move it back. */
static enum gz_err load_position(struct case_feed *feed, struct case_feed_position *out)
{
    TRY(case_feed_position_get(feed->db, out));
    if (!out->is_requested) return GZ_OK;
    log_line(LOG_WARNING, "court", "the feed's position is set from=%llu to=%llu",
             (unsigned long long)out->after, (unsigned long long)out->requested);
    feed->recent = feed->whole = (struct case_feed_review){0};
    DB_BEGIN(feed->db);
    TRY(case_feed_position_apply_request(feed->db));
    TRY(db_commit(feed->db));
    return case_feed_position_get(feed->db, out);
}

/* --- one round -------------------------------------------------------------------------------- */

static uint64_t last_number_of_page(const struct feed_page *p)
{
    return p->n == 0 ? 0 : p->events[p->n - 1].seq;
}

/* Some case systems cut their pages short without giving a total. A page with new events therefore
 * ends the feed only if a longer one has come before. */
static bool is_last_page(const struct case_feed *feed, const struct feed_page *p, uint64_t position)
{
    return !p->has_more && (last_number_of_page(p) <= position || p->n < feed->longest_page);
}

static enum gz_err take_new_events(struct case_feed *feed, struct case_system_call_options call)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    struct case_feed_position              position;
    TRY(load_position(feed, &position));
    uint64_t after = position.after == 0 ? 0 : position.after - 1;
    TRY(read_feed_page(feed->system, call, after, &p));
    TRY(check_position(feed, &position, &p, call.why));
    if (p.has_more && last_number_of_page(&p) == position.after) { /* a very short page */
        feed_page_fini(&p);
        p = (struct feed_page){0};
        after = position.after;
        TRY(read_feed_page(feed->system, call, after, &p));
    }
    feed->has_more = p.has_more;
    for (size_t i = 0; i < p.n; i++) {
        if (p.events[i].seq != 0 && p.events[i].seq <= position.after) continue;
        TRY(take_event_unless_seen(feed, p.events[i].json, after));
        call.meanwhile(call.ctx);
    }
    feed->is_at_end = is_last_page(feed, &p, position.after);
    if (p.n > feed->longest_page) feed->longest_page = p.n;
    return GZ_OK;
}

/* Reads one page of a pass over the events that were read since `since_ms`. It finds those that
 * became visible after a higher number. A page that fails is asked for again in the next round. */
static enum gz_err review_events(struct case_feed *feed, struct case_system_call_options call,
                                 struct case_feed_review *review, int64_t since_ms, int pause_ms)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    struct case_feed_position              position;
    if (clock_monotonic_ms() < review->next_ms) return GZ_OK;
    if (review->after >= review->until) {
        TRY(case_feed_position_get(feed->db, &position));
        review->after = position.floor;
        if (since_ms > 0)
            TRY(case_feed_number_last_read_before(feed->db, since_ms, &review->after));
        review->until = position.after;
    }
    if (review->after >= review->until) return GZ_OK;
    const enum gz_err e = read_feed_page(feed->system, call, review->after, &p);
    /* A gap makes a shuffled page look cut, but gaps are just what this pass expects. */
    if (e != GZ_MALFORMED || last_number_of_page(&p) == 0) TRY(e);
    for (size_t i = 0; i < p.n && p.events[i].seq <= review->until; i++)
        TRY(take_event_unless_seen(feed, p.events[i].json, review->after));
    review->after = last_number_of_page(&p) != 0 ? last_number_of_page(&p) : review->until;
    review->next_ms = clock_monotonic_ms() + pause_ms;
    return GZ_OK;
}

static enum gz_err take_queued_events(struct case_feed *feed)
{
    for (;;) {
        DEFER(queued_case_system_event_fini) struct queued_case_system_event kept = {0};
        DEFER(json_unref) json_t                                            *json = NULL;
        struct feed_event                                                    event;
        const enum gz_err e = case_event_get_next_ready_to_apply(feed->db, &kept);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        /* An event that cannot be decrypted stays NULL, and is skipped as garbled. */
        if (queued_event_decrypt(feed->court, kept.seq, buf_bytes(&kept.encrypted_event), &json) ==
            GZ_MEMORY)
            return GZ_MEMORY;
        TRY(feed_event_init(&event, feed->court, feed->system, json));
        if (event.seq == 0) event.seq = kept.seq;
        event.queue_key = kept.seq;
        event.queued_for = kept.filed_id;
        TRY(take_feed_event(feed, &event, FEED_EVENT_NEW, &(struct skipped_event){0}));
    }
}

static enum gz_err retry_skipped_event(struct case_feed *feed, struct case_system_call_options call)
{
    DEFER(feed_page_fini) struct feed_page p = {0};
    struct skipped_event wanted, again = {.state = SKIPPED_OPEN, .cause = "办案系统未再提供该节点"};
    struct case_feed_position position;
    enum gz_err               e = skipped_event_next_retry(feed->db, &wanted);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    /* The feed knows no such name, and the cause is all that the clerk has to go by. */
    const bool is_former_or_of_platform = strpbrk(wanted.name, "-rw") != NULL;
    if (is_former_or_of_platform) memcpy(again.cause, wanted.cause, sizeof again.cause);
    TRY(case_feed_position_get(feed->db, &position));
    e = read_feed_page(feed->system, call, wanted.after, &p);
    for (size_t i = 0; e == GZ_OK && i < p.n; i++) {
        struct skipped_event one = {0};
        struct feed_event    event;
        TRY(feed_event_init(&event, feed->court, feed->system, p.events[i].json));
        TRY(feed_event_name(
            feed->system, wanted.name[0] == 'x' ? &(struct feed_event){.json = event.json} : &event,
            &one));
        if (strcmp(one.name, wanted.name) != 0) continue;
        if (event.seq > position.after) return GZ_OK; /* It must not overtake unread events. */
        TRY(take_feed_event(feed, &event, FEED_EVENT_NEW, &one));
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

static enum gz_err take_events(struct case_feed *feed, struct case_system_call_options call)
{
    TRY(take_new_events(feed, call));
    if (feed->has_more) return GZ_OK;
    TRY(retry_skipped_event(feed, call));
    TRY(review_events(feed, call, &feed->recent, time_to_ms(clock_now()) - RECENT_MS,
                      RECENT_PAUSE_MS));
    return review_events(feed, call, &feed->whole, 0, WHOLE_PAUSE_MS);
}

static enum gz_err store_feed_health(struct case_feed *feed, enum gz_err result, struct bytes why)
{
    struct case_feed_position position;
    if (result == GZ_DENIED || why.n == 0) why = bytes_str(err_name(result));
    if (result != GZ_OK && result != feed->result)
        log_line(LOG_WARNING, "court", "the feed of events fails: %.*s", (int)why.n,
                 (const char *)why.p);
    feed->result = result;
    TRY(case_feed_position_get(feed->db, &position));
    if ((position.failing_since_ms == 0) == (result == GZ_OK)) return GZ_OK;
    DB_BEGIN(feed->db);
    TRY(case_feed_position_set_failing_since(feed->db,
                                             result == GZ_OK ? 0 : time_to_ms(clock_now())));
    return db_commit(feed->db);
}

enum gz_err case_feed_run_round(struct case_feed *feed)
{
    DEFER(wiped_buf_fini) struct buf why = {0};
    struct case_system_call_options  call = feed->call;
    call.why = &why;
    feed->has_worked = feed->has_more = feed->is_at_end = feed->has_slow_papers = false;
    const enum gz_err e = take_events(feed, call);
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

enum gz_err case_feed_report_cases_of_withdrawn_suits(struct db *db)
{
    struct skipped_event task = {.state = SKIPPED_OPEN,
                                 .cause = "本案撤回之后才取得案号，撤诉申请可能未转交办案系统"};
    enum gz_err          e;
    while ((e = skipped_event_next_case_of_withdrawn_suit(db, &task.suit_id)) == GZ_OK) {
        (void)snprintf(task.name, sizeof task.name, "w%lld", (long long)task.suit_id);
        DB_BEGIN(db);
        TRY(store_skipped_event(db, &task));
        TRY(db_commit(db));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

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
