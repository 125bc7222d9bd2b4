/* Stores the files that belong to filings. A file is uploaded in chunks, and an upload can be
 * resumed. Once the file's SM3 hash matches, it is stored encrypted under the key of the
 * organisation that uploaded it. */
#pragma once
#include <jansson.h>

#include "app/court/filer_encryption_key.h"
#include "app/record/pre_transaction_file_staging.h"
#include "store/court/filing_row.h"
#include "store/court/filing_file_upload.h"

enum { COURT_FILE_KEPT_DAYS = 7 }; /* days until an upload that no filing refers to is deleted */

struct court_upload_chunk {
    struct hash  sm3; /* the SM3 hash of the whole file */
    uint64_t     size, offset;
    struct bytes content;
};
/* Stores an uploaded chunk. *received is the number of bytes present from the file's start. If it
 * equals `size`, the file is verified and durable. A chunk that starts beyond *received is ignored.
 * GZ_MALFORMED: the chunk extends beyond `size`. GZ_MISMATCH: the complete file has a different SM3
 * and is discarded. */
enum gz_err court_file_store_upload_chunk(const struct court *c, struct db *db,
                                          const struct court_filer        *filer,
                                          const struct court_upload_chunk *chunk,
                                          uint64_t                        *received);

/* A file that the court itself stores with a filer's uploads, such as a ruling. */
struct court_file {
    struct bytes       content;
    struct hash        sm3;
    /* The file's content if court_file_stage_encrypted has already encrypted it. If NULL,
     * court_file_add_to_filer_uploads stores the content itself. */
    struct blob_draft *staged;
};
struct court_file court_file_from_content(struct bytes content);

/* Stores up to COURT_SMALL_FILES_MAX uploaded files in one transaction. On success all of them are
 * durable. */
enum gz_err court_files_store_small(const struct court *c, struct db *db,
                                    const struct court_filer *filer, const struct court_file *files,
                                    size_t n);

/* Encrypts and stores the file's content before the database transaction begins. Does nothing if
 * the filer's uploads already include this file. */
enum gz_err court_file_stage_encrypted(const struct court *c, struct db *db,
                                       const struct court_filer *filer, struct staged_files *staged,
                                       struct court_file *file);
/* Adds a file that the court has created, such as a ruling, to the filer's stored uploads. Call
 * inside a transaction. */
enum gz_err court_file_add_to_filer_uploads(const struct court *c, struct db *db,
                                            const struct court_filer *filer,
                                            const struct court_file *file, struct upload *out);
/* Writes the content of a document for the docket of filing `f`; call this before the transaction.
 * Inside the transaction, court_document_link_to_filing then attaches the document and describes it
 * in *files as [{slot, name, sm3}]. */
enum gz_err court_document_stage_file(const struct court *c, struct db *db,
                                      const struct filing_row *f, struct staged_files *staged,
                                      struct court_file *file);
enum gz_err court_document_link_to_filing(const struct court *c, struct db *db,
                                          const struct filing_row *f, struct court_file file,
                                          const char *slot, const char *name, json_t **files);

/* Appends the whole content of a complete file. GZ_LIMIT: it is larger than `max`. */
enum gz_err court_file_read(const struct court *c, const struct court_filer *filer,
                            const struct upload *u, size_t max, struct buf *out);
/* Removes the files that no filing refers to and that were untouched for COURT_FILE_KEPT_DAYS. */
enum gz_err court_files_delete_expired(const struct court *c, struct db *db, struct time now);
