/* The listed loans that an upload lacks (filing/lacking_loan.h), for its preview. */
#pragma once
#include "app/litigation/import/import_reading.h"

/* Appends ImportPreview's `lacking` to the array. The reading's items must be open. */
enum gz_err lacking_preview_list(struct import_reading *r, json_t *out);
