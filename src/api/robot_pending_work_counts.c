#include "api/robot_pending_work_counts.h"

#include <string.h>

#include "store/litigation/loan_change_feed.h"
#include "store/operation/table_change_counter.h"
#include "store/robot/robot_task_metadata.h"
#include "store/robot/robot_task_trace.h"
#include "store/robot/scanned_document.h"

enum { SCANS_MAX = 10000 };

struct robot_pending_work_counter {
    struct loan_access_checker       *access;
    struct robot_pending_work_counts *out;
};

static void count_item_and_track_oldest_time(size_t *count, int64_t *oldest_ms, int64_t at_ms)
{
    if ((*count)++ == 0 || at_ms < *oldest_ms) *oldest_ms = at_ms;
}

static enum gz_err count_unanswered_question(void *ctx, const struct robot_question_to_staff *q)
{
    const struct robot_pending_work_counter *c = ctx;
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(robot_task_get(c->access->db, q->task_id, &t));
    if (loan_access_checker_may_see(c->access, t.matter_id))
        count_item_and_track_oldest_time(&c->out->questions, &c->out->oldest_question_ms, q->at_ms);
    return GZ_OK;
}

static enum gz_err count_stopped_task(void *ctx, const struct robot_task_metadata *h)
{
    const struct robot_pending_work_counter *c = ctx;
    if (h->state == ROBOT_STOPPED && loan_access_checker_may_see(c->access, h->matter_id))
        count_item_and_track_oldest_time(&c->out->stopped_tasks, &c->out->oldest_stopped_ms,
                                         h->ended_ms);
    return GZ_OK;
}

static enum gz_err count_unconfirmed_scan(void *ctx, const struct scanned_document_row *p)
{
    const struct robot_pending_work_counter *c = ctx;
    if (loan_access_checker_may_see(c->access, p->matter_id))
        count_item_and_track_oldest_time(&c->out->scans, &c->out->oldest_scan_ms, p->changed_ms);
    return GZ_OK;
}

static enum gz_err build_pending_work_counts(void       *access, struct account_id_filter *,
                                             struct buf *out)
{
    struct robot_pending_work_counts  w = {0};
    struct robot_pending_work_counter c = {access, &w};
    struct db                        *db = c.access->db;
    /* These counts are never personal, so no user needs a separate cached response. */
    TRY(robot_question_list_pending(db, count_unanswered_question, &c));
    TRY(scanned_document_list_in_state(db, SCANNED_OPEN, SCANS_MAX, count_unconfirmed_scan, &c));
    TRY(robot_task_metadata_list(db, INT64_MAX, count_stopped_task, &c));
    return buf_add(out, (struct bytes){(const uint8_t *)&w, sizeof w});
}

/* Computes a hash that changes whenever the cached counts may be outdated: when the robots' work
 * changes, or a loan moves to another sub-branch or is destroyed. */
static enum gz_err compute_work_counts_cache_version(void *access, struct hasher *version)
{
    const struct loan_access_checker *v = access;
    uint64_t                          robots;
    int64_t                           moves, loans;
    TRY(table_change_count_get(v->db, CHANGES_OF_ROBOTS, &robots));
    cache_version_add_number(version, robots);
    if (permission_target_is_in_scope(v->permit, &(struct permission_target){0})) return GZ_OK;
    TRY(newest_contract_or_correction_id(v->db, &moves));
    TRY(loan_change_feed_last_position(v->db, &loans));
    cache_version_add_number(version, (uint64_t)moves);
    cache_version_add_number(version, (uint64_t)loans);
    return GZ_OK;
}

enum gz_err robot_pending_work_counts_get(struct response_cache            *cache,
                                          struct loan_access_checker       *v,
                                          struct robot_pending_work_counts *out)
{
    const struct cached_response_request q = {.route_key = BYTES_LIT("robots"),
                                              .permit = v->permit,
                                              .is_shared = true,
                                              .ctx = v,
                                              .read_version = compute_work_counts_cache_version,
                                              .build = build_pending_work_counts};
    DEFER(buf_fini) struct buf           counts = {0};
    struct hash                          digest;
    TRY(response_cache_get(cache, &q, &counts, &digest));
    assert(counts.n == sizeof *out);
    memcpy(out, counts.p, sizeof *out);
    return GZ_OK;
}
