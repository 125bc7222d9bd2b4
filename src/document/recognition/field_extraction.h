/* Extracts field values, such as names and amounts, from a file's OCR lines into a JSON result. */
#pragma once
#include "base/date.h"
#include "document/recognition/multi_page_ocr.h"
#include "document/recognition/ocr_rules.h"

/* Extracts the fields of the scanned pages `p` into a JSON result. If `kind` is
 * RECOGNITION_UNKNOWN, the document type of each page is detected. */
enum gz_err extract_scanned_fields(struct ocr_scanned_file *p, const struct ocr_rules *rules,
                                   enum ocr_document_type kind, struct date today, json_t **out);
