#include "app/court/desk/manual_docket_entry.h"

#include <stdio.h>

#include "app/audit_note.h"
#include "app/court/filing/court_paper.h"
#include "app/court/filing_file_storage.h"
#include "app/court/desk/appeal_docket_entry.h"
#include "app/court/desk/hearing_attendance_entry.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/jurisdiction_docket_entry.h"
#include "app/court/filing_status.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
#include "app/court/party/defendant_appeal.h"
#include "app/court/party/case_with_defendants.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/pending_acceptance_notices.h"
#include "app/court/desk/decision_papers.h"
#include "app/court/desk/service_entry.h"
#include "app/court/desk/step_doubts.h"
#include "host/json_object_builder.h"

struct manual_entry_context {
    struct court_staff_context        *desk;
    const struct staff_action_request *request;
    struct filing_row                 *suit;
    struct buf                        *why;
    struct decoded_suit                decoded;
    const struct court_case_progress
                             *progress; /* the case's progress; borrowed from the loaded case */
    /* The suit's status, which receives the entry; borrowed from the loaded case. */
    json_t                   *status;
    json_t                   *typed_fields, *entry_fields;
    struct buf                text; /* holds the docket entry's text */
    struct docket_entry_draft entry;
    enum docket_entry_outcome result; /* the entry's "result" field, decoded */
    struct staged_files       staged;
    /* The uploaded PDF, as a file that the filer can download. */
    struct court_file         paper;
    /* A court decision's PDF, prepared for attaching to the decision's record on the chain. */
    struct court_record_attachment decision;
    struct decision_paper          read; /* what the PDF says */
    struct paper_reasons           reasons;
};
static void manual_entry_context_fini(struct manual_entry_context *e)
{
    decoded_suit_fini(&e->decoded);
    json_decref(e->typed_fields);
    json_decref(e->entry_fields);
    buf_fini(&e->text);
    staged_files_fini(&e->staged);
    decision_paper_fini(&e->read);
}

static bool is_user_a_judge(const struct court_staff_context *d)
{
    return account_role_allows(&d->user, ACT_DESK_RULE);
}

static bool manual_entry_has_code(const struct manual_entry_context *e, const char *code)
{
    return strcmp(e->entry.code, code) == 0;
}

/* Sets the paid amount of the status's fee. Called when `fee_paid` is entered or struck. */
static enum gz_err set_fee_paid(json_t *status, const char *amount)
{
    json_t *fee = json_object_get(status, "fee");
    return fee == NULL || json_object_set_new(fee, "paid", json_string(amount)) == 0 ? GZ_OK
                                                                                     : GZ_MEMORY;
}

/* --- striking a wrong entry from the docket --------------------------------------------------- */

/* Whether the user may strike out this docket entry. Changes of the suit's state, sent documents
 * and the filer's entries cannot be struck out. A repeated acceptance entry can, because it only
 * records a change of procedure. */
bool docket_user_may_strike_entry(const struct court_staff_context *d, const struct docket *docket,
                                  size_t entry_index)
{
    const struct docket_entry      *entry = &docket->stored_entries[entry_index];
    const struct docket_entry_form *form = docket_form_for_code(entry->code_name);
    bool                            was_accepted = false;
    if (entry->code == DOCKET_OPERATIVE) return is_user_a_judge(d);
    if (docket_code_from_name(entry->code_name) == DOCKET_PUBLISHED)
        return service_is_open_publication(docket, entry);
    if (entry->code == DOCKET_RULING_SERVED || entry->code == DOCKET_PUBLISHED) return true;
    /* A judge may strike out an online appeal, because a corrected date of service may show that it
     * was late. */
    if (entry->code == DOCKET_APPEAL && entry->actor == BY_PLATFORM) return is_user_a_judge(d);
    if (form == NULL || entry->actor == BY_PLATFORM || entry->actor == BY_FILER) return false;
    if (entry->code == DOCKET_CONCLUDED || entry->code == DOCKET_NOTICE) return false;
    if ((form->flags & FORM_JUDGE_ONLY) != 0 && !is_user_a_judge(d)) return false;
    for (size_t i = 0; i < entry_index; i++)
        was_accepted |= docket->stored_entries[i].code == DOCKET_ACCEPTED;
    return was_accepted || entry->code != DOCKET_ACCEPTED;
}

