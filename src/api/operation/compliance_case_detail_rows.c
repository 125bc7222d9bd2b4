#include "api/operation/compliance_procedure_view.h"
#include "app/litigation/lists/deadline_cache.h"
#include "app/procedure/case_recusal.h"
#include "app/procedure/claim_payment.h"
#include "app/procedure/compliance_case_text.h"
#include "app/procedure/incident_warnings.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "compliance/masking.h"
#include "host/json_type_conversions.h"
#include "litigation/working_day_calendar.h"
#include "store/people/exit_customer.h"

struct case_detail_rows_builder {
    const struct compliance_page_context *view;
    const struct compliance_case         *procedure_case;
    json_t                               *facts;
    /* The text of the detail row that is being built for the page. */
    struct buf                           *text;
    bool                                  is_for_customer;
};

/* Appends `text` to the buffer s->text, then moves the buffer's content into a new page row
 * labelled `name`. An empty row is left out. */
static enum gz_err append_detail_row(const struct case_detail_rows_builder *s, const char *name,
                                     const char *text)
{
    TRY(buf_add_str(s->text, text));
    if (s->text->n == 0) return GZ_OK;
    json_t *fact = json_pack("{ss ss%}", "name", name, "says", s->text->p, s->text->n);
    s->text->n = 0;
    return json_append(s->facts, fact);
}

static void set_field_of_last_detail_row(const struct case_detail_rows_builder *s, const char *key,
                                         json_t *value)
{
    json_object_set_new(json_array_get(s->facts, json_array_size(s->facts) - 1), key, value);
}

static enum gz_err add_due_regulator_report_row(const struct case_detail_rows_builder *s,
                                                const char *to, const char *title)
{
    DEFER(wiped_buf_fini) struct buf draft = {0};
    TRY(buf_add_all(s->text, "向", to, "报送"));
    TRY(append_detail_row(s, "须报送", title));
    TRY(compliance_draft_regulator_report(s->view->user.db, s->procedure_case,
                                          s->view->user.permit.head_branch, to, title, &draft));
    set_field_of_last_detail_row(s, "draft", json_stringn((const char *)draft.p, draft.n));
    return GZ_OK;
}

static enum gz_err add_grievance_detail_rows(const struct case_detail_rows_builder *s)
{
    static const char *const authorities[] = {
        [VIA_PBC] = "人民银行", [VIA_NFRA] = "金融监管局", [VIA_PCAC] = "中国支付清算协会"};
    const struct procedure *p = &s->procedure_case->state_machine;
    char                    day[DATE_TEXT_SIZE];
    if (p->grievance.appeal_deadline != 0)
        TRY(append_detail_row(s, "其他途径",
                              "可申请调解、仲裁，提起诉讼，或向人民银行、金融监管局反映"));
    if (s->is_for_customer) return append_detail_row(s, "请注意", "如有诉讼，法院的期限照常计算");
    if (p->state < GRIEVANCE_ANSWERED && p->grievance.handler.n == 0)
        TRY(append_detail_row(s, "未分配",
                              s->procedure_case->has_lost_handler
                                  ? "原处理人已离职、调岗或须回避，请重新指定处理人"
                                  : "请指定处理人"));
    if (grievance_is_late(p, procedure_day_of(s->view->now.s)))
        TRY(append_detail_row(s, "办理时效", "已超过承诺的答复期限"));
    if (p->state == GRIEVANCE_CLOSED)
        TRY(append_detail_row(s, "至少保存至",
                              date_encode(grievance_keep_until(p->last_event_at.s), day)));
    if (p->state < GRIEVANCE_ANSWERED || authorities[p->grievance.channel] == NULL ||
        !procedure_may_read_case_texts(s->view, s->procedure_case))
        return GZ_OK;
    return add_due_regulator_report_row(s, authorities[p->grievance.channel], "办理情况报告");
}

