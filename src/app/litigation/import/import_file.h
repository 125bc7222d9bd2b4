/* Reads a person's workbook or CSV file into typed rows, with the reader of batch files and the
 * guesser of mappings. One reading serves the survey, the preview and the import. */
#pragma once
#include "app/litigation/import/import_sheet.h"

/* *out starts as {0}, must not move, borrows the source's contents and kinds, and needs fini even
 * after an error. GZ_MALFORMED or GZ_LIMIT, with *why: the whole file is unreadable. A wrong cell
 * is no error. A sheet that lacks a required column has a fault and no rows. */
enum gz_err import_file_read(const struct sheet_source *source, struct import_file *out,
                             struct buf *why);
void        import_file_fini(struct import_file *f);
