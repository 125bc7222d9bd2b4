#include "host/ldap_login.h"

#include <ldap.h>
#include <openldap.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/wiped_buf.h"
#include "compliance/staff_account_state_machine.h"
#include "host/file.h"
#include "host/host.h"
#include "host/timed_socket.h"
#include "host/turn.h"

enum { SECRET_MAX = 2048, ROOTS_MAX = 4 * 1024 * 1024, OTHERS_MODE = 077, PORT_MAX = 65535 };

#define PROBED_NAME "guzheng-probe"
#define SILENT      "无法连接或未按时响应：请检查目录服务器、防火墙和 ldap_url 中的端口"
#define BAD_ROOTS   "ldap_roots 无法读取：请填写目录服务器的根证书文件 (PEM)"

#define EXPIRED    "统一身份密码已过期：请先在本单位的统一身份认证系统中修改"
#define TEMPORARY  "统一身份密码是临时密码：请先在本单位的统一身份认证系统中修改"
#define BARRED     "统一身份账号已锁定、停用或到期：请联系统一身份认证的管理员"
#define RESTRICTED "统一身份账号限制了登录时间或设备：请联系统一身份认证的管理员"

/* --- validating the LDAP settings ------------------------------------------------------------- */

/* Appends the pattern, with the name in place of each %s, and a NUL. A login name has no character
 * that is special in a filter or in a distinguished name, so nothing needs escaping. */
static enum gz_err substitute_login_name(const char *pattern, const char *name, struct buf *out)
{
    assert(account_is_valid_login_name(bytes_str(name)));
    for (const char *at; (at = strstr(pattern, "%s")) != NULL; pattern = at + 2)
        TRY(buf_addf(out, "%.*s%s", (int)(at - pattern), pattern, name));
    TRY(buf_add_str(out, pattern));
    return buf_add_byte(out, 0);
}

/* Reads the LDAP search account's password from the first line of a file. Returns an error message,
 * or NULL on success. The message does not quote the path, which may be the password itself,
 * entered by mistake. */
static const char *read_search_password(const char *path, struct buf *file_content,
                                        struct bytes *out)
{
    static const struct bytes byte_order_mark = BYTES_LIT("\xef\xbb\xbf");
    struct stat               s;
    if (stat(path, &s) != 0 || file_read(path, SECRET_MAX, file_content) != GZ_OK)
        return "ldap_search_password_file 无法读取：请填写文件的路径，并检查其属主";
    if ((s.st_mode & OTHERS_MODE) != 0)
        return "ldap_search_password_file 可被其他用户读取：请对该文件执行 chmod 600";
    struct bytes text = buf_bytes(file_content);
    if (bytes_starts(text, byte_order_mark)) text = bytes_slice(text, byte_order_mark.n, text.n);
    if (text.n > 0) text.n = bytes_find(text, '\n');
    if (bytes_ends(text, BYTES_LIT("\r"))) text.n--;
    *out = text;
    return text.n > 0 ? NULL : "ldap_search_password_file 是空的：请在第一行写入查询账号的口令";
}

static bool is_distinguished_name(const char *text)
{
    LDAPDN     parsed = NULL;
    const bool is_good = ldap_str2dn(text, &parsed, LDAP_DN_FORMAT_LDAP) == LDAP_SUCCESS;
    ldap_dnfree(parsed);
    return is_good && text[0] != 0;
}

static enum gz_err add_settings_error_if(bool is_wrong, const char *message, struct buf *errors)
{
    return is_wrong ? buf_add_all(errors, message, "\n") : GZ_OK;
}

/* Validates the pattern for a user's bind name. Besides a distinguished name, Active Directory
 * accepts the forms NAME@DOMAIN and DOMAIN\NAME. */
static enum gz_err validate_bind_name_pattern(const char *pattern, struct buf *defects)
{
    DEFER(buf_fini) struct buf filled = {0};
    TRY(substitute_login_name(pattern, PROBED_NAME, &filled));
    const bool has_form = strchr(pattern, '=') != NULL
                              ? is_distinguished_name((const char *)filled.p)
                              : strpbrk(pattern, "@\\") != NULL;
    return add_settings_error_if(
        !has_form || strstr(pattern, "%s") == NULL,
        "ldap_bind_name 格式错误：请写成 uid=%s,ou=people,dc=bank 或 %s@corp.bank", defects);
}

