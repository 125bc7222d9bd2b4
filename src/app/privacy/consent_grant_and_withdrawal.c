#include "app/privacy/consent_grant_and_withdrawal.h"

#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/privacy/consent_agreement_versions.h"
#include "app/privacy/consent_and_personal_data_pdf.h"
#include "app/record/intake_closed.h"
#include "app/record/running_contract.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_member.h"
#include "store/people/consent_showing.h"

#define PURPOSE_SEPARATOR "、"

struct consent_action_state {
    const struct privacy_request_context *x;
    const struct data_subject            *subject;
    /* All versions of the consent agreements. The action's other data is also allocated from this
     * member's memory pool. */
    struct all_consent_agreement_versions texts;
    struct form                           form;
    struct consent_event                  event;
    struct consent_text_shown_to_user     showing;
    /* A JSON array that owns the fields of each new consent record. */
    json_t                               *fields;
    /* The head of the linked list of new consent records. */
    struct manual_loan_record            *records;
    struct buf                            document;
};

static void consent_action_state_fini(struct consent_action_state *w)
{
    all_agreement_versions_fini(&w->texts);
    form_fini(&w->form);
    json_decref(w->fields);
    wiped_buf_fini(&w->document);
}

static enum gz_err parse_consent_request_body(struct consent_action_state *w)
{
    const struct form_field fields[] = {
        {"until", "授权到哪一天", .type = TYPED_ANY_DAY, .is_optional = true},
        {"channel", "撤回渠道", .type = TYPED_CHOICE, .is_optional = true,
         .choices = FORM_CHOICES({.word = "柜面"}, {.word = "电话"}, {.word = "信函"})},
        {0}};
    const struct privacy_request_context *x = w->x;
    const json_t                         *items = json_object_get(x->body, "items");
    struct consent_event                 *e = &w->event;
    while (!json_member_is(x->body, "act", consent_rows[e->kind].name))
        if (++e->kind > CONSENT_WITHDRAW)
            return refuse(x->why, GZ_MALFORMED, "act 须为 show、give、foresee、withdraw 或 ask");
    TRY(agreement_type_from_request(x, &e->agreement));
    if (!data_subject_may_consent_to(w->subject, e->agreement))
        return refuse(x->why, GZ_CONFLICT, "这份授权只能由企业的代表人或经营者办理。");
    TRY(form_read(&w->form, fields, x->why));
    const struct bytes until = json_member_bytes(w->form.values, "until");
    if (until.n > 0) TRY(date_decode(until, &e->until));
    e->by = privacy_request_user_as_actor(x);
    e->version = json_member_bytes(x->body, "version");
    e->sm3 = json_member_bytes(x->body, "sm3");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char        *text = json_string_value(json_array_get(items, i));
        const struct bytes item = bytes_str(text == NULL ? "" : text);
        POOL_APPEND(&w->texts.pool, e->items, &item);
    }
    return pool_check_for_failed_allocation(&w->texts.pool);
}

static enum gz_err is_loan_contract_in_force(const struct privacy_request_context *x,
                                             int64_t loan_id, bool *is_in_force)
{
    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(x->bank->gate);
    DEFER(matter_keys_fini) struct matter_keys keys = {0};
    struct matter                              matter;
    TRY(matter_get_id(x->db, loan_id, &matter));
    TRY(matter_keys_get(x->bank, x->db, &matter, &keys));
    return contract_runs(x->db, loan_id, &keys, x->now.s * 1000, is_in_force);
}

