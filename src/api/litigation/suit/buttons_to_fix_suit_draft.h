/* Builds the buttons that resolve a problem in a suit's draft: a failed pre-suit check, or a change
 * that a reviewer or court requests. The keywords below select the buttons. data/findings.tbl lists
 * the keywords for each check, and buttons_to_fix_suit_draft.c those for each reason that a court
 * can give. Links lead back to the suit.
 *
 * mend: open the form or setting that corrects the failed check
 * party:TOPIC: correct each defendant's address, phone or identity
 * evidence:KIND: add evidence; without a kind, the form asks for it
 * own:PART: add a sentence to the complaint's facts, claims or remarks
 * record: open the records that the problem names, or else all of the loan's
 * contract:FIELD: open the contract's record, or this field of it
 * add:KIND: add a missing record to the loan
 * notice:KIND: write a letter: call (acceleration), demand or guarantor
 * settings:FORM: open a form of the settings
 * view:NAME: open a tab of the suit's page
 * exchange: open the evidence, to replace a file
 * scans: open the scans whose recognised text awaits confirmation
 * reseal: stamp the document, and send it to the court again
 * end:WAY: decide not to sue in this system: bankrupt, arbitration, lawyer or other
 * resume: revoke that decision
 * draft: draft the suit again
 * zero: say whether a loan whose ledger shows zero was repaid, written off or sold
 * wait: no button, because the problem resolves itself */
#pragma once
#include "app/litigation/correction/next_draft_preview.h"
#include "app/litigation/filing/requested_changes_to_draft.h"

struct draft_problem_context {
    /* The suit as it would be drafted now. NULL if no suit can be drafted for the loan. */
    const struct next_draft_preview *next_draft;
    const struct loan_facts         *facts;
    const json_t                    *suit;      /* The suit that has the problem; may be NULL. */
    const char                      *reference; /* The suit's reference; "" if the loan has none. */
    /* The failed pre-suit check that raised the problem. NULL if a reviewer or court raised it. */
    const struct screening_result   *screening_result;
    const json_t                    *records; /* The IDs of the records concerned; may be NULL. */
    const char                      *problem_key;
};
/* Appends the actions that resolve a problem in a suit's draft. `remedy_keywords` selects them,
 * separated by spaces, such as "party:address". Returns false if a keyword is unknown. */
bool draft_problem_add_fix_buttons(const struct draft_problem_context *p,
                                   const char *remedy_keywords, json_t *actions);
/* Appends the actions that answer a reviewer's or court's request for changes. The last action lets
 * staff confirm that they have fixed the problem (确认已修改). */
void add_fix_buttons_for_change_request(const struct draft_problem_context *p,
                                        const struct draft_change_request  *request,
                                        json_t                             *actions);
/* Appends the button with which staff explain why they leave a problem in the draft unchanged.
 * `audience` names who will read the explanation. `previous_text` is the previous explanation, or
 * NULL. */
void draft_problem_add_explain_button(const char *problem_key, const char *audience,
                                      const char *previous_text, json_t *actions);
#define DECLARE_DUE_LABEL "以起诉状宣布提前到期"
/* Appends the button with which staff answer the stop `not_due`. It stores a reason, as the button
 * above does. */
void draft_problem_add_declare_due_button(const char *problem_key, json_t *actions);
/* Appends the button 按账面余额起诉, which stores those words as the reason. */
void draft_problem_add_books_button(const char *problem_key, json_t *actions);
/* Appends the action 放弃起诉 (abandon the suit). */
void draft_problem_add_abandon_suit_button(bool is_primary_button, json_t *actions);

/* Returns the success message for a staff action: restamping a document ("reseal"), or
 * deciding not to sue ("end:…"). Returns NULL for any other keyword. */
const char *success_message_of_resend_or_not_sue(struct bytes keyword);

/* Whether a promise to stamp the documents anew can answer the request. */
bool    change_request_takes_reseal(const struct draft_change_request *request);
/* Returns, as a new array, the edits that can answer the request. Only a change of the evidence
 * answers a request for a scan. */
json_t *change_request_filter_edits(const struct draft_change_request *request,
                                    const json_t                      *edits);
/* Guesses which of the staff's edits to a suit answer a reviewer's or court's request for changes.
 * It prefers edits not yet linked to another request, then edits that share a keyword with
 * `request_text`. Returns a new JSON array. */
json_t *select_edits_answering_request(const char *request_text, json_t *uncited_edits,
                                       json_t *all_edits);
