/* The journal and the keepers of the master keys, as a configuration names them. */
#pragma once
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

/* For process_open_database. house: "bank" or "court". GZ_MALFORMED: no backup_keys. */
enum gz_err process_attach_journal(const struct config *c, const char *house, struct db *db,
                                   struct buf *why);
/* The folder is the journal's. GZ_MALFORMED: not two keys of two keepers. */
enum gz_err process_read_keepers(const struct config *c, struct keepers *out, struct buf *why);

/* Of a running process. {0}: not opened. */
struct journal_watch {
    struct keepers  keepers;
    struct db_pool *pool;
    struct db      *db; /* once the probes run, only they use it */
    struct worker  *probe;
    struct worker  *rows_probe;   /* on PostgreSQL; it may wait, which the other must not */
    const char     *rows_trouble; /* that it has found last */
};
/* Before anything is written: refuses a database from before a destruction and a journal that
 * cannot be written; from then on the alarm disk_refused says when that fails. Says why itself. */
enum gz_err journal_watch_open(struct journal_watch *w, const char *house, const struct config *c,
                               struct db_pool *pool);
/* The keepers' file in the journal's folder gets the present keys. */
enum gz_err journal_watch_seal_keys(const struct journal_watch *w, const char *house,
                                    struct vault *const vaults[SIDES]);
void        journal_watch_close(struct journal_watch *w); /* before the pool */