/* Without this entry, nothing would show that the decision was declared final too early. */
static bool is_last_sign_of_early_effect(const struct docket *d, const struct docket_entry *e)
{
    return docket_find_last_entry(d, DOCKET_BIT(EFFECTIVE), 0) != NULL &&
           (e->published_service == DOCKET_DECISION_SERVED ||
            e->published_service == DOCKET_FINAL_SERVED) &&
           service_awaits_correction(d, e);
}

static enum gz_err strike_docket_entry(struct manual_entry_context *e)
{
    const struct docket       *docket = &e->progress->docket;
    const size_t               at = (size_t)e->request->entry_id - 1;
    const struct docket_entry *wrong =
        at < docket->stored_entries_n ? &docket->stored_entries[at] : NULL;
    if (wrong == NULL)
        return refuse(e->why, GZ_MALFORMED, "请指定要撤销的流程记录序号，从 1 起 (--entry)");
    if (!staff_court_may_strike_entry(e->desk, e->suit, e->progress, wrong))
        return refuse(e->why, GZ_DENIED, "本院只能撤销二审的记录：其他记录请联系一审法院");
    if (!docket_user_may_strike_entry(e->desk, docket, at))
        return refuse(e->why, GZ_CONFLICT,
                      "无权撤销该记录：裁判、生效记录须由法官撤销；立案、结案、"
                      "已发出的通知和申请人提交的记录不能撤销");
    if (wrong->is_struck) return refuse(e->why, GZ_CONFLICT, "该记录已撤销");
    if (is_last_sign_of_early_effect(docket, wrong))
        return refuse(e->why, GZ_CONFLICT,
                      "生效日期是按该记录确认的：请先重新登记该当事人的送达，或由法官撤销生效记录");
    if (e->entry.text == NULL)
        return refuse(e->why, GZ_MALFORMED, "请填写理由，当事人可见 (--text)");
    if (docket_entry_has_code(wrong, DOCKET_BIT(FEE_PAID))) TRY(set_fee_paid(e->status, "0.00"));
    TRY(strike_service_of_jurisdiction_ruling(&e->decoded, e->suit, wrong, &e->entry));
    e->entry.extra_fields = e->entry_fields =
        docket_fields_to_cancel_entry(docket_entry_stored_json(e->status, wrong));
    if (e->entry_fields == NULL) return GZ_MEMORY;
    TRY(decision_papers_strike_dependents(&e->decoded, e->suit, wrong, &e->entry));
    return filing_status_apply_change(e->suit, e->status, &e->entry);
}

/* --- determining the date on which a court decision becomes final ----------------------------- */

static bool is_decision_being_published(const struct court_case_progress *c)
{
    for (int party = 1; party <= c->participants_n; party++)
        if (court_case_find_publication(c, party) != NULL ||
            service_find_publication(&c->docket, DOCKET_FINAL_SERVED, party) != NULL)
            return true;
    return false;
}

/* The program computes the day on which the decision becomes final, and the judge confirms it. The
 * judge may know more than the docket, such as that all parties have waived their appeals. He then
 * enters the day himself, with a reason. */
