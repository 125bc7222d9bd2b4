/* What all acts on a motion (motion_work.h) have in common: they are checked against its state and
 * its loan, and stored as one turn. */
#pragma once
#include "app/litigation/filing/changed_filing.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/motion/motion_work.h"

/* GZ_CONFLICT: its state does not allow the act. */
enum gz_err motion_check_act(const struct motion_work *w, enum motion_act act);

/* The suit with its loan's history as of today. */
struct motion_basis {
    struct motion_suit   suit;
    struct loaded_suit   loaded;
    struct loan_facts    facts;
    struct loan_history *history;
    uint64_t             seq; /* of the loan's newest record before it was read */
};
void        motion_basis_fini(struct motion_basis *b); /* for DEFER */
enum gz_err motion_basis_read(const struct motion_work *w, struct motion_basis *out);
/* The same, and the errors of motion_check_fresh. */
enum gz_err motion_basis_check(const struct motion_work *w, struct motion_basis *out);

struct motion_turn {
    const char       *act;  /* "approved": in its story, and behind "motion_" in the audit trail */
    enum motion_state to;   /* as it is stored */
    struct bytes      says; /* a reason; empty: none */
    json_t           *more; /* further members of its line in the story; borrowed, or NULL */
    uint64_t          seq;  /* no record may have come behind this one; 0: any may */
    bool              ends_filing; /* for motion_turn_take: motion_end_filing comes first */
};
/* Before the transaction: tells it in the story, and seals that. */
enum gz_err motion_turn_prepare(struct motion_work *w, const struct motion_turn *t);
/* In it: gives up the motion's filing, if it has one. Where that may arrive yet, *is_free is false,
 * w->why says so, and it is only kept from going again. GZ_CONFLICT: the court has it. */
enum gz_err motion_end_filing(const struct motion_work *w, bool *is_free);
/* In it too. */
enum gz_err motion_turn_put(struct motion_work *w, const struct motion_turn *t);
/* All three, in a transaction of its own. */
enum gz_err motion_turn_take(struct motion_work *w, const struct motion_turn *t);

/* What of the task `changed` an amendment answers. */
struct amended_changes motion_covers(const struct motion *m);
