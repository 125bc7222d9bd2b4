#include "app/court/desk/suit_supervision.h"

#include "app/court/desk/appeal_next_steps.h"
#include "app/court/desk/clerk_file_import_reminder.h"
#include "app/court/desk/defendant_related_tasks.h"
#include "app/court/filing_status.h"
#include "app/court/filing_text_cache.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "litigation/case/appeal_status.h"
#include "store/court/court_staff_action_history.h"
#include "store/court/case_file_documents.h"

struct supervision_scan {
    const struct court_staff_context *desk;
    struct bytes                      court;
    int64_t                           today, since_ms;
    supervised_suit_visitor           visit;
    void                             *ctx;
};

static struct supervision_scan begin_supervision_scan(const struct court_staff_context *d,
                                                      struct bytes                      court,
                                                      supervised_suit_visitor visit, void *ctx)
{
    const int64_t     today = date_to_days(date_in_beijing(d->now));
    const struct time since = beijing_midnight(date_of_days(today - WATCH_DAYS + 1));
    return (struct supervision_scan){d, court, today, time_to_ms(since), visit, ctx};
}

struct suit_events_for_supervisor {
    /* When each kind of event last happened at the suit's current court; 0: never. */
    int64_t at_ms[WATCH_KINDS];
    /* The clerk's earliest deadline for handling an appeal, in days since 1970; 0: none. */
    int64_t appeal_due_day;
    bool    is_appeal_unserved;
};

static struct suit_events_for_supervisor find_docket_events_to_show_supervisor(
    const struct docket *docket, enum court_filing_state state)
{
    struct suit_events_for_supervisor steps = {0};
    int                               supplements = 0;
    DOCKET_EACH(e, docket) {
        const int64_t at_ms = time_to_ms(e->recorded_at);
        if (e->code == DOCKET_TRANSFERRED) {
            steps = (struct suit_events_for_supervisor){0};
            supplements = 0;
        }
        if (e->code == DOCKET_APPROVED && e->actor == BY_PLATFORM)
            steps.at_ms[WATCH_REGISTERED] = at_ms;
        if (e->code == DOCKET_SUPPLEMENT_DUE && ++supplements > 1)
            steps.at_ms[WATCH_REPEAT_SUPPLEMENT] = at_ms;
        if (e->code == DOCKET_RETURNED || (e->code == DOCKET_REFUSED && state == COURT_REFUSED))
            steps.at_ms[WATCH_RETURNED] = at_ms;
    }
    return steps;
}

static enum gz_err find_earliest_appeal_task_deadline(struct court_staff_context         d,
                                                      const struct filing_row           *suit,
                                                      struct suit_events_for_supervisor *out)
{
    DEFER(court_filer_fini) struct court_filer   filer = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(next_steps_fini) struct next_steps     steps = {0};
    TRY(court_filer_load_by_id(d.court, d.db, suit->filer_id, &filer));
    d.filer = &filer;
    TRY(decoded_suit_init(&c, &d, suit));
    appeal_add_next_steps(&c, &steps);
    POOL_EACH(step, steps) {
        if (step->kind != NEXT_CLERK || step->on.year == 0) continue;
        const int64_t day = date_to_days(step->on);
        if (out->appeal_due_day == 0 || day < out->appeal_due_day) out->appeal_due_day = day;
    }
    out->is_appeal_unserved = appeal_status_of(&c.status.progress).send_by.date.year == 0;
    return pool_check_for_failed_allocation(&steps.pool);
}

