/* A stored motion: its text, state and history of actions. motion_workflow_actions.h has the
 * actions. Callers of the read functions must not hold the lock on the encryption keys
 * (key_gate.h). */
#pragma once
#include "app/decoded_filing_status.h"
#include "app/litigation/motion/motion_kind_dispatch.h"
#include "store/litigation/motion_row.h"

struct motion {
    struct motion_row   row;
    enum motion_kind    kind;
    /* The motion's current state: the stored one, updated if its filing has since been sent or
     * answered. */
    enum motion_state   state;
    /* The draft that a reviewer approves: {"text", "answers", "seen_seq", "borrower", "papers":
     * [{"name", "needs_seal", "sm3"}]}. "answers" holds the form answers that differ from the
     * defaults. "seen_seq" is the sequence number of the loan's newest record when the draft was
     * made. */
    json_t             *drafted;
    /* The content of the motion's documents and filing, as JSON borrowed from `drafted`. */
    const json_t       *text;
    /* The actions taken, oldest first: [{"act", "at_ms", "by": the person, "version", "says"?,
     * "on"?}]. */
    json_t             *history;
    /* The motion's online filing, whose id is 0 if there is none. */
    struct filing       filing;
    struct court_status status; /* the court's latest status for this motion */
    /* The day on which the court received the motion, or year 0. */
    struct date         submitted_on;
};
void motion_fini(struct motion *m); /* Frees its contents. Use with DEFER. */

/* Reads and decrypts one motion of the suit. GZ_MISSING: the suit has no motion with this
 * reference; GZ_ERASED: the loan's data was destroyed. */
enum gz_err motion_read(const struct litigation_context *l, const struct suit *s,
                        struct bytes reference, struct motion *out);
typedef enum gz_err (*motion_visitor)(void *ctx, const struct motion *m);
/* Visits the suit's motions, oldest first. */
enum gz_err   motions_of_suit(const struct litigation_context *l, const struct suit *s,
                              motion_visitor visit, void *ctx);
/* Sets *out to a new array of the bank's responses to defendants' documents
 * (app/plaintiff_response_to_defendant.h), from all of the suit's motions that the court has
 * received. */
enum gz_err   motion_list_filed_responses(const struct litigation_context *l, const struct suit *s,
                                          json_t **out);
/* Returns the newest item in the motion's history of actions (borrowed). */
const json_t *motion_last_action(const struct motion *m);

/* Encrypts the motion's drafted text into its database row, and sets the row's digest.
 * motion_encrypt_history encrypts the history of actions into the same row. */
enum gz_err motion_encrypt_text(const struct litigation_context *l, const struct suit *s,
                                struct motion *m);
enum gz_err motion_encrypt_history(const struct litigation_context *l, const struct suit *s,
                                   struct motion *m);
