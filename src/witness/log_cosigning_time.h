/* Finds when the witnesses first cosigned a log entry. If the log server is remote, it is asked for
 * the first checkpoint that includes the entry, because this process may have missed that
 * checkpoint. */
#pragma once
#include "witness/log_service.h"

struct first_cosigning_time_of_log_entry {
    /* When the entry was first cosigned, in Unix seconds. 0 if it is not cosigned yet. */
    uint64_t time;
    /* True if `time` is certain to be the entry's first cosigning. False if the remote log server
     * could not be asked for an earlier checkpoint. */
    bool     is_known_earliest;
};
/* Finds when the witnesses first cosigned the entry at this log index. It may block for up to
 * REMOTE_LOOKUP_MS while it queries a remote log server. */
struct first_cosigning_time_of_log_entry log_find_cosigning_time(struct log_service *s,
                                                                 uint64_t            index);
/* Whether the checkpoint of this size has only the bank's own signature. */
bool         log_checkpoint_is_self_signed(struct log_service *s, uint64_t size);
/* The same of the checkpoint that a certificate of this entry would have. */
bool         log_entry_is_self_signed(struct log_service *s, uint64_t index);
/* Returns the bank's full name while nobody else has signed its log, and otherwise nothing. A court
 * that is admitted changes this only with its first signature. */
struct bytes log_self_signer(struct log_service *s);
