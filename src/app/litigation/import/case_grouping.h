/* Finds each contract's own row among all sheets of a file, in whatever order they stand. Its other
 * rows may add parties, securities and freezes, and repeat its cells. Any other is a duplicate. */
#pragma once
#include "app/litigation/import/case_import_check.h"

/* Fills x->rows, in the file's order. */
enum gz_err case_grouping_list_rows(struct case_import_check *x);
