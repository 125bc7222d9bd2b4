#include "app/court/desk/staff_filing_actions.h"

#include <stdio.h>
#include <strings.h>

#include "app/court/restore_hold.h"
#include "app/court/filing/court_paper.h"
#include "app/court/filing_file_storage.h"
#include "app/court/desk/filing_history.h"
#include "app/court/desk/jurisdiction_docket_entry.h"
#include "app/court/desk/follow_up_filings_view.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/court/filing_status.h"
#include "app/court/cases_lost_in_restore.h"
#include "app/decoded_filing_status.h"
#include "app/docket_decoding.h"
#include "app/record/restored_backup.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/jurisdiction_dispute_status.h"
#include "litigation/case_registration_correction.h"
#include "litigation/clause_separator.h"
#include "litigation/working_day_calendar.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/case_dispatch_row.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/court_staff_action_history.h"
#include "store/court/pending_acceptance_notices.h"
#include "store/court/defendant_case_data.h"
#include "store/evidence/audit.h"
#include "store/evidence/outbox.h"

enum { SUPPLEMENT_DAYS = 7 };

/* --- performing the actions of clerks and judges on a filing ---------------------------------- */

/* The state of a clerk's or judge's action on a filing while it runs. */
struct staff_action_context {
    struct court_staff_context        *desk;
    const struct staff_action_request *request;
    struct filing_row                 *filing;
    json_t                            *status;
    struct docket_entry_draft          entry;
    struct buf                        *why;
    /* Storage for the text of the action's docket entry */
    struct buf                         remark;
    /* Storage for the docket entry's text when a registration is corrected */
    struct buf                         reason;
    json_t                            *extra_fields; /* owns the docket entry's extra fields */
    struct court_file uploaded_pdf; /* the PDF that the user uploaded with the action */
};
static void staff_action_context_fini(struct staff_action_context *d)
{
    buf_fini(&d->remark);
    buf_fini(&d->reason);
    json_decref(d->extra_fields);
}

static enum gz_err set_filing_state(struct staff_action_context *d, enum court_filing_state to)
{
    const enum gz_err e = court_filing_state_transition(&d->filing->state, d->entry.by, to);
    d->entry.code = court_filing_state_name(to);
    if (e == GZ_OK) return GZ_OK;
    return refuse(d->why, e,
                  e == GZ_DENIED ? "当前用户无权办理此操作" : "该申请的当前状态不允许此操作");
}

/* An approved suit allows no further action, except the answer that lifts its hold. */
static enum gz_err check_action_on_approved_suit(const struct court_staff_context     *d,
                                                 const struct staff_action_request    *o,
                                                 const struct case_system_queued_suit *link,
                                                 struct buf                           *why)
{
    bool is_held = false;
    TRY(restore_hold_applies(d->db, link, &is_held));
    if (!is_held) return refuse(why, GZ_CONFLICT, "该申请已同意立案，待分配案号");
    if (strcmp(o->action, "accept") == 0 && o->case_number.n > 0) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  "该申请已同意立案。" RESTORE_HOLD_REASON
                  "：在办案系统中核对当事人后，确无案号的，请用 --case new");
}

/* Refuses the action if the filing has changed since the page was opened: somebody else may have
 * decided, or the review deadline may have passed. */
static enum gz_err check_filing_unchanged(const struct court_staff_context  *d,
                                          const struct staff_action_request *o,
                                          const struct filing_row *f, struct buf *why)
{
    struct case_system_queued_suit link;
    const enum gz_err              e = case_system_queue_get_suit(d->db, f->id, &link);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && (f->state == COURT_RECEIVED || f->state == COURT_SUPPLEMENT_DUE))
        TRY(check_action_on_approved_suit(d, o, &link, why));
    /* A stale page is tolerated for one action: sending the notice of acceptance, as long as that
     * notice is still due. The case system may have changed the suit's status meanwhile. */
    bool is_owed = false;
    if (strcmp(o->action, "notice") == 0) TRY(acceptance_notice_is_due(d->db, f->id, &is_owed));
    if (o->version == 0 || filing_has_no_major_change_since(f, o->version) || is_owed) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "该申请在打开后已有变更：请查看最新情况后再作决定");
}

/* Approves the suit and queues it for the case system, which alone assigns the case number. Until
 * it has a number, the docket shows the suit as approved. */
static enum gz_err action_approve_filing(struct staff_action_context *d, enum court_filing_state to)
{
    struct case_system_queued_suit link = {.filed_id = d->filing->id,
                                           .next_ms = time_to_ms(d->desk->now)};
    enum court_filing_state        s = d->filing->state;
    if (court_filing_state_transition(&s, BY_CASE_SYSTEM, to) != GZ_OK ||
        d->filing->parent_filing_id != 0)
        return refuse(d->why, GZ_CONFLICT, "该申请的当前状态不允许立案");
    d->entry.code = "approved";
    TRY(lost_cases_apply_match_chosen_by_clerk(d->desk->db, d->filing, d->request->case_number,
                                               &link, d->why));
    TRY(filing_set_last_handling_clerk(d->desk->db, d->filing->id, bytes_str(d->filing->court),
                                       bytes_str(d->desk->user.name)));
    if (d->request->case_number.n > 0) { /* The answer ends the task of a suit that was held. */
        const struct case_dispatch_key key = {link.filed_id, .suit_id = link.filed_id};
        TRY(case_dispatch_row_set_note(d->desk->db, key, BYTES_LIT("")));
    }
    return case_system_queue_put_suit(d->desk->db, &link);
}

