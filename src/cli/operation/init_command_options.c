#include "cli/operation/init_command_options.h"

#include <arpa/inet.h>
#include <getopt.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "cli/operation/init_member_organisations.h"
#include "cli/operation/init_recovery_keys.h"
#include "cli/shown_text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/court_filing_json.h"
#include "process/commands.h"
#include "process/process.h"
#include "process/process_config.h"
#include "store/people/bank_identity.h"

enum {
    OPTIONS_MAX = 24,
    NAME_SIZE = 40,
    /* Besides the port in --url, the process uses this many ports directly after it. */
    PORTS_BEHIND = 5
};

void init_options_fini(struct init_options *o)
{
    json_decref(o->values);
}

/* --- Validating option values ----------------------------------------------------------------- */

static bool url_has_allowed_transport(const char *url, unsigned allowed_transports)
{
    struct init_address at;
    return init_address_decode(url, &at) && (at.way & allowed_transports) != 0;
}

static bool is_valid_local_service_url(const char *url)
{
    struct init_address at;
    return init_address_decode(url, &at) && at.way != INIT_TLS &&
           at.port <= INIT_PORT_MAX - PORTS_BEHIND;
}

static bool is_loopback_or_tunnel_url(const char *url)
{
    return url_has_allowed_transport(url, INIT_LOOPBACK | INIT_TUNNEL);
}

/* Returns true for an https or loopback URL. Passwords and personal data may leave the machine only
 * over TLS. */
static bool is_tls_or_loopback_url(const char *url)
{
    return url_has_allowed_transport(url, INIT_LOOPBACK | INIT_TLS);
}

/* Validates the URL of the court's filing platform. An https URL must not use an IP address,
 * because the bank's nginx verifies the platform's TLS certificate by DNS name only. */
static bool is_valid_court_platform_url(const char *url)
{
    struct init_address at;
    struct in_addr      number;
    return init_address_decode(url, &at) &&
           (at.way != INIT_TLS || inet_aton(at.host, &number) == 0);
}

static bool is_crypto_suite_name(const char *text)
{
    enum suite suite;
    return suite_decode(bytes_str(text), &suite) == GZ_OK;
}

static bool is_valid_clock_check_option(const char *text)
{
    return strcmp(text, "kernel") == 0 || strcmp(text, "peers") == 0;
}

static bool is_court_code_and_name(const char *text)
{
    const size_t code = strcspn(text, "=");
    return code > 0 && code <= FILING_COURT_MAX && text[code] == '=' && text[code + 1] != 0;
}

static bool is_request_signing_public_key(const char *text)
{
    struct key key;
    return key_decode(bytes_str(text), &key) == GZ_OK && key.purpose == KEY_HTTP &&
           init_is_organisation_name(key.name);
}

static bool is_valid_port_option(const char *text)
{
    uint64_t port;
    return text_to_u64(bytes_str(text), INIT_PORT_MAX, &port) == GZ_OK;
}

static bool is_valid_path_option(const char *text)
{
    return text[0] != 0 && strlen(text) <= PROCESS_PATH_MAX;
}

static bool is_absolute_path(const char *text)
{
    return text[0] == '/' && is_valid_path_option(text);
}

static bool is_valid_backups_option(const char *text)
{
    return is_absolute_path(text) || strcmp(text, INIT_NO_BACKUPS) == 0;
}

static bool is_name_of_bank_or_person(const char *text)
{
    const size_t n = strlen(text);
    return n <= BANK_NAME_MAX && text_says_something(bytes_str(text)) &&
           is_terminal_safe_text(text) && text[0] != ' ' && text[n - 1] != ' ';
}

#define NAME_FORM    "至多 32 个汉字，不能为空，首尾不带空格，不含换行等不可见字符"
#define GUARDED_FORM "须为 https://主机名[:端口]（只在本机用的：http://127.0.0.1:端口），不带路径"