static enum gz_err fill_effective_date(struct manual_entry_context *e)
{
    const struct decision_finality force = court_case_decision_finality(e->progress);
    const bool                     is_computed = force.stage == FINALITY_COMPUTED;
    struct date                    on = force.effective_on;
    char                           day[DATE_TEXT_SIZE];
    if (force.stage == FINALITY_CONFIRMED)
        return refuse(e->why, GZ_CONFLICT, "生效已登记：如日期有误，请先撤销原记录");
    if (is_decision_being_published(e->progress))
        return refuse(e->why, GZ_CONFLICT,
                      "裁判文书的公告尚未期满或日期待更正，不能登记生效：已另行送达的，请先登记");
    TRY(require_late_appeals_decided(e->desk, e->suit->id, e->why));
    const struct bytes typed_day = json_member_bytes(e->typed_fields, "on");
    const bool         is_typed = typed_day.n > 0;
    if (is_typed && date_decode(typed_day, &on) != GZ_OK)
        return GZ_OK; /* the form parser, docket_form_parse_input, rejects the malformed date later
                       */
    const bool is_own = !is_computed || date_to_days(on) != date_to_days(force.effective_on);
    if (is_own && (!is_typed || e->entry.text == NULL))
        return refuse(
            e->why, GZ_CONFLICT,
            "按已登记的送达和上诉情况，无法得出该生效日期：请先补全登记，或写明日期和理由");
    json_t *known = json_pack("{s:s}", "on", date_encode(on, day));
    if (json_member_str(e->typed_fields, "until")[0] == 0 &&
        docket_entry_has_code(e->progress->decision, DOCKET_BIT(DECISION)))
        (void)json_object_set_new(
            known, "until",
            json_of_date_unless_unset(court_case_payment_deadline(e->progress, on)));
    return json_object_update_new(e->typed_fields, known) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- entering a procedural step by hand ------------------------------------------------------- */

static bool is_decision_code(const char *code)
{
    return strcmp(code, "decision") == 0 || strcmp(code, "dismissed") == 0 ||
           strcmp(code, "correcting_ruling") == 0;
}

static bool is_jurisdiction_ruling(const struct manual_entry_context *e)
{
    return manual_entry_has_code(e, "jurisdiction_decided") ||
           manual_entry_has_code(e, "jurisdiction_final");
}

static const char *decision_type_label(const struct manual_entry_context *e)
{
    if (!is_decision_code(e->entry.code)) return NULL;
    if (manual_entry_has_code(e, "dismissed")) return "裁定书";
    return e->result == RESULT_JUDGMENT    ? "判决书"
           : e->result == RESULT_MEDIATION ? "调解书"
                                           : "裁定书";
}

static enum gz_err attach_pdf_to_entry(struct manual_entry_context *e)
{
    const struct court *c = e->desk->court;
    const char         *kind = decision_type_label(e),
               *label = docket_code_label(docket_code_from_name(e->entry.code));
    char name[128];
    if (e->request->pdf.n == 0) return GZ_OK;
    if (is_jurisdiction_ruling(e))
        return court_document_link_to_filing(c, e->desk->db, e->suit, e->paper, "ruling",
                                             "民事裁定书.pdf", &e->entry.files);
    (void)snprintf(name, sizeof name, "%s%s.pdf", kind != NULL ? "民事" : "",
                   kind != NULL    ? kind
                   : label[0] != 0 ? label
                                   : "法院文书");
    const struct court_decision decision = {.kind = kind,
                                            .filing_json = e->decoded.filing.stored,
                                            .status = e->status,
                                            .when = e->entry.when,
                                            .attachment = e->decision};
    if (kind != NULL) TRY(court_decision_put_on_chain(c, e->desk->db, e->suit, &decision));
    if (manual_entry_has_code(e, "correcting_ruling"))
        return court_document_link_to_filing(c, e->desk->db, e->suit, e->paper, "ruling",
                                             "补正裁定书.pdf", &e->entry.files);
    return court_document_link_to_filing(c, e->desk->db, e->suit, e->paper,
                                         kind != NULL ? "judgment" : "other", name,
                                         &e->entry.files);
}

static enum gz_err add_reading_of_appeal(const struct manual_entry_context *e, json_t *members)
{
    json_member_set(members, RESULT_REASON_KEY, bytes_str(e->reasons.for_result));
    return court_paper_describe_appeal(&e->read, members);
}

/* Handles a manual docket entry that repeats an existing one. It is refused as a duplicate unless
 * it supplies a missing PDF, such as that of a judgment which the case system reported without its
 * document. The PDF is then added in a separate entry. */
static enum gz_err attach_pdf_to_existing_entry_or_refuse(struct manual_entry_context *e,
                                                          const json_t                *known)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(e->paper.sm3.b), hex);
    if (e->request->pdf.n == 0 || json_object_get(known, "files") != NULL ||
        memmem(e->suit->status.p, e->suit->status.n, hex, strlen(hex)) != NULL)
        return refuse(e->why, GZ_CONFLICT, "该节点已登记：如登记有误，请先撤销原记录");
    TRY(attach_pdf_to_entry(e));
    const struct docket_entry stated = docket_entry_decode(known);
    const bool                is_of_appeal = stated.code == DOCKET_APPEAL_DECISION;
    DEFER(json_unref) json_t *members = JSON_OBJECT_OF(
        PUT_IF(is_of_appeal || stated.code == DOCKET_CORRECTING_RULING, "paper_of",
               JSON_OBJECT_OF(PUT("code", e->entry.code), PUT("at", stated.recorded_at))));
    if (is_of_appeal) TRY(add_reading_of_appeal(e, members));
    e->entry.extra_fields = members;
    e->entry.code = "notice";
    e->entry.when = NULL;
    return filing_status_apply_change(e->suit, e->status, &e->entry);
}

