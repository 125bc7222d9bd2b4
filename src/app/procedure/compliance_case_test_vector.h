/* Implements the test command `guzheng calc operation`, which runs the events in one line of JSON
 * through the state machine for a complaint, a compensation, an incident or the service's
 * shutdown. */
#pragma once
#include "base/buf.h"

/* Runs one line of a test vector file and appends its result, or nothing for the file's heading
 * line. GZ_MALFORMED: the line is invalid, and the appended result lists the error. */
enum gz_err compliance_test_vector_run(struct bytes json_line, struct buf *out);
