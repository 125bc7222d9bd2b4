/* guzheng init-court: sets up a court's server to cosign a bank's evidence log. With --platform it
 * also sets up the court's online filing platform. With --node it sets up only that platform,
 * beside a node of the consortium chain. */
#include <stdio.h>

#include "cli/commands.h"
#include "cli/history_digest.h"
#include "cli/operation/init_master_keys.h"
#include "cli/operation/init_member_organisations.h"
#include "cli/operation/init_running_log.h"
#include "cli/operation/init_settings_from_chain_node.h"
#include "cli/operation/init_court_platform.h"
#include "cli/init_template.h"
#include "host/file.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "process/process.h"
#include "process/process_config.h"

static const char usage[] =
    "usage: guzheng init-court --name N --url U [--suite gm|intl] [--clock-check kernel|peers]\n"
    "                          [受理平台的选项] [--folder F] [--device 文件]\n"
    "       guzheng init-court --join C [--filer 公钥…] [--folder F]\n"
    "       guzheng init-court --node 节点目录 --filer 公钥… 受理平台的选项 [--folder F]\n"
    "  新建为银行账本共签的法院 (F/witness)。第一步生成密钥，"
    "写出交给各方的 N.json（不含私钥）；\n"
    "  guzheng init-chain --witnessed 汇总生成共同目录 C 之后，"
    "--join 核对其中登记的正是本机的密钥，\n"
    "  写出 config.yaml 和网关配置 nginx.conf。已有的文件都不会覆盖。\n"
    "  加入已在运行的账本的，C 由 init-chain --continues … --admit 生成；设受理平台的须加 --filer。\n"
    "  --name         本院的名称，如 court.yt；写入创世文件，以后不能改\n"
    "  --url          银行送检查点的地址，在隧道内，如 http://10.1.0.3:18500；以后不能改。\n"
    "                 受理平台另用本机回环地址上其后的两个端口\n"
    "  --clock-check  默认 kernel；peers 只用于内核不报告校时的试验环境\n"
    "  --folder       默认 " INIT_STATE_FOLDER "，主密钥在 " INIT_MASTER_FOLDER
    "；另行指定目录的，全部文件均在其中\n"
    "  --device       设备文件：签名密钥取自 SDF 密码设备，主密钥也由其保护\n"
    "  --node         联盟链的成员：只在本院节点旁建立受理平台，一步完成；\n"
    "                 --filer 为银行的请求签名公钥 (http.vkey)，可给多个；\n"
    "                 银行须加入其配置的各行写在 F/court/for-bank.yaml 中\n"
    "受理平台 (F/court)，各法院中只有一家设：\n"
    "  --platform     银行提交诉讼的地址，须客户端证书，如 https://filing.court.example\n"
    "  --court        平台为之收件的法院，每家一次：代字=全称，如 鲁9902=云汀市青棠区人民法院\n"
    "  --pages        法院人员打开网页的地址，如 https://desk.court.example；默认不开放\n"
    "  --case-system U --case-system-key 文件   办案系统的地址和与其约定的密钥；"
    "案号仅由其分配\n" INIT_MASTER_KEYS_USAGE
    "  写成 http://127.0.0.1:端口 的地址不经网关，供在一台机器上试用。\n"
    "退出码：0 完成，1 未完成（不留下任何文件），2 参数错误\n";

static const char *const court_options[] = {
    "name",  "url",   "suite",         "clock-check",     "platform",
    "court", "pages", "case-system",   "case-system-key", "node",
    "filer", "keys",  "identity-keys", "device",          NULL};
static const struct init_command_syntax court_form = {"init-court", usage, INIT_STATE_FOLDER,
                                                      court_options};

struct court_setup {
    struct init_options     options;
    struct init_transaction run;
    /* The folders of the witness process and of the court platform. */
    char                    witness_folder[INIT_PATH_SIZE], platform_folder[INIT_PATH_SIZE];
    struct buf              output;
};

static void court_setup_fini(struct court_setup *c)
{
    init_options_fini(&c->options);
    buf_fini(&c->output);
}

static enum gz_err write_nginx_config(struct init_transaction *r, const char *folder,
                                      const json_t *values)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(init_template_fill("court-nginx.conf", values, &text));
    return init_write_file(r, folder, "nginx.conf", buf_bytes(&text));
}

/* --- Setting up a court as a witness of the bank's log ---------------------------------------- */

/* Runs the first step of init-court, which creates the court's keys. Even a court that never
 * submits to the evidence log gets a submission key, because the genesis file requires one per
 * organisation. */
