/* guzheng init-bank: sets up a bank's server. A bank that keeps its own evidence log runs it twice:
 * first to create its keys, then with --join to write its configuration. A bank on the consortium
 * chain runs it once, with --node. */
#include <stdio.h>

#include "app/people/first_accounts.h"
#include "cli/commands.h"
#include "cli/init_template.h"
#include "cli/operation/init_bank_alone.h"
#include "cli/operation/init_master_keys.h"
#include "cli/operation/init_member_organisations.h"
#include "cli/operation/init_recovery_keys.h"
#include "cli/operation/init_settings_from_chain_node.h"
#include "cli/operation/init_command_options.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/built_in.h"
#include "process/process.h"
#include "process/process_config.h"
#include "process/store_engine.h"

/* The bank's local listening ports, as offsets from the port of --url. */
enum { PAGES_AFTER = 1, PUSH_AFTER = 2, COURT_AFTER = 3, CALLS_AFTER = 4, CUSTOMERS_AFTER = 5 };

/* The local port through which a bank on the consortium chain reaches the court platform. The
 * set-up instructions (court-joined.txt) tell the bank to use this port in the setting
 * court_url. */
enum { CHAIN_COURT_PORT = 8700 };

static const char usage[] =
    "usage: guzheng init-bank --name N --url U [--pages U [--customers U]] [--calls U] [--push U]\n"
    "                         [--origin O] [--suite gm|intl] [--clock-check kernel|peers]\n"
    "                         [--folder F] [--keys 目录] [--identity-keys 目录] [--device 文件]\n"
    "                         [--backups 目录|none]\n"
    "       guzheng init-bank --join C [--folder F]\n"
    "       guzheng init-bank --node 节点目录 [--port P] [--platform U] [--pages U [--customers U]]\n"
    "                         [--calls U] [--push U | --api-port P] [--clock-check kernel|peers]\n"
    "                         [--folder F] [--keys 目录] [--identity-keys 目录] [--device 文件]\n"
    "                         [--backups 目录|none]\n"
    "  新建自行保存账本、由法院共签的银行。第一步生成密钥，"
    "写出交给各方的 N.json（不含私钥）；\n"
    "  guzheng init-chain --witnessed 汇总生成共同目录 C 之后，"
    "--join 核对其中登记的正是本机的密钥，\n"
    "  写出 config.yaml、主密钥和网关配置 nginx.conf。已有的文件都不会覆盖。\n"
    "  --name         本行的名称，如 xcrcb.yt；写入创世文件，以后不能改\n"
    "  --url          法院取账本的地址，在隧道内，如 http://10.1.0.2:18080；以后不能改。\n"
    "                 本机回环地址上另用其后的五个端口\n"
    "  --pages        行员打开工作台的地址，如 https://suits.bank.example；"
    "默认不开放\n"
    "  --customers    客户网页的公开地址，如 https://m.bank.example，网关由 guzheng gateway 生成；\n"
    "                 默认不开放\n"
    "  --calls        签名接口的地址，供已登记的接入方调用，如 https://calls.bank.example；"
    "默认不开放\n"
    "  --push         不验签的推送接口的地址，仅凭客户端证书，如 https://push.bank.example；"
    "默认不开放\n"
    "  --origin       账本名，默认 guzheng/N        --suite  默认 gm (SM2、SM3)\n"
    "  --clock-check  默认 kernel；peers 只用于内核不报告校时的试验环境\n"
    "  --folder       默认 " INIT_STATE_FOLDER "/bank，主密钥在 " INIT_MASTER_FOLDER
    "，收件目录为 " INIT_DROP_FOLDER "；\n"
    "                 另行指定目录的，全部文件均在其中\n" INIT_MASTER_KEYS_USAGE
    "  --backups      每日备份的目录，须已存在，宜在另一块磁盘上；默认在本机。\n"
    "                 none 为不生成恢复密钥、不配置备份，由本行按《备份与恢复》自行配置\n"
    "  --device       设备文件：签名密钥取自 SDF 密码设备，主密钥也由其保护\n"
    "  --node         联盟链的成员：在本行节点旁一步完成，沿用节点的名称和密钥\n"
    "  --port         银行进程的端口，默认 18080；另用其后的五个端口\n"
    "  --platform     法院受理平台的地址，用于生成网关配置\n"
    "  --api-port     即 --push http://127.0.0.1:P\n"
    "  写成 http://127.0.0.1:端口 的地址不经网关。尚无法院加入的银行，请改用 guzheng start。\n"
    "退出码：0 完成，1 未完成（不留下任何文件），2 参数错误\n";

