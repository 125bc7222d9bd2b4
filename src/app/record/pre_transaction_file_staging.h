/* Files that are hashed, encrypted and stored before their transaction begins, so that a large file
 * or a slow object store does not block the database's only writer. The transaction only links
 * them. A crash in between leaves orphans, which blob_sweep removes. */
#pragma once
#include "app/bank.h"
#include "intake/intake_item.h"
#include "vault/blob_stream.h"

/* The files that were stored in advance for one database transaction. Initialise with {0}. */
struct staged_files {
    struct buf blob_drafts; /* An array of struct blob_draft pointers. */
};
/* Removes each file that staged_files_commit has not kept. Use with DEFER, outside the
 * transaction. */
void staged_files_fini(struct staged_files *s);

/* Encrypts and stores `content`. Call it outside a transaction, and later pass *out to
 * blob_draft_place inside the transaction. `s` owns *out. */
enum gz_err staged_files_add(struct staged_files *s, struct vault *v, const struct vault_key *k,
                             struct bytes content, struct blob_draft **out);
/* Encrypts the attachment v->original with its loan's key, stores it, and sets v->sealed to the
 * stored file. Does nothing if the loan does not exist yet, or its key is lost or destroyed. `item`
 * is the incoming record, and need only identify the loan. Call it outside a transaction, holding
 * the lock against key replacement (key_gate_enter). */
enum gz_err staged_files_add_original(struct staged_files *s, const struct bank *bank,
                                      struct db *db, const struct intake_item *item,
                                      struct intake_value *v);
/* Calls db_commit and keeps the files that the transaction has linked. They are kept after an error
 * too, because the failed commit may still have reached the disk. */
enum gz_err staged_files_commit(struct staged_files *s, struct db *db);
