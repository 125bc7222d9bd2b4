/* A person's requests to copy, correct, erase or explain personal data, and the bank's answers. */
#pragma once
#include "app/form/input_form.h"
#include "app/privacy/data_subject.h"
#include "store/people/data_request_row.h"

enum { DATA_REQUEST_NUMBER_SIZE = 24 };
/* The form's choices for a request's type and for its outcome, each in the order of its enum. */
extern const struct form_choice data_wish_choices[], wish_outcome_choices[];

struct personal_data_request {
    struct personal_data_request_row    row;
    char                                number[DATA_REQUEST_NUMBER_SIZE];
    struct personal_data_request_status status;
    /* The request's decrypted JSON. The strings below point into it, and may be empty. */
    json_t                             *texts;
    const char *loan, *name, *contract_no, *text, *entered_by, *answer_text, *answered_by, *record;
};
typedef enum gz_err (*data_request_visitor)(void *ctx, const struct personal_data_request *r);
/* Visits the matching personal data requests on loans that the user may access. For calls from the
 * customers' phone UI, the caller must itself check that a request is the customer's own. */
enum gz_err personal_data_requests_each(const struct privacy_request_context *x,
                                        enum personal_data_request_filter     filter,
                                        int64_t filter_value, data_request_visitor visit,
                                        void *ctx);

/* Stores a person's new request about personal data. x->body has the request's type (`what`) and
 * its `text`. */
enum gz_err personal_data_request_submit(const struct privacy_request_context *x,
                                         const struct data_subject            *s);
/* Adds the fields of the bank's answer to the form. */
void        personal_data_request_add_answer_fields(struct form                    *form,
                                                    enum personal_data_request_type type);
/* Stores the bank's answer to a request about personal data. A granted correction is recorded as
 * evidence in the same transaction, and the caller must then trigger submitting it to the chain. */
enum gz_err personal_data_request_answer(const struct privacy_request_context *x, int64_t id);
