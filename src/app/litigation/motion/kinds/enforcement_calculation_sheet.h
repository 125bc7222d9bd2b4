/* The figures of an application for enforcement: its interest rates, and its calculation sheet
 * (执行标的计算表). Both functions require that the judgment's operative part has been entered. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

#define ENFORCEMENT_SHEET_TITLE "执行标的计算表"

/* Appends a text on the interest rates that apply to the judgment debt, without a full stop.
 * Appends nothing if the debt bears no interest. */
enum gz_err enforcement_describe_interest_rates(const struct motion_builder *d, struct buf *out);
/* Builds the sheet that calculates the debt, as a new JSON document (motion_document_json.h). Its
 * numbered rows add up to `requested_fen`, the amount to be enforced. */
enum gz_err enforcement_sheet_make(const struct motion_builder *d, int64_t requested_fen,
                                   json_t **out);
