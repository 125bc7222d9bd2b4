/* One process of a member, as its configuration says: where it keeps the log, and those of its keys
 * that the genesis names. What is wrong is said on standard error. */
#pragma once
#include "process/process.h"
#include "store/db/db.h"

enum { LEDGER_PATH_SIZE = 2048, MEMBER_KEYS_MAX = 3 };
#define NEXT_KEY_SUFFIX ".next"

enum member_process { MEMBER_BANK, MEMBER_WITNESS, MEMBER_PLATFORM, MEMBER_NODE };
struct member_key {
    enum key_purpose purpose;
    const char      *path;
};
struct ledger_member {
    enum member_process    process;
    struct config         *config;
    struct process_genesis genesis; /* the configured one */
    const char            *organisation;
    bool                   is_on_chain;
    char                   folder[LEDGER_PATH_SIZE]; /* of the log, or of its mirror */
    size_t                 keys_n;
    struct member_key      keys[MEMBER_KEYS_MAX];
};
void        ledger_member_fini(struct ledger_member *m); /* for DEFER */
enum gz_err ledger_member_read(const char *config, struct ledger_member *out);
/* Holds the locks that its process would, until *locks are closed. GZ_BUSY: it runs. */
struct member_locks {
    int chain, sender; /* -1: none */
};
void        member_locks_fini(struct member_locks *locks); /* for DEFER */
enum gz_err ledger_member_lock(const struct ledger_member *m, struct member_locks *locks);
/* Of a bank or a platform; one that is not there is not made. */
enum gz_err ledger_member_open_store(const struct ledger_member *m, struct db **out);
/* path with a suffix. GZ_LIMIT. */
enum gz_err ledger_path_beside(const char *path, const char *suffix, char out[LEDGER_PATH_SIZE]);
