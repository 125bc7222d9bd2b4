/* A batch file read by a mapping as intake would, with nothing recorded. What needs the database is
 * not seen: events that are there already, consents, whether a record finds its loan. */
#pragma once
#include "intake/batch_refusal.h"
#include "intake/intake_item.h"

enum { TRIAL_DEFECTS_MAX = 20 /* of different column or code; others are only counted */ };

struct trial {
    size_t rows, taken;
    char   refusal[BATCH_HINT_SIZE + MAPPING_HEADER_MAX + 8]; /* of the whole file; "": none */
    size_t defects_n;
    struct trial_defect {
        char        column[MAPPING_HEADER_MAX + 1], hint[BATCH_HINT_SIZE];
        const char *code;
        unsigned    first_line;
        size_t      rows;
    } defects[TRIAL_DEFECTS_MAX];
};
struct trial_file {
    struct bytes content;
    const char  *folder; /* of its originals */
    struct time  now;
};
enum gz_err trial_run(const struct mapping *m, const struct trial_file *file, struct trial *out);
