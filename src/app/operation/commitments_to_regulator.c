#include "app/operation/commitments_to_regulator.h"

#include <stdio.h>

#include "app/operation/declaration_to_regulator.h"
#include "app/operation/emergency_drills.h"
#include "app/operation/record_operations_report.h"
#include "app/operation/work_timeliness.h"
#include "base/beijing.h"
#include "core/self_signed.h"
#include "host/alarm.h"
#include "host/json_type_conversions.h"
#include "store/operation/public_statistics.h"
#include "store/people/audit_line.h"
#include "witness/log_cosigning_time.h"

enum { PROOF_TEXT_SIZE = 256, RECENT_AUDIT_LINES = 200, DRILL_HOLDS_S = 366 * 24 * 3600 };

struct evidence_that_commitment_is_met {
    struct time at; /* When the bank last demonstrably met the commitment; 0 if never. */
    bool        is_broken;
    bool        lacks_standard; /* Only the bank can judge it, as if it has set no figure. */
    char        outcome_text[PROOF_TEXT_SIZE];
};
enum commitment_responsible_party { KEPT_BY_PRODUCT, KEPT_BY_OPERATOR, KEPT_OUTSIDE };
struct regulatory_commitment {
    const char *key, *text, *command;
    enum gz_err (*find_evidence)(const struct commitment_check_context *s, const char *subject,
                                 struct evidence_that_commitment_is_met *out);
    /* `subject` names the report, drill or audited action that would prove the commitment is met.
     * `label` describes that proof to the user. */
    const char                       *subject, *label;
    /* Codes of the alarms that show the commitment to be broken */
    const char                       *alarms[4];
    enum commitment_responsible_party keeper;
    const char                       *note;
    /* In place of `text` for a bank alone, which can keep the commitment but has no chain */
    const char                       *text_alone;
    /* The work list whose work proves the commitment, and whose late items break it */
    enum work_list                    work_list;
};

static enum gz_err find_last_court_cosignature_time(const struct commitment_check_context *s,
                                                    const char *,
                                                    struct evidence_that_commitment_is_met *out)
{
    return stats_last_cosigning_time(s->db, &out->at);
}

/* Without a court, nothing shows that a fingerprint was recorded in time. */
static enum gz_err find_last_witnessed_time(const struct commitment_check_context  *s,
                                            const char                             *subject,
                                            struct evidence_that_commitment_is_met *out)
{
    if (log_self_signer(s->bank->log).n == 0)
        return find_last_court_cosignature_time(s, subject, out);
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, SELF_SIGNED_LABEL);
    return GZ_OK;
}

static enum gz_err find_last_filing_time(const struct commitment_check_context  *s, const char *,
                                         struct evidence_that_commitment_is_met *out)
{
    return stats_last_filing_time(s->db, &out->at);
}

static enum gz_err find_last_expiry_alarm_check_time(const struct commitment_check_context *s,
                                                     const char *,
                                                     struct evidence_that_commitment_is_met *out)
{
    out->at = alarm_time_of_last_expiry_check();
    /* The bank may read the alarms with its own monitoring, which this program cannot see. */
    out->lacks_standard = config_text(s->config, "mail_url")[0] == 0 &&
                          config_text(s->config, "chat_url_file")[0] == 0;
    if (out->lacks_standard)
        (void)snprintf(out->outcome_text, sizeof out->outcome_text, "，未设置邮件或群消息提醒");
    return GZ_OK;
}

static enum gz_err find_audit_log_integrity_evidence(const struct commitment_check_context *s,
                                                     const char *,
                                                     struct evidence_that_commitment_is_met *out)
{
    out->at = s->audit.compared_at;
    out->is_broken = s->audit.verdict != AUDIT_INTACT;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "：%s",
                   out->is_broken ? "被改动" : "完整");
    return GZ_OK;
}

static enum gz_err find_latest_report_outcome(const struct commitment_check_context *s,
                                              const char *report_number_prefix,
                                              struct evidence_that_commitment_is_met *out)
{
    struct report_time_and_verdict report;
    TRY(operation_report_read_newest(s->bank, s->db, report_number_prefix, &report));
    if (report.verdict[0] == 0) return GZ_OK;
    out->is_broken = strcmp(report.verdict, "一致") != 0 && strcmp(report.verdict, "通过") != 0;
    if (report.is_of_sample && !out->is_broken) {
        (void)snprintf(out->outcome_text, sizeof out->outcome_text, "最近一次只作了抽样比对");
        return GZ_OK;
    }
    out->at = report.at;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "：%s", report.verdict);
    return GZ_OK;
}