static const struct init_option_rule {
    const char *name;
    bool (*is_valid)(const char *text);
    const char *error_text;
    bool        is_repeated;
} option_rules[] = {
    {"name", init_is_organisation_name, "须为小写字母、数字、点和连字符，至多 40 个，如 xcrcb.yt",
     false},
    {"bank", is_name_of_bank_or_person, "须为银行的全称，" NAME_FORM, false},
    {"officer", is_name_of_bank_or_person, "须为姓名，" NAME_FORM, false},
    {"reviewer", is_name_of_bank_or_person, "须为姓名，" NAME_FORM, false},
    {"certificate", is_valid_path_option, "须为一个文件", false},
    {"certificate-key", is_valid_path_option, "须为一个文件", false},
    {"backups", is_valid_backups_option, "须为目录的完整路径", false},
    {"origin", init_is_valid_chain_name, "须为小写字母、数字、点、连字符和斜线，如 guzheng/yunting",
     false},
    {"suite", is_crypto_suite_name, "须为 gm 或 intl", false},
    {"clock-check", is_valid_clock_check_option, "须为 kernel 或 peers", false},
    {"url", is_valid_local_service_url,
     "须为 http://本机在隧道内的地址:端口，如 http://10.1.0.2:18080", false},
    {"pages", is_tls_or_loopback_url, GUARDED_FORM, false},
    {"customers", is_tls_or_loopback_url, GUARDED_FORM, false},
    {"calls", is_tls_or_loopback_url, GUARDED_FORM, false},
    {"push", is_tls_or_loopback_url, GUARDED_FORM, false},
    {"platform", is_valid_court_platform_url,
     "须为 https://域名[:端口] 或 http://隧道内的地址:端口，不带路径；"
     "https 不能写 IP 地址，因为银行的网关只按域名校验证书",
     false},
    {"case-system", is_loopback_or_tunnel_url, "须为 http://地址:端口", false},
    {"case-system-key", is_valid_path_option, "须为一个文件", false},
    {"court", is_court_code_and_name, "须为 代字=全称，如 鲁9902=云汀市青棠区人民法院", true},
    {"filer", is_request_signing_public_key, "须为 keygen --purpose http 输出的公钥", true},
    {"port", is_valid_port_option, "须为端口号", false},
    {"api-port", is_valid_port_option, "须为端口号", false},
    {"node", is_valid_path_option, "须为本机构节点的目录", false},
    {"folder", is_valid_path_option, "须为一个目录", false},
    {"keys", is_valid_path_option, "须为一个目录", false},
    {"identity-keys", is_valid_path_option, "须为一个目录", false},
    {"device", is_absolute_path, "须为设备文件的完整路径", false},
    {"join", is_valid_path_option, "须为 init-chain --witnessed 写出的目录", false},
};

/* --- Parsing the command-line arguments ------------------------------------------------------- */

int init_print_usage_error(const struct init_command_syntax *syntax, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    fprintf(stderr, "guzheng %s: ", syntax->command);
    vfprintf(stderr, format, values);
    va_end(values);
    fprintf(stderr, "\n  用法见 guzheng %s --help\n", syntax->command);
    return STATUS_USAGE;
}

static int validate_and_store_option(const struct init_command_syntax *syntax, const char *name,
                                     json_t *values)
{
    const struct init_option_rule *rule = option_rules;
    while (strcmp(rule->name, name) != 0) rule++;
    DEFER(json_unref) json_t *value = json_string(optarg);
    json_t                   *before = json_object_get(values, name);
    if (value == NULL || !rule->is_valid(optarg))
        return init_print_usage_error(syntax, "--%s %s", name, rule->error_text);
    if (before != NULL && !rule->is_repeated)
        return init_print_usage_error(syntax, "--%s 只能指定一次", name);
    const int failed = !rule->is_repeated ? json_object_set(values, name, value)
                       : before != NULL
                           ? json_array_append(before, value)
                           : json_object_set_new(values, name, json_pack("[O]", value));
    return failed ? PROCESS_FAILED : PROCESS_GO_ON;
}

