#include "app/court/party/defendant_case_actions.h"

#include <stdio.h>

#include "app/court/court_chain_records.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_appeal.h"
#include "app/court/party/defendant_document_draft.h"
#include "app/court/party/defendant_action_request_parser.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/defendant_document_forwarding.h"
#include "app/court/party/settlement_reply_check.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/court/records/certificate_submitted_by_defendant.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_event.h"
#include "store/court/defendant_case_data.h"

enum { EXHIBIT_NAME_SIZE = 16 };

/* The parts of a defendant's new document that are prepared before the database transaction. */
struct prepared_defendant_document {
    struct submitted_document      paper;
    struct buf                     printed, signed_receipt;
    /* If the file is a certificate of a loan record: that record's entry, encrypted for storing. */
    struct buf                     encrypted_entry;
    struct court_file              file; /* the uploaded file, or the generated PDF */
    struct court_record_attachment receipt, exhibit;
    char                           exhibit_name[EXHIBIT_NAME_SIZE];
};

struct defendant_action_context {
    const struct court_staff_context      *desk;
    const struct defendant_action_request *request;
    struct buf                            *why;
    struct parsed_defendant_event          parsed;
    /* The case that the action concerns: either the one that the caller has already loaded, or the
     * copy that this struct loads into its member `owned_case`. */
    const struct case_with_defendants     *party_case;
    struct case_with_defendants            owned_case;
    /* The defendant whom the action concerns. This in-memory copy gets his new state, but not any
     * newly submitted document. */
    struct case_defendant                 *defendant;
    /* A copy of the defendant for a dry run before the transaction */
    struct case_defendant                  trial_copy;
    const struct party_agent              *agent;
    struct court_filer                     parties;
    struct staged_files                    staged;
    struct defendant_event_side_effects    effects;
    struct prepared_defendant_document     new_document;
    struct forwarded_files                 forwarded;
    /* The PDF of the judge's ruling on a request, or empty */
    struct court_file                      ruling;
    int64_t                                number; /* the new document's number */
    /* The same action was already performed, so nothing changes */
    bool                                   is_repeat;
};

static void defendant_action_context_fini(struct defendant_action_context *a)
{
    parsed_defendant_event_fini(&a->parsed);
    case_with_defendants_fini(&a->owned_case);
    court_filer_fini(&a->parties);
    staged_files_fini(&a->staged);
    wiped_buf_fini(&a->new_document.printed);
    buf_fini(&a->new_document.signed_receipt);
    buf_fini(&a->new_document.encrypted_entry);
    forwarded_files_fini(&a->forwarded);
}

static bool has_uploaded_document(const struct defendant_action_context *a)
{
    return a->parsed.paper.is_hard_copy || a->parsed.event.kind == PARTY_SUBMIT_EVIDENCE;
}

static bool is_settlement_reply(const struct defendant_action_context *a)
{
    return a->parsed.event.kind == PARTY_SETTLEMENT;
}

static bool is_appeal_action(const struct defendant_action_context *a)
{
    return a->parsed.event.kind == PARTY_APPEAL;
}

static bool is_judges_decision_on_request_or_appeal(const struct defendant_action_context *a)
{
    return a->parsed.event.kind == PARTY_DECIDE || a->parsed.event.kind == PARTY_ADMIT;
}

static bool is_by_general_agent(const struct defendant_action_context *a)
{
    return a->agent != NULL && a->agent->powers != AGENT_SPECIAL;
}

/* Whether an answer to the complaint counts as new although its text repeats the defendant's last
 * answer. It does if the suit has changed since, or if the submitter's power to admit claims
 * differs. (`change_number` is a timestamp in milliseconds.) */
static bool repeated_answer_counts_as_new(const struct defendant_action_context *a,
                                          const struct submitted_document       *last)
{
    return last->machine_state.kind == PARTY_PAPER_ANSWER && !last->is_hard_copy &&
           (last->is_by_general_agent != is_by_general_agent(a) ||
            time_to_ms(last->received_at) < (int64_t)a->party_case->suit.change_number);
}

