/* Opens a single libpq connection with this program's settings, and waits on it with deadlines. */
#pragma once
#include <libpq-fe.h>

#include "store/db/db_server.h"

/* The schema guzheng comes first, so that its functions override PostgreSQL's of the same name. */
#define PG_SEARCH_PATH "guzheng, pg_catalog, business"

/* One host from the database URL. For an empty field, libpq uses its environment and defaults. */
struct pg_host {
    char name[256], address[64], port[16];
};
struct pg_host pg_connection_host(const PGconn *c);

struct pg_connection_settings {
    struct buf      options; /* The URL's parameters except the hosts, as key='value'. */
    /* The password and libpq's application_name, each NUL-terminated. */
    struct buf      password, application;
    struct pg_host *hosts;
    size_t          hosts_n; /* The number of hosts, at least 1. */
};
/* Parses the database URL and reads the password file, without connecting. GZ_MALFORMED: the URL is
 * invalid or contains a password. GZ_DENIED: the password file is unusable. *why explains both. */
enum gz_err pg_connection_settings_init(const struct db_server        *server,
                                        struct pg_connection_settings *out, struct buf *why);
void        pg_connection_settings_fini(
    struct pg_connection_settings *login); /* Wipes the password. Use with DEFER. */
/* Appends the NUL-terminated libpq connection string for one host, without the password. */
enum gz_err pg_build_connection_string(const struct pg_connection_settings *login,
                                       const struct pg_host *host, struct buf *out);

/* Connects to one host. GZ_BUSY: connecting failed, and cause holds libpq's message. GZ_DENIED:
 * that message concerns the password, role or database. GZ_MALFORMED: the server is older than
 * PostgreSQL 15. */
enum gz_err pg_connection_open(const struct pg_connection_settings *login,
                               const struct pg_host *host, PGconn **out,
                               char cause[DB_SERVER_TEXT_SIZE]);
/* Connects to the first host that accepts writes. The search starts at *host_index, which receives
 * that host's index. Each host is tried separately, because libpq abandons a host list when one
 * host rejects the login or hangs up. If all fail, `cause` names every host, and the result is
 * GZ_BUSY unless a host denied the login (GZ_DENIED) or runs an unsupported version
 * (GZ_MALFORMED). */
enum gz_err pg_connect_to_writable_host(const struct pg_connection_settings *login,
                                        size_t *host_index, PGconn **out,
                                        char cause[DB_SERVER_TEXT_SIZE]);
void        pg_connection_close(PGconn **c); /* Destructor, for scope-exit cleanup with DEFER. */
void        pg_result_free(PGresult **r);    /* Destructor, for scope-exit cleanup with DEFER. */
/* Makes server warnings set *was_warned. This matters because a commit succeeds with only a warning
 * if its wait for the standby is cancelled. */
void        pg_connection_watch_warnings(PGconn *c, bool *was_warned);

enum pg_wait_result { PG_ANSWERED, PG_TIMED_OUT, PG_CONNECTION_LOST };
/* Reads all pending results until until_ms (clock_monotonic_ms). *result gets the error if there is
 * one, or else the last result with rows, or else the last result. After PG_TIMED_OUT it may be
 * called again. */
enum pg_wait_result pg_connection_await(PGconn *c, int64_t until_ms, PGresult **result);
/* Returns the first value of a text-format result as a number, or 0 if there is none. */
int64_t             pg_result_first_int64(const PGresult *r);
