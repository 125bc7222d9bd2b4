#include "api/operation/compliance_procedure_view.h"

#include "api/ui_action_button.h"
#include "app/procedure/case_recusal.h"
#include "app/procedure/complaint_channels.h"
#include "app/procedure/compliance_case_action.h"
#include "app/procedure/compliance_case_text.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/exit_customer.h"

enum { ENDED_LISTED_S = 90 * 24 * 3600, TITLE_CHARACTERS = 24 };

static bool is_customer_view(const struct compliance_page_context *v)
{
    return compliance_user_is_customer(&v->user);
}

bool procedure_may_read_case_texts(const struct compliance_page_context *v,
                                   const struct compliance_case         *f)
{
    const struct account *who = v->user.account;
    if (is_customer_view(v) || case_recusal_is_barred(f, who)) return false;
    if (f->row.kind == PROCEDURE_GRIEVANCE)
        return account_role_allows(who, ACT_GRIEVANCE_HANDLE) ||
               account_role_allows(who, ACT_GRIEVANCE_DECIDE);
    if (f->row.kind != PROCEDURE_COMPENSATION || compliance_case_is_compensation_fund(&f->row))
        return true;
    return account_role_allows(who, ACT_COMPENSATION_FIND) ||
           account_role_allows(who, ACT_COMPENSATION_APPROVE);
}

static struct compliance_event_display_options case_event_visibility_for_user(
    const struct compliance_page_context *v, const struct compliance_case *f,
    const struct procedure_event *e)
{
    const bool is_all = procedure_may_read_case_texts(v, f) ||
                        bytes_eq(e->by.account, bytes_str(v->user.account->name));
    const struct compliance_event_form *form = &procedure_tables[f->row.kind].forms[e->kind];
    const bool is_from_others = f->row.kind == PROCEDURE_GRIEVANCE && e->kind == GRIEVANCE_ADD &&
                                e->choice != ADDED_BY_CUSTOMER;
    /* The customer reads what staff have written in his name. */
    const bool is_reason_shown =
        is_customer_view(v) && (form->shows_reason_to_customer ||
                                (compliance_form_is_of_customer(form) && !is_from_others));
    return (struct compliance_event_display_options){is_all || is_reason_shown, is_all};
}

static json_t *staff_name_json(const struct compliance_page_context *v, struct bytes name)
{
    struct account a;
    return name.n > 0 && account_get(v->user.db, name, &a) == GZ_OK ? json_string(a.person) : NULL;
}

static json_t *name_of_event_author_json(const struct compliance_page_context *v,
                                         const json_t                         *event)
{
    const bool is_by_customer = json_member_is(event, "role", "customer");
    if (is_customer_view(v)) return json_string(is_by_customer ? "您" : "银行");
    if (is_by_customer) return json_string("客户");
    if (json_member_is(event, "role", "timer")) return json_string("系统");
    return staff_name_json(v, json_member_bytes(event, "by"));
}

/* Whether staff entered a step that the customer could have taken on the phone. */
static bool is_entered_for_customer(const struct compliance_event_form *form, const json_t *event)
{
    return compliance_form_is_of_customer(form) && !json_member_is(event, "role", "customer");
}

static json_t *step_label_json(const struct compliance_page_context *v,
                               const struct compliance_event_form *form, const json_t *event)
{
    if (!is_customer_view(v)) return json_string(form->label);
    return json_sprintf("%s%s", form->phone_label,
                        is_entered_for_customer(form, event) ? "（由银行登记）" : "");
}

static const char *advice_on_withdrawal(const json_t *event)
{
    if (json_member_is(event, "event", "ask_withdrawal"))
        return "\n如果您没有要求撤回，请通过本页的其他渠道告诉银行。";
    if (json_member_is(event, "event", "withdraw"))
        return "\n如果您没有要求撤回，可以重新提交，或通过本页的其他渠道投诉。";
    return "";
}

