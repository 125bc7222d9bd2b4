/* Older releases marked an operative part as compared if its figures occurred anywhere in the
 * paper. Each such part is compared once more, as text. The part stays unchanged. If the paper has
 * another figure, period or party, the suit's status says so (part_differs_since). */
#pragma once
#include "app/court/court_platform_context.h"

/* Starts as {0}. It follows the changes of suits, because a restore or a struck correction can
 * bring an old part back. */
struct operative_recheck {
    uint64_t change_number;
    int64_t  retry_ms; /* when to start over for the suits that failed; 0: none did */
};
/* Looks at the next suit. GZ_MISSING: none is left. */
enum gz_err operative_recheck_step(struct operative_recheck *r, const struct court *c,
                                   struct db *db);
