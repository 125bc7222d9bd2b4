/* A person's requests to copy, correct, erase or explain data, and the bank's answers. */
#pragma once
#include "app/form/form.h"
#include "app/privacy/data_subject.h"
#include "store/people/data_request_row.h"

enum { DATA_REQUEST_NUMBER_SIZE = 24 };
/* Both are in the order of their enum. */
extern const struct form_choice data_wish_choices[], wish_outcome_choices[];

struct data_request {
    struct data_request_row row;
    char                    number[DATA_REQUEST_NUMBER_SIZE];
    struct wish_standing    standing;
    json_t                 *texts; /* owns the following ones, which may be empty */
    const char *loan, *name, *contract_no, *text, *entered_by, *ground, *answered_by, *record;
};
typedef enum gz_err (*data_request_visitor)(void *ctx, const struct data_request *r);
/* Visits those of loans that x->permit reaches. On the phone the caller must check the person. */
enum gz_err data_requests_each(const struct privacy_call *x, enum data_request_filter by,
                               int64_t value, data_request_visitor visit, void *ctx);

/* The body has `what` and `text`. */
enum gz_err data_request_ask(const struct privacy_call *x, const struct data_subject *s);
/* Asks for the fields of the answer. */
void        data_request_ask_answer(struct form *form, enum data_wish what);
/* A granted correction is recorded with the answer. The caller has that record published. */
enum gz_err data_request_answer(const struct privacy_call *x, int64_t id);