/* Tells finance, and the customer, where an approved sum is to go. */
static enum gz_err add_payee_rows(const struct case_detail_rows_builder *s)
{
    DEFER(claim_payee_fini) struct claim_payee payee = {0};
    const struct compliance_user_context      *u = &s->view->user;
    const struct compliance_case              *f = s->procedure_case;
    const bool pays = account_role_allows(u->account, ACT_COMPENSATION_PAY) &&
                      !case_recusal_is_barred(f, u->account);
    if (f->state_machine.state != COMPENSATION_APPROVED || !(pays || s->is_for_customer))
        return GZ_OK;
    TRY(claim_payment_read_payee(u->bank, u->db, &f->row, &payee));
    TRY(buf_add(s->text, buf_bytes(&payee.name)));
    TRY(append_detail_row(s, "收款人", ""));
    if (pays)
        TRY(append_detail_row(s, "姓名和电话",
                              json_member_str(json_array_get(f->events, 0), "contact")));
    if (payee.account[0] == 0)
        return append_detail_row(s, "收款账号",
                                 pays ? "未记录其还款账号，请向客户核实本人的账号"
                                      : "银行会向您核实，不会问您的密码");
    TRY(buf_add_str(s->text, "该笔贷款的还款账号，尾号 "));
    return append_detail_row(s, "收款账号", payee.account);
}

static enum gz_err add_linked_complaint(void *rows, const struct compliance_case *complaint)
{
    const struct case_detail_rows_builder *s = rows;
    JSON_EACH(event, complaint->events)
        if (json_member_is(event, "claim", s->procedure_case->row.number))
            return append_detail_row(s, "关联投诉", complaint->row.number);
    return GZ_OK;
}

/* Tells the customer how the approved finding leads from his claim to the award. */
static enum gz_err add_finding_rows(const struct case_detail_rows_builder *s)
{
    const struct compliance_case *f = s->procedure_case;
    size_t                        i = json_array_size(f->events) - 1;
    while (i > 0 && compliance_case_event_at(f, i).kind != COMPENSATION_FIND) i--;
    const struct procedure_event finding = compliance_case_event_at(f, i);
    const json_t                *event = json_array_get(f->events, i);
    TRY(append_yuan_amount(finding.fen, s->text));
    TRY(append_detail_row(s, "银行查实的损失", ""));
    const int64_t own_fen = finding.fen - f->state_machine.compensation.amount_fen;
    if (own_fen > 0) {
        TRY(buf_addf(s->text, "银行认为您有 %lld%% 的责任，扣除 ",
                     (long long)finding.whole_number));
        TRY(append_yuan_amount(own_fen, s->text));
    }
    TRY(append_detail_row(s, "您自己承担", ""));
    return append_detail_row(s, "认定依据",
                             json_member_bool(event, FINDING_IS_FOR_CUSTOMER)
                                 ? json_member_str(event, "reason")
                                 : "请拨打客服电话询问");
}

static enum gz_err add_compensation_detail_rows(const struct case_detail_rows_builder *s)
{
    const struct compensation_claim *c = &s->procedure_case->state_machine.compensation;
    if (compliance_case_is_compensation_fund(&s->procedure_case->row)) {
        TRY(append_yuan_amount(c->fund_fen, s->text));
        return append_detail_row(s, "余额", c->fund_fen < 0 ? "（本行垫付，须补足）" : "");
    }
    TRY(append_detail_row(
        s, "来自投诉", json_member_str(json_array_get(s->procedure_case->events, 0), "grievance")));
    struct case_detail_rows_builder rows = *s;
    TRY(compliance_cases_visit(
        &(struct compliance_case_search){s->view->user.bank, s->view->user.db, PROCEDURE_GRIEVANCE,
                                         &s->procedure_case->row, add_linked_complaint, &rows}));
    TRY(append_yuan_amount(c->claimed_fen, s->text));
    TRY(append_detail_row(s, "申请金额", ""));
    if (c->approver.n == 0 &&
        (s->is_for_customer || s->procedure_case->state_machine.state != COMPENSATION_FOUND))
        return GZ_OK;
    if (s->is_for_customer) TRY(add_finding_rows(s));
    TRY(append_yuan_amount(c->amount_fen, s->text));
    TRY(append_detail_row(s, "补偿金额", s->is_for_customer ? "。如不同意，可以投诉" : ""));
    return add_payee_rows(s);
}

