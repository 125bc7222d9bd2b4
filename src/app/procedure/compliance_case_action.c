#include "app/procedure/compliance_case_action.h"

#include <stdio.h>

#include "app/audit_note.h"
#include "app/check_upload_can_be_opened.h"
#include "app/procedure/case_questions.h"
#include "app/procedure/case_recusal.h"
#include "app/record/intake_closed.h"
#include "app/record/read_record_field.h"
#include "app/record/seal_originals.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"
#include "store/people/customer_message.h"
#include "store/people/exit_customer.h"

enum { CUSTOMER_OPEN_CASES_MAX = 10, CUSTOMER_STEPS_MAX = 100, ATTACHMENT_MAX = 20 << 20 };

const char *compliance_refusal_message(enum event_refusal refusal)
{
    switch (refusal) {
    case STEP_TIME: return "本机时间早于上一步的时间：请校准时钟";
    case STEP_STATE: return "当前状态不能办理此操作：请刷新后查看";
    case STEP_ROLE: return PERMISSION_REFUSAL;
    case STEP_INTERESTED: return case_recusal_message(RECUSAL_ACCUSED);
    case STEP_SAME_PERSON: return "不能由前一环节的经办人办理：请由另一人操作";
    case STEP_HANDLER: return "只有处理人可以答复：请先指定处理人";
    case STEP_CHIEF: return "延长至 60 日须由负责人办理";
    case STEP_NO_MORE: return "期限已延至最长，不能再延";
    case STEP_LATE: return "已过办理此操作的期限";
    case STEP_EARLY: return "通知发出满 45 日后才能登记公告送达";
    case STEP_DATE: return "所填时间不能晚于现在";
    case STEP_OPEN_CASES: return "尚有未办结的补偿，不能转出";
    case STEP_TOO_MUCH: return "“金额”超过准备金余额";
    case STEP_NOT_DUE: return "该报告无须报送或已报送：请对照待报送的报告";
    case STEP_ALREADY: return "已是该状态，无须重复操作";
    case STEP_REPORTS: return "尚有报告未报送，不能关闭";
    case STEP_STOPPED: return "请先恢复新业务，再关闭事件";
    case STEP_TOO_SOON: return "“服务终止日”须在 60 日以后";
    case STEP_NOT_SENT: return "没有待送达的通知：尚未通知，或已登记送达";
    case STEP_CUSTOMERS: return "须到服务终止日，且全部客户的通知送达满 30 日";
    case STEP_UNDONE: return "尚有未完成的事项，不能签署";
    default: return "填写的内容超出范围：请核对金额和人数";
    }
}

static bool is_withdrawal_or_restart(enum procedure_kind kind, const struct procedure_event *e)
{
    if (kind == PROCEDURE_COMPENSATION) return e->kind == COMPENSATION_WITHDRAW;
    if (kind != PROCEDURE_GRIEVANCE) return false;
    const bool is_restart = e->kind == GRIEVANCE_ADD && e->choice != ADDED_BY_STAFF;
    return is_restart || e->kind == GRIEVANCE_WITHDRAW;
}

/* Whoever is named can no longer act, so naming the handlers would stall the complaint. */
static bool names_further_accused(enum procedure_kind kind, const struct procedure_event *e)
{
    return kind == PROCEDURE_GRIEVANCE && e->kind == GRIEVANCE_ADD && e->accused_accounts.n > 0;
}

bool compliance_event_is_barred(const struct compliance_user_context *u, enum procedure_kind kind,
                                const struct procedure_event *e)
{
    const bool is_reserved = is_withdrawal_or_restart(kind, e) || names_further_accused(kind, e);
    return is_reserved && !compliance_user_is_customer(u) &&
           !account_role_allows(u->account, ACT_GRIEVANCE_HANDLE);
}

struct compliance_case_change {
    const struct compliance_user_context *user;
    struct buf                           *why;
    json_t                               *event_json;
    /* The event's attached file, or NULL if there is none. */
    struct intake_value                  *attachment;
    /* Read before the transaction, and only for a payment. */
    const struct claim_payee             *payee;
    int64_t                               seen_mention; /* See case_recusal_check_names. */
    struct compliance_case                loaded_case;
    struct procedure_event                decoded_event;
    /* Follow-up work for after the event is stored: whether to open a compensation case, and
     * whether to stop accepting records from other systems. */
    bool                                  opens_compensation, closes_intake;
    size_t customer_open_cases; /* The number of open cases of a customer who is opening another. */
};

