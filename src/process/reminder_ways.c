#include "process/reminder_ways.h"

#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "process/court_config.h"

enum { SECRET_MAX = 2048, OTHERS_MODE = 077 };

const struct config_row mailbox_fields[MAILBOX_FIELDS] = {
    {.name = "account", .type = CONFIG_STRING, .min = 1, .max = 32, .sentence = "收件人的登录名"},
    {.name = "address",
     .type = CONFIG_STRING,
     .min = 3,
     .max = MAIL_ADDRESS_MAX,
     .sentence = "其邮件地址"},
};

static enum gz_err add_setting_error_if(bool is_wrong, const char *message, struct buf *why)
{
    return is_wrong ? buf_add_all(why, message, "\n") : GZ_OK;
}

/* Reads a secret from the file that a setting names. *out is "" if the setting is empty or the file
 * is unusable. An unreadable path is not quoted in the error, because it may be the secret itself,
 * entered by mistake. */
static enum gz_err read_secret_from_setting_file(const struct config *config, const char *setting,
                                                 struct buf *storage, const char **out,
                                                 struct buf *why)
{
    const char *path = config_text(config, setting);
    struct stat s;
    *out = "";
    if (path[0] == 0) return GZ_OK;
    if (stat(path, &s) == 0 && S_ISREG(s.st_mode) && (s.st_mode & OTHERS_MODE) != 0)
        return buf_addf(why, "%s 可被其他用户读取：请执行 chmod 600 %s\n", setting, path);
    const enum gz_err e = file_read(path, SECRET_MAX, storage);
    while (storage->n > 0 && storage->p[storage->n - 1] <= ' ') storage->n--;
    if (e != GZ_OK || storage->n == 0 || !text_is_plain(buf_bytes(storage)))
        return buf_add_all(why, setting, " 无法读取：此处应填写文件路径；",
                           "文件须存在，只有一行，只用英文字母、数字和符号\n");
    TRY(buf_add_byte(storage, 0));
    *out = (const char *)storage->p;
    return GZ_OK;
}

static enum gz_err read_mail_recipients(const struct config *config, struct reminder_channels *w,
                                        struct buf *why)
{
    w->mailboxes_n = config_count(config, "mail_to");
    for (size_t i = 0; i < w->mailboxes_n; i++) {
        const struct config    *row = config_map_at(config, "mail_to", i);
        struct account_mailbox *m = &w->mailboxes[i];
        *m = (struct account_mailbox){config_text(row, "account"), config_text(row, "address")};
        if (!mail_is_address(m->address))
            TRY(buf_addf(why, "mail_to 第 %zu 项的 address 须是一个邮件地址\n", i + 1));
        for (size_t k = 0; k < i; k++)
            if (strcmp(w->mailboxes[k].account, m->account) == 0)
                TRY(buf_addf(why, "mail_to 中 %s 重复：每人一个地址\n", m->account));
    }
    return GZ_OK;
}

static enum gz_err read_mail_channel(const struct config *config, struct reminder_channels *w,
                                     struct buf *why)
{
    struct mail_server *s = &w->mail;
    const char         *url = s->connection.url = config_text(config, "mail_url");
    s->from = config_text(config, "mail_from");
    s->user = config_text(config, "mail_user");
    TRY(read_mail_recipients(config, w, why));
    if (url[0] == 0)
        return add_setting_error_if(w->mailboxes_n > 0, "有 mail_to 须同时填写 mail_url", why);
    TRY(add_setting_error_if(
        notification_classify_host(url, "smtp") == NOTIFY_HOST_NONE &&
            notification_classify_host(url, "smtps") == NOTIFY_HOST_NONE,
        "mail_url 须写成 smtps://主机:465 或 smtp://主机:587，不带用户名和密码", why));
    TRY(add_setting_error_if(!mail_is_address(s->from), "mail_from 须是一个邮件地址", why));
    TRY(add_setting_error_if(w->mailboxes_n == 0, "mail_to 中须至少有一人", why));
    TRY(add_setting_error_if((s->user[0] == 0) !=
                                 (config_text(config, "mail_password_file")[0] == 0),
                             "mail_user 和 mail_password_file 须同时填写或同时留空", why));
    return read_secret_from_setting_file(config, "mail_password_file", &w->password, &s->password,
                                         why);
}

