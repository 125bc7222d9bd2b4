#include "process/court_config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/refusal.h"
#include "base/text.h"
#include "ledger/genesis.h"
#include "process/alarm_watch.h"
#include "process/backup_config.h"
#include "process/directory_config.h"
#include "process/node_urls.h"
#include "process/process_journal.h"
#include "process/reminder_ways.h"

enum { PORT_MAX = 65535, ADDRESS_MAX = 45, DAY_TEXT = 10, HEADER_MAX = 64 };

#define PATH_ROW(row, default_path, says)                                                          \
    {.name = row,                                                                                  \
     .type = CONFIG_PATH,                                                                          \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = default_path,                                                                       \
     .sentence = says}
#define TEXT_ROW(row, longest, default_text, says)                                                 \
    {.name = row, .type = CONFIG_STRING, .max = longest, .preset = default_text, .sentence = says}

static const struct config_row filer_fields[] = {
    TEXT_ROW("key", 400, NULL,
             "机构请求签名的公钥 (keygen --purpose http 的输出)，其中有机构名称；换钥期间可有两把"),
    TEXT_ROW("first_day", DAY_TEXT, "2000-01-01", "公钥生效的第一日"),
    TEXT_ROW("last_day", DAY_TEXT, "9000-12-31", "公钥生效的最后一日"),
    TEXT_ROW("call_back", PROCESS_URL_MAX, "", "状态变化时通知的地址，准入时约定；留空则不通知"),
    TEXT_ROW("call_back_by", PROCESS_URL_MAX, "",
             "发出通知所经的 http:// 地址（网关）；留空则使用上述地址"),
};

static const struct config_row identity_fields[] = {
    TEXT_ROW("key", 400, NULL, "身份核验服务请求签名的公钥 (keygen --purpose http 的输出)"),
    TEXT_ROW("first_day", DAY_TEXT, "2000-01-01", "公钥生效的第一日"),
    TEXT_ROW("last_day", DAY_TEXT, "9000-12-31", "公钥生效的最后一日"),
};

static const struct config_row member_fields[] = {
    TEXT_ROW("organisation", KEY_NAME_MAX, NULL, "机构在创世文件中的名称，如 court.sd"),
    TEXT_ROW("name", 200, NULL, "机构的全称"),
};