/* Refuses a second final decision in the same instance. An appeal decision without a result may
 * have been a remand. */
static enum gz_err check_no_second_decision(const struct manual_entry_context *e)
{
    const bool has_result = case_decisions_is_appeal_result(e->progress->appeal_result);
    if (manual_entry_has_code(e, "appeal_decision") && has_result)
        return refuse(e->why, GZ_CONFLICT, "二审结果已登记：如登记有误，请先撤销原记录");
    if (decision_type_label(e) == NULL || e->result == RESULT_RULING ||
        manual_entry_has_code(e, "correcting_ruling"))
        return GZ_OK;
    const struct docket_entry *appeal =
        court_case_find_entry_since_decision(e->progress, DOCKET_BIT(APPEAL_DECISION), 0);
    if (e->progress->decision == NULL ||
        (appeal != NULL && (!has_result || appeal->result_name[0] == 0)))
        return GZ_OK;
    return refuse(e->why, GZ_CONFLICT, "本案已有裁判：如登记有误，请先撤销原记录");
}

/* Asks for a reason if a judge decides another judge's case, or gives judgment before the hearing,
 * because he has probably opened the wrong case. */
static enum gz_err require_reason_for_irregular_decision(const struct manual_entry_context *e)
{
    const struct date hearing = court_case_hearing_date(e->progress);
    if (decision_type_label(e) == NULL || manual_entry_has_code(e, "correcting_ruling") ||
        json_object_get(e->entry_fields, "reason") != NULL)
        return GZ_OK;
    if (case_is_assigned_to_other_judge(e->desk, &e->progress->docket))
        TRY(buf_add_str(e->why, "本案由其他法官承办"));
    else if (e->result == RESULT_JUDGMENT && hearing.year != 0 &&
             date_to_days(hearing) > date_to_days(date_in_beijing(e->desk->now)))
        TRY(buf_addf(e->why, "本案定于%d月%d日开庭，尚未开庭", hearing.month, hearing.day));
    else return GZ_OK;
    return refuse(e->why, GZ_CONFLICT, "：请核对案件；确需登记的，请填写“代为或提前裁判的理由”");
}