static const char *const bank_options[] = {
    "name",        "url",   "pages",         "push",   "origin",   "suite",
    "clock-check", "calls", "node",          "port",   "api-port", "platform",
    "customers",   "keys",  "identity-keys", "device", "backups",  NULL};
static const struct init_command_syntax bank_form = {"init-bank", usage, INIT_STATE_FOLDER "/bank",
                                                     bank_options};
static const enum key_purpose bank_keys[] = {KEY_LOG, KEY_SUBMISSION, KEY_RECEIPT, KEY_HTTP};

static bool is_option_given(const struct init_options *o, const char *option)
{
    return json_object_get(o->values, option) != NULL;
}

static unsigned bank_url_port(const json_t *values)
{
    return (unsigned)json_member_int(values, "url_port");
}

/* Adds the bank's folder and its own addresses to `values`, which fill the configuration templates.
 * They come from the options of the first init-bank run. */
static enum gz_err add_bank_template_values(struct init_transaction   *r,
                                            const struct init_options *o, json_t *values)
{
    static const char *const  names[] = {"url", "pages", "push", "calls", "customers"};
    DEFER(json_unref) json_t *more =
        json_pack("{s:s, s:s, s:O*}", "folder", o->folder, "clock-check", "kernel", "packaged",
                  o->uses_package_folders ? json_true() : NULL);
    if (json_object_update_missing(values, more) != 0) return GZ_MEMORY;
    TRY(init_add_url_template_values(values, "url", 0));
    TRY(init_add_url_template_values(values, "pages", bank_url_port(values) + PAGES_AFTER));
    TRY(init_add_url_template_values(values, "push", bank_url_port(values) + PUSH_AFTER));
    TRY(init_add_url_template_values(values, "calls", bank_url_port(values) + CALLS_AFTER));
    TRY(init_add_url_template_values(values, "customers", bank_url_port(values) + CUSTOMERS_AFTER));
    return init_check_port_collisions(r, values, names, COUNT_OF(names));
}

/* --- The first step of init-bank: keys and editable files ------------------------------------- */

static enum gz_err encode_settings_with_bank_name(const struct init_options *o, struct buf *out)
{
    DEFER(json_unref) json_t *settings =
        json_pack("{s:[{s:s}]}", "bank", "name", json_member_str(o->values, "bank"));
    return init_serialise_json(settings, out);
}

/* Writes the bank's editable definitions of record types, and example field mappings for imported
 * files. The examples are inactive, so that no real file is recorded as demo data. */
static enum gz_err write_record_kinds_and_field_mappings(struct init_transaction   *r,
                                                         const struct init_options *o)
{
    static const char *const   folders[] = {"mappings", "roots"};
    DEFER(buf_fini) struct buf suits = {0};
    char                       path[INIT_PATH_SIZE];
    for (size_t i = 0; i < COUNT_OF(folders); i++) {
        TRY(path_join(o->folder, folders[i], path, sizeof path));
        TRY(init_make_folder(r, path, INIT_PRIVATE));
    }
    for (size_t i = 0; i < built_in_n; i++) {
        const char *name = built_in[i].name;
        const bool  is_mapping = bytes_starts(bytes_str(name), BYTES_LIT("mappings/"));
        (void)snprintf(path, sizeof path, "%s%s", is_mapping ? "example-" : "", name);
        TRY(init_write_file(r, o->folder, path, built_in[i].content));
    }
    if (is_option_given(o, "bank")) TRY(encode_settings_with_bank_name(o, &suits));
    else TRY(init_template_fill("suits.json", NULL, &suits));
    return init_write_file(r, o->folder, "suits.json", buf_bytes(&suits));
}

/* The template values go into the options, which the first step saves for the second. */
static enum gz_err set_up_backups(struct init_transaction *r, const struct init_options *o)
{
    if (json_member_is(o->values, "backups", INIT_NO_BACKUPS)) return GZ_OK;
    TRY(init_recovery_keys_choose_backup_folder(r, o, o->values));
    return init_recovery_keys_create(r, o->folder, o->values);
}

static enum gz_err run_first_bank_setup_step(struct init_transaction   *r,
                                             const struct init_options *o, struct buf *output)
{
    DEFER(json_unref) json_t *described = init_describe_own_organisation_as_json(o, "bank");
    DEFER(json_unref) json_t *values = json_copy(o->values);
    json_t                   *origin = json_incref(json_object_get(o->values, "origin"));
    if (origin == NULL) origin = json_sprintf("guzheng/%s", json_member_str(o->values, "name"));
    TRY(json_put(described, "origin", origin));
    if (is_option_given(o, "bank"))
        TRY(json_put(described, "full_name", json_incref(json_object_get(o->values, "bank"))));
    TRY(add_bank_template_values(r, o, values));
    TRY(init_lock_empty_folder(r, o->folder, INIT_PRIVATE));
    for (size_t i = 0; i < COUNT_OF(bank_keys); i++)
        TRY(init_create_signing_key_file(r, o->folder, bank_keys[i], described));
    TRY(write_record_kinds_and_field_mappings(r, o));
    TRY(set_up_backups(r, o));
    TRY(init_save_options_for_joining_chain(r, o, o->folder, described));
    return init_template_fill("bank-created.txt", values, output);
}

