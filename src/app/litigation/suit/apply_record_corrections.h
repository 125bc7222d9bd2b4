/* Applies corrections of records to a suit. A correction overrides data collected by RPA robots,
 * the settings, and values entered by staff. Only a manual edit of the suit made after the
 * correction overrides it in turn. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"

/* Applies corrections of the loan's records to `suit`, except where staff edited the field later.
 * `recorded` is the suit built from the records alone, with its defendants in the same order.
 * `collected` is the data from RPA robots, or NULL. `edit_seqs` maps each edited field to the
 * edit's sequence number. */
enum gz_err suit_reapply_record_corrections(const struct loan_facts *f, const json_t *recorded,
                                            const json_t *collected, const json_t *edit_seqs,
                                            json_t *suit);
/* Adds to `provenance` who corrected which values that RPA robots had collected for the suit. Each
 * value's latest correction is stored under the value's JSON path, such as "/defendants/0/employer"
 * (format: suit_fact_provenance.h). */
enum gz_err suit_add_provenance_of_corrected_values(const struct loan_facts *f,
                                                    const json_t *robot_data, const json_t *suit,
                                                    json_t *provenance);
/* Whether the defendant's record had this identity number or credit code before a correction.
 * `id_field` says which: "id_number" or "credit_code". */
bool        defendant_had_id_before_correction(const struct loan_facts *f, const json_t *defendant,
                                               const char *id_field, struct bytes number);
