/* Holds a row of a sheet of cases against the bank's sub-branches, officers, loans and suits. */
#pragma once
#include "app/litigation/import/case_revision.h"
#include "app/litigation/import/imported_memos.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/people/known_branches.h"

/* The heading under which the list's export names a row's suit. */
#define EXPORTED_REFERENCE "案件编号"

/* What the open import knows of one row before it is checked. */
struct case_row {
    struct import_place place;
    const char         *reference;    /* of the stored suit that the row names, or "" */
    unsigned            duplicate_of; /* the line of its contract's own row, or 0 */
    size_t
         differing_column; /* in which it differs from that row; COL_CONTRACT if it adds nothing */
    bool is_other_note;    /* It names a note that no earlier row of its contract names. */
    /* The totals, and the court, that another row with one of its case numbers states too. */
    case_value_set repeated;
    /* The rows of its contract that only add parties or things. They are part of its item. */
    struct {
        struct import_place *all;
        size_t               n;
    } further;
};
struct case_import_check {
    const struct import_source   *source;
    bool                          has_row_with_suit; /* balance_row.h */
    struct new_officer_candidates officers;
    struct known_branches         branches;
    struct {
        struct case_row *all;
        size_t           n;
    } rows;
    json_t            *rows_by_number; /* case_number_check.h */
    struct memory_pool pool;
};
enum gz_err case_import_check_open(struct case_import_check *x, const struct import_source *source);
void        case_import_check_fini(struct case_import_check *x);

/* It starts as {0} but for its row, and must not move. */
struct checked_case {
    const struct case_row *row;
    struct memory_pool     pool;
    struct imported_case   given;
    struct stored_case     stored;
    struct case_revision   revision;
    struct imported_memos  memos;
    struct import_records  previewed;
    struct loan_branch     lent_by;
    const struct account  *officer;     /* the new one, or NULL */
    const char            *recorded_no; /* the contract number under which its records go */
    const char            *existing;    /* the number or reference of the loan's suit, or NULL */
};
/* Sets the item's verdict and changes. Faults go into c->given. Call it outside a
 * transaction. */
enum gz_err case_import_check_row(struct case_import_check *x, struct checked_case *c,
                                  struct import_item *item);
