/* The records that the court has verified among a filing's evidence, as rows of the kind that the
 * bank's own papers are made of: so a correction counts here as it does there. */
#pragma once
#include <jansson.h>

#include "document/voucher_rows.h"

/* Where a record came from. */
struct proved_origin {
    json_int_t    number;      /* of the item that is the record, else of the first that cites it */
    json_int_t    second_file; /* number of the item that is the record's file/2; 0: none is */
    bool          is_item;     /* it is that item itself */
    bool          is_late;     /* that item was fixed very late */
    bool          is_whole;    /* it stands beneath a paper whose records were all brought */
    const json_t *record;
    json_int_t    seq;    /* the record's number in its matter */
    json_t       *fields; /* what the record discloses */
};
struct proved_records {
    struct voucher         rows;    /* each once, in the order of their matter */
    struct proved_origin  *origins; /* of each row */
    struct voucher_record *records;
    struct voucher_field  *fields;
};
void proved_records_fini(struct proved_records *p); /* for DEFER */

/* evidence: of filed_evidence_read, which the rows point into. */
enum gz_err  proved_records_read(const json_t *evidence, struct proved_records *out);
/* What the record says after its corrections. Empty: r is NULL, or does not disclose it. */
struct bytes proved_value(const struct proved_records *p, const struct voucher_record *r,
                          const char *field);
const struct proved_origin *proved_origin_of(const struct proved_records *p,
                                             const struct voucher_record *r);
/* Is it of this kind, and does no other take its place? */
bool proved_is(const struct proved_records *p, const struct voucher_record *r, const char *kind);
