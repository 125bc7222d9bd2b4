/* What the bank keeps about a person in one loan, and who has looked at it. Neither tells of a
 * suit, which the person may learn of only when it is served. data/api/pages/phone/consents.json
 * describes both results. */
#pragma once
#include "app/privacy/data_subject.h"

/* A new object with `kept` and `looks`. */
enum gz_err personal_data_summary(const struct privacy_call *x, const struct data_subject *s,
                                  json_t **out);
/* The same with the person's records and their certificates. */
enum gz_err personal_data_copy(const struct privacy_call *x, const struct data_subject *s,
                               json_t **out);
/* The day on which the longest retention period of the loan's records ends. */
enum gz_err loan_kept_until(const struct privacy_call *x, int64_t loan_id, struct date *out);
