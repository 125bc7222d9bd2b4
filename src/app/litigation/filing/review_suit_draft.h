/* The review of a suit by someone other than its drafter: approving it, returning it with a reason,
 * or dropping it. */
#pragma once
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/litigation_context.h"
#include "base/time.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

struct suit_review_request {
    enum suit_draft_action action; /* any action except SUIT_DRAFT */
    struct bytes           reference;
    /* The version of the draft that was reviewed; 0 accepts any version */
    uint64_t               version;
    bool are_warnings_confirmed;   /* the reviewer confirms having read the warnings (提醒) */
    bool is_declaration_confirmed; /* he confirms only that the complaint declares the loan due */
    struct bytes reason;           /* required for SUIT_RETURN and SUIT_DROP */
};
/* Checks that the user may perform this review action on the suit in its current state. The
 * documents' content is not checked. GZ_DENIED: the user lacks the role, drafted the suit or is its
 * officer. GZ_CONFLICT: the suit is in the wrong state. */
enum gz_err suit_check_review_allowed(struct db *db, const struct account *by,
                                      enum suit_draft_action act, const struct suit *s,
                                      struct buf *why);
/* Performs the review. Errors, explained in *why:
 * - GZ_DENIED: the user lacks the role, drafted the suit or is its officer.
 * - GZ_MISSING: there is no such suit.
 * - GZ_CONFLICT: the suit or its loan's records (suit_changes_since_draft.h) have changed, the suit
 * is in the wrong state, or a screening result stops it. */
enum gz_err suit_apply_review(const struct litigation_context *l, const struct account *by,
                              const struct suit_review_request *r, struct time now,
                              struct buf *why);
/* Asks the gate about a step that a person takes, and refuses as suit_gate_refuse does. If the loan
 * is no longer overdue, the suit is also dropped, unless a court may have it. The caller zeroes and
 * frees *out. Call this outside a transaction. */
enum gz_err suit_pass_gate_or_drop(const struct litigation_context *l, const struct account *by,
                                   struct loaded_suit *s, enum suit_way way, struct suit_gate *out,
                                   struct buf *why);
/* Whether the user may release the suit from its holds. He must be one who could approve it. */
bool        suit_user_may_release(const struct litigation_context *l, const struct account *by,
                                  const struct suit *s, const struct suit_gate *gate);
/* Releases the version that `r` names (suit_gate_release), for its reason. */
enum gz_err suit_apply_release(const struct litigation_context *l, const struct account *by,
                               const struct suit_review_request *r, struct buf *why);
/* Drops a suit in the name of the user `by`, inside the caller's transaction. GZ_CONFLICT: a court
 * has the suit or may still get it, and the caller must roll back. */
enum gz_err suit_drop_if_not_at_court(const struct litigation_context *l, const struct account *by,
                                      const char *reference, const char *reason);
