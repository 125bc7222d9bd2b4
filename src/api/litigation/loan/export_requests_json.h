/* Encodes as JSON the staff's requests to export loan data, for the page that lists them. */
#pragma once
#include "app/form_field.h"
#include "api/litigation/loan/loan_export_archive.h"

/* The purposes that a user can state for an export, ending with an empty element. Stored requests
 * refer to a purpose by its index, so add new purposes only at the end. */
extern const struct form_choice export_purposes[];

enum { EXPORT_TIME_SIZE = 17 };
/* Formats a time in Beijing time to the minute: 2026-03-05 10:00. */
const char *export_time_text(int64_t at_s, char out[EXPORT_TIME_SIZE]);

enum gz_err export_request_list_json(const struct export_context *w, json_t **out);
