/* Uploads a filing's files to the court before the filing itself is sent. Files are identified by
 * digest, and an interrupted upload resumes where it stopped. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/filing.h"
#include "store/litigation/files_attached_to_filing.h"

enum {
    UPLOAD_PIECE_MAX = 4 * 1024 * 1024,
    UPLOAD_KEPT_DAYS = 6 /* the court keeps unused uploads for 7 days */
};

/* Uploads one file in chunks. *is_complete is set if the court has the whole file; otherwise
 * *answer says why not. An error return is a local failure. */
enum gz_err upload_file_in_chunks(struct court_client *c, struct hash digest, struct bytes content,
                                  size_t chunk_max, struct court_answer *answer, bool *is_complete);
/* Uploads the filing's files, except those uploaded in the last UPLOAD_KEPT_DAYS days. They go in
 * parallel, because the court syncs each file to disk before it responds. If *is_complete is false,
 * a file was not accepted, and *answer is the court's response to it, which may look like a
 * success. */
enum gz_err upload_filing_files(struct court_client *c, const struct bank *bank, struct db *db,
                                const struct filing *f, struct court_limits limits,
                                struct court_answer *answer, bool *is_complete);
