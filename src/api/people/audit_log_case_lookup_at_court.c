/* Relates audit log lines to cases at a court, where a line names a filing by the filer's reference
 * number. */
#include <stdio.h>
#include <stdlib.h>

#include "api/people/audit_log_case_lookup_internal.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/desk/suit_search_terms.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/case_lookup_for_audit_search.h"

enum { CONTRACT_NO_MIN = 4 };

static enum gz_err suit_is_about_contract(struct suit_list_context     *l,
                                          const struct filing_list_row *row,
                                          struct bytes normalised_contract_no, bool *is_match)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DEFER(json_unref) json_t                *line = NULL;
    /* First filter quickly by the cached search terms. They include names and identity numbers,
     * which auditors may not search for, so confirm each hit against the contract number. */
    TRY(listed_suit_matches_search(l, row, normalised_contract_no, is_match));
    if (!*is_match) return GZ_OK;
    TRY(filing_row_get_by_id(l->desk.db, row->id, &suit));
    TRY(staff_decrypt_filing_json(&l->desk, &suit, &line));
    return search_text_equals_contract_number(line, normalised_contract_no, is_match);
}

static enum gz_err find_suits_of_contract(struct audit_log_case_number_lookup *o,
                                          struct bytes contract_no, struct buf *ids)
{
    DEFER(suit_list_context_fini) struct suit_list_context l = {
        .desk = {.court = o->court, .db = o->db}};
    DEFER(buf_fini) struct buf folded = {0}, suits = {0};
    TRY(suit_search_normalise(contract_no, &folded));
    if (folded.n < CONTRACT_NO_MIN) return GZ_OK;
    TRY(audit_list_suit_ids_and_versions(o->db, &suits));
    for (size_t i = 0; i < audit_id_list_count(&suits); i += 2) {
        const struct filing_list_row row = {.id = audit_id_list_at(&suits, i),
                                            .change_number =
                                                (uint64_t)audit_id_list_at(&suits, i + 1)};
        bool                         is_it = false;
        TRY(suit_is_about_contract(&l, &row, buf_bytes(&folded), &is_it));
        if (is_it) TRY(buf_add(ids, (struct bytes){(const uint8_t *)&row.id, sizeof row.id}));
    }
    return GZ_OK;
}

/* Extends an audit log search to the actions of the suit's defendants and their agents. Their log
 * lines do not name the suit, so the search matches their user IDs, which are specific to one
 * suit. */
static enum gz_err add_suit_parties_to_search(struct db *db, int64_t suit_id,
                                              struct audit_search *search)
{
    DEFER(buf_fini) struct buf agents = {0};
    char                       by[AUDIT_NAME_SIZE];
    for (int place = 1; place <= FILING_PARTIES_MAX; place++) {
        (void)snprintf(by, sizeof by, "party:%lld:%d", (long long)suit_id, place);
        TRY(audit_search_add_name_to_match(&search->parties, by));
    }
    TRY(audit_find_defendant_agent_ids(db, suit_id, &agents));
    for (size_t i = 0; i < audit_id_list_count(&agents); i++) {
        (void)snprintf(by, sizeof by, "agent:%lld", (long long)audit_id_list_at(&agents, i));
        TRY(audit_search_add_name_to_match(&search->parties, by));
    }
    return GZ_OK;
}

enum gz_err audit_resolve_search_term_at_court(struct audit_log_case_number_lookup *o,
                                               struct audit_search                 *search)
{
    DEFER(buf_fini) struct buf found = {0};
    const struct bytes         typed = bytes_str(search->object);
    TRY(audit_find_filings_by_reference(o->db, typed, &found));
    if (found.n == 0) TRY(audit_find_filings_or_loans_by_case_no(o->db, typed, &found));
    if (found.n == 0) TRY(find_suits_of_contract(o, typed, &found));
    for (size_t i = 0; i < audit_id_list_count(&found); i++)
        TRY(audit_find_all_filings_of_same_suit(o->db, audit_id_list_at(&found, i),
                                                &search->filings));
    for (size_t i = 0; i < audit_id_list_count(&search->filings); i++) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        TRY(filing_row_get_by_id(o->db, audit_id_list_at(&search->filings, i), &f));
        TRY(audit_search_add_name_to_match(&search->subjects, f.reference));
        if (f.parent_filing_id == 0) TRY(add_suit_parties_to_search(o->db, f.id, search));
    }
    return GZ_OK;
}

static int64_t parse_id_after_prefix(const char *by, const char *prefix)
{
    const size_t n = strlen(prefix);
    return strncmp(by, prefix, n) == 0 ? strtoll(by + n, NULL, 10) : 0;
}

/* Finds the filing that an audit log line is about. *id is 0 if there is none, or if the line has
 * only a reference that several filers use. */
static enum gz_err find_filing_of_audit_line(struct db *db, const json_t *line, int64_t *id)
{
    DEFER(buf_fini) struct buf ids = {0};
    const char                *by = json_member_str(line, "by");
    const int64_t              agent_id = parse_id_after_prefix(by, "agent:");
    *id = json_member_int(line, "filing");
    if (*id == 0) *id = parse_id_after_prefix(by, "party:");
    if (*id != 0) return GZ_OK;
    if (agent_id != 0) TRY(audit_find_suit_id_of_defendant_agent(db, agent_id, &ids));
    else if (!json_member_is(line, "thing", ""))
        TRY(audit_find_filings_by_reference(db, json_member_bytes(line, "thing"), &ids));
    if (audit_id_list_count(&ids) == 1) *id = audit_id_list_at(&ids, 0);
    return GZ_OK;
}

enum gz_err audit_cache_case_of_log_line_at_court(struct audit_log_case_number_lookup *o,
                                                  const json_t                        *audit_line,
                                                  char cache_key[AUDIT_NAME_SIZE])
{
    DEFER(filing_row_fini) struct filing_row named = {0}, suit = {0};
    int64_t                                  id;
    TRY(find_filing_of_audit_line(o->db, audit_line, &id));
    (void)snprintf(cache_key, AUDIT_NAME_SIZE, "%lld", (long long)id);
    if (id == 0 || json_object_get(o->cases, cache_key) != NULL) return GZ_OK;
    enum gz_err e = filing_row_get_by_id(o->db, id, &named);
    if (e == GZ_OK)
        e = filing_row_get_by_id(o->db, named.parent_filing_id != 0 ? named.parent_filing_id : id,
                                 &suit);
    if (e != GZ_OK) return audit_lookup_cache_put(&o->cases, cache_key, json_null());
    return audit_cache_case_number_from_status(o, cache_key, suit.reference, &suit.status);
}
