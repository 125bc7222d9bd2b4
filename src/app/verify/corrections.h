/* Finds a record's corrections offline, from their own certificates, which name the record that
 * they correct. */
#pragma once
#include "core/verify.h"

/* A correction as its certificate states it. Undisclosed values are NULL. */
struct correction {
    char    *path; /* The path of the correction's certificate. */
    char    *id;
    char    *field, *value, *reason;
    uint64_t index; /* The correction's position in the evidence log. */
};
/* Reads a correction from its certificate's verification report. The caller must have checked that
 * the certificate corrects another record and did not fail verification. */
enum gz_err correction_read(const char *path, const struct verify_report *r,
                            struct correction *out);
void        correction_fini(struct correction *c);

/* A list of corrections. {0} is empty. */
struct corrections {
    size_t             n, cap;
    struct correction *list;
};
void        corrections_fini(struct corrections *c);
/* Appends *c and takes ownership of its strings, also on error. */
enum gz_err corrections_add(struct corrections *list, struct correction *c);
/* Finds and verifies the corrections of the record in report `r`. It searches the certificates
 * (*.gzcert) in the same folder as `path`. */
enum gz_err corrections_find_beside(const char *path, const struct verify_report *r,
                                    const struct policy_history *history, struct corrections *out);
