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
/* The two ways in which a contract template's settings can lack the place of signing: the field is
 * blank, or it is absent. A blank field is a mistake. An absent one may be intended, because an
 * online contract's record gives the place. */
enum kind_of_missing_signing_place { PLACE_BLANK, PLACE_ABSENT };
enum gz_err settings_report_missing_signing_place(const char *path, const json_t *settings,
                                                  enum kind_of_missing_signing_place which,
                                                  struct buf                        *out);