/* Without a name, all built-in drills count. */
static enum gz_err find_latest_drill_outcome(const struct commitment_check_context  *s,
                                             const char                             *drill_name,
                                             struct evidence_that_commitment_is_met *out)
{
    struct drill_result drill;
    TRY(drill_name == NULL ? drills_read_deciding_result(s->db, &drill)
                           : drill_read_newest_result(s->db, drill_name, &drill));
    if (drill.at.s == 0) return GZ_OK;
    out->at = drill.at;
    out->is_broken = drill.has_failed;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "%s%s：%s",
                   drill_name == NULL ? " " : "", drill_name == NULL ? drill.name : "",
                   drill.has_failed ? "未通过" : "通过");
    return GZ_OK;
}

static enum gz_err find_yearly_drill_outcome(const struct commitment_check_context  *s,
                                             const char                             *drill_name,
                                             struct evidence_that_commitment_is_met *out)
{
    TRY(find_latest_drill_outcome(s, drill_name, out));
    if (out->at.s == 0 || out->is_broken || out->at.s >= s->now.s - DRILL_HOLDS_S) return GZ_OK;
    out->is_broken = true;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "：已超过一年");
    return GZ_OK;
}

static enum gz_err find_time_of_successful_audit_line(void *ctx, const struct audit_line *line)
{
    struct time *at = ctx;
    if (at->s != 0 || !line->is_intact || !json_member_is(line->json, "result", AUDIT_DONE))
        return GZ_OK;
    if (bytes_starts(json_member_bytes(line->json, "route"), BYTES_LIT("GET "))) return GZ_OK;
    return time_decode(json_member_bytes(line->json, "at"), at);
}

static enum gz_err find_last_audited_action_time(const struct commitment_check_context  *s,
                                                 const char                             *action,
                                                 struct evidence_that_commitment_is_met *out)
{
    const struct audit_query query = {
        .action = bytes_str(action), .last_day = INT32_MAX, .limit = RECENT_AUDIT_LINES};
    return audit_lines_find(s->db, &query, find_time_of_successful_audit_line, &out->at);
}

static enum gz_err find_last_consent_time(const struct commitment_check_context  *s, const char *,
                                          struct evidence_that_commitment_is_met *out)
{
    return stats_last_consent_time(s->db, &out->at);
}

/* Checks the bank's commitment to keep every record stored and encrypted. The commitment counts as
 * broken if the latest comparison of the database with the chain found differences. */
static enum gz_err find_evidence_of_encryption_at_rest(const struct commitment_check_context *s,
                                                       const char *report_number_prefix,
                                                       struct evidence_that_commitment_is_met *out)
{
    struct report_time_and_verdict compared;
    TRY(operation_report_read_newest(s->bank, s->db, report_number_prefix, &compared));
    out->is_broken = strcmp(compared.verdict, "不一致") == 0;
    if (out->is_broken)
        (void)snprintf(out->outcome_text, sizeof out->outcome_text, "，但最近一次比对不一致");
    return stats_last_record_received_time(s->db, &out->at);
}

/* Without a floor, any balance would count as a sufficient fund. */
static enum gz_err check_compensation_fund(const struct commitment_check_context  *s, const char *,
                                           struct evidence_that_commitment_is_met *out)
{
    out->lacks_standard = config_integer(s->config, "fund_least") == 0;
    if (!out->lacks_standard) return GZ_OK;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "未设置准备金下限");
    return GZ_OK;
}

static enum gz_err check_if_declared_assessment_expired(const struct commitment_check_context *s,
                                                        const char *keyword,
                                                        struct evidence_that_commitment_is_met *out)
{
    const char *until = config_earliest_expiry_date(s->config, keyword);
    char        today[DATE_TEXT_SIZE];
    if (until == NULL) return GZ_OK;
    out->is_broken = strcmp(until, date_encode(date_in_beijing(s->now), today)) < 0;
    (void)snprintf(out->outcome_text, sizeof out->outcome_text, "%s有效期至 %s",
                   out->is_broken ? "已过期：" : "", until);
    return GZ_OK;
}

