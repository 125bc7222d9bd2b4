/* A suit's status at its court, derived from all of its filings and the court's latest report. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "app/litigation/lists/motions_that_meet_deadlines.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/case/filed_suit_progress.h"
#include "litigation/case/suit_route.h"

struct suit_status {
    enum suit_route            route;
    bool                       is_filed; /* by any route; if false, the others have no meaning */
    /* Staff have handed the suit in, and nobody has said in which version. */
    bool                       is_version_unknown;
    struct filed_suit_progress progress;
    int64_t                    submitted_s; /* Unix time when the suit was last sent; 0: not yet */
    char                       batch[FILING_BATCH_MAX + 1];
    /* The SM3 hash of the version of the suit whose documents were submitted last. */
    struct hash                submitted_version_hash;
    /* Label of an outcome that staff entered manually, or NULL. */
    const char                *entered_outcome;
    /* True if the court awaits new documents, and a document has newly received the bank's seal. */
    bool                       has_new_seal;
    /* A motion to withdraw is in transit or at the court. */
    bool                       is_withdrawing;
    const struct court_status *status;     /* the court's latest status; never NULL */
    struct money               unpaid_fee; /* the unpaid part of the court fee */
    /* The display text for a fee payment that the court has not confirmed yet, or NULL. */
    const char                *unconfirmed_fee_text;
    filing_task_set            open_tasks;
    int64_t     oldest_task_ms; /* when the oldest open task was raised; 0: none is open */
    /* The deadline by which staff must react to loan records that have changed since the suit was
     * drafted. */
    struct date changes_deadline;
    /* The account that has asked to continue the suit although the loan's records have changed,
     * while a reviewer has yet to confirm that; else 0. */
    int64_t     continue_requested_by;
    /* When a motion began waiting for a reviewer (motion_review_ms) or for the suit's officer
     * (motion_work_ms); 0: no motion is waiting. */
    int64_t     motion_review_ms, motion_work_ms;
    struct latest_motion_states motions;
};
/* The kinds of filing whose court statuses the caller must decode before calling suit_status_of.
 * That function's result borrows from the filings. */
enum { SUIT_STATUS_KINDS = 1u << FILING_OF_SUIT | 1u << FILING_OF_WITHDRAWAL };
enum gz_err suit_status_of(struct db *db, enum suit_draft_state state,
                           const struct suit_filings *filings, struct suit_status *out);
enum gz_err suit_status_read(struct loaded_suit *s, struct suit_status *out);
/* The functions above show a suit that staff have handed in as received. This one gives it the
 * stage that their entries tell. Call it outside a transaction. */
enum gz_err suit_status_read_with_entries(const struct litigation_context *l, struct loaded_suit *s,
                                          struct suit_status *out);
/* Overrides the status reported by the court's system with what staff have entered by hand: a
 * ruling on paper that ended the suit, or a payment of the court fee. `overview` is the suit's list
 * summary, which holds these entries; `s` borrows from it. */
void        override_suit_status_with_staff_entries(struct suit_status *s, const json_t *overview);
/* Returns true if the court is waiting for corrected documents. */
bool        suit_needs_corrected_documents(const struct suit_status *s);
/* Returns true if the approved documents, or their seals, differ from those sent to the court. */
bool suit_documents_changed_since_sent(const struct suit *s, const struct suit_status *status);
/* Whether the suit has newly approved documents that answer the court's request for corrections.
 * Unchanged documents with new seals count only if the court asked for nothing but seals. */
bool suit_has_requested_corrections(const struct suit *s, const struct suit_status *status);
/* Returns true if the suit has documents that may still be approved or submitted. */
bool suit_has_unsent_documents(const struct suit *s, const struct suit_status *status);