static enum gz_err add_warning_rows(const struct case_detail_rows_builder *s)
{
    const struct incident_warnings w = incident_warnings_of(s->procedure_case);
    const bool is_closed = s->procedure_case->state_machine.state == INCIDENT_CLOSED;
    if (!w.leaves_customers_untold) return GZ_OK;
    if (w.persons_told > 0)
        TRY(buf_addf(s->text, "已逐一告知 %zu 人，尚未告知其他客户", w.persons_told));
    else if (w.has_outgrown_warning)
        TRY(buf_add_str(s->text, "告知客户后，涉及的数据又有增加，尚未再次告知"));
    else TRY(buf_add_str(s->text, "事件涉及数据，尚未告知受影响的客户"));
    TRY(append_detail_row(s, is_closed ? "关闭时" : "须告知", ""));
    return append_detail_row(s, "未告知理由", w.untold_reason);
}

static enum gz_err add_incident_detail_rows(const struct case_detail_rows_builder *s)
{
    static const char *const   calls[] = {"总行（立即）；", "分行行长（15 分钟内）；",
                                          "负责人、消保岗（15 分钟内），法院运维人员；", "",
                                          "运维岗（15 分钟内）"};
    const struct procedure    *p = &s->procedure_case->state_machine;
    const unsigned             grade = incident_severity_grade(&p->incident);
    struct due_incident_report due[INCIDENT_REPORTS];
    TRY(append_detail_row(s, "事件级别", incident_grade_label(&p->incident)));
    TRY(incident_append_impact_text(p->incident.facts, s->text));
    TRY(append_detail_row(s, "影响", ""));
    if (p->state == INCIDENT_CLOSED) return add_warning_rows(s);
    for (size_t i = grade - 1; i < COUNT_OF(calls); i++) TRY(buf_add_str(s->text, calls[i]));
    TRY(append_detail_row(s, "须联络",
                          grade == INCIDENT_LOWEST_GRADE - 1 ? "；负责人（1 小时内）" : ""));
    TRY(buf_add(s->text, s->view->incident_call_list));
    TRY(append_detail_row(s, "联络名单", ""));
    TRY(add_warning_rows(s));
    for (size_t i = 0, n = incident_list_due_reports(p, due); i < n; i++) {
        TRY(append_beijing_date_time(due[i].due_s, s->text));
        TRY(buf_add_str(s->text, " 前"));
        TRY(add_due_regulator_report_row(s, report_rule_choices[due[i].authority].word,
                                         report_kind_choices[due[i].kind].word));
    }
    return GZ_OK;
}

enum { OPEN_CASES_NAMED_MAX = 50 };

struct open_case_list {
    struct buf text;
    size_t     n;
    bool       is_clear;
};

static void open_case_list_fini(struct open_case_list *l)
{
    wiped_buf_fini(&l->text);
}

static enum gz_err add_case_if_open(void *ctx, const struct suit_report_figures_with_history *c)
{
    struct open_case_list *l = ctx;
    if (!c->figures->is_open || ++l->n > OPEN_CASES_NAMED_MAX) return GZ_OK;
    TRY(buf_add_str(&l->text, l->n > 1 ? "、" : ""));
    TRY(mask_add(l->is_clear ? MASK_NONE : MASK_LAST6, bytes_str(c->history->contract_no),
                 &l->text));
    return buf_add_all(&l->text, "（", suit_stage_wording(c->figures->stage).label, "）");
}

/* Adds what the end of the service leaves behind. Neither prevents the signature. */
static enum gz_err add_rows_before_shut(const struct case_detail_rows_builder *s)
{
    const struct compliance_user_context            *u = &s->view->user;
    DEFER(open_case_list_fini) struct open_case_list cases = {
        .is_clear = account_role_allows(u->account, ACT_SUIT_LIST)};
    int64_t loans_n;
    TRY(exit_customers_count_loans_without(u->db, &loans_n));
    if (loans_n > 0)
        TRY(buf_addf(s->text, "%lld 笔贷款没有带证件号码的当事人，收不到通知", (long long)loans_n));
    TRY(append_detail_row(s, "须另行通知", ""));
    if (loans_n > 0 || s->procedure_case->state_machine.exit.customers.unreceived > 0)
        TRY(append_detail_row(s, "未送达名单",
                              "由运维岗执行 guzheng exit export，保管人解密后见 unreached.txt"));
    TRY(deadline_cache_each_suit(s->view->days, &u->permit, date_in_beijing(s->view->now),
                                 add_case_if_open, &cases));
    if (cases.n == 0) return GZ_OK;
    TRY(buf_addf(s->text, "%zu 件未审结或未结清。终止服务后不再接收还款，欠款停止计算，", cases.n));
    TRY(buf_add_str(s->text, "还款也不再报送法院。合同编号："));
    TRY(buf_add(s->text, buf_bytes(&cases.text)));
    return append_detail_row(s, "未了结案件",
                             cases.n > OPEN_CASES_NAMED_MAX ? "等，其余见诉讼案件列表" : "");
}