static void compliance_case_change_fini(struct compliance_case_change *t)
{
    compliance_case_fini(&t->loaded_case);
    json_decref(t->event_json);
}

static enum gz_err refuse_duplicate_case_from_customer(void *ctx, const struct procedure_row *row)
{
    struct compliance_case_change                     *t = ctx;
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    if (strcmp(row->person, t->loaded_case.row.person) != 0) return GZ_OK;
    if (++t->customer_open_cases >= CUSTOMER_OPEN_CASES_MAX)
        return refuse(t->why, GZ_CONFLICT, "您已有多件正在办理：请在其中补充，或拨打客服电话");
    TRY(compliance_case_replay_events(t->user->bank, t->user->db, &f));
    if (!json_member_is(json_array_get(f.events, 0), "reason",
                        json_member_str(t->event_json, "reason")))
        return GZ_OK;
    return refuse_all(t->why, GZ_CONFLICT, "银行已经收到同样的内容，编号是 ", row->number);
}

static enum gz_err open_new_case(struct compliance_case_change *t, struct date today)
{
    struct procedure_row         *row = &t->loaded_case.row, other;
    struct compliance_case_totals totals;
    struct db                    *db = t->user->db;
    if (row->kind == PROCEDURE_EXIT) {
        const enum gz_err e = procedure_row_of_exit(db, &other);
        if (e != GZ_MISSING) return e == GZ_OK ? refuse(t->why, GZ_CONFLICT, "已有退出计划") : e;
        TRY(shutdown_notices_delete_all(db));
    }
    TRY(compliance_case_totals_get(db, row->kind, &totals));
    (void)snprintf(row->number, sizeof row->number, "%s%04d%02d%02d-%03d",
                   procedure_tables[row->kind].number_prefix, today.year, today.month, today.day,
                   (int)totals.count + 1);
    (void)snprintf(row->person, sizeof row->person, "%s", json_member_str(t->event_json, "person"));
    if (json_object_get(t->event_json, "loan") != NULL)
        TRY(search_matter(db, json_member_bytes(t->event_json, "loan"), &row->matter_id));
    const enum gz_err is_party = compliance_case_check_party(db, row);
    if (is_party == GZ_MISSING && json_object_get(t->event_json, "grievance") == NULL)
        return refuse(t->why, GZ_MALFORMED,
                      "“客户证件号码”不属于该笔贷款的借款人或担保人：请核对证件号码和“合同编号”");
    if (is_party != GZ_MISSING) TRY(is_party);
    if (!compliance_user_is_customer(t->user)) return GZ_OK;
    return compliance_case_rows_visit(db, row->kind, PROCEDURE_NOT_ENDED,
                                      refuse_duplicate_case_from_customer, t);
}

/* Decodes a person's hash from hex. Returns NULL if the text is not such a hash. */
static const uint8_t *person_hash_from_hex(const char *hex, uint8_t out[PERSON_HASH_SIZE])
{
    return text_from_hex(bytes_str(hex), out, PERSON_HASH_SIZE) == GZ_OK ? out : NULL;
}

/* Stores the day on which one customer, or all customers, were sent or received the notice of the
 * service's shutdown. The change is rolled back if the state machine then refuses the event. */
