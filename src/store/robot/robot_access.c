#include "store/robot/robot_access.h"

#include <string.h>

#include "store/db/statement.h"

enum { VISITS_KEPT_MS = 24 * 3600 * 1000 };

enum gz_err robot_key_get(struct db *db, uint8_t wrapped[ROBOT_WRAPPED_MAX], size_t *n)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT wrapped_key FROM robot_key", &q));
    TRY(statement_row(&q));
    const struct bytes key = column_bytes(&q, 0);
    if (key.n > ROBOT_WRAPPED_MAX) return GZ_CORRUPT;
    memcpy(wrapped, key.p, key.n);
    *n = key.n;
    return GZ_OK;
}

enum gz_err robot_key_put(struct db *db, struct bytes wrapped)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "INSERT OR REPLACE INTO robot_key (id, wrapped_key) VALUES (1, ?)",
                        &q));
    bind_blob(&q, wrapped);
    return statement_run(&q, NULL);
}

/* --- accounts --------------------------------------------------------------------------------- */

#define ACCOUNT_COLUMNS "id, system, name, robot, until_ms, sealed, refused_ms"

void robot_account_fini(struct robot_account *a)
{
    buf_fini(&a->sealed);
}

static enum gz_err read_account(const struct statement *q, struct robot_account *out)
{
    struct robot_account a = {
        .id = column_i64(q, 0), .until_ms = column_i64(q, 4), .refused_ms = column_i64(q, 6)};
    TRY(column_text(q, 1, a.system, sizeof a.system));
    TRY(column_text(q, 2, a.name, sizeof a.name));
    TRY(column_text(q, 3, a.robot, sizeof a.robot));
    TRY(buf_add(&a.sealed, column_bytes(q, 5)));
    robot_account_fini(out);
    *out = a;
    return GZ_OK;
}

enum gz_err robot_account_put(struct db *db, const struct robot_account *a)
{
    static const char sql[] =
        "INSERT INTO robot_account (system, name, sealed, robot, until_ms, refused_ms)"
        " VALUES (?, ?, ?, '', 0, 0) ON CONFLICT (system, name) DO UPDATE SET"
        " sealed = excluded.sealed, robot = '', until_ms = 0, refused_ms = 0";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(a->system));
    bind_text(&q, bytes_str(a->name));
    bind_blob(&q, buf_bytes(&a->sealed));
    return statement_run(&q, NULL);
}

enum gz_err robot_account_remove(struct db *db, struct bytes system, struct bytes name)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, "DELETE FROM robot_account WHERE system = ? AND name = ?", &q));
    bind_text(&q, system);
    bind_text(&q, name);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

static enum gz_err find_free(struct db *db, const struct robot_account_wish *wish, int64_t now_ms,
                             struct robot_account *out)
{
    static const char sql[] =
        "SELECT " ACCOUNT_COLUMNS " FROM robot_account WHERE system = ? AND refused_ms = 0 AND"
        " (? = '' OR name = ?) AND (robot IN ('', ?) OR until_ms < ?)"
        " ORDER BY robot = ? DESC, until_ms LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, wish->system);
    bind_text(&q, wish->name);
    bind_text(&q, wish->name);
    bind_text(&q, wish->robot);
    bind_i64(&q, now_ms);
    bind_text(&q, wish->robot);
    TRY(statement_row(&q));
    return read_account(&q, out);
}

enum gz_err robot_account_take(struct db *db, const struct robot_account_wish *wish, int64_t now_ms,
                               struct robot_account *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(find_free(db, wish, now_ms, out));
    TRY(statement_write(db, "UPDATE robot_account SET robot = ?, until_ms = ? WHERE id = ?", &q));
    bind_text(&q, wish->robot);
    bind_i64(&q, wish->until_ms);
    bind_i64(&q, out->id);
    return statement_run(&q, NULL);
}

static enum gz_err set_account_time(struct db *db, const char *sql, struct bytes system,
                                    struct bytes name, int64_t ms)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, ms);
    bind_text(&q, system);
    bind_text(&q, name);
    return statement_run(&q, NULL);
}

enum gz_err robot_account_hold(struct db *db, struct bytes system, struct bytes name,
                               int64_t until_ms)
{
    static const char sql[] = "UPDATE robot_account SET until_ms = ? WHERE system = ? AND name = ?";
    return set_account_time(db, sql, system, name, until_ms);
}

enum gz_err robot_account_refuse(struct db *db, struct bytes system, struct bytes name,
                                 int64_t refused_ms)
{
    static const char sql[] =
        "UPDATE robot_account SET refused_ms = ? WHERE system = ? AND name = ?";
    return set_account_time(db, sql, system, name, refused_ms);
}

