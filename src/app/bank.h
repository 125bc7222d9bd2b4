/* What the bank's use cases work with. Everything is the caller's and outlives them. */
#pragma once
#include "app/key_gate.h"
#include "document/signature/signature_roots.h"
#include "host/signer.h"
#include "intake/catalog.h"
#include "store/db/db_pool.h"
#include "vault/blob.h"
#include "vault/keeper_file.h"
#include "witness/log_service.h"
#include "witness/member_watch.h"
#include "witness/witness_clock.h"

struct bank {
    enum suite                  suite;
    struct bytes                organisation, origin, policy_text; /* as in the genesis */
    const struct policy        *policy;                            /* of the genesis */
    const struct catalog       *catalog;
    struct vault               *vault;    /* of business facts */
    struct vault               *identity; /* of what says whose they are; has the keyed hashes */
    struct log_service         *log;
    struct signer              *submission_signer, *receipt_signer;
    int64_t                     publish_within_s; /* what a receipt promises */
    int files_in_minute; /* of the day: by then the night's files have come */
    const char                 *submitted_path;   /* H(body) of each submission, a line each */
    const char                 *folder;           /* where comeback.h asks; NULL: nobody is asked */
    struct witness_clock_check *clock;
    struct member_watch        *members; /* how the courts are; NULL: nobody asks them */

    struct db_pool  *pool; /* of a running process, for its doors and jobs; else NULL */
    struct key_gate *gate; /* for whoever opens a matter's keys; NULL: nobody else is there */

    const struct keepers *keepers; /* of the master keys; NULL: none */

    /* Of the signers of originals; NULL: none is trusted. */
    const struct signature_roots *signature_roots;
};

static inline struct vault *bank_vault(const struct bank *b, enum vault_side side)
{
    return side == SIDE_IDENTITY ? b->identity : b->vault;
}
