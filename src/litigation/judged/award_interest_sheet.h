/* Builds the interest calculation sheet (利息计算表) for a court's recalculation of a claim, in the
 * same layout as the bank's sheet. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/judged/judgment_award.h"
#include "litigation/court_document_rows.h"

struct award_sheet_names {
    const char         *case_number; /* may be empty */
    const struct bytes *notes;       /* the number of each of the claim's notes */
};

/* Builds the interest calculation sheet of a recalculated claim in the arena. The rows add up to
 * claim->total; the footer lists the judge's findings and the continuing interest. Do not call this
 * if an earlier repayment prevented the recalculation. GZ_LIMIT: more than PAPER_ROWS_MAX rows. */
enum gz_err award_interest_sheet_make(const struct recalculated_claim *claim,
                                      const struct judgment_award     *award,
                                      struct award_sheet_names names, struct arena *arena,
                                      struct paper *out);
