/* Formats audit log lines for people: as JSON for pages and commands, and as CSV. */
#pragma once
#include "api/people/audit_log_case_lookup.h"

/* Formats an audit log line for display. *out is a new JSON object of the API schema LogLine
 * (data/api/pages/bank/log.json). */
enum gz_err audit_line_display_json(struct audit_log_case_number_lookup *objects,
                                    const struct audit_line *line, json_t **out);
enum gz_err audit_csv_add_header(struct buf *out);
enum gz_err audit_csv_add_line(struct audit_log_case_number_lookup *objects,
                               const struct audit_line *line, struct buf *out);
