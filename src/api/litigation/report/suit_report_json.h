/* JSON encoders shared by the report pages and the page of court fees. */
#pragma once
#include "app/litigation/report/suit_snapshot_for_reports.h"

/* Appends one suit's row of a report (schema ReportedSuit in data/api/pages/bank/reports.json). The
 * JSON is written directly as text, because building thousands of jansson objects takes longer than
 * finding the suits. */
enum gz_err suit_report_append_row_json(const struct suit_report_entry *s, struct buf *out);
/* Returns one suit's row of a report (API schema ReportedSuit) as a new JSON object. */
json_t     *suit_report_row_json(const struct suit_report_entry *s);
/* An amount in yuan as a decimal string. format_fen_as_yuan makes it from a non-negative amount in
 * fen. */
struct yuan_text {
    char text[24];
} format_fen_as_yuan(int64_t amount_fen);
