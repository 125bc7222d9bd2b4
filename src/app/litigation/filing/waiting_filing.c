#include "app/litigation/filing/waiting_filing.h"

#include "app/decoded_filing_status.h"
#include "app/litigation/filing/apply_website_robot_report.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/update_filing_state.h"
#include "host/host.h"
#include "store/litigation/filing_todo.h"

enum { AGAIN_LEAST_S = 2, AGAIN_MOST_S = 60 };

/* Many holds end at once, and some last for days. */
static int64_t next_try_s(int64_t held_since_s, int64_t now_s)
{
    const int64_t wait_s = (now_s - held_since_s) / 4;
    return now_s + (wait_s < AGAIN_LEAST_S  ? AGAIN_LEAST_S
                    : wait_s > AGAIN_MOST_S ? AGAIN_MOST_S
                                            : wait_s);
}

/* Makes the filing's task name the hold, and puts off the sender's next try. */
static enum gz_err store_hold(struct db *db, const struct filing *asked, enum suit_way way,
                              struct filing_clearance *c)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum filing_staff_task     task = suit_hold_task(c->hold);
    const struct time                now = clock_now();
    struct filing_todo               held;
    TRY(filing_todo_get_hold(db, asked->id, &held));
    const struct filing_todo fresh = {asked->id, task, time_to_ms(now), {0}};
    if (task != FILING_TASK_NONE)
        c->again_s = next_try_s((held.task == task ? held : fresh).raised_ms / 1000, now.s);
    const bool puts_off = c->again_s != 0 && way == SUIT_WAY_SENDER;
    if (held.task == task && !puts_off) return GZ_OK;
    DB_BEGIN(db);
    TRY(filing_get_by_id(db, asked->id, &f));
    if (f.context.state != asked->context.state || !hash_eq(f.line, asked->line)) return GZ_OK;
    if (held.task != task) TRY(filing_todo_remove_hold(db, f.id));
    if (held.task != task && task != FILING_TASK_NONE) TRY(filing_todo_put(db, &fresh));
    if (puts_off) {
        f.due_s = c->again_s;
        TRY(filing_update(db, &f));
    }
    return db_commit(db);
}

enum gz_err waiting_filing_clear(const struct litigation_context *l, int64_t filing_id,
                                 enum suit_way way, struct filing_clearance *out, struct buf *why)
{
    DEFER(filing_fini) struct filing           f = {0};
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    DEFER(suit_gate_fini) struct suit_gate     gate = {0};
    *out = (struct filing_clearance){.hold = SUIT_HOLD_NONE};
    TRY(filing_get_by_id(l->db, filing_id, &f));
    if (!filing_is_suit_or_supplement(&f)) return GZ_OK;
    /* The court may have it, and only the same bytes can settle that. A robot looks instead. */
    if (way == SUIT_WAY_SENDER && !filing_is_unsent(&f)) return GZ_OK;
    TRY(suit_get_by_id(l->db, f.suit_id, &s));
    const bool is_redrafted = !hash_eq(f.approved, s.content_hash);
    if (!is_redrafted) TRY(suit_gate_read(l, &loaded, way, &gate));
    out->hold = is_redrafted ? SUIT_HOLD_OUTDATED : suit_gate_hold(&gate, way);
    out->seq = gate.changes.seq;
    TRY(store_hold(l->db, &f, way, out));
    if (out->hold != SUIT_HOLD_OUTDATED)
        return buf_add_str(why, filing_staff_task_message(suit_hold_task(out->hold)));
    const char *reason =
        is_redrafted ? "本案已重新起草，原材料未提交：请复核后再提交" : FILING_NOT_SENT;
    TRY(buf_add_str(why, reason));
    return filing_send_back_unsent(l->db, f.id, reason);
}

/* --- giving a filing up ----------------------------------------------------------------------- */

enum gz_err filing_abandon(struct db *db, struct filing *f, bool *is_abandoned, struct buf *why)
{
    enum filing_staff_task  task = FILING_TASK_NONE;
    enum filing_action_kind act;
    TRY(website_robot_task_cancel_if_waiting(db, f, clock_now()));
    TRY(filing_apply_event(db, f, (struct filing_event){.kind = FILING_DROP}, NULL, &act, &task));
    *is_abandoned = f->context.state == FILING_DROPPED;
    if (*is_abandoned) TRY(website_robot_task_discard(db, f->id, clock_now()));
    return *is_abandoned ? GZ_OK : buf_add_str(why, filing_staff_task_message(task));
}

enum gz_err suit_abandon_filing(struct db *db, const struct suit *s, bool *is_abandoned,
                                struct buf *why)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum gz_err                e = filing_get(db, bytes_str(s->reference), &f);
    *is_abandoned = true;
    if (e == GZ_MISSING) return GZ_OK; /* the suit was never submitted */
    TRY(e);
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&f.status), NULL, &status));
    if (court_status_is_rejected_or_withdrawn(&status)) return GZ_OK;
    return filing_abandon(db, &f, is_abandoned, why);
}