static enum gz_err store_date_of_service_shutdown_notice(struct compliance_case_change *t)
{
    struct db     *db = t->user->db;
    uint8_t        hash[PERSON_HASH_SIZE];
    const uint8_t *person = person_hash_from_hex(json_member_str(t->event_json, "customer"), hash);
    const int64_t  today = event_beijing_day_number(&t->decoded_event.by);
    const bool     is_published = t->decoded_event.method == NOTICE_WAS_PUBLISHED;
    const char    *once = t->loaded_case.row.number;
    struct shutdown_notice_counts customer_counts;
    if (person == NULL &&
        (!permission_target_is_in_scope(&t->user->permit, &(struct permission_target){0}) ||
         (t->decoded_event.kind == EXIT_RECEIPT && !is_published)))
        return refuse(t->why, GZ_MALFORMED, "请填写“客户证件号码”");
    if (t->decoded_event.kind == EXIT_RECEIPT) {
        TRY(count_customers_by_shutdown_notice_state(db, person, &customer_counts));
        t->loaded_case.state_machine.exit.customer_notice_sent_on = customer_counts.first_sent_on;
        return service_shutdown_notice_mark_delivered(
            db, person, today, today - (is_published ? EXIT_PUBLIC_NOTICE_DAYS : 0));
    }
    TRY(service_shutdown_notice_mark_sent(db, person, today));
    TRY(count_customers_by_shutdown_notice_state(db, NULL,
                                                 &t->loaded_case.state_machine.exit.customers));
    if (t->decoded_event.method != NOTIFIED_BY_APP) return GZ_OK;
    if (person == NULL)
        return customer_message_add_for_all_customers(db, MESSAGE_SERVICE_ENDS, "/phone/exit", once,
                                                      t->decoded_event.by.at);
    return customer_message_add(db, person, MESSAGE_SERVICE_ENDS, "/phone/exit", once,
                                t->decoded_event.by.at);
}

static enum gz_err check_safeguards(struct compliance_case_change *t)
{
    const struct compliance_user_context *u = t->user;
    const char                           *voucher = json_member_str(t->event_json, "voucher");
    const enum case_recusal recusal = case_recusal_check(u, &t->loaded_case, &t->decoded_event);
    if (recusal != RECUSAL_NONE) return refuse(t->why, GZ_CONFLICT, case_recusal_message(recusal));
    TRY(case_questions_check(u, &t->loaded_case,
                             (struct case_step){&t->decoded_event, t->event_json, t->payee},
                             t->why));
    TRY(case_recusal_check_names(&t->loaded_case, &t->decoded_event, t->seen_mention, t->why));
    return voucher[0] == 0 ? GZ_OK : claim_payment_check_voucher(u->bank, u->db, voucher, t->why);
}

static enum gz_err check_case_event_allowed(struct compliance_case_change *t)
{
    const bool is_grievance = t->loaded_case.row.kind == PROCEDURE_GRIEVANCE;
    const bool is_of_fund =
        t->loaded_case.row.kind == PROCEDURE_COMPENSATION && t->decoded_event.kind >= FUND_FILL;
    int64_t stopped_s;
    if (case_recusal_is_barred(&t->loaded_case, t->user->account))
        return refuse(t->why, GZ_CONFLICT, case_recusal_message(RECUSAL_ACCUSED));
    const enum event_refusal refusal =
        is_of_fund != compliance_case_is_compensation_fund(&t->loaded_case.row)
            ? STEP_STATE
            : procedure_check_event(&t->loaded_case.state_machine, &t->decoded_event);
    if (refusal != STEP_ACCEPTED)
        return refuse(t->why, refusal == STEP_ROLE ? GZ_DENIED : GZ_CONFLICT,
                      compliance_refusal_message(refusal));
    if (compliance_event_is_barred(t->user, t->loaded_case.row.kind, &t->decoded_event))
        return refuse(t->why, GZ_DENIED,
                      "撤回、追加被投诉员工和登记客户或转办单位的新情况，须由消保岗或负责人办理");
    TRY(check_safeguards(t));
    if (json_member_is(t->event_json, "why", "mediation") && t->attachment == NULL)
        return refuse(t->why, GZ_MALFORMED, "调解须在“附件”中上传客户的同意书");
    if (is_grievance && t->decoded_event.kind == GRIEVANCE_ADD &&
        compliance_user_is_customer(t->user) &&
        json_array_size(t->loaded_case.events) >= CUSTOMER_STEPS_MAX)
        return refuse(t->why, GZ_CONFLICT, "补充的次数太多：请拨打客服电话");
    if (!is_of_fund || t->decoded_event.kind != FUND_RELEASE) return GZ_OK;
    TRY(new_business_stopped_since(t->user->db, &stopped_s));
    return stopped_s == 0 ? GZ_OK
                          : refuse(t->why, GZ_BUSY, NEW_BUSINESS_STOPPED "：恢复后才能转出");
}