static enum gz_err load_consent_state(struct consent_action_state *w, struct customer_consents *out)
{
    const enum agreement          a = w->event.agreement;
    const struct granted_consent *grant = data_subject_latest_consent(w->subject, a);
    w->showing = (struct consent_text_shown_to_user){
        .loan_id = w->subject->loan->matter_id,
        .account = w->x->user->id,
        .person_hash = w->subject->person_hash,
        .agreement = a,
        .shows_withdrawal_effects = w->event.kind >= CONSENT_PREVIEW_WITHDRAWAL};
    TRY(consent_text_shown_to_user_get_latest(w->x->db, &w->showing));
    TRY(all_agreement_versions_read(w->x->db, &w->texts));
    out->texts = w->texts.published;
    out->of[a].state = grant == NULL ? GRANT_NONE : grant->state;
    out->of[a].shown_version = bytes_str(w->showing.version);
    if (w->showing.shows_withdrawal_effects) out->of[a].withdrawal_previewed_at.s = w->showing.at_s;
    else out->of[a].shown_at.s = w->showing.at_s;
    return is_loan_contract_in_force(w->x, w->showing.loan_id, &out->is_contract_active);
}

static enum gz_err explain_consent_refusal(const struct consent_action_state *w,
                                           enum event_refusal                 refusal)
{
    const struct privacy_request_context *x = w->x;
    if (refusal == STEP_ITEMS)
        return refuse(x->why, GZ_MALFORMED, "必选的用途都同意，才能授权。请核对所选的用途。");
    if (refusal == STEP_PAST) return refuse(x->why, GZ_MALFORMED, "“授权到哪一天”不能早于今天。");
    if (refusal == STEP_ROLE) return refuse(x->why, GZ_DENIED, PERMISSION_REFUSAL);
    const char *sentence = "请返回，重新阅读现行的全文，并在 30 分钟内确认。";
    if (w->showing.shows_withdrawal_effects)
        sentence = "请返回，先看撤回的影响，并在 30 分钟内确认。";
    if (refusal == STEP_STATE) sentence = "这份授权现在没有生效，不需要撤回。";
    if (w->event.agreement == AGREEMENT_CONTRACT) sentence = "借款合同不是授权，不能在此办理。";
    return refuse(x->why, GZ_CONFLICT, sentence);
}

/* --- creating the records of given and withdrawn consents ------------------------------------- */

/* Adds a consent record to the list of records to be stored, and takes ownership of `fields`. */
static enum gz_err add_consent_record(struct consent_action_state *w, const char *kind,
                                      json_t *fields, const struct granted_consent *related_consent)
{
    struct manual_loan_record *a = pool_alloc(&w->texts.pool, sizeof *a);
    if (json_array_append_new(w->fields, fields) != 0 || a == NULL) return GZ_MEMORY;
    const char *channel = json_member_str(w->form.values, "channel");
    if (channel[0] == 0 || w->event.kind == CONSENT_GIVE) channel = "柜面";
    json_member_set(fields, "channel", bytes_str(w->x->is_on_phone ? "手机银行" : channel));
    json_member_set(fields, "agreement", bytes_str(agreement_label(w->event.agreement)));
    *a = (struct manual_loan_record){
        .loan_id = w->showing.loan_id, .kind = kind, .fields = fields, .next = w->records};
    a->is_by_customer = w->x->is_on_phone;
    if (related_consent != NULL) a->about = related_consent->record->id;
    w->records = a;
    return GZ_OK;
}

/* Withdraws all of the person's current consents to this agreement. Also called when the person
 * consents anew, so that the replaced consents no longer authorise any records. */
static enum gz_err add_consent_withdrawal_records(struct consent_action_state *w)
{
    static const char *const copied[] = {"consent_no", "subject.name", "subject.id_number",
                                         "subject.credit_code"};
    const char              *reason = w->event.kind == CONSENT_GIVE ? "由新的授权取代" : "本人撤回";
    POOL_EACH(g, w->subject->grants) {
        if (g->agreement != w->event.agreement || g->state != GRANT_LIVE) continue;
        json_t *fields = json_pack("{ss}", "reason", reason);
        for (size_t i = 0; i < COUNT_OF(copied); i++)
            json_member_set(fields, copied[i], voucher_recorded(g->record, bytes_str(copied[i])));
        TRY(add_consent_record(w, "consent.withdrawal", fields, g));
    }
    return GZ_OK;
}

