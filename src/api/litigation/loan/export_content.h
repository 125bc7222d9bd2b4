/* What an export contains. The rows are selected when a person asks, so records that arrive after
 * the approval stay out. A selection has one line for each loan: its handle and its evidence
 * numbers, separated by commas. */
#pragma once
#include "api/litigation/suits_page.h"
#include "store/people/export_request.h"

enum { EXPORT_LOANS_MAX = 50, EXPORT_ROWS_MAX = 500 };

struct export_work {
    const struct litigation *l;
    const struct permit     *permit;
    struct time              now;
    struct buf              *why;
};

const char *export_kind_label(enum export_kind kind);
/* The personal data in this kind of export, for the approver. */
const char *export_kind_fields(enum export_kind kind);

/* Selects the rows of these contracts, given as people paste them, and counts them in *x. */
enum gz_err  export_select(const struct export_work *w, struct bytes contracts,
                           struct export_request *x, struct buf *selection);
/* Takes the next line off a selection, and returns its loan's handle. */
struct bytes export_next_loan(struct bytes *selection, struct bytes *records);
/* Appends a ZIP in which every page bears the watermark. */
enum gz_err export_write(const struct export_work *w, enum export_kind kind, struct bytes selection,
                         struct bytes watermark, struct buf *out);