static enum gz_err add_reason_to_supplement_request(const struct staff_action_context *d,
                                                    struct bytes code, json_t *reasons)
{
    const struct court_filing_rules *p =
        court_rules_in_force_on(d->desk->court->rules, date_in_beijing(d->desk->now));
    struct supplement_request_reason r;
    if (!filing_rules_find_missing_material_reason(p, code, &r))
        return refusef(d->why, GZ_MALFORMED, "补正理由不存在：%.*s", (int)code.n,
                       (const char *)code.p);
    json_t *j =
        json_pack("{s:s%, s:s%, s:s%, s:s}", "pointer", r.json_pointer.p, r.json_pointer.n, "code",
                  code.p, code.n, "detail", r.detail.p, r.detail.n, "hinders", "acceptance");
    return json_append(reasons, j);
}

/* LAW 人民法院在线诉讼规则#9: the filer must be told all required corrections at once. */
static enum gz_err action_request_supplement(struct staff_action_context *d,
                                             enum court_filing_state      to)
{
    const struct staff_action_request *o = d->request;
    const int                 days = o->supplement_days == 0 ? SUPPLEMENT_DAYS : o->supplement_days;
    DEFER(json_unref) json_t *reasons = json_array();
    char                      day[DATE_TEXT_SIZE];
    if (o->reasons_n == 0) return refuse(d->why, GZ_MALFORMED, "请一次写明全部补正理由 (--reason)");
    for (size_t i = 0; i < o->reasons_n; i++)
        TRY(add_reason_to_supplement_request(d, o->reasons[i], reasons));
    TRY(set_filing_state(d, to));
    const struct date due =
        period_end_moved_to_working_day(date_in_beijing(d->desk->now), days).date;
    json_t *asked = json_pack("{s:s, s:O, s:b}", "due_by", date_encode(due, day), "reasons",
                              reasons, "takes_replies", true);
    d->entry.extra_fields = d->extra_fields = json_pack("{s:s}", "until", day);
    return json_put(d->status, "supplement", asked);
}

/* Copies the corrections that the court had asked for into the docket entry's text, because
 * returning the filing removes them from its status. */
static enum gz_err list_unfixed_defects_as_reason_for_return(
    struct staff_action_context *d, const struct court_supplement_request *asked)
{
    const json_t *reason;
    size_t        i;
    json_array_foreach(asked->reasons, i, reason)
        TRY(buf_add_all(&d->remark,
                        i == 0 ? "逾期未补正：" : clause_separator_after(buf_bytes(&d->remark)),
                        json_member_str(reason, "detail")));
    TRY(buf_add_byte(&d->remark, 0));
    d->entry.text = (const char *)d->remark.p;
    return GZ_OK;
}

/* LAW 最高人民法院关于人民法院登记立案若干问题的规定#7: a filing may be returned only after the
 * time for the supplement has expired. */
static enum gz_err action_return_filing(struct staff_action_context *d, enum court_filing_state to)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_decode(d->status, NULL, &status));
    const struct date due = status.supplement.due_by;
    if (due.year == 0) return refuse(d->why, GZ_CONFLICT, "未要求过补正，不能退回");
    if (date_to_days(date_in_beijing(d->desk->now)) <= date_to_days(due))
        return refuse(d->why, GZ_CONFLICT, "补正期限未届满，不能退回");
    if (d->entry.text == NULL)
        TRY(list_unfixed_defects_as_reason_for_return(d, &status.supplement));
    return set_filing_state(d, to);
}

/* Transfers the filing to another court. The filing keeps its signed receipt and its original
 * filing date. */
static enum gz_err transfer_to_court(struct staff_action_context *d, struct bytes court)
{
    const struct court_filing_rules *p =
        court_rules_in_force_on(d->desk->court->rules, date_in_beijing(d->desk->now));
    struct filing_rules_court row;
    if (!filing_rules_find_court(p, court, &row) || bytes_eq(row.code, bytes_str(d->filing->court)))
        return refuse(d->why, GZ_MALFORMED, "请指定受移送法院 (--to 法院代字)");
    d->entry.code = "transferred";
    TRY(filing_transfer_to_court(d->desk->db, d->filing, row.code, d->desk->now));
    return suit_requests_move_to_new_court(d->desk->db, d->filing, &d->entry);
}

/* Transfers the case to the court that the ruling on jurisdiction names. A court that is not on the
 * platform gets the case on paper, and the docket only notes the transfer. */
