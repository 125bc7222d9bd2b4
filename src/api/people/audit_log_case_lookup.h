/* Looks up the contract and case numbers for audit log lines, and the reverse for searches. The log
 * itself never stores these numbers, because it is unencrypted and outlives a loan's data. */
#pragma once
#include "app/audit/audit_search.h"
#include "app/bank.h"

struct court;
struct deadline_cache;
struct suit_list_cache;
/* Caches the contract and case numbers that one request looks up for audit log lines. The caller
 * sets the first five members. */
struct audit_log_case_number_lookup {
    const struct bank      *bank;
    struct db              *db;
    /* The court platform's shared state; NULL on the bank's server. */
    const struct court     *court;
    /* The cached list of suits. NULL at a court, and at a bank without a web UI. */
    struct suit_list_cache *suit_cache;
    /* The cache of deadlines. NULL at a court, and at a bank without a web UI. */
    struct deadline_cache  *deadlines;
    /* Caches of contract numbers, cases, and the case numbers that staff have typed in. */
    json_t                 *contracts, *cases, *entered_case_numbers;
    /* The loan whose contract number the auditor typed. All other loans' contract numbers are shown
     * masked. */
    char                    typed_loan[AUDIT_NAME_SIZE];
    /* True once the auditor's search term has matched a loan or a case. */
    bool                    has_search_match;
};
/* Frees the caches; for use with DEFER. */
void audit_log_case_number_lookup_fini(struct audit_log_case_number_lookup *o);

/* Converts the auditor's search term (search->object) into the IDs to look for in the audit log.
 * The term may be a contract number, a suit's reference, a court's case number or any other number
 * in the log. */
enum gz_err audit_object_resolve_search_term(struct audit_log_case_number_lookup *o,
                                             struct audit_search                 *search);
/* Adds to `line_json`, the JSON shown for an audit log line, what the line is about: `object`,
 * `contract_no`, `reference` and `case_number`. */
enum gz_err audit_line_add_contract_and_case(struct audit_log_case_number_lookup *o,
                                             const json_t *audit_line, json_t *line_json);
