/* The line of a filing at rest, sealed under the loan's key. */
#pragma once
#include "app/bank.h"
#include "store/litigation/filing.h"

/* Sets f->line and f->sealed; f has its reference and matter. */
enum gz_err filed_line_seal(const struct bank *bank, struct db *db, struct filing *f,
                            struct bytes line);
/* Append. GZ_CORRUPT: not what was sealed. */
enum gz_err filing_open_line(const struct bank *bank, struct db *db, const struct filing *f,
                             struct buf *line);
