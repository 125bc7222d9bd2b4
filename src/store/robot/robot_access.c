#include "store/robot/robot_access.h"

#include <string.h>

#include "store/db/sql_query_helpers.h"

enum { VISITS_KEPT_MS = 24 * 3600 * 1000 };

enum gz_err robot_key_get(struct db *db, uint8_t wrapped[ROBOT_WRAPPED_MAX], size_t *n)
{
    DB_FIRST_ROW(q, db, "SELECT wrapped_key FROM robot_key");
    const struct bytes key = column_bytes(&q, 0);
    if (key.n > ROBOT_WRAPPED_MAX) return GZ_CORRUPT;
    memcpy(wrapped, key.p, key.n);
    *n = key.n;
    return GZ_OK;
}

enum gz_err robot_key_put(struct db *db, struct bytes wrapped)
{
    return DB_RUN(db, "INSERT OR REPLACE INTO robot_key (id, wrapped_key) VALUES (1, ?)",
                  BLOB(wrapped));
}

/* --- the accounts with which robots log in to other systems ----------------------------------- */

#define ACCOUNT_COLUMNS "id, system, name, robot, until_ms, sealed, refused_ms"

void robot_account_fini(struct robot_account *a)
{
    buf_fini(&a->encrypted_credentials);
}

static enum gz_err read_account(const struct statement *q, struct robot_account *out)
{
    struct robot_account a = {.id = column_i64(q, 0),
                              .reserved_until_ms = column_i64(q, 4),
                              .login_refused_ms = column_i64(q, 6)};
    TRY(column_text(q, 1, a.system, sizeof a.system));
    TRY(column_text(q, 2, a.name, sizeof a.name));
    TRY(column_text(q, 3, a.reserved_by_robot, sizeof a.reserved_by_robot));
    TRY(buf_add(&a.encrypted_credentials, column_bytes(q, 5)));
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
    return DB_RUN(db, sql, a->system, a->name, BLOB(buf_bytes(&a->encrypted_credentials)));
}

enum gz_err robot_account_remove(struct db *db, struct bytes system, struct bytes name)
{
    return DB_CHANGE_ONE(db, "DELETE FROM robot_account WHERE system = ? AND name = ?", system,
                         name);
}

static enum gz_err find_available_account(struct db                                      *db,
                                          const struct robot_account_reservation_request *query,
                                          int64_t now_ms, struct robot_account *out)
{
    static const char sql[] =
        "SELECT " ACCOUNT_COLUMNS " FROM robot_account WHERE system = ? AND refused_ms = 0 AND"
        " (? = '' OR name = ?) AND (robot IN ('', ?) OR until_ms < ?)"
        " ORDER BY robot = ? DESC, until_ms LIMIT 1";
    DB_FIRST_ROW(q, db, sql, query->system, query->name, query->name, query->robot, now_ms,
                 query->robot);
    return read_account(&q, out);
}

enum gz_err robot_account_reserve_available(struct db                                      *db,
                                            const struct robot_account_reservation_request *query,
                                            int64_t now_ms, struct robot_account *out)
{
    TRY(find_available_account(db, query, now_ms, out));
    return DB_RUN(db, "UPDATE robot_account SET robot = ?, until_ms = ? WHERE id = ?", query->robot,
                  query->reserve_until_ms, out->id);
}

static enum gz_err set_robot_account_time_with_sql(struct db *db, const char *sql,
                                                   struct bytes system, struct bytes name,
                                                   int64_t ms)
{
    return DB_RUN(db, sql, ms, system, name);
}

enum gz_err robot_account_extend_reservation(struct db *db, struct bytes system, struct bytes name,
                                             int64_t until_ms)
{
    static const char sql[] = "UPDATE robot_account SET until_ms = ? WHERE system = ? AND name = ?";
    return set_robot_account_time_with_sql(db, sql, system, name, until_ms);
}

enum gz_err robot_account_mark_login_refused(struct db *db, struct bytes system, struct bytes name,
                                             int64_t refused_ms)
{
    static const char sql[] =
        "UPDATE robot_account SET refused_ms = ? WHERE system = ? AND name = ?";
    return set_robot_account_time_with_sql(db, sql, system, name, refused_ms);
}

