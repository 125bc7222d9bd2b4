/* Parses an auditor's search criteria, and finds the matching lines of the audit log. */
#pragma once
#include "app/audit/audit_action_cache.h"
#include "app/audit_entry.h"

/* An auditor's search criteria. The struct points into itself, so it must not be copied. */
struct audit_search {
    /* The database query, which is run once for each loan or filing searched for. */
    struct audit_query query;
    char               actor[AUDIT_NAME_SIZE], action[AUDIT_NAME_SIZE];
    /* the audited object (such as a loan or filing) to search for, as the auditor typed it */
    char               object[AUDIT_NAME_SIZE];
    const struct audit_action_display_name
                              *action_name; /* the action searched for; NULL matches any */
    /* the group of actions searched for; AUDIT_GROUPS_N matches any */
    enum audit_action_category group;
    /* A line matches if it is about one of the `subjects` (IDs of loans or filings), or was caused
     * by one of the `parties` (defendants and their agents). The caller fills both, as arrays of
     * char[AUDIT_NAME_SIZE]. */
    struct buf                 subjects, parties;
    /* At a court, the IDs (int64_t) of the filings to which the search is restricted; empty for no
     * restriction. Lines about other filings are left out even if those have the same reference. */
    struct buf                 filings;
};
void        audit_search_fini(struct audit_search *s);
/* Parses the search criteria from these optional JSON fields: `account` (a login or a person's
 * name), `action` (a permission), `group` and `name` (action labels, see compliance/audit_name.h),
 * `thing` (the audited object), `from` and `to` (dates), and `before`. The caller sets the query's
 * limit. GZ_MALFORMED: *why says what is wrong. */
enum gz_err audit_search_parse(struct db *db, const json_t *body, struct audit_search *out,
                               struct buf *why);
/* Appends a name to one of the lists of names that audit log lines are matched against, unless the
 * list has it already. */
enum gz_err audit_search_add_name_to_match(struct buf *names_to_match, const char *name);
/* Calls `visit` for each audit log line that matches the search, newest first. */
enum gz_err audit_search_run(struct db *db, struct audit_action_cache *action_cache,
                             const struct audit_search *s, audit_line_visitor visit, void *ctx);

/* Returns the display name, such as 客户 12 (customer 12), of a caller `stored_actor` who has no
 * staff account. The audit search accepts the same name. */
const char *audit_actor_label(const char *stored_actor, char out[AUDIT_NAME_SIZE]);