static enum gz_err add_case_history(const struct compliance_page_context *v,
                                    const struct compliance_case *f, json_t *history)
{
    for (size_t i = json_array_size(f->events); i-- > 0;) {
        DEFER(buf_fini) struct buf          text = {0};
        const json_t                       *event = json_array_get(f->events, i);
        const struct procedure_event        e = compliance_case_event_at(f, i);
        const struct compliance_event_form *form = &procedure_tables[f->row.kind].forms[e.kind];
        const bool is_internal = form->phone_label == NULL || f->row.kind == PROCEDURE_EXIT ||
                                 json_member_is(event, "whose", "staff");
        if (is_customer_view(v) && is_internal) continue;
        TRY(buf_reserve(&text, 1));
        TRY(compliance_case_append_event_as_text(v->user.db, f, i,
                                                 case_event_visibility_for_user(v, f, &e), &text));
        if (is_customer_view(v) && is_entered_for_customer(form, event))
            TRY(buf_add_str(&text, advice_on_withdrawal(event)));
        json_array_append_new(
            history, json_pack("{ss% so so ss%}", "at", json_member_str(event, "at"),
                               strlen("2026-03-05T09:30"), "what", step_label_json(v, form, event),
                               "by", name_of_event_author_json(v, event), "says", text.p, text.n));
    }
    return GZ_OK;
}

/* Builds a dummy event, never stored, to test whether a compliance case such as a customer
 * complaint would currently accept this kind of event. The event names the next signature or report
 * that is due, because the case accepts that one if it accepts any. */
static struct procedure_event dummy_event_to_test_if_action_allowed(
    const struct compliance_page_context *v, const struct procedure *p, unsigned event_kind)
{
    struct procedure_event     e = {.kind = event_kind,
                                    .by = compliance_user_as_actor(&v->user, v->now)};
    struct due_incident_report due[INCIDENT_REPORTS];
    if (p->kind == PROCEDURE_EXIT && p->state >= EXIT_PLANNED && p->state < EXIT_FINISHED)
        e.choice = p->state - EXIT_PLANNED;
    if (p->kind == PROCEDURE_GRIEVANCE && event_kind == GRIEVANCE_ADD) e.choice = ADDED_BY_STAFF;
    if (incident_list_due_reports(p, due) > 0) {
        e.choice = due[0].authority;
        e.method = due[0].kind;
    }
    return e;
}

/* Staff who may not restart a complaint's period are offered only the internal note. */
static void limit_sources_of_new_facts(const struct compliance_page_context *v, json_t *field)
{
    static const struct procedure_event restart = {GRIEVANCE_ADD, .choice = ADDED_BY_CUSTOMER};
    if (!compliance_event_is_barred(&v->user, PROCEDURE_GRIEVANCE, &restart)) return;
    json_t *note = json_array_get(json_object_get(field, "choices"), ADDED_BY_STAFF);
    json_object_set(field, "known", note);
    json_object_set_new(field, "choices", json_pack("[O]", note));
}

static void remove_barred_accused_field(const struct compliance_page_context *v,
                                        enum procedure_kind kind, struct procedure_event e,
                                        json_t *fields)
{
    e.accused_accounts.n = 1;
    if (!compliance_event_is_barred(&v->user, kind, &e)) return;
    for (size_t i = 0; i < json_array_size(fields); i++)
        if (json_member_is(json_array_get(fields, i), "key", "against"))
            json_array_remove(fields, i);
}