const struct config_row court_config[] = {
    TEXT_ROW("organisation", KEY_NAME_MAX, NULL, "平台所属法院（高级法院）在创世文件中的名称"),
    PATH_ROW("genesis", NULL, "创世文件 genesis.json，联盟各方逐字节相同"),
    TEXT_ROW("mirror_url", PROCESS_URL_MAX / 2, "",
             "本院共签进程的地址，如 http://127.0.0.1:18081；只按其中的链上副本核验"),
    TEXT_ROW("log_url", PROCESS_URL_MAX / 2, "", "日志的地址：本院的交易发往该地址"),
    NODE_URL_ROW("代替 mirror_url 与 log_url"),
    TEXT_ROW("listen_address", ADDRESS_MAX, "127.0.0.1",
             "监听的 IP 地址；明文 HTTP 只在本机回环地址提供，对外由网关转发"),
    {.name = "listen_port",
     .type = CONFIG_INTEGER,
     .max = PORT_MAX,
     .sentence = "受理接口的监听端口；0 为任一空闲端口，启动时写入日志"},
    TEXT_ROW("base_url", PROCESS_URL_MAX, NULL,
             "与申请人约定的地址，如 https://court.example，结尾不带 /；请求签名以此为准"),
    TEXT_ROW("gateway_header", HEADER_MAX, "",
             "网关写明客户端证书所属机构的首部名称；留空则不核对"),
    PAGES_ROWS,
    DIRECTORY_ROWS,
    {.name = "party_port",
     .type = CONFIG_INTEGER,
     .max = PORT_MAX,
     .preset = "0",
     .sentence = "当事人网页 (/party) 的监听端口，只在本机回环地址，不含法院工作台；0 为不开放"},
    TEXT_ROW("party_url", PROCESS_URL_MAX, "",
             "当事人网页的公开地址，如 https://ssfw.court.example/party；随受理规则告知申请人"),
    TEXT_ROW("identity_url", PROCESS_URL_MAX, "",
             "法院身份核验服务的网页地址；留空则当事人只能凭访问码登录"),
    {.name = "identity_keys",
     .type = CONFIG_MAPS,
     .max = IDENTITY_KEYS_MAX,
     .preset = "",
     .sentence = "身份核验服务的公钥，每把一项；机构名称不能与申请人相同",
     .fields = identity_fields,
     .fields_n = COUNT_OF(identity_fields)},
    {.name = "member_names",
     .type = CONFIG_MAPS,
     .max = GENESIS_ORGANISATIONS_MAX,
     .preset = "",
     .sentence = "证书和核验页显示的机构全称，每家一项；随受理规则告知申请人",
     .fields = member_fields,
     .fields_n = COUNT_OF(member_fields)},
    ALARM_ROWS,
    MESSAGE_ROWS,
    REMIND_EVERY_ROW,
    PATH_ROW("submission_key", NULL, "链上交易私钥，PKCS#8 PEM，权限 0600"),
    PATH_ROW("receipt_key", NULL, "回执私钥，PKCS#8 PEM，权限 0600"),
    PATH_ROW("http_key", NULL, "通知申请人所用的签名私钥，PKCS#8 PEM，权限 0600"),
    PATH_ROW("seal_key", "",
             "解密借款人诉前留存证据的私钥 (keygen --purpose seal)，不可更换；留空则不开通留存"),
    PATH_ROW("recognition", "", "识别文书扫描件的运行库和模型所在目录；留空则在程序所在目录查找"),
    PATH_ROW("folder", "data", "数据目录"),
    PATH_ROW("vault_folder", "data/vault", "业务库：加密保存回执、报告等的目录"),
    PATH_ROW("master_key", "master.key", "业务库主密钥文件，权限 0600；须另行备份"),
    PATH_ROW("database", "data/court.sqlite", "SQLite 数据库文件"),
    PATH_ROW("identity_folder", "data/identity", "身份库：加密保存申请所附文件的目录"),
    PATH_ROW("identity_master_key", "identity-master.key",
             "身份库主密钥文件，权限 0600，首次启用时自动生成；须另行备份"),
    PATH_ROW("identity_database", "data/identity.sqlite", "身份库的 SQLite 数据库文件"),
    PATH_ROW("master_device", "",
             "SDF 密码设备的设备文件；两把主密钥由该设备保护时填写，见 docs/ops/device.md"),
    PATH_ROW("token_module", "", "PKCS#11 模块（共享库）；主密钥由其中的密码设备保护时填写"),
    TEXT_ROW("master_token", 32, "", "保护业务库主密钥的密码设备标签"),
    PATH_ROW("master_pin_file", "", "该设备口令 (PIN) 的文件，权限 0600"),
    TEXT_ROW("identity_token", 32, "", "保护身份库主密钥的密码设备标签"),
    PATH_ROW("identity_pin_file", "", "该设备口令 (PIN) 的文件，权限 0600"),
    AUDIT_ROWS,
    DATABASE_SERVER_ROWS,
    OBJECT_STORE_ROWS,
    PAIR_ROWS,
    BACKUP_ROWS,
    PATH_ROW("submitted", NULL, "已发出交易的摘要文件，与本院共签进程的 submitted 为同一个"),
    JOURNAL_ROWS,
    PATH_ROW("socket", "/run/guzheng/court.sock", "本机命令所用的套接字，权限 0600"),
    TEXT_ROW("case_system_url", PROCESS_URL_MAX / 2, "",
             "办案系统的地址；留空则不登记案件，也不分配案号"),
    PATH_ROW("case_system", "", "与办案系统的对应关系 (JSON，如 data/court/case-system-2020.json)"),
    PATH_ROW("case_system_key", "", "与办案系统约定的密钥文件，权限 0600"),
    PATH_ROW("policies", "", "受理规则目录，每版一个 JSON 文件；留空则使用内置规则"),
    {.name = "clock_check",
     .type = CONFIG_CHOICE,
     .choices = "kernel|peers",
     .preset = "kernel",
     .sentence =
         "收件前核对时钟：kernel 查询内核是否同步；peers 查询各见证方，相差超过 60 秒则不收件"},
    {.name = "filers",
     .type = CONFIG_MAPS,
     .max = ADMISSIONS_MAX,
     .preset = "",
     .sentence = "准入的申请人，每把公钥一项",
     .fields = filer_fields,
     .fields_n = COUNT_OF(filer_fields)},
    {.name = "test_allow_other_address",
     .type = CONFIG_CHOICE,
     .choices = "false|true",
     .preset = "false",
     .sentence = "仅供测试：允许回环以外的监听地址，且只应在没有外部路由的网络中使用"},
};
const size_t court_config_n = COUNT_OF(court_config);

static enum gz_err read_http_signing_key_setting(const struct config       *key_setting,
                                                 struct admitted_filer_key *out)
{
    struct http_signing_key *k = &out->key;
    char                     id[2 * KEY_ID_SIZE + 1];
    TRY(key_decode(bytes_str(config_text(key_setting, "key")), &k->key));
    if (k->key.purpose != KEY_HTTP) return GZ_MALFORMED;
    TRY(date_decode(bytes_str(config_text(key_setting, "first_day")), &k->valid_from));
    TRY(date_decode(bytes_str(config_text(key_setting, "last_day")), &k->valid_until));
    text_to_hex(BYTES_OF(k->key.id), id);
    (void)snprintf(out->keyid, sizeof out->keyid, "%s+%s", k->key.name, id);
    return GZ_OK;
}

