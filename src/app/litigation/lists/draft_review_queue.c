#include "app/litigation/lists/draft_review_queue.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_type_conversions.h"

enum { DRAWN = REVIEW_GREATEST | REVIEW_CHANCE };

/* A draft that waits for one reviewer. */
struct waiting_draft {
    int64_t      id, deadline_day; /* deadline_day: days since 1970; INT64_MAX: unknown */
    const char  *reference;        /* The suit's reference, borrowed from the suit list cache. */
    uint64_t     version, batch_number;
    unsigned     review_reasons;
    bool         is_opened, declares_due;
    /* True if the draft is still waiting, or was opened before it left the queue. Otherwise a draft
     * that was sampled for a spot check must be replaced. */
    bool         is_accounted_for;
    struct money total;
    /* The offset and length of this draft's JSON in the text buffer of the current queue update. */
    size_t       text_at, text_n;
};
struct reviewer_drafts {
    struct reviewer_drafts *next;
    int64_t                 account;
    uint64_t                batches_n;
    size_t                  n;
    struct waiting_draft   *list; /* newest first */
};
struct review_queue {
    struct suit_list_cache *suit_cache;
    /* This lock is always taken before the lock of the suit list cache. */
    pthread_mutex_t         lock;
    struct reviewer_drafts *first_reviewer;
    /* Counts the drafts that reviewers have opened. Opening a draft can add it to the displayed
     * list, so this count is part of the change counter that review_queue_version returns. */
    uint64_t                opened_n;
};

enum gz_err find_reasons_to_review_draft_closely(struct loaded_suit             *s,
                                                 const struct screening_results *findings,
                                                 unsigned                       *out)
{
    DEFER(suit_fini) struct suit                                      former = {0};
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies edits = {0};
    const enum gz_err e = suit_get_last_reviewed_draft(s->db, s->row, &former);
    if (e != GZ_MISSING) TRY(e);
    unsigned marks = e == GZ_OK ? REVIEW_AGAIN : 0;
    TRY(loaded_suit_read_manual_edits(s, &edits));
    JSON_EACH(row, edits.history) {
        const char *topic = json_member_str(row, "topic");
        marks |= strcmp(topic, "own") == 0 ? REVIEW_OWN_TEXT : REVIEW_MENDED;
    }
    POOL_EACH(one, *findings)
        if (screening_result_is_declaration(one)) marks |= REVIEW_DECLARES_DUE;
        else if (one->level == SCREENING_NOTICE)
            marks |= one->override_reason != NULL ? REVIEW_REASON : REVIEW_NOTICE;
    *out = marks;
    return GZ_OK;
}

enum gz_err review_queue_new(struct suit_list_cache *suit_cache, struct review_queue **out)
{
    struct review_queue *q = calloc(1, sizeof *q);
    if (q == NULL) return GZ_MEMORY;
    q->suit_cache = suit_cache;
    (void)pthread_mutex_init(&q->lock, NULL);
    *out = q;
    return GZ_OK;
}

void review_queue_free(struct review_queue **queue)
{
    struct review_queue *q = *queue;
    if (q == NULL) return;
    while (q->first_reviewer != NULL) {
        struct reviewer_drafts *reviewer = q->first_reviewer;
        q->first_reviewer = reviewer->next;
        free(reviewer->list);
        free(reviewer);
    }
    (void)pthread_mutex_destroy(&q->lock);
    free(q);
    *queue = NULL;
}

enum gz_err review_queue_version(struct review_queue *q, uint64_t *out)
{
    struct suit_list_change_counters cache_version;
    TRY(suit_list_cache_version(q->suit_cache, &cache_version));
    pthread_mutex_lock(&q->lock);
    *out = cache_version.load_count + q->opened_n;
    pthread_mutex_unlock(&q->lock);
    return GZ_OK;
}

/* --- sampling drafts for close review --------------------------------------------------------- */

static size_t random_below(size_t n)
{
    uint8_t drawn[8];
    random_nonce(drawn, sizeof drawn);
    return read_be64(drawn) % n;
}

/* Many suits are drafted over minutes, while the reviewer's page keeps reading the queue. New
 * drafts therefore join the newest batch for as long as its largest claim waits. That draft becomes
 * one of the new drafts, since one of them may be larger. Returns false if a new batch begins. */
static bool reopen_newest_batch(struct reviewer_drafts *drafts)
{
    for (struct waiting_draft *d = drafts->list; d < drafts->list + drafts->n; d++) {
        if (d->batch_number != drafts->batches_n || (d->review_reasons & REVIEW_GREATEST) == 0)
            continue;
        d->review_reasons &= ~(unsigned)REVIEW_GREATEST;
        d->batch_number = 0;
        return true;
    }
    return false;
}

