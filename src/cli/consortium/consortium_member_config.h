/* Reads the configuration of one process of a consortium member (bank, witness, court platform or
 * node), to find its log folder and its keys. Failures are explained on standard error. */
#pragma once
#include "process/process.h"
#include "store/db/db.h"

enum { LEDGER_PATH_SIZE = 2048, MEMBER_KEYS_MAX = 3 };
#define NEXT_KEY_SUFFIX ".next"

enum member_process_type { MEMBER_BANK, MEMBER_WITNESS, MEMBER_PLATFORM, MEMBER_NODE };
struct member_key {
    enum key_purpose purpose;
    const char      *path;
};
struct consortium_member_process {
    enum member_process_type process;
    struct config           *config;
    struct process_genesis   genesis; /* The chain's genesis file, which the configuration names. */
    const char              *organisation;
    bool                     is_on_chain;
    /* The folder that holds the evidence log or, at a court, the court's copy of it. */
    char                     log_folder[LEDGER_PATH_SIZE];
    size_t                   keys_n;
    struct member_key        keys[MEMBER_KEYS_MAX];
};
void        consortium_member_fini(struct consortium_member_process *m);
enum gz_err consortium_member_read_config(const char                       *config_path,
                                          struct consortium_member_process *out);
/* The locks that the member's running process would hold. consortium_member_lock_folders takes
 * them, or returns GZ_BUSY if the process is running. */
struct member_process_locks {
    /* The file descriptors of the two locks, or -1 if not held. */
    int chain_lock_fd, sender_lock_fd;
};
void member_process_locks_fini(
    struct member_process_locks *locks); /* Releases the locks. Use with DEFER. */
enum gz_err consortium_member_lock_folders(const struct consortium_member_process *m,
                                           struct member_process_locks            *locks);
/* Opens the database of a bank or court platform. A missing database is not created. */
enum gz_err consortium_member_open_database(const struct consortium_member_process *m,
                                            struct db                             **out);
/* Creates a new key beside one of a member's keys, and appends its public key to `out`. If an
 * earlier run already created one that is still unused, that key is taken. `device` may be NULL. */
enum gz_err consortium_member_make_next_key(const struct consortium_member_process *m,
                                            const struct member_key *k, const char *device,
                                            struct buf *out);
/* Writes `path` followed by `suffix` to `out`. Returns GZ_LIMIT if that is too long. */
enum gz_err path_append_suffix(const char *path, const char *suffix, char out[LEDGER_PATH_SIZE]);