/* Detects a retry: a phone that has lost the response sends the same document again. */
static bool is_retry_of_last_document(const struct defendant_action_context *a)
{
    const struct submitted_document *last =
        defendant_document_by_number(a->defendant, a->defendant->machine.last_document_no);
    return last != NULL &&
           (!last->machine_state.is_sent || is_settlement_reply(a) || is_appeal_action(a)) &&
           last->is_hard_copy == a->parsed.paper.is_hard_copy &&
           json_equal(last->content.json, a->parsed.content) &&
           !repeated_answer_counts_as_new(a, last) && last->deposit_id == a->request->deposit_id &&
           (!last->is_hard_copy ||
            date_to_days(last->machine_state.received_on) == date_to_days(a->parsed.event.day)) &&
           (!has_uploaded_document(a) || hash_eq(last->machine_state.sm3, a->parsed.event.sm3));
}

/* Whether the document was already forwarded, by another clerk or by a double click. */
static bool is_document_already_forwarded(const struct defendant_action_context *a)
{
    const struct submitted_document *p =
        defendant_document_by_number(a->defendant, a->parsed.event.document_number);
    return a->parsed.event.kind == PARTY_FORWARD && p != NULL && p->machine_state.is_sent;
}

static enum gz_err check_agent_powers(struct defendant_action_context *a)
{
    const enum defendant_event_kind kind = a->parsed.event.kind;
    a->agent = party_agent_find(a->defendant, a->request->agent_id);
    if (a->request->agent_id == 0) return GZ_OK;
    if (a->agent == NULL || !party_agent_may_act(a->agent, a->party_case->decoded.today))
        return refuse(a->why, GZ_DENIED, "委托已解除或已到期，不能再代为办理");
    if (a->agent->powers == AGENT_SPECIAL) return GZ_OK;
    if (kind == PARTY_SETTLEMENT) /* LAW 民事诉讼法#62: settling needs special authority */
        return refuse(a->why, GZ_DENIED, "对调解方案表态须有特别授权：请由被告本人办理");
    if (kind == PARTY_APPEAL)
        return refuse(a->why, GZ_DENIED, "提起上诉须有特别授权：请由被告本人办理");
    if (kind != PARTY_PROPOSE && kind != PARTY_WITHDRAW_DOCUMENT) return GZ_OK;
    return refuse(a->why, GZ_DENIED, "提出调解方案、撤回材料须有特别授权：请由被告本人办理");
}

/* Checks a defendant's new document: the plaintiff's evidence that it cites must exist, its date of
 * receipt must be valid, and it must fit his upload limits. Withdrawn documents count towards the
 * limits, because the court keeps them. */
static enum gz_err check_cited_exhibit_and_upload_limits(struct defendant_action_context *a)
{
    const struct case_defendant *d = a->defendant;
    struct defendant_event      *e = &a->parsed.event;
    if (e->disputed_item != 0 &&
        filing_content_evidence_item(&a->party_case->decoded.filing, e->disputed_item) == NULL)
        return refuse(a->why, GZ_MISSING, "原告没有该序号的证据：请核对证据清单");
    /* The state machine rejects a cited evidence number above evidence_items_n. The item was
     * already found above, so set the limit to its number. The count of items could be lower, since
     * numbers may have gaps. */
    e->evidence_items_n = e->disputed_item;
    if (!a->parsed.paper.is_hard_copy)
        return d->machine.last_document_no < PARTY_PAPERS_MAX &&
                       d->files_size + a->new_document.file.content.n <= PARTY_FILES_MAX
                   ? GZ_OK
                   : refuse(a->why, GZ_LIMIT,
                            "网上提交的材料合计不能超过 500 份、200 MB：其余材料请交到法院窗口");
    const struct date filed_on = date_in_beijing(court_time_of_ms(a->party_case->suit.received_ms));
    const int64_t     day = date_to_days(e->day);
    if (!d->is_served || day >= date_to_days(filed_on) ||
        day >= date_to_days(d->service_status.served_on))
        return GZ_OK;
    return refuse(a->why, GZ_MALFORMED, "“收到日期”早于起诉日期：请核对");
}

