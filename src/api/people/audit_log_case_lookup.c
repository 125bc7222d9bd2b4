#include "api/people/audit_log_case_lookup.h"

#include "api/people/audit_log_case_lookup_internal.h"
#include "app/decoded_filing_status.h"
#include "host/json_type_conversions.h"

enum { SERIAL_DIGITS_MIN = 6 };

void audit_log_case_number_lookup_fini(struct audit_log_case_number_lookup *o)
{
    json_decref(o->contracts);
    json_decref(o->cases);
    json_decref(o->entered_case_numbers);
}

enum gz_err audit_lookup_cache_put(json_t **cache, const char *key, json_t *value)
{
    if (*cache == NULL) *cache = json_object();
    return json_put(*cache, key, value);
}

enum gz_err audit_cache_case_number_from_status(struct audit_log_case_number_lookup *o,
                                                const char *cache_key, const char *reference,
                                                const struct buf *stored_status)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(stored_status), NULL, &status));
    const char *number = status.case_number[0] != 0
                             ? status.case_number
                             : json_member_str(o->entered_case_numbers, reference);
    return audit_lookup_cache_put(
        &o->cases, cache_key, json_pack("{ss ss}", "reference", reference, "case_number", number));
}

enum gz_err audit_object_resolve_search_term(struct audit_log_case_number_lookup *o,
                                             struct audit_search                 *search)
{
    if (search->object[0] == 0) return GZ_OK;
    TRY(o->court != NULL ? audit_resolve_search_term_at_court(o, search)
                         : audit_resolve_search_term_at_bank(o, search));
    o->has_search_match = search->subjects.n > 0;
    return o->has_search_match ? GZ_OK
                               : audit_search_add_name_to_match(&search->subjects, search->object);
}

/* Returns whether the ID in an audit log line is meaningful to a person, like an account name or
 * the serial number T20261230-001. Random IDs and hashes are not. */
static bool has_human_readable_object(const json_t *line)
{
    const struct bytes act = json_member_bytes(line, "act");
    const char        *object = json_member_str(line, "thing");
    const size_t       letters = strspn(object, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (json_member_is(line, "loan", object)) return false;
    if (bytes_starts(act, BYTES_LIT("account.")) || bytes_starts(act, BYTES_LIT("caller.")) ||
        bytes_starts(act, BYTES_LIT("list.")))
        return true;
    return letters > 0 && strspn(object + letters, "0123456789") >= SERIAL_DIGITS_MIN;
}

/* Returns the one number or name that says best what an audit log line is about. */
static const char *audit_line_subject_label(struct audit_log_case_number_lookup *o,
                                            const json_t *line, const json_t *view)
{
    const char    *object = json_member_str(line, "thing"), *loan = json_member_str(line, "loan");
    struct account account;
    if (has_human_readable_object(line)) return object;
    if (!json_member_is(view, "reference", "")) return json_member_str(view, "reference");
    if (!json_member_is(view, "contract_no", "")) return json_member_str(view, "contract_no");
    if (json_is_null(json_object_get(o->contracts, loan))) return "已销毁的贷款";
    if (loan[0] != 0) return "无合同的记录";
    /* When an auditor searches for a person, the search is logged with that person's login name as
     * its object. */
    const bool is_search = bytes_starts(json_member_bytes(line, "act"), BYTES_LIT("log."));
    return is_search && account_get(o->db, bytes_str(object), &account) == GZ_OK ? object : "";
}

enum gz_err audit_line_add_contract_and_case(struct audit_log_case_number_lookup *o,
                                             const json_t *audit_line, json_t *line_json)
{
    const char *loan = json_member_str(audit_line, "loan");
    char        key[AUDIT_NAME_SIZE] = "";
    TRY(o->court != NULL ? audit_cache_case_of_log_line_at_court(o, audit_line, key)
                         : audit_cache_case_of_log_line_at_bank(o, audit_line, key));
    const json_t *of_case = json_object_get(o->cases, key);
    TRY(json_put(line_json, "contract_no", json_string(json_member_str(o->contracts, loan))));
    TRY(json_put(line_json, "reference", json_string(json_member_str(of_case, "reference"))));
    TRY(json_put(line_json, "case_number", json_string(json_member_str(of_case, "case_number"))));
    return json_put(line_json, "object",
                    json_string(audit_line_subject_label(o, audit_line, line_json)));
}
