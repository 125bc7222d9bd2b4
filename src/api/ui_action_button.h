/* An action that the server offers to the web UI (data/api/pages/bank/acts.json). The web UI shows
 * it as a button that opens a form. NULL strings are left out of the JSON. */
#pragma once
#include <jansson.h>

#include "app/form_field.h"

struct ui_action_button {
    const char *key; /* Identifies the action among those that a page offers. */
    /* The value that the web UI sends in the request's field `act`. If NULL, it sends the action's
     * key. */
    const char *event;
    /* Extra fields for the request body. ui_action_button_json takes ownership of them. */
    json_t     *extra_body_fields;
    const char *name;
    /* The texts shown before the action is taken, and after it has succeeded. */
    const char *says, *success_text;
    const char *link_path;       /* If set, the action is a link to the page with this path. */
    const char *disabled_reason; /* Why the action is disabled for now. */
    bool        is_primary;
    bool        has_preview; /* The page shows the server's preview of the form before saving. */
    /* The form's fields as a JSON array. ui_action_button_json takes ownership of it. */
    json_t     *fields_json;
    /* Further form fields, shown after those in `fields_json`. The array ends with {0}. */
    const struct form_field *fields;
};

/* Returns the action as a new JSON object, or NULL if out of memory. */
json_t *ui_action_button_json(const struct ui_action_button *a);
