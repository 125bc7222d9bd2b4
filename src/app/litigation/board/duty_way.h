/* What the page of today offers for a duty: how our own work stands, one act, and the place where
 * that act is done. The way changes with drafts and approvals; the duty and its day do not. */
#pragma once
#include "litigation/day_task.h"

enum duty_place_kind {
    PLACE_LOAN,     /* the loan's last days, at this right */
    PLACE_DRAFT,    /* the loan as it could be drafted */
    PLACE_SUIT,     /* the suit's page; without one the loan's */
    PLACE_DAYS,     /* the same, at this right among its last days */
    PLACE_COURSE,   /* the same, at its stages */
    PLACE_MOTION,   /* the same, at the form of the duty's motion */
    PLACE_CASE,     /* the case on the board of filings */
    PLACE_REVIEW,   /* the draft in the reviewer's queue */
    PLACE_LETTER,   /* the letters of the kind that `page` names */
    PLACE_WORKLIST, /* the loan's item in the worklist that `page` names */
    PLACE_PAGE      /* `page` itself */
};
struct duty_way {
    const char          *key;
    const char          *state; /* a sentence; NULL: what the table of last days asks for */
    const char          *act;
    enum duty_place_kind place;
    const char          *page; /* where many are done at once; NULL: one by one */
    const char          *kind; /* of a task: what its row is called */
};

/* Of the rows of the last days, where no task of a suit gives the way. */
enum duty_way_name {
    WAY_SUE,
    WAY_MEND,
    WAY_SENDING,
    WAY_AWAIT_REVIEW,
    WAY_DECIDE,
    WAY_WAIVED,
    WAY_CONFIRM_WAIVER,
    WAY_CALL,
    WAY_ASK_GUARANTOR,
    WAY_LETTER_UNDER_PLAN,
    WAY_SUIT_UNDER_PLAN,
    WAY_PROVE_DEMAND,
    WAY_UNKNOWN_GUARANTEE,
    WAY_HELD,
    WAY_HELD_DEBTOR,
    WAY_HELD_GUARANTOR,
    WAY_SUPPLEMENTED,
    WAY_FEE_SENT,
    WAY_ASK_COURT,
    WAY_HEARING,
    WAY_ATTENDED,
    WAY_CLASH,
    WAY_APPEAL,
    WAY_WRITE_MOTION,
    WAY_MOTION_DRAFTED,
    WAY_MOTION_IN_REVIEW,
    WAY_MOTION_SENDING,
    WAY_RENEWAL_ASKED,
    WAY_INSTALMENT,
    WAY_UNCOUNTED,
    WAY_OF_SUIT,
    WAY_OF_LOAN,
    WAYS
};
const struct duty_way *duty_way_named(enum duty_way_name name);
const struct duty_way *duty_way_of_task(enum day_task_kind kind);
