/* guzheng start: sets up a bank alone if its folder is empty, and runs it. */
#include <fcntl.h>
#include <getopt.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "app/operation/recovery_keys.h"
#include "app/people/first_accounts.h"
#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/init_template.h"
#include "cli/operation/config_edit.h"
#include "cli/operation/init_bank_alone.h"
#include "cli/operation/init_recovery_keys.h"
#include "cli/operation/packaged_service.h"
#include "cli/operation/pages_gateway.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/stream.h"
#include "host/worker.h"
#include "process/bank_phone.h"
#include "process/process.h"
#include "process/process_store.h"

#define UNIT "guzheng-bank"

enum { DEFAULT_PORT = 18401, LOWEST_PORT = 1025, HIGHEST_PORT = 65530 };
enum { CUSTOMERS_AFTER = 4 }; /* From the staff's port, as init-bank has it. */
enum { NAME_RANDOM_BYTES = 4, READY_POLL_MS = 50, NO_MORE_POLLS_MS = 24 * 3600 * 1000 };

static const char usage[] =
    "usage: guzheng start --bank 银行全称 [--folder F] [--port P] [--backups 目录]\n"
    "                     [--pages U [--certificate 文件 --certificate-key 文件]]\n"
    "                     [--officer 姓名] [--reviewer 姓名] [--name N]\n"
    "  单独启动一家银行：不需要法院，数据保存在 SQLite 中，只监听 127.0.0.1。\n"
    "  目录为空的，先生成密钥、配置和两个账号（经办、复核），显示其一次性密码；不含演示数据。\n"
    "  再次执行同一命令即再次启动，尚未使用的一次性密码随之更换。\n"
    "  以 root 在默认目录执行的，启用并启动服务 guzheng-bank；其余情况在前台运行，Ctrl-C 停止。\n"
    "  --bank      银行的全称，与营业执照一致；日后在“设置”页面修改。再次启动时可以省略\n"
    "  --folder    默认 " INIT_STATE_FOLDER
    "/bank（须已安装软件包）；另行指定的，全部文件均在其中\n"
    "  --pages     其他电脑打开工作台的地址，如 https://10.1.0.2；据此配置 nginx，可随时加上或更换\n"
    "  --certificate, --certificate-key  本行为该地址签发的证书和私钥 (PEM)；默认自行生成\n"
    "以下各项只用于首次启动：\n"
    "  --port      工作台的端口，默认 18401；账本另用其前的一个端口，客户网页用其后的第四个\n"
    "  --backups   存放备份的目录，须已存在，宜在另一块磁盘上；默认在本机\n"
    "  --officer, --reviewer  两个账号的使用人，记入办理记录；默认为“经办人员”“复核人员”\n"
    "  --name      本行在账本中的名称，如 xcrcb.yt，以后不能改；默认随机生成\n"
    "退出码：0 已停止或服务已启动，1 未能启动，2 参数错误\n";

static const char *const start_options[] = {
    "bank",     "port", "pages",       "backups",         "officer",
    "reviewer", "name", "certificate", "certificate-key", NULL};
static const struct init_command_syntax start_form = {"start", usage, INIT_BANK_FOLDER,
                                                      start_options};

struct start {
    struct init_options     options;
    /* Holds the refusals of this command. Only the set-up writes files through it. */
    struct init_transaction run;
    char                    config_path[INIT_PATH_SIZE];
    struct config          *config;
    int                     lock;
    struct first_accounts   accounts;
    struct pages_gateway    gateway;
    json_t                 *first; /* The options of the first start. */
    /* The service runs already, and this start only gives it a gateway. */
    bool                    is_in_service;
    bool                    is_new, is_announced;
};

static void start_fini(struct start *s)
{
    init_options_fini(&s->options);
    config_free(&s->config);
    file_close(&s->lock);
    first_accounts_fini(&s->accounts);
    pages_gateway_fini(&s->gateway);
    json_decref(s->first);
}

static const char *given_option(const struct start *s, const char *name)
{
    return json_string_value(json_object_get(s->options.values, name));
}

static long chosen_port(const struct start *s)
{
    const char *given = given_option(s, "port");
    return given == NULL ? DEFAULT_PORT : strtol(given, NULL, 10);
}

static bool is_port_taken(long port)
{
    DEFER(http_server_close) struct http_server *trial = NULL;
    const struct http_options o = {.address = "127.0.0.1", .port = (uint16_t)port, .threads = 1};
    return http_server_open(&o, &trial) == GZ_BUSY;
}

