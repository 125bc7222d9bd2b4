/* The export at the end of the service (docs/ops/exit.md). It exports every record with its
 * originals, writes every customer's package and the list of what is kept, and records its figures
 * as an operation.report, which the exit's checklist cites. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_make.h"
#include "app/operation/exit_package.h"

/* Holds customers/, certificates/, kept.txt and policy.txt in the format of backup_archive.h. */
#define EXIT_EXPORT_FILE "evidence.gzexport"

struct exit_export {
    struct time at;
    bool        is_final;            /* intake was closed before it began */
    json_int_t  records, unverified; /* without destroyed ones */
    json_int_t  packages, failed_packages, partial_packages;
    json_int_t  kept, unlisted;   /* matters with and without a last day on the list */
    json_int_t  without_customer; /* loans whose records name no person */
};

/* Writes EXIT_EXPORT_FILE for sealing->readers, problems.txt and report.json into a folder,
 * replacing those of an earlier run. *report is a new reference; the caller has its record
 * published. GZ_BUSY: new parties are not indexed yet. */
enum gz_err exit_export_write(const struct exit_packer *p, const struct backup_source *sealing,
                              const char *folder, json_t **report);
/* Reads the report with this number, or the newest if it is empty. GZ_MISSING: there is none. */
enum gz_err exit_export_find(const struct bank *bank, struct db *db, struct bytes number,
                             struct exit_export *out);