static enum gz_err transfer_by_jurisdiction_ruling(struct staff_action_context *d)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    struct filing_rules_court                    row = {0};
    TRY(decoded_suit_init(&c, d->desk, d->filing));
    const struct jurisdiction_dispute_status j =
        jurisdiction_dispute_status_on_day(&c.status.progress, c.today);
    if (j.stage == JURISDICTION_MOVED_OFF_PLATFORM)
        return refuse(d->why, GZ_CONFLICT, "本案已移送");
    if (j.stage != JURISDICTION_TO_TRANSFER)
        return refuse(d->why, GZ_CONFLICT,
                      j.stage != JURISDICTION_SETTLED && docket_entry_orders_transfer(j.ruling)
                          ? "移送裁定尚未生效：须送达各方，且上诉期届满或二审已作出裁定"
                          : "已立案的案件，请通过“更正登记”移送并写明理由 (court correct --to)");
    const bool is_on_platform = court_find_by_name_or_code(d->desk, j.ruling->court, &row);
    if (d->request->target_court.n > 0 && !bytes_eq(d->request->target_court, row.code))
        return refuse_all(d->why, GZ_MALFORMED, "裁定移送的是", j.ruling->court,
                          "：请勿另行指定法院");
    TRY(buf_add_all(&d->reason, "按生效裁定移送", j.ruling->court));
    TRY(buf_add_byte(&d->reason, 0));
    d->entry.text = (const char *)d->reason.p;
    if (is_on_platform) return transfer_to_court(d, row.code);
    d->entry.code = "notice";
    d->entry.extra_fields = d->extra_fields = json_pack(
        "{s:s, s:s, s:b}", "result", "transferred", "court", j.ruling->court, DOCKET_ENTERED, true);
    return d->extra_fields == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err action_transfer_filing(struct staff_action_context *d, enum court_filing_state)
{
    if (d->filing->state == COURT_ACCEPTED) return transfer_by_jurisdiction_ruling(d);
    if (d->filing->state != COURT_RECEIVED && d->filing->state != COURT_SUPPLEMENT_DUE)
        return refuse(d->why, GZ_CONFLICT, "该申请的当前状态不允许移送");
    return transfer_to_court(d, d->request->target_court);
}

static enum gz_err check_follow_up_filing_grantable(const struct staff_action_context *d)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const char                                  *obstacle;
    TRY(filing_row_get_by_id(d->desk->db, d->filing->parent_filing_id, &suit));
    TRY(decoded_suit_init(&c, d->desk, &suit));
    TRY(follow_up_why_user_cannot_grant(&c, d->filing, &obstacle));
    return obstacle == NULL ? GZ_OK : refuse(d->why, GZ_CONFLICT, obstacle);
}

/* Sets the state of a pending follow-up filing, such as a motion. */
static enum gz_err set_follow_up_filing_state(struct staff_action_context *d,
                                              enum court_filing_state      to)
{
    if (d->filing->state != COURT_RECEIVED)
        return refuse(d->why, GZ_CONFLICT, "该申请不在待裁定状态：请查看其当前状态");
    if (to == COURT_ACCEPTED) TRY(check_follow_up_filing_grantable(d));
    d->filing->state = to;
    d->entry.code = court_filing_state_name(to);
    return GZ_OK;
}

/* Updates the other filings that a judge's ruling affects. If he allows a suit's withdrawal, its
 * pending withdrawal requests are granted. If he rules on a follow-up filing, such as a motion, its
 * suit is updated. */
static enum gz_err apply_ruling_to_related_filing(struct staff_action_context *d)
{
    struct db *db = d->desk->db;
    if (d->filing->state == COURT_WITHDRAWN)
        return suit_grant_pending_withdrawal_requests(db, d->filing, &d->entry);
    if (d->filing->parent_filing_id == 0) return GZ_OK;
    const enum gz_err e = suit_request_apply_ruling(d->desk->court, db, d->filing, &d->entry);
    return e == GZ_CONFLICT ? refuse(d->why, e, "原案已终结，不能再准许撤诉") : e;
}

static bool has_uploaded_pdf(const struct staff_action_context *d)
{
    return d->request->pdf.n > 0;
}

/* Attaches the uploaded PDF to the docket entry, and makes it available to the filer. */
static enum gz_err attach_uploaded_pdf(struct staff_action_context *d, const char *document_type,
                                       const char *name)
{
    return court_document_link_to_filing(d->desk->court, d->desk->db, d->filing, d->uploaded_pdf,
                                         document_type, name, &d->entry.files);
}

/* Declines the plaintiff's request for mediation, which needs no formal ruling (LAW
 * 民事诉讼法#102). A request that was once granted can still be declined, provided that no
 * mediation statement is in the docket. */
