/* Builds the JSON of the page that lists staff accounts and their permissions
 * (data/api/pages/bank/process.json). */
#pragma once
#include "api/people/suit_handover_on_staff_change.h"
#include "app/people/staff_account_form.h"

struct accounts_view_input {
    const struct staff_change_context   *change_context;
    const struct staff_organisation     *organisation;
    const struct staff_suit_assignments *cases;
};
/* Builds the page of staff accounts as JSON, as the current user may see it. Call
 * staff_change_load_accounts first. */
enum gz_err accounts_page_json(const struct accounts_view_input *from, json_t **out);
/* Returns whether the current user may now make this kind of change to the staff account, assuming
 * valid form input. */
bool account_event_is_allowed(const struct staff_change_context *o, const struct staff_member *s,
                              enum account_event_kind kind);
/* Returns whether a bulk action of this kind would apply to the account now. Bulk actions cover
 * only accounts that were never activated or cannot sign in for lack of a local password. */
bool account_bulk_event_is_allowed(const struct staff_change_context *o,
                                   const struct staff_member *s, enum account_event_kind kind);
