/* What people do with a motion: one drafts it and sends it to review, another approves that very
 * version, it is sealed, and it goes to the court as a filing about its suit. All is done outside
 * of a transaction and of the key gate, and each act is a line of the audit trail.
 *
 * Refusals have a sentence in *why. GZ_CONFLICT: not as things stand; GZ_MALFORMED: what he has
 * said; GZ_DENIED: his own motion; GZ_BUSY: try again. */
#pragma once
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/seal_pile.h"
#include "app/litigation/filing/seal_service.h"
#include "app/litigation/motion/motion.h"

enum {
    MOTION_REASON_MAX = 500, /* bytes */
    MOTION_STEPS_MAX = 400,  /* of its story */
    MOTIONS_MAX = 200,       /* of one suit */
};

/* Who hands in on a court's site. All zero: nobody does. */
struct motion_robots {
    void *ctx;
    /* GZ_MISSING: no flow hands in this kind there. Other errors come with *why. */
    enum gz_err (*check)(void *ctx, struct db *db, const char *system, const char *kind,
                         struct buf *why);
    /* In the transaction that stores the filing, as the order of a site_way. */
    enum gz_err (*order)(void *ctx, struct db *db, const struct site_order *order, int64_t *task);
};

/* All is borrowed but the motion, which is all zero before its first draft. After an act it has to
 * be read anew. */
struct motion_work {
    const struct litigation    *l;
    const struct account       *by;
    const struct suit          *suit;
    const struct motion_robots *robots;
    struct buf                 *why;
    struct motion               motion;
};
void motion_work_fini(struct motion_work *w); /* for DEFER */

/* --- drafting (motion_draft.c) ---------------------------------------------------------------- */

/* A first draft, or a new version of w->motion. A suit has one of each kind in hand. */
enum gz_err motion_draft(struct motion_work *w, enum motion_kind kind, const json_t *answers);

/* --- reviewing (motion_review.c) -------------------------------------------------------------- */

enum gz_err motion_submit(struct motion_work *w);
/* It is then sealed and handed in as far as that needs no person. What stops that is no error: the
 * motion stays approved, and its story says why. */
enum gz_err motion_approve(struct motion_work *w);
enum gz_err motion_return(struct motion_work *w, struct bytes reason);
enum gz_err motion_drop(struct motion_work *w, struct bytes reason);
/* Has he drafted it, so that somebody else reviews? */
bool        motion_is_own(const struct motion *m, const struct account *who);

/* --- sealing (motion_seals.c) ----------------------------------------------------------------- */

/* Its papers with their seals, which are kept and checked as those of its suit. The first draws
 * nothing, and is for showing how they stand. */
enum gz_err motion_seals_read(const struct motion_work *w, struct suit_seals *out);
enum gz_err motion_seals_print(const struct motion_work *w, struct suit_seals *out);
/* By the signing service; from scans, which are read in the background; by a person's word. */
enum gz_err motion_seal(const struct motion_work *w, struct seal_scope scope);
enum gz_err motion_take_scans(const struct motion_work *w, struct pile_order order);
enum gz_err motion_vouch(const struct motion_work *w, const struct sheets_word *word);

/* --- handing in (motion_filing.c, motion_counter.c) ------------------------------------------- */

enum motion_way { MOTION_BY_INTERFACE, MOTION_BY_ROBOT, MOTION_AT_COUNTER };
/* A motion goes where its suit went, if the court takes its kind there. */
enum gz_err motion_way_of(const struct motion_work *w, enum motion_way *out);
/* The caller wakes whoever sends filings. */
enum gz_err motion_file(struct motion_work *w);
/* A person has handed it in. scan: of the court's receipt, which is fixed as a record; the caller
 * has that published. */
enum gz_err motion_note_counter(struct motion_work *w, const struct permit *permit,
                                struct bytes day, struct bytes scan);
/* Right before a robot submits a filing. GZ_CONFLICT: it is that of a motion which is out of date.
 */
enum gz_err motion_check_sending(const struct litigation *l, int64_t filing_id, struct buf *why);
/* Before a filing goes by the interface, for which it may have waited long. GZ_BUSY: it is that of
 * a motion which is out of date, and it is held. */
enum gz_err motion_let_go(const struct litigation *l, const struct filing *f);
