/* Reports mistakes in the settings file for suits. Each function appends one line per mistake, with
 * file, line number, field, cause and remedy. Values are never quoted. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "base/time.h"

/* Reports unknown fields in the settings file, such as misspelt names. A branch or template entry
 * may have comment fields whose names begin with _. */
enum gz_err settings_report_unknown_fields(const char *path, const json_t *settings,
                                           struct buf *out);
/* Reports missing or invalid values in the settings in force. A row is named by its line in the
 * file at `path`, or by its title once the settings page has changed anything. */
enum gz_err settings_report_missing_or_bad_values(const char *path, const json_t *settings,
                                                  struct time now, struct buf *out);
/* How a contract template's settings lack the place of signing. A blank field is a mistake. An
 * absent field may be intended, because the record of a contract signed online states the place. */
enum kind_of_missing_signing_place { PLACE_BLANK, PLACE_ABSENT };
enum gz_err settings_report_missing_signing_place(const char *path, const json_t *settings,
                                                  enum kind_of_missing_signing_place which,
                                                  struct buf                        *out);
