#include "cli/operation/check_paths_and_ports.h"

#include <arpa/inet.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "cli/bank_client.h"
#include "host/file.h"
#include "host/host.h"
#include "host/http_server.h"
#include "process/process_config.h"
#include "process/reminder_ways.h"

enum { PORT_UNPRIVILEGED = 1024 };

/* --- Checking the configured folders and files ------------------------------------------------ */

static void strip_last_path_component(char *path)
{
    char *slash = strrchr(path, '/');
    if (slash == NULL) memcpy(path, ".", sizeof ".");
    else slash[slash == path] = 0;
}

static void copy_parent_folder_path(const char *path, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s", path);
    strip_last_path_component(out);
}

/* Returns 0, or the errno that explains why files cannot be created in the folder. */
static int get_folder_access_errno(const char *path)
{
    struct stat s;
    if (stat(path, &s) != 0) return errno;
    if (!S_ISDIR(s.st_mode)) return ENOTDIR;
    return access(path, R_OK | W_OK | X_OK) == 0 ? 0 : errno;
}

static void report_folder_error(const struct config_check_context *c, const char *setting,
                                const char *path, int error)
{
    if (error == ENOENT)
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "目录 %s 不存在：请建立该目录，属主为运行进程的用户", path);
    else if (error == ENOTDIR)
        check_report_add_problemf(c, CHECK_ERROR, setting, "%s 不是目录：请改正路径", path);
    else if (error == EROFS)
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "%s 为只读：请更换位置，或将其列入 systemd 单元的 ReadWritePaths",
                                  path);
    else if (error != 0)
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "无法写入 %s (%s)：请授予运行进程的用户读写权限 (chown, chmod)",
                                  path, strerror(error));
}

void check_folder_is_creatable(const struct config_check_context *c, const char *setting)
{
    char path[PATH_MAX];
    int  error;
    if (get_valid_setting_text(c, setting)[0] == 0) return;
    (void)snprintf(path, sizeof path, "%s", get_valid_setting_text(c, setting));
    while ((error = get_folder_access_errno(path)) == ENOENT && strcmp(path, ".") != 0)
        strip_last_path_component(path);
    report_folder_error(c, setting, path, error);
    check_report_mark_as_checked(c, "目录");
}

void check_folder_exists(const struct config_check_context *c, const char *setting)
{
    report_folder_error(c, setting, get_valid_setting_text(c, setting),
                        get_folder_access_errno(get_valid_setting_text(c, setting)));
}

static bool is_folder_created_at_start(const struct config_check_context *c, const char *folder)
{
    const char  *made = get_valid_setting_text(c, "folder");
    const size_t n = strlen(folder);
    return strncmp(made, folder, n) == 0 && (made[n] == 0 || made[n] == '/');
}

void check_file_is_writable(const struct config_check_context *c, const char *setting)
{
    const char *path = get_valid_setting_text(c, setting);
    char        folder[PATH_MAX];
    if (path[0] == 0) return;
    copy_parent_folder_path(path, folder);
    int error = get_folder_access_errno(folder);
    /* The file's folder may be missing if the process creates it at start-up. That folder, named by
     * the setting `folder`, is checked separately. */
    if (error != 0 && is_folder_created_at_start(c, folder)) return;
    report_folder_error(c, setting, folder, error);
    if (error == 0 && access(path, R_OK | W_OK) != 0 && errno != ENOENT)
        report_folder_error(c, setting, path, errno);
}

void check_socket_path_setting(const struct config_check_context *c, const char *setting)
{
    const size_t most = sizeof((struct sockaddr_un){0}).sun_path - 1;
    const char  *path = get_valid_setting_text(c, setting);
    struct stat  s;
    if (strlen(path) > most)
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "套接字的路径超过 %zu 字节：请改用较短的路径", most);
    else if (lstat(path, &s) == 0 && !S_ISSOCK(s.st_mode))
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "%s 是其他文件，启动时将被删除：请更换名称", path);
    else check_file_is_writable(c, setting);
}

bool is_parent_folder_writable(const char *path)
{
    char folder[PATH_MAX];
    copy_parent_folder_path(path, folder);
    return get_folder_access_errno(folder) == 0;
}

