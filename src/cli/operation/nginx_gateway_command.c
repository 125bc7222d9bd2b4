/* guzheng gateway: prints the nginx configuration that makes the website for customers or for
 * defendants reachable from the Internet. */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "api/page_site.h"
#include "app/court/party/defendant_document_files.h"
#include "app/kept_holder.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/init_address.h"
#include "cli/init_template.h"
#include "cli/print_usage_error.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/process.h"

enum { STATUS_REFUSED = 1, MIB = 1024 * 1024, ADDRESS_BITS = 32 };
/* The nginx server for staff listens on TLS_PORT on all addresses, so the server for the public
 * needs another port by default. */
enum { TLS_PORT = 443, PUBLIC_PORT = 8443 };

static const char usage[] =
    "usage: guzheng gateway [--listen [IP:]端口] [--balancer IP[/位数]]… F\n"
    "  根据配置文件 F，输出面向互联网的 nginx 配置（含限流）：银行为客户网页 (customer_port)，\n"
    "  存为 /etc/nginx/conf.d/guzheng-customer.conf；受理平台为当事人网页 (party_port)，\n"
    "  存为 guzheng-party.conf。\n"
    "  --listen    nginx 的监听地址，不得与工作台共用。默认 8443，由防火墙把公网的 443 转到这里；\n"
    "              公开地址写有其他端口的，默认为该端口\n"
    "  --balancer  负载均衡的地址，可给多个：按 PROXY 协议接收来源地址，只采信它们的报告\n"
    "退出码：0 完成，1 配置不可用，2 参数错误\n";

static const struct public_website {
    const char              *name; /* Used in the names of files and nginx zones. */
    const char              *port_setting, *url_setting, *path;
    const struct config_row *rows;
    const size_t            *rows_n;
    size_t                   upload_max;
    /* Advice to visitors on how to proceed without the website, appended to every error page. */
    const char              *fallback_advice;
} public_pages[] = {
    {"customer", "customer_port", "customer_url", "/phone", bank_config, &bank_config_n,
     DEPOSIT_SEALED_MAX, "急需办理的，请拨打银行的客服电话，或者到贷款的支行办理。"},
    {"party", "party_port", "party_url", "/party", court_config, &court_config_n, PARTY_FILE_MAX,
     "期限快到的，请把纸质材料交到法院窗口，或者在期限内寄给法院。"},
};

/* Returns true if the text before `separator` is an IPv4 address other than the wildcard
 * 0.0.0.0. */
static bool starts_with_specific_ipv4(const char *text, const char *separator)
{
    char           address[INET_ADDRSTRLEN];
    struct in_addr number;
    const size_t   n = strcspn(text, separator);
    (void)snprintf(address, sizeof address, "%.*s", (int)n, text);
    return n < sizeof address && inet_pton(AF_INET, address, &number) == 1 && number.s_addr != 0;
}

/* Returns the port of "PORT" or "IP:PORT", or 0 for any other text. */
static unsigned parse_listen_port(const char *text)
{
    const char *colon = strchr(text, ':');
    uint64_t    port = 0;
    if (colon != NULL && !starts_with_specific_ipv4(text, ":")) return 0;
    const struct bytes digits = bytes_str(colon == NULL ? text : colon + 1);
    return text_to_u64(digits, INIT_PORT_MAX, &port) == GZ_OK ? (unsigned)port : 0;
}

static bool is_valid_load_balancer_range(const char *text)
{
    const char *slash = strchr(text, '/');
    uint64_t    bits = ADDRESS_BITS;
    if (slash != NULL && text_to_u64(bytes_str(slash + 1), ADDRESS_BITS, &bits) != GZ_OK)
        return false;
    return bits > 0 && starts_with_specific_ipv4(text, "/");
}

static int print_gateway_error(int status, const char *subject, const char *why)
{
    fprintf(stderr, "guzheng gateway: %s %s\n", subject, why);
    return status;
}

/* Parses the host and port of the URL in the named setting, ignoring any path. Returns false unless
 * the URL is https. */
static bool read_https_origin_setting(const struct config *config, const char *setting,
                                      struct init_address *out)
{
    static const char scheme[] = "https://";
    const char       *url = config_text(config, setting);
    char              origin[PROCESS_URL_MAX + 1];
    if (!bytes_starts(bytes_str(url), bytes_str(scheme))) return false;
    const size_t n = strlen(scheme) + strcspn(url + strlen(scheme), "/?");
    (void)snprintf(origin, sizeof origin, "%.*s", (int)n, url);
    return init_address_decode(origin, out);
}

/* Returns true if the public website's address `listen` overlaps the address on which nginx serves
 * the staff's web UI. That is unsafe, because nginx would then tell the two apart only by the host
 * name, which a visitor can choose freely. */