static enum gz_err check_search_settings(const struct ldap_settings *s, struct buf *defects)
{
    DEFER(wiped_buf_fini) struct buf kept = {0};
    const struct bytes               filter = bytes_str(s->search_filter);
    const char                      *unreadable =
        read_search_password(s->search_password_file, &kept, &(struct bytes){0});
    TRY(add_settings_error_if(!is_distinguished_name(s->search_base),
                              "ldap_search_base 格式错误：请写成 ou=people,dc=bank", defects));
    TRY(add_settings_error_if(
        !bytes_starts(filter, BYTES_LIT("(")) || !bytes_ends(filter, BYTES_LIT(")")) ||
            strstr(s->search_filter, "=%s") == NULL,
        "ldap_search_filter 格式错误：请写成 (uid=%s) 或 (sAMAccountName=%s)", defects));
    TRY(add_settings_error_if(s->search_user[0] == 0, "ldap_search_user 未填写：请填写查询账号",
                              defects));
    return add_settings_error_if(unreadable != NULL, unreadable, defects);
}

enum gz_err ldap_settings_check(const struct ldap_settings *s, struct buf *defects)
{
    DEFER(buf_fini) struct buf roots = {0};
    const bool                 binds = s->bind_name_pattern[0] != 0;
    const bool                 searches = s->search_base[0] != 0 || s->search_filter[0] != 0 ||
                                          s->search_user[0] != 0 || s->search_password_file[0] != 0;
    const bool has_roots = file_read(s->root_certs_file, ROOTS_MAX, &roots) == GZ_OK &&
                           buf_add_byte(&roots, 0) == GZ_OK &&
                           strstr((const char *)roots.p, "-----BEGIN CERTIFICATE-----") != NULL;
    TRY(add_settings_error_if(!has_roots, BAD_ROOTS, defects));
    if (binds != searches)
        return binds ? validate_bind_name_pattern(s->bind_name_pattern, defects)
                     : check_search_settings(s, defects);
    return buf_add_str(defects, "ldap_bind_name 与 ldap_search_ 各项须二选一：请只填写其中一种\n");
}

enum gz_err ldap_server_parse_url(const char *url, struct ldap_server *out)
{
    LDAPURLDesc *d = NULL;
    if (strpbrk(url, "@?% ,") != NULL || ldap_url_parse(url, &d) != LDAP_URL_SUCCESS)
        return GZ_MALFORMED;
    const bool uses_start_tls = strcmp(d->lud_scheme, "ldap") == 0;
    const bool is_good = (uses_start_tls || strcmp(d->lud_scheme, "ldaps") == 0) &&
                         d->lud_host != NULL && d->lud_host[0] != 0 &&
                         strlen(d->lud_host) < sizeof out->host && d->lud_port > 0 &&
                         d->lud_port <= PORT_MAX && (d->lud_dn == NULL || d->lud_dn[0] == 0);
    if (is_good) {
        (void)snprintf(out->host, sizeof out->host, "%s", d->lud_host);
        (void)snprintf(out->port, sizeof out->port, "%u", (uint16_t)d->lud_port);
        out->uses_start_tls = uses_start_tls;
    }
    ldap_free_urldesc(d);
    return is_good ? GZ_OK : GZ_MALFORMED;
}

/* --- opening a TLS connection to the LDAP server ---------------------------------------------- */

struct ldap_connection {
    const struct ldap_settings *settings;
    const char                **cause;
    struct timed_socket         socket;
    LDAP                       *ld; /* Owns the socket's descriptor. */
};

static void ldap_connection_fini(struct ldap_connection *l)
{
    if (l->ld != NULL) (void)ldap_unbind_ext_s(l->ld, NULL, NULL);
}

/* Attaches a socket with a deadline to a custom I/O layer of libldap. The layer is needed because
 * libldap's own time limits cover neither a TLS handshake nor a half-sent response. */
static int set_up_ldap_io_layer(Sockbuf_IO_Desc *layer, void *socket)
{
    layer->sbiod_pvt = socket;
    return 0;
}

static int forward_ldap_io_control(Sockbuf_IO_Desc *layer, int option, void *argument)
{
    return LBER_SBIOD_CTRL_NEXT(layer, option, argument);
}

static ber_slen_t read_from_timed_socket(Sockbuf_IO_Desc *layer, void *p, ber_len_t n)
{
    return timed_socket_read(layer->sbiod_pvt, p, n);
}

