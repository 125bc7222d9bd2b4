#include "app/people/staff_account_reminders.h"

#include "app/people/second_factor.h"
#include "app/people/staff_account_changes.h"
#include "host/json_type_conversions.h"

enum { EMERGENCY_RESET_NOTICE_S = 7 * 24 * 3600 };

static enum gz_err add_emergency_reset_reminder(void *list, const struct staff_account_event *e)
{
    const struct date day = date_in_beijing((struct time){e->at_s, 0});
    return json_append(list, json_sprintf("%d月%d日，%.*s", day.month, day.day, (int)e->detail.n,
                                          (const char *)e->detail.p));
}

static enum gz_err remind_of_expiry_of_non_real_name_account(struct db            *db,
                                                             const struct account *user,
                                                             json_t               *list)
{
    struct user_security_state         known;
    struct dormant_account_check_dates sweep;
    TRY(user_security_state_read(db, user, &known));
    TRY(dormant_account_check_get_dates(db, &sweep));
    if (known.has_real_name_account || sweep.checks_start_day == 0) return GZ_OK;
    const struct date day = date_of_days(sweep.checks_start_day + FORMER_ACCOUNT_DAYS);
    return json_append(list, json_sprintf("本账号将于%d月%d日停用：请联系安全管理员转为实名账号。",
                                          day.month, day.day));
}

enum gz_err staff_add_account_reminders(struct db *db, const struct account *user, struct time now,
                                        json_t *list)
{
    struct staff_account_counts n = {0};
    TRY(staff_visit_emergency_resets_since(db, now.s - EMERGENCY_RESET_NOTICE_S,
                                           add_emergency_reset_reminder, list));
    if (account_role_allows(user, ACT_ACCOUNT_READ))
        TRY(staff_count_pending_and_locked_accounts(db, now.s, &n));
    if (n.pending_requests > 0 && account_role_allows(user, ACT_ACCOUNT_ALLOW))
        TRY(json_append(
            list, json_sprintf("“人员与权限”中有 %d 项申请待审批。", (int)n.pending_requests)));
    if (n.locked_accounts > 0 && account_role_allows(user, ACT_ACCOUNT_ASK))
        TRY(json_append(list,
                        json_sprintf("%d 个账号因连续输入错误被锁定。", (int)n.locked_accounts)));
    return people_are_named() ? remind_of_expiry_of_non_real_name_account(db, user, list) : GZ_OK;
}
