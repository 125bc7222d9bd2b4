#include "store/db/db_settings_check.h"

#include "store/db/pg_reconnecting_link.h"

static const struct postgres_setting_check {
    bool        is_error;
    const char *problem_condition_sql, *message;
} rules[] = {
    {true, "current_setting('fsync') = 'off'",
     "PostgreSQL 的 fsync 是 off，断电会丢失已答复的记录：请改为 on"},
    {false, "current_setting('full_page_writes') = 'off'",
     "PostgreSQL 的 full_page_writes 是 off，断电会留下不完整的页：请改为 on"},
    {false, "current_setting('data_checksums') = 'off'",
     "PostgreSQL 未启用 data_checksums，无法发现索引损坏："
     "请停库后执行 pg_checksums --enable"},
    {false, "current_setting('synchronous_standby_names') = ''",
     "PostgreSQL 未配置同步备库，切换到备库会丢失已答复的记录：请设置 synchronous_standby_names "
     "(docs/ops/postgres.md)"},
    /* A database role without pg_monitor can see the standbys but not whether they are synchronous.
     * The following rule therefore counts a standby of unknown state as synchronous. */
    {false,
     "current_setting('synchronous_standby_names') <> '' AND NOT EXISTS"
     " (SELECT FROM pg_stat_replication WHERE coalesce(sync_state, '') <> 'async')",
     "synchronous_standby_names 所列的备库均未连接，写入会一直等待：请启动备库"},
    {false, "current_setting('log_error_verbosity') <> 'terse'",
     "PostgreSQL 的日志会照录被拒绝的行：请设 log_error_verbosity = terse"},
    {false,
     "current_setting('log_parameter_max_length') <> '0'"
     " AND (current_setting('log_statement') IN ('mod', 'all')"
     " OR current_setting('log_min_duration_statement') <> '-1'"
     " OR current_setting('log_min_duration_sample') <> '-1'"
     " OR current_setting('log_transaction_sample_rate') <> '0')",
     "PostgreSQL 的日志会照录语句的值：请设 log_parameter_max_length = 0"},
    {false, "current_setting('is_superuser') = 'on'",
     "该账号是 PostgreSQL 的超级用户：请改用只拥有本库的普通账号"},
    {false,
     "inet_client_addr() <> inet_server_addr() AND NOT (SELECT ssl OR encrypted"
     " FROM pg_stat_ssl JOIN pg_stat_gssapi USING (pid) WHERE pid = pg_backend_pid())",
     "到另一台机器上 PostgreSQL 的连接未加密：请启用 TLS，并在地址中写 sslmode=verify-full"},
};

enum gz_err db_validate_login_settings(const struct db_server *server, struct buf *why)
{
    DEFER(pg_connection_settings_fini) struct pg_connection_settings login = {0};
    return pg_connection_settings_init(server, &login, why);
}

static enum gz_err check_server_setting(struct pg_link                      *link,
                                        const struct postgres_setting_check *r, struct buf *lines)
{
    DEFER(buf_fini) struct buf      sql = {0};
    DEFER(pg_result_free) PGresult *answer = NULL;
    TRY(buf_addf(&sql, " SELECT WHERE %s%c", r->problem_condition_sql, 0));
    TRY(pg_link_run_sql(link, (const char *)sql.p, &answer));
    return PQntuples(answer) == 0 ? GZ_OK : buf_add_all(lines, r->message, "\n");
}

/* Detects a connection pooler in transaction mode. Such a pooler gives the most recently used
 * server session to the next client, so two connections see the same backend PID. */
static enum gz_err detect_transaction_pooler(struct pg_link *link, struct buf *errors)
{
    static const char                    sql[] = " SELECT pg_backend_pid()";
    DEFER(pg_link_close) struct pg_link *other = NULL;
    DEFER(pg_result_free) PGresult      *first = NULL, *second = NULL;
    if (pg_link_open_second_connection(link, &other) != GZ_OK ||
        pg_link_run_sql(link, sql, &first) != GZ_OK ||
        pg_link_run_sql(other, sql, &second) != GZ_OK ||
        pg_result_first_int64(first) != pg_result_first_int64(second))
        return GZ_OK;
    return buf_add_str(errors, PG_POOLER_ADVICE "\n");
}

enum gz_err db_settings_check(const struct db_server *server, struct buf *errors,
                              struct buf *warnings, struct buf *why)
{
    DEFER(pg_link_close) struct pg_link *link = NULL;
    TRY(pg_link_open(server, &link, why));
    for (const struct postgres_setting_check *r = rules; r < rules + COUNT_OF(rules); r++) {
        const enum gz_err e = check_server_setting(link, r, r->is_error ? errors : warnings);
        if (e == GZ_OK) continue;
        TRY(buf_add_str(why, "PostgreSQL 的设置读取失败：请查看其日志\n"));
        return e;
    }
    return detect_transaction_pooler(link, errors);
}
