/* The workbooks that an import hands out. */
#pragma once
#include "app/litigation/import/import_file.h"

/* One sheet for each kind, with its headings and an example. The list ends with NULL. */
enum gz_err sheet_export_template(const struct sheet_kind *const *kinds, struct buf *xlsx);
/* Every wrong row as it was written, below its sheet's titles and headings, and with its causes.
 * The same choices read it again. Give a fault to each row that is refused together with another,
 * such as a wrong loan's repayments. Returns GZ_MISSING if no row is wrong. */
enum gz_err sheet_export_refused_rows(const struct import_file *f, struct buf *xlsx);
