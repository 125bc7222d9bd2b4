/* What the list's export needs so that it can be edited and imported again. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"

/* Sets *out to a new object that maps the template's headings to the cells of an imported suit. It
 * has no identity numbers or addresses, and none of the columns that the list has itself. Call it
 * outside a transaction and the key lock, after checking the user's access. */
enum gz_err case_export_cells(const struct litigation_context *l, int64_t loan_id,
                              const char *reference, struct date today, json_t **out);
/* The export heads a memo's column 导入的 and its label, so that it is taken for no other column.
 */
const char *case_export_memo_label(const char *heading);
