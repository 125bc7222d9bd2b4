#include "api/operation/first_steps_page.h"

#include "api/operation/backup_download.h"
#include "api/operation/loan_notices.h"
#include "api/operation/operator_duties.h"
#include "app/operation/first_steps.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/path_text.h"

static const struct {
    const char *key, *title, *advice;
} wording[FIRST_STEPS] = {
    [FIRST_STEP_SETTINGS] = {"settings", "填写诉讼设置", "由复核人员填写起诉状所需的内容："},
    [FIRST_STEP_HOTLINE] = {"hotline", "填写客服电话",
                            "客户网页上没有本行的客服电话：请复核人员在设置的“本行”中填写。"},
    [FIRST_STEP_IMPORT] = {"import", "导入贷款和案件",
                           "经办人员上传本行现有的表格和扫描件，复核人员批准后导入。"},
    [FIRST_STEP_BACKUP] = {"backup", "完成首次备份", NULL},
    [FIRST_STEP_RECOVERY_KEYS] = {"recovery_keys", "保管恢复密钥",
                                  "没有恢复密钥，备份无法打开。请运维人员按《密钥管理》把两个密钥"
                                  "分别交给两人，次日或以后交回核对。"},
};

static const char *backup_advice(const struct first_steps *s)
{
    if (s->backup_folder[0] == 0) return "尚未配置自动备份：请运维人员按《备份与恢复》配置。";
    return s->first_loan_ms == 0 ? "系统每天自动备份。导入贷款后，可以立即备份一次。"
                                 : "已导入的贷款还没有备份。系统每天自动备份，也可以立即备份。";
}

enum bank_age { BANK_IS_NEW, BANK_IS_AT_WORK };

/* The first settings ask for the hotline too. A bank at work is reminded of nothing else. */
static bool is_shown(const struct first_steps *s, enum first_step step, enum bank_age age)
{
    if (!first_steps_is_open(s, step)) return false;
    if (age == BANK_IS_AT_WORK) return step == FIRST_STEP_HOTLINE;
    return step != FIRST_STEP_HOTLINE || !first_steps_is_open(s, FIRST_STEP_SETTINGS);
}

static enum gz_err add_open_steps(const struct first_steps *s, enum bank_age age, json_t *list)
{
    for (enum first_step step = 0; step < FIRST_STEPS; step++) {
        DEFER(buf_fini) struct buf says = {0};
        if (!is_shown(s, step, age)) continue;
        TRY(buf_add_str(&says,
                        step == FIRST_STEP_BACKUP ? backup_advice(s) : wording[step].advice));
        if (step == FIRST_STEP_SETTINGS) {
            TRY(buf_add(&says, buf_bytes(&s->lacking_settings)));
            TRY(buf_add_str(&says, "。"));
        }
        TRY(json_append(list, JSON_OBJECT_OF(PUT("key", wording[step].key),
                                             PUT("title", wording[step].title),
                                             PUT("says", buf_bytes(&says)))));
    }
    return GZ_OK;
}

static json_t *newest_backup_json(const struct first_steps *s)
{
    char              shown[BACKUP_PATH_SIZE];
    const struct time made = {s->backup_s, 0}, copied = {s->copy.made_s, 0};
    return JSON_OBJECT_OF(PUT("made_at", made),
                          PUT("folder", path_text(s->backup_folder, shown, sizeof shown)),
                          PUT("is_on_data_disk", s->is_backup_on_data_disk),
                          PUT_IF(copied.s != 0, "copy_made_at", copied));
}

static enum gz_err get_first_steps(void *ctx, struct page_call *call, json_t **answer)
{
    const struct first_steps_page             *p = ctx;
    DEFER(first_steps_fini) struct first_steps s = {0};
    DEFER(json_unref) json_t                  *steps = json_array(), *duties = json_array();
    TRY(first_steps_read(p->backups, settings_shelf_now(p->settings), p->backup_folder, &s));
    const bool has_loans = s.first_loan_ms != 0, has_folder = s.backup_folder[0] != 0;
    const bool is_new_bank =
        p->has_stand_ins || !has_loans || first_steps_is_open(&s, FIRST_STEP_RECOVERY_KEYS);
    TRY(add_open_steps(&s, is_new_bank ? BANK_IS_NEW : BANK_IS_AT_WORK, steps));
    const bool may_back_up = has_loans && has_folder && account_role_allows(&call->who, ACT_BACKUP);
    TRY(operator_duties_list(call, p->bank->pool, &s, duties));
    DEFER(json_unref) json_t *notices = json_array();
    TRY(loan_notices_list(call, p->bank->pool, p->callers, notices));
    const bool shows_backup = (p->has_stand_ins || may_back_up) && has_folder && s.backup_s != 0;
    return json_assign_or_fail_if_null(
        answer,
        JSON_OBJECT_OF(PUT("steps", json_incref(steps)), PUT("may_back_up", may_back_up),
                       PUT("duties", json_incref(duties)), PUT("notices", json_incref(notices)),
                       PUT_IF(shows_backup, "backup", newest_backup_json(&s))));
}

static enum gz_err post_backup(void *ctx, struct page_call *call, json_t **)
{
    const struct first_steps_page *p = ctx;
    struct created_backup          made;
    if (p->backup_folder[0] == 0)
        return refuse(&call->why, GZ_CONFLICT, "尚未配置备份目录：请运维人员按《备份与恢复》配置");
    return backup_runner_make_backup(p->backups, NULL, &made, &call->why);
}

static enum gz_err get_backup_file(void *ctx, struct page_call *call, json_t **)
{
    const struct first_steps_page  *p = ctx;
    const struct process_to_back_up source = backup_runner_get_backup_source(p->backups);
    struct backup_state             state;
    char                            path[BACKUP_PATH_SIZE];
    backup_state_read(p->bank->folder, &state);
    const bool is_incomplete = source.carries_master_keys && !state.has_master_keys;
    if (p->backup_folder[0] == 0 || is_incomplete || state.is_damaged ||
        backup_find_newest(p->backup_folder, &source.label, path) != GZ_OK)
        return refuse(&call->why, GZ_MISSING, "没有完好的备份可供下载：请先备份");
    return backup_download_reply(call, path, p->bank->folder);
}

const struct page_route first_steps_page_routes[] = {
    {"GET /api/first-steps", get_first_steps},
    {"POST /api/backup", post_backup},
    {"GET /api/backup/file", get_backup_file},
};
const size_t first_steps_page_routes_n = COUNT_OF(first_steps_page_routes);