static ber_slen_t write_to_timed_socket(Sockbuf_IO_Desc *layer, void *p, ber_len_t n)
{
    return timed_socket_write(layer->sbiod_pvt, p, n);
}

static Sockbuf_IO timed_layer = {.sbi_setup = set_up_ldap_io_layer,
                                 .sbi_ctrl = forward_ldap_io_control,
                                 .sbi_read = read_from_timed_socket,
                                 .sbi_write = write_to_timed_socket};

static enum gz_err fail_with_cause(const struct ldap_connection *l, enum gz_err e,
                                   const char *cause)
{
    *l->cause = cause;
    return e;
}

/* Reports a failed LDAP operation whose result is `code`. `cause` becomes the message for the
 * operator, unless the server did not respond or sent a referral to another server. */
static enum gz_err report_ldap_failure(const struct ldap_connection *l, int code, const char *cause)
{
    if (l->socket.is_broken || code == LDAP_TIMEOUT || code == LDAP_SERVER_DOWN ||
        code == LDAP_BUSY || code == LDAP_UNAVAILABLE)
        return fail_with_cause(l, GZ_BUSY, SILENT);
    if (code != LDAP_REFERRAL) return fail_with_cause(l, GZ_IO, cause);
    return fail_with_cause(l, GZ_IO,
                           "目录要求转向其他服务器：请在 ldap_url 中填写保存这些人员的服务器");
}

/* Limits libldap's wait for the next response to the time left until the connection's deadline. */
static void set_remaining_timeout(const struct ldap_connection *l)
{
    const int64_t        left_ms = l->socket.deadline_ms - clock_monotonic_ms();
    const int64_t        wait_ms = left_ms > 0 ? left_ms : 1;
    const struct timeval wait = {wait_ms / 1000, wait_ms % 1000 * 1000};
    (void)ldap_set_option(l->ld, LDAP_OPT_TIMEOUT, &wait);
}

/* Gives the connected socket to libldap, with options that override ldap.conf and the environment.
 * A lock lets only one thread at a time do this, because the library initialises itself and its TLS
 * on first use. */
static enum gz_err attach_socket_to_libldap(struct ldap_connection   *l,
                                            const struct ldap_server *server)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    char                   url[LDAP_HOST_SIZE + sizeof "ldaps://[]:" + LDAP_PORT_SIZE];
    Sockbuf               *layers = NULL;
    /* libldap checks the server's certificate against the host in this URL. The scheme is always
     * ldaps, so that the library could not reconnect in the clear. */
    (void)snprintf(url, sizeof url, strchr(server->host, ':') ? "ldaps://[%s]:%s" : "ldaps://%s:%s",
                   server->host, server->port);
    TURN_TAKE(lock);
    if (ldap_init_fd(l->socket.fd, LDAP_PROTO_TCP, url, &l->ld) != LDAP_SUCCESS) {
        (void)close(l->socket.fd);
        return GZ_MEMORY;
    }
    if (ldap_get_option(l->ld, LDAP_OPT_SOCKBUF, (void *)&layers) != 0 ||
        ber_sockbuf_add_io(layers, &timed_layer, LBER_SBIOD_LEVEL_PROVIDER, &l->socket) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_PROTOCOL_VERSION, &(int){LDAP_VERSION3}) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_REFERRALS, LDAP_OPT_OFF) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_DEREF, &(int){LDAP_DEREF_NEVER}) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_X_TLS_REQUIRE_CERT, &(int){LDAP_OPT_X_TLS_HARD}) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_X_TLS_REQUIRE_SAN, &(int){LDAP_OPT_X_TLS_TRY}) != 0 ||
        ldap_set_option(l->ld, LDAP_OPT_X_TLS_CACERTFILE, l->settings->root_certs_file) != 0)
        return GZ_MEMORY;
    const bool has_context = ldap_set_option(l->ld, LDAP_OPT_X_TLS_NEWCTX, &(int){0}) == 0;
    return has_context ? GZ_OK : fail_with_cause(l, GZ_IO, BAD_ROOTS);
}

/* Returns true if the connection uses TLS 1.2 or later. The check is needed because libldap ignores
 * its minimum-version option when it is built with GnuTLS. */