/* The tenth is rounded up, so that even in a small batch no draft is sure to escape review. Once
 * the batch has its spot check, the tenth of those that join it is rounded at random. */
static size_t count_spot_checks(const struct reviewer_drafts *drafts, size_t usual)
{
    for (const struct waiting_draft *d = drafts->list; d < drafts->list + drafts->n; d++)
        if (d->batch_number == drafts->batches_n && (d->review_reasons & REVIEW_CHANCE) != 0)
            return (usual + random_below(REVIEW_ONE_IN)) / REVIEW_ONE_IN;
    return (usual + REVIEW_ONE_IN - 1) / REVIEW_ONE_IN;
}

static bool has_new_drafts(const struct reviewer_drafts *drafts)
{
    for (size_t i = 0; i < drafts->n; i++)
        if (drafts->list[i].batch_number == 0) return true;
    return false;
}

/* Puts the newly arrived drafts into a batch, and picks those that the reviewer must check
 * individually: the largest claim, and a random tenth of the unflagged drafts (Knuth, TAOCP 3.4.2,
 * algorithm S). */
static void sample_new_drafts_for_review(struct reviewer_drafts *drafts)
{
    struct waiting_draft *const end = drafts->list + drafts->n;
    struct waiting_draft       *greatest = NULL;
    size_t                      usual = 0;
    if (has_new_drafts(drafts) && !reopen_newest_batch(drafts)) drafts->batches_n++;
    for (struct waiting_draft *d = drafts->list; d < end; d++) {
        if (d->batch_number != 0) continue;
        usual += d->review_reasons == 0;
        if (greatest == NULL || money_fen(d->total) > money_fen(greatest->total)) greatest = d;
    }
    if (greatest == NULL) return;
    usual -= greatest->review_reasons == 0;
    greatest->review_reasons |= REVIEW_GREATEST;
    size_t wanted = count_spot_checks(drafts, usual);
    for (struct waiting_draft *d = drafts->list; d < end; d++) {
        if (d->batch_number != 0) continue;
        d->batch_number = drafts->batches_n;
        if (d->review_reasons != 0 || usual == 0 || random_below(usual--) >= wanted) continue;
        d->review_reasons = REVIEW_CHANCE;
        wanted--;
    }
}

/* Picks a replacement from the same batch when a draft that was sampled for a spot check leaves the
 * queue unchecked. */
static void pick_other_draft_for_spot_check(uint64_t                            batch_number,
                                            enum reason_to_review_draft_closely reason,
                                            struct waiting_draft *list, size_t n)
{
    struct waiting_draft *drawn = NULL;
    size_t                usual = 0;
    for (struct waiting_draft *d = list; d < list + n; d++) {
        if (d->batch_number != batch_number || d->review_reasons != 0) continue;
        if (reason == REVIEW_CHANCE
                ? random_below(++usual) == 0
                : drawn == NULL || money_fen(d->total) > money_fen(drawn->total))
            drawn = d;
    }
    if (drawn != NULL) drawn->review_reasons |= reason;
}

/* --- updating a reviewer's queue -------------------------------------------------------------- */

/* The state of one update of a reviewer's queue. The queue is locked from lock_queue_for_update to
 * review_queue_update_fini. */
struct reviewer_queue_update_context {
    const struct reviewer_accessing_queue *by;
    struct buf                            *text; /* receives the drafts' JSON; NULL: not needed */
    struct reviewer_drafts                *drafts;
    /* The index that find_draft_in_previous_queue has reached in the reviewer's old list of
     * drafts. */
    size_t                                 search_position;
    struct buf                             found; /* array of struct waiting_draft */
};

static void review_queue_update_fini(struct reviewer_queue_update_context *x)
{
    buf_fini(&x->found);
    pthread_mutex_unlock(&x->by->queue->lock);
}

static struct reviewer_queue_update_context lock_queue_for_update(
    const struct reviewer_accessing_queue *r, struct buf *text)
{
    pthread_mutex_lock(&r->queue->lock);
    return (struct reviewer_queue_update_context){.by = r, .text = text};
}

/* Finds the suit's draft in the reviewer's previous list of drafts, or returns NULL. Successive
 * calls must pass descending suit ids. */
static struct waiting_draft *find_draft_in_previous_queue(struct reviewer_queue_update_context *x,
                                                          int64_t suit_id)
{
    while (x->search_position < x->drafts->n && x->drafts->list[x->search_position].id > suit_id)
        x->search_position++;
    return x->search_position < x->drafts->n && x->drafts->list[x->search_position].id == suit_id
               ? &x->drafts->list[x->search_position]
               : NULL;
}

static void carry_over_review_state(struct waiting_draft *previous, struct waiting_draft *d)
{
    if (previous == NULL || previous->version != d->version) return;
    previous->is_accounted_for = true;
    d->batch_number = previous->batch_number;
    d->review_reasons |= previous->review_reasons & DRAWN;
    d->is_opened = previous->is_opened;
}

