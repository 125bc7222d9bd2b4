/* Resolves doubtful OCR results with the loan's party records. The RPA robots and the bank's own
 * OCR both use this module, so that they agree. The module does no I/O. */
#pragma once
#include "app/loan/data_read_from_pages_and_scans.h"
#include "app/loan/loan_facts_from_records.h"

/* The most characters of an identity number that OCR may misread, for example under a pen stroke or
 * a fold. */
enum { SCAN_MISREAD_MAX = 3 };

/* Uses the loan's party records to settle doubtful OCR fields and clear their warnings. A name with
 * a misread rare character is replaced by the recorded name. A doubtful identity number is accepted
 * if its check digit is right and it equals a party's number. All other warnings stay. */
void scan_confirm_unclear_fields_from_records(const struct loan_facts *f, json_t *ocr_result);

/* Returns the party name in the loan's records that matches `name`, a name read by OCR. Rare
 * characters that OCR cannot recognise are ignored. The result is empty if no party matches. */
struct bytes scan_find_recorded_party_name(const struct loan_facts *f, struct bytes name);
/* Returns the holder's name that a scanned identity card or business licence of this party should
 * show. For a firm, the identity card is its representative's. */
struct bytes scan_expected_id_holder_name(const struct loan_facts             *f,
                                          const struct voucher_record         *party,
                                          const struct identity_document_type *c);
/* Corrects an identity number or credit code that OCR has misread. Returns the recorded number of
 * the party called `name` if it differs from `number` in at most SCAN_MISREAD_MAX characters. The
 * result is empty unless exactly one number fits. */
struct bytes scan_correct_misread_id_number(const struct loan_facts             *f,
                                            const struct identity_document_type *c,
                                            struct bytes name, struct bytes number);