static enum gz_err find_requested_defendant(const struct case_with_defendants     *c,
                                            const struct defendant_action_request *o,
                                            struct case_defendant **out, struct buf *why)
{
    *out = case_defendant_at_position(c, o->party_position);
    if (c->decoded.status.case_number[0] == 0)
        return refuse(why, GZ_CONFLICT, "尚未立案：取得案号后方可办理");
    return *out != NULL ? GZ_OK : refuse(why, GZ_MISSING, "本案没有该被告");
}

/* Checks that the defendant may appeal, and notes which decision he appeals against and by when he
 * must do so. The deadline is not applied if the docket already has his appeal. */
static enum gz_err check_appeal_is_allowed(struct defendant_action_context *a)
{
    const struct court_case_progress *progress = &a->party_case->decoded.status.progress;
    const struct appeal_right         right = appeal_right_of(progress, a->request->party_position);
    struct parsed_defendant_event    *t = &a->parsed;
    if (right.obstacle != NULL) return refuse(a->why, GZ_CONFLICT, right.obstacle);
    if (t->paper.is_hard_copy &&
        days_since_1970_or_zero(t->event.day) <
            days_since_1970_or_zero(docket_entry_event_date(right.decision)))
        return refuse(a->why, GZ_MALFORMED, "“收到日期”早于所上诉的裁判的日期：请核对");
    TRY(json_put(t->content, "against", json_string(appeal_target_name(right.target))));
    t->paper.content = submitted_document_content_decode(t->content);
    const bool has_appealed =
        defendant_appeal_docket_entries(a->party_case, a->request->party_position, &right).appeal !=
        NULL;
    t->event.appeal_by = has_appealed ? (struct date){0} : right.last_day;
    const struct submitted_document *last = defendant_appeal_newest_document(a->defendant, &right);
    a->is_repeat = last != NULL && (has_appealed || !last->machine_state.is_sent) &&
                   is_retry_of_last_document(a);
    const char *obstacle = defendant_appeal_refusal_reason(
        a->party_case, a->defendant, t->paper.is_hard_copy ? FORM_BY_STAFF : FORM_BY_PARTY);
    return a->is_repeat || obstacle == NULL ? GZ_OK : refuse(a->why, GZ_CONFLICT, obstacle);
}

/* Checks that the judge is admitting or refusing the defendant's newest appeal against the current
 * decision. No other document can be admitted as an appeal. */
static enum gz_err check_appeal_awaits_judge(const struct defendant_action_context *a)
{
    const struct appeal_right right =
        appeal_right_of(&a->party_case->decoded.status.progress, a->request->party_position);
    const struct submitted_document *p = defendant_appeal_newest_document(a->defendant, &right);
    if (p != NULL && p->machine_state.number == a->parsed.event.document_number &&
        !p->machine_state.is_sent)
        return GZ_OK;
    return refuse(a->why, GZ_CONFLICT, "该材料不是待决定的上诉状：请刷新页面");
}

static enum gz_err check_action_allowed_in_case(struct defendant_action_context *a)
{
    if (is_appeal_action(a)) return check_appeal_is_allowed(a);
    if (a->parsed.event.kind == PARTY_ADMIT) return check_appeal_awaits_judge(a);
    if (is_settlement_reply(a))
        TRY(settlement_reply_check(a->party_case, a->defendant, &a->parsed.paper.content,
                                   a->parsed.event.day, a->why));
    a->is_repeat =
        a->parsed.content != NULL ? is_retry_of_last_document(a) : is_document_already_forwarded(a);
    return GZ_OK;
}

/* Checks that the action is allowed, and applies its event to the defendant's state in memory.
 * Nothing is stored. */
static enum gz_err check_action_and_update_defendant_state(struct defendant_action_context *a)
{
    TRY(check_agent_powers(a));
    TRY(check_action_allowed_in_case(a));
    if (!a->is_repeat && a->parsed.content != NULL) TRY(check_cited_exhibit_and_upload_limits(a));
    const struct defendant_event         *e = &a->parsed.event;
    const enum online_litigation_consent *consent = &a->defendant->machine.online_consents[e->step],
                                         consent_before = *consent;
    if (!a->is_repeat)
        TRY(defendant_apply_event_or_explain_refusal(&a->defendant->machine, e, &a->effects,
                                                     a->why));
    if (e->kind == PARTY_AGREE || e->kind == PARTY_DECLINE)
        a->is_repeat = *consent == consent_before;
    if (a->parsed.content != NULL) a->number = a->defendant->machine.last_document_no;
    return GZ_OK;
}