/* --- The second step of init-bank (--join): the configuration --------------------------------- */

static enum gz_err add_court_url_and_key_to_template(const json_t *court, json_t *values)
{
    if (court == NULL) return GZ_OK;
    if (json_object_set(values, "platform", json_object_get(court, "platform")) != 0 ||
        json_object_set(values, "platform_key", json_object_get(court, "http")) != 0)
        return GZ_MEMORY;
    return init_add_url_template_values(values, "platform", bank_url_port(values) + COURT_AFTER);
}

static enum gz_err create_import_inbox_folders(struct init_transaction *r, const char *folder)
{
    static const char *const names[] = {"in", "in/files", "done"};
    char                     path[INIT_PATH_SIZE];
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        TRY(path_join(folder, names[i], path, sizeof path));
        TRY(init_make_folder(r, path, INIT_PRIVATE));
    }
    return GZ_OK;
}

/* Writes config.yaml last, because the systemd unit waits for it and its presence marks the set-up
 * as done. */
static enum gz_err write_bank_keys_and_config(struct init_transaction   *r,
                                              const struct init_options *o, json_t *values)
{
    DEFER(buf_fini) struct buf gateway = {0}, config = {0};
    const bool                 has_data = init_path_exists(o->folder, "bank.sqlite") ||
                                          init_path_exists(o->folder, STORE_ENGINE_FILE);
    TRY(init_master_keys_create(r, &(struct master_key_setup){"bank", o->folder, has_data},
                                values));
    TRY(init_template_fill("bank-nginx.conf", values, &gateway));
    TRY(render_config_template("bank.yaml", values, bank_config, bank_config_n, &config));
    if (!o->uses_package_folders) TRY(create_import_inbox_folders(r, o->folder));
    TRY(init_write_file(r, o->folder, "nginx.conf", buf_bytes(&gateway)));
    return init_write_file(r, o->folder, "config.yaml", buf_bytes(&config));
}

static enum gz_err configure_bank_to_join_consortium(struct init_transaction   *r,
                                                     const struct init_options *o,
                                                     struct buf                *output)
{
    DEFER(json_unref) json_t                                 *values = NULL;
    DEFER(init_members_fini) struct init_member_organisations members = {0};
    TRY(init_load_options_for_joining_chain(r, o->folder, &values));
    const json_t *own = json_object_get(values, "member");
    TRY(init_read_members_policy_and_genesis(r, o->join_folder, own, &members));
    if (!json_equal(own, members.bank))
        return init_print_error(r, "%s 是法院的目录：请用 guzheng init-court --join", o->folder);
    TRY(init_members_check_private_keys(r, own, o->folder, bank_keys, COUNT_OF(bank_keys)));
    TRY(add_bank_template_values(r, o, values));
    TRY(add_court_url_and_key_to_template(members.platform, values));
    TRY(init_write_members_policy_and_genesis(r, &members, o->folder));
    TRY(write_bank_keys_and_config(r, o, values));
    init_members_print_with_hashes(&members);
    return init_template_fill("bank-joined.txt", values, output);
}

/* --- Both steps at once, for a bank alone (guzheng start) ------------------------------------- */

enum gz_err init_bank_alone(struct init_transaction *r, const struct init_options *o)
{
    DEFER(init_members_fini) struct init_member_organisations members = {0};
    DEFER(buf_fini) struct buf                                next_steps = {0};
    char description[INIT_PATH_SIZE], *files[] = {description};
    if (snprintf(description, sizeof description, "%s/%s.json", o->folder,
                 json_member_str(o->values, "name")) >= (int)sizeof description)
        return GZ_LIMIT;
    TRY(run_first_bank_setup_step(r, o, &next_steps));
    DEFER(json_unref) json_t *values = json_copy(o->values);
    TRY(init_members_from_files(r, files, COUNT_OF(files), &members));
    TRY(init_write_members_policy_and_genesis(r, &members, o->folder));
    TRY(add_bank_template_values(r, o, values));
    TRY(json_put(values, "stand_ins", json_string(FIRST_OFFICER_LOGIN ", " FIRST_REVIEWER_LOGIN)));
    return write_bank_keys_and_config(r, o, values);
}

