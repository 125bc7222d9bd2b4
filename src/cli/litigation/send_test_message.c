/* guzheng try-message: sends test messages to check the mail and chat settings. */
#include <stdio.h>

#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "process/process.h"
#include "process/process_store.h"
#include "process/reminder_ways.h"
#include "store/people/user_account.h"

#define TRIAL_SUBJECT "固证：测试消息"

static const char usage[] =
    "usage: guzheng try-message --config FILE\n"
    "  按银行或法院受理平台的配置，向 mail_to 中的每位人员和工作群各发送一条测试消息，"
    "并逐一列出结果。\n"
    "退出码：0 均已发出，1 部分发送失败或配置错误，2 参数错误\n";

/* Prints whether the test message reached one recipient. Counts a failure in *failure_count, and
 * clears *why. */
static void print_send_result(const char *recipient, enum gz_err e, struct buf *why,
                              size_t *failure_count)
{
    if (e == GZ_OK) printf("%s：已发出\n", recipient);
    else if (why->n == 0) printf("%s：发送失败。%s\n", recipient, error_text(e));
    else printf("%s：发送失败。%.*s\n", recipient, (int)why->n, (const char *)why->p);
    *failure_count += e != GZ_OK;
    why->n = 0;
}

static enum gz_err send_test_mail(struct db *db, const struct reminder_channels *w,
                                  const struct account_mailbox *m, struct bytes text,
                                  struct buf *why)
{
    struct account    a;
    const enum gz_err e = account_get(db, bytes_str(m->account), &a);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_MISSING || a.is_disabled)
        return refuse(why, GZ_MISSING, "登录名不存在或已停用：请改正 mail_to");
    if (w->is_at_court && !account_role_allows(&a, ACT_ALARM_READ))
        return refuse(why, GZ_DENIED,
                      "该角色不接收告警：请在 mail_to 中改填运维岗、安全管理员或审判管理");
    const struct mail_message trial = {m->address, BYTES_LIT(TRIAL_SUBJECT), text};
    return mail_send(&w->mail, &trial, why);
}

static enum gz_err write_test_message_text(const struct reminder_channels *w, struct buf *text)
{
    if (w->is_at_court) return buf_add_str(text, TRIAL_SUBJECT "\n受理平台的告警将发送至此。\n");
    return buf_add_all(text, TRIAL_SUBJECT "\n期限即将届满且无人查看时，提醒将发送至此。\n",
                       "请测试以下链接：", (const char *)w->pages_url.p, "/today\n");
}

static enum gz_err send_test_to_all_channels(const struct config *config, size_t *failure_count,
                                             struct buf *why)
{
    DEFER(reminder_channels_fini) struct reminder_channels w = {0};
    DEFER(db_close) struct db                             *db = NULL;
    DEFER(buf_fini) struct buf                             text = {0};
    TRY(reminder_channels_read_config(config, &w, why));
    if (!reminder_channels_are_configured(&w))
        return refuse(why, GZ_MISSING,
                      "未设置消息提醒：请在配置中填写 mail_url 或 chat_url_file\n");
    TRY(write_test_message_text(&w, &text));
    if (w.mailboxes_n > 0) TRY(process_open_database(config, &db, why));
    for (const struct account_mailbox *m = w.mailboxes; m < w.mailboxes + w.mailboxes_n; m++)
        print_send_result(m->account, send_test_mail(db, &w, m, buf_bytes(&text), why), why,
                          failure_count);
    if (w.chat.connection.url[0] != 0)
        print_send_result("工作群", chat_send(&w.chat, buf_bytes(&text), why), why, failure_count);
    return GZ_OK;
}

int command_try_message(int argc, char **argv)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    size_t                            failed = 0;
    if (argc == 2 && strcmp(argv[1], "--help") == 0) return fputs(usage, stdout) < 0;
    if (argc != 3 || strcmp(argv[1], "--config") != 0) return print_usage_and_fail(usage);
    enum gz_err e = process_read_either_config(argv[2], &config, &why);
    if (e == GZ_OK) e = send_test_to_all_channels(config, &failed, &why);
    e = process_say("try-message", "未能试发", e, &why);
    return e == GZ_OK && failed == 0 ? STATUS_OK : PROCESS_FAILED;
}
