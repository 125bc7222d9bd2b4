/* Sorts an upload's rows and scans by the loan that they belong to. */
#pragma once
#include "app/litigation/import/import_kind.h"
#include "app/litigation/import/scan_name.h"

struct loan_scan {
    struct import_scan *file;
    struct scan_name    name;
    struct scan_choices choices;
    struct memory_pool *pool;          /* of the source */
    bool                is_of_several; /* it names only a person, who has several loans */
};
struct loan_group {
    const char *contract_no;
    struct {
        struct import_place *all; /* its rows of loans come first, and then those of balances */
        size_t               n;
    } rows;
    struct {
        struct loan_scan *all; /* sorted by name */
        size_t            n;
    } scans;
};
/* The loans of the sheets come first, in their order. Stored loans that only a note's number or a
 * scan names follow. */
struct loan_grouping {
    struct import_source *source;
    struct loan_group    *all;
    size_t                n;
    /* Each maps a folded number to an array of indexes. */
    json_t               *by_contract, *by_note, *by_person;
    struct memory_pool    pool;
};
/* A row that belongs to no loan gets a fault, and such a scan its `unused_because`. Call
 * loan_grouping_fini after an error too. */
enum gz_err loan_grouping_init(struct loan_grouping *g, struct import_source *source);
void        loan_grouping_fini(struct loan_grouping *g);
/* Refuses each row of a new loan whose drawdown another loan has too, in the upload or among the
 * stored loans. A mistyped contract number would otherwise double the debt. */
enum gz_err loan_grouping_refuse_twins(struct loan_grouping *g, const struct loan_group *own);
