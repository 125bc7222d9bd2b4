/* What the settings lack before the bank can draft its first complaint. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "base/time.h"

/* Appends the names of the forms that are still to be filled in, such as 原告、法院、合同条款.
 * Appends nothing once one sub-branch and one contract text are complete; what a further one lacks
 * is told on its loans. `settings` may be NULL. */
enum gz_err lacking_settings_describe(const json_t *settings, struct time now, struct buf *out);
