/* The calculation sheet of an application for enforcement (执行标的计算表). The judgment's
 * operative part must have been entered. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

#define ENFORCEMENT_SHEET_TITLE "执行标的计算表"

/* Builds the sheet that calculates the debt, as a new JSON document (motion_document_json.h). Its
 * numbered rows add up to `requested_fen`, the amount to be enforced. */
enum gz_err enforcement_sheet_make(const struct motion_builder *d, int64_t requested_fen,
                                   json_t **out);