static bool is_same_file_or_folder(const char *a, const char *b)
{
    struct stat one, other;
    if (stat(a, &one) != 0 || stat(b, &other) != 0) return a[0] != 0 && strcmp(a, b) == 0;
    return one.st_dev == other.st_dev && one.st_ino == other.st_ino;
}

void check_paths_are_distinct(const struct config_check_context *c, const char *const *settings)
{
    for (size_t i = 0; settings[i] != NULL; i++)
        for (size_t k = 0; k < i; k++)
            if (is_same_file_or_folder(get_valid_setting_text(c, settings[i]),
                                       get_valid_setting_text(c, settings[k])))
                check_report_add_problemf(c, CHECK_ERROR, settings[i],
                                          "与 %s 相同：请分别使用不同的值", settings[k]);
}

/* --- Checking the configured sockets and ports ------------------------------------------------ */

/* Returns true if something listens at the address. Tests by connecting, because binding could take
 * the port from a process that is just starting. */
static bool is_listening_at(const struct sockaddr *address, socklen_t n)
{
    const struct timeval  patience = {.tv_sec = 1};
    DEFER(file_close) int fd = socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    return fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) == 0 &&
           connect(fd, address, n) == 0;
}

enum process_run_state probe_process_run_state(const struct config_check_context *c)
{
    const char        *path = get_valid_setting_text(c, "socket");
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    if (c->is_offline || path[0] == 0 || strlen(path) >= sizeof name.sun_path)
        return RUN_STATE_STOPPED;
    memcpy(name.sun_path, path, strlen(path));
    if (!is_listening_at((const struct sockaddr *)&name, sizeof name)) return RUN_STATE_STOPPED;
    const bool is_pair = config_row_named(c->config, "shared_folder") != NULL &&
                         get_valid_setting_text(c, "shared_folder")[0] != 0;
    return is_pair && bank_client_finds_standby(path) ? RUN_STATE_STANDBY : RUN_STATE_RUNNING;
}

static bool is_allowed_listen_address(const struct config_check_context *c, const char *address)
{
    const struct http_options o = {
        .address = address, .allow_other = process_is_set(c->config, "test_allow_other_address")};
    return http_check_address(&o) == GZ_OK;
}

void check_listen_address(const struct config_check_context *c, const char *setting)
{
    if (get_valid_setting_text(c, setting)[0] == 0 ||
        is_allowed_listen_address(c, get_valid_setting_text(c, setting)))
        return;
    check_report_add_problemf(c, CHECK_ERROR, setting,
                              "不是本机回环地址，明文 HTTP 不对外提供：请用 127.0.0.1，由网关转发");
}

static uint16_t port_of_setting(const struct config_check_context *c,
                                const struct config_row           *setting)
{
    const bool is_port =
        setting->type == CONFIG_INTEGER && bytes_ends(bytes_str(setting->name), BYTES_LIT("_port"));
    return is_port ? (uint16_t)config_integer(c->config, setting->name) : 0;
}

/* Returns the listening address that goes with a port setting: for NAME_port, the value of
 * NAME_address. Returns 127.0.0.1 if there is no such setting. */
static const char *listen_address_for_port_setting(const struct config_check_context *c,
                                                   const char                        *port_setting)
{
    char setting[NAME_MAX];
    (void)snprintf(setting, sizeof setting, "%.*s_address",
                   (int)(strlen(port_setting) - strlen("_port")), port_setting);
    return config_row_named(c->config, setting) == NULL ? "127.0.0.1"
                                                        : get_valid_setting_text(c, setting);
}

static bool is_port_taken(const char *address, uint16_t port)
{
    struct sockaddr_in  v4 = {.sin_family = AF_INET, .sin_port = htons(port)};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
    if (inet_pton(AF_INET, address, &v4.sin_addr) == 1)
        return is_listening_at((const struct sockaddr *)&v4, sizeof v4);
    return inet_pton(AF_INET6, address, &v6.sin6_addr) == 1 &&
           is_listening_at((const struct sockaddr *)&v6, sizeof v6);
}

