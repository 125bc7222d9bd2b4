/* The configuration of the courts' platform. */
#pragma once
#include "app/court/admission.h"
#include "process/process_config.h"

extern const struct config_row court_config[];
extern const size_t            court_config_n;

/* Who is admitted, from `filers`. The texts live as long as c; the list is the caller's to free.
 * GZ_MALFORMED with *why. */
enum gz_err court_read_admissions(const struct config *c, struct admission **list, size_t *n,
                                  struct buf *why);
/* One item of that list. GZ_MALFORMED: its key or one of its days. */
enum gz_err court_read_admission(const struct config *m, struct admission *out);