static enum gz_err require_confirmation_of_doubted_step(const struct manual_entry_context *e)
{
    enum { DAY_LENGTH = sizeof "2027-03-05" - 1, HOUR_LENGTH = sizeof "09:30" - 1 };
    struct typed_step step = {docket_code_from_name(e->entry.code),
                              .judge = json_member_bytes(e->entry_fields, "judge")};
    if (step.code != DOCKET_ASSIGNED && step.code != DOCKET_HEARING) return GZ_OK;
    if (json_member_bool(e->typed_fields, "confirm")) return GZ_OK;
    const struct bytes when = bytes_str(e->entry.when);
    TRY(date_decode(bytes_slice(when, 0, DAY_LENGTH), &step.on));
    step.hour = bytes_slice(when, DAY_LENGTH + 1, DAY_LENGTH + 1 + HOUR_LENGTH);
    return step_doubts_check(&e->decoded, &step, e->why);
}

/* Moves the suit to the state `concluded`. Like every change of state, this gets a docket entry
 * whose code is the new state. */
static enum gz_err set_suit_state_to_concluded(struct manual_entry_context *e)
{
    if (court_filing_state_transition(&e->suit->state, e->entry.by, COURT_CONCLUDED) != GZ_OK)
        return GZ_OK;
    if (manual_entry_has_code(e, "concluded")) return GZ_OK;
    DEFER(json_unref) json_t *more = json_pack("{s:b}", DOCKET_ENTERED, 1);
    return filing_status_apply_change(
        e->suit, e->status,
        &(struct docket_entry_draft){.by = e->entry.by,
                                     .code = court_filing_state_name(e->suit->state),
                                     .at = e->entry.at,
                                     .when = e->entry.when,
                                     .extra_fields = more});
}

static enum gz_err update_suit_state_and_fee_from_entry(struct manual_entry_context *e)
{
    struct db *db = e->desk->db;
    if (manual_entry_has_code(e, "effective") || manual_entry_has_code(e, "concluded"))
        TRY(set_suit_state_to_concluded(e));
    if (manual_entry_has_code(e, "dismissed")) TRY(acceptance_notice_clear_due(db, e->suit->id));
    if (manual_entry_has_code(e, "fee_paid"))
        TRY(set_fee_paid(e->status, json_member_str(json_object_get(e->status, "fee"), "amount")));
    /* If a judge makes the entry, pending requests for that step, such as a withdrawal, are marked
     * as granted. A clerk's entry grants nothing. */
    if (is_user_a_judge(e->desk))
        TRY(suit_accept_requests_fulfilled_by_entry(e->desk->court, db, e->suit, &e->entry));
    TRY(attach_pdf_to_entry(e));
    return filing_status_apply_change(e->suit, e->status, &e->entry);
}

static enum gz_err check_entry_form_is_allowed(const struct manual_entry_context *e,
                                               const struct docket_entry_form    *form)
{
    if (form == NULL)
        return refuse(e->why, GZ_MALFORMED,
                      "该节点不存在或不能在此登记：可登记的节点见 court case 的 forms");
    if ((form->flags & FORM_JUDGE_ONLY) != 0 && !is_user_a_judge(e->desk))
        return refuse(e->why, GZ_DENIED, "该节点须由法官登记");
    const char *obstacle = docket_form_blocking_reason(form, e->progress);
    if (obstacle != NULL) return refuse(e->why, GZ_CONFLICT, obstacle);
    if ((form->flags & FORM_NEEDS_PDF) != 0 && e->request->pdf.n == 0)
        return refuse(e->why, GZ_MALFORMED, "请附文书，须为 20 MB 以内的 PDF (--file FILE.pdf)");
    return GZ_OK;
}

/* Sets *out to the existing docket entry that the new entry would duplicate, or NULL. A party's
 * domicile may be entered again if he has since given an address outside mainland China. */
