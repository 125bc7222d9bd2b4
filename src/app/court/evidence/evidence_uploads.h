/* Finds the uploaded files of a filing's evidence. A suit may have thousands of them. */
#pragma once
#include "app/court/filing_content.h"
#include "store/court/filing_file_upload.h"

/* As upload_find_in_filing, for an SM3 in hex. GZ_CORRUPT: `sm3` is NULL. */
enum gz_err evidence_uploads_find(struct db *db, int64_t filing_id, const char *sm3,
                                  struct upload *out);

typedef enum gz_err (*evidence_item_visitor)(void *ctx, const struct filed_evidence_item *item);
/* Visits each item of the filing's evidence until a visit fails. The uploads of all items and their
 * certificates are fetched together first (db_read_many), so the visitor must not write. */
enum gz_err evidence_uploads_visit_items(struct db *db, int64_t filing_id,
                                         const struct filing_content *filing,
                                         evidence_item_visitor visit, void *ctx);