/* --- Setting up a bank that uses a node of the consortium chain (--node) ---------------------- */

/* Sets values[name] to http://127.0.0.1:port. Does nothing if the port is empty or 0. The bank then
 * listens on any free port or, for the API that receives records, not at all. */
static enum gz_err add_loopback_url_value(json_t *values, const char *name, const char *port)
{
    if (port[0] == 0 || strcmp(port, "0") == 0) return GZ_OK;
    return json_put(values, name, json_sprintf("http://127.0.0.1:%s", port));
}

static enum gz_err add_urls_for_consortium_bank(struct init_transaction   *r,
                                                const struct init_options *o, json_t *values)
{
    TRY(add_loopback_url_value(values, "url", "18080"));
    TRY(add_loopback_url_value(values, "url", json_member_str(values, "port")));
    TRY(add_loopback_url_value(values, "push", json_member_str(values, "api-port")));
    TRY(add_bank_template_values(r, o, values));
    if (is_option_given(o, "port") &&
        json_object_set(values, "url_local", json_object_get(values, "port")) != 0)
        return GZ_MEMORY;
    return init_add_url_template_values(values, "platform", CHAIN_COURT_PORT);
}

static enum gz_err set_up_bank_beside_chain_node(struct init_transaction   *r,
                                                 const struct init_options *o, struct buf *output)
{
    json_t     *values = o->values;
    const char *node = json_member_str(values, "node");
    TRY(init_add_template_values_from_node(r, values));
    if (!init_path_exists(node, "receipt.pem"))
        return init_print_error(r, "%s 不是银行的节点：其中没有回执密钥 receipt.pem", node);
    TRY(add_urls_for_consortium_bank(r, o, values));
    DEFER(json_unref) json_t *described = init_describe_own_organisation_as_json(o, "bank");
    TRY(init_lock_empty_folder(r, o->folder, INIT_PRIVATE));
    TRY(write_record_kinds_and_field_mappings(r, o));
    TRY(init_create_signing_key_file(r, o->folder, KEY_HTTP, described));
    TRY(init_write_file(r, o->folder, "http.vkey", json_member_bytes(described, "http")));
    TRY(set_up_backups(r, o));
    TRY(write_bank_keys_and_config(r, o, values));
    return init_template_fill("bank-joined.txt", values, output);
}

/* --- Checking the command-line arguments ------------------------------------------------------ */

/* Validates the options. Returns PROCESS_GO_ON to continue, or else the exit status. */
static int check_bank_options(const struct init_options *o)
{
    static const char *const conflicts[][2] = {
        {"node", "name"}, {"node", "url"},      {"node", "origin"},   {"node", "suite"},
        {"name", "port"}, {"name", "api-port"}, {"name", "platform"}, {"push", "api-port"}};
    for (size_t i = 0; i < COUNT_OF(conflicts); i++)
        if (is_option_given(o, conflicts[i][0]) && is_option_given(o, conflicts[i][1]))
            return init_print_usage_error(&bank_form, "--%s 不能与 --%s 同用", conflicts[i][0],
                                          conflicts[i][1]);
    if (is_option_given(o, "customers") && !is_option_given(o, "pages"))
        return init_print_usage_error(&bank_form, "有 --customers 的还须给出 --pages");
    if (o->join_folder != NULL || is_option_given(o, "node") ||
        (is_option_given(o, "name") && is_option_given(o, "url")))
        return PROCESS_GO_ON;
    return init_print_usage_error(&bank_form,
                                  "第一步须给出 --name 与 --url；联盟链的成员给出 --node");
}

static enum gz_err set_up_bank(struct init_transaction *r, const struct init_options *o,
                               struct buf *output)
{
    r->device = json_string_value(json_object_get(o->values, "device"));
    TRY(init_check_installed_folders(r, o));
    TRY(init_master_keys_check_folders(r, o->values));
    if (o->join_folder != NULL) return configure_bank_to_join_consortium(r, o, output);
    return is_option_given(o, "node") ? set_up_bank_beside_chain_node(r, o, output)
                                      : run_first_bank_setup_step(r, o, output);
}

int command_init_bank(int argc, char **argv)
{
    DEFER(init_options_fini) struct init_options o = {0};
    DEFER(buf_fini) struct buf                   output = {0};
    int status = init_options_parse(&bank_form, argc, argv, &o);
    if (status == PROCESS_GO_ON) status = check_bank_options(&o);
    if (status != PROCESS_GO_ON) return status;
    struct init_transaction run = init_transaction_begin(bank_form.command);
    status = init_transaction_commit_or_undo(&run, set_up_bank(&run, &o, &output));
    if (status == STATUS_OK) fwrite(output.p, 1, output.n, stdout);
    return status;
}
