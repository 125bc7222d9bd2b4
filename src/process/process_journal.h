/* Sets up the backup journal, which copies every write to a second disk, and the escrow of the
 * master keys for their two custodians. */
#pragma once
#include "app/key_gate.h"
#include "app/operation/journal.h"
#include "process/backup_config.h"
#include "store/db/db_pool.h"
#include "vault/keeper_file.h"

// clang-format off
#define JOURNAL_ROWS                                                                               \
    {.name = "journal_folder", .type = CONFIG_PATH, .max = PROCESS_PATH_MAX, .preset = "",         \
     .sentence = "备份流水的目录，在另一台机器的磁盘上：每次写入先在那里落盘，再返回响应"},        \
    {.name = "keeper_keys", .type = CONFIG_STRINGS, .max = KEEPERS, .preset = "",                  \
     .sentence = "两名主密钥保管人的公钥 (keygen --purpose backup)；销毁时新主密钥封存给保管人"}
// clang-format on

/* Attaches the backup journal, which copies committed data to a second disk, to the database.
 * process_name is "bank" or "court". Returns GZ_MALFORMED if there is a journal_folder but no
 * backup_keys. */
enum gz_err process_attach_journal(const struct config *c, const char *process_name, struct db *db,
                                   struct buf *why);
/* Reads the public keys of the two custodians who can recover the master keys. Their escrow file
 * goes into journal_folder. Returns GZ_MALFORMED unless there are two valid keys or none. */
enum gz_err process_read_keepers(const struct config *c, struct keepers *out, struct buf *why);

/* Monitors the continuous backup, which copies every write to a second disk. The struct is zeroed
 * until it is opened. */
struct journal_watch {
    struct keepers       keepers;
    bool                 is_escrow_with_backups; /* and not in journal_folder */
    struct db_pool      *pool;
    /* A database session. Once the monitoring threads have started, only they use it. */
    struct db           *db;
    struct worker       *probe;
    /* The thread that checks that PostgreSQL's committed rows are copied to the backup disk. The
     * check may block, so it has its own thread. Unused with SQLite. */
    struct worker       *rows_probe;
    /* The last problem found in copying database rows to the backup disk. */
    const char          *rows_trouble;
    struct worker       *standby_probe;
    bool                 started_without_disk;
    /* Work that waits for the backup disk: saving the backup's position in the database
     * (is_position_due), and writing the emergency copy of the master keys (is_seal_due). */
    bool                 is_position_due, is_seal_due, has_seal_failed;
    struct vault *const *vaults;
    struct key_gate     *gate;
    _Atomic int64_t      stopping_since_ms; /* When the process began to shut down; 0 until then. */
};
/* Starts monitoring the continuous backup to a second disk; call this before any database write.
 * Fails if the database is an old backup that predates the destruction of a loan's data. Also fails
 * if the backup disk is required but unwritable. Later write failures raise alarms. Prints its own
 * errors. */
enum gz_err journal_watch_open(struct journal_watch *w, const char *process_name,
                               const struct config *c, struct db_pool *pool);
/* Writes an emergency copy of the master keys to the backup disk, now or once that disk is
 * available. Two custodians can recover the keys from it. `vaults` (the encrypted file stores) and
 * `gate` may be NULL, and are borrowed until journal_watch_close. */
enum gz_err journal_watch_start(struct journal_watch *w, const char *process_name,
                                struct vault *const vaults[SIDES], struct key_gate *gate);
/* Call this first when the process stops. Threads may hang on the backup disk, which would delay
 * the standby machine's takeover. In that case the process exits without waiting for them. */
void        journal_watch_stop(struct journal_watch *w);
/* Stops the threads that monitor the continuous backup. Call this before closing the database
 * pool. */
void        journal_watch_close(struct journal_watch *w);
