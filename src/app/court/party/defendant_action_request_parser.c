#include "app/court/party/defendant_action_request_parser.h"

#include "app/court/party/user_identity_for_state_machines.h"
#include "app/court/party/defendant_document_draft.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"

void parsed_defendant_event_fini(struct parsed_defendant_event *t)
{
    json_decref(t->content);
    json_decref(t->reason);
}

static enum gz_err store_form_value_as_integer(struct form_value *v)
{
    return form_set_value(v, json_integer(v->number));
}

/* Reads a form field that is a whole number, a date or a choice, and returns its numeric value. An
 * invalid field gives 0. */
static int64_t read_numeric_form_field(struct form *form, struct form_field field)
{
    field.check = store_form_value_as_integer;
    form_read_field(form, &field);
    return json_member_int(form->values, field.key);
}
#define READ_NUMBER(form, ...) read_numeric_form_field(form, (struct form_field){__VA_ARGS__})

static enum gz_err read_submitted_document(const struct court_staff_context *d, struct form *form,
                                           struct parsed_defendant_event *t, struct buf *why)
{
    static const enum defendant_document_kind kinds[] = {
        [PARTY_ANSWER] = PARTY_PAPER_ANSWER,   [PARTY_CHALLENGE] = PARTY_PAPER_CHALLENGE,
        [PARTY_DISPUTE] = PARTY_PAPER_DISPUTE, [PARTY_SUBMIT_EVIDENCE] = PARTY_PAPER_EVIDENCE,
        [PARTY_PROPOSE] = PARTY_PAPER_OFFER,   [PARTY_REQUEST] = PARTY_PAPER_REQUEST,
        [PARTY_ADDRESS] = PARTY_PAPER_ADDRESS, [PARTY_SETTLEMENT] = PARTY_PAPER_SETTLEMENT,
        [PARTY_APPEAL] = PARTY_PAPER_APPEAL};
    struct defendant_event    *e = &t->event;
    struct submitted_document *p = &t->paper;
    const json_t              *typed = json_object_get(form->body, "answer");
    p->machine_state.kind = kinds[e->kind];
    p->is_hard_copy = !account_role_allows(&d->user, ACT_PARTY_ACT);
    form->author = p->is_hard_copy ? FORM_BY_STAFF : FORM_BY_PARTY;
    if (p->is_hard_copy)
        e->day = date_of_days(READ_NUMBER(form, "on", "收到日期", .type = TYPED_DAY));
    TRY(form_finish_and_report_errors(form, why));
    TRY(submitted_document_parse_form(p->machine_state.kind, form->body, p->is_hard_copy,
                                      &t->content, why));
    if (e->kind == PARTY_ANSWER && (typed != NULL || !p->is_hard_copy)) {
        json_t *answer = NULL;
        TRY(defendant_answer_parse_form(typed, form->today, form->author, &answer, why));
        TRY(json_put(t->content, "answer", answer));
    }
    p->content = submitted_document_content_decode(t->content);
    e->disputed_item = p->content.evidence_item;
    e->points = t->points;
    for (enum evidence_dispute_point point = DISPUTE_AUTHENTICITY; point <= DISPUTE_RELEVANCE;
         point++)
        if ((p->content.dispute_grounds & STEP_BIT(point)) != 0) t->points[e->points_n++] = point;
    return GZ_OK;
}

static enum gz_err read_judge_decision_form(struct form *form, struct parsed_defendant_event *t,
                                            struct buf *why)
{
    const json_t *granted = json_object_get(form->body, "granted");
    if (!json_is_boolean(granted)) return refuse(why, GZ_MALFORMED, "请选择准许或不予准许");
    t->event.is_granted = json_is_true(granted);
    form_read_field(form, &(struct form_field){"text", "理由", .type = TYPED_LONG,
                                               .is_optional = t->event.is_granted});
    t->reason = json_incref(json_object_get(form->values, "text"));
    return GZ_OK;
}

