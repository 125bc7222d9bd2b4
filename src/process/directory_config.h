/* The settings for the LDAP directory that checks staff passwords, at a bank or the court
 * platform. */
#pragma once
#include "app/people/staff_ldap.h"
#include "process/process_config.h"

#define DIRECTORY_ROW(row, kind, says)                                                             \
    {.name = row, .type = kind, .max = PROCESS_PATH_MAX, .preset = "", .sentence = says}
#define DIRECTORY_ROWS                                                                             \
    {.name = "staff_passwords",                                                                    \
     .type = CONFIG_CHOICE,                                                                        \
     .choices = "local|directory",                                                                 \
     .preset = "local",                                                                            \
     .sentence = "directory 为统一身份认证：管理员以外人员的密码由 LDAP 或 AD 核对"},              \
        {.name = "ldap_url",                                                                       \
         .type = CONFIG_SEVERAL,                                                                   \
         .max = DIRECTORY_SERVERS_MAX,                                                             \
         .preset = "",                                                                             \
         .sentence = "目录服务器，一个或多个：ldaps://主机，或 ldap://主机（强制 StartTLS）"},     \
        DIRECTORY_ROW("ldap_roots", CONFIG_PATH, "目录服务器的根证书 (PEM)；使用目录时必须填写"),  \
        DIRECTORY_ROW(                                                                             \
            "ldap_bind_name", CONFIG_STRING,                                                       \
            "直接绑定所用的名称，%s 为登录名，如 uid=%s,ou=people,dc=bank 或 %s@corp.bank"),       \
        DIRECTORY_ROW("ldap_search_base", CONFIG_STRING,                                           \
                      "不用 ldap_bind_name 时，在此条目之下查询人员，如 ou=people,dc=bank"),       \
        DIRECTORY_ROW("ldap_search_filter", CONFIG_STRING,                                         \
                      "查询条件，%s 为登录名，如 (sAMAccountName=%s)"),                            \
        DIRECTORY_ROW("ldap_search_user", CONFIG_STRING, "查询账号的名称，只需读取权限"),          \
        DIRECTORY_ROW("ldap_search_password_file", CONFIG_PATH,                                    \
                      "查询账号的密码所在的文件，权限 0600"),                                      \
        {.name = "ldap_guesses",                                                                   \
         .type = CONFIG_INTEGER,                                                                   \
         .min = 1,                                                                                 \
         .max = 1000,                                                                              \
         .preset = "3",                                                                            \
         .sentence = "未绑定动态口令的账号连续输错几次后暂停核对；须小于目录的锁定阈值"},          \
        {.name = "ldap_guess_window",                                                              \
         .type = CONFIG_DURATION,                                                                  \
         .min = 1000,                                                                              \
         .max = 24 * 3600 * 1000,                                                                  \
         .preset = "30m",                                                                          \
         .sentence = "暂停核对的时长；不得短于目录重置错误计数的时间"},                            \
        {.name = "ldap_timeout",                                                                   \
         .type = CONFIG_DURATION,                                                                  \
         .min = 100,                                                                               \
         .max = 10 * 1000,                                                                         \
         .preset = "3s",                                                                           \
         .sentence = "每台目录服务器的时限，超过后改用下一台"}

/* Returns true if the configuration has staff passwords checked against an LDAP directory. */
bool        ldap_config_is_enabled(const struct config *c);
/* Reads the LDAP settings, whether or not they are in use. *out borrows from c. GZ_MALFORMED:
 * *defects has a line for each error, and *out has no servers. */
enum gz_err ldap_config_read(const struct config *c, struct staff_ldap_config *out,
                             struct buf *defects);
/* Makes this process or command check staff passwords with LDAP, if the settings say so. Errors in
 * the settings are logged and stop nothing, because administrators must be able to sign in and
 * evidence must still be accepted. */
enum gz_err ldap_config_apply(const struct config *c);
