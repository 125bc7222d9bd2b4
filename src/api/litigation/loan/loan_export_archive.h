/* Selects the loan records for an export and writes them as a ZIP. The selection is fixed when the
 * export is requested, so records that arrive later stay out. It is stored as text with one line
 * per loan: the loan's ID and its records' IDs, separated by commas. */
#pragma once
#include "api/litigation/suit_list_page.h"
#include "store/people/data_export_request.h"

enum { EXPORT_LOANS_MAX = 50, EXPORT_ROWS_MAX = 500 };

struct export_context {
    const struct litigation_context *l;
    const struct permission_request *permit;
    struct time                      now;
    struct buf                      *why;
};

const char *export_kind_label(enum export_kind kind);
/* Returns a description of the personal data in this kind of export, for the approver. */
const char *export_kind_data_description(enum export_kind kind);

/* Selects for export the records of the loans in `contracts`, a pasted list of contract numbers.
 * Stores the numbers of loans and records in the request *x. */
enum gz_err  export_select_by_contract_numbers(const struct export_context *w,
                                               struct bytes contracts, struct export_request *x,
                                               struct buf *selection);
/* Removes the first line from an export's `selection`, which has one line per loan. Returns that
 * loan's ID, and sets *records to the IDs of its selected records. */
struct bytes export_selection_next_loan(struct bytes *selection, struct bytes *records);
/* Appends the export of the selected records to `out`, as a ZIP of PDFs in which every page bears
 * the watermark. */
enum gz_err  export_write_archive(const struct export_context *w, enum export_kind kind,
                                  struct bytes selection, struct bytes watermark, struct buf *out);
