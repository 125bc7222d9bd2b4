/* The configuration of the courts' platform. */
#pragma once
#include <jansson.h>

#include "app/court/admission.h"
#include "process/process_config.h"

/* The platform's name on its pages, and the unit of its administrators. */
#define COURT_HOUSE "法院受理"

extern const struct config_row court_config[];
extern const size_t            court_config_n;

/* Who is admitted, from `filers`. The texts live as long as c; the list is the caller's to free.
 * GZ_MALFORMED with *why. */
enum gz_err court_read_admissions(const struct config *c, struct admission **list, size_t *n,
                                  struct buf *why);
/* One item of that list. GZ_MALFORMED: its key or one of its days. */
enum gz_err court_read_admission(const struct config *m, struct admission *out);

/* Returns a new directory (document/paper_head.h). The verification page is on the host of
 * `party_url`, or else of `pages_url`. */
json_t *court_read_directory(const struct config *c);

enum { IDENTITY_KEYS_MAX = 8 };
struct identity_keys {
    size_t           n;
    struct admission list[IDENTITY_KEYS_MAX];
};
struct config_defect {
    const char *row, *sentence; /* NULL: there is none */
};
/* Reads `identity_keys`, and returns the first defect in the settings of the page for defendants.
 */
struct config_defect court_read_party_entry(const struct config *c, struct identity_keys *out);