static void set_consent_giver_fields(const struct data_subject *s, enum agreement a, json_t *fields)
{
    const struct granted_consent *earlier = data_subject_latest_consent(s, a);
    json_member_set(fields, "subject.name", s->name);
    json_member_set(fields, "subject.id_number", s->party.id_number);
    json_member_set(fields, "grantor.name", s->name);
    if (!agreement_concerns_company(a)) return;
    if (earlier != NULL)
        json_member_set(fields, "subject.credit_code",
                        loan_field_value(s->loan, earlier->record, "subject.credit_code"));
    json_member_set(fields, "subject.credit_code", s->credit_code);
    json_member_set(fields, "subject.name", s->firm);
}

static enum gz_err add_consent_grant_record(struct consent_action_state *w)
{
    const struct privacy_request_context   *x = w->x;
    const enum agreement                    a = w->event.agreement;
    const struct consent_agreement_version *text =
        find_published_agreement_version(&w->texts, a, bytes_str(w->showing.version));
    DEFER(buf_fini) struct buf purposes = {0};
    char                       number[ENTRY_ID_SIZE + 1];
    if (!x->is_on_phone && x->signed_document_scan.n == 0)
        return refuse(x->why, GZ_MALFORMED, "“授权书”未上传：请上传客户签字的扫描件");
    uuid_v7(x->now, number);
    POOL_EACH(item, w->event.items)
        TRY(buf_addf(&purposes, "%s%.*s", purposes.n == 0 ? "" : PURPOSE_SEPARATOR, (int)item->n,
                     item->p));
    json_t *fields =
        json_pack("{ss ss ss ss ss ss so}", "consent_no", number, "version", text->version, "scope",
                  text->scope, "receivers", text->receivers, "separate_consent", "是", "method",
                  x->is_on_phone ? "其他" : "柜面签字", "read_seconds",
                  json_sprintf("%lld", (long long)(x->now.s - w->showing.at_s)));
    TRY(add_consent_record(w, "consent.grant", fields, data_subject_latest_consent(w->subject, a)));
    json_member_set(fields, "purposes", buf_bytes(&purposes));
    json_member_set(fields, "template_sm3",
                    agreement_version_from_database_row(text, &w->texts.pool).sm3);
    json_member_set(fields, "valid_until", json_member_bytes(w->form.values, "until"));
    set_consent_giver_fields(w->subject, a, fields);
    return x->is_on_phone ? consent_render_pdf(x->now, fields, text->body, &w->document) : GZ_OK;
}

static enum gz_err guard_against_double_consent_submit(void *action_state, const char *)
{
    const struct consent_action_state *w = action_state;
    const enum gz_err                  e = consent_text_shown_to_user_delete(w->x->db, &w->showing);
    return e == GZ_MISSING ? refuse(w->x->why, GZ_CONFLICT, "刚才已经办好，请返回查看。") : e;
}

static enum gz_err apply_consent_event_effect(struct consent_action_state   *w,
                                              enum consent_event_side_effect effect)
{
    switch (effect) {
    case DO_RECORD_GRANT:
        TRY(add_consent_withdrawal_records(w));
        return add_consent_grant_record(w);
    case DO_RECORD_WITHDRAWAL: return add_consent_withdrawal_records(w);
    /* Stopping these uses of personal data needs no code here. Once the withdrawal is recorded,
     * every incoming record that needs this consent is rejected (check_consent.h). */
    case DO_STOP_ENTERPRISE_INQUIRY:
    case DO_STOP_PERSONAL_INQUIRY:
    case DO_STOP_RECOGNITION:
    case DO_STOP_IDENTITY_CHECK:
    /* The following effects arise only from a person's requests about personal data, which
     * personal_data_request.c handles. */
    case DO_TELL_PROTECTION_ASKED:
    case DO_TELL_CUSTOMER_ANSWERED:
    case DO_MARK_CREDIT:
    case DO_UNMARK_CREDIT: break;
    }
    return GZ_OK;
}

