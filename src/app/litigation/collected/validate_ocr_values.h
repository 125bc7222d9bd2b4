/* Validates the values of a scanned document, including a person's corrections. It finds wrong
 * check digits, impossible dates and fields that contradict each other. It does no I/O. */
#pragma once
#include <jansson.h>

#include "base/date.h"

/* Validates an OCR result in the JSON format of recognition.h. *out receives the errors as
 * [{"name", "why"}], a new reference. */
enum gz_err scan_validate_ocr_result(const json_t *ocr_result, struct date today, json_t **out);