static enum gz_err add_waiting_draft(void *ctx, const struct cached_suit *s)
{
    struct reviewer_queue_update_context *x = ctx;
    const struct suit_todo_input         *c = &s->derived.task_facts;
    struct waiting_draft                 *known = find_draft_in_previous_queue(x, s->metadata.id);
    if (known != NULL)
        known->is_accounted_for = known->is_opened && (s->metadata.state == SUIT_APPROVED ||
                                                       s->metadata.state == SUIT_RETURNED);
    if (!s->derived.is_included_in_lists || c->suit != SUIT_DRAFTED || c->have_records_changed ||
        c->is_blocked_by_screening || s->review.version == 0 ||
        s->metadata.drafted_by == x->by->who->id || s->metadata.officer_id == x->by->who->id)
        return GZ_OK;
    const struct date ends =
        c->supplement_due.year != 0 ? c->supplement_due : s->review.first_expiry_on;
    struct waiting_draft d = {.id = s->metadata.id,
                              .deadline_day = ends.year == 0 ? INT64_MAX : date_to_days(ends),
                              .reference = s->reference,
                              .version = s->review.version,
                              .review_reasons =
                                  s->review.review_reasons & ~(unsigned)REVIEW_DECLARES_DUE,
                              .declares_due = (s->review.review_reasons & REVIEW_DECLARES_DUE) != 0,
                              .total = c->total};
    carry_over_review_state(known, &d);
    if (x->text != NULL) {
        d.text_at = x->text->n;
        TRY(cached_suit_write_members(s, x->text));
        d.text_n = x->text->n - d.text_at;
    }
    return buf_add(&x->found, (struct bytes){(const uint8_t *)&d, sizeof d});
}

/* Rebuilds the reviewer's list of drafts that await review. Picks a random sample of the new
 * drafts, which the reviewer must check individually. */
