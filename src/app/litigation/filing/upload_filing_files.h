/* Uploads a filing's files to the court before the filing itself is sent. Files are identified by
 * digest, and an interrupted upload resumes where it stopped. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/litigation_context.h"
#include "host/request_pacer.h"
#include "store/litigation/filing.h"
#include "store/litigation/files_attached_to_filing.h"

enum { UPLOAD_KEPT_DAYS = 6 }; /* The court keeps unused uploads for 7 days. */

struct filing_uploader {
    const struct bank    *bank;
    struct db            *db;
    struct court_client  *client;
    struct court_limits   limits;
    struct request_pacer *pacer; /* remembers the uploads of earlier filings too */
};

/* Uploads one file in chunks. *is_complete is set if the court has the whole file; otherwise
 * *answer says why not. An error return is a local failure. */
enum gz_err upload_file_in_chunks(struct court_client *c, struct hash digest, struct bytes content,
                                  size_t chunk_max, struct court_answer *answer, bool *is_complete);
/* Uploads those of the filing's files that were not uploaded in the last UPLOAD_KEPT_DAYS days.
 * Several files are sent in parallel, because the court writes each to disk before it responds. If
 * *is_complete is false, *answer is the response that stopped the upload. The outcome COURT_DONE
 * then means that the court responded but did not accept the file. */
enum gz_err upload_filing_files(const struct filing_uploader *uploader, const struct filing *f,
                                struct court_answer *answer, bool *is_complete);
