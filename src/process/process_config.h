/* The configuration files of the processes: one table each, from which help and checks come. Paths
 * are taken from the file's own folder, so that an installation can be moved as a whole. */
#pragma once
#include "host/config.h"

enum {
    PROCESS_PATH_MAX = 900, /* what is made inside of a folder still has room in 1,024 */
    PROCESS_URL_MAX = 400,
    PROCESS_BROWSERS_MAX = 16, /* of one robot */
    PROCESS_KEEP_BLOCKS_MIN = 1000,
    PROCESS_LOGS_MAX = 15, /* beside the first one */
};

#define AUDIT_ROWS                                                                                 \
    {.name = "audit_head_after",                                                                   \
     .type = CONFIG_DURATION,                                                                      \
     .max = 24LL * 3600 * 1000,                                                                    \
     .preset = "10m",                                                                              \
     .sentence = "出现新的操作日志后，间隔多久将日志摘要上链"},                                  \
    {.name = "audit_syslog", .type = CONFIG_PATH, .max = 107, .preset = "",                        \
     .sentence = "本机 syslog 的套接字，如 /dev/log；操作日志去除个人信息后逐条发往该处"}

/* Of the pages of a bank and of a court alike. */
#define PAGES_ROWS                                                                                 \
    {.name = "people",                                                                             \
     .type = CONFIG_CHOICE,                                                                        \
     .choices = "open|named",                                                                      \
     .preset = "open",                                                                             \
     .sentence = "named 为实名管理：账号须双人开立，登录须动态口令；" \
                 "由 guzheng people begin 写入，不能撤销"}, \
    {.name = "pages_port",                                                                         \
     .type = CONFIG_INTEGER,                                                                       \
     .max = 65535,                                                                                 \
     .preset = "0",                                                                                \
     .sentence = "网页的监听端口，只在本机回环地址，对外由网关转发；0 为不开放"},                  \
    {                                                                                              \
        .name = "pages_url", .type = CONFIG_STRING, .max = PROCESS_URL_MAX, .preset = "",          \
        .sentence = "用户访问网页所用的地址，如 https://suits.bank.example；"                      \
                    "以 https 开头的，登录状态只经加密链路传送"                   \
    }

/* Likewise: PostgreSQL in place of the files `database` and `identity_database`. */
#define DATABASE_SERVER_ROWS                                                                       \
    {.name = "database_url",                                                                       \
     .type = CONFIG_STRING,                                                                        \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = "",                                                                                 \
     .sentence = "改用 PostgreSQL：如 postgresql://guzheng@db1,db2/bank，列出主库和各备库；"       \
                 "留空为 SQLite"},                                                                 \
    {                                                                                              \
        .name = "database_password_file", .type = CONFIG_PATH, .max = PROCESS_PATH_MAX,            \
        .preset = "", .sentence = "PostgreSQL 账号口令的文件，权限 0600；不需口令的留空"           \
    }

/* Likewise: an S3 store for the originals of both vaults. */
#define OBJECT_STORE_ROWS                                                                          \
    {.name = "object_store_url",                                                                   \
     .type = CONFIG_STRING,                                                                        \
     .max = PROCESS_URL_MAX,                                                                       \
     .preset = "",                                                                                 \
     .sentence = "原件改存 S3 对象存储：https://主机/桶名 或 https://桶名.主机；留空为文件"},      \
    {.name = "object_store_prefix",                                                                \
     .type = CONFIG_STRING,                                                                        \
     .max = 128,                                                                                   \
     .preset = "guzheng",                                                                          \
     .sentence = "原件在存储桶内的目录"},                                                          \
    {.name = "object_store_region",                                                                \
     .type = CONFIG_STRING,                                                                        \
     .max = 128,                                                                                   \
     .preset = "us-east-1",                                                                        \
     .sentence = "对象存储的区域代号，用于签名"},                                                  \
    {.name = "object_store_key_file",                                                              \
     .type = CONFIG_PATH,                                                                          \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = "",                                                                                 \
     .sentence = "访问密钥的文件，权限 0600；两行：Access Key ID、Secret Access Key"},             \
    {.name = "object_store_roots",                                                                 \
     .type = CONFIG_PATH,                                                                          \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = "",                                                                                 \
     .sentence = "对象存储的根证书 (PEM)；留空使用系统根证书"}

/* Likewise: an active and a standby machine (pair.h). */
#define PAIR_ROWS                                                                                  \
    {.name = "shared_folder",                                                                      \
     .type = CONFIG_PATH,                                                                          \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = "",                                                                                 \
     .sentence = "主备部署：两台机器共同挂载的目录；留空为单机"},                                  \
    {.name = "lease_time",                                                                         \
     .type = CONFIG_DURATION,                                                                      \
     .min = 2000,                                                                                  \
     .max = 3600LL * 1000,                                                                         \
     .preset = "15s",                                                                              \
     .sentence = "主备部署：主机无响应多久后由备机接管"}

extern const struct config_row bank_config[];
extern const size_t            bank_config_n;
extern const struct config_row robot_config[];
extern const size_t            robot_config_n;
extern const struct config_row witness_config[];
extern const size_t            witness_config_n;
extern const struct config_row node_config[];
extern const size_t            node_config_n;

/* A row whose choices are "false|true". */
bool process_is_set(const struct config *c, const char *name);
