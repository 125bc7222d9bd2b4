/* By when an entry was cosigned. Who follows a log that others keep has only the checkpoints that
 * came while it ran, so the log is asked for the first one that covers the entry. */
#pragma once
#include "witness/log_service.h"

struct log_cosigned {
    uint64_t time;     /* Unix seconds; 0: not published yet */
    bool     is_first; /* false: the log did not tell, and an earlier checkpoint may cover it */
};
/* May wait for the log, at most REMOTE_LOOKUP_MS. */
struct log_cosigned log_cosigned_find(struct log_service *s, uint64_t index);