/* Tries the action on a copy of the defendant, so that the loaded case stays unchanged and can be
 * reused to try other actions. */
static enum gz_err try_action_on_copy_of_defendant(struct defendant_action_context *a)
{
    if (a->party_case == NULL) {
        TRY(case_with_defendants_load(&a->owned_case, a->desk, a->request->suit_id));
        a->party_case = &a->owned_case;
    }
    TRY(find_requested_defendant(a->party_case, a->request, &a->defendant, a->why));
    a->trial_copy = *a->defendant;
    a->defendant = &a->trial_copy;
    return check_action_and_update_defendant_state(a);
}

static enum gz_err generate_new_document_pdf(struct defendant_action_context *a)
{
    TRY(try_action_on_copy_of_defendant(a));
    const struct defence_submitter by = {.agent = a->agent == NULL ? NULL : a->agent->name,
                                         .has_special_powers =
                                             a->agent != NULL && a->agent->powers == AGENT_SPECIAL,
                                         .signed_in_with_code = a->request->used_access_code,
                                         .at = a->desk->now};
    const enum gz_err              e = defendant_document_generate_pdf(
        a->party_case, a->defendant, &a->parsed.paper, &by, &a->new_document.printed);
    return e != GZ_MISSING
               ? e
               : refuse(a->why, GZ_IO, "法院的系统缺少字体，无法生成文书，材料未提交：请联系法院");
}

static enum gz_err sign_receipt(struct defendant_action_context *a)
{
    const struct filing_row   *suit = &a->party_case->suit;
    struct submitted_document *p = &a->new_document.paper;
    char                       reference[FILING_RECEIPT_WORD_MAX];
    uuid_v7(a->desk->now, p->receipt_id);
    (void)snprintf(reference, sizeof reference, "%s/%d", suit->reference,
                   a->request->party_position);
    const struct filing_receipt receipt = {.court_code = bytes_str(suit->court),
                                           .filer = BYTES_LIT("party"),
                                           .reference = bytes_str(reference),
                                           .filing_sm3 = a->new_document.file.sm3,
                                           .received_at = p->received_at,
                                           .evidence_number = bytes_str(p->receipt_id)};
    return court_receipt_sign(a->desk->court, receipt, &a->new_document.signed_receipt);
}

/* Stores the document's file and its receipt before the transaction. For an exhibit, also stores
 * the file for its record on the chain. */
static enum gz_err store_document_and_receipt_files(struct defendant_action_context *a)
{
    const struct court_staff_context   *d = a->desk;
    struct prepared_defendant_document *n = &a->new_document;
    n->paper = a->parsed.paper;
    n->paper.received_at = court_time_of_ms(time_to_ms(d->now));
    TRY(load_account_that_owns_defendant_files(d->court, d->db, &a->parties));
    TRY(court_file_stage_encrypted(d->court, d->db, &a->parties, &a->staged, &n->file));
    TRY(sign_receipt(a));
    n->receipt = court_attachment_of_receipt(buf_bytes(&n->signed_receipt));
    TRY(court_attachment_encrypt_and_store(d->court, d->db, &a->party_case->suit, &a->staged,
                                           &n->receipt));
    if (is_settlement_reply(a) || is_appeal_action(a))
        return stage_plaintiff_copy_of_new_document(a->party_case, &n->paper, n->file.content,
                                                    &a->staged, &a->forwarded);
    if (a->parsed.event.kind != PARTY_SUBMIT_EVIDENCE) return GZ_OK;
    uuid_v7(d->now, n->paper.exhibit_id);
    (void)snprintf(n->exhibit_name, sizeof n->exhibit_name, "exhibit.%s",
                   defendant_file_extension(n->file.content));
    n->exhibit = court_attachment_of_exhibit(n->exhibit_name, n->file.content);
    return court_attachment_encrypt_and_store(d->court, d->db, &a->party_case->suit, &a->staged,
                                              &n->exhibit);
}