static bool uses_tls_1_2_or_later(const struct ldap_connection *l)
{
    char *version = NULL;
    if (ldap_get_option(l->ld, LDAP_OPT_X_TLS_VERSION, (void *)&version) != 0 || version == NULL)
        return false;
    const bool is_current = strstr(version, "1.2") != NULL || strstr(version, "1.3") != NULL;
    ldap_memfree(version);
    return is_current;
}

static enum gz_err open_ldap_connection(struct ldap_connection *l, const struct ldap_server *server)
{
    const enum gz_err e =
        timed_socket_open(server->host, server->port, l->settings->timeout_ms, &l->socket);
    if (e == GZ_MISSING)
        return fail_with_cause(l, GZ_BUSY, "主机名无法解析：请核对 ldap_url 和 DNS");
    if (e != GZ_OK) return fail_with_cause(l, GZ_BUSY, SILENT);
    TRY(attach_socket_to_libldap(l, server));
    set_remaining_timeout(l);
    const int code =
        server->uses_start_tls ? ldap_start_tls_s(l->ld, NULL, NULL) : ldap_install_tls(l->ld);
    if (code > 0)
        return fail_with_cause(l, GZ_IO, "服务器不提供 StartTLS：请为其启用 TLS，或改用 ldaps://");
    if (code != LDAP_SUCCESS)
        return report_ldap_failure(
            l, code, "服务器的证书未通过校验：请核对 ldap_roots，以及证书的主机名和有效期");
    if (uses_tls_1_2_or_later(l)) return GZ_OK;
    return fail_with_cause(l, GZ_IO, "服务器的 TLS 版本过低：请为其启用 TLS 1.2 或 1.3");
}

/* --- looking up a user and checking the password ---------------------------------------------- */

static void free_ldap_message(LDAPMessage **answer)
{
    (void)ldap_msgfree(*answer);
}

static void free_ldap_text(char **text)
{
    ldap_memfree(*text);
}

/* Returns what keeps a person out besides a wrong password, or NULL. Active Directory says it in
 * the diagnostic message, and other servers in the password policy control. */
static const char *find_account_obstacle(LDAP *ld, const char *message, LDAPControl **controls)
{
    static const char *const reasons[][2] = {{"data 532", EXPIRED},   {"data 773", TEMPORARY},
                                             {"data 775", BARRED},    {"data 533", BARRED},
                                             {"data 701", BARRED},    {"data 530", RESTRICTED},
                                             {"data 531", RESTRICTED}};
    LDAPControl *policy = ldap_control_find(LDAP_CONTROL_PASSWORDPOLICYRESPONSE, controls, NULL);
    LDAPPasswordPolicyError error = PP_noError;
    if (policy != NULL) (void)ldap_parse_passwordpolicy_control(ld, policy, NULL, NULL, &error);
    if (error == PP_passwordExpired) return EXPIRED;
    if (error == PP_changeAfterReset) return TEMPORARY;
    if (error == PP_accountLocked) return BARRED;
    for (size_t i = 0; message != NULL && i < COUNT_OF(reasons); i++)
        if (strstr(message, reasons[i][0]) != NULL) return reasons[i][1];
    return NULL;
}

/* Binds as `name` and returns libldap's result code. The password must not be empty, because a
 * server would accept that as an anonymous bind. */
static int bind_as(const struct ldap_connection *l, const char *name, struct bytes password,
                   const char **obstacle)
{
    assert(name[0] != 0 && password.n > 0);
    DEFER(free_ldap_message) LDAPMessage *answer = NULL;
    DEFER(free_ldap_text) char           *message = NULL;
    struct berval secret = {password.n, (char *)(uintptr_t)password.p}; /* NOLINT: only read */
    char          oid[] = LDAP_CONTROL_PASSWORDPOLICYREQUEST;
    LDAPControl   policy = {.ldctl_oid = oid}, *asked[] = {&policy, NULL}, **given = NULL;
    int           id = 0;
    set_remaining_timeout(l);
    int code = ldap_sasl_bind(l->ld, name, LDAP_SASL_SIMPLE, &secret, asked, NULL, &id);
    if (code != LDAP_SUCCESS) return code;
    if (ldap_result(l->ld, id, LDAP_MSG_ALL, NULL, &answer) != LDAP_RES_BIND)
        return LDAP_SERVER_DOWN;
    const int parsed = ldap_parse_result(l->ld, answer, &code, NULL, &message, NULL, &given, 0);
    *obstacle = find_account_obstacle(l->ld, message, given);
    ldap_controls_free(given);
    return parsed == LDAP_SUCCESS ? code : parsed;
}