static enum gz_err decline_mediation(struct staff_action_context *d)
{
    DEFER(filing_row_fini) struct filing_row               suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit           c = {0};
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    TRY(filing_row_get_by_id(d->desk->db, d->filing->parent_filing_id, &suit));
    TRY(decoded_suit_init(&c, d->desk, &suit));
    TRY(settlement_filing_find_newest(&c, &s));
    if (s.stage != SETTLEMENT_STAGE_OPEN || s.row.id != d->filing->id)
        return refuse(d->why, GZ_CONFLICT, "该申请已被取代或已办结：请查看案件的最新情况");
    if (!text_says_something(d->request->text))
        return refuse(d->why, GZ_MALFORMED, "请填写不予调解的理由，原告可见 (--text)");
    d->filing->state = COURT_REFUSED;
    d->entry.code = court_filing_state_name(COURT_REFUSED);
    return apply_ruling_to_related_filing(d);
}

/* Enters a judge's ruling. The ruling's PDF is required, so that neither a clerk nor an automatic
 * deadline can refuse a suit. */
static enum gz_err action_enter_ruling(struct staff_action_context *d, enum court_filing_state to)
{
    if (to == COURT_REFUSED && suit_request_is_settlement(d->filing) && d->request->pdf.n == 0)
        return decline_mediation(d);
    if (suit_request_is_statement(d->filing))
        return refuse(d->why, GZ_CONFLICT, "履行情况说明无需裁定：请登记");
    if (!has_uploaded_pdf(d)) return refuse(d->why, GZ_MALFORMED, "须附裁定书 (--ruling FILE.pdf)");
    TRY(d->filing->parent_filing_id == 0 ? set_filing_state(d, to)
                                         : set_follow_up_filing_state(d, to));
    TRY(attach_uploaded_pdf(d, "ruling", "裁定书.pdf"));
    return apply_ruling_to_related_filing(d);
}

/* Registers a request that needs no ruling. LAW 民事诉讼法#173: an
 * appeal is filed through the court of first instance. */
static enum gz_err action_register_request(struct staff_action_context *d,
                                           enum court_filing_state      to)
{
    if (!suit_request_is_for_clerk(d->filing))
        return refuse(d->why, GZ_CONFLICT,
                      "仅上诉、申请执行和履行情况说明可以登记：该申请须由法官裁定");
    TRY(set_follow_up_filing_state(d, to));
    return apply_ruling_to_related_filing(d);
}

/* Sends the acceptance notice (受理案件通知书) if the case system did not supply it with the case
 * number. */
static enum gz_err action_send_acceptance_notice(struct staff_action_context *d,
                                                 enum court_filing_state      to)
{
    if (d->filing->state != to && d->filing->state != COURT_CONCLUDED)
        return refuse(d->why, GZ_CONFLICT, "立案并取得案号后，方可发出受理案件通知书");
    if (!has_uploaded_pdf(d))
        return refuse(d->why, GZ_MALFORMED, "须附受理案件通知书 (--file FILE.pdf)");
    d->entry.code = "notice";
    TRY(acceptance_notice_clear_due(d->desk->db, d->filing->id));
    return attach_uploaded_pdf(d, "notice", "受理案件通知书.pdf");
}

/* --- correcting a suit that was registered with wrong data or at the wrong court -------------- */

/* Strikes out the docket entries about a defendant, such as service and attendance, after a
 * correction shows that the defendant is a different person. Service on the wrong person must not
 * start deadlines for the right one, or give him access to the case. */
static enum gz_err strike_entries_of_replaced_defendant(struct staff_action_context *d,
                                                        int                          position)
{
    static const char *const reasons[DOCKET_CODES_N] = {
        [DOCKET_SERVED] = "被告的证件号码已更正，须重新送达",
        [DOCKET_PUBLISHED] = "被告的证件号码已更正，须重新送达",
        [DOCKET_DOMICILE] = "被告的证件号码已更正，须重新确认住所",
        [DOCKET_HEARD] = "被告的证件号码已更正，须重新登记出庭情况",
        [DOCKET_SETTLEMENT_REPLY] = "被告的证件号码已更正，须重新表态"};
    DEFER(docket_fini) struct docket docket = {0};
    TRY(docket_decode(d->status, &docket));
    DOCKET_EACH(e, &docket) {
        if (reasons[e->code] == NULL || e->party != position) continue;
        DEFER(json_unref) json_t *members =
            docket_fields_to_cancel_entry(docket_entry_stored_json(d->status, e));
        const struct docket_entry_draft strike = {.by = d->entry.by,
                                                  .code = "struck",
                                                  .at = d->desk->now,
                                                  .text = reasons[e->code],
                                                  .extra_fields = members};
        if (members == NULL) return GZ_MEMORY;
        TRY(filing_status_apply_change(d->filing, d->status, &strike));
    }
    return GZ_OK;
}

/* Applies the corrected values. A changed identity number means a different defendant, unless the
 * clerk sets is_same_person. */