static enum gz_err read_suit_events_for_supervisor(const struct court_staff_context  *d,
                                                   const struct filing_list_row      *r,
                                                   struct suit_events_for_supervisor *out)
{
    DEFER(buf_fini) struct buf kept = {0};
    struct text_cache_key      key = {.filed_id = r->id, .kind = CACHED_MONITORED_EVENTS};
    memcpy(key.inputs_hash.b, &r->change_number, sizeof r->change_number);
    const enum gz_err e = filing_text_cache_get(d->court->kept, &key, &kept);
    if (e == GZ_OK) memcpy(out, kept.p, sizeof *out);
    if (e != GZ_MISSING) return e;
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(docket_fini) struct docket         docket = {0};
    TRY(filing_row_get_by_id(d->db, r->id, &f));
    DEFER(json_unref) json_t *status = filing_status_load(&f);
    TRY(docket_decode(status, &docket));
    *out = find_docket_events_to_show_supervisor(&docket, f.state);
    if (r->was_appealed && !r->is_follow_up) TRY(find_earliest_appeal_task_deadline(*d, &f, out));
    return filing_text_cache_put(d->court->kept, &key,
                                 (struct bytes){(const uint8_t *)out, sizeof *out});
}

enum gz_err supervision_precache_suit_events(const struct court_staff_context *d,
                                             const struct filing_list_row     *r)
{
    struct suit_events_for_supervisor steps;
    return read_suit_events_for_supervisor(d, r, &steps);
}

static enum gz_err report_deadline_to_supervisor(const struct supervision_scan          *w,
                                                 enum reason_to_flag_suit_for_supervisor kind,
                                                 int64_t suit_id, int64_t due_day)
{
    return w->visit(
        w->ctx, &(struct suit_flagged_for_supervisor){kind, suit_id, w->court, .due_day = due_day});
}

static enum gz_err report_suit_to_supervisor(void *ctx, const struct filing_list_row *r)
{
    const struct supervision_scan    *w = ctx;
    struct suit_events_for_supervisor steps;
    if (r->is_follow_up) return GZ_OK;
    if (r->review_deadline_day > 0 && !r->is_approved)
        TRY(report_deadline_to_supervisor(w, WATCH_UNDER_REVIEW, r->id, r->review_deadline_day));
    if (r->review_deadline_day > 0 && r->review_deadline_day < w->today)
        TRY(report_deadline_to_supervisor(w, WATCH_REVIEW_OVERDUE, r->id, r->review_deadline_day));
    TRY(read_suit_events_for_supervisor(w->desk, r, &steps));
    if (steps.appeal_due_day > 0 && steps.appeal_due_day < w->today)
        TRY(w->visit(w->ctx,
                     &(struct suit_flagged_for_supervisor){
                         WATCH_APPEAL_OVERDUE, r->id, w->court, .due_day = steps.appeal_due_day,
                         .is_appeal_unserved = steps.is_appeal_unserved}));
    for (enum reason_to_flag_suit_for_supervisor kind = WATCH_REGISTERED; kind <= WATCH_RETURNED;
         kind++)
        if (steps.at_ms[kind] >= w->since_ms)
            TRY(w->visit(w->ctx, &(struct suit_flagged_for_supervisor){
                                     kind, r->id, w->court, .at_ms = steps.at_ms[kind]}));
    return GZ_OK;
}

static enum gz_err report_overdue_defendant_task(void *w, int64_t suit_id,
                                                 enum defendant_task_category list, int64_t due_day)
{
    return report_deadline_to_supervisor(
        w, list == TASK_LIST_SERVICES ? WATCH_UNSERVED : WATCH_UNFORWARDED, suit_id, due_day);
}

enum gz_err supervision_visit_court_suits(const struct court_staff_context *d, struct bytes court,
                                          supervised_suit_visitor visit, void *ctx)
{
    struct supervision_scan         w = begin_supervision_scan(d, court, visit, ctx);
    const struct filing_state_range all = {COURT_RECEIVED, COURT_DEEMED_WITHDRAWN};
    TRY(filing_list_index_each(d->court->index, d->db, court, all, report_suit_to_supervisor, &w));
    return defendant_tasks_visit_overdue(d, court, report_overdue_defendant_task, &w);
}