/* Sends a message about the case to one customer, or to all if person is NULL. */
static enum gz_err notify_customers_of_case_event(const struct compliance_case_change *t,
                                                  const uint8_t *person, const char *phone_page)
{
    static const enum customer_message_kind kinds[] = {MESSAGE_COMPLAINT, MESSAGE_COMPENSATION,
                                                       MESSAGE_INCIDENT, MESSAGE_SERVICE_ENDS};
    const struct procedure_row             *row = &t->loaded_case.row;
    char link[CUSTOMER_MESSAGE_TEXT_SIZE], once[CUSTOMER_MESSAGE_TEXT_SIZE];
    (void)snprintf(link, sizeof link, "/phone/%s", phone_page);
    (void)snprintf(once, sizeof once, "%s/%zu", row->number,
                   json_array_size(t->loaded_case.events));
    if (person == NULL)
        return customer_message_add_for_all_customers(t->user->db, kinds[row->kind], link, once,
                                                      t->decoded_event.by.at);
    return customer_message_add(t->user->db, person, kinds[row->kind], link, once,
                                t->decoded_event.by.at);
}

static enum gz_err apply_case_event_effect(struct compliance_case_change *t,
                                           struct procedure_side_effect   effect)
{
    const char *page = procedure_tables[t->loaded_case.row.kind].list_name;
    uint8_t     person[PERSON_HASH_SIZE];
    switch (effect.verb) {
    case THEN_TELL_CUSTOMER: /* A case entered by staff may have no customer to notify. */
        if (person_hash_from_hex(t->loaded_case.row.person, person) == NULL) break;
        return notify_customers_of_case_event(t, person, page);
    case THEN_TELL_CUSTOMERS: return notify_customers_of_case_event(t, NULL, page);
    case THEN_OPEN_COMPENSATION:
        t->opens_compensation = !case_questions_link_claim(t->event_json);
        break;
    case THEN_CLOSE_INTAKE: t->closes_intake = true; break;
    /* Staff get no separate message, because the case already appears on their to-do list. A
     * shortfall in the compensation fund is reported by an alarm (compliance_update_alarms). */
    case THEN_TELL:
    /* The four effects below need no code here. Staff perform them by hand, following the
     * instructions on the case's page (compliance_case_detail_rows.c). */
    case THEN_TELL_AFFECTED:
    case THEN_REPORT:
    case THEN_CALL:
    case THEN_CLOSE_LOG:
    /* Stopping and resuming the bank's new business need no code here. The time of the stop is
     * stored in the case's database row, where new_business_stopped_since finds it. */
    case THEN_STOP:
    case THEN_RESUME:
    /* Counting the case in the statistics needs no code here, because they are computed later from
     * the stored events. */
    case THEN_COUNT:
    /* Publishing the report needs no code here, because the event's evidence record goes on the
     * chain like any other record. */
    case THEN_PUBLISH_REPORT: break;
    }
    return GZ_OK;
}

/* Detects that a customer's follow-up message on a complaint repeats the previous one. This happens
 * when the phone resends a request whose response was lost. */
static enum gz_err detect_duplicate_complaint_follow_up(const struct compliance_case_change *t,
                                                        bool *is_repeat)
{
    const json_t *last =
        json_array_get(t->loaded_case.events, json_array_size(t->loaded_case.events) - 1);
    DEFER(json_unref) json_t        *again = json_deep_copy(t->event_json);
    DEFER(wiped_buf_fini) struct buf file = {0};
    char                             hex[2 * HASH_SIZE + 1];
    if (again == NULL) return GZ_MEMORY;
    (void)json_object_set(again, "at", json_object_get(last, "at"));
    (void)json_object_set(again, "record", json_object_get(last, "record"));
    *is_repeat = t->loaded_case.row.kind == PROCEDURE_GRIEVANCE &&
                 t->decoded_event.kind == GRIEVANCE_ADD && compliance_user_is_customer(t->user) &&
                 json_equal(again, last);
    if (!*is_repeat || t->attachment == NULL) return GZ_OK;
    const struct hash sm3 = original_hash(t->attachment, SUITE_GM);
    text_to_hex(BYTES_OF(sm3.b), hex);
    TRY(record_read_field_value(t->user->bank, t->user->db, json_member_int(last, "record"),
                                "file/1", &file));
    *is_repeat = file.n > 0 && memmem(file.p, file.n, hex, strlen(hex)) != NULL;
    return GZ_OK;
}