static enum gz_err bind_as_search_account(const struct ldap_connection *l)
{
    DEFER(wiped_buf_fini) struct buf kept = {0};
    struct bytes                     password;
    const char *defect = read_search_password(l->settings->search_password_file, &kept, &password);
    if (defect != NULL) return fail_with_cause(l, GZ_IO, defect);
    const int code = bind_as(l, l->settings->search_user, password, &defect);
    if (code == LDAP_SUCCESS) return GZ_OK;
    return report_ldap_failure(
        l, code, "查询账号被拒绝：请核对 ldap_search_user 和 ldap_search_password_file");
}

/* Appends the person's distinguished name and a NUL. GZ_DENIED: not exactly one entry matches. */
static enum gz_err search_user_dn(const struct ldap_connection *l, const char *name,
                                  struct buf *out)
{
    DEFER(buf_fini) struct buf            filter = {0};
    DEFER(free_ldap_message) LDAPMessage *answer = NULL;
    char                                  none[] = LDAP_NO_ATTRS, *attributes[] = {none, NULL};
    TRY(substitute_login_name(l->settings->search_filter, name, &filter));
    TRY(bind_as_search_account(l));
    set_remaining_timeout(l);
    const int code =
        ldap_search_ext_s(l->ld, l->settings->search_base, LDAP_SCOPE_SUBTREE,
                          (const char *)filter.p, attributes, 0, NULL, NULL, NULL, 2, &answer);
    if (code != LDAP_SUCCESS && code != LDAP_SIZELIMIT_EXCEEDED)
        return report_ldap_failure(
            l, code, "查询失败：请核对 ldap_search_base、ldap_search_filter 和查询账号的权限");
    const int found = ldap_count_entries(l->ld, answer);
    if (found > 1 || code == LDAP_SIZELIMIT_EXCEEDED) {
        log_line(LOG_WARNING, "directory", "ldap_search_filter matches several people");
        return GZ_DENIED;
    }
    if (found != 1) return GZ_DENIED;
    DEFER(free_ldap_text) char *dn = ldap_get_dn(l->ld, ldap_first_entry(l->ld, answer));
    if (dn == NULL || dn[0] == 0) return GZ_DENIED;
    TRY(buf_add_str(out, dn));
    return buf_add_byte(out, 0);
}

enum gz_err ldap_login_verify_password(const struct ldap_settings *s,
                                       const struct ldap_server *server, const char *name,
                                       struct bytes password, const char **cause)
{
    DEFER(ldap_connection_fini) struct ldap_connection l = {.settings = s, .cause = cause};
    DEFER(buf_fini) struct buf                         person = {0};
    if (password.n == 0 || !account_is_valid_login_name(bytes_str(name))) return GZ_DENIED;
    TRY(open_ldap_connection(&l, server));
    TRY(s->bind_name_pattern[0] != 0 ? substitute_login_name(s->bind_name_pattern, name, &person)
                                     : search_user_dn(&l, name, &person));
    const int code = bind_as(&l, (const char *)person.p, password, cause);
    if (*cause != NULL) return GZ_CONFLICT;
    switch (code) {
    case LDAP_SUCCESS: return GZ_OK;
    case LDAP_INVALID_CREDENTIALS:
    /* Some servers have their own codes for a person who is unknown, locked or disabled. */
    case LDAP_NO_SUCH_OBJECT:
    case LDAP_INAPPROPRIATE_AUTH:
    case LDAP_CONSTRAINT_VIOLATION:
    case LDAP_UNWILLING_TO_PERFORM: return GZ_DENIED;
    default:
        return report_ldap_failure(&l, code,
                                   "目录不接受这种登录：请核对 ldap_bind_name 和目录的策略");
    }
}

enum gz_err ldap_login_test_connection(const struct ldap_settings *s,
                                       const struct ldap_server *server, const char **cause)
{
    DEFER(ldap_connection_fini) struct ldap_connection l = {.settings = s, .cause = cause};
    DEFER(buf_fini) struct buf                         person = {0};
    TRY(open_ldap_connection(&l, server));
    const enum gz_err e =
        s->bind_name_pattern[0] != 0 ? GZ_OK : search_user_dn(&l, PROBED_NAME, &person);
    return e == GZ_DENIED ? GZ_OK : e;
}
