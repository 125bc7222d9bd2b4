/* Records a report about the system's operation on the chain, as a record of kind operation.report.
 * Such a report names no person and no loan. */
#pragma once
#include "app/bank.h"

struct operation_report {
    const char  *number; /* a unique event number, such as "day-2026-03-05" */
    /* The report's type and outcome; data/kinds/operation.report.yaml lists the values */
    const char  *type, *verdict;
    const char  *subject; /* the report's subject: a day, or the name of a drill */
    struct time  occurred_at;
    struct bytes content; /* the attached file, report.json */
};
/* Records the report on the chain; the caller then triggers publication. The caller must not be in
 * a transaction or hold the lock against encryption key changes. GZ_CONFLICT: a report with this
 * number exists. GZ_MALFORMED: the bank has added a required field to the record type
 * operation.report. */
enum gz_err operation_report_record_on_chain(const struct bank *bank, struct db *db,
                                             const struct operation_report *r);

struct report_time_and_verdict {
    struct time at; /* The report's time. 0: no report was found. */
    char        verdict[32];
    bool        is_of_sample; /* A comparison has covered only some records. */
};
/* Reads the time and verdict of the newest operations report whose number starts with this prefix,
 * such as "drill:". */
enum gz_err operation_report_read_newest(const struct bank *bank, struct db *db,
                                         const char                     *report_number_prefix,
                                         struct report_time_and_verdict *out);
