/* Recovers filings lost when the platform was restored from an older backup. The filer uploads its
 * own copy of the filing's last status, which includes the platform's signed receipt. The
 * resubmitted filing is then accepted under that receipt, and keeps its date, evidence number and
 * case number. */
#pragma once
#include <jansson.h>

#include "app/court/filing_file_storage.h"
#include "core/entry.h"
#include "litigation/court_filing_json.h"

enum { HELD_STATUS_MAX = 256 * 1024 };

struct filing_status_uploaded_by_filer {
    int64_t     upload_id;
    /* The uploaded status; only the receipt in it is signed, the rest is unverified */
    json_t     *status_json;
    struct buf  receipt;
    struct time received_at;
    char        receipt_id[ENTRY_ID_SIZE + 1];
};
void filing_status_uploaded_by_filer_fini(struct filing_status_uploaded_by_filer *h);

/* If a completed upload is the filer's copy of a filing's status, with a receipt signed by this
 * platform, indexes it so that the filing can be recovered after a database restore. Other files
 * are ignored. Idempotent. */
enum gz_err remember_upload_if_filing_status(const struct court *c, struct db *db,
                                             const struct court_filer        *filer,
                                             const struct court_upload_chunk *chunk);
/* Finds the copy of this filing's status that the filer uploaded after a restore. GZ_MISSING: there
 * is none whose signed receipt covers exactly the submitted JSON `filing_json`. */
enum gz_err filing_status_find_uploaded_copy(const struct court *c, struct db *db,
                                             const struct court_filer *filer,
                                             const struct filing *f, struct bytes filing_json,
                                             struct filing_status_uploaded_by_filer *out);
