/* The report on a batch file. It lists each rejected row with its cells and all its validation
 * errors, and comes with a workbook of only those rows, which can be corrected and uploaded again.
 * It also lists the recorded rows that have warnings; they get no workbook. Rows contain personal
 * data, so each report is encrypted under its own key and expires after REPORT_DAYS. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "intake/control_total.h"
#include "intake/intake_item.h"
#include "store/evidence/delivery.h"

enum {
    REPORT_DAYS = 7,
    REPORT_ROWS_MAX = 10000, /* Further rows are counted but not kept. */
    /* Maximum bytes of the spreadsheet of rejected rows; further rows are dropped. */
    REPORT_SIZE_MAX = 32 * 1024 * 1024,
};

/* The errors and warnings that are gathered while a batch file is read. Initialise with {0}. */
struct batch_report {
    /* Rejected rows: [{"line", "defects": [{"column", "code", "says"}]}] */
    json_t              *rows;
    /* Accepted rows that have warnings, in the same format as `rows`. */
    json_t              *noticed;
    /* The row count and sum that the file states, if its column mapping needs them. */
    struct control_total control;
    bool                 has_control;
    json_t              *reading; /* How the file was interpreted (batch_reading.h). */
};
void        batch_report_fini(struct batch_report *r); /* Frees its contents. Use with DEFER. */
enum gz_err batch_report_defect(struct batch_report *r, const struct intake_defect *d);
enum gz_err batch_report_notice(struct batch_report *r, const struct intake_defect *n);
/* Encrypts and stores the report. The cells of its rows are taken from `content`, the batch file.
 * Call it in the transaction that finishes the file's import. */
enum gz_err batch_report_store(const struct batch_report *r, const struct bank *bank, struct db *db,
                               const struct mapping *m, struct bytes content,
                               const struct delivery *d);

/* Returns the stored report on an imported batch file as JSON. It has the file's "columns", its
 * rejected "rows", the rows with warnings ("noticed"), "control" and "read_as". A row is {"line",
 * "cells", "defects"}, and each defect's "cell" is an index into "cells", or null. GZ_MISSING: the
 * report does not exist or has expired. */
enum gz_err batch_report_read(const struct bank *bank, struct db *db, int64_t delivery_id,
                              int64_t *until_ms, json_t **out);
/* The heading of the last column in the spreadsheet of rejected rows. That column explains each
 * row's errors. */
#define REPORT_NOTE "要改什么（这一列不用删）"
enum gz_err batch_report_rejected_workbook(const struct bank *bank, struct db *db,
                                           int64_t delivery_id, struct buf *out);
