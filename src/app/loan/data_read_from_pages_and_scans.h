/* Collects the values that were read from a web page or scanned document, and converts them to the
 * standard wording used in suits. robot_collected_data.h describes the resulting JSON. */
#pragma once
#include "app/record/robot_collected_data.h"
#include "document/recognition/recognition.h"
#include "robot/suit_term_translation.h"

enum { CARD_PAPER_IDENTITY, CARD_PAPER_LICENCE, CARD_PAPERS };
/* The scanned documents that a suit can use, and the fields that identify their holder. */
extern const struct identity_document_type {
    enum ocr_document_type   kind;
    enum collected_item_type page_type;
    const char              *number_field, *name_field;
    /* The names of the fields in a loan party's record that correspond to the document's number and
     * holder's name. */
    const char              *party_number_field, *party_name_field;
} identity_document_types[CARD_PAPERS];

/* The output lists for data read from web pages or scans, and for values that could not be
 * converted to a suit's standard wording. */
struct values_read_from_pages_and_scans {
    const struct suit_term_translations *terms;
    json_t *pages, *unconverted_values; /* JSON arrays, owned by the caller. */
};

/* Appends the values read from one web page or scan to c->pages, and takes ownership of `values`.
 * `source` says where and when they were read: {"page", "at", "picture"}. `subject_id` is the
 * identity number or credit code of the person or firm that they describe, or "". */
enum gz_err add_values_read_from_page_or_scan(const struct values_read_from_pages_and_scans *c,
                                              const char *page_type, const char *subject_id,
                                              const char *system, const json_t *source,
                                              json_t *values);
/* Reports a value, read from a web page or scan, that cannot be converted to a suit's standard
 * wording. Appends it to c->unconverted_values, with its source and advice for the user. */
enum gz_err report_unconvertible_page_value(const struct values_read_from_pages_and_scans *c,
                                            const json_t *page, const char *label,
                                            const json_t *value, const char *remedy);
