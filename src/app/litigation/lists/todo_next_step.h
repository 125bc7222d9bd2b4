/* The next step that the to-do page suggests for an item: a sentence on the current status, one
 * action, and a link to the page for that action. Drafts and approvals change the next step, but
 * not the item or its deadline. */
#pragma once
#include "litigation/daily_todo_list.h"

enum todo_link_target {
    PLACE_LOAN,  /* the loan's web page, scrolled to this deadline */
    PLACE_DRAFT, /* the preview of the suit drafted for the loan */
    PLACE_SUIT,  /* the suit's page, or the loan's if there is no suit */
    /* The suit's page, or the loan's if there is no suit, scrolled to this deadline. */
    PLACE_DAYS,
    PLACE_PROGRESS, /* the progress section of the suit's page */
    PLACE_MOTION,   /* the suit's page, at the form for the motion that is due */
    PLACE_CASE,     /* the case's row on the web page that lists filings */
    PLACE_REVIEW,   /* the draft suit in the reviewer's queue */
    /* Links to the page for writing letters. todo_next_step.page names the kind of letter. */
    PLACE_LETTER,
    /* Links to the loan's row on another list page, whose URL is in todo_next_step.page. */
    PLACE_WORKLIST,
    PLACE_PAGE /* links to the fixed URL in todo_next_step.page */
};
struct todo_next_step {
    const char           *key;
    /* A sentence on the state of the bank's work; NULL: use the deadline's own to-do text. */
    const char           *status_text;
    const char           *button_label;
    enum todo_link_target link_target;
    const char           *page;  /* the web page for handling many to-do items at once, or NULL */
    const char           *title; /* the title shown on the to-do page for a task */
};

/* The next steps that the to-do page can suggest for meeting a deadline. */
enum todo_next_step_id {
    NEXT_SUE,
    NEXT_EDIT,
    NEXT_SENDING,
    NEXT_AWAIT_REVIEW,
    NEXT_DECIDE,
    NEXT_WAIVED,
    NEXT_CONFIRM_WAIVER,
    NEXT_CALL,
    NEXT_ASK_GUARANTOR,
    NEXT_LETTER_UNDER_PLAN,
    NEXT_SUIT_UNDER_PLAN,
    NEXT_PROVE_DEMAND,
    NEXT_UNKNOWN_GUARANTEE,
    NEXT_HELD,
    NEXT_HELD_DEBTOR,
    NEXT_HELD_GUARANTOR,
    NEXT_SUPPLEMENTED,
    NEXT_FEE_SENT,
    NEXT_ASK_COURT,
    NEXT_CHOOSE_ATTENDEE,
    NEXT_ATTENDED,
    NEXT_CLASH,
    NEXT_APPEAL,
    NEXT_WRITE_MOTION,
    NEXT_MOTION_DRAFTED,
    NEXT_MOTION_IN_REVIEW,
    NEXT_MOTION_SENDING,
    NEXT_RENEWAL_ASKED,
    NEXT_INSTALMENT,
    NEXT_UNCOUNTED,
    NEXT_OF_SUIT,
    NEXT_OF_LOAN,
    NEXT_TELL_COURT,
    NEXT_FREEZE_END,
    NEXT_LIFT_FREEZE,
    NEXT_JUDGMENT_RECEIPT,
    NEXT_STEPS
};
const struct todo_next_step *todo_next_step_by_id(enum todo_next_step_id name);
const struct todo_next_step *todo_next_step_for_task_kind(enum daily_todo_kind kind);