static enum gz_err find_duplicate_of_manual_entry(const struct manual_entry_context *e,
                                                  const struct docket_entry        **out)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    const bool may_repeat = manual_entry_has_code(e, "notice") ||
                            manual_entry_has_code(e, "finding") ||
                            (manual_entry_has_code(e, "fee_paid") && e->progress->is_fee_unpaid) ||
                            manual_entry_has_code(e, "heard") || is_jurisdiction_ruling(e);
    DEFER(json_unref) json_t *files = json_pack("[{s:o}]", "sm3", json_of_hash(e->paper.sm3));
    struct docket_entry_draft with_paper = e->entry;
    if (e->request->pdf.n > 0) with_paper.files = files;
    *out = may_repeat ? NULL : docket_find_duplicate_entry(&e->progress->docket, &with_paper);
    if (*out == NULL || (*out)->code != DOCKET_DOMICILE) return GZ_OK;
    TRY(case_with_defendants_load(&c, e->desk, e->suit->id));
    if (reason_to_check_domicile(&c.decoded, (*out)->party) != NULL) *out = NULL;
    return GZ_OK;
}

/* A correcting ruling may be entered as a plain 裁定. */
static void recognise_correcting_ruling(struct manual_entry_context *e)
{
    const bool says_so =
        e->entry.text != NULL && bytes_starts(bytes_str(e->entry.text), BYTES_LIT("补正"));
    if (e->result != RESULT_RULING || e->progress->decision == NULL) return;
    if (!says_so && !court_paper_is_correction(&e->read.heading)) return;
    e->entry.code = docket_code_name(DOCKET_CORRECTING_RULING);
    (void)json_object_del(e->entry_fields, "result");
}

/* The paper is the uploaded one, or else the one that the decision already has. */
static enum gz_err hold_result_against_paper(struct manual_entry_context *e)
{
    const struct docket_entry *known =
        court_case_find_entry_since_decision(e->progress, DOCKET_BIT(APPEAL_DECISION), 0);
    enum docket_entry_outcome says;
    TRY(decision_paper_appeal_result(&e->read, &says));
    if (manual_entry_has_code(e, "appeal_withdrawn"))
        return appeal_paper_check_withdrawal(says, e->why);
    if (known != NULL) says = appeal_paper_prefer(says, known->paper_says);
    /* A reason that answers nothing must not excuse a paper that comes later. */
    if (!appeal_paper_contradicts(says, e->result)) e->reasons.for_result[0] = 0;
    TRY(add_reading_of_appeal(e, e->entry_fields));
    return appeal_paper_check(says, e->result, bytes_str(e->reasons.for_result), e->why);
}

static enum gz_err validate_and_add_manual_entry(struct manual_entry_context *e)
{
    const struct docket_entry_form       *form = docket_form_for_code(e->entry.code);
    const struct docket_form_case_context c = {e->progress, e->decoded.filing.participants_json,
                                               date_in_beijing(e->desk->now)};
    TRY(check_entry_form_is_allowed(e, form));
    if (manual_entry_has_code(e, "effective")) TRY(fill_effective_date(e));
    TRY(docket_form_parse_input(form, &c, e->typed_fields, &e->entry_fields, e->why));
    TRY(json_put(e->entry_fields, DOCKET_ENTERED, json_true()));
    e->entry.extra_fields = e->entry_fields;
    e->result = docket_outcome_from_name(json_member_str(e->entry_fields, "result"));
    e->entry.when = json_member_str(e->entry_fields, "when");
    TRY(jurisdiction_entry_validate_and_fill(&e->decoded, &e->entry, e->entry_fields, e->why));
    recognise_correcting_ruling(e);
    if (manual_entry_has_code(e, "appeal_decision") || manual_entry_has_code(e, "appeal_withdrawn"))
        TRY(hold_result_against_paper(e));
    TRY(appeal_docket_entry_add_details(&e->decoded, &e->entry, e->entry_fields, e->why));
    TRY(decision_papers_name_served(e->progress, &e->entry, e->entry_fields, e->why));
    if (!manual_entry_has_code(e, "heard"))
        TRY(service_entry_complete_typed(&e->progress->docket, &e->entry, e->entry_fields, e->why));
    TRY(hearing_attendance_validate_and_fill(e->progress, &e->entry, e->entry_fields, e->why));
    const struct docket_entry *known;
    TRY(find_duplicate_of_manual_entry(e, &known));
    if (known != NULL)
        return attach_pdf_to_existing_entry_or_refuse(e,
                                                      docket_entry_stored_json(e->status, known));
    TRY(check_no_second_decision(e));
    TRY(require_reason_for_irregular_decision(e));
    TRY(require_confirmation_of_doubted_step(e));
    return update_suit_state_and_fee_from_entry(e);
}

