/* Lets staff change the suit settings of a sub-branch or of a contract template through a web form.
 * A change takes effect at once. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/settings/suit_settings_form.h"
#include "app/loan/loan_facts_from_records.h"
#include "store/people/user_account.h"

enum { SETTING_REASON_MAX = 200 /* in characters */ };

/* Lists the sub-branches and contract templates named in loans or in the settings. Each is {"list",
 * "for" (its identifying names), "title", "loans" (a count)}. If `extra_loan` is not NULL, its
 * sub-branch and template are included and marked with "is_asked". There is always a template, and
 * the last entry is the bank itself, whose forms hold for all sub-branches. */
enum gz_err settings_list_branches_and_templates(const struct litigation_context *l,
                                                 const struct loan_facts *extra_loan, json_t **out);
/* Whether the user may change the settings of the sub-branch or contract template `names`. With
 * NULL, asks whether the user may change any entry of `branches_and_templates`. Staff of a lender's
 * head office may change that lender's sub-branches and all templates, and what names no lender if
 * no other has loans. If no lender is named anywhere, the user's own unit is the head office. */
bool        settings_user_may_change(const struct permission_request *p,
                                     const json_t *branches_and_templates, const json_t *names);
/* Whether `names` can be the subject of a change to this list of the settings. */
bool        settings_names_are_valid(const char *list, const json_t *names);

struct settings_change_request {
    const struct account                  *who;
    const struct settings_form_definition *form;
    json_t       *scope_names;         /* identifies the sub-branch or contract template */
    bool          is_for_all_branches; /* apply to all of the lender's sub-branches */
    size_t        seen_version;        /* the version of the settings that the user saw */
    const json_t *values;
    struct bytes  reason;
    struct time   now;
    struct bytes  licence;       /* the uploaded scan, for that form */
    bool          is_new_branch; /* `values` may then be NULL */
    bool          may_change_nothing;
};
/* Validates and stores a change of the settings, with who made it, when and why, and the old and
 * new values. GZ_MALFORMED: a value is wrong or nothing changes. GZ_CONFLICT: somebody changed the
 * same values after the user saw them. *why then has a message. */
enum gz_err settings_apply_change(const struct litigation_context      *l,
                                  const struct settings_change_request *c, struct buf *why);
/* Removes the rows of the sub-branch c->scope_names, as a stored change with "is_removal".
 * GZ_CONFLICT with *why: a loan, a case or an account names it. */
enum gz_err settings_remove_branch(const struct litigation_context      *l,
                                   const struct settings_change_request *c, struct buf *why);