static enum gz_err apply_registration_corrections(struct staff_action_context *d,
                                                  json_t                      *filing_json)
{
    DEFER(json_unref) json_t                        *former = json_deep_copy(filing_json);
    DEFER(filing_content_fini) struct filing_content before = {0}, after = {0};
    if (former == NULL) return GZ_MEMORY;
    TRY(case_corrections_store_and_apply(d->desk, d->filing, filing_json, d->request->changes,
                                         d->why));
    if (d->request->is_same_person) return GZ_OK;
    TRY(filing_content_decode(former, &before));
    TRY(filing_content_decode(filing_json, &after));
    POOL_EACH(party, after.parties) {
        const struct defendant_row_key key = {d->filing->id, party->position};
        const char                    *number = before.parties.all[party->position - 1].id_number;
        if (party->role != CASE_DEFENDANT || strcasecmp(number, party->id_number) == 0) continue;
        TRY(defendant_reset_data_when_person_replaced(d->desk->db, key, time_to_ms(d->desk->now)));
        TRY(strike_entries_of_replaced_defendant(d, key.participant_position));
    }
    return GZ_OK;
}

/* Prepares the docket entry `corrected`. A filing's status must not name anybody, so both the
 * registered and the corrected names are masked in the reason. */
static enum gz_err prepare_docket_entry_for_correction(struct staff_action_context *d,
                                                       const char                  *correction_type)
{
    DEFER(json_unref) json_t *line = NULL;
    if (!text_says_something(d->request->text))
        return refuse(d->why, GZ_MALFORMED, "请填写理由，当事人可见 (--text)");
    TRY(merged_filing_json(d->desk, d->filing, &line));
    TRY(buf_add(&d->reason, d->request->text));
    TRY(merged_filing_mask_parties(d->desk, d->filing, line, &d->reason));
    if (strcmp(correction_type, CORRECTION_DATA) == 0) {
        TRY(apply_registration_corrections(d, line));
        TRY(mask_party_personal_data(line, &d->reason));
    }
    if (d->reason.n > DESK_TEXT_MAX) return refuse(d->why, GZ_MALFORMED, "说明过长");
    TRY(buf_add_byte(&d->reason, 0));
    d->entry.code = CORRECTION_CODE;
    d->entry.text = (const char *)d->reason.p;
    d->entry.extra_fields = d->extra_fields = json_pack("{s:s}", "result", correction_type);
    return d->extra_fields == NULL ? GZ_MEMORY : GZ_OK;
}

/* Corrects a registration by transferring the suit to another court. This makes two docket entries:
 * the correction with its reason, and an ordinary transfer. */
static enum gz_err transfer_suit_registered_at_wrong_court(struct staff_action_context *d)
{
    TRY(prepare_docket_entry_for_correction(d, CORRECTION_TRANSFER));
    TRY(filing_status_apply_change(d->filing, d->status, &d->entry));
    d->entry.extra_fields = NULL;
    return transfer_to_court(d, d->request->target_court);
}

/* Corrects a wrong registration. A clerk can never undo a registration; that takes a judge's
 * ruling. */
static enum gz_err action_correct_registration(struct staff_action_context *d,
                                               enum court_filing_state      to)
{
    const struct staff_action_request *o = d->request;
    const bool                         has_changes = json_object_size(o->changes) > 0;
    const enum judge_referral_state    referral = suit_judge_referral_state(d->filing);
    if (d->filing->state != to && d->filing->state != COURT_CONCLUDED)
        return refuse(d->why, GZ_CONFLICT, "仅已立案并取得案号的案件可以更正登记");
    if (has_changes + (o->target_court.n > 0) + o->is_for_judge != 1)
        return refuse(d->why, GZ_MALFORMED,
                      "请选择一种更正方式：更正信息 (--set)、移送 (--to) 或提请法官审查 (--judge)");
    if (has_changes) return prepare_docket_entry_for_correction(d, CORRECTION_DATA);
    if (d->filing->state != to || referral == REFERRAL_DISMISSED)
        return refuse(d->why, GZ_CONFLICT, "本案已终结，只能更正信息");
    if (referral == REFERRAL_OPEN)
        return refuse(d->why, GZ_CONFLICT, "本案已提请法官审查，请等待法官决定");
    return o->is_for_judge ? prepare_docket_entry_for_correction(d, CORRECTION_REFERRED)
                           : transfer_suit_registered_at_wrong_court(d);
}

static enum gz_err require_suit_referred_to_judge(const struct staff_action_context *d)
{
    if (suit_judge_referral_state(d->filing) == REFERRAL_OPEN) return GZ_OK;
    return refuse(d->why, GZ_CONFLICT, "本案未经立案人员提请法官审查，或已审查完毕");
}

static enum gz_err action_uphold_acceptance_of_suit(struct staff_action_context *d,
                                                    enum court_filing_state)
{
    TRY(require_suit_referred_to_judge(d));
    return prepare_docket_entry_for_correction(d, CORRECTION_UPHELD);
}

/* Enters a judge's dismissal in the docket. The suit's state stays unchanged, because the dismissal
 * may be appealed and only the case system closes a case. */
static enum gz_err action_dismiss_suit(struct staff_action_context *d, enum court_filing_state)
{
    TRY(require_suit_referred_to_judge(d));
    if (!has_uploaded_pdf(d)) return refuse(d->why, GZ_MALFORMED, "须附裁定书 (--ruling FILE.pdf)");
    d->entry.code = DISMISSED_CODE;
    TRY(acceptance_notice_clear_due(d->desk->db, d->filing->id));
    return attach_uploaded_pdf(d, "ruling", "裁定书.pdf");
}

