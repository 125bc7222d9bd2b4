/* Lets staff enter or revoke events that affect a loan's deadlines, and waive a right with a second
 * person's approval (docs/dev/deadlines.md). Each action stores an evidence record and an audit
 * entry atomically. The caller must then trigger sending the record to the chain.
 *
 * On refusal, *why has a message. GZ_MALFORMED: a field is invalid; GZ_CONFLICT: not possible in
 * the current state; GZ_DENIED: users may not approve their own requests. For other errors see
 * enter_record_by_hand.h. */
#pragma once
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/deadline/loan_deadlines.h"

enum { ASKED_REST_DAYS = 7 };
/* Special values of the input field `suit`. ENTERED_OTHER_SUIT ("another one") means that a
 * separate suit was filed. ENTERED_BEFORE_SUIT means that assets were frozen before any suit. */
#define ENTERED_OTHER_SUIT  "另一件"
#define ENTERED_BEFORE_SUIT "诉前保全"

struct deadline_action_request {
    struct manual_record_context     context;
    const struct loan_deadlines     *deadlines;
    const json_t                    *input; /* the user's input; its fields depend on the action */
    struct bytes                     scan;  /* the scanned proof; empty if there is none */
    /* The version that an entry of a hand-in names (acts/hand_in.h), or 0. */
    uint64_t                         handed_in_version;
    /* Needed to enter a case number or a fee notice, which are compared with other loans. */
    const struct litigation_context *litigation;
    struct buf                      *why;
    json_t                          *entry; /* output, owned: the entry that was recorded */
    char record[ENTRY_ID_SIZE + 1];         /* output: the new record's evidence number */
};
/* Frees the request's `entry`. Use with DEFER. */
void deadline_action_request_fini(struct deadline_action_request *x);

/* Records an event that staff have entered by hand (manual_event_forms.h). The optional field
 * `replaces` names the record that it corrects. The entry needs a scan as proof, or a `reason` that
 * states the source. */
enum gz_err enter_manual_loan_event(struct deadline_action_request *x);
/* Records several new events, and then `last` unless it is NULL, in one transaction. x->input is an
 * array of inputs that are checked one by one; none is about a fee. The first gets the scan. */
enum gz_err enter_manual_loan_events(struct deadline_action_request  *x,
                                     const struct manual_loan_record *last);
/* Records x->entry, which the caller has parsed and checked, and which is no event. */
enum gz_err record_checked_manual_entry(struct deadline_action_request *x, const char *title);
/* Refuses x->entry unless it has a `reason`. */
enum gz_err require_reason_in_entry(const struct deadline_action_request *x);
/* Revokes an entry. Fields: `record` (the entry's evidence number) and `reason`. */
enum gz_err revoke_manual_loan_event(struct deadline_action_request *x);
/* Records that staff have asked the court about a deadline that the court has to meet. The input
 * has `code` and any other fields that identify the deadline, and an optional `reason` with the
 * court's answer. */
enum gz_err record_deadline_inquiry_to_court(struct deadline_action_request *x);
/* Asks a reviewer to confirm that the bank waives one of its rights. The input's fields are `code`,
 * any others needed to identify the deadline, and a required `reason`. */
enum gz_err request_waiver_of_right(struct deadline_action_request *x);
/* Lets staff state which party a loan record concerns, if the record itself leaves that unclear.
 * The input's fields are `record`, `party` and `reason`. This corrects the record and enters no
 * event. */
enum gz_err assign_party_to_ambiguous_record(struct deadline_action_request *x);
/* Asks a reviewer to confirm that the loan was sold or written off.
 * review_form_for_sale_or_write_off lists the input's fields. */
enum gz_err request_loan_status_change(struct deadline_action_request *x);
/* A reviewer confirms or rejects a request to waive a right or to change the loan's status. The
 * input field `record` identifies the request. Rejecting needs a `reason`. */
enum gz_err approve_waiver_or_loan_status_change(struct deadline_action_request *x);
enum gz_err reject_waiver_or_loan_status_change(struct deadline_action_request *x);

/* Records a reviewer's decision that a manual entry (the input's field `record`) overrides the
 * court's docket. The input needs a `reason` and a scan as proof. revoke_manual_loan_event can undo
 * the decision. */
enum gz_err let_manual_entry_override_court_docket(struct deadline_action_request *x);
/* A reviewer confirms that the manual entry named in the input field `record` is correct. The field
 * `reason` is optional. */
enum gz_err confirm_manual_entry(struct deadline_action_request *x);
/* Records a reviewer's confirmation that the debt left after enforcement cannot be recovered. The
 * input needs `suit` and `reason`. If the unpaid amount is known, `difference` must repeat it as it
 * was shown to the reviewer. */
enum gz_err confirm_debt_unrecovered_by_enforcement(struct deadline_action_request *x);
/* Returns why the user `who` may not review the discrepancy `c`, or NULL if he may. */
const char *why_user_cannot_review_entry(const struct loan_deadlines        *loan,
                                         const struct discrepancy_to_verify *c,
                                         const struct account               *who);

/* Returns why the right behind this deadline cannot be waived, or NULL if it can. */
const char *why_right_cannot_be_waived(const struct loan_history *history,
                                       const struct deadline *row, struct date today);
/* Returns the reference of the loan's drafted suit as a new JSON string, if no court has received
 * that suit yet. Otherwise returns NULL. */
json_t     *unfiled_draft_suit_reference(struct db *db, const struct loan_deadlines *loan);
/* Whether staff may enter this kind of event by hand (enter_manual_loan_event), both as a new entry
 * and as a correction. */
bool        event_kind_may_be_entered_by_hand(enum loan_event_kind kind);