static enum gz_err add_compliance_case_button(const struct compliance_page_context *v,
                                              const struct compliance_case *c, unsigned event_kind,
                                              json_t *actions)
{
    const struct procedure             *p = &c->state_machine;
    DEFER(form_fini) struct form        form = {0};
    const struct compliance_event_form *f = &procedure_tables[p->kind].forms[event_kind];
    const struct procedure_event        e = dummy_event_to_test_if_action_allowed(v, p, event_kind);
    const enum event_refusal            refusal =
        event_kind == 0 ? STEP_ACCEPTED : procedure_check_event(p, &e);
    const bool is_explained = refusal == STEP_SAME_PERSON || refusal == STEP_REPORTS ||
                              refusal == STEP_STOPPED || refusal == STEP_CUSTOMERS ||
                              refusal == STEP_OPEN_CASES;
    struct permission_request permit = v->user.permit;
    permit.act = f->permission;
    if ((refusal != STEP_ACCEPTED && !is_explained) ||
        permission_check(&permit, NULL) != VERDICT_ALLOWED)
        return GZ_OK;
    if (compliance_event_is_barred(&v->user, p->kind, &e)) return GZ_OK;
    const enum case_recusal recusal = case_recusal_check(&v->user, c, &e);
    const char             *obstacle = is_explained ? compliance_refusal_message(refusal) : NULL;
    if (recusal == RECUSAL_OWN_ENTRY || recusal == RECUSAL_OWN_WITHDRAWAL ||
        recusal == RECUSAL_FINDER)
        obstacle = case_recusal_message(recusal);
    else if (recusal != RECUSAL_NONE) return GZ_OK;
    TRY(compliance_form_add_fields(&v->user, c, f, &form));
    remove_barred_accused_field(v, p->kind, e, form.fields);
    JSON_EACH(field, form.fields) {
        const json_t *choices = json_object_get(field, "choices");
        if (json_member_is(field, "key", "step") || json_member_is(field, "key", "rule"))
            json_object_set(field, "known", json_array_get(choices, e.choice));
        if (json_member_is(field, "key", "kind"))
            json_object_set(field, "known", json_array_get(choices, e.method));
        if (json_member_is(field, "key", "whose")) limit_sources_of_new_facts(v, field);
    }
    json_t *seen =
        case_recusal_is_clearing(p->kind, event_kind)
            ? JSON_OBJECT_OF(
                  PUT("seen", (json_int_t)barred_staff_newest_mention(&c->barred, c->row.number)))
            : NULL;
    json_t *act = ui_action_button_json(&(struct ui_action_button){
        .key = procedure_machines[p->kind]->event_rules[event_kind].name,
        .extra_body_fields = seen,
        .name = is_customer_view(v) ? f->phone_label : f->label,
        .says = is_customer_view(v) && f->phone_consequences != NULL ? f->phone_consequences
                                                                     : f->consequences,
        .disabled_reason = obstacle,
        .fields_json = json_incref(form.fields)});
    return json_append(actions, act);
}

static enum gz_err add_compliance_case_buttons(const struct compliance_page_context *v,
                                               struct compliance_case *c, json_t *actions)
{
    struct procedure *p = &c->state_machine;
    uint8_t           person[PERSON_HASH_SIZE];
    if (p->kind == PROCEDURE_EXIT && is_customer_view(v)) {
        TRY(text_from_hex(bytes_str(v->user.account->name), person, sizeof person));
        TRY(count_customers_by_shutdown_notice_state(v->user.db, person, &p->exit.customers));
    }
    p->exit.customer_notice_sent_on = p->exit.customers.first_sent_on;
    for (unsigned kind = 1; procedure_machines[p->kind]->event_rules[kind].name != NULL; kind++)
        TRY(add_compliance_case_button(v, c, kind, actions));
    return GZ_OK;
}

static json_t *case_title_json(const struct compliance_page_context *v,
                               const struct compliance_case         *f)
{
    if (compliance_case_is_compensation_fund(&f->row)) return json_string("风险准备金");
    const struct procedure_event first = compliance_case_event_at(f, 0);
    const char                  *reason = json_member_str(json_array_get(f->events, 0), "reason");
    size_t                       n = 0;
    if (!case_event_visibility_for_user(v, f, &first).shows_reason)
        return json_sprintf("%s %s", procedure_tables[f->row.kind].label, f->row.number);
    for (size_t i = 0; i < TITLE_CHARACTERS && reason[n] != 0 && reason[n] != '\n'; i++)
        (void)text_next_rune(bytes_str(reason), &n);
    return json_sprintf("%.*s%s", (int)n, reason, reason[n] != 0 ? "…" : "");
}

