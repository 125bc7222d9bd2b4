#include "app/court/party/party_litigation_agent.h"

#include <strings.h>

#include "app/court/party/user_identity_for_state_machines.h"
#include "base/identity_document.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "store/court/party_sign_in_credentials.h"
#include "store/court/defendant_case_data.h"

enum { AGENT_TEXT_MAX = 30 };

const struct party_agent *party_agent_find(const struct case_defendant *d, int64_t id)
{
    for (size_t i = 0; i < d->agents_n; i++)
        if (d->agents[i].id == id) return &d->agents[i];
    return NULL;
}

bool party_agent_may_act(const struct party_agent *a, struct date today)
{
    return a->state == AGENT_ACTIVE && date_to_days(a->until) >= date_to_days(today);
}

json_t *party_agent_json(const struct party_agent *a, struct date today)
{
    const bool  has_expired = date_to_days(a->until) < date_to_days(today);
    const char *state = a->state == AGENT_ACTIVE ? "live" : "asked";
    return json_pack("{s:I, s:s, s:s, s:s, s:o, s:s}", "id", (json_int_t)a->id, "name", a->name,
                     "relation", a->relation, "powers",
                     a->powers == AGENT_SPECIAL ? "special" : "general", "until",
                     json_of_date(a->until), "state", has_expired ? "expired" : state);
}

enum gz_err party_agent_authorisation_pdf(const struct case_with_defendants *c,
                                          const struct case_defendant       *d,
                                          const struct party_agent *a, struct buf *out)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, d->position);

    const struct defence_document letter = {
        DEFENCE_POWER_OF_ATTORNEY,
        .agent = {a->name, a->id_number, a->relation, a->powers == AGENT_SPECIAL, a->until}};
    return defence_render_document_pdf(&suit, &letter, NULL, out);
}

struct authorised_agent party_agent_convert_for_sign_in_check(const struct party_agent *a)
{
    return (struct authorised_agent){.id_number = bytes_str(a->id_number),
                                     .state = a->state,
                                     .until = a->until,
                                     .powers = a->powers,
                                     .appointed_by = bytes_str(a->appointed_by)};
}

static enum gz_err end_agent_sessions_if_required(const struct case_with_defendants *c,
                                                  struct bytes                       agent_number,
                                                  enum party_sign_in_side_effect     effect)
{
    const struct case_id_and_person_hash agent = {
        c->suit.id, party_id_number_hash(c->desk.court, agent_number)};
    switch (effect) {
    case DO_END_AGENT_SESSIONS: return party_case_session_end(c->desk.db, &agent);
    /* Changing an agent's appointment never issues an access code, so there is nothing to do. */
    case DO_HAND_ACCESS_CODE: break;
    }
    return GZ_OK;
}

/* Appoints, approves or revokes a defendant's agent. Only this defendant's agents are checked, so
 * other defendants can appoint the same lawyer. */
static enum gz_err apply_change_of_agent_appointment(const struct case_with_defendants *c,
                                                     const struct case_defendant       *d,
                                                     struct party_sign_in_event e, struct buf *why)
{
    const struct loan_or_case_party principal = {.id_number = bytes_str(d->id_number)};
    struct authorised_agent         agents[PARTY_AGENTS_MAX + 1];
    struct party_sign_in_state      registry = {
        .parties = &principal, .parties_n = 1, .agents = agents, .agents_n = d->agents_n};
    struct party_sign_in_result answer = {0};
    for (size_t i = 0; i < d->agents_n; i++)
        agents[i] = party_agent_convert_for_sign_in_check(&d->agents[i]);
    e.by = event_actor_from_current_user(&c->desk);
    e.principal = principal.id_number;
    switch (party_sign_in_handle_event(&registry, &e, &answer)) {
    case STEP_ACCEPTED: break;
    case STEP_PAST: return refuse(why, GZ_MALFORMED, "“委托期限”早于今日：请核对");
    case STEP_SAME_PERSON: return refuse(why, GZ_DENIED, "该委托由您登记，须由另一名立案人员审核");
    case STEP_STATE:
        return refuse(why, GZ_CONFLICT,
                      e.kind == ENTRY_APPOINT_AGENT ? "已委托过该代理人：如需变更，请先解除委托"
                                                    : "该代理人已通过审核");
    default: return refuse(why, GZ_DENIED, PERMISSION_REFUSAL);
    }
    for (size_t i = 0; i < answer.effects.n; i++)
        TRY(end_agent_sessions_if_required(c, e.id_number, answer.effects.of[i]));
    return GZ_OK;
}

