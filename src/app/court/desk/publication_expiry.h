/* Adds the service to the docket on the day on which a publication's period ends
 * (litigation/case/service.h), and tells the filer. */
#pragma once
#include "app/court/court_platform_context.h"

/* Starts as {0}. It follows the changes of suits, and starts over each day. */
struct publication_expiry {
    int64_t  day;
    uint64_t change_number;
    int64_t  retry_ms; /* when to start over for the suits that failed; 0: none did */
};
/* Looks at the next suit that has a publication. GZ_MISSING: none is left. */
enum gz_err publication_expiry_step(struct publication_expiry *x, const struct court *c,
                                    struct db *db);
