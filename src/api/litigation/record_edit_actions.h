/* The staff's actions (api/ui_action_button.h) on a loan's records: correcting one field (更正),
 * and adding a record that no system has sent (补记). */
#pragma once
#include "api/page_site.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

/* Returns a field's value as a new string for display and editing. A time is given in Beijing time
 * without its zone. */
json_t *record_field_display_text_json(const struct kind_field *field, struct bytes text);

/* Returns a new action that corrects this field, or NULL if the field cannot be corrected in the
 * web UI. */
json_t *correct_field_button_json(const struct kind *kind, const struct kind_field *field,
                                  const struct loan_facts *f, const struct voucher_record *r);
/* Returns a new array of the actions that add a record to the loan. */
json_t *buttons_for_adding_records_json(const struct litigation_context *l,
                                        const struct loan_facts *f, struct date today);
/* Returns a new array of the note numbers that a repayment can have. */
json_t *record_edit_notes_to_repay(const struct loan_facts *f);

/* Gets the file uploaded for a form field; *out is empty if there is none. GZ_MALFORMED: there are
 * several, or the file is empty. */
enum gz_err read_form_field_upload(struct page_call *call, const char *key, struct bytes *out);

/* Corrects or adds a loan record, or previews a repayment's split. A debt sale or write-off is only
 * submitted for review. *answer has "says" (the message), "record" and "needs_review".
 * GZ_MALFORMED: a value or file is invalid. GZ_MISSING: no such loan or record. GZ_CONFLICT: the
 * input contradicts existing records. enter_record_by_hand.h lists rarer errors. */
enum gz_err record_edit_handle_request(const struct litigation_context *l,
                                       const struct loan_facts *f, struct page_call *call,
                                       json_t **answer);
