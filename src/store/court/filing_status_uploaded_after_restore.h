/* Maps each filing to the copy of its status that the filer last uploaded, so that the filer's
 * other uploads need not be searched. The court uses such copies to recover statuses after its
 * database is restored from a backup. A row is deleted together with its upload. */
#pragma once
#include "store/court/filing_file_upload.h"

/* Records which upload holds the filer's copy of a filing's status, replacing any earlier one.
 * Requires a transaction. */
enum gz_err link_reuploaded_status_to_filing(struct db *db, int64_t filer_id,
                                             struct bytes filing_reference, int64_t upload_id);
/* Finds the upload with the filer's copy of a filing's status. GZ_MISSING: the filer has uploaded
 * no status, or it was already processed. */
enum gz_err find_reuploaded_status_of_filing(struct db *db, int64_t filer_id,
                                             struct bytes filing_reference, struct upload *out);
/* Forgets the filer's uploaded copy of a filing's status once it has been processed. Requires a
 * transaction. */
enum gz_err unlink_reuploaded_status_from_filing(struct db *db, int64_t filer_id,
                                                 struct bytes filing_reference);