static void resolve_setup_folder(const struct init_command_syntax *syntax, struct init_options *o)
{
    const char *given = json_member_str(o->values, "folder");
    char        real[PATH_MAX];
    size_t      n = strlen(given);
    while (n > 1 && given[n - 1] == '/') n--;
    if (n == 0) (void)snprintf(o->folder, sizeof o->folder, "%s", syntax->folder);
    else (void)snprintf(o->folder, sizeof o->folder, "%.*s", (int)n, given);
    o->uses_package_folders =
        strcmp(o->folder, syntax->folder) == 0 ||
        (realpath(o->folder, real) != NULL && strcmp(real, syntax->folder) == 0);
    (void)json_object_del(o->values, "folder");
}

int init_options_parse(const struct init_command_syntax *syntax, int argc, char **argv,
                       struct init_options *out)
{
    struct option longs[OPTIONS_MAX] = {{"help", no_argument, NULL, 'h'},
                                        {"folder", required_argument, NULL, 0},
                                        {"join", required_argument, NULL, 0}};
    for (size_t i = 0, n = 3; syntax->options[i] != NULL; i++, n++) {
        assert(n + 1 < OPTIONS_MAX);
        longs[n] = (struct option){syntax->options[i], required_argument, NULL, 0};
    }
    out->values = json_object();
    for (int c, i = 0; (c = getopt_long(argc, argv, "", longs, &i)) != -1;) {
        if (c == 'h') return fputs(syntax->usage, stdout) < 0;
        if (c != 0) return init_print_usage_error(syntax, "选项错误");
        const int status = validate_and_store_option(syntax, longs[i].name, out->values);
        if (status != PROCESS_GO_ON) return status;
    }
    if (optind != argc) return init_print_usage_error(syntax, "多余的参数 %s", argv[optind]);
    resolve_setup_folder(syntax, out);
    out->join_folder = json_string_value(json_object_get(out->values, "join"));
    const size_t join_options = json_object_get(out->values, "filer") == NULL ? 1 : 2;
    if (out->join_folder != NULL && json_object_size(out->values) > join_options)
        return init_print_usage_error(syntax, "--join 只能与 --folder 同用；其余选项属于第一步");
    return PROCESS_GO_ON;
}

json_t *init_describe_own_organisation_as_json(const struct init_options *o, const char *role)
{
    const char *suite = json_member_str(o->values, "suite");
    return json_pack("{s:s, s:s, s:s, s:s, s:s}", "type", INIT_MEMBER_TYPE, "organisation",
                     json_member_str(o->values, "name"), "role", role, "suite",
                     suite[0] == 0 ? suite_name(SUITE_GM) : suite, "url",
                     json_member_str(o->values, "url"));
}

/* --- Checking the installed package's folders ------------------------------------------------- */

enum gz_err init_check_installed_folders(struct init_transaction *r, const struct init_options *o)
{
    static const char *const places[] = {INIT_STATE_FOLDER, INIT_MASTER_FOLDER, INIT_SOCKET_FOLDER,
                                         INIT_DROP_FOLDER};
    struct stat              st;
    for (size_t i = 0; o->uses_package_folders && i < COUNT_OF(places); i++) {
        if (stat(places[i], &st) != 0 && i == 0)
            return init_print_error(r, "没有 %s：请先安装软件包，或用 --folder 另指目录",
                                    places[i]);
        if (i == 0 && st.st_uid != geteuid())
            return init_print_error(r, "服务以用户 guzheng 运行，密钥须属于该用户："
                                       "请在命令前加上 runuser -u guzheng --");
        if (access(places[i], W_OK | X_OK) != 0)
            return init_print_error(r,
                                    "%s 不存在或不能写：请以 root 执行 systemd-tmpfiles --create "
                                    "guzheng.conf",
                                    places[i]);
    }
    return GZ_OK;
}

/* --- Saving the first set-up step's options for the second step (--join) ---------------------- */

enum gz_err init_save_options_for_joining_chain(struct init_transaction   *r,
                                                const struct init_options *o, const char *folder,
                                                json_t *description)
{
    char name[INIT_NAME_MAX + sizeof ".json"];
    (void)snprintf(name, sizeof name, "%s.json", json_member_str(description, "organisation"));
    TRY(init_write_json(r, folder, name, description));
    if (json_object_set(o->values, "member", description) != 0) return GZ_MEMORY;
    return init_write_json(r, folder, "setup.json", o->values);
}

