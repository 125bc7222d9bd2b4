/* Reads the mail and chat channels of a bank or the court platform from the configuration and the
 * secret files that it names (docs/ops/monitoring.md). Both channels are off by default. */
#pragma once
#include "app/reminder_mail_and_chat_settings.h"
#include "process/process_config.h"

enum { MAILBOX_FIELDS = 2 };
extern const struct config_row mailbox_fields[MAILBOX_FIELDS];

#define MESSAGE_ROW(row, kind, longest, says)                                                      \
    {.name = (row), .type = (kind), .max = (longest), .preset = "", .sentence = (says)}
#define MINUTE_ROW(row, default_time, says)                                                        \
    {.name = (row),                                                                                \
     .type = CONFIG_STRING,                                                                        \
     .min = 5,                                                                                     \
     .max = 5,                                                                                     \
     .preset = (default_time),                                                                     \
     .sentence = (says)}

/* The configuration settings for mail and chat messages that a bank and the court platform
 * share. */
#define MESSAGE_ROWS                                                                               \
    MESSAGE_ROW("mail_url", CONFIG_STRING, PROCESS_URL_MAX,                                        \
                "发送告警和提醒的邮件服务器：smtps://主机:465，"                                   \
                "或 smtp://主机:587 (STARTTLS)；留空则不发邮件"),                                  \
        MESSAGE_ROW("mail_from", CONFIG_STRING, MAIL_ADDRESS_MAX, "发件地址"),                     \
        MESSAGE_ROW("mail_user", CONFIG_STRING, MAIL_ADDRESS_MAX,                                  \
                    "登录邮件服务器的用户名；留空则不登录"),                                       \
        MESSAGE_ROW("mail_password_file", CONFIG_PATH, PROCESS_PATH_MAX,                           \
                    "该用户的密码所在的文件，权限 0600"),                                          \
        {.name = "mail_to",                                                                        \
         .type = CONFIG_MAPS,                                                                      \
         .max = MAILBOXES_MAX,                                                                     \
         .preset = "",                                                                             \
         .sentence = "接收邮件的人员，每人一项",                                                   \
         .fields = mailbox_fields,                                                                 \
         .fields_n = MAILBOX_FIELDS},                                                              \
        MESSAGE_ROW("chat_url_file", CONFIG_PATH, PROCESS_PATH_MAX,                                \
                    "工作群机器人的 Webhook 地址所在的文件，权限 0600；"                           \
                    "留空则不发群消息"),                                                           \
        {.name = "chat_kind",                                                                      \
         .type = CONFIG_CHOICE,                                                                    \
         .choices = "wecom|dingtalk|feishu",                                                       \
         .preset = "wecom",                                                                        \
         .sentence = "企业微信、钉钉或飞书"},                                                      \
        MESSAGE_ROW("chat_secret_file", CONFIG_PATH, PROCESS_PATH_MAX,                             \
                    "钉钉、飞书的加签密钥所在的文件，权限 0600；留空则不加签"),                    \
        MESSAGE_ROW("message_roots", CONFIG_PATH, PROCESS_PATH_MAX,                                \
                    "邮件服务器和工作群的根证书 (PEM 文件)；留空则使用系统根证书"),                \
        MINUTE_ROW("remind_from", "09:00", "每日开始发送提醒的时刻（北京时间 HH:MM）")
#define REMIND_EVERY_ROW                                                                           \
    {.name = "remind_every",                                                                       \
     .type = CONFIG_DURATION,                                                                      \
     .min = 100,                                                                                   \
     .max = 15LL * 60 * 1000,                                                                      \
     .preset = "1m",                                                                               \
     .sentence = "检查待提醒事项的间隔"}

/* Reads the mail and chat settings. *out must be zeroed, borrows from `config`, and needs
 * reminder_channels_fini even after an error. After GZ_MALFORMED, *why has a line for each error,
 * without any secret. */
enum gz_err reminder_channels_read_config(const struct config      *config,
                                          struct reminder_channels *out, struct buf *why);
void reminder_channels_fini(struct reminder_channels *w); /* Wipes the secrets. Use with DEFER. */