static enum gz_err create_court_keys_and_files(struct court_setup *c)
{
    struct init_transaction  *r = &c->run;
    DEFER(json_unref) json_t *described =
        init_describe_own_organisation_as_json(&c->options, "court");
    DEFER(json_unref) json_t *values = json_copy(c->options.values);
    const bool                has_platform = json_object_get(values, "platform") != NULL;
    TRY(init_court_platform_add_template_values(r, &c->options, values));
    TRY(init_lock_empty_folder(r, c->witness_folder, INIT_PRIVATE));
    if (has_platform) TRY(init_lock_empty_folder(r, c->platform_folder, INIT_PRIVATE));
    TRY(init_create_signing_key_file(r, c->witness_folder, KEY_WITNESS, described));
    TRY(init_create_signing_key_file(r, has_platform ? c->platform_folder : c->witness_folder,
                                     KEY_SUBMISSION, described));
    if (has_platform)
        TRY(init_court_platform_create_files(r, &c->options, c->platform_folder, described));
    TRY(init_save_options_for_joining_chain(r, &c->options, c->witness_folder, described));
    return init_template_fill("court-created.txt", values, &c->output);
}

/* Writes the settings that the bank must add to its configuration. */
static enum gz_err write_config_snippet_for_bank(struct init_transaction *r, const char *folder,
                                                 const json_t *values)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(init_template_fill("court-for-bank.yaml", values, &text));
    return init_write_file(r, folder, "for-bank.yaml", buf_bytes(&text));
}

static enum gz_err configure_filing_platform(struct court_setup *c, const json_t *filers,
                                             json_t *values)
{
    static const enum key_purpose keys[] = {KEY_SUBMISSION, KEY_RECEIPT, KEY_HTTP};
    TRY(init_members_check_private_keys(&c->run, json_object_get(values, "member"),
                                        c->platform_folder, keys, COUNT_OF(keys)));
    return init_court_platform_write_config(&c->run, c->platform_folder, filers, values);
}

static enum gz_err join_new_log(struct court_setup *c, json_t *values)
{
    DEFER(init_members_fini) struct init_member_organisations m = {0};
    struct init_transaction                                  *r = &c->run;
    const json_t *own = json_object_get(values, "member");
    if (json_object_get(c->options.values, "filer") != NULL)
        return init_print_error(r, "共同目录中已有银行的公钥：请去掉 --filer");
    TRY(init_read_members_policy_and_genesis(r, c->options.join_folder, own, &m));
    if (json_object_set(values, "log_url", json_object_get(m.bank, "url")) != 0 ||
        json_object_set(values, "filer_name", json_object_get(m.bank, "organisation")) != 0)
        return GZ_MEMORY;
    TRY(init_write_members_policy_and_genesis(r, &m, c->witness_folder));
    if (json_equal(own, m.platform)) {
        DEFER(json_unref) json_t *filers = json_pack("[O]", json_object_get(m.bank, "http"));
        TRY(init_write_file(r, c->platform_folder, "genesis.json", buf_bytes(&m.genesis)));
        TRY(configure_filing_platform(c, filers, values));
    }
    init_members_print_with_hashes(&m);
    return GZ_OK;
}

/* The shared folder of a running log has no descriptions, so bank and platform exchange their
 * request-signing keys as they do on a chain. */
static enum gz_err add_platform_to_running_log(struct court_setup           *c,
                                               const struct process_genesis *g, json_t *values)
{
    const json_t *filers = json_object_get(c->options.values, "filer");
    if (filers == NULL)
        return init_print_error(&c->run, "本院设有受理平台：请以 --filer 给出银行的请求签名公钥");
    TRY(init_running_log_write(&c->run, g, c->platform_folder));
    if (json_object_update_missing(values, json_object_get(values, "member")) != 0)
        return GZ_MEMORY;
    TRY(write_config_snippet_for_bank(&c->run, c->platform_folder, values));
    TRY(configure_filing_platform(c, filers, values));
    printf("请把 %s/for-bank.yaml 交给银行，加入其 config.yaml\n", c->platform_folder);
    return GZ_OK;
}

static enum gz_err join_running_log(struct court_setup *c, json_t *values)
{
    DEFER(process_genesis_fini) struct process_genesis g = {0};
    struct init_transaction                           *r = &c->run;
    TRY(init_running_log_read(r, c->options.join_folder, values, &g));
    TRY(init_running_log_write(r, &g, c->witness_folder));
    TRY(init_write_file(r, c->witness_folder, "policy", buf_bytes(&g.earlier)));
    if (json_object_get(values, "platform") != NULL)
        TRY(add_platform_to_running_log(c, &g, values));
    printf("账本 %s 已有 %llu 条，创世文件 H(genesis.json) = %s\n", g.origin,
           (unsigned long long)g.genesis.continues.size, g.hash);
    history_digest_print(&g);
    printf("  请与各方核对这两个摘要 (compare both digests out of band)\n");
    return GZ_OK;
}

/* Runs the second step, init-court --join. Writes the witness's config.yaml last, because its
 * presence marks the set-up as done. */
