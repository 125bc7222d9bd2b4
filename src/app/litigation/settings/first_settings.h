/* The two steps by which a new bank sets itself up: one form with all that its first complaint
 * needs, and adding sub-branches. Each is stored as ordinary changes of the settings. */
#pragma once
#include "app/litigation/settings/change_suit_settings.h"

enum { FIRST_SETTINGS_BRANCHES_MAX = 50 /* added at once */ };

/* Returns a new array of the fields that are still needed, for the page. `text` names the contract
 * text that is asked about. */
json_t     *first_settings_fields_json(const json_t *settings, const json_t *text);
/* Saves the answers to those fields for all sub-branches, and for the text c->scope_names. Nothing
 * is saved if one is wrong. Errors as in settings_apply_change; c->form is ignored. */
enum gz_err first_settings_save(const struct litigation_context      *l,
                                const struct settings_change_request *c, struct buf *why);

extern const struct form_field first_settings_branch_fields[];

/* Adds the sub-branches that c->values names, for the lender in c->scope_names if it has one. They
 * begin with the bank's general settings, and their own court if one is given. */
enum gz_err first_settings_add_branches(const struct litigation_context      *l,
                                        const struct settings_change_request *c, struct buf *why);
