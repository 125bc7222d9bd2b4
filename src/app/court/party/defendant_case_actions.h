/* Performs one action of a defendant, clerk or judge in one transaction, with all its effects: the
 * receipt, the records for the chain and the docket entry (compliance/defendant_state_machine.h).
 * The actions and their body fields follow; "?" marks an optional field.
 * By a defendant, or by a clerk on his behalf:
 * - answer: answer (optional for the clerk)
 * - challenge: text
 * - dispute: item, points, text
 * - hand_in: name, text, rows?, item?; and a file or a saved certificate
 * - propose: months?, monthly?, text?
 * - request: what, text
 * - address: address, phone (optional for the clerk), receiver?, employer?
 * - settlement_reply: request, agrees, text? (of a refusal), is_in_court? (clerk)
 * - appeal: relief, text (both optional for the clerk); see defendant_appeal.h
 * By a defendant only: agree, decline (step); take_back (paper).
 * By a clerk: forward (paper, is_shared?), where a repeat changes nothing; begin (step).
 * By a judge:
 * - extend: what (answer or proof), until
 * - way: step, way (on or off, for online or offline)
 * - decide, and admit for a late appeal: paper, granted, text (required for a refusal); optional
 * PDF
 * A clerk who enters a hard copy also gives `on`, its date of arrival, and its scan as the file.
 * Service and closing are docket entries, not actions. */
#pragma once
#include "app/court/party/case_with_defendants.h"

struct defendant_action_request {
    int64_t                            suit_id; /* the caller has checked access to this suit */
    int                                party_position;
    /* The request's JSON: the action's name in "act", and its arguments */
    const json_t                      *body;
    struct bytes                       file;
    /* If `file` was decrypted from evidence that the defendant deposited before the suit
     * (evidence_deposited_before_suit.h), the ID of that deposit. Otherwise 0. */
    int64_t                            deposit_id;
    int64_t                            agent_id; /* the agent who acts for the defendant, or 0 */
    /* The party signed in with an access code that a clerk issued. */
    bool                               used_access_code;
    /* The case as the caller has already loaded it, for checks before the transaction. May be
     * NULL. */
    const struct case_with_defendants *loaded_case;
};
/* Performs the requested action for a defendant, as the signed-in user. *new_document_number, if
 * not NULL, gets the number of a submitted document, or 0. Every refusal has a Chinese message in
 * *why. The caller needs no lock, and need not notify any background job. */
enum gz_err defendant_action_run(const struct court_staff_context      *d,
                                 const struct defendant_action_request *o,
                                 int64_t *new_document_number, struct buf *why);
/* Forwards several defendants' documents to the plaintiff, each in its own transaction.
 * `document_refs` is a list of {"place" (the defendant's position), "paper" (the document's
 * number), "is_shared"?}. A refused document is added to `refusals` as {"place", "paper", "why"},
 * and does not stop the others. */
enum gz_err forward_documents_to_plaintiff(const struct court_staff_context *d, int64_t suit_id,
                                           const json_t *document_refs, json_t *refusals,
                                           struct buf *why);
/* Loads the case and finds the defendant that the request `o` names. Refuses a suit that has no
 * case number yet. */
enum gz_err defendant_action_load_case(const struct court_staff_context      *d,
                                       const struct defendant_action_request *o,
                                       struct case_with_defendants           *c,
                                       struct case_defendant **defendant, struct buf *why);
