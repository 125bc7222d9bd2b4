/* The worklist of exports, in the schema Process. */
#pragma once
#include "app/form/form_field.h"
#include "api/litigation/loan/export_content.h"

/* A request stores its purpose by its place here, so only append. The list ends with NULL. */
extern const struct form_choice export_purposes[];

enum { EXPORT_TIME_SIZE = 17 };
/* Beijing time to the minute: 2026-03-05 10:00. */
const char *export_time_text(int64_t at_s, char out[EXPORT_TIME_SIZE]);

enum gz_err export_worklist(const struct export_work *w, json_t **out);
