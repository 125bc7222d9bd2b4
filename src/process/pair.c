#include "process/pair.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/operation/backup_journal_state.h"
#include "base/refusal.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "host/sdf_signer.h"
#include "host/version.h"
#include "host/worker.h"
#include "process/alarm_watch.h"
#include "process/device_keys.h"
#include "process/pair_heartbeat.h"
#include "process/pair_protections.h"
#include "process/pair_monitor.h"
#include "process/process.h"
#include "process/process_store.h"
#include "store/db/pg_lease.h"

enum {
    POLL_S = 1,
    /* A newly started process waits this long before taking a free lease, so that a standby that is
     * already waiting gets it first. */
    YIELD_MS = 3000,
    RENEWALS_PER_LEASE = 5,
    /* A missing or differently configured standby raises an alarm only after this many lease
     * durations, so that restarting it raises none. */
    ALARM_AFTER_LEASES = 4,
    FILE_MODE = 0600,
    JOURNAL_STATE_MAX = 64 * 1024,
};

struct pair {
    struct pair_node     self;
    struct pg_lease     *lease;
    struct pair_monitor *watch;
    struct config       *config; /* The process's configuration, which the caller owns. */
    struct pair_demands  demands;
    int64_t              lease_ms;
    char                 heartbeat_path[PATH_MAX];
    struct master_key_mount_heartbeat identity;
    bool                              was_stopped;
    /* The lease's epoch, which grows with each takeover; 0 while this process is the standby. */
    int64_t                           epoch;
    struct worker                    *renewing;
    int64_t                           away_since_ms, differs_since_ms;
};

/* --- Renewing the pair's lease on the active machine ---------------------------------------- */

static void update_standby_alarms(struct pair *p, const struct lease_state *s)
{
    const int64_t grace_ms = ALARM_AFTER_LEASES * p->lease_ms;
    const bool    differs =
        p->demands.is_tightened ||
        (s->standby.is_alive && strcmp(s->standby.settings_digest, s->active.settings_digest) != 0);
    alarm_set_if(ALARM_STANDBY_AWAY, "",
                 alarm_condition_has_lasted(!s->standby.is_alive, grace_ms, &p->away_since_ms));
    alarm_set_if(ALARM_STANDBY_DIFFERS, "",
                 alarm_condition_has_lasted(differs, grace_ms, &p->differs_since_ms));
}

/* Renews the active process's lease. A process that cannot write to the shared folder stops
 * renewing, so that the standby takes over. If the database is unreachable, the heartbeat file in
 * that folder shows whether another machine has taken over. */
static int64_t renew_pair_lease(void *ctx)
{
    struct pair           *p = ctx;
    struct lease_state     state;
    const struct heartbeat beat = heartbeat_read(p->heartbeat_path);
    if (read_be64(beat.epoch) > (uint64_t)p->epoch) pg_lease_exit_after_takeover();
    const bool has_folder = heartbeat_write(p->heartbeat_path, p->epoch) == GZ_OK;
    if (!has_folder) log_line(LOG_ERROR, "pair", "shared_folder cannot be written");
    const enum gz_err e =
        has_folder ? pg_lease_renew(p->lease, p->epoch, &state) : pg_lease_read(p->lease, &state);
    if (e == GZ_CONFLICT || (e == GZ_OK && state.epoch != p->epoch)) pg_lease_exit_after_takeover();
    if (e == GZ_OK) update_standby_alarms(p, &state);
    alarm_if_master_key_mount_is_unwritable(&p->identity);
    pair_monitor_update_from_lease(p->watch, p->lease, e == GZ_OK ? &state : NULL);
    return p->lease_ms / RENEWALS_PER_LEASE;
}

/* Replaces the state file of the continuous backup with a fresh copy. After a takeover, the
 * previously active process may be frozen and still hold the lock on the old file. */
static enum gz_err replace_backup_journal_state_file(const struct config *c)
{
    DEFER(buf_fini) struct buf state = {0};
    char                       path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s" JOURNAL_STATE_SUFFIX "/state",
                   config_text(c, "database"));
    const enum gz_err e = file_read(path, JOURNAL_STATE_MAX, &state);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return file_replace(path, buf_bytes(&state), FILE_MODE);
}

