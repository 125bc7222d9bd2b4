/* Reports which data the bank keeps about a person in one loan, and which staff have viewed it. The
 * reports never reveal a lawsuit, because the person must not learn of it before being served. */
#pragma once
#include "app/privacy/data_subject.h"

/* Sets *out to a new JSON object that lists the kinds of data stored about the person ("kept") and
 * the accesses to it by staff ("looks"). */
enum gz_err personal_data_build_summary_json(const struct privacy_request_context *x,
                                             const struct data_subject *s, json_t **out);
/* Returns a copy of a person's data: the stored kinds of data, the accesses by staff, and the
 * person's records with their certificates. */
enum gz_err personal_data_build_export_json(const struct privacy_request_context *x,
                                            const struct data_subject *s, json_t **out);
/* Returns the day on which the longest retention period of the loan's records ends. */
enum gz_err loan_get_retention_end_date(const struct privacy_request_context *x, int64_t loan_id,
                                        struct date *out);
