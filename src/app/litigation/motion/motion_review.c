#include "app/form/input_form.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "app/litigation/motion/motion_warnings.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/json_ref.h"

bool motion_is_drafted_by(const struct motion *m, const struct account *who)
{
    const struct permission_request review = account_build_permission_request(who, ACT_SUIT_REVIEW);
    return permission_breaks_separation_of_duties(
        &review, &(struct permission_target){.earlier_actor = m->row.drafted_by});
}

static enum gz_err check_user_may_review_motion(const struct motion_action_context *w)
{
    if (!account_role_allows(w->by, ACT_SUIT_REVIEW))
        return refuse(w->why, GZ_DENIED, permission_refusal(ACT_SUIT_REVIEW));
    if (!motion_is_drafted_by(&w->motion, w->by)) return GZ_OK;
    return refuse(w->why, GZ_DENIED, "本人起草的申请须由另一人复核");
}

static enum gz_err check_review_reason_given(const struct motion_action_context *w,
                                             struct bytes                        reason)
{
    if (form_trim_whitespace(reason).n > 0 && reason.n <= MOTION_REASON_MAX) return GZ_OK;
    return refuse(w->why, GZ_MALFORMED, "请填写“理由”，最多166个汉字");
}

enum gz_err motion_submit_for_review(struct motion_action_context *w)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_SUBMIT));
    TRY(motion_read_loan_and_check_up_to_date(w, &basis));
    return motion_transition_commit(
        w, &(struct motion_transition){.action = "submitted", .to = MOTION_REVIEW});
}

/* Seals and files an approved motion on behalf of its drafter, who ordered this by submitting it
 * for review. Stops if a person has to stamp the documents or take them to the court. */
static enum gz_err seal_and_file_approved_motion(struct motion_action_context *w)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    enum motion_filing_channel                                 route;
    TRY(motion_choose_filing_channel(w, &route));
    if (route == MOTION_AT_COUNTER) return GZ_OK;
    if (seal_service_is_configured(w->l))
        TRY(stamp_motion_via_signing_service(w, (struct documents_to_seal_selection){0}));
    TRY(motion_read_seal_checklist(w, &seals));
    return seals.unsealed_n > 0 && official_seals_are_required(w->l) ? GZ_OK
                                                                     : motion_queue_filing(w);
}

static enum gz_err auto_file_approved_motion(const struct motion_action_context *approved)
{
    DEFER(buf_fini) struct buf why = {0};
    struct account             drafter;
    const struct bytes         reference = bytes_str(approved->motion.row.reference);
    DEFER(motion_action_context_fini) struct motion_action_context w = {
        approved->l, &drafter, approved->suit, approved->robots, .why = &why};
    TRY(account_get_by_id(w.l->db, approved->motion.row.drafted_by, &drafter));
    /* If the drafter's account is disabled or may no longer file, the motion is not filed
     * automatically. The suit's officer then gets the task of filing it. */
    if (drafter.is_disabled || !account_role_allows(&drafter, ACT_SUIT_FILE)) return GZ_OK;
    TRY(motion_read(w.l, w.suit, reference, &w.motion));
    if (w.motion.row.revision != approved->motion.row.revision) return GZ_OK;
    const enum gz_err e = seal_and_file_approved_motion(&w);
    if (e == GZ_OK) return GZ_OK;
    if (why.n == 0) TRY(buf_add_str(&why, error_text(e)));
    motion_fini(&w.motion);
    TRY(motion_read(w.l, w.suit, reference, &w.motion));
    if (w.motion.row.revision != approved->motion.row.revision) return GZ_OK;
    return motion_transition_commit(
        &w, &(struct motion_transition){"halted", MOTION_APPROVED, .reason = buf_bytes(&why)});
}

enum gz_err motion_approve(struct motion_action_context *w, enum motion_warnings warnings)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    TRY(check_user_may_review_motion(w));
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_APPROVE));
    TRY(motion_read_loan_and_check_up_to_date(w, &basis));
    DEFER(json_unref) json_t *open = NULL;
    TRY(motion_warnings_list(&w->motion, &basis, &open));
    const size_t warnings_n = json_array_size(open);
    if (warnings_n > 0 && warnings != MOTION_WARNINGS_CONFIRMED)
        return refusef(w->why, GZ_CONFLICT, "本申请有 %zu 项提醒：请查看并确认后再批准",
                       warnings_n);
    TRY(motion_transition_commit(
        w, &(struct motion_transition){"approved", MOTION_APPROVED,
                                       .checked_record_seq = basis.newest_record_seq}));
    (void)(auto_file_approved_motion(w) ==
           GZ_OK); /* if this fails, the officer files the motion later */
    return GZ_OK;
}

enum gz_err motion_return_to_drafter(struct motion_action_context *w, struct bytes reason)
{
    TRY(check_user_may_review_motion(w));
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_RETURN));
    TRY(check_review_reason_given(w, reason));
    return motion_transition_commit(
        w, &(struct motion_transition){"returned", MOTION_RETURNED, .reason = reason});
}

enum gz_err motion_discard(struct motion_action_context *w, struct bytes reason)
{
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_DROP));
    TRY(check_review_reason_given(w, reason));
    return motion_transition_commit(
        w, &(struct motion_transition){"dropped", MOTION_DROPPED, reason, .abandons_filing = true});
}
