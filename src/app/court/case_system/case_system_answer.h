/* The only reader of the case system's answers. Every call to that system ends in one of these:
 *
 *   GZ_OK          The answer is understood.
 *   GZ_BUSY        An outage: silence, or HTTP 408, 429 or 5xx.
 *   GZ_DENIED      A refusal, by any other HTTP status but 2xx, or by the code in the body.
 *   GZ_MALFORMED   Unknown: the answer has a shape that proves nothing.
 *
 * A failure appends its reason to *why. Only a refusal's reason may name a party. */
#pragma once
#include "app/court/case_system/case_system_sync.h"

/* Stands for bytes of an answer that are not text, so that they spoil only their own row. */
#define CASE_SYSTEM_GARBLED "␦"

/* Sets *body to a new reference, also on failure. */
enum gz_err case_system_answer_read(const struct case_system_config *s, const struct http_answer *a,
                                    json_t **body, struct buf *why);
/* Returns the data in an answer's body. It is borrowed, or NULL. */
json_t     *case_system_answer_data(const struct case_system_config *s, const json_t *body);
/* Reads a number that is written as an integer or in digits. Anything else gives 0. */
uint64_t    case_system_answer_number(const json_t *value);
/* Returns the text if it can be a case number, or NULL. */
const char *case_system_answer_case_number(const json_t *value);

struct case_system_rows {
    json_t  *all, *seen; /* the distinct rows as an array, and their texts as an object's keys */
    uint64_t total;      /* how many rows the case system says it has; 0 if it does not say */
    int      pages_n;    /* how many answers were read */
    bool     is_partial; /* the case system may have further rows of the kind asked for */
};
void        case_system_rows_fini(struct case_system_rows *rows);
/* Adds the rows of an answer whose data is an array, a page, nothing, or one row. A lone row is
 * recognised by the field that the platform calls `key`, or by a file's SM3. */
enum gz_err case_system_answer_add_rows(const struct case_system_config *s, json_t *body,
                                        const char *key, struct case_system_rows *rows,
                                        struct buf *why);
/* Removes the rows whose field `key` does not hold this receipt ID. */
void        case_system_answer_keep_own(const struct case_system_config *s, const char *key,
                                        const char *receipt_id, struct case_system_rows *rows);
