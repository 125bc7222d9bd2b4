#include "app/privacy/personal_data_request.h"

#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/suit/loan_parties.h"
#include "app/loan/loan_access_scope.h"
#include "app/privacy/personal_data_report.h"
#include "app/record/loan_text_encryption.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/operation/work_item_deadline.h"
#include "store/people/customer_message.h"

enum { REQUEST_TEXT_MAX = 500 };
#define REQUEST_SEALED_AS BYTES_LIT("data request")

const struct form_choice data_wish_choices[] = {{"复制信息", "copy"},    {"更正信息", "correct"},
                                                {"征信异议", "credit"},  {"删除信息", "erase"},
                                                {"解释说明", "explain"}, {0}};
const struct form_choice wish_outcome_choices[] = {
    {"同意", "done"}, {"部分同意", "partly"}, {"不同意", "refused"}, {0}};

static unsigned selected_choice_index(const struct form *form, const char *key,
                                      const struct form_choice *choices)
{
    unsigned i = 0;
    while (choices[i + 1].word != NULL && !json_member_is(form->values, key, choices[i].code)) i++;
    return i;
}

/* --- reading stored requests about personal data ---------------------------------------------- */

static void personal_data_request_fini(struct personal_data_request *r)
{
    json_decref(r->texts);
}

static enum gz_err decrypt_data_request(const struct privacy_request_context *x,
                                        struct personal_data_request         *r)
{
    DEFER(wiped_buf_fini) struct buf       text = {0};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    TRY(loan_text_decrypt(x->bank, x->db, r->row.loan_id, REQUEST_SEALED_AS, r->row.encrypted_texts,
                          &text));
    r->texts = json_parse(buf_bytes(&text));
    r->loan = json_member_str(r->texts, "loan");
    r->name = json_member_str(r->texts, "name");
    r->contract_no = json_member_str(r->texts, "contract_no");
    r->text = json_member_str(r->texts, "text");
    r->entered_by = json_member_str(r->texts, "entered_by");
    r->answer_text = json_member_str(r->texts, "ground");
    r->answered_by = json_member_str(r->texts, "answered_by");
    r->record = json_member_str(r->texts, "record");
    r->status = (struct personal_data_request_status){
        r->row.answered_s == DATA_REQUEST_OPEN ? DATA_REQUEST_PENDING : DATA_REQUEST_CLOSED,
        r->row.type, date_in_beijing((struct time){.s = r->row.requested_s})};
    (void)snprintf(r->number, sizeof r->number, "GR%06lld", (long long)r->row.id);
    return r->texts == NULL ? GZ_CORRUPT : GZ_OK;
}

/* Skips the data requests of a destroyed or damaged loan, so that the others are still listed. */
enum gz_err personal_data_requests_each(const struct privacy_request_context *x,
                                        enum personal_data_request_filter     filter,
                                        int64_t filter_value, data_request_visitor visit, void *ctx)
{
    DEFER(personal_data_request_rows_fini) struct personal_data_request_rows rows = {0};
    TRY(personal_data_requests_read(x->db, filter, filter_value, &rows));
    POOL_EACH(row, rows) {
        DEFER(personal_data_request_fini) struct personal_data_request r = {.row = *row};
        struct loan_branch                                             lent_by;
        enum gz_err e = loan_branch_of(x->bank, x->db, row->loan_id, &lent_by);
        if (e == GZ_OK && !x->is_on_phone && !loan_branch_is_in_user_scope(x->permit, &lent_by))
            continue;
        if (e == GZ_OK) e = decrypt_data_request(x, &r);
        if (e == GZ_CORRUPT)
            log_line(LOG_WARNING, "privacy", "a request does not open id=%lld", (long long)row->id);
        if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT) continue;
        TRY(e);
        TRY(visit(ctx, &r));
    }
    return GZ_OK;
}

/* --- storing a request about personal data ---------------------------------------------------- */

