/* Combines two kinds of data about a loan: values that RPA robots have collected from the bank's
 * other systems, and OCR results of scanned documents. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

/* Sets *collected to a new reference to the loan's data from robots and scans, or to NULL if there
 * is none. Its array "cards" has the values from each web page or scanned document. Scans come
 * last, so that they take precedence. */
enum gz_err loan_collected_data_read(const struct litigation_context *l, const struct loan_facts *f,
                                     json_t **collected);
/* Appends the OCR values of the loan's recorded scans to the array, as one set of values per
 * identity card or business licence. */
enum gz_err scans_add_to_collected_data(const struct suit_term_translations *terms,
                                        const struct loan_facts *f, json_t *value_sets);
