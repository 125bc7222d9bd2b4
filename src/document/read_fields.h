/* Encodes and decodes the record field `read.fields`, which holds all values that OCR read from a
 * scan. The format is a JSON object of labels and values, such as {"姓名":"王思远"} (name: Wang
 * Siyuan). Older records hold plain text, "label：value；label：value", which never begins with a
 * brace. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

#define READ_FIELDS "read.fields"

/* Encodes `fields`, an array of {"name", "text"}. Fields without text are skipped, and nothing is
 * appended if all are empty. Fields that would exceed either limit are dropped, and a final entry
 * gives their count. */
enum gz_err ocr_fields_encode(const json_t *fields, size_t characters_max, size_t bytes_max,
                              struct buf *out);

/* The parsers below return a new JSON object that maps each OCR field's name to its text, in
 * document order. */

/* Parses OCR values that are stored as a JSON object. Returns NULL for any other text, which
 * callers show unchanged. */
json_t *read_fields_rows(struct bytes text);
/* If the certificate field `name` can hold a scan's OCR results, parses them from its value `json`.
 * Such fields are `read.fields`, and `value` in a correction record. Returns NULL for any other
 * field. */
json_t *read_fields_disclosed(struct bytes kind, struct bytes name, struct bytes json);
/* Parses OCR values that are stored as a JSON object or, in older records, as "name：value；…".
 * Returns NULL if out of memory. */
json_t *ocr_fields_decode(struct bytes text);
