/* Stores the data that was read from one web page or scanned document, converted to the standard
 * wording of a suit. robot_collected_data.h describes the format, and calls each page's data a
 * "card". */
#pragma once
#include "app/record/robot_collected_data.h"
#include "document/recognition/recognition.h"
#include "robot/suit_vocabulary.h"

enum { CARD_PAPER_IDENTITY, CARD_PAPER_LICENCE, CARD_PAPERS };
/* The scanned documents that a suit can use, and the fields that identify their holder. */
extern const struct identity_document_type {
    enum ocr_document_type   kind;
    enum collected_item_type page_type;
    const char              *number_field, *name_field;
    /* The fields of a party's record that hold the document holder's number and name. */
    const char              *party_number_field, *party_name_field;
} identity_document_types[CARD_PAPERS];

/* The output lists for data read from web pages or scans, and for values that could not be
 * converted to a suit's standard wording. */
struct collected_page_data_output {
    const struct suit_vocabulary *terms;
    json_t *pages, *unconverted_values; /* JSON arrays, owned by the caller. */
};

/* Appends the data read from one web page or scan to c->pages. Takes ownership of `values`.
 * `source` is {"page", "at", "picture"}. `subject_id` is the identity number or credit code of the
 * person or firm described, or "". */
enum gz_err collected_page_data_add(const struct collected_page_data_output *c,
                                    const char *page_type, const char *subject_id,
                                    const char *system, const json_t *source, json_t *values);
/* Reports a value, read from a web page or scan, that cannot be converted to a suit's standard
 * wording. Appends it to c->unconverted_values, with its source and advice for the user. */
enum gz_err collected_page_data_report_unconverted(const struct collected_page_data_output *c,
                                                   const json_t *page, const char *label,
                                                   const json_t *value, const char *remedy);
