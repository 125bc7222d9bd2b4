#include "app/procedure/case_questions.h"

#include "app/procedure/incident_warnings.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define NEW_CLAIM "另行登记"

struct question_context {
    const struct compliance_user_context *user;
    const struct compliance_case         *f;
    const struct claim_payee             *payee;
    /* The step and its answers. Both are NULL while the form is only shown. */
    const struct procedure_event         *e;
    const json_t                         *answers;
    struct case_question_offer           *out;
};

void case_question_offer_fini(struct case_question_offer *o)
{
    buf_fini(&o->initial);
    json_decref(o->options);
}

/* The form reads a namesake, or a name with a blank in it, only by his login. */
static const char *name_to_type(const struct barred_staff *b, const struct staff_bar *bar)
{
    POOL_EACH(other, b->bars)
        if (strcmp(other->person, bar->person) == 0 && strcmp(other->login, bar->login) != 0)
            return bar->login;
    const bool has_blank =
        strchr(bar->person, ' ') != NULL || strstr(bar->person, "\u3000") != NULL;
    return has_blank ? bar->login : bar->person;
}

/* Proposes whom this case accuses or names. */
static enum gz_err ask_accused(struct question_context *q)
{
    DEFER(json_unref) json_t *proposed = json_object();
    struct buf               *initial = &q->out->initial;
    q->out->is_asked = q->out->is_required = true;
    POOL_EACH(bar, q->f->barred.bars) {
        if (strcmp(bar->case_number, q->f->row.number) != 0 ||
            json_object_get(proposed, bar->login) != NULL)
            continue;
        TRY(json_put(proposed, bar->login, json_true()));
        TRY(buf_add_all(initial, initial->n > 0 ? "、" : "", name_to_type(&q->f->barred, bar)));
    }
    return GZ_OK;
}

static bool opens_compensation(const struct compliance_case *f, const struct procedure_event *e)
{
    struct procedure                    after = f->state_machine;
    const struct procedure_side_effects effects = procedure_apply_event(&after, e);
    for (size_t i = 0; i < effects.n; i++)
        if (effects.of[i].verb == THEN_OPEN_COMPENSATION) return true;
    return false;
}

static enum gz_err ask_claim(struct question_context *q)
{
    DEFER(customer_claims_fini) struct customer_claims claims = {0};
    if (q->e != NULL && !opens_compensation(q->f, q->e)) return GZ_OK;
    TRY(claim_payment_read_others(q->user->bank, q->user->db, &q->f->row, &claims));
    q->out->is_required = json_array_size(claims.numbers) > 0;
    /* A claim that was named must be the customer's, also if he has none. */
    q->out->is_asked = q->out->is_required || q->e != NULL;
    q->out->options = json_incref(claims.numbers);
    return json_append(q->out->options, json_string(NEW_CLAIM));
}

static enum gz_err ask_excess_reason(struct question_context *q)
{
    q->out->is_asked = true;
    q->out->is_required = q->e != NULL && q->e->fen > q->f->state_machine.compensation.claimed_fen;
    return GZ_OK;
}

static enum gz_err ask_repeat_reason(struct question_context *q)
{
    DEFER(customer_claims_fini) struct customer_claims claims = {0};
    TRY(claim_payment_read_others(q->user->bank, q->user->db, &q->f->row, &claims));
    q->out->is_asked = claims.has_award;
    q->out->is_required = claims.has_award && q->e != NULL && q->e->fen > 0;
    return GZ_OK;
}

static enum gz_err ask_about_payee(struct question_context *q, enum case_question question)
{
    const struct claim_payee   *payee = q->payee;
    struct case_question_offer *o = q->out;
    if (question == QUESTION_ACCOUNT_REASON) {
        o->is_asked = payee->account[0] != 0;
        o->is_required =
            o->is_asked && q->e != NULL && !json_member_is(q->answers, "account", payee->account);
        return GZ_OK;
    }
    o->is_asked = o->is_required = question == QUESTION_ACCOUNT || payee->name.n == 0;
    return question == QUESTION_ACCOUNT ? buf_add_str(&o->initial, payee->account) : GZ_OK;
}

static enum gz_err ask_question(struct question_context *q, enum case_question question)
{
    switch (question) {
    case QUESTION_NONE: break;
    case QUESTION_ACCUSED: return ask_accused(q);
    case QUESTION_CLAIM: return ask_claim(q);
    case QUESTION_EXCESS_REASON: return ask_excess_reason(q);
    case QUESTION_REPEAT_REASON: return ask_repeat_reason(q);
    case QUESTION_PAYEE:
    case QUESTION_ACCOUNT:
    case QUESTION_ACCOUNT_REASON: return ask_about_payee(q, question);
    case QUESTION_UNTOLD_REASON:
        q->out->is_asked = q->out->is_required = incident_warnings_of(q->f).leaves_customers_untold;
        break;
    }
    return GZ_OK;
}