enum gz_err init_load_options_for_joining_chain(struct init_transaction *r, const char *folder,
                                                json_t **out)
{
    if (init_path_exists(folder, "config.yaml"))
        return init_print_error(r, "%s/config.yaml 已存在：已加入，不再改写 (it exists)", folder);
    if (!init_path_exists(folder, "setup.json") || !init_is_folder_setup_complete(folder))
        return init_print_error(r,
                                "%s 尚未执行第一步：请先执行 guzheng %s --name … --url …，"
                                "两步的 --folder 须相同",
                                folder, r->command);
    TRY(init_read_json(r, folder, "setup.json", out));
    const json_t *member = json_object_get(*out, "member"), *value;
    const char   *name;
    json_object_foreach(*out, name, value)
        for (size_t i = 0; i < COUNT_OF(option_rules) && json_is_string(value); i++)
            if (strcmp(option_rules[i].name, name) == 0 &&
                !option_rules[i].is_valid(json_string_value(value)))
                return init_print_error(r, "%s/setup.json 中的 %s %s", folder, name,
                                        option_rules[i].error_text);
    if (json_is_object(member) &&
        json_member_is(*out, "name", json_member_str(member, "organisation")) &&
        json_member_is(*out, "url", json_member_str(member, "url")))
        return GZ_OK;
    return init_print_error(r, "%s/setup.json 被改动：名称和地址在第一步之后不能再改", folder);
}

/* --- Turning URLs into configuration template values, and checking their ports ---------------- */

static int set_url_part_in_template_values(json_t *values, const char *name, const char *part,
                                           json_t *value)
{
    char whole[NAME_SIZE];
    (void)snprintf(whole, sizeof whole, "%s_%s", name, part);
    return json_object_set_new(values, whole, value);
}

enum gz_err init_add_url_template_values(json_t *values, const char *name,
                                         unsigned port_behind_gateway)
{
    struct init_address at;
    if (!init_address_decode(json_member_str(values, name), &at)) return GZ_OK;
    const char *transport = at.way == INIT_TLS      ? "tls"
                            : at.way == INIT_TUNNEL ? "tunnel"
                                                    : "loopback";
    int         failed = set_url_part_in_template_values(values, name, transport, json_true());
    failed |= set_url_part_in_template_values(values, name, "host", json_string(at.host));
    failed |= set_url_part_in_template_values(values, name, "port", json_integer(at.port));
    failed |= set_url_part_in_template_values(
        values, name, "local", json_integer(at.way == INIT_TLS ? port_behind_gateway : at.port));
    return failed ? GZ_MEMORY : GZ_OK;
}

static json_int_t get_port_from_template_values(const json_t *values, const char *name,
                                                const char *part)
{
    char whole[NAME_SIZE];
    (void)snprintf(whole, sizeof whole, "%s_%s", name, part);
    return json_member_int(values, whole);
}

/* Returns the port on which the URLs values[a] and values[b] collide, or 0. nginx opens its TLS
 * ports on all interfaces, so they also collide with loopback ports. Two TLS URLs with different
 * host names may share a port. */
static json_int_t find_colliding_port(const json_t *values, const char *a, const char *b)
{
    struct init_address of_a, of_b;
    if (!init_address_decode(json_member_str(values, a), &of_a) ||
        !init_address_decode(json_member_str(values, b), &of_b))
        return 0;
    const json_int_t local = get_port_from_template_values(values, b, "local");
    if (of_a.way == INIT_TLS && of_a.port == local) return local;
    if (a == b) return 0;
    if (is_same_server_address(&of_a, &of_b)) return of_a.port;
    return get_port_from_template_values(values, a, "local") == local ? local : 0;
}

enum gz_err init_check_port_collisions(struct init_transaction *r, const json_t *values,
                                       const char *const *names, size_t n)
{
    for (size_t i = 0; i < n * n; i++) {
        const json_int_t port = find_colliding_port(values, names[i / n], names[i % n]);
        if (port != 0)
            return init_print_error(
                r, "--%s 与 --%s 均使用本机的端口 %lld：请更换其中一项的主机名或端口", names[i / n],
                names[i % n], (long long)port);
    }
    return GZ_OK;
}
