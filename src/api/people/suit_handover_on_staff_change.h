/* Hands a staff member's open suits to a colleague when the person leaves, changes role or branch,
 * or is suspended. Administrators see only how many suits there are. */
#pragma once
#include "app/form/input_form.h"
#include "app/litigation/lists/reassign_suits.h"
#include "store/people/staff_account_lifecycle.h"

/* The open suits of all staff, and who could take them over. A zeroed struct means that nobody has
 * a suit, which is always so on a court's server. */
struct staff_suit_assignments {
    struct officer_caseloads      load;
    struct new_officer_candidates successors;
};
void staff_suit_assignments_fini(struct staff_suit_assignments *c);

enum suit_handover_cause {
    HANDOVER_STAFF_LEAVES, /* The person leaves, so all their open suits are handed over. */
    /* The person changes role or branch, and hands over the suits that they can then no longer work
     * on. */
    HANDOVER_STAFF_TRANSFERS,
    /* The person stays, and hands over only the suits that they are no longer allowed to work
     * on. */
    HANDOVER_ACCESS_LOST,
};
/* Appends the suits that need a successor, as struct assigned_suit. */
enum gz_err suit_handover_list_suits(const struct staff_suit_assignments *c,
                                     const struct staff_member *s, enum suit_handover_cause cause,
                                     struct buf *out);
/* If the staff member has open suits that need a successor, says so in *message. If a colleague can
 * take them over, also adds a form field for choosing the successor. */
enum gz_err suit_handover_add_successor_field(const struct staff_suit_assignments *c,
                                              const struct staff_member           *s,
                                              enum suit_handover_cause cause, struct form *form,
                                              struct buf *message);

struct suit_handover_request {
    const struct staff_suit_assignments *suit_assignments;
    /* The officer's account, as it was before they left or changed role or branch. */
    const struct staff_member           *person;
    enum suit_handover_cause             cause;
    const json_t                        *body;
    /* The details of the hand-over. suit_handover_to_successor fills in the new officer and the
     * reason. */
    struct suit_reassignment             reassignment;
};
/* Hands a staff member's suits to the successor named in the request, and appends the outcome to
 * *message. A successor is optional for staff who leave or transfer, so that revoking their access
 * need not wait. Call inside a transaction. */
enum gz_err suit_handover_to_successor(const struct suit_handover_request *x, struct buf *message,
                                       struct buf *why);
