/* Writes the items of an approved import. */
#pragma once
#include "app/litigation/import/routine_shelf.h"

/* Returns the one of the two whose access decides which items are allowed. */
const struct account *import_writer_scope_of(const struct account *author,
                                             const struct account *reviewer);
/* Carries the import on, until it is done or *is_ending is set. Items are committed whole, together
 * with the position in the upload, so a crash neither loses nor repeats one. */
enum gz_err import_writer_run(const struct litigation_context *l, struct routine_shelf *shelf,
                              int64_t id, const _Atomic bool *is_ending);
