/* Reports mistakes in a settings file that can still be read (suit_settings.h). Each function
 * appends lines "path:line: branches/0/cort: cause：remedy" and never quotes a value. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "base/time.h"

/* Reports unknown fields, such as misspelt ones. Fields whose names begin with _ are remarks, and
 * are allowed in a row. */
enum gz_err settings_report_unknown_fields(const char *path, const json_t *settings,
                                           struct buf *out);
/* Reports missing or invalid values in the settings file, by the same rules as the web UI's
 * settings page. Changes made on that page are ignored, so staff may already have fixed a reported
 * value there. */
enum gz_err settings_report_missing_or_bad_values(const char *path, const json_t *settings,
                                                  struct time now, struct buf *out);
/* Selects which contract templates are reported for having no place of signing: those whose field
 * is blank, or those that omit the field. Omitting it may be intended, because the record of an
 * online contract gives the place. A blank field was forgotten. */
enum signing_place_blank_or_absent { PLACE_BLANK, PLACE_ABSENT };
enum gz_err settings_report_missing_signing_place(const char *path, const json_t *settings,
                                                  enum signing_place_blank_or_absent which,
                                                  struct buf                        *out);
