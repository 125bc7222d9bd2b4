/* Compares the rows of a sheet of cases with the bank's sub-branches, officers, loans and suits. */
#pragma once
#include "app/litigation/import/import_file.h"
#include "app/litigation/import/imported_case.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/people/known_branches.h"

struct case_import_check {
    const struct litigation_context *l;
    struct permission_request        permit;
    struct time                      now;

    struct import_sheet          *sheet; /* the one that was read */
    struct new_officer_candidates officers;
    struct known_branches         branches;
    json_t                       *line_by_contract, *rows_by_number;
};
/* The caller sets the first four members. */
enum gz_err case_import_check_open(struct case_import_check *x);
void        case_import_check_fini(struct case_import_check *x);
/* Reads the row, and notes its faults in the sheet. Call it outside a transaction. */
enum gz_err case_import_check_row(struct case_import_check *x, struct import_row *row,
                                  struct imported_case *out);
/* Sets *out to a new sentence if another loan or an earlier row has the row's case number. Call it
 * once for each row without faults, in order. */
enum gz_err case_import_check_number(struct case_import_check *x, const struct imported_case *c,
                                     json_t **out);
