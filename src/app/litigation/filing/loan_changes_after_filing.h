/* Handles changes to a loan's records after its suit was submitted. Documents that have not been
 * sent yet are held back. If the court has or may have them, a person gets a task instead
 * (staff_task_for_loan_changes.h). The task ends when the court receives a supplement, an amendment
 * or a withdrawal, when the case ends, when the change is undone, or when a reviewer confirms a
 * reason to proceed. */
#pragma once
#include "app/litigation/filing/staff_task_for_loan_changes.h"
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "store/litigation/filing.h"

/* Checks whether the loan's records have changed since the suit was drafted. Holds back unsent
 * documents, and raises, updates or ends the staff's task to tell the court. Call this outside a
 * transaction. */
enum gz_err suit_check_loan_changes(const struct litigation_context *l, const struct suit *s);
/* Holds back an already loaded suit's outdated documents and updates the related staff task, like
 * suit_check_loan_changes. May reload the suit's filings. `found` is NULL, or the loan's changes if
 * the caller has just searched for them. */
enum gz_err loaded_suit_check_loan_changes(const struct litigation_context *l,
                                           struct loaded_suit *s, const struct suit_changes *found);
/* suit_get_loan_change_task reads the staff task that is raised when a loan's records change after
 * its suit was filed. suit_list_loan_changes_since_filing lists those changes. *out is empty if
 * there is no such task. */
enum gz_err suit_get_loan_change_task(struct db *db, const struct suit *s,
                                      struct changed_loan_task *out);
enum gz_err suit_list_loan_changes_since_filing(const struct litigation_context *l,
                                                struct loaded_suit *s, struct suit_changes *out);

/* Describes which changes to a loan an amendment reports to the court: the kinds of change
 * (`reasons`) and the last loan record included (`seq`). Staff must still report any other
 * change. */
struct changes_covered_by_amendment {
    uint64_t seq;
    unsigned reasons; /* the kinds of change, as bits of enum suit_outdated_reason */
};
#define ALL_CHANGES ((struct changes_covered_by_amendment){UINT64_MAX, ~0u})
/* Attaches an amendment to the staff task about the loan's changed records. That task belongs to
 * the filing that opened the suit, main_filing_id. Call this in the transaction that stores the
 * amendment. The changes count as reported once the court has received the amendment. */
enum gz_err attach_amendment_to_loan_change_task(struct db *db, int64_t main_filing_id,
                                                 int64_t                             amendment_id,
                                                 struct changes_covered_by_amendment covered);
/* Marks changes to the loan's records as reported to the court, for an amendment that the court
 * already has on paper. Call this in a transaction. */
enum gz_err suit_mark_loan_changes_reported(struct db *db, const struct suit *s,
                                            struct changes_covered_by_amendment covered);

/* Lets a filed suit proceed although its loan's records have changed. The first call stores a
 * reason, and a second call, by another person who is a reviewer, approves it. The reviewer may
 * pass the reason again, to be sure that it has not changed. GZ_MISSING: no changes await a
 * decision. GZ_MALFORMED and GZ_CONFLICT are explained in *why. */
enum gz_err suit_proceed_despite_loan_changes(struct db *db, const struct account *by,
                                              struct bytes reference, struct bytes reason,
                                              struct buf *why);

#define FILING_NOT_SENT "起草后记录有变更，未发出：请重新起草，复核后再提交"
/* Takes an outdated filing out of the queue, unless a court may have it. `reason` is stored in an
 * unencrypted task, so it has no loan data. Call this outside a transaction. */
enum gz_err filing_send_back_unsent(struct db *db, int64_t filing_id, const char *reason);
