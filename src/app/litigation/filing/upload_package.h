/* A suit's papers as a ZIP for a person who files them at the counter or uploads them
 * (下载立案材料). Its one folder holds a checklist, one PDF for each upload slot, and the unchanged
 * originals. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "store/litigation/suit_table.h"

enum { UPLOAD_FILE_MB_MAX = 256 };

struct upload_package_request {
    const struct suit       *suit;    /* the version to pack */
    const struct loan_facts *facts;   /* the records of its loan */
    uint64_t                 file_mb; /* the size limit of one PDF; 0: the limit of the court */
    struct time              now;
};
/* Appends the ZIP. GZ_CONFLICT: the suit cannot be packed, and *why says what to do. */
enum gz_err upload_package_write(const struct litigation_context     *l,
                                 const struct upload_package_request *r, struct buf *out,
                                 struct buf *why);
