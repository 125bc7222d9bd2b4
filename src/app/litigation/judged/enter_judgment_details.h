/* Lets staff enter details of a decided suit that the docket lacks (docs/dev/judged-debt.md).
 * Each function atomically stores a case.judgment record and an audit log entry. The caller must
 * then have the record put on the evidence chain.
 *
 * On refusal, *why has a message. GZ_MALFORMED: a field is invalid. GZ_CONFLICT: the action is not
 * possible in the suit's current state. For other errors see enter_record_by_hand.h. */
#pragma once
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/judged/judgment_forms.h"

struct judgment_entry_request {
    struct manual_record_context by;
    struct decided_suit_context  suit;
    int64_t                      loan_id;
    const json_t                *form; /* the form fields that staff have submitted */
    struct bytes                 scan; /* the scanned proof; empty if there is none */
    struct buf                  *why;
    char record[ENTRY_ID_SIZE + 1]; /* output: the new record's evidence number */
};

struct judgment_record_and_audit_labels {
    const char                          *event, *title, *audit_action;
    const struct judgment_entry_request *request;
};
/* Whether the submitted field has this text. An absent one has "". */
bool        judgment_request_names(const struct judgment_entry_request *x, const char *key,
                                   const char *text);
/* Reads the submitted form into *entry, which is a new reference even on failure. */
enum gz_err read_judgment_entry_form(const struct judgment_entry_request *x,
                                     judgment_form_builder *build_form, json_t **entry);
enum gz_err store_judgment_record(struct judgment_entry_request *x, const json_t *entry,
                                  struct judgment_record_and_audit_labels labels);

/* Opens the form for the operative part. It refuses a file, which is uploaded by itself. */
struct officer_form;
enum gz_err judgment_request_open_form(const struct judgment_entry_request *x,
                                       enum decision_document_kind kind, struct officer_form *out);
/* Checks and stores the decision's file, so that it can stand beside that form. */
enum gz_err enter_decision_paper(struct judgment_entry_request *x);
/* Records what a judgment orders. To correct an earlier entry, the form gives that entry's evidence
 * number in "replaces", and a "reason". "operative" and "papers" name the court's data and the
 * papers that staff saw, so that newer ones are detected. */
enum gz_err enter_judgment(struct judgment_entry_request *x);
enum gz_err enter_court_settlement(struct judgment_entry_request *x);
/* Records, without a form, an appeal decision that upholds the first judgment. */
enum gz_err enter_judgment_upheld_on_appeal(struct judgment_entry_request *x);
bool        may_enter_judgment_upheld_on_appeal(const struct decided_suit_context *s);

/* With a value of property, the optional field "measure" names the 以物抵债 that lacked it. */
enum gz_err enter_received_enforcement_money(struct judgment_entry_request *x);
/* What a defendant pays of the fees of a suit without a decision is stored as a transfer too. */
enum gz_err enter_repaid_fee(struct judgment_entry_request *x, struct date on, int64_t amount_fen,
                             struct bytes payer, struct bytes voucher_no);
enum gz_err revoke_repaid_fee(struct judgment_entry_request *x, const char *record,
                              const char *reason);
/* Revokes the transfer `old` and stores it anew, in one transaction. `answers` replace the members
 * of its entry, and also have what payment_source.h asks. An empty text removes a member. */
enum gz_err correct_received_enforcement_money(struct judgment_entry_request *x,
                                               const struct judgment_entry *old, json_t *answers,
                                               const char *reason);
/* These two record whether the repayment "record" is the same money as the transfer "transfer".
 * Without that field, the second sets a matched repayment apart from all transfers. */
enum gz_err mark_repayment_duplicate(struct judgment_entry_request *x);
enum gz_err mark_repayment_not_duplicate(struct judgment_entry_request *x);
/* Records that the payer named the repayment `record` for what the judgment has left open. */
enum gz_err enter_repayment_for_remainder(struct judgment_entry_request *x);
bool        may_enter_repayment_for_remainder(const struct suit_in_history  *suit,
                                              const struct received_payment *m);
enum gz_err enter_tip_on_debtor_assets(struct judgment_entry_request *x);
/* Revokes an entry about a decided suit. The form's field "record" is the entry's evidence number,
 * and "reason" says why. */
enum gz_err revoke_judgment_entry(struct judgment_entry_request *x);
