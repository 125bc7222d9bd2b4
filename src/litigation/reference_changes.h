/* Says what new reference data add and drop, in the words of their text. Pure. */
#pragma once
#include "litigation/reference_data.h"

/* Appends a line for each change, such as "删除 放假 2027-05-08 至 2027-05-16". A changed quote is
 * dropped and added. */
enum gz_err reference_changes_list(const struct reference_data *before,
                                   const struct reference_data *after, struct buf *lines);
