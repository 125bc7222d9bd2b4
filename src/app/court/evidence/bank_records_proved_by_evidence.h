/* The verified bank records in a filing's evidence. The court stores them in the same structs as
 * the bank does, so that both apply corrections with the same code. */
#pragma once
#include <jansson.h>

#include "base/date.h"
#include "document/voucher_rows.h"

/* The item of evidence that a record came from. */
struct evidence_source_of_record {
    /* The number of the exhibit that is this bank record or, failing that, of the first exhibit
     * that cites it. */
    json_int_t    item_number;
    /* A bank record can have two files, such as a notice and its delivery receipt. This is the
     * evidence number of the second file, or 0 if it was not filed. */
    json_int_t    second_file_item_number;
    bool          is_evidence_item; /* the record was itself filed as evidence, not only cited */
    bool          is_late;          /* the item of evidence was recorded long after its event */
    /* True if an exhibit cites this bank record, and every record that the exhibit cites was
     * submitted to the court. */
    bool          has_all_cited_records;
    const json_t *record;
    json_int_t    seq;       /* the record's sequence number among the records of its loan */
    json_t       *fields;    /* the record's disclosed values */
    struct date   proven_on; /* the day by which it provably existed; year 0: unknown */
};
struct bank_records_proved_by_evidence {
    /* The verified bank records without duplicates, sorted by sequence number. */
    struct voucher                    rows;
    /* For each record, at the same index, the item of evidence that it came from. */
    struct evidence_source_of_record *origins;
    struct voucher_record            *records;
    struct voucher_field             *fields;
};
void proved_records_fini(
    struct bank_records_proved_by_evidence *p); /* Frees its contents. Use with DEFER. */

/* Collects the verified records from `evidence`, the JSON that filed_evidence_verify returns. *out
 * points into that JSON. */
enum gz_err  proved_records_from_evidence(const json_t                           *evidence,
                                          struct bank_records_proved_by_evidence *out);
/* Builds the list of verified bank records from a JSON array, keeping its order. The caller must
 * supply a complete array without duplicates. The records are not linked to any exhibit. */
enum gz_err  proved_records_from_json_array(const json_t                           *records,
                                            struct bank_records_proved_by_evidence *out);
/* Returns a field's value after corrections. Empty if `r` is NULL or does not disclose the
 * field. */
struct bytes proved_record_field(const struct bank_records_proved_by_evidence *p,
                                 const struct voucher_record *r, const char *field);
const struct evidence_source_of_record *proved_record_find_evidence_source(
    const struct bank_records_proved_by_evidence *p, const struct voucher_record *r);
/* Whether the record is of this kind and has not been replaced by another. */
bool proved_record_is_current_and_of_kind(const struct bank_records_proved_by_evidence *p,
                                          const struct voucher_record *r, const char *kind);