enum gz_err robot_account_count(struct db *db, struct bytes system, struct bytes name,
                                uint64_t *total, uint64_t *usable)
{
    static const char sql[] =
        "SELECT count(*), count(*) FILTER (WHERE refused_ms = 0) FROM robot_account"
        " WHERE system = ?1 AND (?2 = '' OR name = ?2)";
    DB_FIRST_ROW(q, db, sql, system, name);
    *total = column_u64(&q, 0);
    *usable = column_u64(&q, 1);
    return GZ_OK;
}

enum gz_err robot_account_release_reservations(struct db *db, struct bytes robot,
                                               struct bytes except_system)
{
    static const char sql[] = "UPDATE robot_account SET robot = '', until_ms = 0 WHERE robot = ?"
                              " AND system <> ?";
    return DB_RUN(db, sql, robot, except_system);
}

enum gz_err robot_account_list(struct db *db, robot_account_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT " ACCOUNT_COLUMNS " FROM robot_account ORDER BY system, name");
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(robot_account_fini) struct robot_account a = {0};
        TRY(read_account(&q, &a));
        TRY(visit(ctx, &a));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- courts' permissions for robots to use their websites ------------------------------------- */

enum gz_err robot_website_permission_put(struct db *db, const struct robot_website_permission *p)
{
    static const char sql[] = "INSERT OR REPLACE INTO robot_permission (system, document, opens,"
                              " closes, per_hour, by_whom, at_ms, every_day)"
                              " VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, p->system, p->permit_reference, p->from_minute, p->until_minute,
                  p->visits_per_hour, p->entered_by, p->at_ms, p->is_every_day);
}

enum gz_err robot_website_permission_remove(struct db *db, struct bytes system)
{
    return DB_CHANGE_ONE(db, "DELETE FROM robot_permission WHERE system = ?", system);
}

enum gz_err robot_website_permission_get(struct db *db, struct bytes system,
                                         struct robot_website_permission *out)
{
    static const char sql[] = "SELECT system, document, opens, closes, per_hour, by_whom, at_ms,"
                              " every_day FROM robot_permission WHERE system = ?";
    DB_FIRST_ROW(q, db, sql, system);
    *out = (struct robot_website_permission){.from_minute = (int)column_i64(&q, 2),
                                             .until_minute = (int)column_i64(&q, 3),
                                             .visits_per_hour = column_u64(&q, 4),
                                             .at_ms = column_i64(&q, 6),
                                             .is_every_day = column_i64(&q, 7) != 0};
    TRY(column_text(&q, 0, out->system, sizeof out->system));
    TRY(column_text(&q, 1, out->permit_reference, sizeof out->permit_reference));
    return column_text(&q, 5, out->entered_by, sizeof out->entered_by);
}

enum gz_err record_robot_visit_to_website(struct db *db, struct bytes system, int64_t now_ms)
{
    TRY(DB_RUN(db, "INSERT INTO robot_visit (system, at_ms) VALUES (?, ?)", system, now_ms));
    return DB_RUN(db, "DELETE FROM robot_visit WHERE system = ? AND at_ms < ?", system,
                  now_ms - VISITS_KEPT_MS);
}

enum gz_err count_robot_visits_to_website(struct db *db, struct bytes system, int64_t since_ms,
                                          uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT count(*) FROM robot_visit WHERE system = ? AND at_ms >= ?",
                    system, since_ms);
}

/* --- recording and listing the robots' heartbeats --------------------------------------------- */

enum gz_err robot_heartbeat_put(struct db *db, const struct robot_heartbeat *r)
{
    static const char sql[] = "INSERT INTO robot (name, seen_ms, browser) VALUES (?, ?, ?)"
                              " ON CONFLICT (name) DO UPDATE SET seen_ms = excluded.seen_ms,"
                              " browser = coalesce(nullif(excluded.browser, ''), robot.browser)"
                              " WHERE excluded.seen_ms >= robot.seen_ms + 10000"
                              " OR excluded.browser NOT IN ('', robot.browser)";
    return DB_RUN(db, sql, r->name, r->seen_ms, r->browser);
}

enum gz_err robot_heartbeat_list(struct db *db, int64_t since_ms, robot_last_contact_visitor visit,
                                 void *ctx)
{
    static const char sql[] = "SELECT name, seen_ms, browser FROM robot WHERE seen_ms >= ?"
                              " ORDER BY name";
    enum gz_err       e;
    DB_QUERY(q, db, sql, since_ms);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct robot_heartbeat r = {.name = column_bytes(&q, 0),
                                          .seen_ms = column_i64(&q, 1),
                                          .browser = column_bytes(&q, 2)};
        TRY(visit(ctx, &r));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