static enum gz_err add_shutdown_detail_rows(const struct case_detail_rows_builder *s)
{
    const struct service_shutdown_plan *x = &s->procedure_case->state_machine.exit;
    const int64_t ends = shutdown_service_end_day_for_customer(x, x->customers.last_received_on);
    char          day[DATE_TEXT_SIZE];
    if (s->procedure_case->state_machine.state == EXIT_ABANDONED)
        return append_detail_row(s, "通知", "退出计划已取消，服务照常");
    TRY(compliance_draft_service_shutdown_notice(s->procedure_case, s->text));
    TRY(append_detail_row(s, "通知", ""));
    if (ends != 0) TRY(append_detail_row(s, "服务保留至", date_encode(date_of_days(ends), day)));
    if (s->is_for_customer) return GZ_OK;
    if (s->procedure_case->state_machine.state == EXIT_FINISHED)
        TRY(append_detail_row(s, "后续事项",
                              "请法院将本行除名或停止共签，再停止进程，删除签名私钥"));
    TRY(buf_addf(s->text, "共 %lld 人，未通知 %lld 人，未送达 %lld 人",
                 (long long)x->customers.customers_n, (long long)x->customers.unsent,
                 (long long)x->customers.unreceived));
    TRY(append_detail_row(s, "客户", ""));
    if (s->procedure_case->state_machine.state < EXIT_SHUT) TRY(add_rows_before_shut(s));
    return add_due_regulator_report_row(s, "人民银行", "报告");
}

static enum gz_err add_contract_number_to_case_details(const struct case_detail_rows_builder *s)
{
    DEFER(wiped_buf_fini) struct buf number = {0};
    const struct account            *who = s->view->user.account;
    const bool is_clear = s->is_for_customer || account_role_allows(who, ACT_SUIT_LIST) ||
                          account_role_allows(who, ACT_COMPENSATION_PAY) ||
                          procedure_may_read_case_texts(s->view, s->procedure_case);
    TRY(append_contract_number_of_loan(&s->view->user, s->procedure_case->row.matter_id, &number));
    TRY(mask_add(is_clear ? MASK_NONE : MASK_LAST6, buf_bytes(&number), s->text));
    return append_detail_row(s, "合同编号", "");
}

/* Adds the customer's name. A loan may have several borrowers and guarantors, so staff need the
 * name to reply or to pay. */
static enum gz_err add_customer_name_row(const struct case_detail_rows_builder *s)
{
    DEFER(claim_payee_fini) struct claim_payee known = {0};
    const struct compliance_user_context      *u = &s->view->user;
    const bool              is_clear = procedure_may_read_case_texts(s->view, s->procedure_case);
    const struct procedure *p = &s->procedure_case->state_machine;
    const bool              has_payee_row =
        p->kind == PROCEDURE_COMPENSATION && p->state == COMPENSATION_APPROVED;
    if (!is_clear && (has_payee_row || !account_role_allows(u->account, ACT_COMPENSATION_PAY)))
        return GZ_OK;
    TRY(claim_payment_read_payee(u->bank, u->db, &s->procedure_case->row, &known));
    if (known.customer.n == 0) return GZ_OK;
    TRY(mask_add(is_clear ? MASK_NONE : MASK_NAME, buf_bytes(&known.customer), s->text));
    return append_detail_row(s, "客户", "");
}

