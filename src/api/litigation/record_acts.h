/* What staff do with the records of a loan, as acts (api/page_act.h): 更正 of one field, and 补记
 * of what no system has sent. */
#pragma once
#include "api/page_site.h"
#include "app/evidence/enter_record.h"
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"

/* What a record says in a field as people read and type it: a time without its zone. A new
 * reference. */
json_t *record_text_json(const struct kind_field *field, struct bytes text);

/* A new act; NULL where this field of this record cannot be corrected on a page. */
json_t *correction_act_json(const struct kind *kind, const struct kind_field *field,
                            const struct loan_facts *f, const struct voucher_record *r);
/* A new list. */
json_t *addition_acts_json(const struct litigation *l, const struct loan_facts *f,
                           struct date today);

/* The file of a field; empty: none. GZ_MALFORMED: there are several, or it is empty. */
enum gz_err record_act_file(struct page_call *call, const char *key, struct bytes *out);

/* Carries out the call, which is either of them or the preview of a repayment. A sale or write-off
 * is only put before a reviewer. *answer: {"says", "record"}. Refusals as of enter_record.h. */
enum gz_err record_act_run(const struct litigation *l, const struct loan_facts *f,
                           struct page_call *call, json_t **answer);
