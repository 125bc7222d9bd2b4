#include "store/db/pg_connection.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"

enum { PASSWORD_MAX = 1024, OTHERS_MODE = 077, VERSION_MIN = 150000 };
#define DEFAULT_PORT "5432"

static enum gz_err report_login_error(struct buf *why, enum gz_err e, const char *sentence)
{
    return refuse_all(why, e, sentence, "\n");
}

static void free_libpq_options(PQconninfoOption **options)
{
    PQconninfoFree(*options);
}

static enum gz_err append_connection_option(struct buf *out, const char *keyword, const char *value)
{
    if (value[0] == 0) return GZ_OK;
    TRY(buf_add_all(out, keyword, "='"));
    for (const char *c = value; *c != 0; c++) {
        if (*c == '\'' || *c == '\\') TRY(buf_add_byte(out, '\\'));
        TRY(buf_add_byte(out, (uint8_t)*c));
    }
    return buf_add_str(out, "' ");
}

static size_t count_comma_separated_items(const char *list)
{
    size_t n = list[0] != 0;
    for (const char *c = list; *c != 0; c++) n += *c == ',';
    return n;
}

/* Copies the first item of a comma-separated list into out and advances *list. The last item is
 * never consumed, so it repeats. Returns false if the item is too long. */
static bool take_comma_separated_item(const char **list, char *out, size_t size)
{
    const size_t n = strcspn(*list, ",");
    (void)snprintf(out, size, "%.*s", (int)n, *list);
    if ((*list)[n] == ',') *list += n + 1;
    return n < size;
}

/* Builds the list of hosts. As in libpq, a single port applies to all hosts, and an empty item in a
 * list of ports means 5432. */
static enum gz_err split_hosts(const char *names, const char *addresses, const char *ports,
                               struct pg_connection_settings *login)
{
    const size_t names_n = count_comma_separated_items(names),
                 addresses_n = count_comma_separated_items(addresses);
    const size_t ports_n = count_comma_separated_items(ports);
    const size_t n = names_n > 0 ? names_n : addresses_n > 0 ? addresses_n : 1;
    if ((addresses_n > 0 && addresses_n != n) || (ports_n > 1 && ports_n != n)) return GZ_MALFORMED;
    login->hosts = calloc(n, sizeof *login->hosts);
    if (login->hosts == NULL) return GZ_MEMORY;
    login->hosts_n = n;
    for (struct pg_host *h = login->hosts; h < login->hosts + n; h++) {
        if (!take_comma_separated_item(&names, h->name, sizeof h->name) ||
            !take_comma_separated_item(&addresses, h->address, sizeof h->address) ||
            !take_comma_separated_item(&ports, h->port, sizeof h->port))
            return GZ_MALFORMED;
        if (ports_n > 1 && h->port[0] == 0) strcpy(h->port, DEFAULT_PORT);
    }
    return GZ_OK;
}

/* Parses the database URL. Error messages never quote the URL or libpq's message about it, because
 * it may contain a password. */
static enum gz_err parse_database_url(const char *url, struct pg_connection_settings *login,
                                      struct buf *why)
{
    DEFER(free_libpq_options) PQconninfoOption *options = PQconninfoParse(url, NULL);
    const char                                 *names = "", *addresses = "", *ports = "";
    bool                                        has_database = false;
    for (const PQconninfoOption *o = options; o != NULL && o->keyword != NULL; o++) {
        if (o->val == NULL) continue;
        if (strstr(o->keyword, "password") != NULL)
            return report_login_error(
                why, GZ_MALFORMED,
                "database_url 中不能写口令：请写入 database_password_file 所指的文件");
        has_database |= strcmp(o->keyword, "dbname") == 0;
        if (strcmp(o->keyword, "host") == 0) names = o->val;
        else if (strcmp(o->keyword, "hostaddr") == 0) addresses = o->val;
        else if (strcmp(o->keyword, "port") == 0) ports = o->val;
        else TRY(append_connection_option(&login->options, o->keyword, o->val));
    }
    const enum gz_err e = has_database ? split_hosts(names, addresses, ports, login) : GZ_MALFORMED;
    if (e != GZ_MALFORMED) return e;
    return report_login_error(why, e,
                              "database_url 须形如 postgresql://账号@主机1,主机2:端口/库名");
}

/* Reads the password file. An unreadable path is not quoted in the error, because the user may have
 * entered the password itself there. */