/* A review is not the handler's work, and whoever has left handles nothing. */
static json_t *handler_name_json(const struct compliance_page_context *v, const struct procedure *p)
{
    struct account a;
    if (p->grievance.handler.n == 0 || p->state == GRIEVANCE_REVIEW) return NULL;
    if (account_get(v->user.db, p->grievance.handler, &a) != GZ_OK || a.is_disabled) return NULL;
    return json_string(a.person);
}

static enum gz_err procedure_case_item_json(const struct compliance_page_context *v,
                                            struct compliance_case *f, json_t **out)
{
    const struct compliance_state_info *state = compliance_case_state_info(&f->state_machine);
    const int64_t                       due = procedure_next_deadline_day(&f->state_machine);
    struct due_incident_report          reports[INCIDENT_REPORTS];
    char                                at[TIME_TEXT_SIZE];
    *out = json_pack("{ss ss so ss ss ss so* so* s[] s[] s[]}", "key", f->row.number, "number",
                     f->row.number, "title", case_title_json(v, f), "state", state->label, "tone",
                     state->display_style, "next",
                     state->next_task_label != NULL ? state->next_task_label : "无", "due",
                     due == 0 ? NULL : json_of_date_or_null(date_of_days(due)), "who",
                     handler_name_json(v, &f->state_machine), "facts", "acts", "story");
    if (*out == NULL) return GZ_MEMORY;
    /* Prefix the next step with "by the bank", so that a customer does not mistake the bank's
     * deadline for their own. */
    if (is_customer_view(v) && state->next_task_label != NULL &&
        state->responsible_permission != ACT_NONE)
        json_object_set_new(*out, "next", json_sprintf("由银行%s", state->next_task_label));
    if (incident_list_due_reports(&f->state_machine, reports) > 0 && reports[0].has_hour)
        json_object_set_new(
            *out, "hour",
            json_sprintf("%.5s", format_beijing_rfc3339(reports[0].due_s, at) + DATE_TEXT_SIZE));
    TRY(add_compliance_case_buttons(v, f, json_object_get(*out, "acts")));
    TRY(procedure_add_case_detail_rows(v, f, json_object_get(*out, "facts")));
    return add_case_history(v, f, json_object_get(*out, "story"));
}

enum gz_err procedure_worklist_item_json(const struct compliance_page_context *v,
                                         const struct procedure_row *row, json_t **out)
{
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    TRY(compliance_case_load(v->user.bank, v->user.db, &f));
    return procedure_case_item_json(v, &f, out);
}

struct procedure_cases_by_status {
    const struct compliance_page_context *v;
    json_t                               *open, *waiting, *reserve_fund, *ended;
};

