/* Encrypts and stores files before the database transaction that refers to them, so that a large
 * file or a slow object store does not block other writes. Files left over by a crash are removed
 * later by blob_sweep. */
#pragma once
#include "app/bank.h"
#include "intake/intake_item.h"
#include "vault/blob_stream.h"

/* The files that were stored in advance for one database transaction. Initialise with {0}. */
struct staged_files {
    struct buf blob_drafts; /* An array of struct blob_draft pointers. */
};
/* Deletes the stored files unless staged_files_commit was called. Use with DEFER, outside the
 * transaction. */
void staged_files_fini(struct staged_files *s);

/* Encrypts and stores a file before the database transaction that will refer to it. Inside that
 * transaction, pass *out to blob_draft_place to attach the file. `s` owns *out. */
enum gz_err staged_files_add(struct staged_files *s, struct vault *v, const struct vault_key *k,
                             struct bytes content, struct blob_draft **out);
/* Encrypts and stores the file v->original of the incoming record `item`, and replaces it by
 * v->sealed. `item` needs only the members that matter_choose reads. Does nothing if the loan's key
 * is lost or destroyed, or if the record would start a new loan. Call it outside a transaction,
 * holding the lock that blocks key rotation. */
enum gz_err staged_files_add_original(struct staged_files *s, const struct bank *bank,
                                      struct db *db, const struct intake_item *item,
                                      struct intake_value *v);
/* Commits the database transaction and keeps the files that it refers to. The files are kept even
 * if the commit fails, because the commit may still have reached the disk. */
enum gz_err staged_files_commit(struct staged_files *s, struct db *db);