static bool overlaps_staff_listener(const struct config *config, const char *listen)
{
    struct init_address staff = {.port = TLS_PORT};
    (void)read_https_origin_setting(config, "pages_url", &staff);
    const unsigned port = parse_listen_port(listen);
    return strchr(listen, ':') == NULL && (port == staff.port || port == TLS_PORT);
}

/* Prints the nginx configuration for one public website, and returns the exit status. `values`
 * holds the command-line options. */
static int print_public_nginx_config(const struct public_website *page, const struct config *config,
                                     json_t *values)
{
    DEFER(buf_fini) struct buf text = {0};
    struct init_address        at;
    const json_int_t           behind = config_integer(config, page->port_setting);
    const json_int_t           body_mib = (json_int_t)(page->upload_max + PAGE_BODY_MAX) / MIB + 1;
    if (behind == 0)
        return print_gateway_error(STATUS_REFUSED, page->port_setting, "未填写：请先填写该项");
    if (!read_https_origin_setting(config, page->url_setting, &at))
        return print_gateway_error(STATUS_REFUSED, page->url_setting,
                                   "须以 https://主机名 开头，主机名为小写：请改正");
    DEFER(json_unref) json_t *more =
        json_pack("{ss ss ss ss sI sI so}", "name", page->name, "path", page->path, "other_way",
                  page->fallback_advice, "host", at.host, "local", behind, "body_mib", body_mib,
                  "listen", json_sprintf("%u", at.port == TLS_PORT ? PUBLIC_PORT : at.port));
    if (json_object_update_missing(values, more) != 0) return PROCESS_FAILED;
    const char *listen = json_string_value(json_object_get(values, "listen"));
    if (overlaps_staff_listener(config, listen))
        return print_gateway_error(STATUS_REFUSED, listen,
                                   "是工作台所用的端口，共用后从互联网也能按域名访问工作台："
                                   "请用 --listen 另指端口，或写明公网一侧的 IP 地址");
    if (init_template_fill("public-nginx.conf", values, &text) != GZ_OK) return PROCESS_FAILED;
    const bool is_written = fwrite(text.p, 1, text.n, stdout) == text.n && fflush(stdout) == 0;
    return is_written ? STATUS_OK
                      : print_gateway_error(STATUS_REFUSED, "输出", "无法写入：请检查磁盘");
}

static int print_nginx_config_for_process(const char *path, json_t *values)
{
    for (size_t i = 0; i < COUNT_OF(public_pages); i++) {
        const struct public_website      *page = &public_pages[i];
        DEFER(config_free) struct config *config = NULL;
        DEFER(buf_fini) struct buf        defects = {0};
        if (config_read(path, page->rows, *page->rows_n, &config, &defects) == GZ_OK)
            return print_public_nginx_config(page, config, values);
    }
    return print_gateway_error(STATUS_REFUSED, path,
                               "不是银行或受理平台的有效配置：请用 guzheng check-config 检查");
}

struct gateway_options {
    json_t *values;
    /* An option's value was invalid, and the error has already been printed. */
    bool    has_wrong_value;
};

static bool parse_listen_option(const struct command_option *option, const char *value)
{
    struct gateway_options *o = option->parse_target;
    o->has_wrong_value = parse_listen_port(value) == 0;
    if (o->has_wrong_value)
        (void)print_gateway_error(STATUS_USAGE, "--listen", "须如 8443 或 203.0.113.10:443");
    else json_object_set_new(o->values, "listen", json_string(value));
    return !o->has_wrong_value;
}

static bool parse_load_balancer_option(const struct command_option *option, const char *value)
{
    struct gateway_options *o = option->parse_target;
    const char             *before = json_member_str(o->values, "balancers");
    o->has_wrong_value = !is_valid_load_balancer_range(value);
    if (o->has_wrong_value)
        (void)print_gateway_error(STATUS_USAGE, "--balancer", "须如 10.1.0.9 或 10.1.0.8/30");
    else
        json_object_set_new(o->values, "balancers",
                            json_sprintf("%s\n    set_real_ip_from %s;", before, value));
    return !o->has_wrong_value;
}

int command_gateway(int argc, char **argv)
{
    DEFER(json_unref) json_t   *values = json_object();
    bool                        is_wrong = false, is_help = false;
    struct gateway_options      o = {.values = values};
    const struct command_option options[] = {
        {"listen", .parse_value = parse_listen_option, .parse_target = &o},
        {"balancer", .parse_value = parse_load_balancer_option, .parse_target = &o},
        {"help", .flag = &is_help, .stops_parsing = true},
        {0}};
    while (!options_parse(argc, argv, options)) {
        if (o.has_wrong_value) return STATUS_USAGE;
        is_wrong = true;
    }
    if (is_help) return fputs(usage, stdout) < 0;
    if (!is_wrong && optind + 1 == argc)
        return print_nginx_config_for_process(argv[optind], values);
    return print_usage_and_fail(usage);
}