static enum gz_err add_compliance_case_to_list_by_status(const struct procedure_cases_by_status *g,
                                                         const struct procedure_row *row)
{
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    DEFER(json_unref) json_t                          *item = NULL;
    const enum gz_err e = compliance_case_check_access(&g->v->user, row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(compliance_case_load(g->v->user.bank, g->v->user.db, &f));
    if (g->v->is_late_only && !grievance_is_late(&f.state_machine, procedure_day_of(g->v->now.s)))
        return GZ_OK;
    TRY(procedure_case_item_json(g->v, &f, &item));
    const struct compliance_state_info *state = compliance_case_state_info(&f.state_machine);
    json_t *group = state->responsible_permission != ACT_NONE ? g->open : g->waiting;
    if (state->next_task_label == NULL)
        group = compliance_case_is_compensation_fund(row) ? g->reserve_fund : g->ended;
    size_t at = 0;
    while (at < json_array_size(group) && strcmp(json_member_str(json_array_get(group, at), "due"),
                                                 json_member_str(item, "due")) < 0)
        at++;
    return json_array_insert(group, at, item) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_case_to_list_unless_compensation_fund(void                       *groups,
                                                             const struct procedure_row *row)
{
    return compliance_case_is_compensation_fund(row)
               ? GZ_OK
               : add_compliance_case_to_list_by_status(groups, row);
}

struct incident_warning_list_builder {
    const struct compliance_user_context *u;
    json_t                               *list;
};

/* Lists an incident's warnings for a customer, who sees only those addressed to them or to
 * everybody. */
static enum gz_err add_incident_warnings_to_list(void *warnings, const struct procedure_row *row)
{
    const struct incident_warning_list_builder        *w = warnings;
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    TRY(compliance_case_load(w->u->bank, w->u->db, &f));
    for (size_t i = json_array_size(f.events); i-- > 0;) {
        const json_t *event = json_array_get(f.events, i);
        const char   *to = json_member_str(event, "person");
        if (compliance_case_event_at(&f, i).kind != INCIDENT_WARN ||
            (to[0] != 0 && strcmp(to, w->u->account->name) != 0))
            continue;
        json_t *one = json_pack("{ss ss}", "at", json_member_str(event, "at"), "says",
                                json_member_str(event, "reason"));
        TRY(json_append(w->list, one));
    }
    return GZ_OK;
}

enum gz_err procedure_list_json(const struct compliance_page_context *v, enum procedure_kind kind,
                                json_t **out)
{
    static const char *const contexts[] = {
        "7 个工作日内答复。投诉不影响法院的期限。",
        "认定、审批、支付由三人分别办理。代客户登记申请的人不能审批。",
        "先联络，再报告。每一步均存证。", "提前 60 日制定计划，提前 30 日通知客户。"};
    DEFER(json_unref) json_t *open = json_array(), *waiting = json_array(), *fund = json_array(),
                             *ended = json_array(), *begin = json_array();
    struct procedure_cases_by_status g = {v, open, waiting, fund, ended};
    struct procedure_row             row;
    const char                      *label = procedure_tables[kind].label;
    const bool is_whole = is_customer_view(v) || v->is_late_only || kind == PROCEDURE_EXIT;
    TRY(compliance_case_rows_visit(v->user.db, kind, is_whole ? 0 : v->now.s - ENDED_LISTED_S,
                                   add_case_to_list_unless_compensation_fund, &g));
    if (kind == PROCEDURE_COMPENSATION) {
        TRY(compliance_case_find_by_number(v->user.db, kind, BYTES_LIT(FUND_NUMBER), &row));
        TRY(add_compliance_case_to_list_by_status(&g, &row));
    }
    if (kind != PROCEDURE_EXIT || procedure_row_of_exit(v->user.db, &row) == GZ_MISSING)
        TRY(add_compliance_case_button(
            v, &(struct compliance_case){.row.kind = kind, .state_machine.kind = kind}, 0, begin));
    const size_t n = json_array_size(open);
    *out = json_pack(
        "{so ss sO s[{ss sO} {ss sO} {ss sO} {ss sO}] so*}", "title",
        n > 0 ? json_sprintf("%zu 件%s待处理", n, label) : json_sprintf("暂无待处理的%s", label),
        "context", contexts[kind], "begin", begin, "groups", "name", "待处理", "items", open,
        "name", "等待中", "items", waiting, "name", "准备金", "items", fund, "name", "已结束",
        "items", ended, "channels", is_customer_view(v) ? complaint_channels_json() : NULL);
    if (*out == NULL) return GZ_MEMORY;
    if (kind != PROCEDURE_EXIT || !is_customer_view(v)) return GZ_OK;
    struct incident_warning_list_builder w = {&v->user, json_array()};
    TRY(json_put(*out, "warnings", w.list));
    return compliance_case_rows_visit(v->user.db, PROCEDURE_INCIDENT, 0,
                                      add_incident_warnings_to_list, &w);
}
