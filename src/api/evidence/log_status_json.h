/* Encodes the state of the evidence log, and of the courts that cosign it, for the bank's status
 * report. */
#pragma once
#include <jansson.h>

#include "app/bank.h"

/* A snapshot of the evidence log's state and of the courts that cosign the log. */
struct log_seen {
    struct log_status   log;
    struct members_seen courts; /* The list is empty until the courts have been polled. */
};
void    log_seen_take(const struct bank *bank, struct log_seen *out);
/* Returns the log's status as JSON: {"state", "size", "published_size", "quorum_time", "conflicts",
 * "witnesses", "has_quorum", "needed", "waiting_since", "is_chain"}. Times are Unix seconds or
 * null.
 * - "has_quorum": whether the reachable courts form a quorum; null before the first poll.
 * - "needed": how many courts always suffice for a quorum; null if there is no such number.
 * - "witnesses": each is {"name", "size", "failures_in_a_row", "refused", "silent_since",
 *   "state": "level"|"behind"|"silent"|null, "standing":
 * "active"|"frozen"|"suspended"|"removed"}. */
json_t *log_seen_json(const struct bank *bank, const struct log_seen *snapshot);
