/* Imports a list of staff from a workbook or CSV file whose columns are the fields of an
 * invitation. Other columns are ignored, so the exported staff list (人员清单) is such a file
 * too. */
#pragma once
#include "app/people/staff_account_form.h"

enum { STAFF_FILE_MAX = 4 * 1024 * 1024, STAFF_ROWS_MAX = 5000 };

/* Appends an Excel template for the staff list, with a header row, an example row and the list of
 * valid roles. */
enum gz_err staff_list_write_excel_template(const struct staff_organisation *organisation,
                                            struct buf                      *out);

/* Invites each person in the staff list who has no account, and extends the validity of the
 * training of those who have one. *summary gets the counts, and a line for each skipped or doubtful
 * entry. GZ_MALFORMED: *why has a line for each invalid row, and the caller must roll back. */
enum gz_err staff_list_import_file(struct staff_change_context     *o,
                                   const struct staff_organisation *organisation,
                                   struct bytes content, struct buf *summary, struct buf *why);
