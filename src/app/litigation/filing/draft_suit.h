/* Drafts a suit for another person to review. Drafting screens the loan, calculates the claim,
 * selects and verifies the evidence, and generates exhibits for facts that have no file. It has
 * four steps; step 1 writes only the drafter's reply, and step 3 nothing.
 * draft_suits_in_parallel runs them for many loans. */
#pragma once
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

struct suit_draft {
    struct screened_loan       loan;
    /* The suit's database row. suit_draft_record_exhibits sets its reference and version. */
    struct suit                suit;
    struct suit_evidence_list *evidence;
    /* A copy of the suit's fields that staff typed into the request, or NULL. */
    json_t                    *typed_fields;
    /* The edits that staff made by hand, to be stored with the suit. suit_draft_store completes
     * them. */
    json_t                    *manual_edits;
};
void suit_draft_fini(struct suit_draft *d); /* Frees its contents. Use with DEFER. */

struct suit_draft_request {
    /* True if `loan` is a contract number; otherwise it is the loan's internal identifier. */
    bool          is_contract_number;
    struct bytes  loan;
    const json_t *typed_fields; /* fields of the suit that staff have typed in; may be NULL */
    /* A person's reasons for overriding blocking screening results, by the result's code, such as
     * {"balance": "…"}. May be NULL. */
    const json_t *override_reasons;
    /* Why nothing is changed where a reviewer or a court has asked for it. May be NULL. */
    const char   *reply;
};

/* Step 1 of drafting a suit: screens the loan and renders its exhibits. GZ_MISSING: there is no
 * such loan. GZ_CONFLICT: screening blocks the suit, and d->loan.findings says why. */
enum gz_err suit_draft_prepare(const struct litigation_context *l, const struct account *by,
                               const struct suit_draft_request *r, struct time now,
                               struct suit_draft *d, struct buf *why);
/* Step 2 of drafting a suit: gives the suit its reference, and records the exhibits. The HTTP
 * router has already checked the role of the user `by`. */
enum gz_err suit_draft_record_exhibits(const struct litigation_context *l, const struct account *by,
                                       struct time now, struct suit_draft *d, struct buf *why);
/* Step 3 of drafting a suit: verifies the evidence, and adds the screening results to
 * d->loan.findings. A draft may have blocking results, but cannot be approved then. GZ_BUSY: the
 * courts have not cosigned the exhibits yet. */
enum gz_err suit_draft_verify_evidence(const struct litigation_context *l, bool may_wait,
                                       struct suit_draft *d, struct buf *why);
/* Step 4 of drafting a suit: stores d->suit. GZ_CONFLICT: somebody else has changed the suit
 * meanwhile. */
enum gz_err suit_draft_store(const struct litigation_context *l, const struct account *by,
                             struct time now, struct suit_draft *d, struct buf *why);