static enum gz_err add_withdrawal_row(const struct case_detail_rows_builder *s)
{
    const struct procedure *p = &s->procedure_case->state_machine;
    const struct bytes      login = case_recusal_withdrawal_asker(s->procedure_case);
    const unsigned          decided =
        p->kind == PROCEDURE_GRIEVANCE ? GRIEVANCE_ANSWERED : COMPENSATION_APPROVED;
    struct account asker;
    if (login.n == 0 || p->state >= decided) return GZ_OK;
    TRY(account_get(s->view->user.db, login, &asker));
    TRY(buf_add_str(s->text, asker.person));
    return append_detail_row(s, "待确认",
                             "登记了客户撤回，须由另一名消保岗或负责人向客户核实后撤回");
}

static enum gz_err add_other_claims_row(const struct case_detail_rows_builder *s)
{
    DEFER(customer_claims_fini) struct customer_claims claims = {0};
    const struct procedure_row                        *row = &s->procedure_case->row;
    if (row->kind > PROCEDURE_COMPENSATION) return GZ_OK;
    TRY(claim_payment_read_others(s->view->user.bank, s->view->user.db, row, &claims));
    TRY(buf_add(s->text, buf_bytes(&claims.description)));
    return append_detail_row(s, row->kind == PROCEDURE_GRIEVANCE ? "该客户的补偿" : "其他补偿", "");
}

/* Whether an earlier bar already says the same on the page. */
static bool is_bar_listed(const struct barred_staff *b, const struct staff_bar *bar)
{
    for (const struct staff_bar *earlier = b->bars.all; earlier < bar; earlier++)
        if (strcmp(earlier->login, bar->login) == 0 &&
            (bar->mention == 0 ? earlier->mention == 0
                               : strcmp(earlier->case_number, bar->case_number) == 0))
            return true;
    return false;
}

static enum gz_err add_barred_staff_rows(const struct case_detail_rows_builder *s)
{
    const struct barred_staff *b = &s->procedure_case->barred;
    POOL_EACH(bar, b->bars)
        if (bar->mention == 0 && !is_bar_listed(b, bar))
            TRY(buf_add_all(s->text, s->text->n > 0 ? "、" : "", bar->person));
    TRY(append_detail_row(s, "须回避", ""));
    POOL_EACH(bar, b->bars) {
        if (barred_staff_is_accused(b, bytes_str(bar->login)) || is_bar_listed(b, bar)) continue;
        const bool is_here = strcmp(bar->case_number, s->procedure_case->row.number) == 0;
        TRY(buf_add_all(s->text, s->text->n > 0 ? "、" : "", bar->person, "（",
                        is_here ? "本工单" : bar->case_number, is_here ? "" : " ", "提到）"));
    }
    const bool is_open = s->procedure_case->row.ended_s == PROCEDURE_NOT_ENDED;
    return append_detail_row(
        s, "暂须回避",
        s->text->n > 0 && is_open ? "。请消保岗或负责人核实后，登记被投诉员工或登记无须回避" : "");
}

static enum gz_err add_case_details_shown_only_to_staff(const struct case_detail_rows_builder *s)
{
    const struct compliance_case *f = s->procedure_case;
    TRY(add_barred_staff_rows(s));
    TRY(add_withdrawal_row(s));
    TRY(add_other_claims_row(s));
    if (f->row.kind <= PROCEDURE_COMPENSATION && !compliance_case_is_compensation_fund(&f->row) &&
        f->row.person[0] == 0)
        TRY(append_detail_row(s, "告知方式", "未关联手机银行，每步进展须另行告知客户"));
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        if (json_object_get(json_array_get(f->events, i), "file") == NULL) continue;
        TRY(buf_add_str(
            s->text,
            procedure_tables[f->row.kind].forms[compliance_case_event_at(f, i).kind].label));
        TRY(append_detail_row(s, "附件", "时上传的文件"));
        set_field_of_last_detail_row(s, "href",
                                     json_sprintf("/api/%s/%s/files/%zu",
                                                  procedure_tables[f->row.kind].list_name,
                                                  f->row.number, i + 1));
    }
    return GZ_OK;
}

struct responsible_staff_search {
    const struct case_detail_rows_builder *rows;
    enum act                               permission;
    bool                                   is_found, is_any_barred;
};

