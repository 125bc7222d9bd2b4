/* What one row of a sheet of cases means. Texts live in the sheet's pool, and "" is unknown. */
#pragma once
#include "app/litigation/import/case_column.h"
#include "app/litigation/import/import_sheet.h"
#include "store/people/loan_branch.h"

struct imported_party {
    const char *name, *number, *address;
    const char *key;       /* by which the loan's events name the party */
    const char *guarantee; /* "joint" or "general"; NULL for a borrower */
    bool        is_firm;
};
struct imported_case {
    struct import_sheet *sheet;
    struct import_row   *row;
    struct {
        struct imported_party *all;
        size_t                 n;
    } parties;
    const char *number, *appeal_number, *enforcement_number;
    const char *first_day; /* the earliest day that the row gives */
    bool        is_settlement, is_decided, is_enforced, bears_interest, bears_compound;

    /* These are set by case_import_check_row. */
    struct loan_branch lent_by;
    int64_t            officer_id;
    const char        *existing; /* the suit that the loan already has, or NULL */
};
#define IMPORTED_CASE_FAULT(c, ...) import_sheet_fault((c)->sheet, (c)->row, __VA_ARGS__)

/* Notes in the sheet each cell that is ambiguous or contradicts another. Choices in the row are
 * replaced by the words that records use, so a row is read only once. */
struct imported_case imported_case_read(struct import_sheet *sheet, struct import_row *row,
                                        struct date today);
