#include "cli/evidence/status_advice.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/beijing.h"
#include "base/time.h"
#include "cli/print_alarm.h"
#include "host/alarm_json.h"
#include "host/json_type_conversions.h"

enum { NAMES_SIZE = 2048 };

const char *status_time(long long seconds, char out[static STATUS_TIME_SIZE])
{
    char text[TIME_TEXT_SIZE];
    time_encode((struct time){seconds, 0}, BEIJING_MINUTES, text);
    (void)snprintf(out, STATUS_TIME_SIZE, "%.10s %.8s", text, text + sizeof "2026-11-25T" - 1);
    return out;
}

const char *status_cosigner_word(const json_t *log)
{
    return json_member_bool(log, "is_chain") ? "成员" : "法院";
}

static bool json_field_equals(const json_t *object, const char *name, const char *value)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text != NULL && strcmp(text, value) == 0;
}

/* The number of warning lines (beginning with "!") printed so far, and the alarm codes that they
 * cover. */
struct printed_warnings {
    unsigned n;
    bool     is_printed[ALARM_CODES];
};

[[gnu::format(printf, 3, 4)]] static void print_status_warning(struct printed_warnings *a,
                                                               enum alarm_code          code,
                                                               const char              *format, ...)
{
    va_list values;
    va_start(values, format);
    fputs("! ", stdout);
    (void)vprintf(format, values);
    va_end(values);
    printf(" code=%s\n", alarm_row_of(code)->code);
    a->is_printed[code] = true;
    a->n++;
}

/* --- warning of problems with the courts that cosign the log ---------------------------------- */

static void append_court_name(char names[NAMES_SIZE], const json_t *court, const char *time)
{
    const size_t n = strlen(names);
    (void)snprintf(names + n, NAMES_SIZE - n, "%s%s%s", n == 0 ? "" : "、",
                   json_string_value(json_object_get(court, "name")), time);
}

/* Lists the courts that do not answer, each with the time since which it has been silent. */
static void list_unresponsive_courts(const json_t *courts, char names[NAMES_SIZE])
{
    names[0] = 0;
    JSON_EACH(w, courts) {
        char time[STATUS_TIME_SIZE], since[STATUS_TIME_SIZE + 16];
        if (!json_field_equals(w, "state", "silent")) continue;
        (void)snprintf(since, sizeof since, "（自 %s）",
                       status_time(json_member_int(w, "silent_since"), time));
        append_court_name(names, w, since);
    }
}

/* Lists the courts that have not cosigned the whole log. */
static void list_courts_behind_on_cosigning(const json_t *log, char names[NAMES_SIZE])
{
    names[0] = 0;
    JSON_EACH(w, json_object_get(log, "witnesses"))
        if (json_member_int(w, "size") < json_member_int(log, "size"))
            append_court_name(names, w, "");
}

/* Returns a message that says whether the bank still accepts records while too few courts cosign
 * its log. It does not if no court answers at all, because the bank checks its clock against the
 * courts. */
static const char *lost_quorum_consequence_text(const json_t *status)
{
    return json_field_equals(status, "clock", "unanswered")
               ? "暂不受理新记录，因为无法与任何法院核对时钟；已受理的记录不会丢失，法院恢复后自动固证"
               : "新记录照常受理，不会丢失，法院恢复后自动固证";
}

static void warn_of_quorum_problems(struct printed_warnings *a, const json_t *status,
                                    const json_t *log)
{
    char            names[NAMES_SIZE], time[STATUS_TIME_SIZE];
    const long long needed = json_member_int(log, "needed"),
                    waits = json_member_int(log, "waiting_since");
    const size_t    n = json_array_size(json_object_get(log, "witnesses"));
    if (json_is_false(json_object_get(log, "has_quorum"))) {
        list_unresponsive_courts(json_object_get(log, "witnesses"), names);
        /* The warning below already names the unreachable courts, so the separate alarm about them
         * is suppressed. */
        a->is_printed[ALARM_COURT_AWAY] = true;
        if (needed > 0)
            print_status_warning(
                a, ALARM_QUORUM_LOST,
                "无响应：%s。%zu 家中须有 %lld 家共签方可固证。%s。请联系无响应的%s，"
                "或检查本行至各法院的网络",
                names, n, needed, lost_quorum_consequence_text(status), status_cosigner_word(log));
        else
            print_status_warning(
                a, ALARM_QUORUM_LOST,
                "无响应：%s。其余法院未达到共签门限，无法固证。%s。请联系无响应的%s，"
                "或检查本行至各法院的网络",
                names, lost_quorum_consequence_text(status), status_cosigner_word(log));
        return;
    }
    if (waits == 0) return;
    list_courts_behind_on_cosigning(log, names);
    print_status_warning(a, ALARM_COSIGN_LATE,
                         "自 %s 起无新的共签，记录待共签，不会丢失。尚未共签：%s。"
                         "请这些%s查看其进程日志中的 alarm，常见原因是时钟或磁盘故障",
                         status_time(waits, time), names, status_cosigner_word(log));
}