static enum gz_err rebuild_review_queue(struct reviewer_queue_update_context *x)
{
    struct review_queue     *q = x->by->queue;
    struct reviewer_drafts **at = &q->first_reviewer;
    while (*at != NULL && (*at)->account != x->by->who->id) at = &(*at)->next;
    if (*at == NULL) *at = calloc(1, sizeof **at);
    if (*at == NULL) return GZ_MEMORY;
    x->drafts = *at;
    x->drafts->account = x->by->who->id;
    if (account_role_allows(x->by->who, ACT_SUIT_REVIEW))
        TRY(suit_list_cache_for_each_suit(q->suit_cache, x->by->permit,
                                          &(struct list_cache_cursor){0}, add_waiting_draft, x));
    const size_t          n = x->found.n / sizeof(struct waiting_draft);
    struct waiting_draft *list = calloc(n + 1, sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    if (n > 0) memcpy(list, x->found.p, x->found.n);
    for (size_t i = 0; i < x->drafts->n; i++)
        if ((x->drafts->list[i].review_reasons & DRAWN) != 0 &&
            !x->drafts->list[i].is_accounted_for)
            pick_other_draft_for_spot_check(x->drafts->list[i].batch_number,
                                            x->drafts->list[i].review_reasons & DRAWN, list, n);
    free(x->drafts->list);
    x->drafts->list = list;
    x->drafts->n = n;
    sample_new_drafts_for_review(x->drafts);
    return GZ_OK;
}

/* --- writing the reviewer's queue of draft suits as JSON -------------------------------------- */

static int compare_drafts_by_deadline(const void *a, const void *b)
{
    const struct waiting_draft *x = a, *y = b;
    if (x->deadline_day != y->deadline_day) return x->deadline_day < y->deadline_day ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

static enum gz_err write_waiting_draft_json(const struct waiting_draft *d, struct bytes text,
                                            struct buf *out)
{
    static const char *const names[] = {
#define REVIEW_MARK_NAME(bit, constant, name) [bit] = (name),
        REVIEW_MARKS(REVIEW_MARK_NAME)
#undef REVIEW_MARK_NAME
    };
    char day[DATE_TEXT_SIZE];
    TRY(buf_add_str(out, out->p[out->n - 1] == '[' ? "{" : ",{"));
    TRY(buf_add(out, bytes_slice(text, d->text_at, d->text_at + d->text_n)));
    if (d->deadline_day != INT64_MAX)
        TRY(buf_add_all(out, ",\"due\":\"", date_encode(date_of_days(d->deadline_day), day), "\""));
    if (d->declares_due) TRY(buf_add_str(out, ",\"declares_due\":true"));
    TRY(buf_addf(out, ",\"version\":%llu,\"marks\":[", (unsigned long long)d->version));
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if ((d->review_reasons & 1u << i) != 0)
            TRY(buf_add_all(out, out->p[out->n - 1] == '[' ? "\"" : ",\"", names[i], "\""));
    return buf_add_str(out, "]}");
}

enum review_scrutiny_level { GROUP_CLOSE_REVIEW, GROUP_ORDINARY };

/* Writes as JSON up to `max` draft suits of one group: those that need close review, or the
 * ordinary ones. A draft that the reviewer has opened from another page is listed even beyond that
 * limit. */
static enum gz_err write_draft_group_json(const struct reviewer_queue_update_context *x,
                                          const struct waiting_draft                 *sorted,
                                          enum review_scrutiny_level group, size_t max,
                                          struct buf *out)
{
    size_t n = 0;
    TRY(buf_add_str(out, group == GROUP_CLOSE_REVIEW ? "\"close\":{\"rows\":["
                                                     : "\"usual\":{\"rows\":["));
    for (const struct waiting_draft *d = sorted; d < sorted + x->drafts->n; d++) {
        if ((d->review_reasons == 0) != (group == GROUP_ORDINARY)) continue;
        if (n++ < max || d->is_opened) TRY(write_waiting_draft_json(d, buf_bytes(x->text), out));
    }
    return buf_addf(out, "],\"n\":%zu},", n);
}

enum gz_err review_queue_write_json(const struct reviewer_accessing_queue *r, struct date today,
                                    size_t group_max, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf                                     text = {0};
    DEFER(review_queue_update_fini) struct reviewer_queue_update_context x =
        lock_queue_for_update(r, &text);
    size_t due = 0;
    TRY(rebuild_review_queue(&x));
    struct waiting_draft *sorted = calloc(x.drafts->n + 1, sizeof *sorted);
    if (sorted == NULL) return GZ_MEMORY;
    memcpy(sorted, x.drafts->list, x.drafts->n * sizeof *sorted);
    qsort(sorted, x.drafts->n, sizeof *sorted, compare_drafts_by_deadline);
    while (due < x.drafts->n && sorted[due].deadline_day <= date_to_days(today)) due++;
    enum gz_err e = buf_add_byte(out, '{');
    if (e == GZ_OK) e = write_draft_group_json(&x, sorted, GROUP_CLOSE_REVIEW, group_max, out);
    if (e == GZ_OK) e = write_draft_group_json(&x, sorted, GROUP_ORDINARY, group_max, out);
    free(sorted);
    TRY(e);
    return buf_addf(out, "\"due\":%zu}", due);
}

/* --- opening and approving a draft ------------------------------------------------------------ */

static enum gz_err find_waiting_draft(struct reviewer_queue_update_context *x,
                                      struct bytes reference, uint64_t version,
                                      struct waiting_draft **out, struct buf *why)
{
    TRY(rebuild_review_queue(x));
    for (struct waiting_draft *d = x->drafts->list; d < x->drafts->list + x->drafts->n; d++) {
        if (!bytes_eq(bytes_str(d->reference), reference)) continue;
        *out = d;
        return d->version == version ? GZ_OK
                                     : refuse(why, GZ_CONFLICT, "本案已重新起草：请先查看新版本");
    }
    return refuse(why, GZ_CONFLICT, "本案不在您的待复核列表中：已由他人办理，或须先由经办人处理");
}

enum gz_err review_queue_mark_opened(const struct reviewer_accessing_queue *r, const struct suit *s,
                                     struct buf *why)
{
    DEFER(review_queue_update_fini) struct reviewer_queue_update_context x =
        lock_queue_for_update(r, NULL);
    struct waiting_draft *d;
    TRY(find_waiting_draft(&x, bytes_str(s->reference), s->version, &d, why));
    r->queue->opened_n += !d->is_opened;
    d->is_opened = true;
    return GZ_OK;
}

enum gz_err review_queue_check_may_approve_draft(const struct reviewer_accessing_queue *r,
                                                 struct bytes reference, uint64_t version,
                                                 enum draft_approval_method method, struct buf *why)
{
    DEFER(review_queue_update_fini) struct reviewer_queue_update_context x =
        lock_queue_for_update(r, NULL);
    struct waiting_draft *d;
    TRY(find_waiting_draft(&x, reference, version, &d, why));
    if (method == REVIEW_SINGLY)
        return d->is_opened ? GZ_OK
                            : refuse(why, GZ_CONFLICT, "您尚未查看本版本的文书：请查看后再批准");
    if (d->review_reasons != 0) return refuse(why, GZ_CONFLICT, "本案须重点复核：请打开后单独批准");
    for (size_t i = 0; i < x.drafts->n; i++)
        if (x.drafts->list[i].review_reasons != 0 &&
            x.drafts->list[i].batch_number <= d->batch_number)
            return refuse(why, GZ_CONFLICT, "“重点复核”尚未完成：完成后方可批量批准");
    return GZ_OK;
}