static enum gz_err validate_uploaded_file(struct defendant_action_context *a)
{
    a->parsed.paper.is_certificate = a->parsed.event.kind == PARTY_SUBMIT_EVIDENCE &&
                                     defendant_file_is_certificate(a->request->file);
    /* A certificate is verified later, once the case is loaded. */
    if (a->parsed.paper.is_certificate) return GZ_OK;
    const enum gz_err e = defendant_file_validate(a->request->file, a->why);
    if (e == GZ_MALFORMED && a->request->deposit_id != 0)
        TRY(buf_add_str(a->why, "。留存的这一份不能提交，请改用您手里的原件"));
    return e;
}

/* Does the slow work on a new document before the transaction: checks or generates its file, and
 * signs its receipt. If the document is refused at this stage, nothing is stored. */
static enum gz_err prepare_submitted_document(struct defendant_action_context *a)
{
    if (!witness_clock_is_trusted(a->desk->court->records->clock))
        return refuse(a->why, GZ_BUSY, "法院的系统正在校对时间，暂时无法出具回执：请稍后重新提交");
    if (signer_is_down(a->desk->court->records->receipt_signer))
        return refuse(a->why, GZ_BUSY, "法院的设备出现故障，暂时无法出具回执：请稍后重新提交");
    if (!has_uploaded_document(a) && a->request->file.n > 0)
        return refuse(a->why, GZ_MALFORMED, "该材料不能附带文件：请将文件作为证据另行提交");
    TRY(has_uploaded_document(a) ? validate_uploaded_file(a) : generate_new_document_pdf(a));
    a->new_document.file = court_file_from_content(
        has_uploaded_document(a) ? a->request->file : buf_bytes(&a->new_document.printed));
    a->parsed.event.sm3 = a->new_document.file.sm3;
    TRY(try_action_on_copy_of_defendant(a));
    if (a->is_repeat) return GZ_OK;
    if (a->parsed.paper.is_certificate)
        TRY(defendant_certificate_verify_and_encrypt(&a->party_case->decoded, a->request->file,
                                                     &a->new_document.encrypted_entry, a->why));
    return store_document_and_receipt_files(a);
}

static enum gz_err prepare_files_to_forward(struct defendant_action_context *a)
{
    TRY(try_action_on_copy_of_defendant(a));
    if (a->is_repeat) return GZ_OK;
    return stage_plaintiff_copy_of_stored_document(
        a->party_case, defendant_document_by_number(a->defendant, a->parsed.event.document_number),
        &a->staged, &a->forwarded);
}

static enum gz_err prepare_ruling_files(struct defendant_action_context *a)
{
    if (a->parsed.event.kind == PARTY_ADMIT && a->parsed.event.is_granted)
        TRY(prepare_files_to_forward(a));
    if (a->request->file.n == 0) return GZ_OK;
    if (!bytes_starts(a->request->file, BYTES_LIT("%PDF-")) || a->request->file.n > PARTY_FILE_MAX)
        return refuse(a->why, GZ_MALFORMED, "所附文书须为 20 MB 以内的 PDF");
    TRY(try_action_on_copy_of_defendant(a));
    a->ruling = court_file_from_content(a->request->file);
    return court_document_stage_file(a->desk->court, a->desk->db, &a->party_case->suit, &a->staged,
                                     &a->ruling);
}

static enum gz_err store_submitted_document(const struct defendant_action_context *a)
{
    const struct court_staff_context         *d = a->desk;
    const struct defendant_litigation_status *step = &a->defendant->machine;
    const struct bytes                        receipt = buf_bytes(&a->new_document.signed_receipt);
    struct submitted_document                 p = a->new_document.paper;
    p.machine_state = step->documents[step->documents_n - 1];
    if (p.machine_state.is_sent) p.sent_at = p.received_at;
    p.submitted_by = p.is_hard_copy     ? d->user.person
                     : a->agent != NULL ? a->agent->name
                                        : a->defendant->name;
    TRY(court_file_add_to_filer_uploads(d->court, d->db, &a->parties, &a->new_document.file,
                                        &p.file));
    TRY(upload_link_to_filing(d->db, p.file.id, a->party_case->suit.id));
    TRY(court_receipt_put_on_chain(d->court, d->db, &a->party_case->suit, p.receipt_id,
                                   a->new_document.receipt));
    DEFER(json_unref) json_t *stored =
        json_pack("{s:O, s:b, s:b, s:s, s:s%, s:s, s:s}", "content", a->parsed.content,
                  "is_on_paper", p.is_hard_copy, "is_by_general_agent", is_by_general_agent(a),
                  "by", p.submitted_by, "receipt", (const char *)receipt.p, receipt.n, "receipt_id",
                  p.receipt_id, "exhibit_id", p.exhibit_id);
    TRY(json_put(stored, "kept_id", json_integer(a->request->deposit_id)));
    if (p.is_certificate) TRY(json_put(stored, "is_certificate", json_true()));
    p.stored = stored;
    return case_store_defendant_document(a->party_case, a->request->party_position, &p, 0);
}

