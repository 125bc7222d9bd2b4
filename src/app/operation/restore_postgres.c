#include "app/operation/restore_postgres.h"

#include "app/operation/temporary_postgres.h"
#include "app/operation/wal_replay.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/file.h"

static enum gz_err copy_received_wal(const struct backup_restore_options *o,
                                     struct wal_replay_state *out, struct buf *why)
{
    char data[BACKUP_PATH_SIZE];
    TRY(path_join(o->target_folder, BACKUP_CLUSTER_FOLDER, data, sizeof data));
    if (wal_replay_copy_received_wal(o->journal_folder, data, out) == GZ_OK) return GZ_OK;
    return refusef(why, GZ_IO, "%s 中的 WAL 无法复制到 %s：请检查读取权限、两侧的磁盘与剩余空间",
                   o->journal_folder, o->target_folder);
}

static enum gz_err read_recovered_database_state(const struct temporary_postgres *server,
                                                 struct restored_backup          *r,
                                                 struct pg_recovery_result *out, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    struct vault_state         state;
    TRY(temporary_postgres_connect(server, DB_LOOK, &db, why));
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    r->key_generation = state.generation;
    return pg_cluster_get_wal_recovery_result(db, out);
}

static enum gz_err report_wal_replay_result(const struct backup_restore_options *o,
                                            const struct wal_replay_state       *replay,
                                            const struct pg_recovery_result     *recovery,
                                            struct restored_backup *r, struct buf *why)
{
    char          until[TIME_TEXT_SIZE];
    const int64_t until_s =
        recovery->last_commit_s != 0 ? recovery->last_commit_s : backup_made_at(&r->backup.label).s;
    (void)time_encode((struct time){.s = until_s}, BEIJING_MINUTES, until);
    r->can_resume_wal_receiver = wal_replay_receiver_can_resume(replay, recovery);
    if (!wal_replay_has_gap(replay, recovery))
        return buf_addf(&r->journal_report, "收到的 WAL 已全部重放：数据库截至 %s\n", until);
    const bool is_refused = o->gap_rule == JOURNAL_REFUSE_GAP;
    TRY(buf_addf(is_refused ? why : &r->journal_report,
                 "%s: 数据库的 WAL 有缺口 (journal_gap)：只到 %s (LSN %X/%X) 是完整的；%s\n",
                 replay->received.path, until, (unsigned)(recovery->wal_end_position >> 32),
                 (unsigned)recovery->wal_end_position,
                 replay->end == 0 ? "其中无与该备份衔接的 WAL" : "其后的部分缺失或已损坏"));
    return is_refused ? GZ_CORRUPT : GZ_OK;
}

enum gz_err restore_postgres_data(const struct backup_restore_options *o, struct restored_backup *r,
                                  struct buf *why)
{
    DEFER(wal_replay_fini) struct wal_replay_state            laid = {0};
    DEFER(temporary_postgres_close) struct temporary_postgres server = TEMPORARY_POSTGRES_NONE;
    struct pg_recovery_result                                 replayed;
    const _Atomic bool                                        never = false;
    if (o->journal_folder != NULL) TRY(copy_received_wal(o, &laid, why));
    TRY(temporary_postgres_start(&server, &r->backup, o->target_folder, &never, why));
    TRY(read_recovered_database_state(&server, r, &replayed, why));
    if (o->journal_folder != NULL) TRY(report_wal_replay_result(o, &laid, &replayed, r, why));
    return temporary_postgres_shut_down(&server, why);
}
