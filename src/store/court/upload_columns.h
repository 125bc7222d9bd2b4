/* For queries that join the table `upload`, instead of asking for each row's file separately. */
#pragma once
#include "store/court/filing_file_upload.h"

#define UPLOAD_COLUMNS                                                                             \
    "id, filer_id, sm3, sha256, size, received, media_type, coalesce(blob, ''), touched_ms"
/* A row whose upload is lost stays in the result, and upload_columns_read reports it. */
#define JOIN_UPLOAD " LEFT JOIN upload ON upload.id = upload_id"

struct statement;
/* Reads UPLOAD_COLUMNS, which begin at the column `first`. GZ_CORRUPT: they hold no upload. */
enum gz_err upload_columns_read(const struct statement *q, int first, struct upload *out);