/* --- checking permissions and dispatching staff actions --------------------------------------- */

/* The kinds of filing that a staff action applies to: suits, or follow-up requests within a
 * suit. */
enum action_target_kind { TARGET_SUIT = 1, TARGET_FOLLOW_UP = 2 };
static const struct {
    const char             *name;
    enum act                act;
    enum court_filing_state to;
    enum gz_err (*run)(struct staff_action_context *d, enum court_filing_state to);
    unsigned objects;
} acts[] = {
    {"accept", ACT_DESK_DECIDE, COURT_ACCEPTED, action_approve_filing, TARGET_SUIT},
    {"supplement", ACT_DESK_DECIDE, COURT_SUPPLEMENT_DUE, action_request_supplement, TARGET_SUIT},
    {"return", ACT_DESK_DECIDE, COURT_RETURNED, action_return_filing, TARGET_SUIT},
    {"transfer", ACT_DESK_DECIDE, COURT_RECEIVED, action_transfer_filing, TARGET_SUIT},
    {"notice", ACT_DESK_DECIDE, COURT_ACCEPTED, action_send_acceptance_notice, TARGET_SUIT},
    {"correct", ACT_DESK_CORRECT, COURT_ACCEPTED, action_correct_registration, TARGET_SUIT},
    {"uphold", ACT_DESK_RULE, COURT_ACCEPTED, action_uphold_acceptance_of_suit, TARGET_SUIT},
    {"dismiss", ACT_DESK_RULE, COURT_ACCEPTED, action_dismiss_suit, TARGET_SUIT},
    {"grant", ACT_DESK_RULE, COURT_ACCEPTED, action_enter_ruling, TARGET_FOLLOW_UP},
    {"register", ACT_DESK_ENTER, COURT_ACCEPTED, action_register_request, TARGET_FOLLOW_UP},
    {"refuse", ACT_DESK_RULE, COURT_REFUSED, action_enter_ruling, TARGET_SUIT | TARGET_FOLLOW_UP},
    {"withdraw", ACT_DESK_RULE, COURT_WITHDRAWN, action_enter_ruling, TARGET_SUIT},
    {"deem-withdrawn", ACT_DESK_RULE, COURT_DEEMED_WITHDRAWN, action_enter_ruling, TARGET_SUIT},
};

bool staff_may_perform_action(const struct court_staff_context *d, const char *action_name)
{
    for (size_t i = 0; i < COUNT_OF(acts); i++)
        if (strcmp(acts[i].name, action_name) == 0)
            return account_role_allows(&d->user, acts[i].act);
    return false;
}

/* Masks the parties' names in the user's remark, because a filing's status must not name
 * anybody. */
static enum gz_err mask_party_names_in_remark(struct staff_action_context *d)
{
    DEFER(json_unref) json_t                *line = NULL;
    DEFER(filing_row_fini) struct filing_row suit = {0};
    if (d->entry.text == NULL || d->request->text_has_no_names) return GZ_OK;
    if (d->filing->parent_filing_id != 0)
        TRY(filing_row_get_by_id(d->desk->db, d->filing->parent_filing_id, &suit));
    const struct filing_row *named = suit.id != 0 ? &suit : d->filing;
    TRY(merged_filing_json(d->desk, named, &line));
    TRY(buf_add_str(&d->remark, d->entry.text));
    TRY(merged_filing_mask_parties(d->desk, named, line, &d->remark));
    TRY(buf_add_byte(&d->remark, 0));
    d->entry.text = (const char *)d->remark.p;
    return GZ_OK;
}

/* Checks that the user's role allows the action, and runs it. The HTTP router cannot do this check
 * alone, because one upload route serves several actions. */
static enum gz_err authorise_and_dispatch_action(struct staff_action_context *d)
{
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        if (strcmp(acts[i].name, d->request->action) != 0) continue;
        if (!account_role_allows(&d->desk->user, acts[i].act))
            return refuse(d->why, GZ_DENIED, permission_refusal(acts[i].act));
        if ((acts[i].objects &
             (d->filing->parent_filing_id == 0 ? TARGET_SUIT : TARGET_FOLLOW_UP)) == 0)
            return refuse(d->why, GZ_CONFLICT,
                          d->filing->parent_filing_id == 0
                              ? "准许仅适用于对已立案件提出的申请：请填写该申请的编号"
                              : "该申请属于另一案件：请在原案中办理");
        d->entry.by = account_role_allows(&d->desk->user, ACT_DESK_RULE) ? BY_JUDGE : BY_CLERK;
        TRY(mask_party_names_in_remark(d));
        return acts[i].run(d, acts[i].to);
    }
    return refuse(d->why, GZ_MALFORMED, "不支持该操作");
}