static enum gz_err record_exhibit_on_chain(struct defendant_action_context *a)
{
    const struct prepared_defendant_document *n = &a->new_document;
    TRY(defendant_certificate_store_log_entry(a->desk, &a->owned_case.suit,
                                              buf_bytes(&n->encrypted_entry)));
    return party_exhibit_put_on_chain(
        a->desk->court, a->desk->db, &a->party_case->suit,
        &(struct party_exhibit){n->paper.exhibit_id, n->exhibit, n->paper.received_at});
}

/* Marks the document as removed if the event has withdrawn or replaced it. */
static enum gz_err mark_document_removed_if_withdrawn(const struct defendant_action_context *a,
                                                      const struct submitted_document       *p)
{
    const struct defendant_litigation_status *step = &a->defendant->machine;
    for (size_t i = 0; i < step->documents_n; i++)
        if (step->documents[i].number == p->machine_state.number) return GZ_OK;
    return case_store_defendant_document(a->party_case, a->request->party_position, p,
                                         time_to_ms(a->desk->now));
}

/* After an event has changed a document's state, for example to forwarded, copies that state into
 * the defendant's loaded list of documents. Returns the document. Such an event removes no
 * document, so the loaded list and the state machine's list are in the same order. */
static struct submitted_document *refresh_document_flags_after_event(
    struct defendant_action_context *a)
{
    struct case_defendant *d = a->defendant;
    size_t                 i = 0;
    while (d->papers[i].machine_state.number != a->parsed.event.document_number) i++;
    d->papers[i].machine_state = d->machine.documents[i];
    return &d->papers[i];
}

static enum gz_err forward_document_to_plaintiff(struct defendant_action_context *a)
{
    struct submitted_document *p = refresh_document_flags_after_event(a);
    p->sent_at = a->desk->now;
    TRY(defendant_document_set_sharing(a->party_case, p,
                                       json_object_get(a->request->body, "is_shared"), a->why));
    TRY(forward_defendant_document(&a->owned_case, a->request->party_position, p, &a->forwarded));
    return case_store_defendant_document(a->party_case, a->request->party_position, p, 0);
}

static enum gz_err forward_new_document(struct defendant_action_context *a)
{
    const struct defendant_litigation_status *step = &a->defendant->machine;
    a->new_document.paper.machine_state = step->documents[step->documents_n - 1];
    return forward_defendant_document(&a->owned_case, a->request->party_position,
                                      &a->new_document.paper, &a->forwarded);
}

static enum gz_err forward_appeal_to_plaintiff(struct defendant_action_context *a)
{
    const struct defendant_litigation_status *step = &a->defendant->machine;
    struct submitted_document                *p =
        is_appeal_action(a) ? &a->new_document.paper : refresh_document_flags_after_event(a);
    if (is_appeal_action(a)) p->machine_state = step->documents[step->documents_n - 1];
    return defendant_appeal_add_to_docket(&a->owned_case, a->request->party_position, p,
                                          &a->forwarded);
}

