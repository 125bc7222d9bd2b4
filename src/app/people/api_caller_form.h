/* The forms in which staff enter an API caller's access terms and keys (app/form/input_form.h). Add
 * the fields, let form_finish_and_report_errors validate them, and only then call the matching read
 * function. */
#pragma once
#include "app/form/input_form.h"
#include "store/people/api_caller.h"

struct api_caller_right_label {
    enum api_caller_right right;
    const char           *key, *label;
};
extern const struct api_caller_right_label caller_right_names[3];

void        api_caller_form_add_rights_and_quotas(struct form                      *f,
                                                  const struct api_caller_settings *initial_values);
/* Reads an API caller's terms of access from the form into *settings, except for the keys.
 * GZ_MALFORMED comes with a sentence in *why. */
enum gz_err api_caller_form_read_rights_and_quotas(const struct form          *f,
                                                   struct api_caller_settings *settings,
                                                   struct buf                 *why);

void        api_caller_form_add_key_fields(struct form *f);
/* Reads an API caller's public key from the form. GZ_MALFORMED comes with a sentence in *why. */
enum gz_err api_caller_form_read_public_key(const struct form *f, struct http_signing_key *out,
                                            struct buf *why);

/* Returns the names of the API caller's source systems, separated by spaces, as users type them. */
const char *api_caller_format_source_systems(const struct api_caller_permissions *a,
                                             char out[CALLER_SOURCES_MAX + 1]);
