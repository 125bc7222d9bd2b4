/* Monitors how much of the evidence log each witness (a court) has cosigned. A thread polls each
 * witness's public checkpoint URL, so an unreachable court is noticed within seconds, even while
 * nothing is submitted. A witness that does not answer does not affect the others' status. All
 * functions except open and close are thread-safe. */
#pragma once
#include "witness/log_service.h"

enum {
    MEMBER_NAME_MAX = 255,
    MEMBER_ANSWER_MS = 2000,
    MEMBER_EVERY_MS = 2000,
    /* A witness that cosigns this long after the other witnesses counts as late. */
    MEMBER_SLOW_S = 5,
    MEMBER_WAIT_S = 10, /* A stall is reported after this long without cosigning progress. */
};

struct polled_witness_status {
    char              name[MEMBER_NAME_MAX + 1];
    bool              is_reachable;
    /* Unix time of the first failed poll. 0 if the witness answers. */
    int64_t           unreachable_since_s;
    /* The last log size that the witness cosigned, kept while it does not answer. 0 if unknown. */
    uint64_t          size;
    uint64_t          cosigned_s; /* When the witness last cosigned, in Unix seconds. */
    /* True if the witness has not yet cosigned log entries that the other witnesses cosigned more
     * than MEMBER_SLOW_S seconds ago. */
    bool              is_behind;
    enum log_standing membership_state;
};
struct members_seen {
    /* The number of witnesses. 0 until the first round of polls has finished. */
    size_t                       n;
    struct polled_witness_status members[LOG_WITNESSES_MAX];
    bool                         has_quorum; /* The witnesses that answer form a quorum. */
    /* Since when cosigning has stalled, in Unix seconds. 0 if the stall is shorter than
     * MEMBER_WAIT_S. */
    int64_t                      waits_since;
};

struct member_watch;
/* Starts a thread that polls the log's witnesses. log and origin must outlive *out. */
enum gz_err member_watch_open(struct log_service *log, struct bytes origin,
                              struct member_watch **out);
void        member_watch_close(struct member_watch **w); /* Stops the thread. Use with DEFER. */
void        member_watch_get(struct member_watch *w, struct members_seen *out);
/* Returns whether cosigning has stalled: too few witnesses answer, or log entries have waited too
 * long for their cosignatures. */
bool        members_are_stuck(const struct members_seen *seen);
/* Returns k if any k witnesses form a quorum under the chain's policy. Returns 0 if the policy
 * requires particular witnesses, or has too many witnesses to try all combinations. */
unsigned    policy_witness_quorum_size(const struct policy *policy);