static enum gz_err store_ruling_on_defendant_document(struct defendant_action_context *a)
{
    const enum judge_ruling before =
        defendant_document_by_number(a->defendant, a->parsed.event.document_number)
            ->machine_state.ruling;
    struct submitted_document *p = refresh_document_flags_after_event(a);
    json_t                    *reason = a->parsed.reason != NULL ? a->parsed.reason : json_null();
    if (json_object_set(p->stored, "reason", reason) != 0) return GZ_MEMORY;
    if (p->machine_state.kind == PARTY_PAPER_APPEAL && p->machine_state.is_sent)
        p->sent_at = a->desk->now;
    if (p->machine_state.ruling != before || a->ruling.content.n > 0)
        TRY(docket_add_decision_on_defendant_request(&a->owned_case, a->request->party_position, p,
                                                     a->ruling));
    return case_store_defendant_document(a->party_case, a->request->party_position, p, 0);
}

static enum gz_err store_deadline_extension(struct defendant_action_context *a)
{
    const struct defendant_event  *e = &a->parsed.event;
    const struct defendant_row_key key = {a->party_case->suit.id, a->request->party_position};
    return e->is_evidence_deadline ? defendant_set_evidence_deadline(a->desk->db, key, e->day)
                                   : docket_add_extension_of_time_to_answer(
                                         &a->owned_case, key.participant_position, e->day);
}

/* Carries out one side effect of a defendant's action, such as storing a document or forwarding it
 * to the plaintiff. Effects that notify the defendant only store data for his web page; no message
 * is sent. */
static enum gz_err apply_state_machine_effect(struct defendant_action_context *a,
                                              enum defendant_event_side_effect effect)
{
    switch (effect) {
    case DO_RECEIPT_PARTY: return store_submitted_document(a);
    case DO_FIX_PARTY_EXHIBIT: return record_exhibit_on_chain(a);
    case DO_SEND_PLAINTIFF_ANSWER:
    case DO_SEND_PLAINTIFF_CHALLENGE:
    case DO_SEND_PLAINTIFF_DISPUTE:
    case DO_SEND_PLAINTIFF_EVIDENCE:
    case DO_SEND_PLAINTIFF_OFFER:
    case DO_SEND_PLAINTIFF_REQUEST: return forward_document_to_plaintiff(a);
    case DO_SEND_PLAINTIFF_SETTLEMENT: return forward_new_document(a);
    case DO_SEND_PLAINTIFF_APPEAL: return forward_appeal_to_plaintiff(a);
    /* Saving the suit's row refreshes the court staff's cached task lists (filing_list_index.h),
     * which then show the judge that an appeal awaits his decision. */
    case DO_TELL_JUDGE_APPEAL: return filing_row_update(a->desk->db, &a->owned_case.suit);
    case DO_TELL_PARTY_DAY: return store_deadline_extension(a);
    case DO_TELL_PARTY_DECIDED: return store_ruling_on_defendant_document(a);
    /* The defendant needs no message that he was served: the suit appears on his web page once
     * service is entered in the docket. */
    case DO_TELL_PARTY_SERVED:
    /* Nothing to send: the defendant's web page shows that the step, such as a hearing, has begun.
     * The court sends the summons or link separately. */
    case DO_INVITE_PARTY:
    case DO_SUMMON_PARTY:
    /* Nobody needs to be notified here: the staff's task lists are derived from the stored
     * state. */
    case DO_TELL_CLERK_SERVICE:
    case DO_TELL_JUDGE_WAY:
    case DO_TELL_JUDGE_JURISDICTION:
    case DO_TELL_JUDGE_MEDIATION:
    case DO_TELL_JUDGE_REQUEST: break;
    }
    return GZ_OK;
}

static enum gz_err commit_defendant_action(struct defendant_action_context *a)
{
    const struct defendant_event *e = &a->parsed.event;
    struct db                    *db = a->desk->db;
    char                          act[FILING_CODE_MAX];
    DB_BEGIN(db);
    case_with_defendants_fini(&a->owned_case);
    a->party_case = &a->owned_case;
    TRY(defendant_action_load_case(a->desk, a->request, &a->owned_case, &a->defendant, a->why));
    TRY(check_action_and_update_defendant_state(a));
    if (a->is_repeat) return GZ_OK;
    const bool has_step = e->kind >= PARTY_AGREE && e->kind <= PARTY_BEGIN_STEP;
    (void)snprintf(act, sizeof act, "%s%s%s", party_rows[e->kind].name, has_step ? " " : "",
                   has_step ? online_litigation_step_code(e->step) : "");
    TRY(case_store_defendant_online_consents(a->party_case, a->defendant, act));
    for (size_t i = 0; i < a->defendant->papers_n; i++)
        TRY(mark_document_removed_if_withdrawn(a, &a->defendant->papers[i]));
    for (size_t i = 0; i < a->effects.n; i++) TRY(apply_state_machine_effect(a, a->effects.of[i]));
    /* If the defendant has given an address outside mainland China, staff must check where he
     * lives. Saving the suit again refreshes their cached task lists, so that this task appears. */
    if (document_gives_address_outside_mainland(&a->parsed.paper))
        TRY(filing_row_update(db, &a->owned_case.suit));
    return staged_files_commit(&a->staged, db);
}