static enum gz_err read_password(const char *path, struct buf *out, struct buf *why)
{
    const struct bytes               mark = BYTES_LIT("\xef\xbb\xbf");
    DEFER(wiped_buf_fini) struct buf file = {0};
    struct stat                      s;
    if (stat(path, &s) != 0 || file_read(path, PASSWORD_MAX, &file) != GZ_OK)
        return report_login_error(
            why, GZ_DENIED,
            "database_password_file 无法读取：此处应填写文件路径，文件中仅含一行口令");
    if ((s.st_mode & OTHERS_MODE) != 0)
        return refusef(why, GZ_DENIED,
                       "database_password_file 可被其他用户读取：请执行 chmod 600 %s\n", path);
    struct bytes line = buf_bytes(&file);
    if (bytes_starts(line, mark)) line = bytes_slice(line, mark.n, line.n);
    while (line.n > 0 && (line.p[line.n - 1] == '\n' || line.p[line.n - 1] == '\r')) line.n--;
    if (line.n == 0 || bytes_find(line, '\n') < line.n || bytes_find(line, 0) < line.n)
        return report_login_error(why, GZ_DENIED,
                                  "database_password_file 中须只有一行口令，存为 UTF-8");
    /* Growing the buffer later would leave a copy of the password in freed memory. */
    TRY(buf_reserve(out, line.n + 1));
    return buf_add(out, line);
}

enum gz_err pg_connection_settings_init(const struct db_server        *server,
                                        struct pg_connection_settings *out, struct buf *why)
{
    DEFER(pg_connection_settings_fini) struct pg_connection_settings login = {0};
    TRY(parse_database_url(server->url, &login, why));
    TRY(buf_addf(&login.application, "guzheng%s%s%c", server->home[0] == 0 ? "" : " of ",
                 server->home, 0));
    if (server->password_file[0] != 0)
        TRY(read_password(server->password_file, &login.password, why));
    TRY(buf_add_byte(&login.password, 0));
    *out = login;
    login = (struct pg_connection_settings){0};
    return GZ_OK;
}

void pg_connection_settings_fini(struct pg_connection_settings *login)
{
    free(login->hosts);
    login->hosts = NULL;
    buf_fini(&login->options);
    buf_fini(&login->application);
    wiped_buf_fini(&login->password);
}

enum gz_err pg_build_connection_string(const struct pg_connection_settings *login,
                                       const struct pg_host *host, struct buf *out)
{
    TRY(buf_add(out, buf_bytes(&login->options)));
    TRY(append_connection_option(out, "host", host->name));
    TRY(append_connection_option(out, "hostaddr", host->address));
    TRY(append_connection_option(out, "port", host->port));
    return buf_add_byte(out, 0);
}

void pg_result_free(PGresult **r)
{
    PQclear(*r);
    *r = NULL;
}

int64_t pg_result_first_int64(const PGresult *r)
{
    return PQntuples(r) == 0 ? 0 : strtoll(PQgetvalue(r, 0, 0), NULL, 10);
}

static int rank_pg_result_by_importance(const PGresult *r)
{
    if (r == NULL || PQresultStatus(r) == PGRES_COMMAND_OK) return 0;
    return PQresultStatus(r) == PGRES_TUPLES_OK ? 1 : 2;
}

static enum pg_wait_result await_result(PGconn *c, int64_t until_ms)
{
    for (;;) {
        const int unsent = PQflush(c);
        if (unsent < 0) return PG_CONNECTION_LOST;
        if (!PQisBusy(c)) return PG_ANSWERED;
        const int64_t left_ms = until_ms - clock_monotonic_ms();
        struct pollfd socket = {.fd = PQsocket(c), .events = unsent ? POLLIN | POLLOUT : POLLIN};
        if (poll(&socket, 1, left_ms < 0 ? 0 : (int)left_ms) == 0) return PG_TIMED_OUT;
        if (!PQconsumeInput(c)) return PG_CONNECTION_LOST;
    }
}

enum pg_wait_result pg_connection_await(PGconn *c, int64_t until_ms, PGresult **result)
{
    for (;;) {
        const enum pg_wait_result w = await_result(c, until_ms);
        if (w != PG_ANSWERED) return w;
        PGresult *r = PQgetResult(c);
        if (r == NULL) return PQstatus(c) == CONNECTION_OK ? PG_ANSWERED : PG_CONNECTION_LOST;
        const bool is_better =
            rank_pg_result_by_importance(r) >= rank_pg_result_by_importance(*result);
        PQclear(is_better ? *result : r);
        if (is_better) *result = r;
    }
}

