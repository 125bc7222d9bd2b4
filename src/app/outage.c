#include "app/outage.h"

#include "host/host.h"
#include "host/sdf_signer.h"
#include "store/evidence/record.h"

/* Failures within this time after a database outage are still blamed on the outage, because blocked
 * writes may time out late. */
enum { AFTERMATH_MS = 3000 };

static _Atomic int64_t aftermath_until_ms;
static struct db_pool *followed_pool;
/* This database session is used only to ask for the server's health. It runs no SQL, so all threads
 * may share it. */
static struct db      *followed;

static const struct {
    const char *name, *sentence;
} states[] = {
    [DB_SERVER_HEALTHY] = {"well", NULL},
    [DB_SERVER_UNREACHABLE] =
        {"away", "数据库暂时无法连接，正在自动重连。已完成的操作不受影响，请稍后重试。"},
    [DB_SERVER_COMMIT_STALLED] = {"waits",
                                  "数据库正在等待备库确认，暂时无法保存新内容。请稍后重试。"},
    [DB_SERVER_LOST_COMMITS] = {"set_back",
                                "数据库缺少已确认的内容，已停止保存新内容。请运维人员处理。"},
    [DB_SERVER_LOCKED] = {"locked", "数据库被其他会话锁定，暂时无法保存新内容。请稍后重试。"},
};

enum gz_err outage_start_tracking(struct db_pool *pool)
{
    assert(followed == NULL);
    TRY(db_session_open(pool, &followed));
    followed_pool = pool;
    if (!db_is_on_server(followed)) outage_stop_tracking();
    return GZ_OK;
}

void outage_stop_tracking(void)
{
    db_close(&followed);
    followed_pool = NULL;
}

bool outage_is_followed(void)
{
    return followed != NULL;
}

struct db_server_health outage_database_health(void)
{
    if (followed == NULL) return (struct db_server_health){0};
    const struct db_server_health h = db_server_health(followed);
    if (h.state != DB_SERVER_HEALTHY) aftermath_until_ms = clock_monotonic_ms() + AFTERMATH_MS;
    return h;
}

bool outage_is_on(void)
{
    return outage_database_health().state != DB_SERVER_HEALTHY;
}

bool outage_stops_reading(void)
{
    return outage_database_health().state == DB_SERVER_UNREACHABLE;
}

const char *outage_sentence(void)
{
    const char *sentence = states[outage_database_health().state].sentence;
    return sentence != NULL ? sentence : sdf_signer_trouble();
}

const char *outage_database_state_name(enum db_server_state state)
{
    return states[state].name;
}

bool outage_has_cause_text(enum db_server_state state)
{
    return state == DB_SERVER_UNREACHABLE || state == DB_SERVER_LOCKED;
}

/* If the text of the outage's cause is not valid UTF-8, "cause" is null. */
json_t *outage_encode(void)
{
    const struct db_server_health h = outage_database_health();
    return json_pack("{s:s, s:I, s:s, s:o?}", "state", states[h.state].name, "for_ms",
                     (json_int_t)h.unhealthy_for_ms, "primary", h.primary, "cause",
                     outage_has_cause_text(h.state) ? json_string(h.cause) : NULL);
}

void outage_probe_database(void)
{
    DEFER(db_close) struct db *db = NULL;
    int64_t                    id = 0;
    if (followed == NULL || db_session_open(followed_pool, &db) != GZ_OK) return;
    db_server_look_for_lock_holder(db);
    /* The lock may cover the table, and then this read would only delay the next look. */
    if (db_server_health(db).state != DB_SERVER_LOCKED) (void)!record_last_id(db, &id);
}

/* Probes the database server first, because a caller that lost its connection may be the first to
 * notice the outage. */
bool outage_explains(enum gz_err e)
{
    if (e != GZ_BUSY && e != GZ_IO) return false;
    if (!outage_is_on()) outage_probe_database();
    return outage_is_on() || clock_monotonic_ms() < aftermath_until_ms;
}
