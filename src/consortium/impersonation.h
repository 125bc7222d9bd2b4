/* What stands in a member's own name: each entry must be of a submission that its sender has noted
 * (log/sent_journal.h). One that is not means that somebody else signs with its key. The first is
 * kept as proof, and the member's file `stopped` is written: nothing is cosigned until a person has
 * removed it. All of them are noted in its file `disowned` and do not stop it again. */
#pragma once
#include "log/chain_files.h"

struct impersonation {
    const struct chain_files *chain;
    struct bytes              org;
    const char               *folder;    /* the node's */
    const char               *submitted; /* of its sender; NULL: it has none */
    uint64_t                  checked;   /* a size between submissions: up to there all is known */
};

/* All up to a committed size. GZ_MISSING: the sender has yet to rebuild its file. */
enum gz_err impersonation_check(struct impersonation *o, uint64_t size);
bool        impersonation_has_stopped(const struct impersonation *o);
