/* The log and its courts as the bank's status tells of them. */
#pragma once
#include <jansson.h>

#include "app/bank.h"

/* What is known at one moment. */
struct log_seen {
    struct log_status   log;
    struct members_seen courts; /* n is 0 where nobody has asked them yet */
};
void    log_seen_take(const struct bank *bank, struct log_seen *out);
/* {"state","size","published_size","quorum_time","conflicts","witnesses":[{"name","size",
 * "failures_in_a_row","refused","state":"level"|"behind"|"silent"|null,"silent_since",
 * "standing":"active"|"frozen"|"suspended"|"removed"}],"has_quorum":true|false|null,"needed",
 * "waiting_since","is_chain"}: has_quorum: those who answer suffice; needed: so many do, whichever
 * they are, or null; times are Unix seconds, or null. */
json_t *log_seen_json(const struct bank *bank, const struct log_seen *seen);
