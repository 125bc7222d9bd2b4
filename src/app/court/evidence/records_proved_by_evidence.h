/* The verified records in a filing's evidence. They use the same structs as the bank's vouchers, so
 * corrections apply exactly as they do at the bank. */
#pragma once
#include <jansson.h>

#include "document/voucher_rows.h"

/* The item of evidence that a record came from. */
struct proved_record_source {
    /* The number of the item of evidence that is this record, or else of the first that cites
     * it. */
    json_int_t    item_number;
    /* If the record has a second attached file that was also filed as evidence: that item's number.
     * Otherwise 0. */
    json_int_t    second_file_item_number;
    bool          is_evidence_item; /* the record was itself filed as evidence, not only cited */
    bool          is_late;          /* the item of evidence was recorded long after its event */
    /* An exhibit cites this record, and all records that it cites were filed */
    bool          has_all_cited_records;
    const json_t *record;
    json_int_t    seq;    /* the record's sequence number among the records of its loan */
    json_t       *fields; /* the record's disclosed values */
};
struct proved_records {
    /* The verified records, each once, sorted by sequence number */
    struct voucher               rows;
    /* For each record, at the same index, the item of evidence that it came from. */
    struct proved_record_source *origins;
    struct voucher_record       *records;
    struct voucher_field        *fields;
};
void proved_records_fini(struct proved_records *p); /* Frees its contents. Use with DEFER. */

/* Collects the verified records from `evidence`, the JSON that filed_evidence_verify returns. *out
 * points into that JSON. */
enum gz_err  proved_records_from_evidence(const json_t *evidence, struct proved_records *out);
/* Builds the list of verified records from a JSON array that has each record once, in the format of
 * "records" in verify_filed_evidence.h. The order is kept. The records are treated as a complete
 * set, and are not tied to any item of evidence. */
enum gz_err  proved_records_from_json_array(const json_t *records, struct proved_records *out);
/* Returns a field's value after corrections. Empty if `r` is NULL or does not disclose the
 * field. */
struct bytes proved_record_field(const struct proved_records *p, const struct voucher_record *r,
                                 const char *field);
const struct proved_record_source *proved_record_source_of(const struct proved_records *p,
                                                           const struct voucher_record *r);
/* Whether the record is of this kind and has not been replaced by another. */
bool proved_record_is_unreplaced_with_kind(const struct proved_records *p,
                                           const struct voucher_record *r, const char *kind);