enum gz_err defendant_action_run(const struct court_staff_context      *d,
                                 const struct defendant_action_request *o,
                                 int64_t *new_document_number, struct buf *why)
{
    DEFER(defendant_action_context_fini) struct defendant_action_context a = {
        .desk = d, .request = o, .why = why, .party_case = o->loaded_case};
    TRY(defendant_event_parse_from_request(d, o->body, &a.parsed, why));
    if (a.parsed.content != NULL) TRY(prepare_submitted_document(&a));
    if (a.parsed.event.kind == PARTY_FORWARD) TRY(prepare_files_to_forward(&a));
    if (is_judges_decision_on_request_or_appeal(&a)) TRY(prepare_ruling_files(&a));
    if (!a.is_repeat) TRY(commit_defendant_action(&a));
    if (new_document_number != NULL) *new_document_number = a.number;
    if (a.parsed.content != NULL) d->court->recorded(d->court->ctx);
    if (a.parsed.event.kind == PARTY_FORWARD || a.parsed.event.kind == PARTY_EXTEND ||
        is_judges_decision_on_request_or_appeal(&a) || is_settlement_reply(&a) ||
        is_appeal_action(&a) || a.parsed.paper.is_certificate)
        d->court->changed(d->court->ctx);
    return GZ_OK;
}

/* Forwards one document, or appends to `refusals` why it cannot be forwarded. */
static enum gz_err forward_document_or_note_refusal(const struct court_staff_context  *d,
                                                    const struct case_with_defendants *c,
                                                    json_t *document_ref, json_t *refusals)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *body = json_copy(document_ref);
    TRY(json_put(body, "act", json_string("forward")));
    const struct defendant_action_request o = {c->suit.id, (int)json_member_int(body, "place"),
                                               .body = body, .loaded_case = c};
    const enum gz_err                     e = defendant_action_run(d, &o, NULL, &why);
    if (e != GZ_MISSING && e != GZ_CONFLICT && e != GZ_MALFORMED) return e;
    json_t *refusal = json_pack("{s:i, s:O, s:s%}", "place", o.party_position, "paper",
                                json_object_get(body, "paper"), "why",
                                why.n == 0 ? "" : (const char *)why.p, why.n);
    return json_append(refusals, refusal);
}

enum gz_err forward_documents_to_plaintiff(const struct court_staff_context *d, int64_t suit_id,
                                           const json_t *document_refs, json_t *refusals,
                                           struct buf *why)
{
    bool is_valid =
        json_array_size(document_refs) > 0 && json_array_size(document_refs) <= PARTY_PAPERS_MAX;
    JSON_EACH(one, document_refs) {
        const json_int_t place = json_member_int(one, "place");
        is_valid &=
            place > 0 && place <= PARTY_PLACE_MAX && json_is_integer(json_object_get(one, "paper"));
    }
    if (!is_valid) return refuse(why, GZ_MALFORMED, "请选择要转送的材料，一次至多 500 份");
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    TRY(case_with_defendants_load(&c, d, suit_id));
    JSON_EACH(one, document_refs) TRY(forward_document_or_note_refusal(d, &c, one, refusals));
    return GZ_OK;
}

enum gz_err defendant_action_load_case(const struct court_staff_context      *d,
                                       const struct defendant_action_request *o,
                                       struct case_with_defendants           *c,
                                       struct case_defendant **defendant, struct buf *why)
{
    TRY(case_with_defendants_load(c, d, o->suit_id));
    return find_requested_defendant(c, o, defendant, why);
}
