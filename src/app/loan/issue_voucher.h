/* What the vouchers of a loan are made of: the values of its contract, drawdowns, plans, rates,
 * repayments and their corrections, as the vaults give them. Reads only. */
#pragma once
#include "app/bank.h"
#include "store/evidence/loan_records.h"

/* 100 notes with monthly plans and repayments have 2,400 records a year. Authorisations, steps of
 * complaints and a customer's kept files do not count. */
enum { VOUCHER_RECORDS_MAX = 20000, VOUCHER_NOTES_MAX = 200, VOUCHER_FIELDS_MAX = 128 };

struct voucher_query {
    bool         by_contract; /* value is the bank's number of the loan, else a matter's handle */
    struct bytes value;
    struct bytes source;           /* of by_contract: it must have sent a record; empty: any */
    bool         masked;           /* each value as its kind shows it to those who may not see it */
    bool         every_kind;       /* all that is known of the loan, not only what vouchers show */
    bool         with_unpublished; /* those are visited too, and counted all the same */
    /* Not 0: the loan as it stood with the record of this seq, published or not; the log is not
     * asked. */
    uint64_t     until_seq;
    /* Beyond the limits of a voucher. Rows of the notes that are too many have the note 0. */
    bool         is_unlimited;
    bool         is_contract_alone; /* with corrections */
    const char *const *kinds;       /* of every_kind, as for loan_records_visit */
};
struct issued_value {
    struct bytes name, label, text;
};
struct issued_row {
    const struct loan_record_row *found;
    struct bytes corrected_by; /* the evidence number of its newest correction, if any */
    struct bytes               kind_label;
    uint64_t                   note; /* rows of the same loan note have the same number; 0: none */
    uint64_t                   seq;  /* in the loan; with `kinds`, among those */
    bool                       is_unpublished;
    size_t                     values_n;
    const struct issued_value *values; /* those that are no files */
    /* The record that it replaces, but of a correction the record and field that it is about in the
     * end (correction_target.h). Its value is written and masked as that field's, and its note is
     * the one that the value names. */
    struct bytes               corrects, corrected_name, corrected_label;
};
typedef enum gz_err (*voucher_visitor)(void *ctx, const struct issued_row *row);

struct voucher_summary {
    char     matter[ENTRY_MATTER_SIZE + 1]; /* the loan's head, as the next */
    int64_t  loan_id;
    uint64_t log_size, unpublished; /* unpublished: rows that were left out for that */
};
/* Visits the published rows of all sources and matters in the order of intake. A tally takes a seq,
 * but is neither visited nor counted. GZ_MISSING: no such loan; GZ_LIMIT: too many rows; GZ_ERASED:
 * destroyed by order;
 * GZ_CORRUPT: a row cannot be opened, or is not what its entry says. *why for all but the first. */
enum gz_err issue_voucher(const struct bank *bank, struct db *db, const struct voucher_query *q,
                          voucher_visitor visit, void *ctx, struct voucher_summary *out,
                          const char **why);