static enum gz_err create_staff_todo_for_data_request(const struct privacy_request_context *x,
                                                      const struct personal_data_request   *r)
{
    char                            key[TEXT_U64_SIZE];
    const struct work_item_deadline due = {
        .list_name = BYTES_LIT(DATA_REQUEST_LIST),
        .item_key = bytes_str(text_of_u64((uint64_t)r->row.id, key)),
        .due_action = BYTES_LIT("答复个人信息请求"),
        .loan_id = r->row.loan_id,
        .roles = permission_of(ACT_CONSENT_ANSWER)->roles,
        .due_at = beijing_midnight(personal_data_request_deadline(&r->status))};
    return work_item_deadline_put(x->db, &due);
}

static enum gz_err notify_customer_of_answer(const struct privacy_request_context *x,
                                             const struct personal_data_request   *r)
{
    char key[TEXT_U64_SIZE], link[CUSTOMER_MESSAGE_TEXT_SIZE];
    TRY(work_item_deadline_remove(x->db, BYTES_LIT(DATA_REQUEST_LIST),
                                  bytes_str(text_of_u64((uint64_t)r->row.id, key))));
    (void)snprintf(link, sizeof link, "/phone/data/%s", r->loan);
    return customer_message_add(x->db, r->row.person_hash, MESSAGE_REQUEST_ANSWERED, link,
                                r->number, x->now);
}

static enum gz_err apply_data_request_effect(const struct privacy_request_context *x,
                                             const struct personal_data_request   *r,
                                             enum consent_event_side_effect        effect)
{
    switch (effect) {
    case DO_TELL_PROTECTION_ASKED: return create_staff_todo_for_data_request(x, r);
    case DO_TELL_CUSTOMER_ANSWERED: return notify_customer_of_answer(x, r);
    /* Marking or unmarking a dispute on the customer's credit report is manual work. A to-do item
     * tells staff to do it in the credit bureau's system. */
    case DO_MARK_CREDIT:
    case DO_UNMARK_CREDIT:
    /* The effects below never result from a data request. They belong to consents, which
     * consent_grant_and_withdrawal.c handles. */
    case DO_RECORD_GRANT:
    case DO_RECORD_WITHDRAWAL:
    case DO_STOP_ENTERPRISE_INQUIRY:
    case DO_STOP_PERSONAL_INQUIRY:
    case DO_STOP_RECOGNITION:
    case DO_STOP_IDENTITY_CHECK: break;
    }
    return GZ_OK;
}

/* Encrypts and stores a personal data request, and carries out its side effects. Call it in a
 * transaction, holding the lock that blocks key rotation. */
static enum gz_err store_data_request(const struct privacy_request_context    *x,
                                      struct personal_data_request             r,
                                      const struct consent_event_side_effects *effects)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, sealed = {0};
    TRY(json_add_text(r.texts, &text));
    TRY(loan_text_encrypt(x->bank, x->db, r.row.loan_id, REQUEST_SEALED_AS, buf_bytes(&text),
                          &sealed));
    r.row.encrypted_texts = buf_bytes(&sealed);
    TRY(r.row.id == 0 ? personal_data_request_insert(x->db, &r.row)
                      : personal_data_request_store_answer(x->db, &r.row));
    for (size_t i = 0; i < effects->n; i++) TRY(apply_data_request_effect(x, &r, effects->of[i]));
    return GZ_OK;
}

/* --- submitting a request about personal data ------------------------------------------------- */