static enum gz_err check_identity_number(struct form_value *v)
{
    const struct bytes number = bytes_str(json_string_value(v->json));
    if (check_digit_passes(identity_document_check(DOCUMENTS, number, v->form->today)))
        return GZ_OK;
    return form_reject_value(v, "有误：请对照代理人的身份证件核对");
}

static enum gz_err appoint_party_agent(const struct case_with_defendants *c,
                                       const struct case_defendant *d, const json_t *body,
                                       struct buf *why)
{
    static const struct form_choice powers[] = {
        {"一般授权", "general"}, {"特别授权", "special"}, {0}};
    static const struct form_field fields[] = {
        {"name", "代理人姓名", .max = AGENT_TEXT_MAX},
        {"number", "代理人证件号码", .type = TYPED_NUMBER, .check = check_identity_number},
        {"relation", "与被告的关系", .max = AGENT_TEXT_MAX},
        {"until", "委托期限", .type = TYPED_ANY_DAY},
        {"powers", "代理权限", .type = TYPED_CHOICE, .choices = powers},
        {0}};
    const enum form_author author =
        account_role_allows(&c->desk.user, ACT_PARTY_ACT) ? FORM_BY_PARTY : FORM_BY_STAFF;
    DEFER(form_fini) struct form form = {.body = body, .today = c->decoded.today, .author = author};
    DEFER(buf_fini) struct buf   sealed = {0};
    TRY(form_read(&form, fields, why));
    struct party_sign_in_event e = {ENTRY_APPOINT_AGENT,
                                    .id_number = json_member_bytes(form.values, "number")};
    TRY(date_decode(json_member_bytes(form.values, "until"), &e.until));
    TRY(apply_change_of_agent_appointment(c, d, e, why));
    if (!case_is_pending_or_appealable(c))
        return refuse(why, GZ_CONFLICT, "本案已终结，不能再委托代理人");
    if (strcasecmp(json_member_str(form.values, "number"), d->id_number) == 0)
        return refuse(why, GZ_MALFORMED, "这是被告本人的证件号码：请填写代理人的号码");
    if (d->agents_n == PARTY_AGENTS_MAX)
        return refuse(why, GZ_CONFLICT, "最多可以委托两名代理人：请先解除其中一人的委托");
    if (author == FORM_BY_STAFF)
        json_member_set(form.values, "appointed_by", bytes_str(c->desk.user.name));
    TRY(case_encrypt_party_json(c, "agent", d->position, form.values, &sealed));
    const struct hash person = party_id_number_hash(c->desk.court, e.id_number);
    return defendant_agent_add(c->desk.db, (struct defendant_row_key){c->suit.id, d->position},
                               &person, buf_bytes(&sealed));
}

static enum gz_err approve_or_revoke_agent(const struct case_with_defendants *c,
                                           const struct case_defendant *d, const json_t *body,
                                           struct buf *why)
{
    const bool                allows = json_member_is(body, "act", "allow");
    const struct party_agent *a = party_agent_find(d, json_member_int(body, "agent"));
    if (!allows && !json_member_is(body, "act", "revoke"))
        return refuse(why, GZ_MALFORMED, "不支持该操作");
    if (a == NULL) return refuse(why, GZ_MISSING, "该代理人不存在，或委托已解除：请刷新页面");
    const struct party_sign_in_event e = {allows ? ENTRY_APPROVE_AGENT : ENTRY_REVOKE_AGENT,
                                          .id_number = bytes_str(a->id_number)};
    TRY(apply_change_of_agent_appointment(c, d, e, why));
    return (allows ? defendant_agent_mark_approved
                   : defendant_agent_revoke)(c->desk.db, a->id, time_to_ms(c->desk.now));
}

enum gz_err party_agent_appoint_approve_or_revoke(const struct court_staff_context      *d,
                                                  const struct defendant_action_request *o,
                                                  struct buf                            *why)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    struct case_defendant                                       *defendant;
    if (o->agent_id != 0) return refuse(why, GZ_DENIED, "委托和解除委托须由被告本人办理");
    DB_BEGIN(d->db);
    TRY(defendant_action_load_case(d, o, &c, &defendant, why));
    TRY(json_member_is(o->body, "act", "appoint")
            ? appoint_party_agent(&c, defendant, o->body, why)
            : approve_or_revoke_agent(&c, defendant, o->body, why));
    TRY(case_store_defendant_online_consents(&c, defendant, json_member_str(o->body, "act")));
    return db_commit(d->db);
}
