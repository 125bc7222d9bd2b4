/* Internal to audit_log_case_lookup.c: the lookups that differ between the bank and a court, and
 * the helpers that they share. */
#pragma once
#include "api/people/audit_log_case_lookup.h"

/* Finds the loans (at the bank) or filings (at a court) that the auditor's search term names, and
 * adds their IDs, if any, to search->subjects. */
enum gz_err audit_resolve_search_term_at_bank(struct audit_log_case_number_lookup *o,
                                              struct audit_search                 *search);
enum gz_err audit_resolve_search_term_at_court(struct audit_log_case_number_lookup *o,
                                               struct audit_search                 *search);
/* Finds the case that an audit log line is about, caches it in o->cases, and writes its cache key
 * to `cache_key`. The bank's version also caches the loan's contract number, or JSON null for a
 * destroyed loan. */
enum gz_err audit_cache_case_of_log_line_at_bank(struct audit_log_case_number_lookup *o,
                                                 const json_t                        *audit_line,
                                                 char cache_key[AUDIT_NAME_SIZE]);
enum gz_err audit_cache_case_of_log_line_at_court(struct audit_log_case_number_lookup *o,
                                                  const json_t                        *audit_line,
                                                  char cache_key[AUDIT_NAME_SIZE]);

/* Stores `value` under `key` in the JSON object *cache, which is created if needed. Takes ownership
 * of `value`. */
enum gz_err audit_lookup_cache_put(json_t **cache, const char *key, json_t *value);
enum gz_err audit_cache_case_number_from_status(struct audit_log_case_number_lookup *o,
                                                const char *cache_key, const char *reference,
                                                const struct buf *stored_status);
