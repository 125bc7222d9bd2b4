/* The actions on a motion: one person drafts it and submits it for review, another approves that
 * exact version, it gets the bank's seal, and it is filed with the court. Each action is audited.
 * Callers must not be in a transaction or hold the lock on the encryption keys (key_gate.h).
 *
 * On refusal, *why has a message. GZ_CONFLICT: not possible in the current state; GZ_MALFORMED: the
 * input is invalid; GZ_DENIED: the user would review his own motion; GZ_BUSY: try again. */
#pragma once
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/stamped_scan_upload_queue.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/motion/stored_motion.h"

enum {
    MOTION_REASON_MAX = 500, /* the longest reason for an action, in bytes */
    MOTION_STEPS_MAX = 400,  /* the most actions in one motion's history */
    MOTIONS_MAX = 200,       /* the most motions of one suit */
};

/* Callbacks for filing on a court's website through an RPA robot. All zero if there are no
 * robots. */
struct motion_robot_callbacks {
    void *ctx;
    /* Checks that a robot can file this kind of motion on `court_website`. GZ_MISSING: no robot
     * script does that. Other errors come with a message in *why. */
    enum gz_err (*check_can_file)(void *ctx, struct db *db, const char *court_website,
                                  const char *kind, struct buf *why);
    /* Creates the robot's task of filing the motion. The callback runs inside the transaction that
     * stores the filing, and *task receives the task's ID. */
    enum gz_err (*create_task)(void *ctx, struct db *db,
                               const struct robot_order_to_file_on_website *order, int64_t *task);
    /* Whether a robot has a script for filing suits, and the court's permission to use it. */
    bool (*can_file_suits)(void *ctx, struct db *db);
};

/* The context of one action on a motion, such as drafting or approving. The struct owns `motion`
 * and borrows the rest. Zero `motion` for a first draft, and reload it after each action. */
struct motion_action_context {
    const struct litigation_context     *l;
    const struct account                *by;
    const struct suit                   *suit;
    const struct motion_robot_callbacks *robots;
    struct buf                          *why;
    struct motion                        motion;
};
/* Frees its contents. Use with DEFER. */
void motion_action_context_fini(struct motion_action_context *w);

/* --- drafting a motion (motion_draft.c) ------------------------------------------------------- */

/* Makes a first draft, or a new version of w->motion. A suit has at most one open motion of each
 * kind. */
enum gz_err motion_create_or_update_draft(struct motion_action_context *w, enum motion_kind kind,
                                          const json_t *answers);

/* --- reviewing a motion (motion_review.c) ----------------------------------------------------- */

enum gz_err motion_submit_for_review(struct motion_action_context *w);
/* Approves the motion, and then applies the bank's seal and files it, where that can be done
 * automatically. If sealing or filing fails, the call still succeeds, and the motion's history has
 * the reason. GZ_CONFLICT: the motion has warnings, and the reviewer has not confirmed them. */
enum motion_warnings { MOTION_WARNINGS_UNCONFIRMED, MOTION_WARNINGS_CONFIRMED };
enum gz_err motion_approve(struct motion_action_context *w, enum motion_warnings warnings);
enum gz_err motion_return_to_drafter(struct motion_action_context *w, struct bytes reason);
enum gz_err motion_discard(struct motion_action_context *w, struct bytes reason);
/* Whether `who` drafted the motion and so may not review it. */
bool        motion_is_drafted_by(const struct motion *m, const struct account *who);

/* --- putting the bank's seal on a motion (motion_official_seals.c) ---------------------------- */

/* motion_read_seal_checklist lists a motion's documents, and whether each needs or has the bank's
 * seal. motion_render_documents_for_sealing does the same and also renders the PDFs. */
enum gz_err motion_read_seal_checklist(const struct motion_action_context *w,
                                       struct suit_seal_checklist         *out);
enum gz_err motion_render_documents_for_sealing(const struct motion_action_context *w,
                                                struct suit_seal_checklist         *out);
/* Three ways to get the bank's seal on a motion's documents. The first function calls the signing
 * service. The second queues scans of hand-stamped pages for automatic checking. The third accepts
 * such scans because a person confirms the seal. */
enum gz_err stamp_motion_via_signing_service(const struct motion_action_context *w,
                                             struct documents_to_seal_selection  documents);
enum gz_err motion_upload_stamped_scans(const struct motion_action_context *w,
                                        struct scan_batch_upload            upload);
enum gz_err motion_confirm_hand_stamped_scans(
    const struct motion_action_context              *w,
    const struct staff_confirmation_of_stamped_scan *confirmation);

/* --- filing a motion with the court, online or in person -------------------------------------- */

enum motion_filing_channel { MOTION_BY_API, MOTION_BY_ROBOT, MOTION_AT_COUNTER };
/* Chooses how the motion reaches the court: in the same way as its suit (API or robot) if the court
 * accepts this kind of motion that way, and otherwise at the court's counter. */
enum gz_err motion_choose_filing_channel(const struct motion_action_context *w,
                                         enum motion_filing_channel         *out);
/* Queues the motion's filing. The caller wakes the job that sends filings. */
enum gz_err motion_queue_filing(struct motion_action_context *w);
/* Appends a ZIP whose one folder holds the documents of an approved motion that is still current,
 * and notes the download in its history. */
enum gz_err motion_package_write(struct motion_action_context *w, struct buf *out);
/* Stores that staff filed the motion in person at the court on `day`. `receipt_scan`, the court's
 * receipt, becomes an evidence record, which the caller then has put on the chain. */
enum gz_err motion_mark_filed_in_person(struct motion_action_context    *w,
                                        const struct permission_request *permit, struct bytes day,
                                        struct bytes receipt_scan);
/* Checks that a filing may still be sent. Call it right before a robot submits the filing.
 * GZ_CONFLICT: the filing belongs to an outdated motion. */
enum gz_err motion_check_before_sending(const struct litigation_context *l, int64_t filing_id,
                                        struct buf *why);
/* Holds back a motion's queued filing if the motion has become outdated, and then returns GZ_BUSY.
 * Call this before sending the filing through the API. */
enum gz_err motion_hold_filing_if_outdated(const struct litigation_context *l,
                                           const struct filing             *f);
