#include "api/operation/alarm_subject_label.h"

#include "base/buf.h"
#include "compliance/metric_alarm_thresholds.h"
#include "litigation/deadline/deadline_types.h"

static const char *const names[][2] = {
    {"abci", "共识引擎接口"},
    {"alarms", "告警消息"},
    {"alarms.json", "告警状态文件"},
    {"backup-restored", "由备份恢复"},
    {"backup_folder", "备份目录"},
    {"bank", "行内"},
    {"business", "业务原件库"},
    {"chat", "群消息"},
    {"checkpoint", "检查点"},
    {"compensations", "补偿"},
    {"consents", "个人信息请求"},
    {"continues", "前序账本"},
    {"court-away", "法院离线"},
    {"daily_report", "日报"},
    {"database", "数据库"},
    {"deadlines", "期限计算"},
    {"destroyed", "销毁后尚未备份"},
    {"disk", "磁盘"},
    {"disk-full", "磁盘写满"},
    {"engine", "共识引擎"},
    {"exit", "业务退出"},
    {"filings", "立案申请"},
    {"folder", "数据目录"},
    {"shared_folder", "共享目录"},
    {"folder_gone", "备份目录未挂载"},
    {"found", "仅法院有记录的申请"},
    {"full", "全量比对"},
    {"future", "备份的日期在未来"},
    {"grievances", "投诉"},
    {"hand-in", "批量文件处理"},
    {"identity", "身份信息库"},
    {"identity_database", "身份信息数据库"},
    {"identity_folder", "身份信息目录"},
    {"inbox", "收件目录"},
    {"incidents", "应急事件"},
    {"journal", "备份流水"},
    {"journal_folder", "备份流水目录"},
    {"keeper_keys", "主密钥尚未封存给保管人"},
    {"key-stolen", "密钥被盗用"},
    {"keys-to", "主密钥副本"},
    {"log", "账本"},
    {"master_device", "保护主密钥的设备"},
    {"master_key", "主密钥"},
    {"message_roots", "消息服务根证书"},
    {"node", "节点进程"},
    {"not_checked", "备份未通过检验"},
    {"not_made", "备份未完成"},
    {"originals", "原件"},
    {"others", "其他"},
    {"outbox", "待入账记录"},
    {"phone", "手机"},
    {"reading", "读取"},
    {"record", "存证记录"},
    {"recovery_keys", "恢复密钥尚未交回核对"},
    {"reminders", "待办提醒"},
    {"sample", "抽样比对"},
    {"seal_roots", "印章根证书"},
    {"sender", "提交法院"},
    {"settings", "设置修改后尚未备份"},
    {"signing", "签名"},
    {"snapshot", "快照"},
    {"tsa_roots", "时间戳根证书"},
    {"vault", "原件库"},
    {"vault_folder", "原件库目录"},
    {"witness", "见证进程"},
};

static enum gz_err append_subject_part_in_chinese(struct bytes part, struct buf *out)
{
    static const char  mailbox[] = "mail_to/";
    enum deadline_code code;
    if (deadline_code_find(part, &code)) return buf_add_str(out, deadline_wording(code)->label);
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (bytes_eq(part, bytes_str(names[i][0]))) return buf_add_str(out, names[i][1]);
    for (enum metric m = 0; m < METRICS; m++)
        if (bytes_eq(part, bytes_str(metric_definition_of(m)->name)))
            return buf_add_str(out, metric_definition_of(m)->title);
    if (!bytes_starts(part, bytes_str(mailbox))) return buf_add(out, part);
    TRY(buf_add_str(out, "收件邮箱 "));
    return buf_add(out, bytes_slice(part, sizeof mailbox - 1, part.n));
}

static enum gz_err append_alarm_subject_in_chinese(struct bytes key, struct buf *out)
{
    const size_t       colon = bytes_find(key, ':');
    const struct bytes first = bytes_slice(key, 0, colon);
    const size_t       before = out->n;
    TRY(append_subject_part_in_chinese(first, out));
    if (colon == key.n) return GZ_OK;
    /* If the part before the colon has no translation, as in host:port, the key is left as it
     * is. */
    if (bytes_eq(bytes_slice(buf_bytes(out), before, out->n), first))
        return buf_add(out, bytes_slice(key, colon, key.n));
    TRY(buf_add_str(out, "："));
    return append_alarm_subject_in_chinese(bytes_slice(key, colon + 1, key.n), out);
}

json_t *alarm_subject_label(const char *key)
{
    DEFER(buf_fini) struct buf label = {0};
    if (key[0] == 0 || key[0] == ':') return json_string(key);
    if (append_alarm_subject_in_chinese(bytes_str(key), &label) != GZ_OK) return NULL;
    return json_stringn((const char *)label.p, label.n);
}