#define PAPER(word) NULL, check_if_declared_assessment_expired, (word), "", .keeper = KEPT_OUTSIDE

static const struct regulatory_commitment promises[] = {
    {"recorded", "数字指纹及时上链", "guzheng status", find_last_witnessed_time,
     .label = "获得法院共签",
     .alarms = {"quorum_lost", "publish_slow", "publish_stopped", "log_stopped"}},
    {"compared", "定期比对链上链下数据", "guzheng reconcile --record", find_latest_report_outcome,
     "reconcile-", "比对", .alarms = {"evidence_differs", "compare_failed"},
     .text_alone = "定期比对账本与数据库"},
    {"fingerprints", "上链的只有数字指纹", "guzheng chain entry --index N URL",
     find_last_court_cosignature_time, .label = "指纹写入账本",
     .note = "由账本格式保证；起诉材料另行提交法院", .text_alone = "写入账本的只有数字指纹"},
    {"consent", "授权同意、最小必要、脱敏展示（JR/T 0171）", "guzheng history --contract N",
     find_last_consent_time, .label = "登记客户授权", .note = "缺少所需授权的数据不予接收",
     .work_list = WORK_DATA_REQUESTS},
    {"encrypted", "数据加密，身份与业务数据分库保存", "guzheng fsck --config F",
     find_evidence_of_encryption_at_rest, "reconcile-", "加密保存记录",
     .alarms = {"store_damaged", "master_key_wrong"},
     .note = "两库由同一进程读写，一同备份；证据加密保存、脱敏展示，不作泛化"},
    {"logged", "操作留痕，日志改动可发现", "guzheng log check", find_audit_log_integrity_evidence,
     .label = "日志比对", .alarms = {"audit_altered", "audit_unwritten"}},
    {"filed", "向三级法院批量在线申请立案", "guzheng case status", find_last_filing_time,
     .label = "法院收到申请", .alarms = {"filing_stuck", "court_refuses_us"}},
    {"reviewed", "不由系统单独作出起诉决定（JR/T 0258）", "guzheng log find --action suit.review",
     find_last_audited_action_time, "suit.review", .label = "人工复核"},
    {"watched", "7×24 小时风险监控（JR/T 0200）", "guzheng alarm list",
     find_last_expiry_alarm_check_time, .label = "检查告警", .alarms = {"message_fails"},
     .note = "值班人员由本行安排"},
    {"incidents", "事件分级处置，可单独暂停新业务", "guzheng incident list", .label = "关闭事件",
     .work_list = WORK_INCIDENTS},
    {"grievances", "投诉在 7 个工作日内答复，公示两种渠道", "guzheng grievance list --late",
     .label = "答复投诉", .work_list = WORK_COMPLAINTS},
    {"compensation", "风险补偿与风险准备金", "guzheng compensation fund", check_compensation_fund,
     .label = "补足准备金或支付", .alarms = {"fund_low"}, .note = "资金和保单在产品范围外",
     .work_list = WORK_CLAIMS},
    {"exit", "有序退出", "guzheng exit --rehearse", find_yearly_drill_outcome, "exit",
     .label = "退出演练"},
    {"channels", "传输加密（JR/T 0185）", "guzheng chain status URL", .keeper = KEPT_BY_OPERATOR,
     .note = "须部署网关或国密隧道（TLCP）"},
    {"load", "上线前压力测试", "guzheng drill run load", find_latest_drill_outcome, "load",
     "压力测试", .keeper = KEPT_BY_OPERATOR},
    {"drills", "定期演练和培训", "guzheng drill list", find_latest_drill_outcome, NULL, "演练",
     .alarms = {"drill_due"}, .keeper = KEPT_BY_OPERATOR},
    {"assessments", "各项评估在有效期内", NULL, check_if_declared_assessment_expired, "评估", "",
     .keeper = KEPT_BY_OPERATOR},
    {"level", "等保测评", PAPER("等保")},
    {"cryptography", "密评及经认证的密码模块", PAPER("密评")},
    {"registration", "区块链信息服务备案", PAPER("备案")},
    {"authorities", "持牌的电子认证、时间戳和电子印章服务", PAPER("电子认证")},
    {"independence", "节点分设机房、采用相互独立的实现（JR/T 0193）", PAPER("机房")},
};