/* --- reading the request with which a user adds a docket entry by hand ------------------------ */

/* Reads the remark and the reasons that the user typed, and masks the parties' names, because a
 * filing's status must not name anybody. */
static enum gz_err read_and_mask_remark(struct manual_entry_context *e)
{
    if (e->request->text.n > DESK_TEXT_MAX) return refuse(e->why, GZ_MALFORMED, "说明过长");
    (void)json_object_del(e->typed_fields, "text");
    if (text_says_something(e->request->text)) TRY(buf_add(&e->text, e->request->text));
    if (e->read.needs_reason)
        TRY(court_paper_append_reason(PAPER_REASON_LABEL, e->reasons.for_paper, &e->text));
    if (e->reasons.for_result[0] != 0)
        TRY(court_paper_append_reason(RESULT_REASON_LABEL, e->reasons.for_result, &e->text));
    if (e->text.n == 0) return GZ_OK;
    TRY(merged_filing_mask_parties(e->desk, e->suit, e->decoded.filing.stored, &e->text));
    TRY(buf_add_byte(&e->text, 0));
    e->entry.text = (const char *)e->text.p;
    return json_put(e->typed_fields, "text", json_string(e->entry.text));
}

/* Masks the parties' names in a free-text field that staff have typed, such as a hearing's location
 * or a reason. */
static enum gz_err mask_party_names_in_field(const struct manual_entry_context *e, const char *name)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_add(&text, json_member_bytes(e->typed_fields, name)));
    if (text.n == 0) return GZ_OK;
    TRY(merged_filing_mask_parties(e->desk, e->suit, e->decoded.filing.stored, &text));
    return json_put(e->typed_fields, name, json_stringn((const char *)text.p, text.n));
}

static const char *typed_code(const struct manual_entry_context *e)
{
    return json_member_str(e->request->docket_fields, "code");
}

static enum gz_err find_suit_for_manual_entry(const struct manual_entry_context *e,
                                              struct filing_row                 *out)
{
    const enum docket_entry_code code = docket_code_from_name(typed_code(e));
    audit_note_set_item_description(docket_code_label(code));
    return staff_find_filing_for_docket_entry(e->desk, e->request->reference, code, out, e->why);
}

static enum gz_err load_suit_for_manual_entry(struct manual_entry_context *e)
{
    const struct staff_action_request *o = e->request;
    TRY(find_suit_for_manual_entry(e, e->suit));
    if (e->suit->parent_filing_id != 0)
        return refuse(e->why, GZ_CONFLICT, "该申请属于另一案件：请在原案中办理");
    if (o->version != 0 && !filing_has_no_major_change_since(e->suit, o->version))
        return refuse(e->why, GZ_CONFLICT, "本案在打开后已有变更：请查看最新情况后再登记");
    TRY(decoded_suit_init(&e->decoded, e->desk, e->suit));
    e->status = e->decoded.status.stored;
    e->progress = &e->decoded.status.progress;
    e->typed_fields =
        json_is_object(o->docket_fields) ? json_deep_copy(o->docket_fields) : json_object();
    if (e->typed_fields == NULL) return GZ_CORRUPT;
    e->entry = (struct docket_entry_draft){.by = is_user_a_judge(e->desk) ? BY_JUDGE : BY_CLERK,
                                           .code = typed_code(e),
                                           .at = e->desk->now};
    TRY(mask_party_names_in_field(e, "room"));
    TRY(mask_party_names_in_field(e, "reason"));
    TRY(mask_party_names_in_field(e, RESULT_REASON_KEY));
    TRY(paper_reasons_decode(e->typed_fields, &e->reasons, e->why));
    return read_and_mask_remark(e);
}

