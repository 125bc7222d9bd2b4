/* The complaint of a filing as the court's page shows it: the rows of the bank's template, filled
 * from the elements that were filed (data/forms/filed.txt), so that both read the same paper. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct filed_complaint {
    const json_t *line;  /* the filing, with what was supplemented */
    const char   *court; /* its name */
};
/* Appends the paper as paper_add_json does; the sources of a row are places in the line.
 * GZ_MALFORMED: the form is wrong, and the log says where. */
enum gz_err filed_complaint_write(const struct filed_complaint *c, struct buf *out);