static enum gz_err report_transfer_to_supervisor(void *ctx, const struct filing_transfer *t)
{
    const struct supervision_scan *w = ctx;
    struct filing_list_row         r;
    TRY(filing_list_row_get(w->desk->db, t->filed_id, &r));
    if (r.is_follow_up) return GZ_OK;
    TRY(w->visit(w->ctx,
                 &(struct suit_flagged_for_supervisor){WATCH_TRANSFERRED_OUT, r.id, t->from_court,
                                                       t->to_court, .at_ms = t->at_ms}));
    return w->visit(w->ctx,
                    &(struct suit_flagged_for_supervisor){WATCH_TRANSFERRED_IN, r.id, t->to_court,
                                                          t->from_court, .at_ms = t->at_ms});
}

enum gz_err supervision_visit_court_transfers(const struct court_staff_context *d,
                                              supervised_suit_visitor visit, void *ctx)
{
    struct supervision_scan w = begin_supervision_scan(d, (struct bytes){0}, visit, ctx);
    return filing_transfer_list_since(d->db, w.since_ms, report_transfer_to_supervisor, &w);
}

static enum gz_err report_overdue_case_system_import(void                                     *ctx,
                                                     const struct suit_awaiting_manual_import *due)
{
    const struct supervision_scan *w = ctx;
    const int64_t                  day = date_to_days(case_file_import_deadline(due->since_ms));
    struct filing_list_index_entry suit;
    if (day >= w->today || !filing_list_index_find(w->desk->court->index, due->filed_id, &suit))
        return GZ_OK;
    return w->visit(w->ctx,
                    &(struct suit_flagged_for_supervisor){WATCH_UNIMPORTED, due->filed_id,
                                                          bytes_str(suit.court), .due_day = day});
}

enum gz_err supervision_visit_suits_with_overdue_import(const struct court_staff_context *d,
                                                        supervised_suit_visitor visit, void *ctx)
{
    struct supervision_scan w = begin_supervision_scan(d, (struct bytes){0}, visit, ctx);
    TRY(filing_list_index_update(d->court->index, d->db));
    return list_suits_awaiting_manual_import(d->db, report_overdue_case_system_import, &w);
}

enum gz_err supervision_append_responsible_staff_name(const struct court_staff_context         *d,
                                                      const struct suit_flagged_for_supervisor *s,
                                                      struct buf                               *out)
{
    enum gz_err e = GZ_MISSING;
    if (s->kind == WATCH_REPEAT_SUPPLEMENT || s->kind == WATCH_RETURNED ||
        s->kind == WATCH_TRANSFERRED_OUT) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        TRY(filing_row_get_by_id(d->db, s->suit_id, &f));
        e = court_action_find_actor_name(d->db, bytes_str(f.reference), s->at_ms, out);
    }
    if (e == GZ_MISSING) e = filing_get_last_handling_clerk(d->db, s->suit_id, s->court, out);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* The commit does not wait for a disk sync, because a crash would lose only the note of which clerk
 * last opened the suit. */
enum gz_err supervision_record_reviewing_clerk(const struct court_staff_context *d,
                                               const struct filing_row          *f)
{
    DEFER(db_rollback) struct db *open = NULL;
    DEFER(buf_fini) struct buf    last = {0};
    const struct bytes            court = bytes_str(f->court);
    struct filing_list_row        r;
    TRY(filing_list_row_get(d->db, f->id, &r));
    if (r.state != COURT_RECEIVED || r.is_approved ||
        !account_role_allows(&d->user, ACT_DESK_DECIDE))
        return GZ_OK;
    if (filing_get_last_handling_clerk(d->db, f->id, court, &last) == GZ_OK &&
        bytes_eq(buf_bytes(&last), bytes_str(d->user.person)))
        return GZ_OK;
    TRY(db_begin_early(d->db));
    open = d->db;
    TRY(filing_set_last_handling_clerk(d->db, f->id, court, bytes_str(d->user.name)));
    open = NULL;
    return db_commit(d->db);
}