static enum gz_err read_chat_channel(const struct config *config, struct reminder_channels *w,
                                     struct buf *why)
{
    struct chat_webhook *h = &w->chat;
    const char          *kind = config_text(config, "chat_kind");
    h->kind = strcmp(kind, "feishu") == 0     ? CHAT_FEISHU
              : strcmp(kind, "dingtalk") == 0 ? CHAT_DINGTALK
                                              : CHAT_WECOM;
    TRY(read_secret_from_setting_file(config, "chat_url_file", &w->chat_url, &h->connection.url,
                                      why));
    TRY(read_secret_from_setting_file(config, "chat_secret_file", &w->chat_secret, &h->secret,
                                      why));
    TRY(add_setting_error_if(h->kind == CHAT_WECOM && h->secret[0] != 0,
                             "企业微信不加签：请删去 chat_secret_file，或改正 chat_kind", why));
    return add_setting_error_if(
        h->connection.url[0] != 0 &&
            notification_classify_host(h->connection.url, "https") == NOTIFY_HOST_NONE &&
            notification_classify_host(h->connection.url, "http") != NOTIFY_HOST_LOCAL,
        "chat_url_file 中的地址须以 https:// 开头；http:// 只限本机的网关", why);
}

static enum gz_err read_time_of_day_setting(const struct config *config, const char *setting,
                                            int *out, struct buf *why)
{
    if (time_minute_decode(bytes_str(config_text(config, setting)), out) == GZ_OK) return GZ_OK;
    return buf_addf(why, "%s 须为 HH:MM，如 09:00\n", setting);
}

static enum gz_err read_base_url_for_message_links(const struct config      *config,
                                                   struct reminder_channels *w, struct buf *why)
{
    struct bytes url = bytes_str(config_text(config, "pages_url"));
    while (bytes_ends(url, BYTES_LIT("/"))) url.n--;
    TRY(buf_add(&w->pages_url, url));
    TRY(buf_add_byte(&w->pages_url, 0));
    const bool is_url =
        bytes_starts(url, BYTES_LIT("https://")) || bytes_starts(url, BYTES_LIT("http://"));
    return add_setting_error_if(!is_url || config_integer(config, "pages_port") == 0,
                                "消息中的链接指向网页：须填写 pages_port 和 pages_url (https://…)",
                                why);
}

enum gz_err reminder_channels_read_config(const struct config      *config,
                                          struct reminder_channels *out, struct buf *why)
{
    const size_t before = why->n;
    const char  *roots = config_text(config, "message_roots");
    out->is_at_court = config_source(config).rows == court_config;
    out->mail.connection.root_certs_file = out->chat.connection.root_certs_file = roots;
    out->every_ms = config_integer(config, "remind_every");
    TRY(add_setting_error_if(roots[0] != 0 && access(roots, R_OK) != 0,
                             "message_roots 无法读取：须是根证书 (PEM) 的文件", why));
    TRY(read_mail_channel(config, out, why));
    TRY(read_chat_channel(config, out, why));
    TRY(read_time_of_day_setting(config, "remind_from", &out->first_minute, why));
    if (out->is_at_court) return why->n == before ? GZ_OK : GZ_MALFORMED;
    TRY(read_time_of_day_setting(config, "remind_last_call", &out->last_call_minute, why));
    TRY(add_setting_error_if(why->n == before && out->last_call_minute <= out->first_minute,
                             "remind_last_call 须晚于 remind_from", why));
    if (reminder_channels_are_configured(out))
        TRY(read_base_url_for_message_links(config, out, why));
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

void reminder_channels_fini(struct reminder_channels *w)
{
    wiped_buf_fini(&w->password);
    wiped_buf_fini(&w->chat_url);
    wiped_buf_fini(&w->chat_secret);
    buf_fini(&w->pages_url);
}
