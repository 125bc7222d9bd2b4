/* What the settings lack before the bank can draft its first complaint. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct settings_form_definition;
/* Whether this form is filled in nowhere. `settings` may be NULL. */
bool lacking_settings_is_blank(const json_t *settings, const struct settings_form_definition *form);
/* Whether a complaint needs this form, and it is filled in nowhere. What one further sub-branch or
 * contract text lacks is told on its loans. `settings` may be NULL. */
bool lacking_settings_include(const json_t *settings, const struct settings_form_definition *form);
/* Appends the names of those forms, such as 原告、法院, or nothing if there are none. */
enum gz_err lacking_settings_describe(const json_t *settings, struct buf *out);
