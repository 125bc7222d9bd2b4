/* The claim as the court recalculates it from the disclosed records and a judge's findings, and
 * what a judgment would award. The schemas are in data/api/pages/court/contest.json. */
#pragma once
#include "api/page_site.h"
#include "app/court/desk/judgment_award_calculation.h"

/* Sets *out to a new JSON object with the claim as the court recalculates it (API schema
 * ContestSum). */
enum gz_err recalculated_claim_summary_json(const struct case_award_calculation *a, json_t **out);
/* Returns a new JSON object with what a judgment would award (API schema Award), or NULL if out of
 * memory. */
json_t     *proposed_award_json(const struct case_award_calculation *a);

enum calculation_sheet_format { SHEET_AS_JSON, SHEET_AS_PDF };
/* Replies with the sheet that shows how the court calculates the claim, as a file in the given
 * format. */
enum gz_err reply_with_calculation_sheet(const struct case_dispute    *c,
                                         enum calculation_sheet_format format,
                                         struct page_call             *call);
/* Returns the books' balance, which the judge can replace, as a new JSON object. */
json_t     *recalculated_claim_books_json(const struct recalculated_claim *claim);
