/* Determines whom a scanned document belongs to, and whether it matches the loan's records. It does
 * no I/O. */
#pragma once
#include <jansson.h>

#include "app/loan/data_read_from_pages_and_scans.h"
#include "app/loan/loan_facts_from_records.h"

/* The person or firm that a scanned document is about; the texts are borrowed from the loan's
 * records. If the document matches no party, this holds the borrower, with the result "mismatch",
 * so that the scan proves nothing about him. */
struct scan_subject {
    struct bytes name, id_number, credit_code;
    const char  *match_result;        /* 通过 (match), 不通过 (mismatch) or 未比对 (not compared) */
    const char  *confirmation_reason; /* why a person has to confirm the scan; NULL: no need */
};
/* Finds whom a scanned document belongs to, and whether its OCR result matches the loan's
 * records. */
struct scan_subject scan_match_to_party(const struct loan_facts *f, const json_t *ocr_result);
/* Whether the scan itself shows the number of the loan or of one of its parties. */
bool                scan_subject_is_proven(const struct scan_subject *s);

/* Returns the text of the OCR field with this name, or "". */
const char                  *scan_ocr_field_text(const json_t *ocr_result, const char *name);
/* Returns the loan's party whose number and name match a scanned identity card or business licence,
 * or NULL. Names may differ in rare Chinese characters. `texts` has the OCR values as {name:
 * text}. */
const struct voucher_record *scan_find_document_holder(const struct loan_facts             *f,
                                                       const struct identity_document_type *c,
                                                       const json_t                        *texts);
/* Appends a sentence about each further document in a scanned file, saying where it is and whose it
 * is. */
enum gz_err scan_describe_extra_documents(const struct loan_facts *f, const json_t *ocr_result,
                                          struct buf *out);

/* find_identity_image_record finds the newest image of the identity card or business licence with
 * this number, or returns NULL. An image recorded with the loan is preferred to one scanned for the
 * suit. */
enum identity_document_owner_kind { IMAGE_OF_PERSON, IMAGE_OF_FIRM };
const struct voucher_record *find_identity_image_record(const struct loan_facts          *f,
                                                        enum identity_document_owner_kind owner,
                                                        struct bytes                      number);
/* Returns true if some recorded image of an identity document matches no party. An OCR error may
 * then explain why a party's document seems to be missing. */
bool                         identity_scan_may_be_misread(const struct loan_facts          *f,
                                                          enum identity_document_owner_kind owner);
