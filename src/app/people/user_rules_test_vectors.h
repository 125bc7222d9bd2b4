/* A command-line test tool (`guzheng calc people`) that runs one JSON test case per line through
 * the rules for accounts, permissions and consents (docs/dev/court.md). */
#pragma once
#include "base/buf.h"

enum { PEOPLE_LINE_MAX = 1024 * 1024 };

/* Appends the result for one input line: {"steps": […]} or {"answer": …}, or nothing for the
 * heading line of a test vector file. GZ_MALFORMED: the line is invalid, and {"errors": […]} was
 * appended. */
enum gz_err user_rules_test_vector_run(struct bytes json_line, struct buf *out);

struct json_t;
/* append_json_line appends a JSON value as one line. append_json_error_line appends {"errors":
 * […]} and returns GZ_MALFORMED. */
enum gz_err append_json_line(const struct json_t *json, struct buf *out);
enum gz_err append_json_error_line(const char *code, const char *message, struct buf *out);