static enum gz_err check_port_is_free(struct start *s, long port, const char *remedy)
{
    if (!is_port_taken(port)) return GZ_OK;
    return init_print_error(&s->run, "端口 %ld 已被其他程序占用：请停止该程序，或%s", port, remedy);
}

/* --- The first start -------------------------------------------------------------------------- */

static int is_somebodys_file(const struct dirent *d)
{
    return strcmp(d->d_name, ".") != 0 && strcmp(d->d_name, "..") != 0 &&
           strcmp(d->d_name, "lost+found") != 0;
}

/* A folder with a database is never cleared, even if its set-up was killed at the last moment. */
static bool needs_setup(const char *folder)
{
    DEFER(folder_list_fini) struct folder_list files = {0};
    if (!init_is_folder_setup_complete(folder)) return !init_path_exists(folder, "bank.sqlite");
    return folder_list_read(folder, is_somebodys_file, &files) != GZ_OK || files.n == 0;
}

static enum gz_err add_default_bank_options(struct start *s)
{
    json_t *values = s->options.values;
    uint8_t drawn[NAME_RANDOM_BYTES];
    char    suffix[2 * sizeof drawn + 1];
    random_bytes(drawn, sizeof drawn);
    text_to_hex(BYTES_OF(drawn), suffix);
    DEFER(json_unref) json_t *defaults =
        JSON_OBJECT_OF(PUT("name", json_sprintf("bank.%s", suffix)), PUT("clock-check", "peers"),
                       PUT("port", json_sprintf("%ld", chosen_port(s))),
                       PUT("url", json_sprintf("http://127.0.0.1:%ld", chosen_port(s) - 1)),
                       PUT("pages", json_sprintf("http://127.0.0.1:%ld", chosen_port(s))));
    return json_object_update_missing(values, defaults) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err write_bank_folder(struct start *s)
{
    static const char remedy[] = "用 --port 另选端口（同时使用它和它前面的一个）";
    TRY(init_check_installed_folders(&s->run, &s->options));
    if (given_option(s, "bank") == NULL)
        return init_print_error(&s->run, "%s 中还没有银行：请用 --bank 给出银行的全称",
                                s->options.folder);
    TRY(check_port_is_free(s, chosen_port(s), remedy));
    TRY(check_port_is_free(s, chosen_port(s) - 1, remedy));
    TRY(add_default_bank_options(s));
    return init_bank_alone(&s->run, &s->options);
}

/* The transaction blocks the signals that end a process, but the bank must get them again. */
static enum gz_err set_up_bank_alone(struct start *s)
{
    sigset_t before;
    pthread_sigmask(SIG_SETMASK, NULL, &before);
    s->run = init_transaction_begin(start_form.command);
    const bool is_done =
        init_transaction_commit_or_undo(&s->run, write_bank_folder(s)) == STATUS_OK;
    s->run = (struct init_transaction){.command = start_form.command};
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return is_done ? GZ_OK : GZ_MALFORMED;
}

/* --- Every start ------------------------------------------------------------------------------ */

/* An option that differs from the first start would silently have no effect. */
static enum gz_err check_options_are_unchanged(struct start *s, const json_t *first)
{
    const char   *name;
    const json_t *value;
    json_object_foreach(s->options.values, name, value) {
        const json_t *before = json_object_get(first, name);
        if (json_equal(value, before) || strcmp(name, "pages") == 0) continue;
        return init_print_error(&s->run,
                                "%s 中已有“%s”，而 --%s 与首次启动时不同：再次启动请去掉该项，"
                                "新建银行请用 --folder 另选空目录。\n"
                                "  名称在“设置”页面修改，端口和备份目录在 %s 中修改",
                                s->options.folder, json_member_str(first, "bank"), name,
                                s->config_path);
    }
    return GZ_OK;
}

static enum gz_err read_first_options(struct start *s, json_t **out)
{
    const char *folder = s->options.folder;
    if (!init_path_exists(folder, "config.yaml"))
        return init_print_error(&s->run, "%s 中已有其他文件，未作改动：请用 --folder 另选空目录",
                                folder);
    if (init_path_exists(folder, "setup.json"))
        TRY(init_read_json(&s->run, folder, "setup.json", out));
    if (json_member_str(*out, "bank")[0] == 0)
        return init_print_error(&s->run,
                                "%s 不是 guzheng start 建立的，未作改动：请用 --folder 另选空目录。"
                                "其中是银行的，用 guzheng bank --config %s 启动",
                                folder, s->config_path);
    return check_options_are_unchanged(s, *out);
}

/* The lock covers another start whose bank does not answer yet, and the socket covers a service. */
static enum gz_err check_bank_is_stopped(struct start *s)
{
    static const char remedy[] = "修改 config.yaml 中的 pages_port、pages_url 和 listen_port";
    const long        port = config_integer(s->config, "pages_port");
    char              path[INIT_PATH_SIZE];
    TRY(path_join(s->options.folder, "setup.json", path, sizeof path));
    TRY(file_open(path, O_RDONLY, 0, &s->lock));
    if (flock(s->lock, LOCK_EX | LOCK_NB) != 0 ||
        bank_client_is_answered(config_text(s->config, "socket")))
        return init_print_error(&s->run,
                                "%s 中的银行已在运行，无须再次启动：请打开 http://127.0.0.1:%ld/\n"
                                "  一次性密码遗失的，先停止银行（Ctrl-C，或 systemctl stop "
                                "guzheng-bank），再执行本命令",
                                s->options.folder, port);
    TRY(check_port_is_free(s, port, remedy));
    TRY(check_port_is_free(s, config_integer(s->config, "customer_port"),
                           "修改 config.yaml 中的 customer_port 和 customer_url"));
    return check_port_is_free(s, config_integer(s->config, "listen_port"), remedy);
}

static enum gz_err issue_first_accounts(struct start *s, const json_t *first, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    s->accounts.bank_name = json_member_str(first, "bank");
    s->accounts.persons[FIRST_OFFICER] = json_string_value(json_object_get(first, "officer"));
    s->accounts.persons[FIRST_REVIEWER] = json_string_value(json_object_get(first, "reviewer"));
    TRY(process_open_database(s->config, &db, why));
    return first_accounts_issue(db, &s->accounts);
}

/* The service would otherwise restart without end. */
static enum gz_err check_master_keys_exist(struct start *s)
{
    for (size_t side = 0; side < SIDES; side++) {
        const char *path = process_master_source(s->config, (enum vault_side)side).path;
        if (access(path, R_OK) != 0)
            return init_print_error(&s->run,
                                    "主密钥 %s 不存在或无权读取：请放回该文件，"
                                    "或按《备份与恢复》重新恢复",
                                    path);
    }
    return GZ_OK;
}

static enum gz_err read_bank_config(struct start *s)
{
    DEFER(buf_fini) struct buf why = {0};
    config_free(&s->config);
    return process_say("start", "配置文件不可用",
                       config_read(s->config_path, bank_config, bank_config_n, &s->config, &why),
                       &why);
}

/* Sets the bank up if it is new, and checks that it can start. */
static enum gz_err open_bank_folder(struct start *s)
{
    if (needs_setup(s->options.folder)) TRY(set_up_bank_alone(s));
    TRY(read_first_options(s, &s->first));
    TRY(read_bank_config(s));
    TRY(check_master_keys_exist(s));
    return s->is_in_service ? GZ_OK : check_bank_is_stopped(s);
}

static bool is_port_configured(const struct config *c, long port)
{
    for (const struct config_row *row = bank_config; row < bank_config + bank_config_n; row++)
        if (bytes_ends(bytes_str(row->name), BYTES_LIT("_port")) &&
            config_integer(c, row->name) == port)
            return true;
    return false;
}

static enum gz_err open_gateway(struct start *s)
{
    const long port = config_integer(s->config, "pages_port");
    if (s->gateway.url == NULL) return GZ_OK;
    if (is_port_configured(s->config, s->gateway.at.port))
        return init_print_error(&s->run, "端口 %u 由银行自己使用：请在 --pages 中另选端口",
                                s->gateway.at.port);
    return pages_gateway_open(&s->run, &s->gateway, port);
}

static bool changes_pages_url(const struct start *s)
{
    return s->gateway.url != NULL &&
           strcmp(s->gateway.url, config_text(s->config, "pages_url")) != 0;
}

/* An operator who has written `customer_port: 0` wants no pages for customers. */
static bool adds_customer_port(const struct start *s)
{
    return bank_phone_lacks_port(s->config) && config_line(s->config, "customer_port") == 0 &&
           config_line(s->config, "customer_url") == 0;
}

static enum gz_err save_settings(struct start *s, const struct config_edit *edits, size_t n)
{
    if (config_edit_save(s->config, edits, n) != GZ_OK)
        return init_print_error(&s->run, "无法写入 %s：请检查磁盘", s->config_path);
    return read_bank_config(s);
}

static enum gz_err save_customer_port(struct start *s)
{
    char number[TEXT_U64_SIZE], url[INIT_PATH_SIZE];
    long port = config_integer(s->config, "pages_port") + CUSTOMERS_AFTER;
    while (port < UINT16_MAX && (is_port_configured(s->config, port) ||
                                 port == s->gateway.at.port || is_port_taken(port)))
        port++;
    (void)snprintf(number, sizeof number, "%ld", port);
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%ld", port);
    const struct config_edit edits[] = {{"customer_port", number}, {"customer_url", url}};
    return save_settings(s, edits, COUNT_OF(edits));
}

/* The accounts come after the set-up's transaction. If they are interrupted, the next start makes
 * them. */
static enum gz_err prepare_bank(struct start *s)
{
    DEFER(buf_fini) struct buf why = {0};
    if (changes_pages_url(s))
        TRY(save_settings(s, &(struct config_edit){"pages_url", s->gateway.url}, 1));
    if (adds_customer_port(s)) TRY(save_customer_port(s));
    if (s->is_in_service) return GZ_OK;
    return process_say("start", "未能建立账号，排除原因后请再次执行本命令",
                       issue_first_accounts(s, s->first, &why), &why);
}

/* Passwords go to standard output only. The bank's log goes to standard error. */
static enum gz_err announce_bank(const struct start *s, bool is_service)
{
    DEFER(buf_fini) struct buf head = {0};
    const char                *url = config_text(s->config, "pages_url");
    const bool                 has_gateway = bytes_starts(bytes_str(url), BYTES_LIT("https://"));
    const bool                 has_keys = init_path_exists(s->options.folder, RECOVERY_KEYS_FOLDER);
    DEFER(json_unref) json_t  *values = JSON_OBJECT_OF(
        PUT("folder", s->options.folder), PUT("port", config_integer(s->config, "pages_port")),
        PUT("backups", config_text(s->config, "backup_folder")),
        PUT_IF(s->is_new, "new", json_true()), PUT_IF(has_gateway, "gateway", url),
        PUT_IF(is_service, "service", json_true()), PUT_IF(has_keys, "keys", json_true()),
        PUT_IF(s->options.uses_package_folders, "packaged", json_true()),
        PUT_IF(s->gateway.thumbprint[0] != 0, "thumbprint", s->gateway.thumbprint),
        PUT_IF(s->gateway.url != NULL && s->gateway.own_folder != NULL, "gateway_file",
               PAGES_GATEWAY_FILE),
        PUT_IF(s->gateway.lacks_nginx, "lacks_nginx", json_true()),
        PUT_IF(s->accounts.passwords.n > 0, "passwords", json_true()));
    if (values == NULL) return GZ_MEMORY;
    TRY(init_template_fill("bank-started.txt", values, &head));
    stream_write(stdout, &head);
    stream_write(stdout, &s->accounts.passwords);
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

static int64_t announce_bank_once_it_answers(void *ctx)
{
    struct start *s = ctx;
    if (!s->is_announced && bank_client_is_answered(config_text(s->config, "socket")))
        s->is_announced = announce_bank(s, false) == GZ_OK;
    return s->is_announced ? NO_MORE_POLLS_MS : READY_POLL_MS;
}

static int run_bank_in_foreground(struct start *s)
{
    DEFER(worker_stop) struct worker *announcer = NULL;
    char                              command[] = "bank", option[] = "--config";
    char                             *arguments[] = {command, option, s->config_path, NULL};
    if (open_bank_folder(s) != GZ_OK) return PROCESS_FAILED;
    if (s->gateway.own_folder != NULL && open_gateway(s) != GZ_OK) return PROCESS_FAILED;
    if (prepare_bank(s) != GZ_OK) return PROCESS_FAILED;
    process_begin();
    if (worker_start(announce_bank_once_it_answers, s, &announcer) != GZ_OK) return PROCESS_FAILED;
    optind = 0; /* Makes getopt begin again. */
    return command_bank((int)COUNT_OF(arguments) - 1, arguments);
}

/* --- As root, for the package's service ------------------------------------------------------- */

static int open_bank_folder_as_user(void *ctx)
{
    return packaged_service_become_user() == GZ_OK && open_bank_folder(ctx) == GZ_OK
               ? STATUS_OK
               : PROCESS_FAILED;
}

static int prepare_bank_as_user(void *ctx)
{
    struct start *s = ctx;
    if (open_bank_folder_as_user(s) != STATUS_OK) return PROCESS_FAILED;
    return prepare_bank(s) == GZ_OK && announce_bank(s, true) == GZ_OK ? STATUS_OK : PROCESS_FAILED;
}

/* Root writes only the gateway's files, and only for a bank that can start. */
static enum gz_err install_gateway(struct start *s)
{
    if (packaged_service_fork(open_bank_folder_as_user, s) != STATUS_OK) return GZ_MALFORMED;
    TRY(read_bank_config(s));
    return open_gateway(s);
}

static int start_packaged_bank(struct start *s)
{
    const bool has_manager = packaged_service_has_manager(), has_gateway = s->gateway.url != NULL;
    s->is_in_service = has_manager && has_gateway && packaged_service_is_active(UNIT);
    if (has_gateway && install_gateway(s) != GZ_OK) return PROCESS_FAILED;
    if (!has_manager)
        return packaged_service_become_user() == GZ_OK ? run_bank_in_foreground(s) : PROCESS_FAILED;
    const char *verb =
        has_gateway && (changes_pages_url(s) || adds_customer_port(s)) ? "restart" : NULL;
    if (packaged_service_fork(prepare_bank_as_user, s) != STATUS_OK) return PROCESS_FAILED;
    return packaged_service_start(UNIT, verb) == GZ_OK ? STATUS_OK : PROCESS_FAILED;
}

/* --- The command ------------------------------------------------------------------------------ */

static int check_start_options(const struct start *s)
{
    const char *pages = given_option(s, "pages");
    const bool  has_chain = given_option(s, "certificate") != NULL;
    if (s->options.join_folder != NULL) return init_print_usage_error(&start_form, "没有 --join");
    if (json_member_is(s->options.values, "backups", INIT_NO_BACKUPS))
        return init_print_usage_error(&start_form, "--backups 须为目录的完整路径");
    if (chosen_port(s) < LOWEST_PORT || chosen_port(s) > HIGHEST_PORT)
        return init_print_usage_error(&start_form, "--port 须在 %d 至 %d 之间", LOWEST_PORT,
                                      HIGHEST_PORT);
    if (pages != NULL && !bytes_starts(bytes_str(pages), BYTES_LIT("https://")))
        return init_print_usage_error(&start_form, "--pages 须为 https 地址；本机的端口用 --port");
    if (has_chain != (given_option(s, "certificate-key") != NULL) || (has_chain && pages == NULL))
        return init_print_usage_error(&start_form,
                                      "--certificate 须与 --certificate-key 和 --pages 同用");
    return PROCESS_GO_ON;
}

/* The certificate's files are read once, and are no part of the bank's set-up. */
static enum gz_err prepare_gateway(struct start *s, bool is_packaged)
{
    s->gateway = (struct pages_gateway){.url = given_option(s, "pages"),
                                        .chain_path = given_option(s, "certificate"),
                                        .key_path = given_option(s, "certificate-key"),
                                        .own_folder = is_packaged ? NULL : s->options.folder};
    if (s->gateway.url != NULL) TRY(pages_gateway_prepare(&s->run, &s->gateway));
    s->gateway.chain_path = s->gateway.key_path = NULL;
    (void)json_object_del(s->options.values, "certificate");
    (void)json_object_del(s->options.values, "certificate-key");
    return GZ_OK;
}

int command_start(int argc, char **argv)
{
    DEFER(start_fini) struct start s = {.run.command = start_form.command, .lock = -1};
    int                            status = init_options_parse(&start_form, argc, argv, &s.options);
    if (status == PROCESS_GO_ON) status = check_start_options(&s);
    if (status != PROCESS_GO_ON) return status;
    const bool is_packaged = s.options.uses_package_folders && geteuid() == 0;
    s.is_new = needs_setup(s.options.folder);
    if (path_join(s.options.folder, "config.yaml", s.config_path, sizeof s.config_path) != GZ_OK ||
        prepare_gateway(&s, is_packaged) != GZ_OK)
        return PROCESS_FAILED;
    return is_packaged ? start_packaged_bank(&s) : run_bank_in_foreground(&s);
}
