/* Says whether a suit may leave the bank. Every way out asks here, and the suit's page shows the
 * same answer. Call these functions outside a transaction. tests/e2e/test_suit_gate.py tries every
 * hold against every way, and reads both lists below. */
#pragma once
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/screening_results.h"
#include "store/people/user_account.h"

/* The ways out: X(constant). FILING queues a suit, which SENDER or ROBOT later delivers. */
#define SUIT_WAYS(X)                                                                               \
    X(APPROVAL)                                                                                    \
    X(SEAL)                                                                                        \
    X(DOWNLOAD)                                                                                    \
    X(DRY_RUN)                                                                                     \
    X(FILING)                                                                                      \
    X(SENDER)                                                                                      \
    X(ROBOT)                                                                                       \
    X(HAND_IN)

/* The causes of a hold, in the order in which they are told: X(constant, the task of a filing that
 * waits for it, title). Only a new draft ends OUTDATED, so no filing waits for that. During
 * IMPORTING, a loan has no new balance yet, so a filing waits as it does for LACKING. Stored
 * releases depend on the constants' names. */
#define SUIT_HOLDS(X)                                                                              \
    X(OUTDATED, NONE, "起草后记录有变更")                                                          \
    X(EXPIRED, HELD_EXPIRED, "诉讼时效或保证期间已届满")                                           \
    X(CONFLICT, HELD_CONFLICT, "各系统数据不一致")                                                 \
    X(LACKING, HELD_LACKING, "贷款没有新的余额")                                                   \
    X(IMPORTING, HELD_LACKING, "新的余额正在导入")                                                 \
    X(STOPPED, HELD_STOPPED, "新业务已暂停")

enum suit_way {
#define SUIT_WAY_ENUM(constant) SUIT_WAY_##constant,
    SUIT_WAYS(SUIT_WAY_ENUM)
#undef SUIT_WAY_ENUM
};
enum suit_hold {
#define SUIT_HOLD_ENUM(constant, ...) SUIT_HOLD_##constant,
    SUIT_HOLDS(SUIT_HOLD_ENUM)
#undef SUIT_HOLD_ENUM
        SUIT_HOLD_NONE
};
const char            *suit_hold_title(enum suit_hold hold);
enum filing_staff_task suit_hold_task(enum suit_hold hold);

/* The actions in the audit log from which the gate learns of a release, and that the court's
 * validation has sent a filing back. */
#define SUIT_RELEASED_ACTION "suit_released"
#define SUIT_UNTAKEN_ACTION  "suit_untaken"

struct suit_gate {
    struct screening_results findings; /* the draft's results, as suit_gate_rescreen gives them */
    struct suit_changes      changes;  /* the loan's changes since the draft */
    struct buf               reasons[SUIT_HOLD_NONE]; /* cause and remedy; empty: no such hold */
    struct buf               facts[SUIT_HOLD_NONE]; /* what each reason says, without its wording */
    bool                     is_version_at_court;   /* a court has this version, or may have it */
};
void suit_gate_fini(struct suit_gate *g); /* Use with DEFER. */

/* Finds the holds that can close this way. Every hold can close SUIT_WAY_FILING, so that answer
 * serves for all ways. The caller zeroes *out, and frees it even after an error. */
enum gz_err    suit_gate_read(const struct litigation_context *l, struct loaded_suit *s,
                              enum suit_way way, struct suit_gate *out);
/* Returns the first hold that closes the way, or SUIT_HOLD_NONE. */
enum suit_hold suit_gate_hold(const struct suit_gate *g, enum suit_way way);
/* If a hold closes the way, explains it in *why and returns GZ_CONFLICT, or GZ_BUSY for a stop. */
enum gz_err    suit_gate_refuse(const struct suit_gate *g, enum suit_way way, struct buf *why);
/* suit_gate_read and suit_gate_refuse in one. */
enum gz_err    suit_gate_check(const struct litigation_context *l, const struct suit *s,
                               enum suit_way way, struct buf *why);
/* Checks the download of a version, and keeps the version so that staff can name it as handed in.
 * A version that is not approved is no paper for a court, and always passes. */
enum gz_err suit_gate_pass_download(const struct litigation_context *l, const struct suit *version,
                                    struct buf *why);

/* Gives the results that were stored with the draft, with today's time limits and the conflicts
 * that robots have found since. What a reviewer has released is only a warning. */
enum gz_err suit_gate_rescreen(const struct litigation_context *l, struct loaded_suit *s,
                               struct screening_results *out);

/* Whether a reviewer may release the approved suit from its holds: they need no new draft, and one
 * of the loan's rights is about to end. */
bool        suit_gate_may_release(const struct litigation_context *l, const struct suit *s,
                                  const struct suit_gate *g);
/* Releases this version from its present holds. A hold whose facts change is a new one. The
 * caller has checked the reviewer. `reason` goes to the audit log, so it must name nobody.
 * GZ_CONFLICT, with *why: there is nothing that may be released. */
enum gz_err suit_gate_release(const struct litigation_context *l, const struct account *by,
                              const struct suit *s, struct bytes reason, struct buf *why);
/* Notes that the court's validation has sent the filing back. Call it outside a transaction. */
enum gz_err suit_gate_note_untaken(struct db *db, int64_t filing_id);
