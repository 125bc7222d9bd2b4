/* Files that are hashed, encrypted and stored before their transaction begins, so that a large file
 * or a slow object store does not hold the database's only writer. The transaction links them.
 * A crash in between leaves orphans for blob_sweep. */
#pragma once
#include "app/bank.h"
#include "intake/intake_item.h"
#include "vault/blob_stream.h"

/* {0} is empty. */
struct staged_files {
    struct buf drafts; /* pointers */
};
/* For DEFER, outside the transaction. Removes each file that staged_files_commit has not kept. */
void staged_files_fini(struct staged_files *s);

/* Outside a transaction. *out lives as long as s; the transaction gives it to blob_draft_place. */
enum gz_err staged_files_add(struct staged_files *s, struct vault *v, const struct vault_key *k,
                             struct bytes content, struct blob_draft **out);
/* Outside a transaction and inside the key gate: stages v->original under the key of the item's
 * matter, and puts v->sealed in its place. The item needs only what matter_choose reads. v stays as
 * it is if that key is lost or destroyed, or if the item would begin a loan. */
enum gz_err staged_files_add_original(struct staged_files *s, const struct bank *bank,
                                      struct db *db, const struct intake_item *item,
                                      struct intake_value *v);
/* db_commit, which keeps the files that the transaction has linked. They stay after an error too,
 * because such a commit may still have reached the disk. */
enum gz_err staged_files_commit(struct staged_files *s, struct db *db);
