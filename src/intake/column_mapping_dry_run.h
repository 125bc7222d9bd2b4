/* A dry run of a mapping on a batch file, which records nothing. Checks that need the database are
 * skipped: duplicate events, consents, and matching records to loans. */
#pragma once
#include "intake/batch_file_rejection_errors.h"
#include "intake/intake_item.h"

/* The most validation errors that are listed. Errors with the same column and code are listed
 * once. */
enum { TRIAL_DEFECTS_MAX = 20 };

struct mapping_dry_run_result {
    size_t rows, valid_rows;
    /* Why the whole file was rejected, or "". */
    char   refusal[BATCH_HINT_SIZE + MAPPING_HEADER_MAX + 8];
    /* What refuses a row, and what is only doubtful. */
    struct mapping_dry_run_errors {
        size_t n;
        struct mapping_dry_run_error {
            char        column[MAPPING_HEADER_MAX + 1], hint[BATCH_HINT_SIZE];
            const char *code;
            unsigned    first_line;
            size_t      rows;
        } all[TRIAL_DEFECTS_MAX];
    } defects, notices;
};
struct mapping_dry_run_input {
    struct bytes content;
    /* The folder with the evidence files, such as scans, that the rows refer to. */
    const char  *originals_folder;
    struct time  now;
};
enum gz_err mapping_dry_run_file(const struct mapping *m, const struct mapping_dry_run_input *file,
                                 struct mapping_dry_run_result *out);
