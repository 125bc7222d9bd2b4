/* Builds the error for a batch file that is rejected as a whole. The message names the real cause,
 * with the relevant names and numbers. */
#pragma once
#include "intake/batch_header.h"
#include "intake/row_reader.h"

enum { BATCH_HINT_SIZE = 512 };

/* Why and where a batch file was rejected. The strings point into this struct or to static text. */
struct batch_refusal {
    unsigned     line;
    struct bytes column;
    const char  *code, *hint;
    char         column_text[MAPPING_HEADER_MAX + 1], hint_text[BATCH_HINT_SIZE];
};

/* These functions reject a batch file: each stores the reason in *why and returns GZ_MALFORMED. */
enum gz_err batch_refuse(struct batch_refusal *why, const struct row_defect *defect);
/* Rejects the file with the error code of `defect_kind` and a custom message. */
__attribute__((format(printf, 3, 4))) enum gz_err batch_refuse_with_hint(
    struct batch_refusal *why, enum cell_defect defect_kind, const char *format, ...);
/* Rejects a file whose header row is missing or wrong. To explain why, it first searches for the
 * header in other rows and with other delimiters. May also return GZ_MEMORY. */
enum gz_err batch_refuse_header(const struct mapping *m, struct bytes content,
                                const struct row_defect *defect, struct batch_refusal *why);