static enum gz_err store_consent_change_as_evidence(
    struct consent_action_state *w, const struct consent_event_side_effects *effects)
{
    const struct privacy_request_context *x = w->x;
    const struct manual_record_context    entering = {x->bank, x->db, x->user, NULL, x->now};
    char                                  id[ENTRY_ID_SIZE + 1];
    w->fields = json_array();
    for (size_t i = 0; i < effects->n; i++) TRY(apply_consent_event_effect(w, effects->of[i]));
    assert(w->records != NULL);
    w->records->files[0] = x->is_on_phone ? buf_bytes(&w->document) : x->signed_document_scan;
    w->records->on_record = guard_against_double_consent_submit;
    w->records->ctx = w;
    return enter_loan_record_by_hand(&entering, w->records, id, x->why);
}

/* --- detecting a renewed consent that changes nothing ----------------------------------------- */

static bool has_same_purposes(struct bytes recorded, struct consent_items items)
{
    size_t n = 0;
    for (size_t from = 0, at = 0; at <= recorded.n; at++) {
        const struct bytes rest = bytes_slice(recorded, at, recorded.n);
        if (rest.n > 0 && !bytes_starts(rest, BYTES_LIT(PURPOSE_SEPARATOR))) continue;
        if (!consent_items_contain(items, bytes_slice(recorded, from, at))) return false;
        from = at + strlen(PURPOSE_SEPARATOR);
        n++;
    }
    return n == items.n;
}

static bool is_same_as_granted_consent(const struct consent_action_state *w,
                                       const struct granted_consent      *g)
{
    const struct bytes until = json_member_bytes(w->form.values, "until");
    return date_to_days(g->from) <= event_beijing_day_number(&w->event.by) &&
           bytes_eq(voucher_recorded(g->record, BYTES_LIT("valid_until")), until) &&
           bytes_eq(voucher_recorded(g->record, BYTES_LIT("version")),
                    bytes_str(w->showing.version)) &&
           has_same_purposes(voucher_recorded(g->record, BYTES_LIT("purposes")), w->event.items);
}

/* Returns whether a consent given in the phone UI is identical to the one already in force, and so
 * needs no new record. A renewal at the bank's counter is always recorded, because it comes with a
 * newly signed document. */
static bool is_unchanged_consent_renewal(const struct consent_action_state *w)
{
    bool has_live = false;
    if (w->event.kind != CONSENT_GIVE || !w->x->is_on_phone) return false;
    POOL_EACH(g, w->subject->grants) {
        if (g->agreement != w->event.agreement || g->state != GRANT_LIVE) continue;
        if (!is_same_as_granted_consent(w, g)) return false;
        has_live = true;
    }
    return has_live;
}

enum gz_err consent_run_requested_action(const struct privacy_request_context *x,
                                         const struct data_subject            *s)
{
    DEFER(consent_action_state_fini) struct consent_action_state w = {x, s, .form.body = x->body};
    struct customer_consents                                     machine = {0};
    struct consent_event_side_effects                            effects = {0};
    TRY(parse_consent_request_body(&w));
    if (intake_is_closed() && w.event.kind < CONSENT_PREVIEW_WITHDRAWAL)
        return refuse(x->why, GZ_CONFLICT, SERVICE_ENDED "，不再接受新的授权。请联系贷款的支行。");
    TRY(load_consent_state(&w, &machine));
    const enum event_refusal refusal = consent_handle_event(&machine, &w.event, &effects);
    if (refusal != STEP_ACCEPTED) return explain_consent_refusal(&w, refusal);
    if (is_unchanged_consent_renewal(&w)) return GZ_OK;
    if (effects.n > 0) return store_consent_change_as_evidence(&w, &effects);
    if (!w.showing.shows_withdrawal_effects)
        (void)snprintf(w.showing.version, sizeof w.showing.version, "%s",
                       json_member_str(x->body, "version"));
    w.showing.at_s = x->now.s;
    DB_BEGIN(x->db);
    TRY(consent_text_shown_to_user_put(x->db, &w.showing));
    return db_commit(x->db);
}