enum gz_err case_questions_offer(const struct compliance_user_context *u,
                                 const struct compliance_case *f, enum case_question question,
                                 struct case_question_offer *out)
{
    DEFER(claim_payee_fini) struct claim_payee payee = {0};
    if (f->row.kind == PROCEDURE_COMPENSATION && f->state_machine.state == COMPENSATION_APPROVED)
        TRY(claim_payment_read_payee(u->bank, u->db, &f->row, &payee));
    return ask_question(&(struct question_context){u, f, &payee, .out = out}, question);
}

static const char *const causes_of_questions[] = {
    [QUESTION_ACCUSED] = "须写明投诉涉及哪些员工，指定处理人时可填“无”",
    [QUESTION_CLAIM] = "同一损失只补偿一次，须对照该客户的补偿申请",
    [QUESTION_EXCESS_REASON] = "“查实的损失”高于申请金额，请核对；确属更高的须写明理由",
    [QUESTION_REPEAT_REASON] =
        "该客户另有已认定的补偿。属同一损失的，“查实的损失”填 0；否则须写明区别",
    [QUESTION_PAYEE] = "本申请未关联客户，须写明付给了谁",
    [QUESTION_ACCOUNT] = "须写明付入了哪个账户",
    [QUESTION_ACCOUNT_REASON] = "收款账号不是该笔贷款的还款账号，请核对；确属另付的须写明理由",
    [QUESTION_UNTOLD_REASON] =
        "事件涉及数据，尚未把最新情况告知全部客户。请先“告知客户”，否则须写明理由",
};

static bool is_offered_answer(const struct case_question_offer *o, const json_t *answer)
{
    JSON_EACH(option, o->options)
        if (json_equal(option, answer)) return true;
    return o->options == NULL;
}

static enum gz_err refuse_answer(const struct compliance_event_field *m,
                                 const struct case_question_offer *o, struct buf *why)
{
    const char *separator = "，可选：";
    TRY(buf_add_all(why, causes_of_questions[m->question], "：请填写“", m->field.label, "” (",
                    m->field.key, ")"));
    JSON_EACH(option, o->options) {
        TRY(buf_add_all(why, separator, json_string_value(option)));
        separator = "、";
    }
    return GZ_MALFORMED;
}

/* The customer reads the sum in the answer, so a loss must lead to a claim. */
static enum gz_err check_loss_leads_to_claim(const struct compliance_case *f,
                                             const struct procedure_event *e, struct buf *why)
{
    if (f->row.kind != PROCEDURE_GRIEVANCE || opens_compensation(f, e)) return GZ_OK;
    if (!e->has_loss)
        return e->fen == 0 ? GZ_OK
                           : refuse(why, GZ_MALFORMED,
                                    "“客户有损失”选“否”的不填损失金额：请改选“是”，或删去金额");
    return refuse(
        why, GZ_MALFORMED,
        e->kind == GRIEVANCE_DECIDE
            ? "维持原答复的不另行补偿，“客户有损失”请选“否”；认定新的损失的，结论请选“变更”"
            : "投诉不成立或不予受理的不予补偿，“客户有损失”请选“否”；"
              "确有损失的，结论请选“成立”或“部分成立”");
}

enum gz_err case_questions_check(const struct compliance_user_context *u,
                                 const struct compliance_case *f, struct case_step step,
                                 struct buf *why)
{
    const struct compliance_event_form *form =
        &procedure_tables[f->row.kind].forms[step.event->kind];
    TRY(check_loss_leads_to_claim(f, step.event, why));
    for (const struct compliance_event_field *m = form->fields; m->field.key != NULL; m++) {
        DEFER(case_question_offer_fini) struct case_question_offer o = {0};
        const json_t *answer = json_object_get(step.answers, m->field.key);
        if (m->question == QUESTION_NONE) continue;
        TRY(ask_question(&(struct question_context){u, f, step.payee, step.event, step.answers, &o},
                         m->question));
        if (!o.is_asked) json_object_del(step.answers, m->field.key);
        else if (answer == NULL ? o.is_required : !is_offered_answer(&o, answer))
            return refuse_answer(m, &o, why);
    }
    return GZ_OK;
}

bool case_questions_link_claim(const json_t *answers)
{
    return json_object_get(answers, "claim") != NULL &&
           !json_member_is(answers, "claim", NEW_CLAIM);
}
