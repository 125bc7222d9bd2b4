/* Builds the JSON responses about consents, agreements and personal data requests. The caller
 * releases *out, even after an error. */
#pragma once
#include "app/privacy/consent_agreement_versions.h"
#include "app/privacy/personal_data_request.h"

enum gz_err data_subject_loans_json(const struct privacy_request_context *x,
                                    const uint8_t person[PERSON_HASH_SIZE], json_t **out);
enum gz_err data_subject_consents_json(const struct privacy_request_context *x,
                                       const struct data_subject *s, json_t **out);
/* Adds the person's requests about personal data to `answer`, as `requests`. */
enum gz_err data_subject_add_privacy_requests(const struct privacy_request_context *x,
                                              const struct data_subject *s, json_t *answer);
enum gz_err consent_withdrawal_effects_json(const struct privacy_request_context *x, json_t **out);
/* Returns the text as a new JSON string. It is masked unless the user is the customer or a member
 * of staff who answers personal data requests. */
json_t     *privacy_masked_text_json(const struct privacy_request_context *x, enum mask mask,
                                     struct bytes text);

/* These two functions return the staff's worklists of personal data requests and of agreement
 * versions as JSON. They are defined in privacy_staff_worklists.c. */
enum gz_err data_request_list_json(const struct privacy_request_context *x, json_t **out);
enum gz_err agreement_list_json(const struct privacy_request_context *x, json_t **out);
