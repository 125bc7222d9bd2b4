/* The validation errors of a court filing. Each has a JSON pointer, a code for programs, and
 * Chinese advice that never quotes the invalid value. Some errors make the court reject the upload;
 * the others only keep it from accepting the case. Pure. */
#pragma once
#include "litigation/json_input_error.h"

struct filing_validation_error {
    struct filing_validation_error *next;
    /* A JSON pointer to the invalid value; empty: the whole filing. */
    struct bytes                    pointer;
    const char                     *code, *detail;
    /* True: the court refuses to receive the filing. False: the court receives the filing, but
     * cannot accept the case yet. */
    bool                            blocks_receipt;
};
/* A list of errors, allocated in the arena. Start with {.arena = …}. */
struct filing_validation_errors {
    struct arena                   *arena;
    /* The number of all errors, and of the errors that stop the court from receiving the filing. */
    size_t                          n, blocking_receipt_n;
    struct filing_validation_error *first, *last;
};
enum filing_error_severity { BLOCKS_RECEIPT, BLOCKS_ACCEPTANCE };

/* Appends an error. `code` and `detail` must be literals. GZ_MEMORY: the arena is full. */
enum gz_err filing_errors_add(struct filing_validation_errors *d, const struct json_location *at,
                              const char *code, const char *detail,
                              enum filing_error_severity severity);
/* Removes the errors for which `should_keep` returns false. */
void        filing_errors_filter(struct filing_validation_errors *d,
                                 bool (*should_keep)(const struct filing_validation_error *));