static const struct alarm_row *find_alarm_contradicting_commitment(
    const struct regulatory_commitment *p, const struct alarm_list *active_alarms)
{
    for (size_t i = 0; i < active_alarms->n; i++) {
        const struct alarm_row *row = alarm_row_of(active_alarms->alarms[i].code);
        for (size_t k = 0; k < COUNT_OF(p->alarms) && p->alarms[k] != NULL; k++)
            if (strcmp(p->alarms[k], row->code) == 0) return row;
    }
    return NULL;
}

static enum gz_err check_work_list(const struct commitment_check_context *s, enum work_list list,
                                   struct evidence_that_commitment_is_met *out)
{
    static const char *const items[] = {[WORK_COMPLAINTS] = "投诉",
                                        [WORK_CLAIMS] = "补偿",
                                        [WORK_INCIDENTS] = "事件",
                                        [WORK_DATA_REQUESTS] = "个人信息请求"};
    struct work_timeliness   work;
    TRY(work_timeliness_read(s->bank, s->db, list, s->now, &work));
    if (work.late_open + work.late_ended + work.closed_untold == 0) {
        if (work.untold_with_reason > 0) {
            out->lacks_standard = true;
            (void)snprintf(out->outcome_text, sizeof out->outcome_text,
                           "近 12 个月有 %zu 件涉及数据的事件未告知客户，理由见该事件",
                           work.untold_with_reason);
        }
        if (!out->lacks_standard && work.last_done_at.s > out->at.s) out->at = work.last_done_at;
        return GZ_OK;
    }
    *out = (struct evidence_that_commitment_is_met){.is_broken = true};
    if (work.late_open > 0)
        (void)snprintf(out->outcome_text, sizeof out->outcome_text, "%zu 件未办结的%s超过了期限",
                       work.late_open, items[list]);
    else if (work.late_ended > 0)
        (void)snprintf(out->outcome_text, sizeof out->outcome_text,
                       "近 12 个月有 %zu 件%s未按期办理", work.late_ended, items[list]);
    else
        (void)snprintf(out->outcome_text, sizeof out->outcome_text,
                       "近 12 个月有 %zu 件涉及数据的事件未告知客户即关闭", work.closed_untold);
    return GZ_OK;
}

static const char *commitment_fulfilment_status_code(
    const struct regulatory_commitment *p, const struct evidence_that_commitment_is_met *proof)
{
    if (proof->is_broken) return "broken";
    if (proof->lacks_standard) return "operator";
    if (p->keeper != KEPT_BY_PRODUCT) return p->keeper == KEPT_OUTSIDE ? "outside" : "operator";
    return proof->at.s != 0 ? "held" : "unproven";
}

static const char *commitment_title(const struct regulatory_commitment *p, const struct bank *bank)
{
    return p->text_alone != NULL && policy_is_self_signed(bank->policy) ? p->text_alone : p->text;
}

enum gz_err regulatory_commitments_to_json(const struct commitment_check_context *sources,
                                           json_t                                *list)
{
    DEFER(alarm_list_fini) struct alarm_list active_alarms = {0};
    TRY(alarm_list_init(&active_alarms));
    for (const struct regulatory_commitment *p = promises; p < promises + COUNT_OF(promises); p++) {
        const struct alarm_row *alarm = find_alarm_contradicting_commitment(p, &active_alarms);
        struct evidence_that_commitment_is_met proof = {0};
        char                                   at[TIME_TEXT_SIZE];
        if (p->find_evidence != NULL) TRY(p->find_evidence(sources, p->subject, &proof));
        if (p->work_list != WORK_NONE) TRY(check_work_list(sources, p->work_list, &proof));
        proof.is_broken |= alarm != NULL;
        json_t *row = json_pack(
            "{ss ss ss ss* ss* so ss* ss*}", "key", p->key, "promise",
            commitment_title(p, sources->bank), "state",
            commitment_fulfilment_status_code(p, &proof), "command", p->command, "note", p->note,
            "result", json_sprintf("%s%s", proof.at.s != 0 ? p->label : "", proof.outcome_text),
            "at", proof.at.s != 0 ? time_encode(proof.at, BEIJING_MINUTES, at) : NULL, "alarm",
            alarm != NULL ? alarm->sentence : NULL);
        TRY(json_append(list, row));
    }
    return GZ_OK;
}