enum gz_err robot_account_count(struct db *db, struct bytes system, struct bytes name,
                                uint64_t *all, uint64_t *work)
{
    static const char sql[] =
        "SELECT count(*), count(*) FILTER (WHERE refused_ms = 0) FROM robot_account"
        " WHERE system = ?1 AND (?2 = '' OR name = ?2)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, system);
    bind_text(&q, name);
    TRY(statement_row(&q));
    *all = column_u64(&q, 0);
    *work = column_u64(&q, 1);
    return GZ_OK;
}

enum gz_err robot_account_leave(struct db *db, struct bytes robot, struct bytes but_system)
{
    static const char sql[] = "UPDATE robot_account SET robot = '', until_ms = 0 WHERE robot = ?"
                              " AND system <> ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, robot);
    bind_text(&q, but_system);
    return statement_run(&q, NULL);
}

enum gz_err robot_account_list(struct db *db, robot_account_visitor visit, void *ctx)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, "SELECT " ACCOUNT_COLUMNS " FROM robot_account ORDER BY system, name",
                       &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(robot_account_fini) struct robot_account a = {0};
        TRY(read_account(&q, &a));
        TRY(visit(ctx, &a));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- permissions ------------------------------------------------------------------------------ */

enum gz_err robot_permission_put(struct db *db, const struct robot_permission *p)
{
    static const char sql[] = "INSERT OR REPLACE INTO robot_permission (system, document, opens,"
                              " closes, per_hour, by_whom, at_ms, every_day)"
                              " VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, bytes_str(p->system));
    bind_text(&q, bytes_str(p->document));
    bind_i64(&q, p->opens);
    bind_i64(&q, p->closes);
    bind_u64(&q, p->per_hour);
    bind_text(&q, bytes_str(p->by));
    bind_i64(&q, p->at_ms);
    bind_i64(&q, p->is_every_day);
    return statement_run(&q, NULL);
}

enum gz_err robot_permission_remove(struct db *db, struct bytes system)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, "DELETE FROM robot_permission WHERE system = ?", &q));
    bind_text(&q, system);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum gz_err robot_permission_get(struct db *db, struct bytes system, struct robot_permission *out)
{
    static const char sql[] = "SELECT system, document, opens, closes, per_hour, by_whom, at_ms,"
                              " every_day FROM robot_permission WHERE system = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, system);
    TRY(statement_row(&q));
    *out = (struct robot_permission){.opens = (int)column_i64(&q, 2),
                                     .closes = (int)column_i64(&q, 3),
                                     .per_hour = column_u64(&q, 4),
                                     .at_ms = column_i64(&q, 6),
                                     .is_every_day = column_i64(&q, 7) != 0};
    TRY(column_text(&q, 0, out->system, sizeof out->system));
    TRY(column_text(&q, 1, out->document, sizeof out->document));
    return column_text(&q, 5, out->by, sizeof out->by);
}

enum gz_err robot_visit_add(struct db *db, struct bytes system, int64_t now_ms)
{
    DEFER(statement_end) struct statement add = {0}, forget = {0};
    TRY(statement_write(db, "INSERT INTO robot_visit (system, at_ms) VALUES (?, ?)", &add));
    bind_text(&add, system);
    bind_i64(&add, now_ms);
    TRY(statement_run(&add, NULL));
    TRY(statement_write(db, "DELETE FROM robot_visit WHERE system = ? AND at_ms < ?", &forget));
    bind_text(&forget, system);
    bind_i64(&forget, now_ms - VISITS_KEPT_MS);
    return statement_run(&forget, NULL);
}

enum gz_err robot_visit_count(struct db *db, struct bytes system, int64_t since_ms, uint64_t *out)
{
    static const char sql[] = "SELECT count(*) FROM robot_visit WHERE system = ? AND at_ms >= ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_text(&q, system);
    bind_i64(&q, since_ms);
    TRY(statement_row(&q));
    *out = column_u64(&q, 0);
    return GZ_OK;
}

/* --- robots ----------------------------------------------------------------------------------- */

enum gz_err robot_seen_put(struct db *db, const struct robot_seen *r)
{
    static const char sql[] = "INSERT INTO robot (name, seen_ms, browser) VALUES (?, ?, ?)"
                              " ON CONFLICT (name) DO UPDATE SET seen_ms = excluded.seen_ms,"
                              " browser = coalesce(nullif(excluded.browser, ''), robot.browser)"
                              " WHERE excluded.seen_ms >= robot.seen_ms + 10000"
                              " OR excluded.browser NOT IN ('', robot.browser)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_text(&q, r->name);
    bind_i64(&q, r->seen_ms);
    bind_text(&q, r->browser);
    return statement_run(&q, NULL);
}

enum gz_err robot_seen_list(struct db *db, int64_t since_ms, robot_seen_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT name, seen_ms, browser FROM robot WHERE seen_ms >= ?"
                              " ORDER BY name";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, since_ms);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct robot_seen r = {.name = column_bytes(&q, 0),
                                     .seen_ms = column_i64(&q, 1),
                                     .browser = column_bytes(&q, 2)};
        TRY(visit(ctx, &r));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