static void warn_of_court_problems(struct printed_warnings *a, const json_t *court)
{
    const char *name = json_string_value(json_object_get(court, "name"));
    if (json_member_bool(court, "refused"))
        print_status_warning(a, ALARM_COURT_REFUSES_LOG,
                             "法院 %s 未登记本账本：请核对其创世文件与配置", name);
    if (json_field_equals(court, "standing", "frozen"))
        print_status_warning(a, ALARM_MEMBER_RESTRICTED,
                             "%s 已由各成员表决冻结，不能提交新的记录；表决解冻后恢复", name);
    if (json_field_equals(court, "standing", "suspended"))
        print_status_warning(a, ALARM_MEMBER_RESTRICTED,
                             "%s 已由各成员表决暂停，不能提交，也不能表决；表决恢复后才参加", name);
}

/* --- warning of problems in the bank's own process -------------------------------------------- */

static void warn_of_evidence_log_problems(struct printed_warnings *a, const json_t *log)
{
    if (json_field_equals(log, "state", "contradicted"))
        print_status_warning(
            a, ALARM_LOG_CONTRADICTED,
            "有法院持有不一致的账本历史：请勿重启，保留日志目录及其中的 evidence，与各法院核对");
    if (json_field_equals(log, "state", "failed"))
        print_status_warning(
            a, ALARM_LOG_STOPPED,
            "账本无法写入磁盘：请检查磁盘空间与权限，排除后自动继续；仍未恢复的，请重启银行进程");
}

/* Warns that the evidence log holds submissions in the bank's name that the bank does not know.
 * Either the bank's key was stolen, or its server was restored from an older backup. The warning
 * comes first, because later advice must not be followed if the key was stolen. */
static void warn_of_conflicting_chain_submissions(struct printed_warnings *a, const json_t *status)
{
    if (json_member_int(json_object_get(status, "log"), "conflicts") > 0 &&
        json_field_equals(status, "publishing", "stopped"))
        print_status_warning(a, ALARM_CHAIN_CONFLICT,
                             "同一编号存在两份不同的交易，证据已保存。如本行未曾由备份恢复，"
                             "则提交密钥已被盗用：请勿按下文确认或接管，先更换密钥，"
                             "见 guzheng ledger --help");
}

/* After a restore from backup, no records are sent to the chain until an operator confirms that the
 * old machine is off. This prints a warning until then. */
static void warn_if_restore_awaits_confirmation(struct printed_warnings *a, const json_t *status)
{
    const json_t *restore_confirmation = json_object_get(status, "comeback");
    if (!json_is_object(restore_confirmation)) return;
    print_status_warning(a, ALARM_PUBLISH_STOPPED,
                         "本行数据由旧副本恢复，已暂停存证；数据接收不受影响。如另一副本仍在运行，"
                         "两个副本同时写入会使账本永久分叉。请确认旧机器已关停，"
                         "再运行 guzheng restore --old-is-off %s",
                         json_string_value(json_object_get(restore_confirmation, "folder")));
}

static void warn_if_chain_publishing_stopped(struct printed_warnings *a, const json_t *status)
{
    if (!json_field_equals(status, "publishing", "stopped")) return;
    a->is_printed[ALARM_PUBLISH_STOPPED] = true;
    if (json_member_bool(status, "wants_import"))
        print_status_warning(
            a, ALARM_STORE_OLD,
            "数据库落后于账本，很可能由较早的备份恢复，已暂停存证；数据接收不受影响。"
            "如有备份流水或更新的备份，请先据此恢复 (guzheng restore --journal)；"
            "否则请运行 guzheng import：该命令先列出差额，"
            "加 --by 后才接管");
    else if (!json_is_object(json_object_get(status, "comeback")))
        print_status_warning(a, ALARM_PUBLISH_STOPPED,
                             "账本不接受本行的交易，已暂停存证；数据接收不受影响。"
                             "原因见银行进程日志中 publish 的 alarm，排除后重启");
}

/* Reports filings that a court holds in the bank's name but that the bank does not know. */
static void warn_of_filings_known_only_to_court(struct printed_warnings *a, const json_t *filings)
{
    const long long open = json_member_int(filings, "open"),
                    foreign = json_member_int(filings, "foreign");
    if (foreign > 0)
        print_status_warning(a, ALARM_FILING_FOREIGN,
                             "法院有 %lld 件以本行名义但并非本行提交的申请：请停用并更换提交密钥 "
                             "(court_key)，与法院联系；见 guzheng case status",
                             foreign);
    if (open > foreign)
        print_status_warning(
            a, ALARM_FILING_FOREIGN,
            "法院有 %lld 件本行提交的诉讼，无法确定所属贷款：见 guzheng case status",
            open - foreign);
}

