/* Whether a court has a suit and what it has done with it, the same for every route. The court's
 * status tells that for a suit that went online, and staff's entries for any other. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/case/suit_route.h"
#include "store/litigation/suit_table.h"

struct suit_at_court {
    enum suit_route         route;
    bool                    has_arrived; /* if false, the members below are empty */
    enum court_filing_state state;       /* a dismissal that staff have entered counts as refused */
    struct date             hearing_on;  /* of a hearing that no decision has followed */
};
enum suit_route      suit_at_court_route(enum suit_draft_state      state,
                                         const struct suit_filings *filings);
/* Leaves out what staff have entered. The status of the suit's filing must be decoded. */
struct suit_at_court suit_at_court_by_status(enum suit_draft_state      state,
                                             const struct suit_filings *filings);
/* Call this outside a transaction, because it may read the loan. */
enum gz_err          suit_at_court_read(const struct litigation_context *l, struct loaded_suit *s,
                                        struct suit_at_court *out);
/* Whether the suit was decided, withdrawn or rejected. */
bool                 suit_at_court_is_over(const struct suit_at_court *c);
/* Whether the suit must stay as the court has it. */
bool                 suit_at_court_is_fixed(const struct suit_at_court *c);
/* GZ_CONFLICT, with the reason in *why, if the suit is fixed. Call it outside a transaction. */
enum gz_err suit_at_court_refuse_change(const struct litigation_context *l, const struct suit *s,
                                        struct buf *why);

/* Does the same for a caller without a history. It builds one only if a suit speaks of such a
 * complaint, and has the same conditions as loan_history_read. `opened` is a suit that the caller
 * has loaded already, or NULL. */
enum gz_err due_by_complaint_load(const struct litigation_context *l, struct loaded_suit *opened,
                                  struct date today, struct loan_facts *f);

/* Returns whether a suit that a court had has ended without a judgment; false if the loan
 * cannot be read. Call this function and the check below outside a transaction, because they
 * load the loan. */
bool suit_has_ended_without_judgment(const struct litigation_context *l, struct bytes reference);
/* Returns GZ_CONFLICT, with a message in *why, if the suit is on appeal and so cannot be
 * withdrawn. */
enum gz_err suit_check_withdrawal_allowed(const struct litigation_context *l, const struct suit *s,
                                          struct buf *why);
