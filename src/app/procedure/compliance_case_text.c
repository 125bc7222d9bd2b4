#include "app/procedure/compliance_case_text.h"

#include <stdlib.h>

#include "app/procedure/complaint_channels.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"

const char *incident_grade_label(const struct incident_facts_and_reports *x)
{
    static const char *const labels[] = {"特别重大", "重大", "较大", "一般", "内部故障"};
    return labels[incident_severity_grade(x) - 1];
}

enum gz_err append_beijing_date_time(int64_t unix_s, struct buf *out)
{
    char at[TIME_TEXT_SIZE];
    format_beijing_rfc3339(unix_s, at);
    return buf_addf(out, "%.10s %.5s", at, at + DATE_TEXT_SIZE);
}

enum gz_err append_yuan_amount(int64_t fen, struct buf *out)
{
    if (fen < 0) TRY(buf_add_byte(out, '-'));
    TRY(money_add_grouped(money_of_fen(llabs(fen)), out));
    return buf_add_str(out, " 元");
}

enum gz_err incident_append_impact_text(const int64_t facts[INCIDENT_FACTS], struct buf *out)
{
    const size_t start = out->n;
    for (size_t i = 0; i < INCIDENT_FACTS; i++) {
        if (facts[i] == 0) continue;
        TRY(buf_add_all(out, out->n > start ? "，" : "", incident_facts[i].label));
        if (!incident_facts[i].is_flag) TRY(buf_addf(out, " %lld", (long long)facts[i]));
    }
    return GZ_OK;
}

static enum gz_err append_staff_name(struct db *db, struct bytes login, struct buf *out)
{
    struct account a;
    TRY(account_get(db, login, &a));
    return buf_add_str(out, a.person);
}

static enum gz_err append_staff_names(struct db *db, const struct account_names *names,
                                      struct buf *out)
{
    for (size_t i = 0; i < names->n; i++) {
        TRY(buf_add_str(out, i > 0 ? "、" : ""));
        TRY(append_staff_name(db, names->of[i], out));
    }
    return GZ_OK;
}

static enum gz_err append_event_field_value(struct db *db, const struct compliance_event_field *m,
                                            const struct procedure_event *e, const char *text,
                                            bool has_texts, struct buf *out)
{
    switch (m->slot) {
    case SLOT_CHOICE: return buf_add_str(out, m->field.choices[e->choice].word);
    case SLOT_METHOD: return buf_add_str(out, m->field.choices[e->method].word);
    case SLOT_MONEY: return append_yuan_amount(e->fen, out);
    case SLOT_INTEGER: return buf_addf(out, "%lld", (long long)e->whole_number);
    case SLOT_INCIDENT_FACTS: return incident_append_impact_text(e->facts, out);
    case SLOT_AGAINST:
        if (e->accused_accounts.n == 0)
            return buf_add_str(out, m->question != QUESTION_NONE ? "无" : "");
        return has_texts ? append_staff_names(db, &e->accused_accounts, out) : GZ_OK;
    case SLOT_CLEARED: return has_texts ? append_staff_names(db, &e->cleared_accounts, out) : GZ_OK;
    case SLOT_CLAIM:
    case SLOT_ACCOUNT:
    case SLOT_DAY: return buf_add_str(out, text);
    case SLOT_ASSIGNEE: return append_staff_name(db, e->assignee, out);
    case SLOT_TEXT: return buf_add_str(out, has_texts ? text : "");
    default: return GZ_OK;
    }
}

enum gz_err compliance_case_append_event_as_text(struct db *db, const struct compliance_case *f,
                                                 size_t                                  step_index,
                                                 struct compliance_event_display_options shown,
                                                 struct buf                             *out)
{
    const json_t                       *event = json_array_get(f->events, step_index);
    const struct procedure_event        e = compliance_case_event_at(f, step_index);
    const struct compliance_event_form *form = &procedure_tables[f->row.kind].forms[e.kind];
    for (const struct compliance_event_field *m = form->fields; m->field.key != NULL; m++) {
        DEFER(buf_fini) struct buf value = {0};
        if (m->field.label == NULL || json_object_get(event, m->field.key) == NULL) continue;
        TRY(append_event_field_value(db, m, &e, json_member_str(event, m->field.key),
                                     shown.shows_free_texts, &value));
        if (value.n > 0)
            TRY(buf_addf(out, "%s：%.*s。", m->field.label, (int)value.n, (const char *)value.p));
    }
    if (!shown.shows_reason || json_member_is(event, "reason", form->label)) return GZ_OK;
    return buf_add_str(out, json_member_str(event, "reason"));
}

static enum gz_err append_incident_summary(const struct procedure *p, struct buf *out)
{
    TRY(buf_add_all(out, "事件级别：", incident_grade_label(&p->incident), "\n发现时间："));
    TRY(append_beijing_date_time(p->incident.discovered_s, out));
    TRY(buf_add_str(out, "\n已知影响："));
    TRY(incident_append_impact_text(p->incident.facts, out));
    return buf_add_all(out, "\n新业务：", p->suspended_s != 0 ? "已暂停" : "未因本事件暂停",
                       "\n原因分析：【请补充】\n");
}

enum gz_err compliance_draft_regulator_report(struct db *db, const struct compliance_case *f,
                                              struct bytes branch_name, const char *authority,
                                              const char *title, struct buf *out)
{
    const struct compliance_case_type *t = &procedure_tables[f->row.kind];
    TRY(buf_add_all(out, "关于", t->label, " ", f->row.number, " 的", title, "\n\n", authority,
                    "：\n", "现将我行贷款存证与诉讼服务的有关情况报告如下。\n\n一、基本情况\n",
                    json_member_str(json_array_get(f->events, 0), "reason"), "\n当前状态：",
                    compliance_case_state_info(&f->state_machine)->label, "\n"));
    if (f->row.kind == PROCEDURE_INCIDENT) TRY(append_incident_summary(&f->state_machine, out));
    TRY(buf_add_str(out, "\n二、办理经过\n"));
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        TRY(append_beijing_date_time(e.by.at.s, out));
        TRY(buf_add_all(out, " ", t->forms[e.kind].label, "。"));
        TRY(compliance_case_append_event_as_text(
            db, f, i, (struct compliance_event_display_options){i > 0, true}, out));
        TRY(buf_add_byte(out, '\n'));
    }
    TRY(buf_add_str(out, "\n三、下一步措施\n【请补充】\n\n联系人和电话：【请补充】\n"));
    return buf_add(out, branch_name);
}

enum gz_err compliance_draft_service_shutdown_notice(const struct compliance_case *f,
                                                     struct buf                   *out)
{
    DEFER(json_unref) json_t *channels = complaint_channels_json();
    const struct date         day = date_of_days(f->state_machine.exit.last_day);
    TRY(buf_addf(out, "本行的贷款存证服务于%s终止。\n原因：%s\n", date_in_chinese(day).text,
                 json_member_str(json_array_get(f->events, 0), "reason")));
    TRY(buf_add_str(out, "您的贷款合同继续有效。请保存证据包，服务终止后仍可核验。\n"
                         "终止后，本服务不再使用您的授权；贷款本身的授权，请问贷款的支行。\n"
                         "如有疑问或需要投诉，请联系：\n"));
    JSON_EACH(c, channels) {
        const char *phone = json_member_str(c, "phone");
        TRY(buf_add_all(out, json_member_str(c, "name"), phone[0] == 0 ? "" : " ", phone, "，",
                        json_member_str(c, "says"), "\n"));
    }
    return GZ_OK;
}