enum gz_err court_read_admitted_filer(const struct config *m, struct admitted_filer_key *out)
{
    TRY(read_http_signing_key_setting(m, out));
    out->callback_url = config_text(m, "call_back");
    out->callback_send_url = config_text(m, "call_back_by");
    if (out->callback_send_url[0] == 0) out->callback_send_url = out->callback_url;
    return GZ_OK;
}

enum gz_err court_read_admitted_filers(const struct config *c, struct admitted_filer_key **list,
                                       size_t *n, struct buf *why)
{
    *n = config_count(c, "filers");
    *list = calloc(*n + 1, sizeof **list);
    if (*list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < *n; i++) {
        if (court_read_admitted_filer(config_map_at(c, "filers", i), &(*list)[i]) == GZ_OK)
            continue;
        return refusef(why, GZ_MALFORMED,
                       "filers 第 %zu 项：公钥须是 keygen --purpose http 的输出，日期须如 "
                       "2026-12-31\n",
                       i + 1);
    }
    return GZ_OK;
}

static bool is_empty_or_valid_web_url(const char *text)
{
    const struct bytes url = bytes_str(text);
    return url.n == 0 ||
           ((bytes_starts(url, BYTES_LIT("https://")) || bytes_starts(url, BYTES_LIT("http://"))) &&
            text_is_plain(url) && strpbrk(text, " \"\\#") == NULL);
}

/* Whether the court has admitted the organisation to file suits. Such an organisation must not also
 * be the service that verifies defendants' identities, or a plaintiff could sign in as its own
 * defendants. */
static bool is_admitted_filer(const struct config *c, const char *organisation)
{
    struct admitted_filer_key filer;
    for (size_t i = 0; i < config_count(c, "filers"); i++)
        if (read_http_signing_key_setting(config_map_at(c, "filers", i), &filer) == GZ_OK &&
            strcmp(filer.key.key.name, organisation) == 0)
            return true;
    return false;
}

struct config_error court_read_defendant_portal_settings(const struct config           *c,
                                                         struct identity_provider_keys *out)
{
    static const char *const addresses[] = {"party_url", "identity_url"};
    const bool               has_port = config_integer(c, "party_port") != 0;
    out->n = config_count(c, "identity_keys");
    for (size_t i = 0; i < COUNT_OF(addresses); i++)
        if (!is_empty_or_valid_web_url(config_text(c, addresses[i])))
            return (struct config_error){
                addresses[i], "须是以 https:// 或 http:// 开头的网址，不含空格、中文和 #：请改正"};
    if (has_port != (config_text(c, "party_url")[0] != 0))
        return (struct config_error){has_port ? "party_port" : "party_url",
                                     "party_port 与 party_url 须同时填写：请补上另一项"};
    if (config_text(c, "identity_url")[0] != 0 && out->n == 0)
        return (struct config_error){"identity_url",
                                     "缺少 identity_keys：请填写身份核验服务的公钥"};
    for (size_t i = 0; i < out->n; i++) {
        if (read_http_signing_key_setting(config_map_at(c, "identity_keys", i),
                                          &out->public_keys[i]) != GZ_OK)
            return (struct config_error){
                "identity_keys",
                "公钥须是 keygen --purpose http 的输出，日期须如 2026-12-31：请改正"};
        if (is_admitted_filer(c, out->public_keys[i].key.key.name))
            return (struct config_error){"identity_keys",
                                         "申请人不能兼任身份核验服务：请使用该服务自己的公钥"};
    }
    return (struct config_error){0};
}

/* Returns the URL of /verify on the host of `url`, or NULL if `url` is empty or invalid. */
static json_t *build_verify_page_url(const char *url)
{
    if (url[0] == 0 || !is_empty_or_valid_web_url(url)) return NULL;
    const char *host = strchr(url, '/') + 2;
    return json_sprintf("%.*s/verify", (int)(host + strcspn(host, "/?") - url), url);
}

json_t *court_member_names_and_verify_url_json(const struct config *c)
{
    json_t *names = json_object(), *page = build_verify_page_url(config_text(c, "party_url"));
    if (page == NULL) page = build_verify_page_url(config_text(c, "pages_url"));
    for (size_t i = 0; i < config_count(c, "member_names"); i++) {
        const struct config *member = config_map_at(c, "member_names", i);
        (void)json_object_set_new(names, config_text(member, "organisation"),
                                  json_string(config_text(member, "name")));
    }
    json_t *directory = json_pack("{s:o*, s:o}", "verify_page", page, "member_names", names);
    if (config_count(c, "member_names") == 0) (void)json_object_del(directory, "member_names");
    return directory;
}
