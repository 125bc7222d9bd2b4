/* Exports all evidence when the bank shuts down this service (docs/ops/exit.md). The export holds
 * every record with its original files, an evidence package for each customer, and a list of the
 * data that the bank retains. Its totals are recorded as a report (record kind operation.report),
 * which the shutdown checklist cites. */
#pragma once
#include <jansson.h>

#include "app/operation/create_backup.h"
#include "app/operation/service_shutdown_customer_package.h"

/* The encrypted archive (backup_archive.h) that is exported when the service ends. It holds
 * customers/, certificates/, kept.txt (the list of retained data), unreached.txt (those whom the
 * notice has not reached) and policy.txt. */
#define EXIT_EXPORT_FILE "evidence.gzexport"

struct shutdown_export_totals {
    struct time at;
    bool        is_final; /* The export began after the intake of new records had ended. */
    /* The number of records, and the number that failed verification. Destroyed records are not
     * counted. */
    json_int_t  records, unverified;
    json_int_t  packages, failed_packages, partial_packages;
    /* The number of loans whose retention period is known, and the number whose period is
     * unknown. */
    json_int_t  loans_retention_known, loans_retention_unknown;
    json_int_t  loans_without_customer; /* loans whose records name no person */
};

/* Writes the encrypted export (EXIT_EXPORT_FILE), problems.txt and report.json into `folder`,
 * replacing those of an earlier run. The caller owns *report, and must then have the report's
 * record put on the chain. GZ_BUSY: the newest records are not yet indexed by customer. */
enum gz_err service_shutdown_write_export(const struct shutdown_package_inputs *p,
                                          const struct process_to_back_up      *encryption,
                                          const char *folder, json_t **report);
/* Reads the export report with this number, or the newest if `number` is empty. GZ_MISSING: there
 * is none. */
enum gz_err service_shutdown_read_export_totals(const struct bank *bank, struct db *db,
                                                struct bytes                   number,
                                                struct shutdown_export_totals *out);