enum gz_err staff_action_write_to_audit_log(const struct court_staff_context *d,
                                            const struct filing_row *f, const char *code,
                                            struct bytes case_number)
{
    char detail[FILING_REFERENCE_MAX + 256];
    (void)snprintf(detail, sizeof detail, "%s %s%s%.*s", f->reference, code,
                   case_number.n == 0 ? "" : " ", (int)case_number.n,
                   case_number.n == 0 ? "" : (const char *)case_number.p);
    return audit_add(d->db, &(struct audit){.at_ms = time_to_ms(d->now),
                                            .action = BYTES_LIT("court_act"),
                                            .who = bytes_str(d->user.name),
                                            .detail = bytes_str(detail)});
}

static enum gz_err store_staff_action(struct staff_action_context *d)
{
    struct db *db = d->desk->db;
    TRY(filing_status_apply_change(d->filing, d->status, &d->entry));
    TRY(filing_row_update(db, d->filing));
    TRY(staff_action_write_to_audit_log(d->desk, d->filing, d->entry.code,
                                        d->request->case_number));
    return status_webhook_enqueue_for_filing(db, d->filing, d->desk->now);
}

static enum gz_err perform_action_in_transaction(struct court_staff_context        *d,
                                                 const struct staff_action_request *o,
                                                 struct court_file pdf, struct filing_row *out,
                                                 struct buf *why)
{
    char text[DESK_TEXT_MAX + 1];
    if (o->text.n > DESK_TEXT_MAX) return refuse(why, GZ_MALFORMED, "说明过长");
    (void)snprintf(text, sizeof text, "%.*s", (int)o->text.n, (const char *)o->text.p);
    TRY(staff_find_accessible_filing(d, o->reference, out, why));
    TRY(check_filing_unchanged(d, o, out, why));
    DEFER(json_unref) json_t                                    *status = filing_status_load(out);
    DEFER(staff_action_context_fini) struct staff_action_context x = {
        .desk = d, .request = o, .filing = out, .status = status, .why = why, .uploaded_pdf = pdf};
    if (status == NULL) return GZ_CORRUPT;
    x.entry = (struct docket_entry_draft){.at = d->now, .text = text[0] == 0 ? NULL : text};
    TRY(authorise_and_dispatch_action(&x));
    return store_staff_action(&x);
}

enum gz_err staff_action_run_in_transaction(struct court_staff_context        *d,
                                            const struct staff_action_request *o,
                                            struct filing_row *out, struct buf *why)
{
    return perform_action_in_transaction(d, o, court_file_from_content(o->pdf), out, why);
}

/* A request may be answered by any kind of decision. Every other action but a notice needs a
 * ruling. `remark` gets the user's text, and his reason if the paper needs one. */
static enum gz_err check_action_paper(const struct court_staff_context  *d,
                                      const struct staff_action_request *o,
                                      const struct filing_row *filed, struct buf *remark,
                                      struct buf *why)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const struct expected_paper                      step = {
        strcmp(o->action, "notice") == 0 ? DOCKET_NOTICE : DOCKET_REFUSED,
        filed->parent_filing_id != 0 ? RESULT_UNKNOWN : RESULT_ABSENT, .reason = o->paper_reason};
    TRY(court_paper_read(o->pdf, &paper, why));
    TRY(court_paper_check(d, filed, step, &paper, why));
    TRY(buf_add(remark, o->text));
    return paper.needs_reason ? court_paper_append_reason(PAPER_REASON_LABEL, step.reason, remark)
                              : GZ_OK;
}

enum gz_err staff_action_run_and_commit(struct court_staff_context        *d,
                                        const struct staff_action_request *o,
                                        struct filing_row *out, struct buf *why)
{
    DEFER(staged_files_fini) struct staged_files staged = {0};
    DEFER(filing_row_fini) struct filing_row     filed = {0};
    DEFER(buf_fini) struct buf                   remark = {0};
    struct court_file                            paper = court_file_from_content(o->pdf);
    struct staff_action_request                  request = *o;
    if (o->pdf.n > 0) {
        TRY(staff_find_accessible_filing(d, o->reference, &filed, why));
        TRY(check_action_paper(d, o, &filed, &remark, why));
        TRY(court_document_stage_file(d->court, d->db, &filed, &staged, &paper));
        request.text = buf_bytes(&remark);
    }
    DB_BEGIN(d->db);
    TRY(perform_action_in_transaction(d, &request, paper, out, why));
    return staged_files_commit(&staged, d->db);
}

/* --- showing and listing filings -------------------------------------------------------------- */

struct follow_up_filing_list {
    const struct court_staff_context *desk;
    json_t                           *list;
};

static enum gz_err add_follow_up_filing_to_list(void *ctx, const struct filing_row *f)
{
    struct follow_up_filing_list *l = ctx;
    json_t                       *line = NULL;
    TRY(staff_decrypt_filing_json(l->desk, f, &line));
    return json_append(l->list, line);
}

