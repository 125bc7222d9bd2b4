#include "app/litigation/motion/motion_state_transition.h"

#include <stdio.h>

#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/filing/waiting_filing.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_change_feed.h"

void motion_action_context_fini(struct motion_action_context *w)
{
    motion_fini(&w->motion);
}

enum gz_err motion_check_state_allows_action(const struct motion_action_context *w,
                                             enum motion_action                  act)
{
    if (motion_state_allows_action(w->motion.state, act)) return GZ_OK;
    TRY(buf_add_all(w->why, "本申请当前状态为“", motion_state_label(w->motion.state), "”"));
    return refuse(w->why, GZ_CONFLICT, "，不能执行该操作：请刷新页面");
}

/* --- reading the loan's current state --------------------------------------------------------- */

void motion_loan_snapshot_fini(struct motion_loan_snapshot *b)
{
    loan_history_free(&b->history);
    loan_facts_fini(&b->facts);
    loaded_suit_fini(&b->loaded);
}

enum gz_err motion_read_loan_snapshot(const struct motion_action_context *w,
                                      struct motion_loan_snapshot        *out)
{
    const struct date today = date_in_beijing(clock_now());
    motion_loan_snapshot_fini(out);
    TRY(loan_history_read_records(w->l, w->suit->matter_id, &out->facts));
    out->loaded = loaded_suit_init(w->l->bank, w->l->db, w->suit);
    TRY(loan_history_build_for_suit(w->l, &out->loaded, &out->facts, today, &out->history));
    out->suit = (struct motion_suit_context){w->l,        w->suit,      &out->loaded,
                                             &out->facts, out->history, .today = today};
    out->newest_record_seq = loan_facts_newest_record_seq(&out->facts);
    return GZ_OK;
}

enum gz_err motion_read_loan_and_check_up_to_date(const struct motion_action_context *w,
                                                  struct motion_loan_snapshot        *out)
{
    TRY(motion_read_loan_snapshot(w, out));
    out->suit.drafted_ms = w->motion.row.drafted_ms;
    return motion_check_up_to_date(&out->suit, w->motion.kind, w->motion.text, w->why);
}

/* Returns which changes to the loan the court learns of through this amendment of the claim.
 * Changed amounts always count, and so do newly failed checks, which the reviewer saw as warnings.
 * Changed parties count only if the amendment lists the parties. A bankruptcy or a sale of the debt
 * never counts. */
struct changes_covered_by_amendment loan_changes_reported_by_amendment(const struct motion *m)
{
    const unsigned of_people = CHANGE_PARTY | CHANGE_DOCUMENTS | CHANGE_PARTY_CEASED;
    return (struct changes_covered_by_amendment){
        .seq = (uint64_t)json_member_int(m->drafted, "seen_seq"),
        .reasons = CHANGE_CURED | CHANGE_SETTLED | CHANGE_PAID | CHANGE_AMOUNTS |
                   CHANGE_NEWLY_BLOCKED |
                   (json_path_get(m->text, "line/participants") != NULL ? of_people : 0)};
}

/* --- storing a state transition --------------------------------------------------------------- */

enum gz_err motion_transition_prepare(struct motion_action_context   *w,
                                      const struct motion_transition *t)
{
    struct motion *m = &w->motion;
    if (json_array_size(m->history) >= MOTION_STEPS_MAX && t->to != MOTION_DROPPED)
        return refuse(w->why, GZ_LIMIT, "本申请修改次数超过上限：请放弃后另行起草");
    m->row.state = t->to;
    m->row.changed_ms = time_to_ms(clock_now());
    json_t *step =
        json_pack("{s:s, s:I, s:s, s:I}", "act", t->action, "at_ms", (json_int_t)m->row.changed_ms,
                  "by", w->by->person, "version", (json_int_t)m->row.version);
    TRY(json_append(m->history, step));
    json_member_set(step, "says", t->reason);
    if (t->extra_fields != NULL && json_object_update(step, t->extra_fields) != 0) return GZ_MEMORY;
    return motion_encrypt_history(w->l, w->suit, m);
}

/* Writes the audit entry for an action on a motion, with a digest that identifies the text's
 * version. Reasons may name people, so they stay in the motion's encrypted history and out of the
 * audit log. */
static enum gz_err audit_motion_transition(const struct motion_action_context *w,
                                           const struct motion_transition     *t)
{
    const struct motion_row *r = &w->motion.row;
    struct matter            loan;
    char                     action[32], digest[2 * HASH_SIZE + 1], detail[256];
    TRY(matter_get_id(w->l->db, w->suit->matter_id, &loan));
    text_to_hex(BYTES_OF(r->content.b), digest);
    (void)snprintf(action, sizeof action, "motion_%s", t->action);
    (void)snprintf(detail, sizeof detail, "%s %s %llu %s", r->reference, r->kind,
                   (unsigned long long)r->version, digest);
    return audit_add(w->l->db, &(struct audit){.at_ms = r->changed_ms,
                                               .action = bytes_str(action),
                                               .matter = bytes_str(loan.handle),
                                               .who = bytes_str(w->by->name),
                                               .detail = bytes_str(detail)});
}

enum gz_err motion_abandon_filing(const struct motion_action_context *w, bool *is_abandoned)
{
    DEFER(filing_fini) struct filing f = {0};
    *is_abandoned = true;
    const enum gz_err e = filing_get(w->l->db, bytes_str(w->motion.row.reference), &f);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (f.context.state == FILING_FILED)
        return refuse(w->why, GZ_CONFLICT, "法院已收到本申请：请刷新页面");
    return filing_abandon(w->l->db, &f, is_abandoned, w->why);
}

/* The loan's property includes the things that a motion asks to freeze, and its tasks depend on
 * what the enforcing court was told. A filing's own progress marks the loan by itself. */
static bool changes_loan_history(enum motion_kind kind, enum motion_state to)
{
    return kind == MOTION_PRESERVATION ||
           (to == MOTION_COUNTER && (kind == MOTION_ENFORCEMENT || kind == MOTION_STATEMENT));
}

enum gz_err motion_transition_store(struct motion_action_context   *w,
                                    const struct motion_transition *t)
{
    if (t->checked_record_seq != 0)
        TRY(suit_check_no_new_records(w->l->db, w->suit, t->checked_record_seq, w->why));
    const enum gz_err e = motion_row_put(w->l->db, &w->motion.row);
    if (e == GZ_CONFLICT) return refuse(w->why, e, "本申请刚由他人办理：请刷新页面后查看");
    TRY(e);
    if (changes_loan_history(w->motion.kind, t->to))
        TRY(loan_mark_changed(w->l->db, w->suit->matter_id));
    return audit_motion_transition(w, t);
}

enum gz_err motion_transition_commit(struct motion_action_context   *w,
                                     const struct motion_transition *t)
{
    bool is_free = true;
    TRY(motion_transition_prepare(w, t));
    DB_BEGIN(w->l->db);
    if (t->abandons_filing) TRY(motion_abandon_filing(w, &is_free));
    if (is_free) TRY(motion_transition_store(w, t));
    TRY(db_commit(w->l->db));
    if (!is_free) return GZ_CONFLICT;
    w->motion.state = t->to;
    return GZ_OK;
}