static void warn_of_clock_problems(struct printed_warnings *a, const json_t *status)
{
    if (json_field_equals(status, "clock", "far"))
        print_status_warning(
            a, ALARM_CLOCK_WRONG,
            "时钟不可信，暂不受理：本机时钟与多数法院相差超过一分钟，请校准本机时钟");
    if (json_field_equals(status, "clock", "unsynchronised"))
        print_status_warning(a, ALARM_CLOCK_WRONG,
                             "时钟不可信，暂不受理：本机未与时间服务器同步，请检查校时服务");
}

/* Reports problems with the external timestamp authority, if one is configured. */
static void warn_of_timestamp_problems(struct printed_warnings *a, const json_t *status)
{
    if (json_field_equals(status, "timestamps", "refused"))
        print_status_warning(a, ALARM_TIMESTAMP_MISSING,
                             "时间戳机构拒绝请求，或其时间戳未被采用，新证书暂无时间戳："
                             "请运行 guzheng check-config 查看原因");
    if (json_field_equals(status, "timestamps", "unanswered"))
        print_status_warning(a, ALARM_TIMESTAMP_MISSING,
                             "时间戳机构无响应，新证书暂无时间戳：请核对其地址 (tsa_url) 与网络");
}

/* Warns that the database is unreachable. This does not wait for the database alarm, which is
 * raised only after some seconds. */
static void warn_of_unreachable_database(struct printed_warnings *a, const json_t *database)
{
    const struct alarm_row *row = alarm_row_of(ALARM_DATABASE_AWAY);
    if (json_field_equals(database, "state", "away"))
        print_status_warning(a, ALARM_DATABASE_AWAY, "%s：%s", row->sentence, row->remedy);
}

static void warn_of_reconciliation_diffs(struct printed_warnings *a, const json_t *status)
{
    char          time[STATUS_TIME_SIZE];
    const json_t *r = json_object_get(status, "differing");
    if (!json_is_object(r)) return;
    print_status_warning(
        a, ALARM_EVIDENCE_DIFFERS,
        "%s 的比对有 %lld 处差异：请运行 guzheng reconcile，查看各处差异及处理方法",
        status_time(json_member_int(r, "at_ms") / 1000, time), json_member_int(r, "differences"));
}

/* Lists the files in the watched inbox folder that wait for someone to act. */
static void warn_of_waiting_inbox_files(struct printed_warnings *a, const json_t *inbox)
{
    if (json_member_int(inbox, "waiting") == 0) return;
    print_status_warning(a, ALARM_INTAKE_FAILS, "收件目录有 %lld 个文件待处理",
                         json_member_int(inbox, "waiting"));
    JSON_EACH(w, json_object_get(inbox, "waits"))
        printf("  %s：%s\n", json_string_value(json_object_get(w, "name")),
               json_string_value(json_object_get(w, "hint")));
}

/* Prints the remaining alarms, which no earlier line covered in more detail, with their standard
 * text. */
static void warn_of_alarms_not_yet_printed(struct printed_warnings *a, const json_t *alarms)
{
    JSON_EACH(j, alarms) {
        struct alarm alarm;
        if (alarm_decode(j, &alarm) != GZ_OK || (a->is_printed[alarm.code] && !alarm.is_relayed))
            continue;
        alarm_print_line(&alarm);
        a->n += alarm_line_prefix_of(&alarm) == ALARM_PREFIX_ACTION_NEEDED;
    }
}

unsigned status_print_advice(const json_t *status)
{
    const json_t           *log = json_object_get(status, "log");
    struct printed_warnings a = {0};
    warn_of_unreachable_database(&a, json_object_get(status, "database"));
    warn_of_evidence_log_problems(&a, log);
    warn_of_conflicting_chain_submissions(&a, status);
    warn_if_restore_awaits_confirmation(&a, status);
    warn_if_chain_publishing_stopped(&a, status);
    warn_of_quorum_problems(&a, status, log);
    warn_of_filings_known_only_to_court(&a, json_object_get(status, "filings"));
    warn_of_clock_problems(&a, status);
    warn_of_timestamp_problems(&a, status);
    if (json_member_int(log, "conflicts") > 0)
        print_status_warning(
            &a, ALARM_CHAIN_CONFLICT,
            "启动以来拒绝了 %lld 笔序号相同、内容不同的交易，证据在日志目录的 evidence",
            json_member_int(log, "conflicts"));
    JSON_EACH(w, json_object_get(log, "witnesses")) warn_of_court_problems(&a, w);
    warn_of_reconciliation_diffs(&a, status);
    warn_of_waiting_inbox_files(&a, json_object_get(status, "inbox"));
    warn_of_alarms_not_yet_printed(&a, json_object_get(status, "alarms"));
    return a.n;
}

unsigned status_print_alarms(const json_t *status)
{
    struct printed_warnings a = {0};
    warn_of_alarms_not_yet_printed(&a, json_object_get(status, "alarms"));
    return a.n;
}