/* --- Waiting as the standby machine until the lease is free ----------------------------------- */

struct standby_wait_state {
    bool                            is_registered, is_database_unreachable;
    int64_t                         yield_until_ms;
    int64_t                         epoch, renewals, unchanged_since_ms;
    struct missed_heartbeat_counter shared_folder_heartbeat, key_folder_heartbeat;
    const char *refusal_reason; /* Why this machine cannot be the standby, or NULL. */
};

static enum gz_err register_as_standby(struct pair *p, struct standby_wait_state *w)
{
    struct lease_state state;
    TRY(pg_lease_create_tables(p->lease));
    TRY(pair_protections_publish(p->lease, p->config));
    TRY(pg_lease_read(p->lease, &state));
    if (state.standby.is_alive) w->yield_until_ms = clock_monotonic_ms() + YIELD_MS;
    w->is_registered = true;
    log_line(LOG_INFO, "pair", "standing by active=%s", state.active.installation_id);
    return GZ_OK;
}

/* Runs on the standby at each lease renewal, and checks that both machines see the same shared
 * folders. Also checks that their machine IDs differ; otherwise a command on the standby could use
 * the active machine's database and keys. IDs can collide because they hold only the start of the
 * host name. */
static void verify_shared_folders_and_distinct_host_ids(const struct pair         *p,
                                                        const struct lease_state  *s,
                                                        struct standby_wait_state *w)
{
    if (p->identity.path[0] != 0 &&
        heartbeat_count_missed(&w->key_folder_heartbeat, p->identity.path) >= RENEWALS_PER_LEASE)
        w->refusal_reason =
            "本机 identity_master_key 所在的目录不是主机正在使用的目录，不能使用副本："
            "请检查两台机器的挂载";
    if (heartbeat_count_missed(&w->shared_folder_heartbeat, p->heartbeat_path) >=
        RENEWALS_PER_LEASE)
        w->refusal_reason = "本机的 shared_folder 不是主机正在使用的目录：请检查挂载";
    if (s->epoch == w->epoch && s->renewals > w->renewals &&
        strcmp(s->active.installation_id, p->self.installation_id) == 0)
        w->refusal_reason = "无法区分本机与主机：请修改主机名，两台机器主机名的前 24 个字符须不同";
    w->epoch = s->epoch;
    w->renewals = s->renewals;
}

/* Checks the lease once, and takes it if it is free or has expired. Taking it sets p->epoch. */
static enum gz_err take_lease_if_available(struct pair *p, struct standby_wait_state *w)
{
    struct lease_state state;
    if (!w->is_registered) TRY(register_as_standby(p, w));
    /* A standby whose device fails does not report itself ready. If it only cannot sign, it still
     * replaces a dead machine, because it can answer queries and take batch files. */
    const bool can_open_vaults = device_keys_probe(p->config);
    const bool is_ready = can_open_vaults && sdf_signer_trouble() == NULL;
    TRY((is_ready ? pg_lease_send_standby_heartbeat : pg_lease_read)(p->lease, &state));
    const int64_t now_ms = clock_monotonic_ms();
    pair_monitor_update_from_lease(p->watch, p->lease, &state);
    const bool is_renewed = state.renewals != w->renewals;
    if (is_renewed) verify_shared_folders_and_distinct_host_ids(p, &state, w);
    if (is_renewed || w->is_database_unreachable) w->unchanged_since_ms = now_ms;
    if (w->refusal_reason != NULL) return GZ_CONFLICT;
    if (!can_open_vaults) return GZ_OK;
    const bool is_free = state.active.installation_id[0] == 0;
    if (now_ms < (is_free ? w->yield_until_ms : w->unchanged_since_ms + p->lease_ms)) return GZ_OK;
    int64_t           epoch;
    const enum gz_err e = pg_lease_acquire(p->lease, &state, &epoch);
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    TRY(pair_protections_adopt(p->lease, p->config, &p->demands));
    p->epoch = epoch;
    return GZ_OK;
}