static const char settings[] =
    /* PostgreSQL 17 added the setting transaction_timeout. It is disabled first, because it would
     * also limit the statements that follow here. */
    "SELECT set_config('transaction_timeout', '0', false)"
    " WHERE current_setting('transaction_timeout', true) IS NOT NULL;"
    "SET search_path = " PG_SEARCH_PATH ";"
    "SET standard_conforming_strings = on; SET client_min_messages = warning;"
    "SET log_parameter_max_length_on_error = 0;"
    /* Whatever the server's defaults, commits must be durable, and a transaction must see
     * everything that was committed before it got the write lock. */
    "SELECT set_config('synchronous_commit', 'on', false)"
    " WHERE current_setting('synchronous_commit') <> 'remote_apply';"
    "SET default_transaction_isolation = 'read committed'; SET lock_timeout = '10s';"
    "SET statement_timeout = 0; SET idle_session_timeout = 0;"
    /* Behind a pooler, nothing else ends the open transaction of a process that has died. */
    "SET idle_in_transaction_session_timeout = '60s';"
    /* The program's queries were written for SQLite, which joins by nested loops over indexes.
     * These settings make PostgreSQL do the same. Otherwise a plan cached while a table was small
     * might scan the whole table after it has grown. */
    "SET plan_cache_mode = force_generic_plan; SET jit = off; SET enable_seqscan = off;"
    "SET enable_hashjoin = off; SET enable_mergejoin = off; SET enable_material = off;"
    "SET random_page_cost = 1.1; SET max_parallel_workers_per_gather = 0;"
    /* TCP keepalives make the server notice when this machine dies, and release the write lock. */
    "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3;"
    "SET tcp_user_timeout = 11000; SET client_connection_check_interval = 5000";
static_assert(DB_BUSY_MS == 10000, "lock_timeout");

/* Connects to one host. Parameters in the database URL override the default timeouts, with which an
 * unresponsive host is abandoned after about 8 seconds. */
static PGconn *connect_host(const struct pg_connection_settings *login, const struct pg_host *host)
{
    DEFER(buf_fini) struct buf address = {0};
    if (pg_build_connection_string(login, host, &address) != GZ_OK) return NULL;
    const char *const pairs[][2] = {{"connect_timeout", "3"},
                                    {"keepalives_idle", "4"},
                                    {"keepalives_interval", "1"},
                                    {"keepalives_count", "4"},
                                    {"tcp_user_timeout", "8000"},
                                    {"dbname", (const char *)address.p},
                                    {"password", (const char *)login->password.p},
                                    {"application_name", (const char *)login->application.p},
                                    {"client_encoding", "UTF8"},
                                    {"target_session_attrs", "read-write"}};
    const char       *keys[COUNT_OF(pairs) + 1] = {0}, *values[COUNT_OF(pairs) + 1] = {0};
    for (size_t i = 0; i < COUNT_OF(pairs); i++) {
        keys[i] = pairs[i][0];
        values[i] = pairs[i][1];
    }
    return PQconnectdbParams(keys, values, 1);
}

/* Recognises the error from PostgreSQL forks such as openGauss, which request an authentication
 * method that libpq does not support. */
static bool is_unsupported_auth_error(const char *message)
{
    return strstr(message, "SASL authentication mechanisms are supported") != NULL ||
           (strstr(message, "authentication method ") != NULL &&
            strstr(message, " not supported") != NULL);
}

/* Copies libpq's connection error into cause and classifies it by its English text, because libpq
 * gives no error code. A server with Chinese messages therefore always gives GZ_BUSY. */
static enum gz_err classify_connect_error(const PGconn *c, char cause[DB_SERVER_TEXT_SIZE])
{
    static const char *const denials[] = {"authentication failed", "no password supplied",
                                          "pg_hba.conf", "does not exist", "permission denied"};
    const char              *message = PQerrorMessage(c)[0] == 0 ? "no answer" : PQerrorMessage(c);
    size_t                   n = 0;
    bool                     is_hint = false; /* Hint lines begin with a tab, and are skipped. */
    for (const char *p = message; *p != 0 && n + 1 < DB_SERVER_TEXT_SIZE; p++) {
        is_hint = *p == '\t' || (is_hint && p[-1] != '\n');
        if (!is_hint) cause[n++] = (char)(*p == '\n' ? ' ' : *p);
    }
    n = text_utf8_front((struct bytes){(const uint8_t *)cause, n});
    cause[n > 0 && cause[n - 1] == ' ' ? n - 1 : n] = 0;
    if (is_unsupported_auth_error(message)) return GZ_MALFORMED;
    for (size_t i = 0; i < COUNT_OF(denials); i++)
        if (strstr(message, denials[i]) != NULL) return GZ_DENIED;
    return GZ_BUSY;
}