static enum gz_err configure_court_to_join_consortium(struct court_setup *c)
{
    static const enum key_purpose witness_key = KEY_WITNESS;
    struct init_transaction      *r = &c->run;
    DEFER(json_unref) json_t     *values = NULL;
    DEFER(buf_fini) struct buf    config = {0};
    TRY(init_load_options_for_joining_chain(r, c->witness_folder, &values));
    const json_t *own = json_object_get(values, "member");
    if (!json_member_is(values, "platform", json_member_str(own, "platform")))
        return init_print_error(r, "%s/setup.json 被改动：平台的地址在第一步之后不能再改",
                                c->witness_folder);
    TRY(init_members_check_private_keys(r, own, c->witness_folder, &witness_key, 1));
    TRY(init_court_platform_add_template_values(r, &c->options, values));
    TRY(init_running_log_is_in(c->options.join_folder) ? join_running_log(c, values)
                                                       : join_new_log(c, values));
    TRY(write_nginx_config(r, c->witness_folder, values));
    TRY(render_config_template("witness.yaml", values, witness_config, witness_config_n, &config));
    TRY(init_write_file(r, c->witness_folder, "config.yaml", buf_bytes(&config)));
    return init_template_fill("court-joined.txt", values, &c->output);
}

/* --- Setting up the court platform beside a consortium chain node (--node) -------------------- */

static enum gz_err set_up_court_platform_beside_node(struct court_setup *c)
{
    struct init_transaction *r = &c->run;
    json_t                  *values = c->options.values;
    if (init_path_exists(json_member_str(values, "node"), "receipt.pem"))
        return init_print_error(r, "%s 是银行的节点", json_member_str(values, "node"));
    TRY(init_add_template_values_from_node(r, values));
    DEFER(json_unref) json_t *described =
        init_describe_own_organisation_as_json(&c->options, "court");
    TRY(init_court_platform_add_template_values(r, &c->options, values));
    TRY(init_lock_empty_folder(r, c->platform_folder, INIT_PRIVATE));
    TRY(init_court_platform_create_files(r, &c->options, c->platform_folder, described));
    if (json_object_update_missing(values, described) != 0) return GZ_MEMORY;
    TRY(write_nginx_config(r, c->platform_folder, values));
    TRY(write_config_snippet_for_bank(r, c->platform_folder, values));
    TRY(init_court_platform_write_config(r, c->platform_folder, json_object_get(values, "filer"),
                                         values));
    return init_template_fill("court-joined.txt", values, &c->output);
}

/* --- Checking the command-line arguments ------------------------------------------------------ */

/* Validates the options. Returns PROCESS_GO_ON to continue, or else the exit status. */
static int check_court_options(const json_t *given)
{
    static const char *const needs[][2] = {{"name", "url"},
                                           {"url", "name"},
                                           {"suite", "name"},
                                           {"platform", "court"},
                                           {"court", "platform"},
                                           {"pages", "platform"},
                                           {"case-system", "platform"},
                                           {"case-system", "case-system-key"},
                                           {"case-system-key", "case-system"},
                                           {"keys", "platform"},
                                           {"identity-keys", "platform"},
                                           {"node", "platform"},
                                           {"node", "filer"},
                                           {"filer", "node"}};
    if ((json_object_get(given, "name") == NULL) == (json_object_get(given, "node") == NULL))
        return init_print_usage_error(&court_form, "须给出 --name、--join、--node 三者之一");
    for (size_t i = 0; i < COUNT_OF(needs); i++)
        if (json_object_get(given, needs[i][0]) != NULL &&
            json_object_get(given, needs[i][1]) == NULL)
            return init_print_usage_error(&court_form, "有 --%s 的还须给出 --%s", needs[i][0],
                                          needs[i][1]);
    return PROCESS_GO_ON;
}

static enum gz_err set_up_court(struct court_setup *c)
{
    c->run.device = json_string_value(json_object_get(c->options.values, "device"));
    TRY(init_check_installed_folders(&c->run, &c->options));
    TRY(init_master_keys_check_folders(&c->run, c->options.values));
    TRY(path_join(c->options.folder, "witness", c->witness_folder, sizeof c->witness_folder));
    TRY(path_join(c->options.folder, "court", c->platform_folder, sizeof c->platform_folder));
    if (c->options.join_folder != NULL) return configure_court_to_join_consortium(c);
    return json_object_get(c->options.values, "node") == NULL
               ? create_court_keys_and_files(c)
               : set_up_court_platform_beside_node(c);
}

int command_init_court(int argc, char **argv)
{
    DEFER(court_setup_fini) struct court_setup c = {0};
    int status = init_options_parse(&court_form, argc, argv, &c.options);
    if (status == PROCESS_GO_ON && c.options.join_folder == NULL)
        status = check_court_options(c.options.values);
    if (status != PROCESS_GO_ON) return status;
    c.run = init_transaction_begin(court_form.command);
    status = init_transaction_commit_or_undo(&c.run, set_up_court(&c));
    if (status == STATUS_OK) fwrite(c.output.p, 1, c.output.n, stdout);
    return status;
}