enum gz_err personal_data_request_submit(const struct privacy_request_context *x,
                                         const struct data_subject            *s)
{
    static const struct form_field fields[] = {
        {"what", "请求类型", .type = TYPED_CHOICE, .choices = data_wish_choices},
        {"text", "具体内容", .type = TYPED_LONG, .max = REQUEST_TEXT_MAX},
        {0}};
    DEFER(form_fini) struct form form = {.body = x->body};
    TRY(form_read(&form, fields, x->why));
    if (loan_first_contract(s->loan) == NULL)
        return refuse(x->why, GZ_CONFLICT, "这笔贷款的合同还没有登记，请联系贷款的支行。");
    struct personal_data_request_row row = {
        .loan_id = s->loan->matter_id,
        .type = selected_choice_index(&form, "what", data_wish_choices),
        .requested_s = x->now.s};
    memcpy(row.person_hash, s->person_hash, PERSON_HASH_SIZE);
    const struct consent_event        ask = {CONSENT_OPEN_REQUEST, privacy_request_user_as_actor(x),
                                             .request_type = row.type};
    struct customer_consents          machine = {0};
    struct consent_event_side_effects effects = {0};
    if (consent_handle_event(&machine, &ask, &effects) != STEP_ACCEPTED)
        return refuse(x->why, GZ_DENIED, PERMISSION_REFUSAL);
    DEFER(json_unref) json_t *texts = json_pack("{ss ss ss}", "loan", s->loan->matter, "text",
                                                json_member_str(form.values, "text"), "entered_by",
                                                x->is_on_phone ? "" : x->user->person);
    json_member_set(texts, "name", s->name);
    json_member_set(texts, "contract_no", data_subject_contract_no(s));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    DB_BEGIN(x->db);
    const struct personal_data_request r = {.row = row, .texts = texts, .status = machine.request};
    const enum gz_err                  e = store_data_request(x, r, &effects);
    if (e == GZ_CONFLICT) return refuse(x->why, e, "同一类请求正在办理，请等答复以后再提。");
    TRY(e);
    return db_commit(x->db);
}

/* --- answering a request about personal data -------------------------------------------------- */

void personal_data_request_add_answer_fields(struct form                    *form,
                                             enum personal_data_request_type type)
{
    const struct form_field fields[] = {
        {"outcome", "处理结果", .type = TYPED_CHOICE, .choices = wish_outcome_choices},
        {"ground", "答复内容", .type = TYPED_LONG, .max = REQUEST_TEXT_MAX,
         .hint = "客户将看到原文。未全部同意的，须写明理由和依据"},
        /* The following fields apply only to a request for a correction. */
        {"field", "更正项目", .type = TYPED_CHOICE, .is_optional = true,
         .choices = FORM_CHOICES({"联系电话", "phone"}, {"住所", "address"},
                                 {"送达地址", "service_address"}, {"电子邮箱", "email"},
                                 {"其他（记为附注）", "note"}),
         .hint = "姓名、证件号码、金额等先由经办在贷款页面更正，此处选择其他"},
        {"value", "更正为", .max = 200, .is_optional = true},
    };
    for (size_t i = 0; i < (type == DATA_REQUEST_CORRECT ? COUNT_OF(fields) : 2); i++)
        form_declare_and_read_field(form, &fields[i], NULL);
}

struct data_request_answer_context {
    const struct privacy_request_context *x;
    /* The data request being answered. This struct does not own its JSON texts. */
    struct personal_data_request          request;
    struct consent_event_side_effects     effects;
};

static enum gz_err store_request_answer(void *answer_context, const char *record_id)
{
    const struct data_request_answer_context *a = answer_context;
    const struct personal_data_request       *r = &a->request;
    json_member_set(r->texts, "record", bytes_str(record_id));
    const enum gz_err e = store_data_request(a->x, *r, &a->effects);
    return e == GZ_CONFLICT ? refuse(a->x->why, e, "该请求已答复：请刷新页面") : e;
}

