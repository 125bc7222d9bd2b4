/* The files attached to a court filing, stored before the filing is first sent. An original
 * evidence file is already in the encrypted file store, so only its evidence number is kept here.
 * Documents and certificates are stored here exactly as sent, encrypted with the loan's key. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct filing_file {
    int64_t     id, filing_id;
    struct hash sm3; /* The SM3 hash of the file's content. */
    uint64_t    size;
    /* If the file is the original of an evidence record, that record's evidence number. "" if the
     * file's content is stored in this row. */
    char        evidence_number[37];
    struct buf  encrypted_content;
    int64_t     uploaded_ms; /* When the upload to the court completed. 0: not yet. */
};
void filing_file_fini(struct filing_file *f); /* Use with DEFER. */

/* Adds the file and sets f->id. A duplicate is ignored and gives GZ_OK. Requires a transaction. */
enum gz_err filing_file_add(struct db *db, struct filing_file *f);
enum gz_err filing_file_set_uploaded(struct db *db, int64_t id, int64_t now_ms);
/* Removes a filing's files when its content is replaced. Requires a transaction. */
enum gz_err filing_file_remove_all(struct db *db, int64_t filing_id);
/* Marks all of a filing's files as not uploaded, after the court reports that some are missing.
 * Requires a transaction. */
enum gz_err filing_file_mark_all_not_uploaded(struct db *db, int64_t filing_id);
/* Reports whether any filing has uploaded this file to a court. */
enum gz_err filing_file_was_ever_uploaded(struct db *db, struct hash sm3, bool *was_sent);
/* Returns the filing's first file with an ID above after_id that was never uploaded, or last
 * uploaded before uploaded_before_ms. GZ_MISSING: there is none. */
enum gz_err filing_file_next_to_upload(struct db *db, int64_t filing_id, int64_t uploaded_before_ms,
                                       int64_t after_id, struct filing_file *out);
/* Reads a filing's file by its hash. GZ_MISSING: the filing has no such file. */
enum gz_err filing_file_get(struct db *db, int64_t filing_id, struct hash sm3,
                            struct filing_file *out);
/* filing_list_evidence_numbers visits the evidence numbers of the filing's original files. */
typedef enum gz_err (*evidence_number_visitor)(void *ctx, const char *record);
enum gz_err filing_list_evidence_numbers(struct db *db, int64_t filing_id,
                                         evidence_number_visitor visit, void *ctx);