void check_ports_distinct_and_free(const struct config_check_context *c,
                                   const struct config_row *rows, size_t n,
                                   enum process_run_state process)
{
    const bool probes_ports = !c->is_offline && process != RUN_STATE_RUNNING;
    for (size_t i = 0; i < n; i++) {
        const uint16_t port = port_of_setting(c, &rows[i]);
        if (port == 0) continue;
        const char *setting = rows[i].name, *address = listen_address_for_port_setting(c, setting);
        for (size_t k = 0; k < i; k++)
            if (port_of_setting(c, &rows[k]) == port &&
                strcmp(listen_address_for_port_setting(c, rows[k].name), address) == 0)
                check_report_add_problemf(c, CHECK_ERROR, setting,
                                          "端口 %u 与 %s 重复：请分别使用不同的端口", port,
                                          rows[k].name);
        if (port < PORT_UNPRIVILEGED && geteuid() != 0)
            check_report_add_problemf(c, CHECK_WARNING, setting,
                                      "端口 %u 通常只有 root 能监听：请用 1024 以上的，由网关转发",
                                      port);
        const bool is_own = process == RUN_STATE_STANDBY && strcmp(setting, "metrics_port") == 0;
        if (probes_ports && !is_own && is_allowed_listen_address(c, address) &&
            is_port_taken(address, port))
            check_report_add_problemf(
                c, CHECK_ERROR, setting,
                "端口 %u 已被其他程序占用：请更换端口，或停止该程序 (ss -ltnp)", port);
    }
    check_report_mark_as_checked(c, "端口");
    if (!probes_ports)
        check_report_mark_as_skipped(c,
                                     c->is_offline ? "端口是否空闲" : "端口是否空闲（进程在运行）");
}

/* Returns true for a loopback URL, whose traffic never leaves this machine. */
static bool is_loopback_url_text(struct bytes url)
{
    return bytes_starts(url, BYTES_LIT("http://127.0.0.1:")) ||
           bytes_starts(url, BYTES_LIT("http://localhost:"));
}

void check_url_is_https(const struct config_check_context *c, const char *setting)
{
    const struct bytes url = bytes_str(get_valid_setting_text(c, setting));
    if (url.n == 0 || bytes_starts(url, BYTES_LIT("https://"))) return;
    check_report_add_problemf(
        c, is_loopback_url_text(url) ? CHECK_WARNING : CHECK_ERROR, setting,
        "不以 https:// 开头，登录状态会经不加密的链路传送：请写成网关对外的地址，如 https://suits.bank.example");
}

void check_web_ui_url_setting(const struct config_check_context *c)
{
    const struct bytes url = bytes_str(get_valid_setting_text(c, "pages_url"));
    const bool         has_pages = config_integer(c->config, "pages_port") != 0;
    if (url.n > 0 && !bytes_starts(url, BYTES_LIT("https://"))) check_url_is_https(c, "pages_url");
    else if (url.n == 0 && has_pages)
        check_report_add_problemf(
            c, CHECK_WARNING, "pages_port",
            "缺少 pages_url，登录状态不限于加密链路：请在网页经网关开放前填写 (https://…)");
    else if (url.n > 0 && !has_pages && !config_is_refused(c->config, "pages_port"))
        check_report_add_problemf(c, CHECK_WARNING, "pages_url",
                                  "缺少 pages_port，网页不开放：请填写该项");
}

void check_mail_and_chat_settings(const struct config_check_context *c)
{
    DEFER(reminder_channels_fini) struct reminder_channels channels = {0};
    DEFER(buf_fini) struct buf                             why = {0};
    check_report_add_if_error(c, "mail_url",
                              reminder_channels_read_config(c->config, &channels, &why), &why,
                              "请按 docs/ops/monitoring.md 改正");
    if (!reminder_channels_are_configured(&channels)) return;
    check_report_mark_as_checked(c, "消息的设置");
    check_report_mark_as_skipped(c, "邮件和群消息能否发出 (guzheng try-message)");
}

void check_clock_is_synchronised(const struct config_check_context *c)
{
    if (strcmp(get_valid_setting_text(c, "clock_check"), "kernel") != 0) return;
    check_report_mark_as_checked(c, "校时");
    if (clock_is_synchronised()) return;
    check_report_add_problemf(
        c, CHECK_WARNING, "clock_check",
        "内核报告时钟未同步，同步前不受理、不共签：请执行 timedatectl set-ntp true");
}