static enum gz_err grant_data_correction_request(struct data_request_answer_context *a,
                                                 const json_t                       *values)
{
    const struct privacy_request_context            *x = a->x;
    const struct personal_data_request              *r = &a->request;
    DEFER(loan_facts_fini) struct loan_facts         loan = {0};
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    char                                             id[ENTRY_ID_SIZE + 1];
    const char *field = json_member_str(values, "field"), *value = json_member_str(values, "value");
    const bool  is_note = strcmp(field, "note") == 0;
    if (field[0] == 0 || value[0] == 0)
        return refuse(x->why, GZ_MALFORMED, "同意更正的，须填写“更正项目”和“更正为”");
    TRY(loan_facts_read_without_size_limit(x->bank, x->db, bytes_str(r->loan), &loan));
    TRY(loan_customers_read(x->bank, x->db, &loan, &customers));
    const struct person_role_in_loan *me =
        loan_customers_find(x->bank, &customers, r->row.person_hash);
    /* The requester may have been corrected away since. A note then goes to the contract. */
    const struct voucher_record *about = me != NULL ? me->party : loan_contract_or_ledger(&loan);
    if (about == NULL || (me == NULL && !is_note))
        return refuse(x->why, GZ_CONFLICT,
                      "该客户的证件号码已变更，或已不是当事人：“更正项目”请选择其他");
    if (me != NULL && me->has_no_record && !is_note)
        return refuse(x->why, GZ_CONFLICT,
                      "该客户的信息来自案件台账或手工添加：请在案件的“当事人和担保”中更正，"
                      "“更正项目”请选择其他");
    DEFER(json_unref) json_t *fields = is_note
                                           ? json_pack("{ss ss+++}", "reason", "补充说明", "note",
                                                       "依客户请求 ", r->number, "：", value)
                                           : json_pack("{ss ss ss+}", "field", field, "value",
                                                       value, "reason", "依客户请求 ", r->number);
    const struct manual_loan_record addition = {.kind = is_note ? "evidence.note"
                                                                : "evidence.correction",
                                                .about = about->id,
                                                .fields = fields,
                                                .on_record = store_request_answer,
                                                .ctx = a};
    return enter_loan_record_by_hand(
        &(struct manual_record_context){x->bank, x->db, x->user, x->permit, x->now}, &addition, id,
        x->why);
}

/* Refuses to grant a request for erasure while the loan's retention period is still running,
 * because the data cannot be destroyed before it ends. */
static enum gz_err check_retention_period_ended(const struct privacy_request_context *x,
                                                int64_t                               loan_id)
{
    struct date until;
    char        day[DATE_TEXT_SIZE];
    TRY(loan_get_retention_end_date(x, loan_id, &until));
    if (date_to_days(until) < date_to_days(date_in_beijing(x->now))) return GZ_OK;
    return refusef(x->why, GZ_CONFLICT,
                   "保存期限至 %s，期满前不能销毁：“处理结果”请选择部分同意或不同意",
                   date_encode(until, day));
}

static enum gz_err store_bank_answer_to_data_request(void *answer_context,
                                                     const struct personal_data_request *r)
{
    struct data_request_answer_context   *a = answer_context;
    const struct privacy_request_context *x = a->x;
    DEFER(form_fini) struct form          form = {.body = x->body};
    a->request = *r;
    TRY(loan_check_user_access_and_audit(x->bank, x->db, x->permit, r->row.loan_id));
    personal_data_request_add_answer_fields(&form, r->row.type);
    TRY(form_finish_and_report_errors(&form, x->why));
    const struct consent_event e = {
        CONSENT_ANSWER_REQUEST, privacy_request_user_as_actor(x),
        .outcome = selected_choice_index(&form, "outcome", wish_outcome_choices),
        .has_ground = true};
    if (consent_handle_event(&(struct customer_consents){.request = r->status}, &e, &a->effects) !=
        STEP_ACCEPTED)
        return refuse(x->why, GZ_CONFLICT, "该请求已答复：请刷新页面");
    a->request.row.outcome = e.outcome;
    a->request.row.answered_s = x->now.s;
    json_member_set(r->texts, "ground", json_member_bytes(form.values, "ground"));
    json_member_set(r->texts, "answered_by", bytes_str(x->user->person));
    if (r->row.type == DATA_REQUEST_CORRECT && e.outcome != DATA_REQUEST_REFUSED)
        return grant_data_correction_request(a, form.values);
    if (r->row.type == DATA_REQUEST_ERASE && e.outcome == DATA_REQUEST_DONE)
        TRY(check_retention_period_ended(x, r->row.loan_id));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    DB_BEGIN(x->db);
    TRY(store_request_answer(a, ""));
    return db_commit(x->db);
}

enum gz_err personal_data_request_answer(const struct privacy_request_context *x, int64_t id)
{
    struct data_request_answer_context a = {.x = x};
    TRY(personal_data_requests_each(x, REQUESTS_BY_ID, id, store_bank_answer_to_data_request, &a));
    return a.request.row.id != 0 ? GZ_OK : refuse(x->why, GZ_MISSING, "该请求不存在");
}