/* Reads the case and refuses the event if the case's state does not allow it. Call it in a
 * transaction. */
static enum gz_err load_case_and_check_event(struct compliance_case_change *t)
{
    const struct account     *who = t->user->account;
    const struct time         now = clock_now();
    struct compliance_case   *f = &t->loaded_case;
    struct event_field_reader r = {.object = t->event_json};
    char                      at[TIME_TEXT_SIZE];
    if (json_object_update_new(
            t->event_json, json_pack("{ss ss ss}", "at", format_beijing_rfc3339(now.s, at), "by",
                                     who->name, "role", compliance_user_role_name(t->user))) != 0)
        return GZ_MEMORY;
    t->decoded_event = compliance_event_decode(f->row.kind, &r);
    if (r.has_error) return refuse(t->why, GZ_MALFORMED, compliance_refusal_message(STEP_FORM));
    if (f->row.number[0] == 0) TRY(open_new_case(t, date_in_beijing(now)));
    TRY(compliance_case_replay_events(t->user->bank, t->user->db, f));
    if (is_service_shutdown_notice_event(f->row.kind, t->decoded_event.kind))
        TRY(store_date_of_service_shutdown_notice(t));
    return check_case_event_allowed(t);
}

static enum gz_err apply_and_store_case_event(struct compliance_case_change *t)
{
    struct compliance_case *f = &t->loaded_case;
    bool                    is_repeat;
    TRY(load_case_and_check_event(t));
    TRY(detect_duplicate_complaint_follow_up(t, &is_repeat));
    if (is_repeat) return GZ_OK;
    const int64_t                       fund_before = f->state_machine.compensation.fund_fen;
    const struct procedure_side_effects acts =
        procedure_apply_event(&f->state_machine, &t->decoded_event);
    f->row.fund_fen += f->state_machine.compensation.fund_fen - fund_before;
    TRY(compliance_case_append_event(t->user->bank, t->user->db, f, t->event_json, t->attachment));
    for (size_t i = 0; i < acts.n; i++) TRY(apply_case_event_effect(t, acts.of[i]));
    if (f->row.kind != PROCEDURE_INCIDENT || t->decoded_event.kind != INCIDENT_WARN) return GZ_OK;
    uint8_t person[PERSON_HASH_SIZE];
    return notify_customers_of_case_event(
        t, person_hash_from_hex(json_member_str(t->event_json, "person"), person), "exit");
}

static enum gz_err open_compensation_for_complaint(const struct compliance_case_change *g)
{
    const json_t               *first = json_array_get(g->loaded_case.events, 0);
    const struct account_names *names = &g->loaded_case.state_machine.accused_accounts;
    if (g->decoded_event.fen == 0)
        return refuse(g->why, GZ_MALFORMED, "客户有损失的，请填写“损失金额”");
    json_t *against = json_array();
    for (size_t i = 0; i < names->n; i++)
        json_array_append_new(against, json_stringn((const char *)names->of[i].p, names->of[i].n));
    DEFER(compliance_case_change_fini) struct compliance_case_change t = {
        .user = g->user, .why = g->why, .loaded_case.row.kind = PROCEDURE_COMPENSATION};
    t.event_json =
        json_pack("{ss ss ss ss so sO* sO* sO*}", "event", "claim", "loss",
                  json_member_str(g->event_json, "amount"), "reason",
                  json_member_str(g->event_json, "reason"), "grievance", g->loaded_case.row.number,
                  "against", against, "loan", json_object_get(first, "loan"), "person",
                  json_object_get(first, "person"), "contact", json_object_get(first, "contact"));
    return apply_and_store_case_event(&t);
}

