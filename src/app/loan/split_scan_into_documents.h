/* Separates the documents in one scanned file. OCR adds a position to the field names of every
 * document but the first: 地址 (address) belongs to the first document, and 地址（第1页第2份）
 * (page 1, item 2) to another. Evidence records of scans keep these field names, so they can be
 * separated too. The module does no I/O. */
#pragma once
#include "app/loan/data_read_from_pages_and_scans.h"

/* These two functions group the OCR fields of a scan by document. Both return a new reference to
 * {position: {field name: value}} in file order, or NULL if memory runs out. The first document's
 * position is "", and others are like 第1页第2份 (page 1, item 2) or 第2页 (page 2). */
json_t *scan_group_ocr_fields_by_document(
    const json_t *fields); /* `fields` is an array of OCR fields, each with a "name". */
json_t *scan_group_ocr_texts_by_document(json_t *texts); /* `texts` is an object {name: text}. */

/* Returns the type (identity card or business licence) of one document in a scan, or NULL. The
 * first document, whose `position` is "", has the file's type; any other is recognised by its
 * fields. */
const struct identity_document_type *scan_identity_document_type(enum ocr_document_type file_kind,
                                                                 const char            *position,
                                                                 const json_t          *fields);