/* Checks and stores the uploaded PDF before the transaction begins. */
static enum gz_err stage_uploaded_pdf(struct manual_entry_context *e)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const struct court_staff_context        *d = e->desk;
    const struct staff_action_request       *o = e->request;
    if (o->pdf.n == 0) return GZ_OK;
    TRY(find_suit_for_manual_entry(e, &suit));
    TRY(paper_reasons_decode(o->docket_fields, &e->reasons, e->why));
    const struct expected_paper step = court_paper_step_of_form(o->docket_fields, &e->reasons);
    TRY(court_paper_read(o->pdf, &e->read, e->why));
    TRY(court_paper_check(d, &suit, step, &e->read, e->why));
    e->paper = court_file_from_content(o->pdf);
    e->decision = court_attachment_of_decision(o->pdf);
    TRY(court_document_stage_file(d->court, d->db, &suit, &e->staged, &e->paper));
    if (!is_decision_code(docket_code_name(step.code))) return GZ_OK;
    return court_attachment_encrypt_and_store(d->court, d->db, &suit, &e->staged, &e->decision);
}

static enum gz_err add_or_strike_manual_entry(struct manual_entry_context *e)
{
    struct court_staff_context *d = e->desk;
    TRY(load_suit_for_manual_entry(e));
    TRY(manual_entry_has_code(e, "struck") ? strike_docket_entry(e)
                                           : validate_and_add_manual_entry(e));
    TRY(filing_row_update(d->db, e->suit));
    TRY(staff_action_write_to_audit_log(d, e->suit, e->entry.code, (struct bytes){0}));
    if (manual_entry_has_code(e, "decision") && e->result == RESULT_JUDGMENT)
        TRY(findings_enter_in_docket(d, e->suit));
    TRY(recheck_appeals_after_docket_entry(d, docket_code_from_name(e->entry.code), e->suit));
    return status_webhook_enqueue_for_filing(d->db, e->suit, d->now);
}

enum gz_err manual_docket_entry_add_in_transaction(struct court_staff_context        *d,
                                                   const struct staff_action_request *o,
                                                   struct filing_row *out, struct buf *why)
{
    DEFER(manual_entry_context_fini) struct manual_entry_context e = {
        .desk = d, .request = o, .suit = out, .why = why};
    assert(o->pdf.n == 0);
    return add_or_strike_manual_entry(&e);
}

enum gz_err manual_docket_entry_add_with_hook(struct court_staff_context        *d,
                                              const struct staff_action_request *o,
                                              struct docket_entry_hook hook, struct filing_row *out,
                                              struct buf *why)
{
    DEFER(manual_entry_context_fini) struct manual_entry_context e = {
        .desk = d, .request = o, .suit = out, .why = why};
    TRY(stage_uploaded_pdf(&e));
    DB_BEGIN(d->db);
    TRY(add_or_strike_manual_entry(&e));
    if (hook.run != NULL) TRY(hook.run(hook.ctx, out));
    TRY(staged_files_commit(&e.staged, d->db));
    if (o->pdf.n > 0) d->court->recorded(d->court->ctx);
    return GZ_OK;
}

enum gz_err manual_docket_entry_add(struct court_staff_context        *d,
                                    const struct staff_action_request *o, struct filing_row *out,
                                    struct buf *why)
{
    return manual_docket_entry_add_with_hook(d, o, (struct docket_entry_hook){0}, out, why);
}