enum gz_err staff_filing_details_json(struct court_staff_context *d, struct bytes reference,
                                      json_t **out, struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(json_unref) json_t    *line = NULL, *later = json_array(), *lost_entries = NULL;
    struct follow_up_filing_list l = {d, later};
    TRY(staff_find_accessible_filing(d, reference, &f, why));
    TRY(staff_decrypt_filing_json(d, &f, &line));
    TRY(filing_row_list_follow_ups(d->db, f.id, add_follow_up_filing_to_list, &l));
    TRY(lost_docket_entries_of_filing_json(d->db, &f, &lost_entries));
    DEFER(json_unref) json_t *status = filing_status_load(&f);
    DEFER(json_unref) json_t *trail = json_deep_copy(json_object_get(status, "docket"));
    TRY(filing_history_add_staff_details(d, &f, trail));
    *out = json_pack("{s:O, s:O, s:O, s:O, s:O}", "status", status, "line", line, "supplements",
                     later, "told", lost_entries, "trail", trail);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err append_filing_status_json(void *ctx, const struct filing_row *f)
{
    return json_append(ctx, filing_status_load(f));
}

enum gz_err staff_list_filings_in_state(struct court_staff_context *d,
                                        enum court_filing_state state, json_t **out)
{
    *out = json_array();
    if (*out == NULL) return GZ_MEMORY;
    return filing_row_list_in_state(d->db, permission_requester_unit(&d->permit), state,
                                    append_filing_status_json, *out);
}

struct pending_acceptance_notice_list {
    const struct court_staff_context *desk;
    json_t                           *list;
};

static enum gz_err add_suit_if_acceptance_notice_due(void *ctx, const struct filing_row *f)
{
    const struct pending_acceptance_notice_list *l = ctx;
    bool                                         is_due = false;
    TRY(acceptance_notice_is_due(l->desk->db, f->id, &is_due));
    return is_due ? append_filing_status_json(l->list, f) : GZ_OK;
}

enum gz_err staff_list_pending_acceptance_notices(struct court_staff_context *d, json_t **out)
{
    const struct bytes                    court = permission_requester_unit(&d->permit);
    struct pending_acceptance_notice_list l = {d, json_array()};
    *out = l.list;
    if (l.list == NULL) return GZ_MEMORY;
    TRY(filing_row_list_in_state(d->db, court, COURT_ACCEPTED, add_suit_if_acceptance_notice_due,
                                 &l));
    return filing_row_list_in_state(d->db, court, COURT_CONCLUDED,
                                    add_suit_if_acceptance_notice_due, &l);
}

/* --- registering suits at the review deadline ------------------------------------------------- */

/* Reads the suit again under the write lock, so that a withdrawal in between is not undone. */
static enum gz_err register_overdue_suit(struct db *db, struct filing_row *f, struct time now)
{
    const struct docket_entry_draft e = {
        .by = BY_PLATFORM, .code = "approved", .at = now, .text = "审查期限届满，先行立案"};
    const uint64_t version = f->version;
    DB_BEGIN(db);
    TRY(filing_row_get_by_id(db, f->id, f));
    if (f->version != version) return GZ_OK;
    DEFER(json_unref) json_t *status = filing_status_load(f);
    if (status == NULL) return GZ_CORRUPT;
    TRY(case_system_queue_put_suit(
        db, &(struct case_system_queued_suit){.filed_id = f->id, .next_ms = time_to_ms(now)}));
    TRY(filing_status_apply_change(f, status, &e));
    TRY(filing_row_update(db, f));
    return db_commit(db);
}

/* Sets *out to whether the three-day waiting period after a restore from backup is over. Filers
 * poll daily, and need that time to send back their copies of court decisions that the restore has
 * lost. The period starts when the court's lost records have been imported from the chain. */
static enum gz_err is_grace_period_after_restore_over(const struct court *c, struct db *db,
                                                      struct time now, bool *out)
{
    enum { GIVEN_BACK_MS = 3 * 24 * 3600 * 1000 };
    int64_t           imported_ms = 0;
    bool              is_behind = false;
    struct log_status log;
    log_service_status(c->records->log, &log);
    TRY(store_is_behind(log_service_chain(c->records->log), c->records->organisation, db,
                        &is_behind));
    TRY(outbox_last_import(db, &imported_ms));
    *out = log.state != LOG_ASKING && !is_behind && time_to_ms(now) - imported_ms > GIVEN_BACK_MS;
    return GZ_OK;
}

/* A suit is accepted automatically if the court has not decided on it by 17:00 on the last day of
 * its review period (LAW 最高人民法院关于人民法院登记立案若干问题的规定#8). */
enum gz_err staff_auto_register_overdue_suits(const struct court *c, struct db *db, struct time now)
{
    enum { LAST_HOUR_S = 17 * 3600 };
    const struct time rest = time_add_s(now, -LAST_HOUR_S);
    bool              knows = false;
    TRY(is_grace_period_after_restore_over(c, db, now, &knows));
    if (!knows) return GZ_OK;
    for (;;) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        const enum gz_err                        e =
            filing_row_find_past_review_deadline(db, date_to_days(date_in_beijing(rest)), &f);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        TRY(register_overdue_suit(db, &f, now));
    }
}
