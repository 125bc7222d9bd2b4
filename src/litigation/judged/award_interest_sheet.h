/* Builds the interest calculation sheet (利息计算表) for a court's recalculation of a claim, in the
 * same layout as the bank's sheet. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/judged/judgment_award.h"
#include "litigation/court_document_rows.h"

/* Builds the sheet in the arena. Its rows add up to claim->total, and its footer lists the judge's
 * findings that were applied and the interest that continues. The claim must not have the obstacle
 * OBSTACLE_EARLIER_REPAYMENT. GZ_LIMIT: there are more than PAPER_ROWS_MAX steps. */
enum gz_err award_interest_sheet_make(const struct recalculated_claim *claim,
                                      const struct judgment_award *award, const char *case_number,
                                      struct arena *arena, struct paper *out);
