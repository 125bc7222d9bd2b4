/* What the draft of a judgment reports about the trial: who attended, what each side has pleaded,
 * and the results of verifying the evidence. In the template data/forms/judgment.txt these values
 * are named `trial.…`. */
#pragma once
#include "app/court/desk/judgment_award_calculation.h"
#include "app/court/desk/decision_draft_docx.h"

/* An element of any of the lists in a draft judgment. The comments in the template
 * data/forms/judgment.txt say which members each list uses. */
struct draft_list_item {
    struct bytes what, text;
    struct date  on;
    struct money amount;
    uint64_t     number;
};
extern const struct suit_object_schema draft_list_item_group;

struct judgment_pleadings {
    struct date              hearing_on;
    bool                     is_amended;
    /* Lists of struct draft_list_item: the parties who missed the hearing. Those in `published`
     * were summoned by public notice (公告). */
    struct suit_struct_array absent, published;
    bool                     has_default; /* true if a defendant was absent from the hearing */
    struct bytes             claims, story;
    struct suit_struct_array answers;
    uint64_t                 verified_n;
    /* The plaintiff's exhibits, and those of them that could not be verified. */
    struct suit_struct_array exhibits, unverified;
    /* The exhibits that a defendant or the judge doubts. Each has a finding of its own. */
    struct suit_struct_array challenged;
    /* The verified exhibits without an objection. Of those, each that is not shown to be timely is
     * either imported, or recorded late, or has an unknown delay. */
    uint64_t                 admitted_n, imported_n, late_n, undated_n;
    bool                     has_unread_objection; /* It is on paper, or in the case system. */
    bool                     are_all_absent;       /* No defendant has attended. */
    /* The day up to which the loan's records are proved complete; year 0: they are not. */
    struct date              records_until;
    bool lacks_records; /* The plaintiff has not delivered them, or not kept them current. */
    /* The numbers of two clauses of the contract. Each is empty if it is unknown or in doubt. */
    struct bytes acceleration_clause, costs_clause;
    struct date  notified_on; /* when the notice of acceleration is said to have arrived */
    /* A complaint has declared the loan due, and reached the borrower on `served_on`. */
    bool         is_declared;
    struct date  served_on;
    /* Whom it had reached by then, unless that is the only borrower (struct draft_list_item). */
    struct suit_struct_array served;
    /* A defendant is sued as a successor besides his own ground, which no order covers. */
    bool                     has_second_ground;
    struct bytes earlier_suit; /* what the plaintiff says of an earlier suit on this loan */
};
extern const struct suit_object_schema judgment_pleadings_group;

/* Collects what the draft judgment reports about the trial. Texts and lists are allocated in
 * `pool`, which the caller checks for a failed allocation. */
struct judgment_pleadings judgment_pleadings_collect(const struct case_award_calculation *a,
                                                     struct memory_pool                  *pool);
