/* Tells the records that an import has made from a person's sheets or scans. */
#pragma once
#include "document/voucher_rows.h"
#include "litigation/import_source.h"

/* `r` may be NULL. */
static inline bool voucher_is_imported(const struct voucher_record *r)
{
    return bytes_eq(voucher_recorded(r, BYTES_LIT("source_system")),
                    BYTES_LIT(IMPORT_SOURCE_SYSTEM));
}
