/* Each kind of motion supplies two functions. `build_form` checks that the suit's stage allows the
 * motion, defines the form's fields, and records the facts that the motion depends on. It also runs
 * alone, to show the form or to detect an outdated draft. `write_text` then builds the motion's
 * JSON, with the fields listed at motion_compose and these:
 *
 * - day, basis: the draft's date, and the facts that it depended on that day
 * - papers: the documents (motion_document_json.h), each with slot, name and needs_seal
 * - line: the filing's structured data, in which each item of evidence has its "id" */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/motion/kinds/court_case_file.h"
#include "app/litigation/settings/bank_particulars.h"
#include "app/form/input_form.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* The length limits of a multi-line form field whose text may fill several printed pages. */
#define MOTION_PAGES .max = 10000, .lines_max = 100

struct motion_builder {
    const struct motion_suit_context *context;
    /* The draft's date: today, or earlier when checking a stored draft. */
    struct date                       day;
    struct court_case_file            file;
    struct bank_particulars           applicant;
    /* The submitted answers; NULL when only building the empty form */
    const json_t                     *answers;
    json_t                           *form, *values, *dependencies, *text;
    /* The loan's valid repayments, as pairs of date and fen: [["2026-03-02", 10000]]. */
    json_t                           *payments;
    /* Data that one kind of motion gathers for its form, and uses again for its text. */
    json_t                           *kind_data;
    struct judgment_debt_summary      debt; /* for an application for enforcement only */
    const char *contract_no;                /* named in warnings, if the case has several loans */
    struct buf *why;
    bool        has_invalid_answers;
};
void motion_builder_fini(struct motion_builder *d); /* Frees its contents. Use with DEFER. */

struct motion_kind_definition {
    const char *code, *title, *button_label;
    enum gz_err (*build_form)(struct motion_builder *d);
    enum gz_err (*write_text)(struct motion_builder *d);
};
extern const struct motion_kind_definition amendment_rules, evidence_rules, withdrawal_rules,
    preservation_rules, appeal_rules, enforcement_rules, settlement_rules, opinion_rules,
    reply_rules, statement_rules;

/* --- helpers for a motion's form, which take ownership of any non-const JSON argument --------- */

/* Returns the suit's latest event of one of the kinds in the bit mask `kind_mask`, or NULL. */
const struct loan_event *motion_latest_suit_event(const struct motion_builder *d,
                                                  loan_event_set               kind_mask);
/* Whether the court has judged, settled or otherwise concluded the suit. */
bool                     motion_has_court_decided_suit(const struct motion_builder *d);
/* Whether `day` is before today. An absent date gives false. */
bool        motion_is_date_before_today(const struct motion_builder *d, struct date day);
/* Returns GZ_CONFLICT if the suit was returned, refused, withdrawn or dismissed. */
enum gz_err motion_check_suit_not_ended(struct motion_builder *d);
/* Adds a field to the motion's form. If the form was submitted, puts the field's value into
 * d->values or its error into d->why. `default_value` may be NULL. */
enum gz_err motion_add_form_field(struct motion_builder *d, const struct form_field *f,
                                  const char *default_value);
/* Records a fact that the draft depends on: the draft becomes outdated when `value` changes. Never
 * change an existing `key`, because stored drafts contain it. */
void        motion_watch_fact_for_changes(struct motion_builder *d, const char *key, json_t *value);
/* motion_read_payments loads the loan's repayments into d->payments, if not done yet.
 * motion_watch_repayments_for_changes also notes them in the draft, which is outdated if they
 * change. */
enum gz_err motion_read_payments(struct motion_builder *d);
enum gz_err motion_watch_repayments_for_changes(struct motion_builder *d);
/* Notes the state of the loan's repayment plan, so that the draft is outdated if it changes. */
void        motion_watch_repayment_plan_for_changes(struct motion_builder *d);
/* Notes the branch's account for receiving money, so that the draft is outdated if it changes.
 * Returns false if no such account is set. */
bool        motion_watch_bank_account_for_changes(struct motion_builder *d);
/* Returns the sum of d->payments on or after `day` (YYYY-MM-DD). */
struct money motion_sum_repayments_since(const struct motion_builder *d, const char *day);

/* --- helpers for writing a motion's text ------------------------------------------------------ */

void motion_add_reviewer_warning(struct motion_builder *d, json_t *sentence);
/* Adds a key figure for the reviewer, with its old and new value. `old_value` may be NULL. */
void motion_show_figure_to_reviewer(struct motion_builder *d, const char *name, json_t *old_value,
                                    json_t *new_value);
/* Sets a field of the structured data that is sent to the court with the motion. */
void motion_set_filing_field(struct motion_builder *d, const char *member, json_t *value);
/* Adds a document to the motion, under the court's document category `slot`. The file name comes
 * from the document's title. */
enum gz_err motion_add_document(struct motion_builder *d, const char *slot, json_t *document);
/* Adds the documents of an array, each of which names its "slot". */
enum gz_err motion_add_documents(struct motion_builder *d, const json_t *documents);
/* Returns a new array of the suit's defendants, as motion_document_from_template takes them. */
json_t     *motion_defendants_for_template(const struct motion_builder *d);
/* Fills in the document template `template_name` (motion_document_json.h) with `facts` and with the
 * facts common to all motions, such as the court and the parties. *out is a new reference.
 * motion_add_templated_document also adds the result to the motion's documents. */
enum gz_err motion_fill_template(const struct motion_builder *d, const char *template_name,
                                 json_t *facts, json_t **out);
enum gz_err motion_add_templated_document(struct motion_builder *d, const char *slot,
                                          const char *template_name, json_t *facts);

/* Display text for an amount ("1,234.00元") or a date ("2026年3月2日"). */
struct formatted_amount_or_date {
    char text[48];
};
struct formatted_amount_or_date format_yuan_for_display(struct money m);
struct formatted_amount_or_date format_date_for_display(struct date d);
/* Returns a new JSON string that describes a deadline (calculate_loan_deadlines.h) and begins with
 * `prefix`. */
json_t *motion_describe_deadline(const char *prefix, const struct deadline *row);
/* Joins the field `member` of each object in the list into a new JSON string. If `member` is NULL,
 * joins the list's strings. */
json_t *motion_join_texts(const json_t *list, const char *member, const char *separator);
/* Returns the lines entered in the form field `field_name`, joined by commas for use inside a
 * sentence, or "". The result is a new reference. */
json_t *motion_form_field_as_sentence_fragment(const struct motion_builder *d,
                                               const char                  *field_name);
/* Returns a new array of the lines without their final punctuation, which the template adds. */
json_t *strip_final_punctuation(const json_t *lines);
json_t *motion_claimed_amount_text(const struct motion_builder *d);