static enum gz_err attach_file_to_case_event(struct compliance_case_change      *t,
                                             const struct compliance_event_form *form,
                                             struct bytes file, struct intake_value *out)
{
    const char                          *slash = strchr(content_type_of(file), '/');
    const struct compliance_event_field *m = form->fields;
    while (m->field.key != NULL && m->slot != SLOT_FILE) m++;
    if (m->field.key == NULL) return refuse(t->why, GZ_MALFORMED, "此操作不能带附件");
    if (slash == NULL || file.n > ATTACHMENT_MAX)
        return refuse(t->why, GZ_MALFORMED, "“附件”须为 20 MB 以内的 PDF、JPEG 或 PNG 文件");
    if (t->loaded_case.row.kind == PROCEDURE_GRIEVANCE ||
        t->loaded_case.row.kind == PROCEDURE_COMPENSATION)
        TRY(uploaded_file_check_can_be_opened(file, t->why));
    TRY(json_put(t->event_json, "file", json_sprintf("attachment.%s", slash + 1)));
    *out = (struct intake_value){.file_name = json_member_bytes(t->event_json, "file"),
                                 .media_type = content_type_of(file),
                                 .original = file};
    t->attachment = out;
    return GZ_OK;
}

/* Checks whether the case's state allows the event, in a transaction that is rolled back. */
static enum gz_err dry_run_case_event(struct compliance_case_change *t)
{
    DB_BEGIN(t->user->db);
    return load_case_and_check_event(t);
}

/* Stores the event's attached file before the transaction that stores the event. The event is first
 * tried in a dry run, so that a refused event stores no file. The dry run also finds the case's
 * loan. */
static enum gz_err stage_attachment(const struct compliance_case_change *t,
                                    struct staged_files                 *staged)
{
    DEFER(compliance_case_change_fini) struct compliance_case_change rehearsal = *t;
    rehearsal.event_json = json_deep_copy(t->event_json);
    TRY(dry_run_case_event(&rehearsal));
    return compliance_case_stage_attachment(t->user->bank, t->user->db, &rehearsal.loaded_case.row,
                                            staged, t->attachment);
}

enum gz_err compliance_case_run_action(const struct compliance_user_context *u,
                                       struct compliance_action_request *r, struct buf *why)
{
    const struct compliance_event_form *form = &procedure_tables[r->row.kind].forms[r->event];
    DEFER(claim_payee_fini) struct claim_payee                       payee = {0};
    DEFER(compliance_case_change_fini) struct compliance_case_change t = {
        .user = u,
        .why = why,
        .payee = &payee,
        .seen_mention = json_member_int(r->body, "seen"),
        .loaded_case.row = r->row};
    DEFER(staged_files_fini) struct staged_files staged = {0};
    struct intake_value                          attachment;
    t.event_json =
        json_pack("{ss ss}", "event", procedure_machines[r->row.kind]->event_rules[r->event].name,
                  "reason", form->label);
    TRY(compliance_form_read_answers(u, form, r->body, t.event_json, why));
    if (r->attachment.n > 0) TRY(attach_file_to_case_event(&t, form, r->attachment, &attachment));
    if (r->row.kind == PROCEDURE_COMPENSATION && r->event == COMPENSATION_FIND)
        TRY(json_put(t.event_json, FINDING_IS_FOR_CUSTOMER, json_true()));
    if (form->permission == ACT_EXIT_SIGN)
        json_object_set_new(t.event_json, "undone", json_integer(r->exit_blocker_count));
    if (r->row.kind == PROCEDURE_COMPENSATION && r->event == COMPENSATION_PAY)
        TRY(claim_payment_read_payee(u->bank, u->db, &r->row, &payee));
    if (!witness_clock_is_trusted(u->bank->clock))
        return refuse(t.why, GZ_BUSY, "暂时无法与法院核对时钟：请稍后重试");

    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(u->bank->gate);
    if (t.attachment != NULL) TRY(stage_attachment(&t, &staged));
    DB_BEGIN(u->db);
    TRY(apply_and_store_case_event(&t));
    audit_note_add_accessed_object(bytes_str(t.loaded_case.row.number));
    if (t.opens_compensation) TRY(open_compensation_for_complaint(&t));
    TRY(staged_files_commit(&staged, u->db));
    if (t.closes_intake) intake_close(date_of_days(t.loaded_case.state_machine.exit.signed_on));
    r->row = t.loaded_case.row;
    return GZ_OK;
}
