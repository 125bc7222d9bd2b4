#include "api/operation/operator_duties.h"

#include "api/operation/alarms_page.h"
#include "compliance/alarm_escalation.h"
#include "host/json_object_builder.h"

struct duty {
    const char *key, *tone, *says, *advice;
};

static const struct duty failures[BACKUP_TROUBLES] = {
    [BACKUP_TROUBLE_NOT_CONFIGURED] =
        {"backup_failed", "bad", "尚未配置备份",
         "磁盘损坏时，数据将全部丢失。请运维人员按《备份与恢复》配置。"},
    [BACKUP_TROUBLE_FOLDER_GONE] = {"backup_failed", "bad", "备份失败：找不到备份磁盘",
                                    "请运维人员重新挂载备份磁盘，备份随即自动继续。"},
    [BACKUP_TROUBLE_NOT_MADE] = {"backup_failed", "bad", "备份失败",
                                 "请运维人员检查服务器的磁盘是否已满或损坏。系统每 10 分钟重试。"},
    [BACKUP_TROUBLE_NOT_CHECKED] = {"backup_failed", "bad", "最近的备份未通过检验",
                                    "请重新备份。仍不通过的，请运维人员检查服务器的磁盘。"},
    [BACKUP_TROUBLE_OVERDUE] = {"backup_failed", "bad", "已超过一天没有备份",
                                "请立即备份。不成功的，请联系运维人员。"},
};
static const struct duty first_backup = {"backup", "warn", "导入的贷款还没有备份",
                                         "请下载备份，存到这台服务器以外的地方。"};
static const struct duty copy = {
    "copy", "warn", "请下载一份备份",
    "备份与数据在同一块磁盘上，磁盘损坏时会一同丢失。请每周下载一份，存到别处。"};
static const struct duty void_copy = {"copy", "warn", "请更换已下载的备份",
                                      "此前下载的备份中仍有已销毁的贷款。请重新下载，再删除旧的。"};
static const struct duty recovery_keys[RECOVERY_STATES] = {
    [RECOVERY_ON_SERVER] = {"recovery_keys", "warn", "恢复密钥还在服务器上",
                            "没有恢复密钥，备份无法打开。请运维人员按《密钥管理》"
                            "把两个密钥分别交给两人。"},
    [RECOVERY_AWAITED] = {"recovery_keys", "warn", "恢复密钥待交回核对",
                          "请保管人在领取的次日或以后出示密钥，"
                          "由运维人员按《密钥管理》核对。"},
    [RECOVERY_UNPROVEN] = {"recovery_keys", "warn", "尚未确认有人保管恢复密钥",
                           "请任一保管人出示密钥，由运维人员按《密钥管理》核对。"
                           "密钥都已遗失的，现有备份无法打开，请立即更换。"},
};

static enum gz_err add_duty(json_t *list, const struct duty *d)
{
    return json_append(list, JSON_OBJECT_OF(PUT("key", d->key), PUT("tone", d->tone),
                                            PUT("says", d->says), PUT("advice", d->advice)));
}

static enum gz_err add_inherited_alarms(const struct page_call *call, unsigned held_roles,
                                        json_t *list)
{
    size_t n = 0;
    TRY(alarms_page_count_inherited(call, held_roles, &n));
    if (n == 0) return GZ_OK;
    return json_append(list, JSON_OBJECT_OF(PUT("key", "alarms"), PUT("tone", "bad"),
                                            PUT("says", json_sprintf("%zu 项告警须今日处理", n))));
}

static bool lacks_first_backup(const struct first_steps *s)
{
    return s->first_loan_ms != 0 && s->backup_folder[0] != 0 &&
           s->backup_trouble == BACKUP_TROUBLE_NONE && first_steps_is_open(s, FIRST_STEP_BACKUP);
}

enum gz_err operator_duties_list(const struct page_call *call, struct db_pool *pool,
                                 const struct first_steps *s, json_t *list)
{
    const unsigned held_roles = alarms_page_held_roles(pool);
    const bool     may_back_up = account_role_allows(&call->who, ACT_BACKUP);
    const bool     is_told =
        may_back_up || (held_roles & 1U << alarm_first_notified_bank_role(ALARM_BACKUP_OLD)) == 0;
    if (is_told && s->backup_trouble != BACKUP_TROUBLE_NONE)
        TRY(add_duty(list, &failures[s->backup_trouble]));
    TRY(add_inherited_alarms(call, held_roles, list));
    if (may_back_up && lacks_first_backup(s)) TRY(add_duty(list, &first_backup));
    if (may_back_up && first_steps_has_void_copy(s)) TRY(add_duty(list, &void_copy));
    else if (may_back_up && first_steps_needs_copy(s, call->now)) TRY(add_duty(list, &copy));
    if (is_told && first_steps_is_open(s, FIRST_STEP_RECOVERY_KEYS))
        TRY(add_duty(list, &recovery_keys[s->recovery]));
    return GZ_OK;
}
