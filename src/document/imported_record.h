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

/* How the reasons of an import's entries and hand-overs begin. */
#define IMPORT_REASON_FRONT "台账导入（"
/* An application's reason has the day of an enforcement that has no number. */
#define ENFORCED_ON_FRONT "；执行立案日 "
