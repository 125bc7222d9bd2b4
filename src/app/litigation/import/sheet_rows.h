/* Reads the rows of a sheet whose columns are assigned, and checks its totals. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

/* The rows that the sheet may still have, by the limits of its kind and of the file. */
size_t      sheet_rows_left(const struct import_sheet *s);
enum gz_err sheet_rows_refuse_too_many(const struct import_sheet *s, struct buf *why);
/* Ends with GZ_LIMIT at the first row too many. GZ_MALFORMED: a mapping does not fit. */
enum gz_err sheet_rows_read(struct import_sheet *s, struct buf *why);
