/* A list of staff as a workbook or CSV file, with the fields of an invitation as its columns. */
#pragma once
#include "app/people/staff_form.h"

enum { STAFF_FILE_MAX = 4 * 1024 * 1024 };

/* Appends a workbook that has only the header row. */
enum gz_err staff_file_template(struct buf *out);

struct staff_file_result {
    unsigned invited, trained, unchanged;
};
/* Invites everybody who has no account, and enters a later training of those who have one.
 * GZ_MALFORMED: *why has a line for each wrong row, and the caller rolls back. */
enum gz_err staff_file_take(struct staff_office *o, const struct staff_site *site,
                            struct bytes content, struct staff_file_result *out, struct buf *why);