enum gz_err defendant_event_parse_from_request(const struct court_staff_context *d,
                                               const json_t                     *body,
                                               struct parsed_defendant_event *out, struct buf *why)
{
    static const struct form_choice periods[] = {
        {"答辩期限", "answer"}, {"举证期限", "proof"}, {0}};
    static const struct form_choice mode_choices[] = {{"在线", "on"}, {"线下", "off"}, {0}};
    DEFER(form_fini) struct form    form = {.body = body, .today = date_in_beijing(d->now)};
    struct defendant_event         *e = &out->event;
    *e = (struct defendant_event){PARTY_EXTEND, .by = event_actor_from_current_user(d)};
    while (e->kind < PARTY_CLOSE && !json_member_is(body, "act", party_rows[e->kind].name))
        e->kind++;
    if (e->kind == PARTY_CLOSE) return refuse(why, GZ_MALFORMED, "不支持该操作");
    if (!user_role_may_trigger_defendant_event(d, e->kind))
        return refuse(why, GZ_DENIED, PERMISSION_REFUSAL);
    switch (e->kind) {
    case PARTY_EXTEND:
        e->is_evidence_deadline =
            READ_NUMBER(&form, "what", "期限", .type = TYPED_CHOICE, .choices = periods) == 1;
        e->day = date_of_days(READ_NUMBER(&form, "until", "截止日期", .type = TYPED_ANY_DAY));
        break;
    case PARTY_AGREE:
    case PARTY_DECLINE:
    case PARTY_SET_STEP_MODE:
    case PARTY_BEGIN_STEP:
        e->step = (enum online_litigation_step)READ_NUMBER(
            &form, "step", "诉讼环节", .type = TYPED_CHOICE, .choices = online_step_choices);
        if (e->kind != PARTY_SET_STEP_MODE) break;
        e->online_consent =
            READ_NUMBER(&form, "way", "方式", .type = TYPED_CHOICE, .choices = mode_choices) == 0
                ? ONLINE_ON
                : ONLINE_OFF;
        break;
    case PARTY_ADMIT:
    case PARTY_DECIDE:
    case PARTY_WITHDRAW_DOCUMENT:
    case PARTY_FORWARD:
        e->document_number =
            READ_NUMBER(&form, "paper", "材料序号", .type = TYPED_WHOLE, .max = INT32_MAX);
        if (e->kind == PARTY_DECIDE || e->kind == PARTY_ADMIT)
            TRY(read_judge_decision_form(&form, out, why));
        break;
    default: return read_submitted_document(d, &form, out, why);
    }
    return form_finish_and_report_errors(&form, why);
}

static const char *event_refusal_message(enum event_refusal                        refusal,
                                         const struct defendant_litigation_status *d,
                                         const struct defendant_event             *e)
{
    if (d->state == DEFENDANT_CLOSED && e->kind != PARTY_APPEAL && e->kind != PARTY_ADMIT)
        return "本案一审对该被告已经结束，除上诉外不能再在此办理：如需提交材料，请联系法院";
    if (d->state == DEFENDANT_UNSERVED) return "起诉状尚未送达该被告：法院登记送达后方可办理";
    switch (refusal) {
    case STEP_EARLY: return "新的截止日期不能早于今日，也不能早于现有期限";
    case STEP_BEGUN: return "该环节已经开始，不能再变更办理方式";
    case STEP_NO_CONSENT: return "被告未同意在线办理该环节，只能线下办理";
    case STEP_UNDECIDED: return "被告申请改为线下办理，须先由法官决定";
    case STEP_TWICE:
        return e->kind == PARTY_CHALLENGE ? "已提出过管辖权异议，不能重复提出"
                                          : "该文件已经提交过，无需重复提交";
    case STEP_UNKNOWN: return "该材料不存在，或已被撤回、替换：请刷新页面";
    case STEP_SENT: return "该材料已转送原告，不能撤回";
    case STEP_STATE:
        return "该材料不能转送或撤回：送达地址有变更的，请重新提交；逾期的上诉状由法官决定";
    case STEP_LIMIT: return "该被告的材料已达 500 份，不能再登记";
    default: return "填写的内容有误：请核对后重新提交";
    }
}

enum gz_err defendant_apply_event_or_explain_refusal(struct defendant_litigation_status  *d,
                                                     const struct defendant_event        *e,
                                                     struct defendant_event_side_effects *effects,
                                                     struct buf                          *why)
{
    *effects = (struct defendant_event_side_effects){0};
    const enum event_refusal refusal = defendant_handle_event(d, e, effects);
    if (refusal == STEP_ACCEPTED) return GZ_OK;
    return refuse(why, refusal == STEP_UNKNOWN ? GZ_MISSING : GZ_CONFLICT,
                  event_refusal_message(refusal, d, e));
}
