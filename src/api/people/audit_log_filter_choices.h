/* The choices that the auditor's page offers for its search. */
#pragma once
#include <jansson.h>

/* Returns a new array of {name, label} with the permissions by which the audit log can be
 * filtered. */
json_t *audit_filter_actions_json(void);
/* Returns a new array of {label, names} with the groups of audited actions that can occur at the
 * bank, or at a court. */
json_t *audit_filter_action_groups_json(bool is_court);