static void on_server_warning(void *was_warned, const PGresult *)
{
    if (was_warned != NULL) *(bool *)was_warned = true;
}

void pg_connection_watch_warnings(PGconn *c, bool *was_warned)
{
    (void)PQsetNoticeReceiver(c, on_server_warning, was_warned);
}

enum gz_err pg_connection_open(const struct pg_connection_settings *login,
                               const struct pg_host *host, PGconn **out,
                               char cause[DB_SERVER_TEXT_SIZE])
{
    DEFER(pg_connection_close) PGconn *c = connect_host(login, host);
    DEFER(pg_result_free) PGresult    *r = NULL;
    if (c == NULL) return GZ_MEMORY;
    pg_connection_watch_warnings(c, NULL);
    if (PQstatus(c) != CONNECTION_OK) return classify_connect_error(c, cause);
    if (PQserverVersion(c) < VERSION_MIN) {
        (void)snprintf(cause, DB_SERVER_TEXT_SIZE, "server version %d", PQserverVersion(c));
        return GZ_MALFORMED;
    }
    if (PQsetnonblocking(c, 1) != 0 || !PQsendQuery(c, settings) ||
        pg_connection_await(c, clock_monotonic_ms() + DB_BUSY_MS, &r) != PG_ANSWERED ||
        PQresultStatus(r) != PGRES_TUPLES_OK)
        return classify_connect_error(c, cause);
    *out = c;
    c = NULL;
    return GZ_OK;
}

/* Appends "host:port cause" to `out`, truncated so that the remaining hosts get an equal share of
 * the space. */
static void append_host_error(const struct pg_host *host, const char *message, size_t hosts_left,
                              char out[DB_SERVER_TEXT_SIZE])
{
    static const char lead[] = " failed: "; /* In libpq's message, the cause follows this text. */
    const char       *failed = strstr(message, lead);
    const size_t      n = strlen(out), room = (DB_SERVER_TEXT_SIZE - n) / hosts_left;
    (void)snprintf(out + n, room, "%s%s%s%s %s", n > 0 ? "; " : "",
                   host->name[0] != 0 ? host->name : host->address, host->port[0] != 0 ? ":" : "",
                   host->port, failed == NULL ? message : failed + strlen(lead));
    out[text_utf8_front(bytes_str(out))] = 0;
}

enum gz_err pg_connect_to_writable_host(const struct pg_connection_settings *login,
                                        size_t *host_index, PGconn **out,
                                        char cause[DB_SERVER_TEXT_SIZE])
{
    if (login->hosts_n == 1) return pg_connection_open(login, login->hosts, out, cause);
    enum gz_err worst = GZ_BUSY;
    cause[0] = 0;
    for (size_t tried = 0; tried < login->hosts_n; tried++) {
        const size_t      i = (*host_index + tried) % login->hosts_n;
        char              host_error[DB_SERVER_TEXT_SIZE] = "";
        const enum gz_err e = pg_connection_open(login, &login->hosts[i], out, host_error);
        if (e == GZ_OK) {
            *host_index = i;
            cause[0] = 0;
            return GZ_OK;
        }
        if (worst == GZ_BUSY) worst = e;
        append_host_error(&login->hosts[i], host_error, login->hosts_n - tried, cause);
    }
    return worst;
}

void pg_connection_close(PGconn **c)
{
    PQfinish(*c);
    *c = NULL;
}

struct pg_host pg_connection_host(const PGconn *c)
{
    struct pg_host h;
    (void)snprintf(h.name, sizeof h.name, "%s", PQhost(c));
    (void)snprintf(h.address, sizeof h.address, "%s", PQhostaddr(c));
    (void)snprintf(h.port, sizeof h.port, "%s", PQport(c)[0] == 0 ? DEFAULT_PORT : PQport(c));
    return h;
}
