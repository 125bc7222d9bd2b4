/* Exports a suit's documents and evidence as one ZIP with an index. Only the index is stamped as an
 * export. The other files stay unchanged, so that their electronic seals and certificates still
 * verify. */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "app/litigation/filing/court_client.h"

/* Appends the suit's ZIP file to *out. The filing receipts and the court's verification report are
 * fetched from `court`, which may be NULL. GZ_LIMIT: the files exceed PRINT_SIZE_MAX. */
enum gz_err suit_archive_write(const struct litigation_context *l, const struct court *court,
                               struct suit_view *v, struct bytes index_subtitle, struct buf *out);
