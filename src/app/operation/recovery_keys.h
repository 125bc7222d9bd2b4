/* The hand-over of the recovery keys, each of which restores the bank from one backup. The set-up
 * leaves them on the server. A key counts as kept elsewhere only once its holder has given it back,
 * on a later day than he took it. The acts are stored in the data folder, by public key. */
#pragma once
#include "app/operation/backup_labels_and_file_names.h"
#include "base/date.h"
#include "vault/keeper_file.h"

/* The private keys wait in this folder of the bank's data folder. */
#define RECOVERY_KEYS_FOLDER "recovery-keys"
#define RECOVERY_KEYS_FILE   "recovery-keys.json"

struct recovery_key {
    struct key  public_key;
    char        server_copy[BACKUP_PATH_SIZE];  /* Its private key on the server; "": none. */
    struct date made_on, taken_on, returned_on; /* Each may be unknown. */
};
struct recovery_keys {
    const char         *folder; /* The bank's data folder; borrowed. */
    size_t              n;
    struct recovery_key keys[KEEPERS];
};

/* Lists the keys that open both the backups and the master keys in them. `keepers` is NULL if the
 * backups carry no master keys. An unreadable file of acts counts as empty. */
void        recovery_keys_read(const char *folder, const struct envelope_recipients *backup_readers,
                               const struct keepers *keepers, struct recovery_keys *out);
enum gz_err recovery_keys_write(const struct recovery_keys *all);

enum recovery_state {
    RECOVERY_KEPT,      /* A key has been given back and none is on the server, or none exists. */
    RECOVERY_ON_SERVER, /* Nobody has taken one of the keys. */
    RECOVERY_AWAITED,   /* A key that was taken is still to be given back. */
    RECOVERY_UNPROVEN,  /* The keys have left the server, and nobody has shown one. */
    RECOVERY_STATES
};
enum recovery_state recovery_keys_state(const struct recovery_keys *all);

/* Returns the key that the next holder gets, or NULL if none is on the server. */
struct recovery_key *recovery_keys_next_to_take(struct recovery_keys *all);
/* Notes that the holder has given the key back, and erases the server's copy. GZ_BUSY: he must
 * come again on a later day. Errors add a Chinese sentence to *why. */
enum gz_err          recovery_keys_give_back(struct recovery_keys *all, struct recovery_key *key,
                                             struct date today, struct buf *why);