static enum gz_err wait_as_standby(struct pair *p, struct buf *why)
{
    for (struct standby_wait_state w = {0}; !p->was_stopped;
         p->was_stopped = process_is_ended_within(POLL_S)) {
        const enum gz_err e = take_lease_if_available(p, &w);
        if (p->epoch != 0) return GZ_OK;
        if (w.refusal_reason != NULL) {
            TRY(buf_add_str(why, w.refusal_reason));
            return e;
        }
        if (e != GZ_OK && e != GZ_BUSY && !w.is_registered)
            return refuse_all(why, e, "请核对 database_url：", pg_lease_last_error(p->lease));
        if (e != GZ_OK && !w.is_database_unreachable)
            log_line(LOG_WARNING, "pair", "waiting for the database: %s",
                     pg_lease_last_error(p->lease));
        w.is_database_unreachable = e != GZ_OK;
        if (w.is_database_unreachable) pair_monitor_update_from_lease(p->watch, p->lease, NULL);
    }
    return GZ_BUSY;
}

static enum gz_err wait_for_lease_and_activate(struct pair *p, const struct config *c,
                                               struct buf *why)
{
    const struct db_server server = process_database_server(c), own = process_home_server(c);
    memcpy(p->self.installation_id, own.home, sizeof p->self.installation_id);
    (void)snprintf(p->self.version, sizeof p->self.version, "%s", version_own()->number);
    TRY(pair_digest_settings(c, p->self.settings_digest));
    TRY(pair_create_local_inbox_folders(c));
    p->lease_ms = config_integer(c, "lease_time");
    TRY(path_join(pair_state_folder(c), "heartbeat", p->heartbeat_path, sizeof p->heartbeat_path));
    TRY(master_key_mount_heartbeat_init(&p->identity, c));
    TRY(pg_lease_open(&server, &p->self, p->lease_ms, &p->lease, why));
    TRY(wait_as_standby(p, why));
    log_line(LOG_INFO, "pair", "taking over epoch=%lld", (long long)p->epoch);
    process_fence_store(p->epoch);
    if (heartbeat_write(p->heartbeat_path, p->epoch) != GZ_OK ||
        replace_backup_journal_state_file(c) != GZ_OK)
        return refusef(why, GZ_IO, "共享目录 %s 无法读写：请检查挂载；已丢失的，请按手册恢复主备\n",
                       pair_state_folder(c));
    pair_monitor_become_active(p->watch, p->lease);
    TRY(master_key_mount_heartbeat_start(&p->identity, p->epoch, p->lease_ms / RENEWALS_PER_LEASE));
    return worker_start(renew_pair_lease, p, &p->renewing);
}

enum gz_err pair_await_lease(const char *command, struct config *c, struct pair **out)
{
    DEFER(buf_fini) struct buf why = {0};
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (*out)->config = c;
    TRY(pair_monitor_open(command, c, &(*out)->watch));
    const enum gz_err e = wait_for_lease_and_activate(*out, c, &why);
    return (*out)->was_stopped ? e : process_say(command, "主备部署 (shared_folder)", e, &why);
}

void pair_begin_serving(const struct pair *pair)
{
    if (pair != NULL) pair_monitor_mark_serving(pair->watch);
}

bool pair_was_stopped(const struct pair *pair)
{
    return pair != NULL && pair->was_stopped;
}

/* Rereads the configuration file and stores its security settings in the database. If the file was
 * edited before a restart, the standby machine thus sees the edits when it takes over. On failure,
 * the old settings remain. */
static void publish_security_settings_to_peer(const struct pair *p)
{
    DEFER(config_free) struct config *edited = NULL;
    DEFER(buf_fini) struct buf        defects = {0};
    const struct config_source        source = config_source(p->config);
    if (p->epoch != 0 && pg_lease_is_connected(p->lease) &&
        config_read(source.path, source.rows, source.rows_n, &edited, &defects) == GZ_OK)
        (void)!pair_protections_publish(p->lease, edited);
}

void pair_close(struct pair **pair)
{
    struct pair *p = *pair;
    if (p == NULL) return;
    worker_stop(&p->renewing);
    publish_security_settings_to_peer(p);
    if (p->epoch != 0) pair_monitor_save_acknowledgements(p->watch, p->lease);
    if (p->lease != NULL) pg_lease_release(p->lease, p->epoch);
    pair_monitor_close(&p->watch);
    pg_lease_close(&p->lease);
    master_key_mount_heartbeat_stop(&p->identity);
    free(p);
    *pair = NULL;
}
