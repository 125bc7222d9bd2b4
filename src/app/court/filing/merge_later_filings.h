/* The current form of a suit's filing, after its supplements, further evidence, granted amendments
 * and a clerk's corrections. A later value replaces the suit's, documents are added, and an item of
 * evidence replaces the one with the same number. */
#pragma once
#include "app/court/filing_content.h"
#include "app/decoded_filing_status.h"

/* Whether this later filing, in its current state, changes its suit. */
bool        filing_changes_suit(const struct filing_row *later);
/* Sets *out to the current filing as a new JSON reference. A dropped defendant keeps his position
 * and has "is_dropped". */
enum gz_err merged_filing_json(const struct court_staff_context *d, const struct filing_row *f,
                               json_t **out);
/* Decodes the suit as it stands after all later filings and corrections, including the plaintiff's
 * responses to defendants. *out starts as {0}, and needs filing_content_fini even after an error.
 */
enum gz_err merged_filing_decode(const struct court_staff_context *d, const struct filing_row *f,
                                 struct filing_content *out);
/* Sets *out to the suit's JSON merged with its later filings, except the filing
 * `excluded_filing_id`. The clerk's corrections are not applied. */
enum gz_err merged_filing_json_omitting_one_filing(const struct court_staff_context *d,
                                                   const struct filing_row          *f,
                                                   int64_t excluded_filing_id, json_t **out);
/* Sets *out to the filing as it would be if this amendment were granted, without dropped
 * parties. */
enum gz_err merged_filing_json_if_amended(const struct court_staff_context *d,
                                          const struct filing_row          *f,
                                          const struct filing_row *amendment, json_t **out);
/* Returns a new copy of the filing without its dropped parties, or NULL if out of memory. */
json_t     *filing_without_dropped_parties(const json_t *filing_json);
/* Masks the parties' personal data in a text that will go into a filing's status. It covers the
 * parties as named in `filing_json`, in the original suit, and in every later filing, even a
 * pending or refused one. */
enum gz_err merged_filing_mask_parties(const struct court_staff_context *d,
                                       const struct filing_row *suit, const json_t *filing_json,
                                       struct buf *text);
/* Adds an item of evidence, or its verification result, to the JSON list. It replaces any element
 * with the same evidence number. Returns nonzero if out of memory. */
int         evidence_list_add_or_replace(json_t *list, json_t *item);
/* Sets *out to a JSON report on whether the suit's last supplement provides what the court asked
 * for, with the times of both. *out is NULL if no supplement has arrived, or another is awaited. */
enum gz_err compare_newest_supplement_with_request(const struct court_staff_context *d,
                                                   const struct filing_row          *f,
                                                   const struct court_status        *status,
                                                   const json_t *policy, json_t **out);