static enum gz_err note_if_account_may_act(void *ctx, const struct account *a)
{
    struct responsible_staff_search *x = ctx;
    const struct compliance_case    *f = x->rows->procedure_case;
    struct compliance_user_context   u = x->rows->view->user;
    if (x->is_found || a->is_disabled || !account_role_allows(a, x->permission)) return GZ_OK;
    u.account = a;
    u.permit = account_build_permission_request(a, x->permission);
    u.permit.head_branch = x->rows->view->user.permit.head_branch;
    const enum gz_err e = compliance_case_check_access(&u, &f->row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (case_recusal_bars_decision(f, a)) x->is_any_barred = true;
    else x->is_found = true;
    return GZ_OK;
}

/* Names the roles to open if no account may take a step, as at a bank with only two accounts. */
static enum gz_err add_missing_role_row(const struct case_detail_rows_builder *s, const char *step,
                                        enum act permission)
{
    struct responsible_staff_search x = {s, .permission = permission};
    const char                     *separator = "";
    if (permission == ACT_NONE) return GZ_OK;
    TRY(account_list_staff(s->view->user.db, note_if_account_may_act, &x));
    if (x.is_found) return GZ_OK;
    if (x.is_any_barred) TRY(buf_add_all(s->text, "可以", step, "的人员均须回避"));
    else TRY(buf_add_all(s->text, "尚无账号可以", step));
    TRY(buf_add_str(s->text, "：请在“人员与权限”中开设"));
    for (enum role role = 0; role < ROLES; role++) {
        if (!permission_names(permission, role)) continue;
        TRY(buf_add_all(s->text, separator, role_label(role)));
        separator = "或";
    }
    return append_detail_row(s, "缺少岗位", "账号");
}

static enum gz_err add_missing_role_rows(const struct case_detail_rows_builder *s)
{
    const struct procedure             *p = &s->procedure_case->state_machine;
    const struct compliance_state_info *state = compliance_case_state_info(p);
    if (p->kind == PROCEDURE_GRIEVANCE && p->state == GRIEVANCE_PAUSED)
        return add_missing_role_row(s, "恢复办理", ACT_GRIEVANCE_HANDLE);
    if (p->kind != PROCEDURE_INCIDENT || p->state == INCIDENT_CLOSED)
        return add_missing_role_row(s, state->next_task_label, state->responsible_permission);
    /* Reporting and ending an incident are the duties of different roles. */
    const unsigned next = p->state == INCIDENT_ONGOING ? INCIDENT_RECOVER : INCIDENT_CLOSE;
    const struct compliance_event_form *form = &procedure_tables[p->kind].forms[next];
    TRY(add_missing_role_row(s, "登记已报送", state->responsible_permission));
    return add_missing_role_row(s, form->label, form->permission);
}

enum gz_err procedure_add_case_detail_rows(const struct compliance_page_context *v,
                                           const struct compliance_case *f, json_t *facts)
{
    static enum gz_err (*const of_kind[])(const struct case_detail_rows_builder *) = {
        add_grievance_detail_rows, add_compensation_detail_rows, add_incident_detail_rows,
        add_shutdown_detail_rows};
    DEFER(wiped_buf_fini) struct buf      text = {0};
    const struct case_detail_rows_builder s = {v, f, facts, &text,
                                               compliance_user_is_customer(&v->user)};
    const int64_t                         due = procedure_next_deadline_day(&f->state_machine);
    if (f->row.matter_id != 0) TRY(add_contract_number_to_case_details(&s));
    TRY(add_customer_name_row(&s));
    if (case_recusal_is_barred(f, v->user.account))
        TRY(append_detail_row(&s, "回避", "本人须回避，不能查看内容和办理"));
    if (!s.is_for_customer) TRY(add_missing_role_rows(&s));
    TRY(of_kind[f->row.kind](&s));
    if (due != 0 && f->row.kind != PROCEDURE_EXIT &&
        !holidays_are_known_for_year(date_of_days(due).year))
        TRY(append_detail_row(&s, "期限说明", "该年的节假日安排尚未收录，暂只扣除周末"));
    return procedure_may_read_case_texts(v, f) ? add_case_details_shown_only_to_staff(&s) : GZ_OK;
}
